/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A row without its empty members arrives exactly as one with all of them. */

#include <string.h>

#include "api/answer.h"
#include "api/methods.h"
#include "api/rows.h"
#include "wire/codec.h"

static Answer *decode(const Field *list, const char *row) {
        g_autofree char *json = g_strdup_printf("{\"%s\":[%s]}", list->name, row), *error = NULL;
        void *answer = NULL;

        (void) codec_decode_as(&answer_type, json, strlen(json), CODEC_SHOWN, &answer, &error);
        g_assert_cmpstr(error, ==, NULL);
        return answer;
}

static const void *only_row(const Field *list, const Answer *answer) {
        return (*FIELD_AT(GPtrArray *const, list, answer))->pdata[0];
}

/* The decoder moves a text to its twin, and leaves NULL. The daemon's rows need no such move. */
static bool can_be_null(const Field *field) {
        return !field->twin &&
               (field->type == FIELD_STRING || field->type == FIELD_STRV || field->type == FIELD_LIST);
}

static void assert_arrives_alike(const Field *list, const void *row) {
        const ObjectType *type = list->object;
        g_autofree char *all_members = codec_encode_text_as(type, row, CODEC_SHOWN);
        g_autoptr(GString) json = g_string_new(NULL);
        _cleanup_(answer_freep) Answer *whole = decode(list, all_members), *completed = NULL;

        row_append_json(json, type, row);
        g_assert_cmpuint(json->len, <, strlen(all_members));
        completed = decode(list, json->str);
        rows_complete(&answer_type, completed);
        g_assert_true(answer_equal(whole, completed));

        /* That comparison takes NULL for empty. Clients might not. */
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++)
                if (can_be_null(field))
                        g_assert_cmpint(!*FIELD_AT(void *const, field, only_row(list, whole)), ==,
                                        !*FIELD_AT(void *const, field, only_row(list, completed)));
}

/* Nested objects stay empty, so that they could be taken for absent ones. */
static void fill(const Field *field, void *row) {
        switch (field->type) {
        case FIELD_STRING:
                *FIELD_AT(char *, field, row) =
                                g_strdup(field->flags & FIELD_SECRET ? SECRET_KEPT : "\"é\n\xff");
                break;
        case FIELD_JSON:
                *FIELD_AT(char *, field, row) = g_strdup("{\"newer\":1}");
                break;
        case FIELD_BOOL:
                *FIELD_AT(bool, field, row) = true;
                break;
        case FIELD_ENUM:
                *FIELD_AT(int, field, row) = 1;
                break;
        case FIELD_STRV:
                *FIELD_AT(char **, field, row) = g_strsplit(",a", ",", -1);
                break;
        case FIELD_OBJECT:
                *FIELD_AT(void *, field, row) = object_new(field->object);
                break;
        case FIELD_LIST:
                *FIELD_AT(GPtrArray *, field, row) = object_list_new(field->object);
                g_ptr_array_add(*FIELD_AT(GPtrArray *, field, row), object_new(field->object));
                break;
        default:
                *FIELD_AT(uint64_t, field, row) = 1;
        }
}

static void check_each_member(const Field *list) {
        const ObjectType *type = list->object;

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                void *row = object_new(type);

                fill(field, row);
                assert_arrives_alike(list, row);
                (void) object_free(type, row);
        }
}

static void test_each_member_of_each_method(void) {
        unsigned n_lists = 0;

        for (const Method *method = methods; method->name; method++) {
                const char *results = method->results;
                Argument result;

                if (!(method->flags & METHOD_JSON))
                        continue;
                g_assert_null(method->action);
                while (argument_next(&results, &result))
                        if (g_str_equal(result.type, "aa{sv}")) {
                                check_each_member(object_field(&answer_type, result.name));
                                n_lists++;
                        }
        }
        g_assert_cmpuint(n_lists, >=, 5);
}

static void test_text(void) {
        const IncidentRow row = { .check = (char *) "web", .cause = (char *) "", .down = 60 };
        g_autoptr(GString) json = g_string_new(NULL);

        row_append_json(json, &incident_row_type, &row);
        g_assert_cmpstr(json->str, ==, "{\"kind\":\"outage\",\"check\":\"web\",\"down\":60}");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/api/rows/each-member-of-each-method", test_each_member_of_each_method);
        g_test_add_func("/api/rows/text", test_text);
        return g_test_run();
}
