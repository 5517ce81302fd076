/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Opens the sockets that systemd does not pass. */

#include <gio/gio.h>
#include <stdbool.h>

/* "192.0.2.1:9902" or "[::]:9902". NULL for any other text. */
GSocketAddress *listener_parse(const char *text);

/* Whether a container's port is meant for its host alone. published_on is the address of the host on which
 * the engine publishes the port, such as "127.0.0.1" or "[::1]". NULL or "": there is no such engine.
 * Text that is no address opens nothing. */
bool listener_is_for_host_only(const char *published_on);

/* Returns a listening descriptor, or a negative errno.
 *
 * Podman and Docker before 28 forward packets from the local network to a container's own address, even if
 * its port is published only on loopback. With for_host_only, the socket answers with a TTL of 1. The answer
 * reaches the host and the containers in the same network. The host cannot forward it, so no other client
 * can complete a handshake. */
int listener_open(GSocketAddress *address, bool for_host_only);
