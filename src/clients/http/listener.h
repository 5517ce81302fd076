/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Opens the sockets that systemd does not pass. */

#include <gio/gio.h>

/* "192.0.2.1:9902" or "[::]:9902". NULL for any other text. */
GSocketAddress *listener_parse(const char *text);
/* Returns a listening descriptor, or a negative errno. */
int listener_open(GSocketAddress *address);
