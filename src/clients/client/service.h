/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Starts quptime.service before the first call. With activation alone, a daemon that fails to start would
 * cause a timeout, and a restart loop on the socket. */

#include "client/client.h"

/* Starts the service if the bus can, and waits until it runs. -ENOTCONN with a sentence that says why it
 * does not start. 0 also if systemd does not know. */
int service_start(sd_bus *bus, ClientError *reterr);
/* The same, if systemd listens on this socket for a daemon that does not run. */
int service_start_behind(const char *socket_path, ClientError *reterr);

/* If the connected daemon is quptime.service and the unit is not enabled, returns the command that enables
 * it. Otherwise NULL. */
const char *service_enable_command(const Client *client);
#define NOT_ENABLED_TEXT "quptime.service is not enabled, so the daemon will not start after a reboot"

/* The end of the errors of service_start(). */
#define RESTART_COMMAND "Fix the cause, then run \"systemctl restart quptime\"."
