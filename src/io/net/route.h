/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Connects to a server like a Dial, but through a proxy if there is one. The proxy resolves the server's
 * name, and this node's resolv.conf that of the proxy.
 *
 * A proxy that is dead or refuses this node is DIAL_UNABLE. One that cannot reach the server is
 * DIAL_FAILED. */

#include "model/proxy.h"
#include "net/http-head.h"
#include "net/network.h"

typedef struct Route Route;

typedef struct RouteOptions {
        Network *network;
        DialOptions dial;   /* for the server; behind a proxy, only to guard redirects */
        const Proxy *proxy; /* borrowed until the route has ended; NULL: none */
        bool forwards; /* no tunnel: the caller sends its request to the proxy, see transfer_forward() */
        usec_t deadline_usec; /* these two as for dial_start() */
        usec_t patience_usec;
} RouteOptions;

Route *route_start(const RouteOptions *options, const char *host, uint16_t port, dial_done_t done,
                void *userdata);
void route_expire(Route *route, dial_done_t done); /* as dial_expire() */
Route *route_cancel(Route *route);                 /* no call-back follows; returns NULL */
/* The proxy has accepted the connection. If it stays silent, either it or the server may be at fault. */
bool route_awaits_tunnel(const Route *route);

/* Whether a request for this URL goes to the proxy itself. Most proxies allow no tunnel to port 80. */
bool proxy_forwards(const Proxy *proxy, const HttpUrl *url);
/* Whether the URL has a loopback or link-local host, which is another server for a proxy. Debian gives
 * the name of the machine such an address in hosts(5). */
bool proxy_changes_meaning(const char *url, const char *hosts_file);
/* "proxy HOST:PORT: TEXT". The caller frees. */
char *proxy_text(const Proxy *proxy, const char *text);
/* Whether the answer to a forwarded request is the proxy's own refusal. */
bool proxy_has_refused(const HttpHead *head);
/* Whether it is the proxy's own report that the server cannot be reached. */
bool proxy_has_not_reached(const HttpHead *head);
