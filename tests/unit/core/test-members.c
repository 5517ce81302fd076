/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Nodes that do not count, that are replaced, or that never finish joining, with the real durations. */

#include <string.h>

#include "base/limits.h"
#include "cluster.h"
#include "core/state.h"

/* A node notices a bad disk when it writes. */
static void cause_a_write(void) {
        g_autofree char *body =
                        g_strdup_printf("{'smtp_from':'q%u@example.com'}", (unsigned) (cluster.now / SEC));

        (void) cluster_change(CHANGE_EDIT, "alert", "ops", body);
}

/* ---- nodes that do not count ---- */

static void test_full_disk(const void *index) {
        unsigned i = GPOINTER_TO_UINT(index);

        cluster_begin(3);
        cluster.hosts[i].disk_is_full = true;
        cause_a_write();
        assert_mails(50 * SEC, "");
        assert_mails(40 * SEC, i == 0 ? "DOWN a" : "DOWN c");
        assert_mail_says(0, "this monitoring node is out of service: disk full or failing\n");

        /* A voter that has just started does not vote for a recovery. */
        host_stop(1);
        host_start(1);
        assert_mails(6 * MINUTE, "");
        cluster.hosts[i].disk_is_full = false;
        assert_mails(2 * MINUTE, i == 0 ? "RECOVERED a" : "RECOVERED c");
        cluster_end();
}

static void test_short_disk_failure(void) {
        cluster_begin(3);
        cluster.hosts[2].disk_is_full = true;
        cause_a_write();
        cluster_play(20 * SEC);
        cluster.hosts[2].disk_is_full = false;
        assert_mails(3 * MINUTE, "");
        cluster_end();
}

static void test_hung_disk_of_the_master(void) {
        cluster_begin(3);
        cluster.hosts[0].disk_hangs = true;
        cause_a_write();
        assert_mails(2 * MINUTE, "DOWN a");
        assert_mail_says(0, "this monitoring node is out of service: disk full or failing\n");
        cluster_end();
}

static void test_old_state(void) {
        Durable old;

        cluster_begin(3);
        host_stop(2);
        old = cluster.hosts[2].disk;
        (void) value_ref(old.committed);
        host_start(2);
        cause_a_write();
        host_stop(2);
        (void) value_unref(cluster.hosts[2].disk.committed);
        cluster.hosts[2].disk = old;
        host_start(2);
        assert_mails(2 * MINUTE, "DOWN c");
        assert_mail_says(0, "this monitoring node is out of service: old state");
        cluster_end();
}

/* ---- replacements ---- */

static void add_check(const char *name, const char *more) {
        g_autofree char *body = g_strdup_printf(
                        "{'id':'id-%s','name':'%s','type':'tcp','target':'x:1'%s}", name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void replace(const char *node_id) {
        g_autofree char *expires =
                        usec_to_rfc3339(cluster_now().realtime + 10 * MINUTE, /* without_fraction= */ true);
        g_autofree char *body = g_strdup_printf("{'id':'token','expires':'%s'}", expires);

        assert_done(cluster_change(CHANGE_INVITE, NULL, node_id, body));
}

static const Maintenance *window(const char *name) {
        return value_listed(cluster_value(), &document_lists[DOCUMENT_WINDOWS], name);
}

#define assert_list(list, expected)                                                                         \
        do {                                                                                                \
                g_autofree char *joined = g_strjoinv(" ", (list) ?: (char *[]){ NULL });                    \
                g_assert_cmpstr(joined, ==, expected);                                                      \
        } while (false)

static void test_replacement_keeps_references(void) {
        const Check *own;

        cluster_begin(3);
        add_check("gateway", "");
        assert_done(cluster_change(CHANGE_EDIT, "check", "c",
                        "{'depends_on':['gateway'],'tags':['far'],'alert_ids':['ops']}"));
        add_check("printer", ",'depends_on':['c'],'nodes':['id-2']");
        add_check("camera", ",'depends_on':['gateway','id-2']");
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'senders':['a','id-2']}"));
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'name':'now','checks':['c']}"));
        assert_done(cluster_change(CHANGE_ADD, "window", NULL,
                        "{'name':'both','checks':['printer','c'],'schedule':'Sun 04:00 UTC'}"));
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'name':'gone','checks':['printer','c']}"));
        host_stop(2);
        replace("id-2");

        /* The configuration is valid in between, and edits count. */
        assert_done(cluster_edit("smtp_host: mail", "smtp_host: post"));
        assert_done(cluster_change(CHANGE_EDIT, "check", "gateway", "{'name':'router'}"));
        assert_done(cluster_change(CHANGE_REMOVE, "window", "gone", NULL));
        cluster_add(3, "c");

        own = value_check(cluster_value(), "c");
        g_assert_cmpstr(own->id, ==, "id-3");
        assert_list(own->depends_on, "router");
        assert_list(own->tags, "far");
        assert_list(own->alert_ids, "ops");
        assert_list(value_check(cluster_value(), "printer")->depends_on, "c");
        assert_list(value_check(cluster_value(), "printer")->nodes, "c");
        assert_list(value_check(cluster_value(), "camera")->depends_on, "router c");
        assert_list(value_alert(cluster_value(), "ops")->senders, "a c");
        assert_list(window("now")->checks, "c");
        assert_list(window("both")->checks, "printer c");
        g_assert_null(window("gone"));
        assert_done(cluster_edit("smtp_host: post", "smtp_host: mail"));

        /* The running window covers the new node. */
        host_stop(3);
        cluster_play(20 * SEC);
        assert_mails(3 * MINUTE, "");
        cluster_end();
}

static void test_two_replacements(void) {
        cluster_begin(3);
        add_check("printer", ",'depends_on':['b','c']");
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'name':'w','checks':['b','c']}"));
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "b", NULL));
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "c", NULL));
        g_assert_null(window("w"));
        cluster_add(3, "b");
        cluster_add(4, "c");
        assert_list(window("w")->checks, "b c");
        assert_list(value_check(cluster_value(), "printer")->depends_on, "b c");
        cluster_end();
}

static void test_replacement_makes_no_cycle(void) {
        cluster_begin(3);
        add_check("gateway", "");
        assert_done(cluster_change(CHANGE_EDIT, "check", "c", "{'depends_on':['gateway']}"));
        add_check("printer", ",'depends_on':['c']");
        replace("id-2");
        assert_done(cluster_change(CHANGE_EDIT, "check", "printer", "{'depends_on':[]}"));
        assert_done(cluster_change(CHANGE_EDIT, "check", "gateway", "{'depends_on':['printer']}"));
        cluster_add(3, "c");
        assert_list(value_check(cluster_value(), "printer")->depends_on, "c");
        assert_list(value_check(cluster_value(), "c")->depends_on, "");
        cluster_end();
}

static void begin_with_replaced_node(void) {
        cluster_begin(3);
        host_stop(2);
        assert_mails(90 * SEC, "DOWN c");
        replace("id-2");
        cluster_play(9 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
}

static void test_replacement_recovers(void) {
        begin_with_replaced_node();
        cluster_add(3, "c");
        cluster_play(5 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 2);
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[1])->subject, ==, "RECOVERED c");
        assert_mail_says(1, "was down for 10 min ");
        assert_mail_says(1, " or more\n192.0.2.4:9901\n");
        cluster_end();
}

static void test_replacement_never_comes(void) {
        begin_with_replaced_node();
        assert_mails(2 * MINUTE, "UNWATCHED c");
        cluster_end();
}

/* ---- joins ---- */

static void test_abandoned_join(void) {
        g_autofree char *body = g_strdup_printf("{'node_id':'id-5','name':'new','advertise':'new:1','"
                                                "fingerprint':'sha256:%064u','cert_pem':'x'}",
                        5);

        cluster_begin(3);
        assert_done(cluster_change(CHANGE_ADD, "peer", NULL, body));
        cluster_play(MINUTE);
        host_stop(0);
        cluster_play(MINUTE);
        g_assert_nonnull(value_peer(cluster_value(), "id-5"));
        cluster_play(80 * SEC);
        g_assert_null(value_peer(cluster_value(), "id-5"));
        host_start(0);
        cluster_play(10 * SEC);
        cluster_add(5, "new"); /* with the same key */
        cluster_end();
}

static void restart_without_c(void) {
        host_stop(2);
        host_stop(0);
        host_start(0);
        cluster_play(20 * SEC);
}

static ChangeOutcome set_proxy(const char *proxy) {
        g_autofree char *body = g_strdup_printf("{'proxy':'%s'}", proxy);

        return cluster_change(CHANGE_EDIT, "document", NULL, body);
}

static void test_levels_outlast_a_restart(void) {
        cluster_begin(3);
        restart_without_c();
        assert_done(set_proxy("http://p:1"));

        cluster.hosts[2].poses_as = LEVEL_THIRD_RELEASE;
        host_start(2);
        cluster_play(20 * SEC);
        restart_without_c();
        assert_done(set_proxy("http://p:2"));

        cluster.hosts[2].poses_as = LEVEL_SECOND_RELEASE;
        host_start(2);
        cluster_play(20 * SEC);
        restart_without_c();
        assert_refused(set_proxy("http://p:3"), "Node c runs an older version");
        assert_refused(cluster_edit("http://p:2", "http://p:3"), "Node c runs an older version");
        assert_done(cluster_edit("peers:", "election_timeout: 2s\npeers:"));
        assert_done(set_proxy(""));
        cluster_end();
}

/* Adds a note that keeps the state, and returns whether it was stored so. */
static bool note_keeps_state(void) {
        const StatusNote *stored = NULL;
        Record *const *entries;
        size_t n;

        assert_done(cluster_change(CHANGE_NOTE, NULL, NULL, "{'text':'a','all':true,'keeps_state':true}"));
        entries = value_slice(cluster_value(), RECORD_ENTRY, &n);
        for (size_t i = 0; i < n; i++)
                FOREACH (const HistoryEvent, event, ((const HistoryEntry *) entries[i]->object)->events)
                        stored = event->note ?: stored;
        g_assert_nonnull(stored);
        return stored->keeps_state;
}

static void test_pages_need_a_level(void) {
        static const char *const fields[] = { "{'after':'2m'}", "{'description':'a'}",
                "{'links':[{'text':'a','url':'http://a'}]}" };
        const char *notice = "{'text':'a','all':true,'impact':'none'}";

        cluster_begin(3);
        assert_done(cluster_change(CHANGE_ADD_PAGE, "page", NULL, "{'name':'p','after':'1m'}"));
        assert_done(cluster_change(CHANGE_NOTE, NULL, NULL, notice));
        g_assert_true(note_keeps_state());
        host_stop(2);
        cluster.hosts[2].poses_as = LEVEL_THIRD_RELEASE;
        host_start(2);
        cluster_play(20 * SEC);
        for (size_t i = 0; i < G_N_ELEMENTS(fields); i++)
                assert_refused(cluster_change(CHANGE_EDIT_PAGE, "page", "p", fields[i]),
                                "Node c runs an older");
        assert_refused(cluster_change(CHANGE_NOTE, NULL, NULL, notice), "Node c runs an older");
        assert_done(cluster_change(CHANGE_NOTE, NULL, NULL, "{'text':'no impact','all':true}"));
        g_assert_false(note_keeps_state());
        assert_done(cluster_change(CHANGE_EDIT_PAGE, "page", "p", "{'title':'after'}"));
        assert_done(cluster_change(CHANGE_EDIT_PAGE, "page", "p", "{'after':'0'}"));
        cluster_end();
}

/* A node of the sixth release would go on serving the page at the root of its host. */
static void test_only_by_name_needs_a_level(void) {
        cluster_begin(3);
        assert_done(cluster_change(CHANGE_ADD_PAGE, "page", NULL, "{'name':'p','only_by_name':true}"));
        g_assert_null(core_older_root_server(cluster.hosts[0].core));
        host_stop(2);
        cluster.hosts[2].poses_as = LEVEL_SIXTH_RELEASE;
        host_start(2);
        cluster_play(20 * SEC);
        g_assert_cmpstr(core_older_root_server(cluster.hosts[0].core), ==, "c");
        assert_done(cluster_change(CHANGE_EDIT_PAGE, "page", "p", "{'only_by_name':false}"));
        assert_refused(cluster_change(CHANGE_EDIT_PAGE, "page", "p", "{'only_by_name':true}"),
                        "Node c runs an older");
        cluster_end();
}

static void test_accepted_loss_needs_a_level(void) {
        const char *body = "{'accepted_loss':{'first':1,'last':1,'entries':1}}";

        cluster_begin(3);
        assert_done(cluster_change(CHANGE_HISTORY, NULL, NULL, body));
        g_assert_cmpuint(value_history(cluster_value())->accepted_loss->entries, ==, 1);
        host_stop(2);
        cluster.hosts[2].poses_as = LEVEL_THIRD_RELEASE;
        host_start(2);
        cluster_play(20 * SEC);
        assert_refused(cluster_change(CHANGE_HISTORY, NULL, NULL, body), "Node c runs an older version");
        cluster_end();
}

static void test_withdrawal_needs_a_level(void) {
        const char *body = "{'withdrawal':{'kind':'withdrawn','check':'web','detail':'mistyped'}}";

        cluster_begin(3);
        assert_done(cluster_change(CHANGE_HISTORY, NULL, NULL, body));
        host_pose_as(2, LEVEL_THIRD_RELEASE);
        cluster_play(20 * SEC);
        assert_refused(cluster_change(CHANGE_HISTORY, NULL, NULL, body), "Node c runs an older version");
        cluster_end();
}

static void test_fields_need_a_level(void) {
        static const struct {
                const char *kind, *target, *set, *emptied, *refusal;
        } cases[] = {
                { "check", "w", "{'after':'1m'}", "{'after':'0'}", "A check can delay DOWN only if" },
                { "check", "w", "{'\\u0061fter':'1m'}", "{'after':'0'}", "A check can delay DOWN only if" },
                { "check", "w", "{'description':'a'}", "{'description':''}",
                                "A check can have a description" },
                { "check", "w", "{'quote_body':true}", "{'quote_body':false}",
                                "A check can quote the body" },
                { "alert", "ops", "{'tags':['a']}", "{'tags':[]}",
                                "remove it. Or set --alerts on each check." },
                { "document", NULL, "{'private_url':'http://a'}", "{'private_url':''}",
                                "Notifications can link" },
        };

        cluster_begin(3);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'name':'w','type':'http','target':'http://a'}"));
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const char *kind = cases[i].kind, *target = cases[i].target;

                host_pose_as(2, /* level= */ 0);
                assert_done(cluster_change(CHANGE_EDIT, kind, target, cases[i].set));
                host_pose_as(2, LEVEL_THIRD_RELEASE);
                assert_done(cluster_change(CHANGE_EDIT, kind, target, cases[i].set));
                assert_done(cluster_change(CHANGE_EDIT, kind, target, cases[i].emptied));
                assert_refused(cluster_change(CHANGE_EDIT, kind, target, cases[i].set), cases[i].refusal);
        }
        assert_refused(cluster_edit("name: w\n", "name: w\n    after: 1m\n"), "A check can delay DOWN");
        /* The same names have no gate in these types. */
        assert_done(cluster_change(CHANGE_EDIT, "check", "w", "{'tags':['a']}"));
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        cluster_end();
}

#define LOGIN "'oauth_client':'c','oauth_secret':'s','oauth_url':"

static void test_gates_of_oauth(void) {
        cluster_begin(3);
        host_pose_as(2, LEVEL_SIXTH_RELEASE);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'w','type':'http','target':'http://a'," LOGIN "'https://localhost/'}"));
        assert_refused(cluster_change(CHANGE_EDIT, "check", "w", "{'oauth_params':['audience=a']}"),
                        "A token request can have parameters");
        assert_refused(cluster_change(CHANGE_EDIT, "check", "w", "{" LOGIN "'http://localhost/'}"),
                        "A token URL can use http://");
        host_pose_as(2, LEVEL_SEVENTH_RELEASE);
        assert_done(cluster_change(CHANGE_EDIT, "check", "w",
                        "{'oauth_params':['audience=a']," LOGIN "'http://localhost/'}"));
        cluster_end();
}

/* Adds a check with an alert that this node does not know, although the master might. */
static bool is_invalid_here(const char *member) {
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        _cleanup_(change_freep) Change *change = change_new();

        change->id = g_strdup("change");
        change->object_kind = g_strdup("check");
        change->body = g_strdup_printf(
                        "{'name':'w','type':'tcp','target':'a:1','alert_ids':['new'],%s}", member);
        g_strdelimit(change->body, "'", '"');
        answer = features_refusal(cluster.hosts[1].core, change);
        g_assert_true(!answer || answer->outcome == CHANGE_INVALID);
        return answer;
}

static void test_master_judges_other_changes(void) {
        cluster_begin(3);
        g_assert_false(is_invalid_here("'after':'1m'"));
        host_pose_as(2, LEVEL_THIRD_RELEASE);
        cluster_play(20 * SEC);
        g_assert_true(is_invalid_here("'after':'1m'"));
        g_assert_true(is_invalid_here("'after':["));
        g_assert_false(is_invalid_here("'interval':'1m'"));
        g_assert_false(is_invalid_here("'probes':'1'"));
        g_assert_false(is_invalid_here("'depends_on':['after']"));
        cluster_end();
}

static void assert_gates_work(const ObjectType *type) {
        bool is_read = type == &history_change_type;

        for (RecordKind kind = 0; kind < RECORD_NEWER; kind++)
                is_read = is_read || record_object_type(kind) == type;
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                g_assert_true((field->gate.level == LEVEL_NONE) == !field->gate.what);
                g_assert_cmpuint(field->gate.level, <=, is_read ? LEVEL_OWN : LEVEL_NONE);
                if (field->object)
                        assert_gates_work(field->object);
        }
}

static void test_no_gate_is_ignored(void) {
        assert_gates_work(&document_type);
        assert_gates_work(&history_change_type);
        for (RecordKind kind = 0; kind < RECORD_NEWER; kind++)
                assert_gates_work(record_object_type(kind));
}

static void test_unknown_level(void) {
        cluster_begin(3);
        cluster.hosts[0].levels[0] = 'x'; /* damaged */
        restart_without_c();
        assert_refused(set_proxy("http://p:1"), "Node c has not been connected");
        host_start(2);
        cluster_play(20 * SEC);
        assert_done(set_proxy("http://p:1"));
        cluster_end();
}

/* Reports a finding beyond the short sentence, and returns the level that the cluster state then needs. */
static uint64_t level_after_new_fact(void) {
        g_autofree char *id = g_strdup(value_check(cluster_value(), "server")->id);
        g_autofree char *long_text = g_strnfill(BEAT_MESSAGE_MAX_BYTES - 10, 'x');
        g_autofree char *body =
                        g_strdup_printf("{'check_id':'%s','at':%" G_GUINT64_FORMAT
                                        ",'failed':true,'message':'one short finding',"
                                        "'lists_findings':true,'findings':[{'omitted':[{'text':'%s'}]}]}",
                                        id, cluster_now().realtime, long_text);

        (void) cluster_change(CHANGE_BEAT, "check", id, body);
        cluster_play(20 * SEC);
        assert_done(cluster.outcome);
        return value_level_min(cluster_value());
}

static void test_new_fact_waits(void) {
        cluster_begin(3);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'name':'server','type':'beat','every':'1h'}"));
        host_pose_as(2, LEVEL_SEVENTH_RELEASE);
        g_assert_cmpuint(level_after_new_fact(), ==, LEVEL_NONE);

        cluster.hosts[0].levels[0] = 'x'; /* so c was never connected */
        restart_without_c();
        g_assert_cmpuint(level_after_new_fact(), ==, LEVEL_NONE);

        host_start(2);
        host_pose_as(2, LEVEL_OWN);
        g_assert_cmpuint(level_after_new_fact(), ==, LEVEL_SEVENTH_RELEASE);
        cluster_end();
}

/* A node that lags gets the hellos of members before the value that has them. */
static void test_levels_of_coming_members(void) {
        cluster_begin(1);
        core_connected(cluster.hosts[0].core, cluster_now(), "id-1", LEVEL_OWN);
        core_connected(cluster.hosts[0].core, cluster_now(), "id-2", LEVEL_OWN);
        cluster_play(SEC);
        g_assert_nonnull(strstr(cluster.hosts[0].levels, "id-1"));
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/core/members/full-disk-of-the-master", GUINT_TO_POINTER(0), test_full_disk);
        g_test_add_data_func("/core/members/full-disk-of-a-follower", GUINT_TO_POINTER(2), test_full_disk);
        g_test_add_func("/core/members/short-disk-failure", test_short_disk_failure);
        g_test_add_func("/core/members/hung-disk-of-the-master", test_hung_disk_of_the_master);
        g_test_add_func("/core/members/old-state", test_old_state);
        g_test_add_func("/core/members/replacement-keeps-references", test_replacement_keeps_references);
        g_test_add_func("/core/members/two-replacements", test_two_replacements);
        g_test_add_func("/core/members/replacement-makes-no-cycle", test_replacement_makes_no_cycle);
        g_test_add_func("/core/members/replacement-recovers", test_replacement_recovers);
        g_test_add_func("/core/members/replacement-never-comes", test_replacement_never_comes);
        g_test_add_func("/core/members/abandoned-join", test_abandoned_join);
        g_test_add_func("/core/members/levels-outlast-a-restart", test_levels_outlast_a_restart);
        g_test_add_func("/core/members/accepted-loss-needs-a-level", test_accepted_loss_needs_a_level);
        g_test_add_func("/core/members/withdrawal-needs-a-level", test_withdrawal_needs_a_level);
        g_test_add_func("/core/members/unknown-level", test_unknown_level);
        g_test_add_func("/core/members/new-fact-waits", test_new_fact_waits);
        g_test_add_func("/core/members/pages-need-a-level", test_pages_need_a_level);
        g_test_add_func("/core/members/only-by-name-needs-a-level", test_only_by_name_needs_a_level);
        g_test_add_func("/core/members/fields-need-a-level", test_fields_need_a_level);
        g_test_add_func("/core/members/master-judges-other-changes", test_master_judges_other_changes);
        g_test_add_func("/core/members/gates-of-oauth", test_gates_of_oauth);
        g_test_add_func("/core/members/no-gate-is-ignored", test_no_gate_is_ignored);
        g_test_add_func("/core/members/coming-levels", test_levels_of_coming_members);
        return g_test_run();
}
