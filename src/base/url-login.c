/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/url-login.h"

#include <glib.h>
#include <stdbool.h>
#include <string.h>

static bool has(const char *begin, const char *end, char c) {
        return memchr(begin, c, (size_t) (end - begin));
}

/* What follows the "@" of "logo@2x.png" or "package@1.0". */
static bool is_scale_or_version(const char *text) {
        return g_regex_match_simple("^(\\dx\\.|\\d+(\\.\\d+){0,2}(/|\\s|$))[^@]*$", text, G_REGEX_RAW, 0);
}

/* text: begins with "NAME:". rest: the first "/", "?" or "#", which an "@" follows. */
static bool password_continues(const char *text, const char *colon, const char *rest) {
        const char *at = strchr(rest, '@');
        const bool has_login = has(text, rest, '@');
        const bool has_port = colon + 1 < rest && colon + 1 + strspn(colon + 1, G_CSET_DIGITS) == rest;
        const bool has_host =
                        has(text, colon, '.') || strncmp(text, "localhost:", strlen("localhost:")) == 0;

        if (*rest == '#' || (!has_login && !has_port))
                return true;
        if (has(rest, at, '=')) /* a query with a mail address */
                return false;
        if (*rest == '?')
                return true;
        return !has_login && !has_host && at > rest + 1 && !has(rest + 1, at, '/') &&
               !is_scale_or_version(at + 1);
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
