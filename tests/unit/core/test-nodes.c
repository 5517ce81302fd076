/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The names of nodes, their built-in checks, and checks that only some nodes probe. */

#include <string.h>

#include "cluster.h"

static ChangeOutcome add_check(const char *nodes) {
        g_autofree char *body =
                        g_strdup_printf("{'name':'db','type':'tcp','target':'db:1','nodes':[%s]}", nodes);

        return cluster_change(CHANGE_ADD, "check", NULL, body);
}

static CheckView *view(void) {
        return verdict_view(core_verdict(cluster.hosts[0].core), value_check(cluster_value(), "db")->id,
                        /* with_votes= */ true, cluster.now);
}

static void test_names_are_unique(void) {
        cluster_begin(1);
        cluster_add(1, "a");
        cluster_add(2, "a");
        g_assert_cmpstr(value_node_name(cluster_value(), "id-1"), ==, "a-2");
        g_assert_cmpstr(value_node_name(cluster_value(), "id-2"), ==, "a-3");
        assert_refused(cluster_change(CHANGE_EDIT, "peer", "a-2", "{'name':'a'}"), "There is already");
        assert_refused(cluster_change(CHANGE_EDIT, "peer", "a-2", "{'name':'id-0'}"), "There is already");
        assert_refused(cluster_change(CHANGE_EDIT, "peer", "a-2", "{'name':''}"), "missing");
        assert_refused(cluster_change(CHANGE_EDIT, "peer", "a-2", "{'name':'x y'}"), "not a node name");
        assert_refused(cluster_edit("name: a-2", "name: a"), "already in use");
        assert_done(cluster_edit("name: a-2", ""));
        g_assert_cmpstr(value_node_name(cluster_value(), "id-1"), ==, "a-2");
        cluster_end();
}

static void test_references_follow_a_rename(void) {
        cluster_begin(3);
        assert_refused(add_check("'x'"), "there is no node \"x\"");
        assert_done(add_check("'b','id-2'"));
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'senders':['b']}"));
        assert_done(cluster_change(CHANGE_EDIT, "peer", "b", "{'name':'bravo'}"));
        assert_done(cluster_edit("name: bravo", "name: berlin"));
        g_assert_cmpstr(value_check(cluster_value(), "db")->nodes[0], ==, "berlin");
        g_assert_cmpstr(value_alert(cluster_value(), "ops")->senders[0], ==, "berlin");
        assert_refused(cluster_edit("checks:\n",
                                       "checks:\n  - {name: e, type: icmp, target: e, nodes: [b]}\n"),
                        "checks[0].nodes: there is no node");
        cluster_end();
}

static void test_the_majority_is_theirs(void) {
        cluster_begin(5);
        assert_done(add_check("'c','d','e'"));
        cluster.hosts[4].probes_fail = true;
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("db"), ==, CHECK_UP);
        cluster.hosts[3].probes_fail = true;
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("db"), ==, CHECK_DOWN);
        g_assert_true(core_is_master(cluster.hosts[0].core, cluster_now()));
        g_assert_cmpuint(cluster.hosts[0].n_probes + cluster.hosts[1].n_probes, ==, 0);

        assert_done(cluster_change(CHANGE_EDIT, "check", "db", "{'nodes':[]}"));
        cluster_play(10 * SEC);
        g_assert_cmpint(cluster_state("db"), ==, CHECK_UP);
        cluster_end();
}

static void test_other_nodes_have_no_vote(void) {
        _cleanup_(check_view_freep) CheckView *seen = NULL;
        g_autofree char *lie = NULL;
        const Check *check;

        cluster_begin(3);
        assert_done(add_check("'c'"));
        check = value_check(cluster_value(), "db");
        lie = g_strdup_printf(
                        "{\"observations\":[{\"check_id\":\"%s\",\"revision\":%u,\"result\":\"failed\"}]}",
                        check->id, (unsigned) check->revision);
        g_assert_cmpint(core_receive(cluster.hosts[0].core, cluster_now(), "id-1", "observe", lie,
                                        strlen(lie), NULL),
                        ==, 0);
        seen = view();
        g_assert_cmpuint(seen->total, ==, 1);
        g_assert_cmpuint(seen->ok, ==, 1);
        g_assert_cmpuint(seen->not_ok, ==, 0);
        cluster_end();
}

static void test_a_replacement_takes_over(void) {
        _cleanup_(check_view_freep) CheckView *seen = NULL;

        cluster_begin(3);
        assert_done(add_check("'c'"));
        cluster_play(10 * SEC);
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "c", NULL));
        assert_done(cluster_edit("db:1", "db:2"));
        cluster_play(2 * MINUTE);
        seen = view();
        g_assert_true(seen->stale);
        g_assert_cmpstr(seen->detail, ==, "not probed: none of its nodes is in the cluster");
        g_assert_cmpuint(cluster.hosts[0].n_probes + cluster.hosts[1].n_probes, ==, 0);

        cluster.hosts[3].probes_fail = true;
        cluster_add(3, "c");
        g_assert_cmpint(cluster_state("db"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_a_replacement_keeps_its_place_on_pages(void) {
        const Page *tagged, *listed;

        cluster_begin(3);
        assert_done(cluster_change(CHANGE_EDIT, "check", "c", "{'tags':['public']}"));
        assert_done(cluster_change(CHANGE_ADD_PAGE, "page", NULL,
                        "{'id':'t','name':'t','tags':['public'],'labels':[{'check':'c','label':'Asia'}]}"));
        assert_done(cluster_change(CHANGE_ADD_PAGE, "page", NULL,
                        "{'id':'l','name':'l','checks':['c'],'groups':[{'name':'G','checks':['b','c']}]}"));
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "c", NULL));
        cluster_add(3, "c");

        tagged = value_object(cluster_value(), RECORD_PAGE, "t");
        g_assert_cmpuint(list_length(tagged->labels), ==, 1);
        g_assert_cmpstr(((const PageLabel *) tagged->labels->pdata[0])->check, ==, "c");
        g_assert_cmpstr(((const PageLabel *) tagged->labels->pdata[0])->label, ==, "Asia");
        g_assert_false(strv_has(tagged->checks, "c"));
        listed = value_object(cluster_value(), RECORD_PAGE, "l");
        g_assert_true(strv_has(listed->checks, "c"));
        g_assert_true(strv_has(((const PageGroup *) listed->groups->pdata[0])->checks, "c"));
        cluster_end();
}

static const Check *node_check(const char *node_id) {
        return value_object(cluster_value(), RECORD_CHECK, node_id);
}

static void test_a_check_that_begins_disabled_has_no_state(void) {
        cluster_begin(1);
        assert_done(cluster_edit("checks: []", "checks: [{name: a, type: node, disabled: true}]"));
        g_assert_true(node_check("id-0")->disabled);
        g_assert_null(value_find(cluster_value(), RECORD_STATUS, "id-0"));
        cluster_end();

        cluster_begin(3);
        assert_done(cluster_change(CHANGE_EDIT, "check", "c", "{'disabled':true}"));
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "c", NULL));
        cluster_add(3, "c");
        g_assert_true(node_check("id-3")->disabled);
        g_assert_null(value_find(cluster_value(), RECORD_STATUS, "id-3"));

        assert_done(cluster_change(CHANGE_EDIT, "check", "c", "{'disabled':false}"));
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("c"), ==, CHECK_UP);
        cluster_end();
}

static void test_checks_follow_their_nodes(void) {
        cluster_begin(1);
        g_assert_null(node_check("id-0"));
        cluster_add(1, "b");
        cluster_add(2, "c");
        g_assert_cmpint(cluster_state("a"), ==, CHECK_UP);
        assert_done(add_check(""));
        assert_done(cluster_change(CHANGE_EDIT, "check", "db", "{'depends_on':['c']}"));
        assert_done(cluster_change(CHANGE_EDIT, "peer", "c", "{'name':'cairo','advertise':'cairo:1'}"));
        g_assert_cmpstr(value_check(cluster_value(), "cairo")->target, ==, "cairo:1");
        g_assert_cmpstr(value_check(cluster_value(), "db")->depends_on[0], ==, "cairo");
        assert_refused(cluster_change(CHANGE_REMOVE, "check", "cairo", NULL), "cannot be removed");
        assert_refused(cluster_change(CHANGE_EDIT, "check", "cairo", "{'nodes':['a']}"), "cannot be set");
        assert_refused(cluster_change(CHANGE_ADD, "check", NULL, "{'name':'x','type':'node'}"), "built in");
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "cairo", NULL));
        g_assert_null(node_check("id-2"));
        g_assert_false(strv_has(value_check(cluster_value(), "db")->depends_on, "cairo"));
        cluster_end();
}

static void test_other_checks_keep_their_names(void) {
        cluster_begin(2);
        assert_done(add_check(""));
        cluster_add(2, "db");
        g_assert_cmpstr(node_check("id-2")->name, ==, "node:db");
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'a','type':'icmp','target':'a','depends_on':['db','b']}"));
        g_assert_cmpstr(node_check("id-0")->name, ==, "node:a");
        assert_refused(cluster_change(CHANGE_EDIT, "check", "db", "{'name':'b'}"), "There is already");
        assert_done(cluster_change(CHANGE_REMOVE, "check", "db", NULL));
        g_assert_cmpstr(node_check("id-2")->name, ==, "db");
        g_assert_false(strv_has(value_check(cluster_value(), "a")->depends_on, "db"));
        assert_done(cluster_edit("checks:\n", "checks:\n  - {name: db, type: icmp, target: db}\n"));
        g_assert_cmpstr(node_check("id-2")->name, ==, "node:db");
        cluster_end();
}

static void test_the_file_lists_only_edits(void) {
        g_autofree char *text = NULL;

        cluster_begin(3);
        assert_refused(cluster_edit("checks: []", "checks: [{name: x, type: node}]"), "no such node");
        assert_refused(cluster_edit("checks: []", "checks: [{name: b, type: node, interval: 1s}]"),
                        "checks[0].interval: cannot be set");
        assert_done(cluster_edit("checks: []", "checks: [{name: b, type: node, depends_on: [c]}]"));
        assert_done(cluster_edit("name: ops", "name: oncall"));
        g_assert_cmpstr(node_check("id-1")->depends_on[0], ==, "c");

        text = cluster_yaml();
        *strstr(text, "\nalerts:") = '\0';
        g_assert_true(strstr(text, "type: node") == g_strrstr(text, "type: node"));
        assert_done(cluster_edit(strstr(text, "checks:"), "checks: []"));
        g_assert_null(node_check("id-1")->depends_on);
        g_assert_cmpint(cluster_state("b"), ==, CHECK_UP);
        g_assert_cmpint(cluster_state("c"), ==, CHECK_UP);
        cluster_end();
}

static void test_backup_of_another_cluster(void) {
        const char *text =
                        "peers: [{node_id: old-b, name: b}, {node_id: old-x, name: x}]\n"
                        "checks:\n"
                        "  - {id: old-b, name: b, type: node, tags: [far]}\n"
                        "  - {id: old-x, name: x, type: node, tags: [far]}\n"
                        "  - {id: db, name: db, type: icmp, target: db, nodes: [x], depends_on: [x, b]}\n";

        cluster_begin(2);
        (void) core_edit(cluster.hosts[0].core, cluster_now(),
                        &(EditRequest){ .text = text,
                                        .size = strlen(text),
                                        .adopt = true,
                                        .cause = "test" });
        cluster_play(SEC);
        assert_done(cluster.outcome);
        g_assert_cmpstr(node_check("id-1")->tags[0], ==, "far");
        g_assert_cmpstr(value_check(cluster_value(), "db")->depends_on[0], ==, "b");
        g_assert_null(value_check(cluster_value(), "x"));
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/core/nodes/names-are-unique", test_names_are_unique);
        g_test_add_func("/core/nodes/references-follow-a-rename", test_references_follow_a_rename);
        g_test_add_func("/core/nodes/the-majority-is-theirs", test_the_majority_is_theirs);
        g_test_add_func("/core/nodes/other-nodes-have-no-vote", test_other_nodes_have_no_vote);
        g_test_add_func("/core/nodes/a-replacement-takes-over", test_a_replacement_takes_over);
        g_test_add_func("/core/nodes/a-replacement-keeps-its-place-on-pages",
                        test_a_replacement_keeps_its_place_on_pages);
        g_test_add_func("/core/nodes/begins-disabled", test_a_check_that_begins_disabled_has_no_state);
        g_test_add_func("/core/nodes/checks-follow-their-nodes", test_checks_follow_their_nodes);
        g_test_add_func("/core/nodes/other-checks-keep-their-names", test_other_checks_keep_their_names);
        g_test_add_func("/core/nodes/the-file-lists-only-edits", test_the_file_lists_only_edits);
        g_test_add_func("/core/nodes/backup-of-another-cluster", test_backup_of_another_cluster);
        return g_test_run();
}
