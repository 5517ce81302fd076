/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/login-client.h"

#include <assert.h>
#include <string.h>

#include "base/secret.h"
#include "base/text.h"
#include "config/host.h"
#include "probes/context.h"
#include "senders/session-protocol.h"

/* ---- the headers ---- */

static bool has_name(const char *line, const char *name) {
        return g_ascii_strncasecmp(line, name, strlen(name)) == 0;
}

/* name: with its colon. NULL: the check has no such header. */
static const char *find_header(const Check *check, const char *name) {
        for (char **line = check->headers; line && *line; line++)
                if (has_name(*line, name))
                        return *line;
        return nullptr;
}

static void add_line(GString *headers, const char *line) {
        if (line)
                g_string_append_printf(headers, "%.*s\n", (int) strcspn(line, "\n"), line);
}

/* Those that describe the check's own body or protocol stay with it. */
static void add_secret_headers(GString *headers, const Check *check) {
        for (const char *p = check->secret_headers ?: ""; *(p += strspn(p, "\n")); p += strcspn(p, "\n"))
                if (!has_name(p, "Content-") && !has_name(p, "Upgrade:"))
                        add_line(headers, p);
}

/* As for OAuth's password grant. Some token servers refuse a request with an origin. */
static bool is_token_request(const char *body) {
        return g_str_has_prefix(body, "grant_type=") || strstr(body, "&grant_type=");
}

/* host_line: the header Host of the login, or NULL */
static void add_origin(GString *headers, const Check *check, const HttpUrl *url, const char *host_line) {
        const char *own = find_header(check, "Origin:");
        g_autofree char *origin = http_url_origin(url);
        g_autofree char *host = host_line ? g_strstrip(g_strdup(host_line + strlen("Host:"))) : nullptr;

        if (is_token_request(check->login_data ?: ""))
                return;
        if (own)
                add_line(headers, own);
        else if (text_is_set(host))
                g_string_append_printf(headers, "Origin: %s://%s\n", url->tls ? "https" : "http", host);
        else
                g_string_append_printf(headers, "Origin: %s\n", origin);
}

static char *headers_of(const Check *check, const HttpUrl *url, bool is_own_server) {
        const char *host_line = is_own_server ? find_header(check, "Host:") : nullptr;
        GString *headers = g_string_new(nullptr);

        add_origin(headers, check, url, host_line);
        add_line(headers, find_header(check, "User-Agent:"));
        add_line(headers, host_line);
        if (is_own_server)
                add_secret_headers(headers, check);
        return g_string_free(headers, /* free_segment= */ FALSE);
}

/* ---- the server ---- */

/* A cookie belongs to the name that was requested, so the login must request the same name as the probe. */
static void use_server_name(LoginClient *client, const char *name, bool is_at_target) {
        g_autofree char *origin = nullptr, *resource = nullptr;

        (void) http_url_set_host(client->target, name);
        if (!is_at_target)
                return;
        client->server = g_strdup(client->url->host);
        (void) http_url_set_host(client->url, name);
        origin = http_url_origin(client->url);
        resource = http_url_resource(client->url);
        client->url_text = g_strconcat(origin, resource, nullptr);
}

static void prepare_login(LoginClient *client, const Check *check) {
        if (http_url_new(check->login_url, &client->url) >= 0 &&
                        http_url_new(check->target, &client->target) >= 0) {
                const bool is_at_target = http_url_same_origin(client->url, client->target);

                if (text_is_set(check->http_server_name))
                        use_server_name(client, check->http_server_name, is_at_target);
                client->headers = headers_of(check, client->url, is_at_target);
        }
        client->token = (TokenClient){
                .is_login = true,
                .url = client->url_text ?: check->login_url,
                .server = client->server,
                .headers = client->headers,
                .secret = check->login_data,
                .token_path = check->login_token,
                .insecure = check->insecure,
        };
}

LoginClient *login_client_new(const Probe *probe) {
        LoginClient *client = g_new0(LoginClient, 1);
        const Check *check = probe->check;
        const bool is_login = text_is_set(check->login_url);

        assert(check_logs_in_first(check));

        if (is_login)
                prepare_login(client, check);
        else
                client->token = (TokenClient){
                        .url = check->oauth_url,
                        .id = check->oauth_client,
                        .scope = check->oauth_scope,
                        .params = check->oauth_params,
                        .secret = check->oauth_secret,
                };
        client->token.ca = check->ca;
        client->token.proxy = probe->token_proxy;
        client->token.dns_servers = probe->dns_servers;
        client->key = token_client_key(&client->token);
        if (text_split_url(is_login ? check->login_url : check->oauth_url, nullptr, &client->host,
                            &(const char *){ nullptr }) < 0)
                client->host = g_strdup("");
        return client;
}

LoginClient *login_client_free(LoginClient *client) {
        if (!client)
                return nullptr;
        (void) http_url_free(client->url);
        (void) http_url_free(client->target);
        (void) secret_free(client->headers);
        g_free(client->url_text);
        g_free(client->server);
        g_free(client->host);
        g_free(client->key);
        g_free(client);
        return nullptr;
}

/* ---- redirects of the target ---- */

bool login_client_is_portal(const LoginClient *client, const HttpUrl *url) {
        return client->target && !http_url_same_origin(client->url, client->target) &&
               http_url_same_origin(client->url, url);
}

/* If the check asks the login URL itself, a redirect to that path is only one to another scheme or host. */
bool login_client_is_login_page(const LoginClient *client, const HttpUrl *url) {
        if (!client->target || !session_paths_equal(client->url, url))
                return false;
        if (http_url_same_origin(client->url, client->target))
                return !session_paths_equal(client->url, client->target);
        return http_url_same_origin(client->url, url);
}
