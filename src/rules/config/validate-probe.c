/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Validates what a probe sends and expects. No diagnostic quotes a header, because it may be a secret. */

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/pattern.h"
#include "base/text.h"
#include "base/url-login.h"
#include "config/condition.h"
#include "config/connection-string.h"
#include "config/host.h"
#include "config/validate-dns.h"
#include "config/validate-oauth.h"
#include "config/validate.h"
#include "model/credential.h"
#include "model/dns.h"
#include "model/kinds.h"
#include "model/proxy.h"
#include "wire/json-path.h"

/* RFC 9110 section 5.6.2 */
#define TOKEN_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "!#$%&'*+-.^_`|~"

#define REFUSE(field, ...) diagnostic_new_naming(&check_type, field, __VA_ARGS__)

/* Only a node that has a credential can validate its value. */
static bool is_literal(const char *secret) {
        return text_is_set(secret) && !credential_of(secret);
}

static bool looks_secret(const char *name) {
        static const char *const parts[] = { "authorization", "cookie", "token", "secret", "password",
                "apikey", "-key", "_key" };

        for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
                if (strstr(name, parts[i]))
                        return true;
        return false;
}

static Diagnostic *validate_header(const char *line, bool is_secret) {
        const char *field = is_secret ? "secret_headers" : "headers";
        const size_t n = strspn(line, TOKEN_CHARACTERS);
        g_autofree char *name = g_ascii_strdown(line, (gssize) n);

        if (n == 0 || line[n] != ':')
                return REFUSE(field, "not a header; use the form \"Name: value\"");
        if (g_str_equal(name, "content-length") || g_str_equal(name, "transfer-encoding"))
                return REFUSE(field, "the probe sets %s itself; remove it", name);
        if (is_secret && g_str_equal(name, "host"))
                return REFUSE(field, "Host cannot be secret; use {headers=}");
        if (!is_secret && looks_secret(name))
                return REFUSE(field, "every local user could read the header %.*s; use {secret_headers=}",
                                (int) n, line);
        return NULL;
}

static Diagnostic *validate_headers(const Check *check) {
        const char *line = is_literal(check->secret_headers) ? check->secret_headers : "";
        Diagnostic *diagnostic = NULL;

        for (char **header = check->headers; !diagnostic && header && *header; header++)
                diagnostic = validate_header(*header, /* is_secret= */ false);
        for (; !diagnostic && *(line += strspn(line, "\n")); line += strcspn(line, "\n"))
                diagnostic = validate_header(line, /* is_secret= */ true);
        return diagnostic;
}

static bool expects_content(const Check *check) {
        return text_is_set(check->body_match) || text_is_set(check->body_regex) ||
               (check->json && *check->json) || (check->json_comparisons && *check->json_comparisons) ||
               check_has_condition(check, SUBJECT_BODY);
}

static Diagnostic *validate_request(const Check *check) {
        const char *method = check_method(check);

        if (method[strspn(method, G_CSET_A_2_Z "-")])
                return REFUSE("method", "not an HTTP method; use capital letters, such as HEAD or POST");
        if (g_str_equal(method, "TRACE") || g_str_equal(method, "CONNECT")) /* TRACE returns the secrets */
                return REFUSE("method", "%s is not supported; use a method such as GET", method);
        if (g_str_equal(method, "HEAD") && (check_data(check) || expects_content(check)))
                return REFUSE("method", "HEAD sends and receives no body; use GET or POST");
        if (text_is_set(check->data) && text_is_set(check->secret_data))
                return REFUSE("secret_data", "a request has one body; remove {data} or {secret_data}");
        return NULL;
}

static Diagnostic *validate_login(const Check *check) {
        const bool has_url_login = url_split(check->target ?: "", LOGIN_STRICT).login_end;
        const bool has_user = text_is_set(check->user), has_bearer = text_is_set(check->bearer);

        if (has_user && strchr(check->user, ':'))
                return REFUSE("user", "contains a colon; set the password in {password=}");
        if (!has_user && text_is_set(check->password))
                return REFUSE("user", "missing; a password needs a user");
        if (has_user + has_bearer + has_url_login > 1)
                return REFUSE(has_bearer ? "bearer" : "user",
                                "use only one of {user}, {bearer} and a user in the URL");
        if (is_literal(check->bearer) && strchr(check->bearer, ' '))
                return REFUSE("bearer", "contains a space; enter only the token, without \"Bearer\"");
        if (text_is_set(check->oauth_url) && (has_user || has_bearer || has_url_login))
                return REFUSE("oauth_url", "use only one of OAuth, {user}, {bearer} and a user in the URL");
        return oauth_problem(&(OauthSettings){ .url = check->oauth_url,
                        .client = check->oauth_client,
                        .scope = check->oauth_scope,
                        .secret = check->oauth_secret,
                        .params = check->oauth_params,
                        .proxy = check->proxy });
}

/* Its last two labels. Whether a cookie really reaches the target depends on its attribute Domain. */
static const char *domain_of(const char *host) {
        const char *last = strrchr(host, '.');
        const char *before = last ? memrchr(host, '.', (size_t) (last - host)) : NULL;

        return before && !g_hostname_is_ip_address(host) ? before + 1 : host;
}

static Diagnostic *validate_cookie_login(const Check *check) {
        g_autofree char *target_host = check_target_host(check), *login_host = NULL;
        const char *site = text_is_set(check->http_server_name) ? check->http_server_name : target_host;

        (void) text_split_url(check->login_url, NULL, &login_host, &(const char *){ NULL });
        if (target_host && g_ascii_strcasecmp(target_host, login_host) != 0 &&
                        g_ascii_strcasecmp(domain_of(site), domain_of(login_host)) != 0)
                return REFUSE("login_url", "a cookie stays in the domain that has set it; use the host of "
                                           "the target or one in its domain, or set {login_token=}");
        if (!expects_content(check))
                return REFUSE("body_match", "missing; a wrong password may get a cookie too, so expect a "
                                            "text that only a user who is logged in sees");
        return NULL;
}

static Diagnostic *validate_token_header(const Check *check) {
        const char *header = check->token_header ?: "";
        const size_t n = strspn(header, TOKEN_CHARACTERS);
        g_autofree char *name = g_ascii_strdown(header, (gssize) n);
        g_autofree char *word = g_strstrip(g_strdup(header[n] == ':' ? header + n + 1 : header + n));

        if (!*header)
                return NULL;
        if (!text_is_set(check->login_token) && !text_is_set(check->oauth_url))
                return REFUSE("token_header",
                                "there is no token to send; set {login_token=} or {oauth_url}");
        if (n == 0 || (header[n] && header[n] != ':') || word[strspn(word, G_CSET_a_2_z G_CSET_A_2_Z "-")])
                return REFUSE("token_header", "enter the name of a header, such as X-Token, or a name and "
                                              "a word, such as \"Authorization: Token\"");
        if (g_str_equal(name, "host") || g_str_has_prefix(name, "content-") ||
                        g_str_equal(name, "transfer-encoding"))
                return REFUSE("token_header", "that header cannot carry a token");
        return NULL;
}

static Diagnostic *validate_first_login(const Check *check) {
        const bool has_other_login = text_is_set(check->oauth_url) || text_is_set(check->user) ||
                                     text_is_set(check->bearer) ||
                                     url_split(check->target ?: "", LOGIN_STRICT).login_end;
        Diagnostic *problem;

        if (!text_is_set(check->login_url)) {
                if (!text_is_set(check->login_data) && !text_is_set(check->login_token))
                        return NULL;
                return REFUSE("login_url", "missing; enter the URL of the login, or remove {login_data} "
                                           "and {login_token}");
        }
        if (has_other_login)
                return REFUSE("login_url", "use only one of {login_url}, OAuth, {user}, {bearer} and a user "
                                           "in the URL; for basic authentication in front of the login, "
                                           "put Authorization into {secret_headers}");
        if (!text_is_set(check->login_data))
                return REFUSE("login_data", "missing; the login needs a body, as JSON or as a form");
        problem = login_url_problem("login_url", check->login_url, check->proxy);
        if (problem)
                return problem;
        if (!text_is_set(check->login_token))
                return validate_cookie_login(check);
        if (!json_path_is_valid(check->login_token))
                return REFUSE("login_token", "not the path of one JSON value; for example data.token");
        return NULL;
}

/* A string that was pasted into the wrong field, or that ends as "/shop;user=ann;password=x". */
static bool may_show_password(const char *text) {
        return text && (connection_string_is_refused_as_name(text) || strcasestr(text, "password="));
}

static Diagnostic *validate_database(const Check *check) {
        if (may_show_password(check->user) || may_show_password(check->database))
                return REFUSE(may_show_password(check->user) ? "user" : "database",
                                "it contains a connection string or a password, but is no secret; enter "
                                "only the name");
        if (connection_string_is_refused_as_name(check->name ?: ""))
                return REFUSE("name",
                                "a connection string is the target, and no name; enter a name such as db");
        /* Redis has a default user. */
        if (check->type != CHECK_REDIS && text_is_set(check->password) && !text_is_set(check->user))
                return REFUSE("user", "missing; a password needs a user");
        return NULL;
}

static Diagnostic *validate_response(const Check *check) {
        g_autofree char *problem = NULL;

        if (check_expects(check, 0) < 0)
                return REFUSE("expect_status", "the value is not an HTTP status; use 100 to 599, or a set "
                                               "such as 200,300-399");
        if (check_is_down_on(check, 0) < 0)
                return REFUSE("down_on",
                                "not the exit status of a failure; use 1 to 255, or a set such as 1,3-5");
        if (text_is_set(check->body_regex) && pattern_validate(check->body_regex, &problem) < 0)
                return REFUSE("body_regex", "not a regular expression: %s", problem);
        return NULL;
}

static Diagnostic *validate_json(const Check *check) {
        size_t n = 0;

        for (char **p = check->json; p && *p; p++, n++) {
                g_autofree char *problem = NULL;

                if (json_expectation_is_valid(*p))
                        continue;
                problem = json_comparison_problem(*p);
                return REFUSE("json", "entry '%s': %s", *p, problem ?: "not PATH=VALUE");
        }
        for (char **p = check->json_comparisons; p && *p; p++, n++) {
                g_autofree char *problem = json_comparison_problem(*p);

                if (problem)
                        return REFUSE("json_comparisons", "entry '%s': %s", *p, problem);
        }
        if (n > JSON_EXPECTATIONS_MAX)
                return REFUSE("json", "%zu entries; at most %d are allowed", n, JSON_EXPECTATIONS_MAX);
        return NULL;
}

static Diagnostic *validate_conditions(const Check *check) {
        g_autoptr(GArray) delays = conditions_about(check, SUBJECT_RTT);

        for (char **p = check->conditions; p && *p; p++) {
                g_autofree char *problem = condition_problem(check->type, *p);

                if (problem && check->type == CHECK_HTTP && !condition_has_subject(check->type, *p))
                        return REFUSE("conditions", "entry '%s': %s; compare JSON values in {json=}", *p,
                                        problem);
                if (problem)
                        return REFUSE("conditions", "entry '%s': %s", *p, problem);
        }
        for (unsigned i = 0; i < delays->len; i++)
                if (g_array_index(delays, Condition, i).limit >= check_timeout(check))
                        return REFUSE("conditions",
                                        "rtt is not shorter than the timeout; use a shorter time, or a "
                                        "longer timeout");
        if (!check_has_condition(check, SUBJECT_EXPIRY))
                return NULL;
        if (check->ignore_expiry)
                return REFUSE("ignore_expiry", "cannot be combined with a condition on expiry; remove one");
        if (check->follow == FOLLOW_OFF &&
                        g_ascii_strncasecmp(check->target, "http://", strlen("http://")) == 0)
                return REFUSE("conditions",
                                "expiry needs a certificate; use a URL that begins with https://");
        return NULL;
}

static Diagnostic *validate_expires(const Check *check) {
        if (text_is_set(check->expires) && check_expires(check) == 0)
                return REFUSE("expires", "not a date; for example 2030-12-31");
        return NULL;
}

static Diagnostic *validate_rdap_server(const char *url) {
        const char *problem;

        if (!text_is_set(url))
                return NULL;
        if (text_split_url(url, NULL, NULL, &problem) < 0)
                return REFUSE("rdap_server", "the URL %s; for example https://rdap.example.net/", problem);
        if (strpbrk(url, "@?#") || strstr(url, "/domain/") || g_str_has_suffix(url, "/domain"))
                return REFUSE("rdap_server",
                                "use the base URL, without a login, a query or /domain/; for example "
                                "https://rdap.example.net/");
        return NULL;
}

Diagnostic *certificates_problem(const char *field, const char *pem) {
        if (text_is_set(pem) && strstr(pem, "PRIVATE KEY"))
                return REFUSE(field,
                                "contains a private key, which every local user could read; remove the key");
        if (text_is_set(pem) && !strstr(pem, "-----BEGIN CERTIFICATE-----"))
                return REFUSE(field, "contains no certificate; use the PEM format, with a line -----BEGIN "
                                     "CERTIFICATE-----");
        return NULL;
}

static Diagnostic *validate_client(const Check *check) {
        const bool may_lack_tls = check_kind_has(check->type, KIND_TLS_FIRST);
        const char *key = check->client_key;

        if (text_is_set(check->client_cert) != text_is_set(key))
                return REFUSE(text_is_set(key) ? "client_cert" : "client_key",
                                "missing; set both the client certificate and its key");
        if (is_literal(key) && (!strstr(key, "PRIVATE KEY-----") || strstr(key, "ENCRYPTED")))
                return REFUSE("client_key", "not a usable key; use the PEM format, without a passphrase");
        if (text_is_set(key) && g_ascii_strncasecmp(check->target ?: "", "http://", strlen("http://")) == 0)
                return REFUSE("client_cert", "needs TLS; use a URL that begins with https://");
        if (text_is_set(key) && may_lack_tls && !check_begins_with_tls(check))
                return REFUSE("client_cert", "needs TLS; turn it on, or name a CA");
        return NULL;
}

static Diagnostic *validate_escapes(const char *field, const char *text) {
        g_autofree char *bytes = text_unescape(text ?: "", &(size_t){ 0 });

        return bytes ? NULL : REFUSE(field, "contains an unknown escape; use \\r, \\n, \\t, \\\\ or \\xNN");
}

Diagnostic *resolvers_problem(char *const *resolvers) {
        g_autofree char *joined = resolvers_join(resolvers);

        return joined ? NULL
                      : REFUSE("resolvers", "not an IP address; for example 192.0.2.53, 2001:db8::53 or "
                                            "192.0.2.53:5353");
}

/* An http check needs its name servers for redirects, and stored grpc checks must stay valid. */
static bool has_useless_resolvers(const Check *check) {
        return (check->type == CHECK_TCP || check->type == CHECK_TLS) && proxy_is_set(check->proxy) &&
               check->resolvers && *check->resolvers;
}

static Diagnostic *validate_connection(const Check *check) {
        if (text_is_set(check->server_name) && !text_is_host(check->server_name))
                return REFUSE("server_name", "not a host name; for example mail.example.com");
        if (text_is_set(check->http_server_name) && !text_is_host(check->http_server_name))
                return REFUSE("server_name", "not a host name; for example www.example.com");
        if (check->ip != 0 && proxy_is_set(check->proxy))
                return REFUSE("ip", "the proxy chooses the IP version; remove {ip} or {proxy}");
        if (check->all_addresses && proxy_is_set(check->proxy))
                return REFUSE("all_addresses",
                                "the proxy chooses the address; remove {all_addresses} or {proxy}");
        if (has_useless_resolvers(check))
                return REFUSE("resolvers", "the proxy resolves the name; remove {resolvers} or {proxy}");
        if (check->all_addresses && check->invert)
                return REFUSE("all_addresses",
                                "with {invert}, one closed address would hide the open ones; remove one");
        if (check->ip != 0 && check->ip != 4 && check->ip != 6)
                return REFUSE("ip", "not an IP version; use 4 or 6, or 0 for both");
        if (check->slower_than >= check_timeout(check))
                return REFUSE("slower_than",
                                "not shorter than the timeout; use a shorter time, or a longer timeout");
        if (check->invert && check->slower_than > 0)
                return REFUSE("slower_than",
                                "with {invert}, a slow target would count as closed; remove one");
        if (check->type == CHECK_UDP && !text_is_set(check->send))
                return REFUSE("send", "missing; a UDP service replies only to a request, so set {send=}");
        return NULL;
}

static Diagnostic *validate_quote(const Check *check) {
        if (!check->quote_body || check_can_quote_body(check))
                return NULL;
        if (check_has_secret(check, /* or_credential= */ true))
                return REFUSE("quote_body", "an error page could repeat a secret of this check; remove "
                                            "{quote_body} or the secret");
        if (g_str_equal(check_method(check), "HEAD"))
                return REFUSE("quote_body",
                                "a response to HEAD has no body; remove {quote_body} or the method");
        return REFUSE("quote_body", "with {invert}, an error page counts as up; remove one");
}

int probe_settings_validate(const Check *check, Diagnostic **reterr) {
        _cleanup_(diagnostic_freep) Diagnostic *d = validate_connection(check);

        d = d ?: validate_request(check);
        d = d ?: validate_headers(check);
        d = d ?: check_is_database(check) ? validate_database(check) : validate_login(check);
        d = d ?: validate_first_login(check);
        d = d ?: validate_token_header(check);
        d = d ?: validate_response(check);
        d = d ?: validate_quote(check);
        d = d ?: validate_json(check);
        d = d ?: validate_conditions(check);
        d = d ?: validate_rdap_server(check->rdap_server);
        d = d ?: validate_expires(check);
        d = d ?: certificates_problem("ca", check->ca);
        d = d ?: certificates_problem("client_cert", check->client_cert);
        d = d ?: validate_client(check);
        d = d ?: validate_escapes("send", check->send);
        d = d ?: validate_escapes("match", check->match);
        d = d ?: dns_settings_problem(check);
        d = d ?: name_servers_problem(check->resolvers);
        if (!d)
                return 0;
        if (reterr)
                *reterr = TAKE_PTR(d);
        return -EINVAL;
}
