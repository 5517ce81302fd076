/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/json.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "display/text.h"
#include "model/info.h"
#include "model/setting.h"
#include "wire/codec.h"

/* ---- objects ---- */

static void append_value(GString *json, const Field *field, const void *object) {
        const bool may_be_null = field->type == FIELD_TIME || field->flags & FIELD_SECRET;

        if (field->type == FIELD_LIST)
                json_append_list(json, field->object, *FIELD_AT(GPtrArray *const, field, object), NULL);
        else if (may_be_null && object_field_is_empty(field, object))
                g_string_append(json, "null");
        else if (field->type == FIELD_TIME) {
                g_autofree char *time = usec_to_rfc3339(
                                *FIELD_AT(const usec_t, field, object), /* without_fraction= */ true);

                codec_append_text(json, time);
        } else
                codec_encode_field(field, object, CODEC_SHOWN, json);
}

/* The state of a disabled check is out of date. NULL: show the field's own value. */
static const char *value_of_disabled(const ObjectType *type, const Field *field, const void *object) {
        if (type != &check_info_type || !((const CheckInfo *) object)->check.disabled)
                return NULL;
        return g_str_equal(field->name, "state")         ? "\"disabled\""
               : g_str_equal(field->name, "stale_since") ? "null"
                                                         : NULL;
}

void json_append_object(
                GString *json, const ObjectType *type, const void *object, const char *const *names) {
        assert(json);
        assert(type);
        assert(object);

        g_string_append_c(json, '{');
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                const char *value;

                if (alert_field_is_shadowed(object, field) ||
                                (field->flags & FIELD_INTERNAL && !(field->flags & FIELD_SHOWN)) ||
                                (names && !g_strv_contains(names, field->name)))
                        continue;
                if (field->flags & FIELD_SETTINGS) {
                        codec_append_settings(json, *FIELD_AT(GPtrArray *const, field, object));
                        continue;
                }
                codec_append_name(json, field->name);
                value = value_of_disabled(type, field, object);
                if (value)
                        g_string_append(json, value);
                else
                        append_value(json, field, object);
        }
        g_string_append_c(json, '}');
}

void json_append_list(
                GString *json, const ObjectType *type, const GPtrArray *list, const char *const *names) {
        g_string_append_c(json, '[');
        for (unsigned i = 0; list && i < list->len; i++) {
                if (i > 0)
                        g_string_append_c(json, ',');
                json_append_object(json, type, g_ptr_array_index(list, i), names);
        }
        g_string_append_c(json, ']');
}

/* ---- output ---- */

/* For the few bytes of a token, fwrite() and printf() cost several times as much. Only one thread prints. */
static void put(const char *text, size_t size) {
        for (size_t i = 0; i < size; i++)
                (void) putchar_unlocked(text[i]);
}

static void new_line(unsigned depth) {
        put("\n", 1);
        for (unsigned i = 0; i < depth; i++)
                put("  ", 2);
}

/* the string that begins here, with both quotes */
static size_t string_length(const char *p) {
        size_t n = 1;

        while (p[n] && p[n] != '"')
                n += p[n] == '\\' && p[n + 1] ? 2 : 1;
        return n + (p[n] == '"');
}

static void write_pretty(JsonOutput *output, const char *p) {
        while (*p) {
                const bool closes = *p == '}' || *p == ']';
                size_t n = *p == '"' ? string_length(p) : 1;

                if (closes)
                        output->depth--;
                if (output->opened != closes)
                        new_line(output->depth);
                output->opened = *p == '{' || *p == '[';
                if (output->opened)
                        output->depth++;
                put(p, n);
                if (*p == ',')
                        new_line(output->depth);
                else if (*p == ':')
                        put(" ", 1);
                p += n;
        }
}

void json_write(JsonOutput *output, const char *piece) {
        g_autofree char *escaped = text_escape_json(piece);

        assert(output);

        if (output->mode == JSON_PRETTY)
                write_pretty(output, escaped);
        else
                (void) fputs(escaped, stdout);
}

void json_end(JsonOutput *output) {
        assert(output->depth == 0);

        (void) putchar('\n');
}

void json_print(const char *json, JsonMode mode) {
        JsonOutput output = { .mode = mode };

        json_write(&output, json);
        json_end(&output);
}

void json_print_list(const ObjectType *type, const GPtrArray *list, JsonMode mode) {
        g_autoptr(GString) json = g_string_new(NULL);

        json_append_list(json, type, list, /* names= */ NULL);
        json_print(json->str, mode);
}

void json_print_object(const ObjectType *type, const void *object, const char *const *names, JsonMode mode) {
        g_autoptr(GString) json = g_string_new(NULL);

        json_append_object(json, type, object, names);
        json_print(json->str, mode);
}
