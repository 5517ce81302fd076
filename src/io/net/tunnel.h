/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The dialogue that makes a proxy connect to a server, without I/O: CONNECT (RFC 9110 section 9.3.6) or
 * SOCKS5 (RFC 1928, RFC 1929). Libcurl cannot hand such a connection from one transfer to another. */

#include <glib.h>

#include "model/proxy.h"

#define TUNNEL_REPLY_MAX_BYTES 16384

typedef enum TunnelState {
        TUNNEL_WAITING,
        TUNNEL_OPEN,      /* the next byte is the server's */
        TUNNEL_UNREACHED, /* the proxy cannot reach the server */
        TUNNEL_REFUSED    /* the proxy refuses this node, or is no such proxy */
} TunnelState;

typedef struct Tunnel Tunnel;

Tunnel *tunnel_new(const Proxy *proxy, const char *host, uint16_t port); /* proxy is borrowed */
Tunnel *tunnel_free(Tunnel *tunnel);
DEFINE_CLEANUP(Tunnel, tunnel_free);

/* What to send next, which may be nothing. The caller truncates it when it is sent. */
GString *tunnel_output(Tunnel *tunnel);
/* Takes one byte at a time, because a mail server's greeting follows the reply at once. */
TunnelState tunnel_feed(Tunnel *tunnel, char byte);
TunnelState tunnel_close(Tunnel *tunnel);         /* the proxy has ended the connection */
const char *tunnel_problem(const Tunnel *tunnel); /* after TUNNEL_UNREACHED and TUNNEL_REFUSED */
