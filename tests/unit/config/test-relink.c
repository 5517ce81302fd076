/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "config/missing.h"
#include "config/relink.h"
#include "documents.h"

#define DB "{id: c1, name: db, depends_on: [router]}"
#define ROUTER "{id: c2, name: router}"
#define APP(fields) "{id: c3, name: app, " fields "}"

/* The type of a check does not matter here, but it is required. */
static Document *parse(const char *text) {
        g_autoptr(GString) typed = g_string_new(text);

        (void) g_string_replace(typed, "{id: c", "{type: beat, id: c", /* limit= */ 0);
        return document_from(typed->str);
}

/* wanted: the entries that return, and then those that get references back. */
static void expect(const char *saved_text, const char *current_text, const char *wanted_text,
                const char *left_out) {
        _cleanup_(document_freep) Document *saved = parse(saved_text), *current = parse(current_text);
        _cleanup_(document_freep) Document *missing = document_copy(saved), *wanted = parse(wanted_text);
        g_autoptr(GHashTable) new_ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        g_autoptr(GPtrArray) sentences = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *found = NULL, *expected = NULL;

        document_keep_missing(missing, current, new_ids);
        (void) document_relink(missing, saved, current, new_ids, sentences);
        found = yaml_emit(&document_type, missing, /* comment= */ NULL, 0);
        expected = yaml_emit(&document_type, wanted, /* comment= */ NULL, 0);
        g_assert_cmpstr(found, ==, expected);
        g_assert_cmpuint(sentences->len, ==, left_out ? 1 : 0);
        if (left_out)
                g_assert_nonnull(strstr(sentences->pdata[0], left_out));
}

static void test_dependencies(void) {
        static const char saved[] = "checks: [" DB ", " ROUTER ", " APP("depends_on: [db]") "]";

        /* app has inherited router, and keeps its later edit */
        expect(saved, "checks: [" ROUTER ", " APP("interval: 5m, depends_on: [router]") "]",
                        "checks: [" DB ", " APP("interval: 5m, depends_on: [db]") "]", NULL);
        /* a user has deleted the reference */
        expect(saved, "checks: [" DB ", " ROUTER ", " APP("interval: 5m") "]", "checks: []", NULL);
        expect(saved, "checks: [{id: c2, name: router, depends_on: [app]}, " APP("interval: 5m") "]",
                        "checks: [" DB "]", "cycle");
        expect(saved, "checks: [{id: c2, name: gateway}, " APP("depends_on: [gateway]") "]",
                        "checks: [{id: c1, name: db, depends_on: [gateway]}, " APP("depends_on: [db]") "]",
                        NULL);
        expect("checks: [" DB ", " ROUTER ", " APP("depends_on: [router, db]") "]",
                        "checks: [" ROUTER ", " APP("depends_on: [router]") "]",
                        "checks: [" DB ", " APP("depends_on: [router, db]") "]", NULL);
}

static void test_alerts(void) {
#define PAGER "alerts: [{id: a1, name: pager, type: smtp}]\n"
#define PEERS "peers: [{node_id: n1, name: alpha}]\n"
        static const char saved[] = PEERS PAGER "checks: [{id: c1, name: pager, alert_ids: [a1]}, " APP(
                        "suppress_alert_ids: [pager]") ", {id: n1, name: alpha, type: node, alert_ids: "
                                                       "[pager]}]";

        expect(saved, PEERS "checks: [{id: c1, name: renamed}, {id: c3, name: app}]",
                        PEERS PAGER "checks: [{id: c1, name: renamed, alert_ids: [a1]}, " APP(
                                        "suppress_alert_ids: [pager]") ", {id: n1, name: alpha, type: node, "
                                                                       "alert_ids: [pager]}]",
                        NULL);
        /* the alert was created again */
        expect(PAGER "checks: [" APP("alert_ids: [a1]") "]",
                        "alerts: [{id: a2, name: pager, type: smtp}]\nchecks: [{id: c3, name: app}]",
                        "checks: [" APP("alert_ids: [a2]") "]", NULL);
        /* so was the check */
        expect(PAGER "checks: [" APP("alert_ids: [a1]") "]",
                        "alerts: [{id: a2, name: pager, type: smtp}]\nchecks: [{id: c4, name: app}]",
                        "checks: []", NULL);
}

static void test_pages_and_windows(void) {
#define SHOWN(fields) "\npages: [{id: p1, name: shop, " fields "}]"
#define WINDOW(fields) "\nmaintenance: [{id: w1, name: night, " fields "}]"
#define OTHERS ROUTER ", {id: c3, name: app}"
#define LABEL(text) "labels: [{check: db, label: " text "}]"
        static const char grouped[] = "checks: [" DB ", " OTHERS
                                      "]" SHOWN("groups: [{name: Data, checks: [db]}], " LABEL("Database"));

        expect("checks: [" DB ", " OTHERS "]" WINDOW("checks: [c1, app]")
                                        SHOWN("checks: [router, db, app], " LABEL("Database")),
                        "checks: [" OTHERS "]" WINDOW("checks: [app]")
                                        SHOWN("title: New, checks: [router, app]"),
                        "checks: [" DB "]" WINDOW("checks: [c1, app]")
                                        SHOWN("title: New, checks: [router, db, app], " LABEL("Database")),
                        NULL);
        expect(grouped, "checks: [" OTHERS "]" SHOWN("groups: [{name: Data}]"),
                        "checks: [" DB "]" SHOWN("groups: [{name: Data, checks: [db]}], " LABEL("Database")),
                        NULL);
        expect(grouped, "checks: [" OTHERS "]" SHOWN("tags: [a]"),
                        "checks: [" DB "]" SHOWN("tags: [a], " LABEL("Database")), "group is gone");
        /* created again, with another place and label */
        expect(grouped,
                        "checks: [{id: c9, name: db}, " OTHERS
                        "]" SHOWN("checks: [db], groups: [{name: Data}], " LABEL("Store")),
                        "checks: []", NULL);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/config/relink/dependencies", test_dependencies);
        g_test_add_func("/config/relink/alerts", test_alerts);
        g_test_add_func("/config/relink/pages-and-windows", test_pages_and_windows);
        return g_test_run();
}
