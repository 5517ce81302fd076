/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/newer.h"

#include "base/text.h"
#include "config/extra-fields.h"
#include "config/preset.h"
#include "model/document-list.h"

#define SHOWN_MAX_BYTES 64

static char *describe(const char *noun, const char *name) {
        g_autofree char *shown = text_clean(name, SHOWN_MAX_BYTES);

        return g_strdup_printf("%s \"%s\"", noun, shown);
}

bool newer_is_alert_kind(const Alert *alert) {
        return alert_kind(alert) == ALERT_PRESET && !alert->preset && !preset_built_in(alert->type_name);
}

static char *part_of_field(const Field *field, const void *object) {
        g_auto(GStrv) names = NULL;

        if (object_newer_name(field, object))
                return describe(field->name, object_newer_name(field, object));
        if (field->type != FIELD_EXTRA || object_field_is_empty(field, object))
                return NULL;
        names = extra_names(*FIELD_AT(char *const, field, object));
        return *names ? describe("field", *names) : NULL;
}

char *newer_part(const ObjectType *type, const void *object) {
        char *part = NULL;

        if (type == &alert_type && newer_is_alert_kind(object))
                return describe("type", object_kind(type, object));
        for (size_t i = 0; i < type->n_fields && !part; i++)
                part = part_of_field(&type->fields[i], object);
        return part;
}

/* Parsing a preset costs about as much as building a request from it. */
static bool has_built_in_preset(const Alert *alert) {
        return g_strcmp0(preset_text_corrected(alert->preset), preset_built_in(alert->type_name)) == 0;
}

char *newer_part_for_sending(const Alert *alert, const Notice *notice) {
        _cleanup_(preset_freep) Preset *preset = NULL;
        char *part = newer_part(&alert_type, alert);
        const GPtrArray *items = notice ? notice->items : NULL;

        if (part)
                return part;
        FOREACH (const NoticeItem, item, items)
                if (item->newer_event)
                        return describe("event", item->newer_event);
        /* the master that stored the preset could parse it */
        if (alert->preset && !has_built_in_preset(alert) && preset_of_alert(alert, &preset, NULL, NULL) < 0)
                return describe("syntax of the preset", alert->type_name);
        return NULL;
}

char *newer_reason(char *part) {
        char *reason = part ? g_strdup_printf("this node does not know the %s; upgrade quptime", part)
                            : NULL;

        g_free(part);
        return reason;
}

/* ---- edits ---- */

typedef struct Survey {
        GHashTable *seen; /* "check.proxy" and "check.proxy=VALUE" */
        bool learns;
} Survey;

static bool is_seen(const Survey *survey, const ObjectType *type, const char *name, const char *value) {
        g_autofree char *key = g_strconcat(type->name, ".", name, value ? "=" : NULL, value, NULL);

        if (survey->learns)
                g_hash_table_add(survey->seen, g_strdup(key));
        return g_hash_table_contains(survey->seen, key);
}

static Diagnostic *survey_object(const Survey *survey, const ObjectType *type, const void *object) {
        g_auto(GStrv) names = extra_names(object_extra(type, object)),
                      values = extra_values(object_extra(type, object));

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                const char *name = object_newer_name(field, object);
                g_autofree char *known = NULL;

                if (!name || is_seen(survey, type, field->name, name))
                        continue;
                known = strtab_to_list(field->names);
                return diagnostic_new(
                                0, 0, field->name, g_strdup_printf("the value is not one of %s", known));
        }
        for (size_t i = 0; names[i]; i++) {
                if (!is_seen(survey, type, names[i], NULL))
                        return diagnostic_new_unknown(type, names[i], /* advice= */ NULL);
                if (*values[i] && !is_seen(survey, type, names[i], values[i]))
                        return diagnostic_new(0, 0, names[i],
                                        g_strdup("a field of a newer version; change it on an upgraded "
                                                 "node"));
        }
        return NULL;
}

static Diagnostic *survey_document(const Survey *survey, const Document *document) {
        Diagnostic *diagnostic = survey_object(survey, &document_type, document);

        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++) {
                const GPtrArray *objects = document_list_get(list, document);

                for (unsigned i = 0; !diagnostic && i < list_length(objects); i++) {
                        diagnostic = survey_object(survey, list->type, objects->pdata[i]);
                        if (diagnostic)
                                diagnostic_prefix(diagnostic, list->name, i);
                }
        }
        return diagnostic;
}

Diagnostic *newer_find_mistake(const Document *edited, const Document *base, const Document *current) {
        g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

        (void) survey_document(&(Survey){ seen, .learns = true }, base);
        (void) survey_document(&(Survey){ seen, .learns = true }, current);
        return survey_document(&(Survey){ seen, .learns = false }, edited);
}

/* ---- older nodes ---- */

static const Field *find_new_setting(const Alert *alert, const Alert *before) {
        static const char *const names[] = { "after", "hours", "time_zone", "ca", "smtp_implicit_tls",
                "oauth_url" };

        for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
                const Field *field = object_field(&alert_type, names[i]);

                if (!object_field_is_empty(field, alert) &&
                                (!before || object_field_is_empty(field, before)))
                        return field;
        }
        return NULL;
}

void newer_warn_of_older_node(
                const Document *document, const Document *before, const char *node, GPtrArray *warnings) {
        if (!node)
                return;
        FOREACH (const Alert, alert, document->alerts) {
                const Field *field = find_new_setting(alert, document_alert(before, alert->id));
                const bool waits = alert->after_usec > 0 || text_is_set(alert->hours);
                char *text;

                if (!field)
                        continue;
                text = g_strdup_printf(
                                "node %s runs an older version and cannot send alert %s, which has %s%s; "
                                "upgrade all nodes",
                                node, alert->name, field->name,
                                waits ? "; while that node is the master, no message waits" : "");
                g_ptr_array_add(warnings, diagnostic_new(0, 0, /* field= */ NULL, text));
        }
}
