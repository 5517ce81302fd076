/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where the user and password of a URL end. By RFC 3986 they contain no "/", "?" or "#". But people paste
 * passwords as they are, and those must be hidden too. */

#include <stdbool.h>
#include <stddef.h>

typedef enum LoginReading {
        LOGIN_STRICT,   /* as HTTP clients read it */
        LOGIN_LIKELY,   /* as it was meant: also "admin:2024#x@host", but not "host:8080/a@b" */
        LOGIN_POSSIBLE, /* both of these */
} LoginReading;

/* text: the n bytes after "://". Returns the "@" after the login, or NULL. */
const char *url_login_end(const char *text, size_t n, LoginReading reading);

/* Positions in "scheme://login@host:port/path". */
typedef struct UrlParts {
        bool has_scheme;
        const char *authority; /* after "://", or the whole text */
        const char *login_end; /* the "@", or NULL */
        const char *host;
        const char *path; /* the "/", "?" or "#" after the host, or the end */
} UrlParts;

/* Accepts any text, because the secrets of an invalid URL must be hidden too. */
UrlParts url_split(const char *url, LoginReading reading);
/* Whether LOGIN_LIKELY takes the host that clients connect to for a part of the login. */
bool url_hides_host(const char *url);

/* URLs within a text */
/* What follows the next "://", or NULL. In quoted JSON, backslashes may precede each slash. */
const char *url_find_authority(const char *text, const char *end);
/* Call it before a text is cut, because a cut may remove the "@" or the scheme. The caller frees. */
char *url_mask_logins(const char *text);
