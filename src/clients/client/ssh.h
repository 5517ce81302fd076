/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The system bus of another host. Unlike that of sd_bus_open_system_remote(), this ssh never becomes the
 * master of shared connections. */

#include <stdbool.h>

#include <systemd/sd-bus.h>

typedef struct Ssh Ssh;

/* Whether the text has the form [USER@]HOST[:PORT]. */
bool ssh_host_is_valid(const char *host);

/* ssh may prompt, and prints its own errors. host: as for systemctl -H. 0 or -errno. */
int ssh_open_on_terminal(const char *host, sd_bus **ret);

/* For a client without a terminal: ssh never prompts, detects a dead link, and keeps its error message.
 * Does not wait. If ssh fails, the bus is disconnected. 0 or -errno. */
int ssh_open(const char *host, Ssh **ret, sd_bus **ret_bus);
Ssh *ssh_free(Ssh *ssh); /* ends the process */

/* Of the lines that ssh has printed since the previous call, the first that names a known cause, or else the
 * last. Not escaped; NULL: none. Caller frees. */
char *ssh_read_error(Ssh *ssh);
bool ssh_is_rejection(const char *error);
/* Whether ssh would fail in this way on a computer without a network. */
bool ssh_fits_offline(const char *error);

/* The error, and a sentence with the next step. Caller frees. */
char *ssh_explain(const char *error, const char *host);
char *ssh_login_command(const char *host); /* "ssh ann@alpha"; caller frees */
