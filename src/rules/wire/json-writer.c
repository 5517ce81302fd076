/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wire/json-writer.h"

#include <assert.h>
#include <string.h>

#include "base/text.h"
#include "wire/codec.h"

/* No value ends in an opening brace or bracket, because a string ends in its quote. */
static void append_comma(GString *json, char opening) {
        assert(json && json->len > 0);

        if (json->str[json->len - 1] != opening)
                g_string_append_c(json, ',');
}

void json_writer_begin_object(GString *json) {
        g_string_append_c(json, '{');
}

void json_writer_end_object(GString *json) {
        g_string_append_c(json, '}');
}

void json_writer_begin_array(GString *json) {
        g_string_append_c(json, '[');
}

void json_writer_end_array(GString *json) {
        g_string_append_c(json, ']');
}

void json_writer_begin_element(GString *json) {
        append_comma(json, '[');
}

void json_writer_add_text(GString *json, const char *name, const char *text) {
        codec_append_name(json, name);
        codec_append_text(json, text);
}

void json_writer_add_texts(GString *json, const char *name, char *const *texts) {
        codec_append_name(json, name);
        codec_append_texts(json, texts);
}

void json_writer_add_number(GString *json, const char *name, uint64_t number) {
        codec_append_name(json, name);
        text_append_number(json, number);
}

void json_writer_add_members(GString *json, const char *object) {
        assert(object);

        if (!g_str_has_prefix(object, "{\"") || !g_str_has_suffix(object, "}"))
                return;
        append_comma(json, '{');
        g_string_append_len(json, object + 1, (gssize) (strlen(object) - strlen(JSON_EMPTY_OBJECT)));
}

void json_writer_append_escaped_name(GString *json, const char *name) {
        append_comma(json, '{');
        codec_append_text(json, name);
        g_string_append_c(json, ':');
}
