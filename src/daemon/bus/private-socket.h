/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The private socket serves the same objects without a bus daemon. It accepts only root and the daemon's
 * user, identified by SO_PEERCRED. */

#include "bus/internal.h"

/* control_fd is consumed. If it is -1, creates a socket (0600) at path, and its directory (0700). A stale
 * socket is replaced. -EADDRINUSE: another process is listening on it. */
int private_socket_new(Bus *bus, int control_fd, const char *path, PrivateSocket **ret, char **reterr_text);
/* A second socket, which accepts every user but authorizes none, not even root. Its directory must exist,
 * and decides who can connect. */
int private_socket_new_unprivileged(Bus *bus, const char *path, PrivateSocket **ret, char **reterr_text);
PrivateSocket *private_socket_free(PrivateSocket *socket); /* removes the socket if it created it */
