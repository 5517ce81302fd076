/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The program has the daemon's user, which may read all secrets and use the private socket. A server that
 * breaks into a client library must gain neither. */

/* Call it first. The process then leaves no core, cannot be traced, and dies with the daemon. */
void confinement_begin(void);

/* From now on the process can only compute, and use the descriptors that it has. It can open no file and no
 * socket, start no program and send no signal. Returns 0 or a negative errno. */
int confinement_complete(void);
