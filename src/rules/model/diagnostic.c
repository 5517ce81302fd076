/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/diagnostic.h"

#include "model/remedy.h"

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

char *diagnostic_unknown_text(const ObjectType *type, const char *key, const char *advice) {
        const char *meant = field_of_option(type, key) ?: object_nearest_field(type, key);

        for (size_t i = 0; i < G_N_ELEMENTS(foreign_keys); i++)
                if (g_strv_contains(foreign_keys[i].keys, key) && object_field(type, foreign_keys[i].field))
                        return g_strconcat("no such field; ", foreign_keys[i].advice, NULL);
        if (meant)
                return g_strdup_printf("no such field; did you mean \"%s\"?", meant);
        return advice ? g_strdup_printf("no such field; %s", advice) : g_strdup("no such field");
}
