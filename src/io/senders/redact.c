/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/redact.h"

#include <assert.h>
#include <string.h>

#include "base/list.h"
#include "base/secret.h"
#include "base/url-login.h"
#include "model/setting.h"
#include "net/detail.h"

#define SHORTEST 4 /* shorter strings would match by chance */
#define PART_CHARS 8
#define ECHO_READ_BYTES 4096
#define SHORTEST_TOKEN 12 /* the same for any part of a URL, such as "webhooks" */

static void redact(GString *text, const char *secret) {
        if (secret && strlen(secret) >= SHORTEST)
                (void) g_string_replace(text, secret, "***", 0);
}

/* As AUTH LOGIN and AUTH PLAIN (RFC 4616) send it. */
static void redact_password(GString *text, const char *user, const char *password) {
        g_autofree char *login = NULL, *plain = NULL;
        g_autoptr(GString) both = g_string_new(NULL);

        if (!password || !*password)
                return;

        login = g_base64_encode((const guchar *) password, strlen(password));
        g_string_append_c(both, 0);
        g_string_append(both, user ?: "");
        g_string_append_c(both, 0);
        g_string_append(both, password);
        plain = g_base64_encode((const guchar *) both->str, both->len);

        redact(text, plain);
        redact(text, login);
        redact(text, password);
}

/* A server may echo only the token from the path or query. */
static void redact_url(GString *text, const char *url) {
        const UrlParts split = url_split(url ?: "", LOGIN_STRICT);
        const char *path = split.has_scheme ? strchr(split.path, '/') : NULL;
        g_autofree char *place = NULL;
        g_auto(GStrv) parts = NULL;
        const char *last;

        redact(text, url);
        if (!path)
                return;
        redact(text, path);

        place = g_strndup(path, strcspn(path, "?#"));
        if (g_str_has_suffix(place, "/"))
                place[strlen(place) - 1] = 0;
        redact(text, place);
        last = strrchr(place, '/');
        if (last && last != place)
                redact(text, last + 1);

        parts = g_strsplit_set(path, "/?#&=", -1);
        for (char **part = parts; *part; part++)
                if (strlen(*part) >= SHORTEST_TOKEN)
                        redact(text, *part);
}

char *redact_alert(const Alert *alert, const char *text) {
        GString *out = g_string_new(text);

        assert(alert);
        assert(text);

        redact_password(out, alert->smtp_user, alert->smtp_password);
        FOREACH (const Setting, setting, alert->settings)
                if (!setting->is_public)
                        redact_url(out, setting->value);
        return g_string_free(out, FALSE);
}

char *redact_answer(const Alert *alert, const char *text) {
        g_autofree char *redacted = redact_alert(alert, text);
        g_autofree char *clean = detail_clean(redacted, strlen(redacted));

        /* escaping may have completed a secret */
        return redact_alert(alert, clean);
}

/* The first PART_CHARS characters, or NULL if there are fewer. */
static char *part_at(const char *text) {
        const char *end = text;

        for (unsigned i = 0; i < PART_CHARS; i++, end = g_utf8_next_char(end))
                if (!*end)
                        return NULL;
        return g_strndup(text, (size_t) (end - text));
}

char *redact_parts(const char *text, const GPtrArray *secrets) {
        g_autoptr(GHashTable) parts = g_hash_table_new_full(g_str_hash, g_str_equal, secret_free_item, NULL);
        g_autofree bool *hidden = g_new0(bool, strlen(text) + 1);
        GString *out = g_string_new(NULL);
        char *part;

        FOREACH (const char, secret, secrets) {
                for (const char *p = secret; (part = part_at(p)); p = g_utf8_next_char(p))
                        g_hash_table_add(parts, part);
                for (const char *p = text; *secret && (p = strstr(p, secret)); p++)
                        memset(hidden + (p - text), true, strlen(secret));
        }
        for (const char *p = text; (part = part_at(p)); p = g_utf8_next_char(p)) {
                if (g_hash_table_contains(parts, part))
                        memset(hidden + (p - text), true, strlen(part));
                g_free(part);
        }
        for (size_t i = 0; text[i]; i++)
                if (!hidden[i])
                        g_string_append_c(out, text[i]);
                else if (!hidden[i + 1])
                        g_string_append(out, "***");
        return g_string_free(out, FALSE);
}

GPtrArray *redact_forms(const char *secret) {
        GPtrArray *forms = g_ptr_array_new_with_free_func(secret_free_item);
        const size_t n = strlen(secret);

        if (n < SHORTEST)
                return forms;
        g_ptr_array_add(forms, g_strdup(secret));
        g_ptr_array_add(forms, g_uri_escape_string(secret, NULL, /* allow_utf8= */ FALSE));
        for (size_t skipped = 0; skipped < 3; skipped++) /* base64 encodes groups of three bytes */
                g_ptr_array_add(forms, g_base64_encode((const guchar *) secret + skipped, n - skipped));
        return forms;
}

char *redact_echo(const char *text, const GPtrArray *secrets) {
        g_autofree char *valid = g_utf8_make_valid(text, (gssize) strnlen(text, ECHO_READ_BYTES));

        return redact_parts(valid, secrets);
}
