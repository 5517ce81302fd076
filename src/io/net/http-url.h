/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parses HTTP URLs and resolves redirects. Both are percent-encoded as browsers do it. */

#include <curl/curl.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/cleanup.h"

typedef struct HttpUrl {
        CURLU *parsed; /* without user information, so that no message can show it */
        char *host;    /* as DNS and certificates spell it: ASCII, no brackets */
        uint16_t port;
        bool tls;
        char *user;
        char *password;
} HttpUrl;

/* -EINVAL: no URL, or not HTTP */
int http_url_new(const char *url, HttpUrl **ret);
/* Resolves location against `from` (RFC 9110 section 10.2.2). User and password are kept only for the same
 * scheme, host and port. Returns -EINVAL and a static message. */
int http_url_follow(const HttpUrl *from, const char *location, HttpUrl **ret, const char **reterr_phrase);
bool http_url_same_origin(const HttpUrl *a, const HttpUrl *b); /* scheme, host and port */
char *http_url_origin(const HttpUrl *url); /* "https://example.com:8443", in lower case; the caller frees */
char *http_url_resource(const HttpUrl *url);           /* the path and the query; the caller frees */
int http_url_set_host(HttpUrl *url, const char *host); /* an IPv6 address has no brackets */
HttpUrl *http_url_free(HttpUrl *url);
DEFINE_CLEANUP(HttpUrl, http_url_free);
