/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How an HTTP check gets its token or its session. A login by login_url is sent as a browser would send it:
 *
 *   Origin       that of the login URL, unless the check has that header
 *   User-Agent   that of the check, because some applications bind a session to it
 *
 * If the login URL has the origin of the target, it is the target's own server. Only then does the login get
 * the check's server name, its Host and its secret headers. */

#include "net/http-url.h"
#include "probes/probe.h"
#include "senders/token-protocol.h"

typedef struct LoginClient {
        TokenClient token; /* borrows from the probe, and from the members below */
        char *key;         /* of token_client_key() */
        char *host;        /* as the user has written it */

        /* Only for a login by login_url: */
        HttpUrl *url, *target; /* with the server name, if that applies */
        char *url_text, *server, *headers;
} LoginClient;

[[nodiscard]] LoginClient *login_client_new(const Probe *probe); /* its credentials are read already */
LoginClient *login_client_free(LoginClient *client);

/* For the URL to which the target redirects. Both are false with OAuth. */
[[nodiscard]] bool login_client_is_login_page(const LoginClient *client, const HttpUrl *url);
/* The login is on another server than the target, and the URL is too. */
[[nodiscard]] bool login_client_is_portal(const LoginClient *client, const HttpUrl *url);
