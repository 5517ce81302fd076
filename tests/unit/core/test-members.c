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

static void test_note_keeps_state(void) {
        cluster_begin(3);
        g_assert_true(note_keeps_state());
        cluster_end();
}

static void test_accepted_loss(void) {
        cluster_begin(3);
        assert_done(cluster_change(
                        CHANGE_HISTORY, NULL, NULL, "{'accepted_loss':{'first':1,'last':1,'entries':1}}"));
        g_assert_cmpuint(value_history(cluster_value())->accepted_loss->entries, ==, 1);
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
        g_test_add_func("/core/members/note-keeps-state", test_note_keeps_state);
        g_test_add_func("/core/members/accepted-loss", test_accepted_loss);
        return g_test_run();
}
