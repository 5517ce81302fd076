/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/diagnostic.h"

#include <string.h>

#include "base/token-guess.h"
#include "model/remedy.h"

#define KEY_NAMED_MAX_BYTES 32
#define KEY_NAMED_PATTERN "^(?i:ipv[46]|oauth2|http[23]|[a-z_-])+\\z"

Diagnostic *diagnostic_free(Diagnostic *diagnostic) {
        if (!diagnostic)
                return NULL;
        g_free(diagnostic->field);
        g_free(diagnostic->key);
        g_free(diagnostic->text);
        g_free(diagnostic->fact);
        remedy_free(diagnostic->remedy);
        g_free(diagnostic);
        return NULL;
}

/* Keys of other programs. For some, the field with the nearest name means the opposite. */
static const struct {
        const char *keys[6], *field, *advice;
} foreign_keys[] = {
        { { "enabled", "enable", "active", "paused" }, "disabled",
                        "to pause the entry, write \"disabled: true\"" },
        { { "secure", "verify", "verify_tls", "verify_ssl" }, "insecure",
                        "to accept any certificate, write \"insecure: true\"" },
        { { "url", "host", "hostname", "address" }, "target", "did you mean \"target\"?" },
        { { "cron" }, "schedule", "write the cron line in \"schedule\"" },
};

/* The field whose option of quctl has this name, or NULL. */
static const char *field_of_option(const ObjectType *type, const char *key) {
        g_autofree char *option = g_strdelimit(g_strdup(key), "_", '-');

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++)
                if (g_strcmp0(field->option, option) == 0 || g_strcmp0(field->alias, option) == 0)
                        return field->name;
        return NULL;
}

/* Settings are named by words. Digits are typical of passwords, except in the names of protocols. */
static bool looks_like_field(const char *key) {
        return strlen(key) <= KEY_NAMED_MAX_BYTES &&
               g_regex_match_simple(KEY_NAMED_PATTERN, key, G_REGEX_RAW, 0) && !looks_like_token(key);
}

/* NULL: none */
static char *advice_for_key(const ObjectType *type, const char *key, const char *advice) {
        const char *meant = field_of_option(type, key) ?: object_nearest_field(type, key);

        for (size_t i = 0; i < G_N_ELEMENTS(foreign_keys); i++)
                if (g_strv_contains(foreign_keys[i].keys, key) && object_field(type, foreign_keys[i].field))
                        return g_strdup(foreign_keys[i].advice);
        return meant ? g_strdup_printf("did you mean \"%s\"?", meant) : g_strdup(advice);
}

char *diagnostic_unknown_text(const ObjectType *type, const char *key, const char *advice) {
        g_autofree char *rest = advice_for_key(type, key, advice);
        const bool is_in_path = object_field(type, key); /* an internal field */
        GString *text = g_string_new("no such field");

        if (!is_in_path && looks_like_field(key))
                g_string_append_printf(text, " \"%s\"", key);
        if (rest)
                g_string_append_printf(text, "; %s", rest);
        return g_string_free(text, /* free_segment= */ FALSE);
}

const char *diagnostic_harmless_key(const Diagnostic *diagnostic) {
        g_autofree char *quoted = diagnostic->key ? g_strdup_printf(" \"%s\"", diagnostic->key) : NULL;

        return quoted && strstr(diagnostic->text, quoted) ? diagnostic->key : NULL;
}

char *diagnostic_without_key(const char *text, const char *key) {
        g_autofree char *quoted = g_strdup_printf(" \"%s\"", key);
        GString *s = g_string_new(text);

        (void) g_string_replace(s, quoted, "", /* limit= */ 1);
        return g_string_free(s, /* free_segment= */ FALSE);
}
