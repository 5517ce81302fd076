/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>
#include <string.h>

#include "config/settings.h"
#include "config/yaml-json.h"
#include "config/yaml.h"
#include "model/credential.h"
#include "model/document.h"
#include "model/setting.h"
#include "wire/codec.h"

static char *to_json(const char *text, const ObjectType *type) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        g_autoptr(GString) json = g_string_new(NULL);

        g_assert_cmpint(tree_parse(text, strlen(text), &tree, &diagnostic), ==, 0);
        tree_to_json(json, tree, type);
        return g_string_free(g_steal_pointer(&json), /* free_segment= */ FALSE);
}

static void assert_json(const char *text, const ObjectType *type, const char *expected) {
        g_autofree char *json = to_json(text, type);

        g_assert_cmpstr(json, ==, expected);
        g_assert_cmpint(json_guard(json, strlen(json), NULL), ==, 0);
}

static void test_to_json(void) {
        /* known fields are texts, unknown ones have the type that YAML gives them */
        assert_json("{name: 007, interval: 30s, disabled: yes, target: ~, alert_ids: [1, ~, x]}",
                        &check_type,
                        "{\"name\":\"007\",\"interval\":\"30s\",\"disabled\":\"yes\",\"target\":null,"
                        "\"alert_ids\":[\"1\",\"\",\"x\"]}");
        assert_json("{later: [007, +3, .5, 1., 1e3, 0x10, .inf, true, yes, ~, '1', \"a\\nb\"], dns: {ttl: "
                    "5}}",
                        &check_type,
                        "{\"later\":[7,3,0.5,1.0,1000.0,\"0x10\",\".inf\",true,\"yes\",null,\"1\",\"a\\nb\"]"
                        ","
                        "\"dns\":{\"ttl\":5}}");
        assert_json("checks: [{name: 1, later: 1}]", &document_type,
                        "{\"checks\":[{\"name\":\"1\",\"later\":1}]}");
        assert_json("{smtp_password: {kept: true}}", &alert_type, "{\"smtp_password\":{\"kept\":\"true\"}}");
        assert_json("{name: 1, \"\\\"\": ~}", NULL, "{\"name\":1,\"\\\"\":null}");
}

static void test_from_json(void) {
        static const char json[] = "{\"a\":{}, \"b\":[], \"c\":{\"kept\":true}, \"d\":{\"x\":\"a, b\"}, "
                                   "\"e\":{\"x\":[1]},"
                                   "\"f\":{\"x\":1,\"z\":null}, \"g\":{\"x\":\"two\\nlines\"},"
                                   "\"h\":[{},{\"x\":1},[[\"true\"]],\"\",2.5]}";
        g_autoptr(GString) yaml = g_string_new(NULL), empty = g_string_new(NULL);

        json_to_yaml(yaml, json, strlen(json));
        g_assert_cmpstr(yaml->str, ==,
                        "a: {}\n"
                        "b: []\n"
                        "c: {kept: true}\n"
                        "d: {x: \"a, b\"}\n"
                        "e:\n"
                        "  x:\n"
                        "    - 1\n"
                        "f:\n"
                        "  x: 1\n"
                        "  z: null\n"
                        "g:\n"
                        "  x: |-\n"
                        "    two\n"
                        "    lines\n"
                        "h:\n"
                        "  - {}\n"
                        "  - x: 1\n"
                        "  -\n"
                        "    -\n"
                        "      - 'true'\n"
                        "  - ''\n"
                        "  - 2.5\n");
        json_to_yaml(empty, "{}", 2);
        g_assert_cmpstr(empty->str, ==, "{}\n");
}

/* ---- documents of any content: each is read back as it was, and written again with the same bytes ---- */

static char *some_text(GRand *rand) {
        static const char *const texts[] = { "", "plain", "007", "1e3", "yes", "True", "null", "~", "0x10",
                "2026-05-12", "2026-05-12T15:01:32Z", "12:30:45", "a: b", "- x", "#c", "x #c", " lead",
                "trail ", "tab\there", "two\nlines", "two\nlines\n", "\n", "\"quoted\"", "it's",
                "back\\slash", "ümläut €", "{a}", "[b]", "*star", "&and", "!bang", "%x", "@at", "`tick", "|",
                ">", "?", "-", ":", "\x7f", "{{if .Check}}\n  x: {{.}}\n{{end}}" };

        return g_strdup(texts[g_rand_int_range(rand, 0, G_N_ELEMENTS(texts))]);
}

static char *some_secret(GRand *rand, const Field *field) {
        if (g_rand_int_range(rand, 0, 3) == 0)
                return g_strdup(SECRET_KEPT);
        if (field->flags & FIELD_CREDENTIAL && g_rand_boolean(rand))
                return credential_mark(g_rand_boolean(rand) ? "smtp-ops" : "a b{, \"\\");
        return some_text(rand);
}

static void fill(GRand *rand, const ObjectType *type, void *object);

static void fill_field(GRand *rand, const Field *field, void *object) {
        switch (field->type) {
        case FIELD_STRING:
                *FIELD_AT(char *, field, object) =
                                field->flags & FIELD_SECRET ? some_secret(rand, field) : some_text(rand);
                break;
        case FIELD_BOOL:
                *FIELD_AT(bool, field, object) = g_rand_boolean(rand);
                break;
        case FIELD_UINT:
                *FIELD_AT(uint64_t, field, object) = g_rand_int(rand);
                break;
        case FIELD_DURATION:
                *FIELD_AT(usec_t, field, object) = g_rand_int(rand);
                break;
        case FIELD_TIME:
                *FIELD_AT(usec_t, field, object) = 1778598000 * USEC_PER_SEC + g_rand_int(rand);
                break;
        case FIELD_ENUM:
                *FIELD_AT(int, field, object) = g_rand_int_range(rand, 0, (int) field->names->n);
                break;
        case FIELD_STRV: {
                char **texts = g_new0(char *, 4);

                for (int i = g_rand_int_range(rand, 0, 4); i > 0; i--)
                        texts[i - 1] = some_text(rand);
                *FIELD_AT(char **, field, object) = texts;
                break;
        }
        case FIELD_LIST: {
                GPtrArray *list = object_list_new(field->object);

                for (int i = g_rand_int_range(rand, 0, 4); i > 0; i--) {
                        g_ptr_array_add(list, object_new(field->object));
                        fill(rand, field->object, list->pdata[list->len - 1]);
                }
                *FIELD_AT(GPtrArray *, field, object) = list;
                break;
        }
        default:
                g_assert_not_reached();
        }
}

static void fill(GRand *rand, const ObjectType *type, void *object) {
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (!(field->flags & FIELD_INTERNAL) &&
                                (field->flags & FIELD_REQUIRED || g_rand_int_range(rand, 0, 3) > 0))
                        fill_field(rand, field, object);
        }
}

static void test_documents(void) {
        g_autoptr(GRand) rand = g_rand_new_with_seed(20261217);

        for (unsigned i = 0; i < 1000; i++) {
                _cleanup_(document_freep) Document *document = document_new();
                g_autofree char *text = NULL, *again = NULL;
                void *back = NULL;

                fill(rand, &document_type, document);
                for (unsigned j = 0; document->peers && j < document->peers->len; j++) {
                        Peer *peer = document->peers->pdata[j];

                        g_free(peer->node_id); /* it needs one */
                        peer->node_id = g_strdup_printf("n%u", j);
                }
                FOREACH (Alert, alert, document->alerts) { /* only presets have settings, with short names */
                        g_autofree char *url = some_text(rand);

                        g_free(alert->type_name);
                        alert->type_name = g_strdup(i % 2 ? "smtp" : "slack");
                        object_clear_field(object_field(&alert_type, "settings"), alert);
                        alert_set(alert, "url", i % 2 ? NULL : url);
                }
                FOREACH (Check, check, document->checks) /* an http check stores it in another field */
                        g_clear_pointer(check->type == CHECK_HTTP ? &check->server_name
                                                                  : &check->http_server_name,
                                        g_free);
                text = yaml_emit(&document_type, document, NULL, YAML_END_MARK);
                g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), &back, NULL), ==, 0);
                g_assert_cmpint(document_take_own(back, NULL, NULL, NULL), ==, 0);
                g_assert_true(document_equal(document, back));
                again = yaml_emit(&document_type, back, NULL, YAML_END_MARK);
                g_assert_cmpstr(again, ==, text);
                (void) document_free(back);
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/yaml-json/to-json", test_to_json);
        g_test_add_func("/yaml-json/from-json", test_from_json);
        g_test_add_func("/yaml-json/documents", test_documents);
        return g_test_run();
}
