/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/diff.h"

#include <assert.h>
#include <string.h>

#include "base/hash.h"
#include "base/list.h"
#include "model/command-login.h"
#include "model/credential.h"
#include "model/proxy.h"
#include "model/setting.h"

#define TEXT_MAX_CHARS 60 /* of a value in a line for people */
#define ITEMS_MAX 8       /* of a list in such a line */

bool document_field_counts(const ObjectType *type, const Field *field) {
        static const char *const daemons_own[] = { "version", "updated_at", "updated_by", NULL };

        if (field->flags & FIELD_INTERNAL)
                return false;
        return type != &document_type ||
               (field->type != FIELD_LIST && !g_strv_contains(daemons_own, field->name));
}

bool document_field_equal(const Field *field, const void *a, const void *b) {
        if (field->flags & FIELD_SETTINGS)
                return alert_same_settings(a, b);
        return object_field_equal(field, a, b);
}

bool document_object_equal(const DocumentList *list, const void *a, const void *b, bool without_id) {
        for (size_t i = 0; i < list->type->n_fields; i++) {
                const Field *field = &list->type->fields[i];

                if (!document_field_counts(list->type, field) || (without_id && field->offset == list->id))
                        continue;
                if (!document_field_equal(field, a, b))
                        return false;
        }
        return true;
}

Difference *difference_free(Difference *difference) {
        if (!difference)
                return NULL;
        g_free(difference->id);
        g_free(difference->name);
        g_free(difference->setting);
        g_free(difference->from);
        g_free(difference->to);
        g_strfreev(difference->unused_tokens);
        g_strfreev(difference->unused_pages);
        g_free(difference);
        return NULL;
}

uint32_t difference_hash(const Difference *difference) {
        const char *field = difference->kind == DIFFERENCE_CHANGED ? difference_field(difference) : "";
        uint64_t hash = hash_mix(hash_text(difference_noun(difference)) + difference->kind);

        hash = hash_mix(hash + hash_text(difference->name ?: ""));
        return (uint32_t) hash_mix(hash + hash_text(field)) | 1;
}

char *difference_shorten(const char *text, size_t max_chars) {
        g_autoptr(GString) s = g_string_new(NULL);
        size_t n = 0;

        for (const char *p = text; *p; p = g_utf8_next_char(p)) {
                gunichar c = g_utf8_get_char(p);

                if (++n > max_chars) {
                        g_string_append(s, "…");
                        break;
                }
                if (c == '\n')
                        g_string_append(s, "\\n");
                else
                        g_string_append_unichar(s, g_unichar_iscntrl(c) ? ' ' : c);
        }
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}

static char *quote(const char *text) {
        g_autofree char *valid = g_utf8_make_valid(text, -1),
                        *shortened = difference_shorten(valid, TEXT_MAX_CHARS);

        return g_strdup_printf("\"%s\"", shortened);
}

static char *value_to_text(const ObjectType *type, const Field *field, const void *object) {
        if (object_field_is_empty(field, object) && field->type != FIELD_BOOL && field->type != FIELD_ENUM)
                return g_strdup("(none)");
        if (field->flags & FIELD_CREDENTIAL) {
                const char *credential = credential_of(*FIELD_AT(char *const, field, object));

                if (credential)
                        return g_strdup_printf("{credential: %s}", credential);
        }
        if (field->flags & FIELD_SECRET)
                return g_strdup("***");
        if (field->flags & FIELD_PROXY) {
                g_autofree char *masked = proxy_masked(*FIELD_AT(char *const, field, object));

                return quote(masked);
        }
        if (type == &check_type && strcmp(field->name, "target") == 0) {
                g_autofree char *masked = check_target_masked(object);

                return quote(masked);
        }

        if (type == &alert_type && field->offset == offsetof(Alert, command)) {
                g_autofree char *masked = command_shown(((const Alert *) object)->command);

                return quote(masked);
        }

        switch (field->type) {
        case FIELD_STRING:
        case FIELD_JSON:
                return quote(*FIELD_AT(char *const, field, object));
        case FIELD_BOOL:
                return g_strdup(*FIELD_AT(const bool, field, object) ? "true" : "false");
        case FIELD_DURATION:
                return usec_to_duration(*FIELD_AT(const usec_t, field, object));
        case FIELD_TIME:
                return usec_to_rfc3339(*FIELD_AT(const usec_t, field, object), /* without_fraction= */ true);
        case FIELD_ENUM:
                return g_strdup(object_enum_name(field, object) ?: "unknown");
        case FIELD_STRV: {
                g_autofree char *joined = g_strjoinv(", ", *FIELD_AT(char **const, field, object));
                g_autofree char *valid = g_utf8_make_valid(joined, -1),
                                *shortened = difference_shorten(valid, TEXT_MAX_CHARS);

                return g_strdup_printf("[%s]", shortened);
        }
        case FIELD_UINT:
        case FIELD_USEC:
                return g_strdup_printf("%" G_GUINT64_FORMAT, *FIELD_AT(const uint64_t, field, object));
        case FIELD_INT:
                return g_strdup_printf("%" G_GINT64_FORMAT, *FIELD_AT(const int64_t, field, object));
        case FIELD_OBJECT:
        case FIELD_LIST:
                break;
        }
        return g_strdup("(changed)");
}

static void append_item(GString *text, const ObjectType *type, const void *item) {
        const char *separator = "";

        g_string_append_c(text, '{');
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                g_autofree char *value = NULL;

                if (object_field_is_empty(field, item))
                        continue;
                value = value_to_text(type, field, item);
                g_string_append_printf(text, "%s%s: %s", separator, field->name, value);
                separator = ", ";
        }
        g_string_append_c(text, '}');
}

/* Whether the other list has item i in the same place, counted from the start or from the end. */
static bool is_unchanged(
                const ObjectType *type, const GPtrArray *items, unsigned i, const GPtrArray *other) {
        const unsigned n = list_length(other), from_end = items->len - i;

        return (i < n && object_equal(type, items->pdata[i], other->pdata[i])) ||
               (from_end <= n && object_equal(type, items->pdata[i], other->pdata[n - from_end]));
}

/* A list of objects is too long for a line, so "…" replaces the items that the other side has too. */
static char *side_to_text(
                const ObjectType *type, const Field *field, const void *object, const void *other) {
        const GPtrArray *items;
        unsigned n_changed = 0;
        GString *text;

        if (field->type != FIELD_LIST || object_field_is_empty(field, object))
                return value_to_text(type, field, object);

        items = *FIELD_AT(GPtrArray *const, field, object);
        text = g_string_new("[");
        for (unsigned i = 0; i < items->len; i++)
                if (!is_unchanged(field->object, items, i, *FIELD_AT(GPtrArray *const, field, other)) &&
                                ++n_changed <= ITEMS_MAX) {
                        g_string_append(text, i > 0 ? ", " : "");
                        append_item(text, field->object, items->pdata[i]);
                } else if (!g_str_has_suffix(text->str, "…"))
                        g_string_append(text, i > 0 ? ", …" : "…");
        g_string_append_c(text, ']');
        if (n_changed > ITEMS_MAX)
                g_string_append_printf(text, " (and %u more)", n_changed - ITEMS_MAX);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void add_object(
                GPtrArray *differences, DifferenceKind kind, const DocumentList *list, const void *object) {
        Difference *difference = g_new0(Difference, 1);

        difference->kind = kind;
        difference->list = list->name;
        difference->id = g_strdup(document_list_id(list, object));
        difference->name = g_strdup(document_list_label(list, object));
        g_ptr_array_add(differences, difference);
}

static char *setting_to_text(const Setting *setting) {
        if (!setting)
                return g_strdup("(none)");
        if (setting->is_public && setting->value)
                return quote(setting->value);
        return value_to_text(&setting_type, setting_field(setting), setting);
}

static void add_settings(GPtrArray *differences, const DocumentList *list, const Field *field,
                const Alert *from, const Alert *to) {
        g_auto(GStrv) names = alert_changed_settings(from, to);

        for (char **name = names; *name; name++) {
                Difference *difference;

                add_object(differences, DIFFERENCE_CHANGED, list, to);
                difference = differences->pdata[differences->len - 1];
                difference->field = field;
                difference->setting = g_strdup(*name);
                difference->from = setting_to_text(alert_setting(from, *name));
                difference->to = setting_to_text(alert_setting(to, *name));
        }
}

static void add_fields(GPtrArray *differences, const DocumentList *list, const ObjectType *type,
                const void *from, const void *to) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                Difference *difference;

                if (!document_field_counts(type, field) || document_field_equal(field, from, to))
                        continue;
                if (field->flags & FIELD_SETTINGS) {
                        add_settings(differences, list, field, from, to);
                        continue;
                }
                difference = g_new0(Difference, 1);
                difference->kind = DIFFERENCE_CHANGED;
                difference->list = list ? list->name : NULL;
                difference->id = list ? g_strdup(document_list_id(list, to)) : NULL;
                difference->name = list ? g_strdup(document_list_label(list, to)) : NULL;
                difference->field = field;
                difference->from = side_to_text(type, field, from, to);
                difference->to = side_to_text(type, field, to, from);
                g_ptr_array_add(differences, difference);
        }
}

static void diff_list(
                GPtrArray *differences, const DocumentList *list, const Document *from, const Document *to) {
        g_autoptr(GHashTable) old = document_list_index(list, from);
        g_autoptr(GHashTable) new = document_list_index(list, to);
        const GPtrArray *from_list = document_list_get(list, from), *to_list = document_list_get(list, to);

        for (unsigned i = 0; from_list && i < from_list->len; i++) {
                const void *object = g_ptr_array_index(from_list, i);

                if (!g_hash_table_contains(new, document_list_id(list, object)))
                        add_object(differences, DIFFERENCE_REMOVED, list, object);
        }
        for (unsigned i = 0; to_list && i < to_list->len; i++) {
                const void *object = g_ptr_array_index(to_list, i);
                const void *before = g_hash_table_lookup(old, document_list_id(list, object));

                if (before)
                        add_fields(differences, list, list->type, before, object);
                else
                        add_object(differences, DIFFERENCE_ADDED, list, object);
        }
}

GPtrArray *document_diff(const Document *from, const Document *to) {
        GPtrArray *differences = g_ptr_array_new_with_free_func(difference_free_item);

        assert(from);
        assert(to);

        add_fields(differences, NULL, &document_type, from, to);
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                diff_list(differences, &document_lists[i], from, to);
        return differences;
}

GPtrArray *object_diff(const DocumentList *list, const void *from, const void *to) {
        GPtrArray *differences = g_ptr_array_new_with_free_func(difference_free_item);

        assert(from);
        assert(to);

        add_fields(differences, list, list ? list->type : &document_type, from, to);
        return differences;
}

const char *difference_noun(const Difference *difference) {
        assert(difference);

        for (size_t i = 0; difference->list && i < DOCUMENT_N_LISTS; i++)
                if (strcmp(document_lists[i].name, difference->list) == 0)
                        return document_lists[i].type->name;
        return document_type.name;
}

const char *difference_field(const Difference *difference) {
        assert(difference);
        assert(difference->field);
        return difference->setting ?: difference->field->name;
}

static void append_line(GString *s, const Difference *difference) {
        static const char signs[] = { '+', '-', '~' };
        g_autofree char *name = difference->name ? quote(difference->name) : NULL;

        g_string_append_printf(s, "%c %s%s%s", signs[difference->kind], difference_noun(difference),
                        name ? " " : "", name ?: "");
        if (difference->kind == DIFFERENCE_CHANGED)
                g_string_append_printf(s, ": %s: %s -> %s", difference_field(difference), difference->from,
                                difference->to);
        g_string_append_c(s, '\n');
}

char *document_diff_text(const GPtrArray *differences) {
        g_autoptr(GString) s = g_string_new(NULL);

        assert(differences);

        for (unsigned i = 0; i < differences->len; i++)
                append_line(s, g_ptr_array_index(differences, i));
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}
