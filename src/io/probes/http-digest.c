/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-digest.h"

#include <errno.h>
#include <glib.h>
#include <stdbool.h>
#include <string.h>

#include "base/secret.h"

#define BLANKS " \t"

struct HttpDigest {
        GHashTable *parameters; /* by their names in lower case */
        GChecksumType hash;
        bool is_session;
        const char *quality; /* NULL: as in RFC 2069 */
        unsigned n_requests;
};

static const char *parameter(const HttpDigest *digest, const char *name) {
        return g_hash_table_lookup(digest->parameters, name);
}

/* ---- the challenge: RFC 9110 section 11.6.1 ---- */

/* Drops control characters, because the value is sent back in a header. */
static char *read_value(const char **text) {
        GString *value = g_string_new(NULL);
        const bool is_quoted = **text == '"';
        const char *p = *text + is_quoted;

        for (; *p && !strchr(is_quoted ? "\"" : "," BLANKS, *p); p++) {
                if (is_quoted && *p == '\\' && p[1])
                        p++;
                if (!g_ascii_iscntrl(*p))
                        g_string_append_c(value, *p);
        }
        *text = p + (is_quoted && *p);
        return g_string_free(value, /* free_segment= */ FALSE);
}

/* Up to the next scheme. */
static void read_parameters(const char **text, GHashTable *parameters) {
        for (;;) {
                const char *name = *text + strspn(*text, "," BLANKS),
                           *end = name + strcspn(name, "=," BLANKS);
                const char *equals = end + strspn(end, BLANKS);

                *text = name;
                if (*equals != '=')
                        return;
                *text = equals + 1 + strspn(equals + 1, BLANKS);
                g_hash_table_replace(parameters, g_ascii_strdown(name, end - name), read_value(text));
        }
}

static bool offers_quality(const HttpDigest *digest, const char *quality) {
        g_autofree char *list = g_ascii_strdown(parameter(digest, "qop") ?: "", -1);
        g_auto(GStrv) offered = g_strsplit_set(list, "," BLANKS, -1);

        return g_strv_contains((const char *const *) offered, quality);
}

static bool take_algorithm(HttpDigest *digest) {
        g_autofree char *name = g_ascii_strdown(parameter(digest, "algorithm") ?: "md5", -1);

        digest->is_session = g_str_has_suffix(name, "-sess");
        if (digest->is_session)
                *strrchr(name, '-') = 0;
        digest->hash = g_str_equal(name, "md5") ? G_CHECKSUM_MD5 : G_CHECKSUM_SHA256;
        digest->quality = offers_quality(digest, "auth")       ? "auth"
                          : offers_quality(digest, "auth-int") ? "auth-int"
                                                               : NULL;
        return g_str_equal(name, "md5") || g_str_equal(name, "sha-256");
}

int http_digest_new(const char *challenges, HttpDigest **ret) {
        int r = -ENOENT;

        for (const char *p = challenges; *(p += strspn(p, "," BLANKS));) {
                _cleanup_(http_digest_freep) HttpDigest *digest = g_new0(HttpDigest, 1);
                const size_t n = strcspn(p, "," BLANKS);
                const bool is_digest = n == strlen("digest") && g_ascii_strncasecmp(p, "digest", n) == 0;

                p += n;
                digest->parameters = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
                read_parameters(&p, digest->parameters);
                if (!is_digest || !parameter(digest, "nonce"))
                        continue;
                if (take_algorithm(digest)) {
                        *ret = TAKE_PTR(digest);
                        return 0;
                }
                r = -ENOTSUP;
        }
        return r;
}

HttpDigest *http_digest_free(HttpDigest *digest) {
        if (digest)
                g_hash_table_unref(digest->parameters);
        g_free(digest);
        return NULL;
}

/* ---- the answer: RFC 7616 section 3.4 ---- */

#define HASH(digest, ...) hash_of(digest, (const char *[]){ __VA_ARGS__, NULL })

static char *hash_of(const HttpDigest *digest, const char **parts) {
        _cleanup_(secret_freep) char *joined = g_strjoinv(":", (char **) parts);

        return g_compute_checksum_for_string(digest->hash, joined, -1);
}

static char *response_of(const HttpDigest *digest, const DigestRequest *request, const char *count) {
        const char *nonce = parameter(digest, "nonce");
        _cleanup_(secret_freep) char *login =
                        HASH(digest, request->user, parameter(digest, "realm") ?: "", request->password);
        _cleanup_(secret_freep) char *session = HASH(digest, login, nonce, request->client_nonce);
        g_autofree char *body = g_strcmp0(digest->quality, "auth-int") == 0
                                                ? HASH(digest, request->body ?: "")
                                                : NULL;
        g_autofree char *target = HASH(digest, request->method, request->uri, body);
        const char *key = digest->is_session ? session : login;

        if (!digest->quality)
                return HASH(digest, key, nonce, target);
        return HASH(digest, key, nonce, count, request->client_nonce, digest->quality, target);
}

static void append_quoted(GString *text, const char *prefix, const char *value) {
        g_string_append_printf(text, "%s=\"", prefix);
        for (const char *p = value; *p; p++) {
                if (*p == '"' || *p == '\\')
                        g_string_append_c(text, '\\');
                g_string_append_c(text, *p);
        }
        g_string_append_c(text, '"');
}

char *http_digest_answer(HttpDigest *digest, const DigestRequest *request) {
        const char *realm = parameter(digest, "realm") ?: "";
        const bool hides_user = g_ascii_strcasecmp(parameter(digest, "userhash") ?: "", "true") == 0;
        g_autofree char *count = g_strdup_printf("%08x", ++digest->n_requests);
        g_autofree char *response = response_of(digest, request, count);
        g_autofree char *user = hides_user ? HASH(digest, request->user, realm) : g_strdup(request->user);
        GString *text = g_string_new(NULL);

        append_quoted(text, "Digest username", user);
        append_quoted(text, ", realm", realm);
        append_quoted(text, ", nonce", parameter(digest, "nonce"));
        append_quoted(text, ", uri", request->uri);
        if (digest->quality || digest->is_session)
                append_quoted(text, ", cnonce", request->client_nonce);
        if (digest->quality)
                g_string_append_printf(text, ", nc=%s, qop=%s", count, digest->quality);
        append_quoted(text, ", response", response);
        if (parameter(digest, "opaque"))
                append_quoted(text, ", opaque", parameter(digest, "opaque"));
        if (parameter(digest, "algorithm"))
                g_string_append_printf(text, ", algorithm=%s", parameter(digest, "algorithm"));
        if (hides_user)
                g_string_append(text, ", userhash=true");
        return g_string_free(text, /* free_segment= */ FALSE);
}
