/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wire/decoder.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/boolean.h"
#include "base/limits.h"
#include "base/timestamp.h"
#include "model/ca-advice.h"
#include "model/credential.h"

/* YAML reads text that begins with a bracket or brace, or has a colon and a space, as a list or mapping. */
#define QUOTE_ADVICE "; if the value is text, put it in quotes"

static void append_place(GString *s, const Place *place) {
        if (place->parent)
                append_place(s, place->parent);
        if (place->number > 0)
                g_string_append_printf(s, "%s" CODEC_KEY_NUMBER "%u", s->len > 0 ? "." : "", place->number);
        else if (!place->name)
                g_string_append_printf(s, "[%zu]", place->index);
        else
                g_string_append_printf(s, "%s%s", s->len > 0 ? "." : "", place->name);
}

/* Its field ends before an unknown key. */
static Diagnostic *diagnostic_at(const Place *place, char *text_consumed) {
        Diagnostic *diagnostic = g_new0(Diagnostic, 1);
        g_autoptr(GString) path = g_string_new(NULL);
        const Place *unknown = place;

        while (unknown && unknown->number == 0)
                unknown = unknown->parent;
        append_place(path, unknown ? unknown->parent : place);
        diagnostic->field = path->len > 0 ? g_strdup(path->str) : NULL;
        diagnostic->key = unknown ? g_strdup(unknown->name) : NULL;
        diagnostic->text = text_consumed;
        return diagnostic;
}

int decoder_fail(Decoder *decoder, const Place *place, const char *format, ...) {
        GString *s = g_string_new(NULL);
        va_list ap;

        (void) diagnostic_free(decoder->diagnostic);
        va_start(ap, format);
        decoder->diagnostic = diagnostic_at(place, g_strdup_vprintf(format, ap));
        va_end(ap);

        append_place(s, place);
        if (s->len > 0)
                g_string_append(s, ": ");
        g_string_append(s, decoder->diagnostic->text);
        g_free(decoder->text);
        decoder->text = g_string_free(s, /* free_segment= */ FALSE);
        return -EBADMSG;
}

int decoder_fail_syntax(Decoder *decoder, const Place *place) {
        return decoder_fail(decoder, place, "invalid JSON at byte %zu: %s",
                        (size_t) (decoder->scan.p - decoder->scan.start), decoder->scan.error);
}

/* Reports a value of the wrong type. */
int decoder_fail_type(Decoder *decoder, const Place *place, const char *wanted) {
        char c = scan_peek(&decoder->scan);

        if (scan_skip(&decoder->scan) < 0)
                return decoder_fail_syntax(decoder, place);
        return decoder_fail(decoder, place, "found %s, expected %s",
                        c == '"'               ? "a string"
                        : c == '['             ? "a list"
                        : c == '{'             ? "a mapping"
                        : c == 'n'             ? "null"
                        : c == 't' || c == 'f' ? "a boolean"
                                               : "a number",
                        wanted);
}

size_t decoder_limit(const Decoder *decoder, const Field *field) {
        if (is_shown(decoder))
                return SIZE_MAX;
        if (field->max > 0)
                return field->max;
        return field->type == FIELD_STRV || field->type == FIELD_LIST ? 1024 : DETAIL_MAX_BYTES;
}

static int decode_text(Decoder *decoder, const Place *place, size_t limit, const char *wanted, char **ret) {
        g_autofree char *value = NULL;
        ScanText text;
        size_t size;
        int r;

        if (scan_peek(&decoder->scan) != '"')
                return decoder_fail_type(decoder, place, wanted);
        r = scan_string(&decoder->scan, &text);
        if (r < 0)
                return decoder_fail_syntax(decoder, place);

        value = scan_text_value(&text, &size);
        if (size > limit)
                return decoder_fail(decoder, place, "longer than %zu bytes%s", limit,
                                ca_advice_if_too_long(place->name ?: ""));

        *ret = g_steal_pointer(&value);
        return 0;
}

static int decode_string(Decoder *decoder, const Place *place, size_t limit, char **ret) {
        const char c = scan_peek(&decoder->scan);
        const bool may_lack_quotes = is_for_users(decoder) && (c == '[' || c == '{');

        return decode_text(
                        decoder, place, limit, may_lack_quotes ? "a string" QUOTE_ADVICE : "a string", ret);
}

static bool text_is(const ScanText *text, const char *word) {
        return text->size == strlen(word) && memcmp(text->text, word, text->size) == 0;
}

static int decode_bool(Decoder *decoder, const Place *place, bool *ret) {
        char c = scan_peek(&decoder->scan);

        if (c == '"' && is_for_users(decoder)) {
                g_autofree char *text = NULL;
                int r;

                r = decode_text(decoder, place, DETAIL_MAX_BYTES, "true or false", &text);
                if (r < 0)
                        return r;
                if (bool_from_text(text, ret) < 0)
                        return decoder_fail(decoder, place, "the value is neither true nor false");
                return 0;
        }
        if (c != 't' && c != 'f')
                return decoder_fail_type(decoder, place, "true or false");
        if (scan_literal(&decoder->scan, c == 't' ? "true" : "false") < 0)
                return decoder_fail_syntax(decoder, place);
        *ret = c == 't';
        return 0;
}

/* {"credential": NAME}; users may also write {"kept": true} */
static int decode_secret(Decoder *decoder, const Place *place, const Field *field, char **ret) {
        const char *wanted = !is_for_users(decoder) ? "a string or {credential: NAME}"
                             : field->flags & FIELD_CREDENTIAL
                                             ? "a string, {credential: NAME} or {kept: true}"
                                             : "a string or {kept: true}";
        g_autofree char *name = NULL;
        bool first = true, kept = false;
        ScanText key;
        int r;

        if (scan_enter(&decoder->scan, '{') < 0)
                return decoder_fail_syntax(decoder, place);
        r = scan_next(&decoder->scan, '}', &first);
        if (r > 0 && scan_name(&decoder->scan, &key) < 0)
                r = -EBADMSG;
        if (r < 0)
                return decoder_fail_syntax(decoder, place);

        if (r > 0 && is_for_users(decoder) && text_is(&key, "kept"))
                r = decode_bool(decoder, &(Place){ .parent = place, .name = "kept" }, &kept);
        else if (r > 0 && field->flags & FIELD_CREDENTIAL && text_is(&key, "credential"))
                r = decode_text(decoder, &(Place){ .parent = place, .name = "credential" },
                                CREDENTIAL_NAME_MAX_BYTES, "a string", &name);
        else if (r > 0 && is_for_users(decoder) && text_is(&key, "file"))
                return decoder_fail(decoder, place,
                                "{file: PATH} works only with \"quctl config apply --replace\"");
        else
                return decoder_fail(decoder, place, "found a mapping, expected %s%s", wanted,
                                is_for_users(decoder) ? QUOTE_ADVICE : "");
        if (r < 0)
                return r;
        if ((!name && !kept) || scan_next(&decoder->scan, '}', &first) != 0)
                return decoder_fail(decoder, place, "found a mapping, expected %s", wanted);
        if (name && !credential_name_is_valid(name))
                return decoder_fail(decoder, &(Place){ .parent = place, .name = "credential" },
                                "invalid credential name; use 1 to %d printable ASCII characters without : "
                                "and /",
                                CREDENTIAL_NAME_MAX_BYTES);

        *ret = name ? credential_mark(name) : g_strdup(SECRET_KEPT);
        return 0;
}

static int decode_integer(Decoder *decoder, const Place *place, int64_t minimum, int64_t *ret) {
        char c = scan_peek(&decoder->scan);
        int64_t value;
        int r;

        if (c == '"' && is_for_users(decoder)) {
                g_autofree char *text = NULL;

                r = decode_text(decoder, place, DETAIL_MAX_BYTES, "a number", &text);
                if (r < 0)
                        return r;
                if (!*text)
                        value = 0;
                else if (!g_ascii_string_to_signed(text, 10, INT64_MIN, INT64_MAX, &value, NULL))
                        return decoder_fail(decoder, place, "the value is not a whole number");
        } else {
                if (c != '-' && !g_ascii_isdigit(c))
                        return decoder_fail_type(decoder, place, "a number");
                r = scan_integer(&decoder->scan, &value);
                if (r < 0)
                        return decoder_fail_syntax(decoder, place);
        }
        if (value < minimum)
                return decoder_fail(decoder, place,
                                "%" G_GINT64_FORMAT " is negative; use 0 for the default", value);

        *ret = value;
        return 0;
}

static int decode_numeric(Decoder *decoder, const Place *place, const Field *field, char **ret) {
        int64_t number = 0;
        int r;

        if (g_ascii_isdigit(scan_peek(&decoder->scan))) {
                r = decode_integer(decoder, place, 0, &number);
                if (r >= 0)
                        *ret = g_strdup_printf("%" G_GINT64_FORMAT, number);
        } else
                r = decode_text(decoder, place, decoder_limit(decoder, field), "a string", ret);
        if (r >= 0 && field->flags & FIELD_ZERO_EMPTY && strcmp(*ret, "0") == 0)
                g_clear_pointer(ret, g_free);
        return r;
}

static int decode_duration(Decoder *decoder, const Place *place, usec_t *ret) {
        g_autofree char *text = NULL;
        int r;

        r = decode_text(decoder, place, DETAIL_MAX_BYTES, "a duration such as 30s", &text);
        if (r < 0)
                return r;

        if (!*text && is_for_users(decoder))
                return 0;
        r = usec_from_duration(text, ret);
        if (r == -ERANGE && text[0] == '-')
                return decoder_fail(
                                decoder, place, "the value is negative; omit the field to use the default");
        if (r == -ERANGE)
                return decoder_fail(decoder, place, "the value is longer than 292 years");
        if (r < 0)
                return decoder_fail(decoder, place,
                                "the value is not a duration; write a number with its unit, such as 30s, "
                                "1h30m or 90d");
        if (is_for_users(decoder) && *ret == 0 && strpbrk(text, "123456789"))
                *ret = 1; /* shorter than a microsecond, but not the default that 0 means */
        return 0;
}

static int decode_time(Decoder *decoder, const Place *place, usec_t *ret) {
        g_autofree char *text = NULL;
        int r;

        r = decode_text(decoder, place, DETAIL_MAX_BYTES, "a time", &text);
        if (r < 0)
                return r;
        /* Go's zero time */
        if (!*text || (is_for_users(decoder) && g_str_has_prefix(text, "0001-01-01T00:00:00")))
                return 0;
        if (usec_from_rfc3339(text, ret) < 0 &&
                        (!is_for_users(decoder) || timestamp_parse_instant(text, ret) < 0))
                return decoder_fail(decoder, place, "%s",
                                zone_ambiguity(text)
                                                ?: "the value is not an RFC 3339 time such as "
                                                   "2026-05-12T15:01:32Z");
        return 0;
}

/* The name ends up in messages and on terminals. */
static bool keeps_name(const Decoder *decoder, const Field *field, const char *name) {
        size_t n = strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS " -_.");

        return field->newer && n > 0 && n <= NAME_MAX_BYTES && !name[n] &&
               (is_shown(decoder) || field->flags & FIELD_ANY_NAME);
}

static int decode_enum(Decoder *decoder, const Place *place, const Field *field, void *object) {
        g_autofree char *known = NULL, *text = NULL;
        int value, r;

        if (scan_peek(&decoder->scan) != '"') {
                known = strtab_to_list(field->names);
                return decoder_fail_type(decoder, place, known);
        }
        r = decode_text(decoder, place, DETAIL_MAX_BYTES, "a string", &text);
        if (r < 0)
                return r;

        value = !*text && field->help ? 0 : strtab_from_string(field->names, text);
        if (value < 0 && is_for_users(decoder) && !is_shown(decoder))
                value = strtab_from_input(field->names, text);
        if (value < 0 && keeps_name(decoder, field, text)) {
                G_STRUCT_MEMBER(char *, object, field->newer) = g_steal_pointer(&text);
                value = field->standard ? strtab_from_string(field->names, field->standard) : 0;
        }
        if (value < 0 && !is_shown(decoder)) {
                known = strtab_to_list(field->names);
                return decoder_fail(decoder, place, "the value is not one of %s", known);
        }
        *FIELD_AT(int, field, object) = value;
        return 0;
}

static int decode_strv(Decoder *decoder, const Place *place, const Field *field, char ***ret) {
        g_autoptr(GPtrArray) array = g_ptr_array_new_with_free_func(g_free);
        bool first = true;
        int r;

        if (scan_peek(&decoder->scan) != '[')
                return decoder_fail_type(decoder, place, "a list");
        if (scan_enter(&decoder->scan, '[') < 0)
                return decoder_fail_syntax(decoder, place);

        while ((r = scan_next(&decoder->scan, ']', &first)) > 0) {
                Place element = { .parent = place, .index = array->len };
                char *text;

                if (array->len >= decoder_limit(decoder, field))
                        return decoder_fail(decoder, place, "more than %zu entries",
                                        decoder_limit(decoder, field));
                r = decode_string(decoder, &element, field->entry_max ?: DETAIL_MAX_BYTES, &text);
                if (r < 0)
                        return r;
                g_ptr_array_add(array, text);
        }
        if (r < 0)
                return decoder_fail_syntax(decoder, place);

        if (array->len > 0) {
                g_ptr_array_add(array, NULL);
                *ret = (char **) g_ptr_array_free(g_steal_pointer(&array), /* free_seg= */ FALSE);
        }
        return 0;
}

static int decode_json(Decoder *decoder, const Place *place, const Field *field, char **ret) {
        const char *begin;
        size_t size;

        (void) scan_peek(&decoder->scan);
        begin = decoder->scan.p;
        if (scan_skip(&decoder->scan) < 0)
                return decoder_fail_syntax(decoder, place);

        size = (size_t) (decoder->scan.p - begin);
        if (size > decoder_limit(decoder, field))
                return decoder_fail(decoder, place, "longer than %zu bytes", decoder_limit(decoder, field));
        *ret = g_strndup(begin, size);
        return 0;
}

/* {credential: NAME} or {kept: true} */
static bool may_be_marked(const Decoder *decoder, const Field *field) {
        return field->flags & FIELD_CREDENTIAL || (is_for_users(decoder) && field->flags & FIELD_SECRET);
}

int decoder_read_value(Decoder *decoder, const Field *field, const Place *place, void *object) {
        switch (field->type) {
        case FIELD_STRING:
                if (field->flags & FIELD_NUMERIC)
                        return decode_numeric(decoder, place, field, FIELD_AT(char *, field, object));
                if (scan_peek(&decoder->scan) == '{' && may_be_marked(decoder, field))
                        return decode_secret(decoder, place, field, FIELD_AT(char *, field, object));
                return decode_string(decoder, place, decoder_limit(decoder, field),
                                FIELD_AT(char *, field, object));
        case FIELD_BOOL:
                return decode_bool(decoder, place, FIELD_AT(bool, field, object));
        case FIELD_UINT:
        case FIELD_USEC:
                return decode_integer(decoder, place, 0, FIELD_AT(int64_t, field, object));
        case FIELD_INT:
                return decode_integer(decoder, place, INT64_MIN, FIELD_AT(int64_t, field, object));
        case FIELD_DURATION:
                return decode_duration(decoder, place, FIELD_AT(usec_t, field, object));
        case FIELD_TIME:
                return decode_time(decoder, place, FIELD_AT(usec_t, field, object));
        case FIELD_ENUM:
                return decode_enum(decoder, place, field, object);
        case FIELD_STRV:
                return decode_strv(decoder, place, field, FIELD_AT(char **, field, object));
        case FIELD_JSON:
                return decode_json(decoder, place, field, FIELD_AT(char *, field, object));
        case FIELD_OBJECT:
        case FIELD_LIST:
                break; /* decode.c */
        }
        return 0;
}
