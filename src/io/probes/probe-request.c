/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/probe-request.h"

#include <errno.h>
#include <gnutls/gnutls.h>
#include <stdio.h>
#include <sys/mman.h>

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "probes/http-digest.h"

#define DIGEST_TRIES 2 /* for one URL: the first nonce may be stale */

struct ProbeRequest {
        const Check *check;
        const char *method;
        const char *data; /* NULL: none */
        char *token;
        bool left_origin;
        GPtrArray *lines;           /* of the headers */
        struct curl_slist *headers; /* an array that points to the lines */
        int key_fd;
        struct curl_slist *cookies; /* as libcurl exports them */
        HttpDigest *digest;         /* the last challenge of the present origin */
        unsigned n_challenges;      /* for the present URL */
};

static void line_free(void *line) {
        (void) secret_free(line);
}

ProbeRequest *probe_request_new(const Check *check) {
        const ProbeRequest request = {
                .check = check,
                .method = check_method(check),
                .data = check_data(check),
                .lines = g_ptr_array_new_with_free_func(line_free),
                .key_fd = -1,
        };

        return g_memdup2(&request, sizeof request);
}

ProbeRequest *probe_request_free(ProbeRequest *request) {
        if (!request)
                return NULL;
        g_ptr_array_unref(request->lines);
        g_free(request->headers);
        (void) close_fd(request->key_fd);
        curl_slist_free_all(request->cookies);
        (void) http_digest_free(request->digest);
        (void) secret_free(request->token);
        g_free(request);
        return NULL;
}

static bool logs_in_with_cookies(const ProbeRequest *request) {
        return text_is_set(request->check->login_url) && !text_is_set(request->check->login_token);
}

void probe_request_set_token(ProbeRequest *request, const char *token) {
        g_auto(GStrv) cookies = NULL;

        (void) secret_free(request->token);
        request->token = g_strdup(token);
        if (!logs_in_with_cookies(request))
                return;
        cookies = g_strsplit(token, "\n", -1);
        g_clear_pointer(&request->cookies, curl_slist_free_all);
        for (char **line = cookies; *line; line++)
                request->cookies = curl_slist_append(request->cookies, *line) ?: request->cookies;
}

char *probe_request_jar(const ProbeRequest *request) {
        GString *lines;

        if (!logs_in_with_cookies(request) || !request->token || request->left_origin)
                return NULL;
        lines = g_string_new(NULL);
        for (const struct curl_slist *p = request->cookies; p; p = p->next)
                g_string_append_printf(lines, "%s%s", lines->len > 0 ? "\n" : "", p->data);
        return g_string_free(lines, /* free_segment= */ lines->len > OAUTH_TOKEN_MAX_BYTES);
}

/* RFC 9110 section 15.4 */
bool probe_request_redirect(ProbeRequest *request, unsigned status, bool same_origin) {
        if (status == 303 ? !g_str_equal(request->method, "HEAD")
                          : (status == 301 || status == 302) && g_str_equal(request->method, "POST")) {
                request->method = "GET";
                request->data = NULL;
        }
        request->n_challenges = 0;
        if (!same_origin)
                request->digest = http_digest_free(request->digest);
        /* A cookie that was given for a secret is worth as much. */
        if (!same_origin && !request->left_origin &&
                        check_has_secret(request->check, /* or_credential= */ true))
                g_clear_pointer(&request->cookies, curl_slist_free_all);
        request->left_origin = request->left_origin || !same_origin;
        return !(request->left_origin && request->data && text_is_set(request->check->secret_data));
}

bool probe_request_withholds_secret(const ProbeRequest *request) {
        return request->left_origin && check_has_secret(request->check, /* or_credential= */ true);
}

void probe_request_keep_cookies(ProbeRequest *request, CURL *easy) {
        g_clear_pointer(&request->cookies, curl_slist_free_all);
        (void) curl_easy_getinfo(easy, CURLINFO_COOKIELIST, &request->cookies);
}

/* libcurl picks those that match the URL. */
static void set_cookies(const ProbeRequest *request, CURL *easy) {
        (void) curl_easy_setopt(easy, CURLOPT_COOKIEFILE, ""); /* no file; it turns cookies on */
        for (const struct curl_slist *p = request->cookies; p; p = p->next)
                (void) curl_easy_setopt(easy, CURLOPT_COOKIELIST, p->data);
}

/* ---- digest authentication ---- */

static bool uses_login_of_check(const ProbeRequest *request) {
        return !request->left_origin && text_is_set(request->check->user);
}

int probe_request_challenge(ProbeRequest *request, const HttpUrl *url, const char *challenges) {
        int r;

        if (!(uses_login_of_check(request) || url->user) || !challenges ||
                        request->n_challenges++ >= DIGEST_TRIES)
                return 0;
        request->digest = http_digest_free(request->digest);
        r = http_digest_new(challenges, &request->digest);
        return r == -ENOENT ? 0 : r < 0 ? r : 1;
}

static char *digest_answer(const ProbeRequest *request, const HttpUrl *url) {
        const bool is_of_check = uses_login_of_check(request);
        g_autofree char *uri = http_url_resource(url), *nonce = g_uuid_string_random();

        return http_digest_answer(request->digest,
                        &(DigestRequest){
                                        .user = (is_of_check ? request->check->user : url->user) ?: "",
                                        .password = (is_of_check ? request->check->password : url->password)
                                                                    ?: "",
                                        .method = request->method,
                                        .uri = uri,
                                        .body = request->data,
                                        .client_nonce = nonce,
                        });
}

/* ---- headers ---- */

/* name: with its colon */
static gboolean has_name(const void *line, const void *name) {
        return g_ascii_strncasecmp(line, name, strlen(name)) == 0;
}

/* RFC 9112 section 3.2.2, RFC 9110 section 7.6.1 */
static bool is_changed_by_proxy(const char *line, const HttpUrl *url) {
        g_autofree char *origin = NULL, *host = NULL;

        if (!has_name(line, "Host:"))
                return has_name(line, "Upgrade:");
        origin = http_url_origin(url);
        host = g_strstrip(g_strdup(line + strlen("Host:")));
        return g_ascii_strcasecmp(host, strrchr(origin, '/') + 1) != 0;
}

static bool sends_header(const ProbeRequest *request, const char *line) {
        return !(request->left_origin && has_name(line, "Host:")) &&
               !(!request->data && check_data(request->check) && has_name(line, "Content-"));
}

bool probe_request_needs_tunnel(const ProbeRequest *request, const HttpUrl *url) {
        const char *secrets = request->left_origin ? NULL : request->check->secret_headers;

        for (char **p = request->check->headers; p && *p; p++)
                if (sends_header(request, *p) && is_changed_by_proxy(*p, url))
                        return true;
        for (const char *p = secrets ?: ""; *(p += strspn(p, "\n")); p += strcspn(p, "\n"))
                if (has_name(p, "Upgrade:")) /* Host cannot be secret */
                        return true;
        return false;
}

static void add_default(ProbeRequest *request, const char *name, const char *prefix, const char *value) {
        if (!g_ptr_array_find_with_equal_func(request->lines, name, has_name, NULL))
                g_ptr_array_add(request->lines, g_strconcat(name, prefix, value, NULL));
}

/* The check names "X-Token", or "Authorization: Token" with a word before the token. */
static void add_token(ProbeRequest *request) {
        const char *header = text_is_set(request->check->token_header) ? request->check->token_header
                                                                       : "Authorization: Bearer";
        const char *colon = strchrnul(header, ':');
        g_autofree char *name = g_strdup_printf("%.*s:", (int) (colon - header), header);
        g_autofree char *word = g_strstrip(g_strdup(*colon ? colon + 1 : ""));
        g_autofree char *prefix = g_strconcat(" ", word, *word ? " " : "", NULL);

        add_default(request, name, prefix, request->token);
}

static void add_secret_headers(ProbeRequest *request) {
        const Check *check = request->check;

        for (const char *p = check->secret_headers ?: ""; *(p += strspn(p, "\n")); p += strcspn(p, "\n"))
                g_ptr_array_add(request->lines, g_strndup(p, strcspn(p, "\n")));
        if (request->token && !logs_in_with_cookies(request))
                add_token(request);
        if (text_is_set(check->bearer))
                add_default(request, "Authorization:", " Bearer ", check->bearer);
        if (text_is_set(check->user)) {
                _cleanup_(secret_freep) char *pair = g_strconcat(check->user, ":", check->password, NULL);
                _cleanup_(secret_freep) char *encoded = g_base64_encode((const guchar *) pair, strlen(pair));

                add_default(request, "Authorization:", " Basic ", encoded);
        }
}

const GPtrArray *probe_request_grpc_headers(ProbeRequest *request, bool with_secrets) {
        g_ptr_array_set_size(request->lines, 0);
        for (char **p = request->check->headers; p && *p; p++)
                g_ptr_array_add(request->lines, g_strdup(*p));
        if (with_secrets)
                add_secret_headers(request);
        add_default(request, "Content-Type:", " ", "application/grpc");
        add_default(request, "TE:", " ", "trailers"); /* grpcio refuses a call without it */
        add_default(request, "User-Agent:", " ", "quptime/" QUPTIME_VERSION);
        return request->lines;
}

/* The headers that libcurl must know about. */
static void announce_headers(ProbeRequest *request, CURL *easy) {
        unsigned i;

        if (g_ptr_array_find_with_equal_func(
                            request->lines, "Upgrade:", has_name, NULL)) /* HTTP/2 has none */
                (void) curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, (long) CURL_HTTP_VERSION_1_1);
        /* A request has only one such header, so libcurl adds the server's cookies to it. */
        if (g_ptr_array_find_with_equal_func(request->lines, "Cookie:", has_name, &i)) {
                const char *value = g_strchug((char *) request->lines->pdata[i] + strlen("Cookie:"));

                (void) curl_easy_setopt(easy, CURLOPT_COOKIE, *value ? value : NULL);
                g_ptr_array_remove_index(request->lines, i);
        }
}

static void set_headers(ProbeRequest *request, const HttpUrl *url, bool is_forwarded, CURL *easy) {
        GPtrArray *lines = request->lines;

        g_ptr_array_set_size(lines, 0);
        for (char **p = request->check->headers; p && *p; p++)
                if (sends_header(request, *p))
                        g_ptr_array_add(lines, g_strdup(*p));
        if (request->digest) {
                _cleanup_(secret_freep) char *answer = digest_answer(request, url);

                add_default(request, "Authorization:", " ", answer);
        }
        if (!request->left_origin)
                add_secret_headers(request);
        if (request->data && strchr("{[", *request->data))
                add_default(request, "Content-Type:", " ", "application/json");
        /* Or the proxy's cache answers for a dead target (RFC 9111 section 5.2.1.4). A header of the check
         * with that name is one more member of the list. */
        if (is_forwarded)
                g_ptr_array_add(lines, g_strdup("Cache-Control: no-cache"));
        announce_headers(request, easy);

        g_free(request->headers);
        request->headers = g_new(struct curl_slist, lines->len);
        for (unsigned i = 0; i < lines->len; i++)
                request->headers[i] = (struct curl_slist){ lines->pdata[i],
                        i + 1 < lines->len ? request->headers + i + 1 : NULL };
        (void) curl_easy_setopt(easy, CURLOPT_HTTPHEADER, request->headers);
}

/* ---- the client certificate ---- */

static bool uses_key(const ProbeRequest *request) {
        return !request->left_origin && text_is_set(request->check->client_cert) &&
               text_is_set(request->check->client_key);
}

/* With GnuTLS, libcurl reads a key only from a file. This file exists only in memory. */
static int set_key(ProbeRequest *request, CURL *easy) {
        _cleanup_(secret_freep) char *pem = g_strconcat(
                        request->check->client_cert, "\n", request->check->client_key, "\n", NULL);
        g_autofree char *path = NULL;

        (void) close_fd(request->key_fd);
        request->key_fd = memfd_create("client-key", MFD_CLOEXEC);
        if (request->key_fd < 0)
                return -errno;
        if (write(request->key_fd, pem, strlen(pem)) != (ssize_t) strlen(pem))
                return -ENOMEM;
        path = g_strdup_printf("/proc/self/fd/%d", request->key_fd);
        if (access(path, R_OK) < 0)
                return -errno;
        return curl_easy_setopt(easy, CURLOPT_SSLCERT, path) == CURLE_OK ? 0 : -ENOMEM;
}

char *probe_request_key_problem(const ProbeRequest *request) {
        char *cert = request->check->client_cert, *key = request->check->client_key;
        gnutls_certificate_credentials_t credentials;
        int r;

        if (!uses_key(request) || gnutls_certificate_allocate_credentials(&credentials) < 0)
                return NULL;
        r = gnutls_certificate_set_x509_key_mem(credentials,
                        &(gnutls_datum_t){ (unsigned char *) cert, (unsigned) strlen(cert) },
                        &(gnutls_datum_t){ (unsigned char *) key, (unsigned) strlen(key) },
                        GNUTLS_X509_FMT_PEM);
        gnutls_certificate_free_credentials(credentials);
        return r < 0 ? g_strdup_printf("cannot use the client certificate: %s", gnutls_strerror(r)) : NULL;
}

int probe_request_apply(ProbeRequest *request, const HttpUrl *url, bool is_forwarded, CURL *easy) {
        static const char *const with_length[] = { "POST", "PUT", "PATCH", NULL }; /* RFC 9110 section 8.6 */

        if (g_str_equal(request->method, "HEAD"))
                (void) curl_easy_setopt(easy, CURLOPT_NOBODY, 1L);
        else if (request->data || g_strv_contains(with_length, request->method))
                (void) curl_easy_setopt(easy, CURLOPT_POSTFIELDS, request->data ?: "");
        (void) curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, request->method);
        (void) curl_easy_setopt(easy, CURLOPT_ACCEPT_ENCODING, ""); /* all that libcurl has */
        set_cookies(request, easy);
        set_headers(request, url, is_forwarded, easy);
        return uses_key(request) ? set_key(request, easy) : 0;
}
