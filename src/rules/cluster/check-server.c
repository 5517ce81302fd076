/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/check-server.h"

#include <assert.h>
#include <string.h>

#include "base/host-scope.h"
#include "base/text.h"
#include "config/host.h"
#include "model/peer.h"
#include "model/proxy.h"

#define HTTP_PORT 80
#define HTTPS_PORT 443

/* The default ports of http and https count as one, because the first usually redirects to the second. */
static bool split_target(const Check *check, char **ret_host, uint16_t *ret_port) {
        g_autofree char *scheme = NULL;
        int port;

        if (check->type != CHECK_HTTP)
                return address_split(check->target ?: "", ret_host, ret_port) >= 0;
        if (!g_uri_split_network(check->target ?: "", G_URI_FLAGS_PARSE_RELAXED | G_URI_FLAGS_ENCODED,
                            &scheme, ret_host, &port, NULL))
                return false;
        *ret_port = port < 0 || (port == HTTP_PORT && g_str_equal(scheme, "http")) ? HTTPS_PORT
                                                                                   : (uint16_t) port;
        return true;
}

/* What decides which certificate is served, in one spelling. */
static char *server_of(const Check *check) {
        const char *name = check->type == CHECK_HTTP ? check->http_server_name : check->server_name;
        g_autofree char *host = NULL, *server = NULL;
        uint16_t port;

        if (!split_target(check, &host, &port))
                return g_strdup_printf("%s %s", check->target ?: "", name ?: "");
        if (g_str_has_suffix(host, "."))
                host[strlen(host) - 1] = '\0';
        server = g_strdup_printf("%s %u %s", host, port, text_is_set(name) ? name : host);
        return g_ascii_strdown(server, -1);
}

bool check_has_same_port(const Check *a, const Check *b) {
        g_autofree char *host_a = NULL, *host_b = NULL;
        uint16_t port_a, port_b;

        return split_target(a, &host_a, &port_a) && split_target(b, &host_b, &port_b) && port_a == port_b;
}

/* Two offices may both have a 192.168.1.20. Only the proxy says which of them a check means. */
static bool has_same_network(const Check *a, const Check *b) {
        g_autofree char *host = check_target_host(a);

        if (!host || !host_looks_private(host))
                return true;
        return !proxy_differs(
                        proxy_is_set(a->proxy) ? a->proxy : NULL, proxy_is_set(b->proxy) ? b->proxy : NULL);
}

bool check_has_same_server(const Check *a, const Check *b) {
        g_autofree char *x = NULL, *y = NULL;

        assert(a);
        assert(b);

        x = server_of(a);
        y = server_of(b);
        return g_str_equal(x, y) && has_same_network(a, b);
}
