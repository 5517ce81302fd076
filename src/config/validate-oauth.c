/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/validate-oauth.h"

#include <string.h>

#include "base/text.h"
#include "base/url-login.h"
#include "config/host.h"
#include "model/check.h"

/* An alert has the same fields, with the same labels. */
#define REFUSE(field, ...) diagnostic_new_naming(&check_type, field, __VA_ARGS__)

/* The URL is public, but a mistake may put the secret there. So it is not quoted. */
static Diagnostic *url_problem(const char *url) {
        g_autofree char *host = NULL;
        const char *problem = NULL;
        bool tls = false;

        if (text_split_url(url, &tls, &host, &problem) < 0)
                return REFUSE("oauth_url", "the URL %s", problem);
        if (!tls)
                return REFUSE("oauth_url", "the secret would be sent unencrypted; use https://");
        if (strpbrk(url, " #"))
                return REFUSE("oauth_url", "the URL contains a space or #; percent-encode it");
        if (url_split(url, LOGIN_STRICT).login_end)
                return REFUSE("oauth_url", "the URL cannot contain a user and password; use {oauth_client} "
                                           "and {oauth_secret}");
        return NULL;
}

Diagnostic *oauth_problem(const char *url, const char *client, const char *scope, const char *secret) {
        if (!text_is_set(url)) {
                if (!text_is_set(client) && !text_is_set(scope) && !text_is_set(secret))
                        return NULL;
                return REFUSE("oauth_url", "missing; enter the URL of the token endpoint, or remove the "
                                           "other OAuth settings");
        }
        if (!text_is_set(client))
                return REFUSE("oauth_client", "missing; OAuth needs the ID of the client");
        if (!text_is_set(secret))
                return REFUSE("oauth_secret", "missing; OAuth needs the secret of the client");
        return url_problem(url);
}
