/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* With -Db_pch=true, the compiler parses GLib's header once for each library of ours. That hides a missing
 * #include, so tools/check-port builds without it. gcc rejects "#pragma once" in a precompiled header. */

#include <glib.h>
