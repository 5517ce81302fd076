/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A node in a container has no systemd, journal or package manager, so its user needs other advice. */

#include <stdbool.h>

/* Our image says so in the environment. A container that boots systemd counts as a host. */
bool is_in_container(void);

/* Returns the one of the two texts that fits here. */
const char *advice_for_here(const char *on_host, const char *in_container);

/* verb: "start", "stop" or "restart". The container has the name that compose.yaml gives it. */
#define DAEMON_COMMAND(verb) advice_for_here("systemctl " verb " quptime", "docker " verb " quptime")
#define LOG_COMMAND advice_for_here("journalctl -u quptime", "docker logs quptime")
