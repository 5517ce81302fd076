/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon as a service of systemd. If it does not run, a call starts it, by the bus or by the socket that
 * systemd listens on. If it refuses to start, such a call would wait for its time-out, and on the socket
 * cause one start after the other. So the service is started first, and watched until it runs. */

#include "client/client.h"

/* Starts the service if the bus can, and waits until it runs. -ENOTCONN with a sentence that says why it
 * does not start. 0 also if systemd does not know. */
int service_start(sd_bus *bus, ClientError *reterr);
/* The same, if systemd listens on this socket for a daemon that does not run. */
int service_start_behind(const char *socket_path, ClientError *reterr);

/* What to do once the reason is gone; the sentence above ends with it. */
#define RESTART_COMMAND "Fix the cause, then run \"systemctl restart quptime\"."
