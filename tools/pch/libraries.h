/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* With -Db_pch=true, the compiler parses GLib's header once for each library of ours. That hides a missing
 * #include, so only the sanitized build of tools/test uses it. */

#include <glib.h>
