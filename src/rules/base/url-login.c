/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/url-login.h"

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

static bool has(const char *begin, const char *end, char c) {
        return memchr(begin, c, (size_t) (end - begin));
}

static bool is_port(const char *begin, const char *end) {
        return begin < end && begin + strspn(begin, G_CSET_DIGITS) == end &&
               g_ascii_strtoull(begin, NULL, 10) <= UINT16_MAX;
}

/* text: begins with "NAME:". rest: the first "/", "?" or "#", which an "@" follows.
 *
 * A path after a valid host and port is a path, as in "nas:5232/joe@example.com". But hardly any URL has a
 * fragment or a query right after the port, so "admin:2024#x@host" has the password "2024#x". */
static bool password_continues(const char *text, const char *colon, const char *rest) {
        if (!has(text, rest, '@') && !is_port(colon + 1, rest))
                return true;
        if (*rest == '#')
                return rest[1] != '/';                             /* the route of a web application */
        return *rest == '?' && !has(rest, strchr(rest, '@'), '='); /* a query may have a mail address */
}

const char *url_login_end(const char *text, size_t n, LoginReading reading) {
        const char *rest = text, *strict, *last, *colon;

        while (rest < text + n && !strchr("/?#", *rest))
                rest++;
        strict = memrchr(text, '@', (size_t) (rest - text));
        colon = memchr(text, ':', reading == LOGIN_POSSIBLE ? n : (size_t) (rest - text));
        if (reading == LOGIN_STRICT || !colon || *text == '[')
                return strict;
        last = memrchr(text, '@', n);
        if (last == strict || last < colon)
                return strict;
        return reading == LOGIN_POSSIBLE || password_continues(text, colon, rest) ? last : strict;
}

UrlParts url_split(const char *url, LoginReading reading) {
        const char *slashes = strstr(url, "://");
        UrlParts parts = { .has_scheme = slashes, .authority = slashes ? slashes + strlen("://") : url };

        parts.login_end = url_login_end(parts.authority, strlen(parts.authority), reading);
        parts.host = parts.login_end ? parts.login_end + 1 : parts.authority;
        parts.path = parts.host + strcspn(parts.host, "/?#");
        return parts;
}

bool url_hides_host(const char *url) {
        const UrlParts likely = url_split(url, LOGIN_LIKELY);

        return likely.has_scheme && likely.host != url_split(url, LOGIN_STRICT).host;
}

const char *url_find_authority(const char *p, const char *end) {
        while ((p = memchr(p, ':', (size_t) (end - p)))) {
                unsigned n_slashes = 0;

                for (p++; p < end && n_slashes < 2 && (*p == '/' || *p == '\\'); p++)
                        n_slashes += *p == '/';
                if (n_slashes == 2)
                        return p;
        }
        return NULL;
}

char *url_mask_logins(const char *text) {
        const char *end = text + strlen(text), *authority;
        GString *masked = g_string_new(NULL);

        while ((authority = url_find_authority(text, end))) {
                const char *at = url_login_end(authority, strcspn(authority, " \t\r\n\"<>"), LOGIN_LIKELY);

                g_string_append_len(masked, text, authority - text);
                if (at)
                        g_string_append(masked, "***");
                text = at ?: authority;
        }
        return g_string_free(g_string_append(masked, text), /* free_segment= */ FALSE);
}
