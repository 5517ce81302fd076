/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The C library silently skips a module of nsswitch.conf(5) that it cannot load. That happens if the host's
 * module needs a newer C library than the self-contained archive has. */

#define NSSWITCH_CONF "/etc/nsswitch.conf"

/* Why a module for a database such as "hosts" is installed but does not load, or NULL. The caller frees. */
char *nss_modules_problem(const char *path, const char *database);
