/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Objects -> JSON. Written by hand rather than through json-glib's tree: this is on the path of every ping.
 */

#include "model/stored-reasons.h"
#include "wire/codec.h"

#include <assert.h>
#include <string.h>

#include "base/calendar.h"
#include "base/host-scope.h"
#include "base/list.h"
#include "base/text.h"
#include "model/alert.h"
#include "model/credential.h"
#include "model/setting.h"

static const char replacement[] = "\xEF\xBF\xBD"; /* U+FFFD */

/* Before 2.76, GLib makes two calls into the library for each piece, however short. */
static inline void append_bytes(GString *s, const char *bytes, size_t size) {
        if (s->len + size >= s->allocated_len) {
                g_string_append_len(s, bytes, (gssize) size);
                return;
        }
        memcpy(s->str + s->len, bytes, size);
        s->len += size;
        s->str[s->len] = '\0';
}

static void append_control(GString *s, unsigned char c) {
        static const char hex[] = "0123456789abcdef";

        switch (c) {
        case '\b':
                g_string_append_len(s, "\\b", 2);
                break;
        case '\f':
                g_string_append_len(s, "\\f", 2);
                break;
        case '\n':
                g_string_append_len(s, "\\n", 2);
                break;
        case '\r':
                g_string_append_len(s, "\\r", 2);
                break;
        case '\t':
                g_string_append_len(s, "\\t", 2);
                break;
        default:
                g_string_append_len(s, "\\u00", 4);
                g_string_append_c(s, hex[c >> 4]);
                g_string_append_c(s, hex[c & 15]);
        }
}

/* Returns the end of the prefix that needs no escaping. Invalid UTF-8 ends the prefix, because the receiver
 * would reject the whole message. */
static const char *plain_run(const char *p) {
        while (*p && *p != '"' && *p != '\\' && (unsigned char) *p >= 0x20) {
                if ((unsigned char) *p < 0x80) {
                        p++;
                        continue;
                }
                if (g_utf8_get_char_validated(p, -1) >= (gunichar) -2)
                        return p;
                p = g_utf8_next_char(p);
        }
        return p;
}

void codec_append_text(GString *s, const char *text) {
        const char *p = text ?: "";

        g_string_append_c(s, '"');
        while (*p) {
                const char *run = plain_run(p);

                append_bytes(s, p, (size_t) (run - p));
                p = run;
                if (!*p)
                        break;
                if (*p == '"' || *p == '\\') {
                        g_string_append_c(s, '\\');
                        g_string_append_c(s, *p);
                } else if ((unsigned char) *p < 0x20)
                        append_control(s, (unsigned char) *p);
                else
                        g_string_append_len(s, replacement, 3);
                p++;
        }
        g_string_append_c(s, '"');
}

/* {"credential":"NAME"} */
static void append_credential(GString *s, const char *name) {
        g_string_append(s, "{\"credential\":");
        codec_append_text(s, name);
        g_string_append_c(s, '}');
}

static void append_with_zone(GString *s, const char *schedule) {
        g_autofree char *text = calendar_with_zone(schedule);

        codec_append_text(s, text);
}

static void append_integer(GString *s, int64_t value) {
        if (value < 0)
                g_string_append_c(s, '-');
        text_append_number(s, value < 0 ? 0 - (uint64_t) value : (uint64_t) value);
}

void codec_append_texts(GString *s, char *const *strv) {
        g_string_append_c(s, '[');
        for (size_t i = 0; strv && strv[i]; i++) {
                if (i > 0)
                        g_string_append_c(s, ',');
                codec_append_text(s, strv[i]);
        }
        g_string_append_c(s, ']');
}

static void append_list(GString *s, const Field *field, const GPtrArray *list, unsigned flags) {
        g_string_append_c(s, '[');
        for (unsigned i = 0; list && i < list->len; i++) {
                if (i > 0)
                        g_string_append_c(s, ',');
                codec_encode_as(field->object, g_ptr_array_index(list, i), flags, s);
        }
        g_string_append_c(s, ']');
}

void codec_encode_field(const Field *field, const void *object, unsigned flags, GString *s) {
        switch (field->type) {
        case FIELD_STRING: {
                const char *text = *FIELD_AT(char *const, field, object);

                if (field->flags & FIELD_CREDENTIAL && credential_of(text))
                        append_credential(s, credential_of(text));
                else if (flags & CODEC_PEOPLE && field->flags & FIELD_SECRET &&
                                g_strcmp0(text, SECRET_KEPT) == 0)
                        g_string_append(s, "{\"kept\":true}");
                else if (field->flags & FIELD_NUMERIC && (flags & CODEC_SHOWN) == CODEC_PEOPLE && text &&
                                *text != '0' &&
                                g_ascii_string_to_unsigned(text, 10, 1, INT32_MAX, NULL, NULL))
                        g_string_append(s, text);
                else if (flags & CODEC_WITH_ZONES && field->flags & FIELD_SCHEDULE)
                        append_with_zone(s, text);
                else
                        codec_append_text(s, text);
                break;
        }
        case FIELD_BOOL:
                g_string_append(s, *FIELD_AT(const bool, field, object) ? "true" : "false");
                break;
        case FIELD_UINT:
        case FIELD_USEC:
                text_append_number(s, MIN(*FIELD_AT(const uint64_t, field, object), (uint64_t) INT64_MAX));
                break;
        case FIELD_INT:
                append_integer(s, *FIELD_AT(const int64_t, field, object));
                break;
        case FIELD_DURATION: {
                g_autofree char *text = usec_to_duration(*FIELD_AT(const usec_t, field, object));

                codec_append_text(s, text);
                break;
        }
        case FIELD_TIME: {
                usec_t instant = *FIELD_AT(const usec_t, field, object);
                g_autofree char *text =
                                instant > 0 ? usec_to_rfc3339(instant, /* without_fraction= */ false) : NULL;

                codec_append_text(s, text);
                break;
        }
        case FIELD_ENUM: {
                const char *name = object_enum_name(field, object);

                assert(name || flags & CODEC_PEOPLE);
                codec_append_text(s, name);
                break;
        }
        case FIELD_STRV:
                codec_append_texts(s, *FIELD_AT(char **const, field, object));
                break;
        case FIELD_OBJECT: {
                const void *child = *FIELD_AT(void *const, field, object);

                if (child)
                        codec_encode_as(field->object, child, flags, s);
                else
                        g_string_append(s, "null");
                break;
        }
        case FIELD_LIST:
                append_list(s, field, *FIELD_AT(GPtrArray *const, field, object), flags);
                break;
        case FIELD_JSON: {
                const char *text = *FIELD_AT(char *const, field, object);

                g_string_append(s, text && *text ? text : "null");
                break;
        }
        }
}

void codec_append_name(GString *s, const char *name) {
        if (s->str[s->len - 1] != '{')
                g_string_append_c(s, ',');
        g_string_append_c(s, '"');
        append_bytes(s, name, strlen(name));
        append_bytes(s, "\":", 2);
}

void codec_append_settings(GString *s, const GPtrArray *settings) {
        FOREACH (const Setting, setting, settings) {
                g_string_append_c(s, ',');
                codec_append_text(s, setting->name);
                g_string_append_c(s, ':');
                codec_encode_field(setting_field(setting), setting, CODEC_PEOPLE, s);
        }
}

/* In a file, such an omitted field can mean true: see config/starttls.h. */
static bool is_starttls_to_state(const ObjectType *type, const Field *field, const void *object) {
        const Alert *alert = object;

        if (type != &alert_type || field->offset != offsetof(Alert, smtp_starttls))
                return false;
        return text_is_set(alert->smtp_user) ||
               (text_is_set(alert->smtp_host) && !host_is_own(alert->smtp_host));
}

static bool keeps_empty(const ObjectType *type, const Field *field, const void *object, unsigned flags) {
        if (flags & CODEC_PEOPLE && is_starttls_to_state(type, field, object))
                return true;
        if (flags & CODEC_BLANK_SECRETS && field->flags & FIELD_SECRET && field->type == FIELD_STRING &&
                        *FIELD_AT(char *const, field, object))
                return true;
        return field->flags & FIELD_KEEP_EMPTY;
}

void codec_encode_as(const ObjectType *type, const void *object, unsigned flags, GString *s) {
        const bool is_shown = (flags & CODEC_SHOWN) == CODEC_SHOWN;
        const void *omitted = flags & CODEC_RECORD ? stored_reasons_omitted(type, object) : nullptr;

        assert(type);
        assert(object);
        assert(s);

        g_string_append_c(s, '{');
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (FIELD_AT(const void, field, object) == omitted)
                        continue;
                if (flags & CODEC_PEOPLE && field->flags & FIELD_SETTINGS) {
                        codec_append_settings(s, *FIELD_AT(GPtrArray *const, field, object));
                        continue;
                }
                if (flags & CODEC_PEOPLE && alert_field_is_shadowed(object, field))
                        continue;
                if (flags & CODEC_PEOPLE && field->flags & FIELD_INTERNAL &&
                                !(is_shown && field->flags & FIELD_SHOWN))
                        continue;
                if (!is_shown && !keeps_empty(type, field, object, flags) &&
                                object_field_is_empty(field, object))
                        continue;

                codec_append_name(s, field->name);
                codec_encode_field(field, object, flags, s);
        }
        g_string_append_c(s, '}');
}

void codec_encode(const ObjectType *type, const void *object, GString *s) {
        codec_encode_as(type, object, /* flags= */ 0, s);
}

char *codec_encode_text_as(const ObjectType *type, const void *object, unsigned flags) {
        GString *s = g_string_sized_new(256);

        codec_encode_as(type, object, flags, s);
        return g_string_free(s, /* free_segment= */ FALSE);
}

char *codec_encode_text(const ObjectType *type, const void *object) {
        return codec_encode_text_as(type, object, /* flags= */ 0);
}
