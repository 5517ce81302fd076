/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The generated manuals, given as arguments: quptime-cluster.yaml(5), then quptime-node.yaml(5). */

#include "../../time-zones.h"
#include "base/limits.h"
#include "base/uuid.h"
#include "config/merge.h"
#include "config/validate.h"
#include "config/yaml.h"
#include "model/invitation.h"
#include "wording/template-rules.h"

static char *cluster_page, *node_page;

static char *read_page(const char *path) {
        g_autofree char *text = NULL;
        GString *s;

        g_assert_true(g_file_get_contents(path, &text, NULL, NULL));
        s = g_string_new(text);
        (void) g_string_replace(s, "\\-", "-", 0);
        (void) g_string_replace(s, "\\(aq", "'", 0);
        (void) g_string_replace(s, "\\&", "", 0);
        return g_string_free(s, /* free_segment= */ FALSE);
}

/* Parses the next YAML example and advances *at. NULL at the end of the page. */
static void *next_example(const ObjectType *type, const char **at) {
        Diagnostic *diagnostic;
        void *object;

        do {
                *at = strstr(*at, "\n.EX\n");
                if (!*at)
                        return NULL;
                *at += strlen("\n.EX\n");
        } while (g_str_has_prefix(*at, "[Service]"));

        if (yaml_parse(type, *at, (size_t) (strstr(*at, ".EE\n") - *at), &object, &diagnostic) < 0)
                g_error("%s", diagnostic_to_string(diagnostic, "example"));
        return object;
}

static char *next_id(void *seed) {
        return uuid_new(seed);
}

static void test_cluster_examples(void) {
        const char *at = cluster_page;
        Diagnostic *diagnostic;
        Document *document;
        uint64_t seed = 1;
        unsigned n = 0;

        for (; (document = next_example(&document_type, &at)); n++) {
                document_fill_ids(document, /* base= */ NULL, next_id, &seed);
                if (document_validate(document, &diagnostic) < 0 ||
                                document_templates_validate(document, /* before= */ NULL, &diagnostic) < 0)
                        g_error("%s", diagnostic_to_string(diagnostic, "example"));
                (void) document_free(document);
        }
        g_assert_cmpuint(n, >=, 3);
}

static void test_node_example(void) {
        const char *at = node_page;
        _cleanup_(node_config_freep) NodeConfig *node = next_example(&node_config_type, &at);

        g_assert_nonnull(node);
        g_assert_cmpint(address_split(node->advertise, NULL, NULL), ==, 0);
        g_assert_true(g_str_has_prefix(node->cluster_secret, CLUSTER_SECRET_PREFIX));
        g_assert_null(next_example(&node_config_type, &at));
}

static void assert_fields(const char *page, const char *section, const ObjectType *type) {
        const char *begin = strstr(page, section);

        g_assert_nonnull(begin);
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                g_autofree char *entry = g_strdup_printf(".TP\n\\fB%s\\fR (", field->name);
                bool is_listed = g_strstr_len(begin, strstr(begin, "\n.SH") - begin, entry);

                if (is_listed == (bool) (field->flags & (FIELD_INTERNAL | FIELD_SETTINGS)))
                        g_error("%s.%s is %s", type->name, field->name, is_listed ? "internal" : "missing");
        }
}

static void test_fields(void) {
        assert_fields(cluster_page, ".SH TOP-LEVEL FIELDS", &document_type);
        assert_fields(cluster_page, ".SH FIELDS OF A CHECK", &check_type);
        assert_fields(cluster_page, ".SH FIELDS OF AN ALERT", &alert_type);
        assert_fields(cluster_page, ".SH FIELDS OF A NODE", &peer_type);
        assert_fields(node_page, ".SH FIELDS", &node_config_type);
        assert_fields(node_page, ".SH TRUSTED KEYS", &trust_entry_type);

        /* like a new field, smtp_user is not described in the template; the first letter is capitalized */
        g_assert_nonnull(strstr(cluster_page, object_field(&alert_type, "smtp_user")->help + 1));
        g_assert_nonnull(strstr(
                        cluster_page, "smtp_starttls\\fR (boolean, only for type smtp, default: false)"));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_assert_cmpint(argc, ==, 3);
        cluster_page = read_page(argv[1]);
        node_page = read_page(argv[2]);

        g_test_add_func("/config/manuals/cluster-examples", test_cluster_examples);
        g_test_add_func("/config/manuals/node-example", test_node_example);
        g_test_add_func("/config/manuals/fields", test_fields);
        return g_test_run();
}
