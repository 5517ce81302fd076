/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/private-guard.h"

#include <arpa/inet.h>
#include <string.h>

#include "base/text.h"
#include "base/url-mask.h"
#include "config/yaml.h"

/* ---- settings ---- */

/* Consumes the replacement. */
static void replace(char **text, char *replacement) {
        g_free(*text);
        *text = replacement;
}

char *private_settings(const Check *check) {
        _cleanup_(check_freep) Check *shown = check_copy(check);

        /* YAML would double the quotes of a command. */
        replace(&shown->target, text_mask_urls(shown->target));
        for (char **header = shown->headers; header && *header; header++)
                replace(header, g_strdup_printf("%.*s: " URL_MASK, (int) strcspn(*header, ":"), *header));
        if (text_is_set(shown->data))
                replace(&shown->data, g_strdup(URL_MASK));
        if (text_is_set(shown->send))
                replace(&shown->send, g_strdup(URL_MASK));
        return g_strchomp(yaml_emit(&check_type, shown, /* comment= */ NULL, YAML_MASK_SECRETS));
}

/* ---- the header Host ---- */

bool private_host_is_allowed(const char *host) {
        const bool is_ipv6 = *host == '[';
        const char *start = host + is_ipv6, *end = start + strcspn(start, is_ipv6 ? "]" : ":");
        const char *port = end + (*end == ']');
        g_autofree char *name = g_strndup(start, (size_t) (end - start));
        struct in6_addr address;

        if (*port && (*port != ':' || port[1 + strspn(port + 1, G_CSET_DIGITS)]))
                return false;
        return g_ascii_strcasecmp(name, "localhost") == 0 ||
               inet_pton(is_ipv6 ? AF_INET6 : AF_INET, name, &address) == 1;
}
