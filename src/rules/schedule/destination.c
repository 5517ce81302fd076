/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "schedule/destination.h"

#include <string.h>

#include "base/url-login.h"
#include "model/kinds.h"

#define PORT_DNS 53
#define PORT_HTTP 80
#define PORT_HTTPS 443

/* text: HOST or HOST:PORT. Unlike address_split(), this takes international names too. */
static Destination parse(const char *text, uint16_t default_port) {
        const bool has_brackets = text[0] == '[' && strchr(text, ']');
        const char *host = has_brackets ? text + 1 : text;
        const char *end = host + strcspn(host, has_brackets ? "]" : ":");
        const char *colon = strchr(end, ':');
        guint64 port = default_port;

        if (colon && !g_ascii_string_to_unsigned(colon + 1, 10, 1, UINT16_MAX, &port, NULL))
                end += strlen(end); /* an IPv6 address without brackets */
        return (Destination){ g_ascii_strdown(host, end - host), (uint16_t) port };
}

static Destination parse_url(const char *url) {
        const UrlParts parts = url_split(url, LOGIN_STRICT);
        g_autofree char *authority = g_strndup(parts.host, (size_t) (parts.path - parts.host));
        const bool is_plain = g_ascii_strncasecmp(url, "http:", strlen("http:")) == 0;

        return parse(authority, is_plain ? PORT_HTTP : PORT_HTTPS);
}

bool destination_of_check(const Check *check, Destination *ret) {
        const char *target = check->target ?: "";

        /* The queries of a domain check have their own pace: probes/registries.h. */
        if (!check_kind_has_host(check->type))
                return false;
        if (check->type == CHECK_DNS)
                *ret = parse(check->resolvers && *check->resolvers ? *check->resolvers : "", PORT_DNS);
        else if (check_kinds[check->type].form == TARGET_URL)
                *ret = parse_url(target);
        else
                *ret = parse(target, /* default_port= */ 0);
        return true;
}

void destination_done(Destination *destination) {
        g_clear_pointer(&destination->host, g_free);
}

guint destination_hash(gconstpointer destination) {
        const Destination *d = destination;

        return g_str_hash(d->host) * 31 + d->port;
}

gboolean destination_equal(gconstpointer a, gconstpointer b) {
        const Destination *x = a, *y = b;

        return x->port == y->port && g_str_equal(x->host, y->host);
}
