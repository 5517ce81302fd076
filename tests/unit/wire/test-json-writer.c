/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "wire/codec.h"
#include "wire/json-writer.h"

static void expect(const GString *json, const char *expected) {
        g_autofree char *error = nullptr;

        g_assert_cmpstr(json->str, ==, expected);
        g_assert_cmpint(json_guard(json->str, json->len, &error), ==, 0);
}

static void test_members(void) {
        g_autoptr(GString) json = g_string_new(nullptr);

        json_writer_begin_object(json);
        json_writer_add_text(json, "text", "a \"b\" {");
        json_writer_add_text(json, "none", nullptr);
        json_writer_add_number(json, "number", INT64_MAX);
        json_writer_add_texts(json, "texts", (char *[]){ (char *) "a", (char *) "b", nullptr });
        json_writer_add_texts(json, "empty", nullptr);
        json_writer_append_escaped_name(json, "\"\n");
        codec_append_text(json, "");
        json_writer_end_object(json);
        expect(json, "{\"text\":\"a \\\"b\\\" {\",\"none\":\"\",\"number\":9223372036854775807,"
                     "\"texts\":[\"a\",\"b\"],\"empty\":[],\"\\\"\\n\":\"\"}");
}

static void test_elements(void) {
        g_autoptr(GString) json = g_string_new(nullptr);

        json_writer_begin_array(json);
        json_writer_begin_element(json);
        codec_append_text(json, "[");
        json_writer_begin_element(json);
        json_writer_begin_array(json);
        json_writer_end_array(json);
        json_writer_begin_element(json);
        json_writer_begin_object(json);
        json_writer_end_object(json);
        json_writer_end_array(json);
        expect(json, "[\"[\",[],{}]");
}

static void test_members_of_another_object(void) {
        g_autoptr(GString) json = g_string_new(nullptr);

        json_writer_begin_object(json);
        json_writer_add_members(json, "{\"a\":1}");
        json_writer_add_members(json, JSON_EMPTY_OBJECT);
        json_writer_add_members(json, "");
        json_writer_add_members(json, "[1]");
        json_writer_add_members(json, "{\"b\":{},\"c\":2}");
        json_writer_end_object(json);
        expect(json, "{\"a\":1,\"b\":{},\"c\":2}");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/wire/json-writer/members", test_members);
        g_test_add_func("/wire/json-writer/elements", test_elements);
        g_test_add_func("/wire/json-writer/members-of-another-object", test_members_of_another_object);
        return g_test_run();
}
