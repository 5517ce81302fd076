/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The proxy of a check, an alert or the cluster: [SCHEME://][USER:PASSWORD@]HOST[:PORT]. */

#include <stdbool.h>
#include <stdint.h>

#include "base/cleanup.h"

#define PROXY_NONE "none" /* not even the proxy of the cluster */

typedef struct Proxy {
        bool is_socks; /* SOCKS5, otherwise HTTP */
        char *host;    /* without brackets */
        uint16_t port;
        char *user; /* NULL: no login */
        char *password;
} Proxy;

bool proxy_is_set(const char *url); /* neither empty nor PROXY_NONE */
/* Returns -EINVAL and a static message, which quotes nothing. */
int proxy_new(const char *url, Proxy **ret, const char **reterr_problem);
Proxy *proxy_free(Proxy *proxy);
DEFINE_CLEANUP(Proxy, proxy_free);

/* With "***" for the login, which ends at the last "@". NULL gives NULL. The caller frees. */
char *proxy_masked(const char *url);
bool proxy_is_masked(const char *url);
/* Whether the URLs differ in more than their logins. Either may be NULL. */
bool proxy_differs(const char *a, const char *b);
