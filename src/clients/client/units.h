/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What systemd says about the sockets and timers of quptime. bus: the system bus of the daemon's machine. */

#include "base/names.h"
#include "client/client.h"

/* Appends a Finding for each enabled one that does not do its work. Without systemd, there is none.
 * is_here: it is this machine, so the addresses of the sockets can be compared with the kernel's. */
void units_diagnose(sd_bus *bus, bool is_here, GPtrArray *findings);

/* False also if that is not known. bus may be NULL. */
bool unit_is_installed(sd_bus *bus, const char *unit);

/* The TCP addresses of a socket unit, such as "[::]:9902". NULL: it does not run, or that is not known. The
 * caller frees. */
char **unit_addresses(sd_bus *bus, const char *unit);
