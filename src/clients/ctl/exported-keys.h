/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon masks the keys in URLs for all clients. An export must also work in another cluster, so it gets
 * them back from cluster.yaml, if the user may read that file. Logins and other secrets stay hidden. */

#include "ctl/context.h"

/* *text: the configuration as the daemon shows it. It is replaced if it gets a key. */
ExitStatus exported_keys_restore(Context *context, char **text);
