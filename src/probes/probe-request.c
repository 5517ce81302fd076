/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/probe-request.h"

#include <errno.h>
#include <gnutls/gnutls.h>
#include <stdio.h>
#include <sys/mman.h>

#include "base/secret.h"
#include "base/text.h"

struct ProbeRequest {
        const Check *check;
        const char *method;
        const char *data; /* NULL: none */
        bool left_origin;
        GPtrArray *lines;           /* of the headers */
        struct curl_slist *headers; /* an array that points to the lines */
        int key_fd;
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
        g_free(request);
        return NULL;
}

/* RFC 9110 section 15.4 */
bool probe_request_redirect(ProbeRequest *request, unsigned status, bool same_origin) {
        if (status == 303 ? !g_str_equal(request->method, "HEAD")
                          : status < 303 && g_str_equal(request->method, "POST")) {
                request->method = "GET";
                request->data = NULL;
        }
        request->left_origin = request->left_origin || !same_origin;
        return !(request->left_origin && request->data && text_is_set(request->check->secret_data));
}

/* ---- headers ---- */

/* name: with its colon */
static gboolean has_name(const void *line, const void *name) {
        return g_ascii_strncasecmp(line, name, strlen(name)) == 0;
}

static void add_default(ProbeRequest *request, const char *name, const char *prefix, const char *value) {
        if (!g_ptr_array_find_with_equal_func(request->lines, name, has_name, NULL))
                g_ptr_array_add(request->lines, g_strconcat(name, prefix, value, NULL));
}

static void add_secret_headers(ProbeRequest *request) {
        const Check *check = request->check;

        for (const char *p = check->secret_headers ?: ""; *(p += strspn(p, "\n")); p += strcspn(p, "\n"))
                g_ptr_array_add(request->lines, g_strndup(p, strcspn(p, "\n")));
        if (text_is_set(check->bearer))
                add_default(request, "Authorization:", " Bearer ", check->bearer);
        if (text_is_set(check->user)) {
                _cleanup_(secret_freep) char *pair = g_strconcat(check->user, ":", check->password, NULL);
                _cleanup_(secret_freep) char *encoded = g_base64_encode((const guchar *) pair, strlen(pair));

                add_default(request, "Authorization:", " Basic ", encoded);
        }
}

static void set_headers(ProbeRequest *request, CURL *easy) {
        const bool lost_data = !request->data && check_data(request->check);
        GPtrArray *lines = request->lines;

        g_ptr_array_set_size(lines, 0);
        for (char **p = request->check->headers; p && *p; p++)
                if (!(request->left_origin && has_name(*p, "Host:")) &&
                                !(lost_data && has_name(*p, "Content-")))
                        g_ptr_array_add(lines, g_strdup(*p));
        if (!request->left_origin)
                add_secret_headers(request);
        if (request->data && strchr("{[", *request->data))
                add_default(request, "Content-Type:", " ", "application/json");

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

int probe_request_apply(ProbeRequest *request, CURL *easy) {
        static const char *const with_length[] = { "POST", "PUT", "PATCH", NULL }; /* RFC 9110 section 8.6 */

        if (g_str_equal(request->method, "HEAD"))
                (void) curl_easy_setopt(easy, CURLOPT_NOBODY, 1L);
        else if (request->data || g_strv_contains(with_length, request->method))
                (void) curl_easy_setopt(easy, CURLOPT_POSTFIELDS, request->data ?: "");
        (void) curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, request->method);
        set_headers(request, easy);
        return uses_key(request) ? set_key(request, easy) : 0;
}
