/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the mails of a whole cluster say about an outage. */

#include <string.h>

#include "alerts/ladder.h"
#include "cluster.h"
#include "core/messages.h"
#include "wire/codec.h"

#define CLOCK "\\d\\d:\\d\\d"
#define MOMENT "2027-01-15 " CLOCK ":\\d\\d UTC"

#define assert_matches(text, pattern)                                                                       \
        g_assert_cmpstr(g_regex_match_simple(pattern, text, 0, 0) ? (pattern) : (text), ==, pattern)

/* The latest mail whose subject contains the words. */
static const Message *mail_with(const char *words) {
        for (unsigned i = cluster.mails->len; i-- > 0;) {
                const Message *mail = g_ptr_array_index(cluster.mails, i);

                if (strstr(mail->subject, words))
                        return mail;
        }
        g_error("no mail with \"%s\"", words);
}

static void add_check(const char *name, const char *more) {
        g_autofree char *body = g_strdup_printf(
                        "{'name':'%s','type':'tcp','target':'%s:80','interval':'5s'%s}", name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void play_targets(bool fail, usec_t lasts) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                cluster.hosts[i].probes_fail = fail;
        cluster_play(lasts);
}

static void begin(unsigned n_nodes) {
        cluster_begin(n_nodes);
        add_check("web", "");
        cluster_play(MINUTE);
}

static const Incident *outage(void) {
        return value_incident(cluster_value(), value_check(cluster_value(), "web")->id);
}

static usec_t held_recovery(void) {
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(cluster_value(), &rule_timing_default, NULL, cluster_now().realtime);

        return ladder_recovery(holds, value_check(cluster_value(), "web"));
}

static void assert_replies(const Message *mail, const Message *first) {
        g_assert_cmpstrv(mail->replies_to, ((const char *[]){ first->message_id, NULL }));
}

static void test_time_up_is_not_counted(void) {
        const Message *first;

        begin(3);
        play_targets(/* fail= */ true, 30 * SEC);
        first = mail_with("DOWN web");
        assert_matches(first->body, "\nseen by [23] of 3 nodes that monitor it\n\ndown since " MOMENT
                                    "\nfor details, run: quctl why web\n$");
        g_assert_null(first->replies_to);
        play_targets(/* fail= */ false, 5 * MINUTE);
        assert_matches(mail_with("RECOVERED web")->body,
                        "^was down for (2[5-9]|3[0-5]) s\nweb:80\n\nup since " MOMENT);
        assert_replies(mail_with("RECOVERED web"), first);
        g_assert_cmpuint(held_recovery(), ==, 0);

        play_targets(/* fail= */ true, MINUTE);
        assert_matches(mail_with("DOWN web")->body, "that monitor it\nsecond outage since " CLOCK
                                                    " UTC\na recovery message .* up for 10 min\n");
        assert_replies(mail_with("DOWN web"), first);
        g_assert_cmpuint(held_recovery(), ==, 0);

        play_targets(/* fail= */ false, MINUTE);
        g_assert_cmpuint(held_recovery(), ==, outage()->transition->when + 10 * MINUTE);
        cluster_play(10 * MINUTE);
        assert_matches(mail_with("RECOVERED web")->body, "^was down for [89]\\d s in 2 outages\n");
        assert_replies(mail_with("RECOVERED web"), first);
        cluster_end();
}

static void test_every_duration_counts_the_time_down(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'remind':['3m']}"));
        play_targets(/* fail= */ true, MINUTE);
        play_targets(/* fail= */ false, 8 * MINUTE);
        play_targets(/* fail= */ true, 200 * SEC);
        assert_matches(mail_with("STILL DOWN web")->body, "^down for 4 min \\d+ s in 2 outages: ");
        assert_done(cluster_change(
                        CHANGE_ACKNOWLEDGE, NULL, NULL, "{'all':true,'by':'ann','until':1800010000000000}"));
        cluster_play(15 * SEC);
        assert_matches(mail_with("ACKNOWLEDGED web")->body,
                        "\ndown for 4 min \\d+ s in 2 outages; no reminders until " MOMENT "\n");
        assert_done(cluster_change(CHANGE_REMOVE, "check", "web", NULL));
        cluster_play(15 * SEC);
        assert_matches(mail_with("UNWATCHED web")->body, "^may still be down; was down for 4 min \\d+ s or "
                                                         "more in 2 outages before the check was removed\n");
        cluster_end();
}

/* ---- times without a master ---- */

static void assert_gap(usec_t from, usec_t to) {
        const Unwatched *unwatched = outage()->unwatched;

        g_assert_nonnull(unwatched);
        g_assert_cmpfloat_with_epsilon((double) unwatched->from, (double) from, 10.0 * SEC);
        g_assert_cmpfloat_with_epsilon((double) unwatched->to, (double) to, 20.0 * SEC);
}

static void play_gap(unsigned survivor, usec_t lasts) {
        host_stop((survivor + 1) % 3);
        host_stop((survivor + 2) % 3);
        cluster_play(lasts);
        host_start((survivor + 1) % 3);
        host_start((survivor + 2) % 3);
}

/* The survivor may have been the master or not, and need not become the next one. */
static void test_gap_in_an_outage(void) {
        for (unsigned survivor = 0; survivor < 3; survivor++) {
                usec_t from;

                begin(3);
                play_targets(/* fail= */ true, MINUTE);
                from = cluster_now().realtime;
                play_gap(survivor, 4 * MINUTE);
                play_targets(/* fail= */ false, MINUTE);
                assert_gap(from, from + 4 * MINUTE);
                assert_matches(mail_with("RECOVERED web")->body, "^was down for \\d+ s or more\n");
                assert_matches(mail_with("RECOVERED web")->body,
                                "\nnot observed from " CLOCK " to " CLOCK " UTC\n");
                cluster_end();
        }
}

static void test_gaps_before_and_in_an_outage(void) {
        begin(3);
        cluster.hosts[0].probes_fail = cluster.hosts[1].probes_fail = true;
        play_gap(/* survivor= */ 2, 3 * MINUTE);
        cluster_play(MINUTE);
        assert_matches(mail_with("DOWN web")->body, "\nnot observed from " CLOCK " to " CLOCK " UTC\n");
        play_gap(/* survivor= */ 0, 3 * MINUTE);
        play_targets(/* fail= */ false, 20 * MINUTE);
        assert_matches(mail_with("RECOVERED web")->body,
                        "\nnot observed for 6 min between " CLOCK " and " CLOCK " UTC\n");

        play_targets(/* fail= */ true, MINUTE);
        g_assert_null(outage()->unwatched);
        cluster_end();
}

static void test_an_outage_that_began_in_a_gap(void) {
        begin(3);
        cluster.hosts[0].probes_fail = cluster.hosts[1].probes_fail = true;
        play_gap(/* survivor= */ 2, 3 * MINUTE);
        cluster_play(5 * MINUTE);
        assert_matches(mail_with("DOWN web")->body, "\ndown since " MOMENT " or earlier\n");
        play_targets(/* fail= */ false, MINUTE);
        assert_matches(mail_with("RECOVERED web")->body, "^was down for 4 min [345]\\d s or more\n");
        cluster_end();
}

/* The daemons keep running, as on a virtual machine that is paused. They wake at each phase of the
 * interval. */
static void test_an_outage_that_began_in_a_pause(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2)
                for (usec_t pause = 150 * SEC; pause < 180 * SEC; pause += 5 * SEC) {
                        begin(n_nodes);
                        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'interval':'30s'}"));
                        cluster_play(MINUTE);
                        cluster.now += pause;
                        play_targets(/* fail= */ true, /* lasts= */ 0);
                        assert_mails(MINUTE, "DOWN web");
                        assert_matches(mail_with("DOWN web")->body, "\ndown since " MOMENT " or earlier\n");
                        play_targets(/* fail= */ false, MINUTE);
                        assert_matches(mail_with("RECOVERED web")->body, "^was down for \\d+ s or more\n");
                        cluster_end();
                }
}

static void test_a_gap_between_two_outages(void) {
        begin(3);
        play_targets(/* fail= */ true, 30 * SEC);
        play_targets(/* fail= */ false, MINUTE);
        cluster.hosts[0].probes_fail = cluster.hosts[1].probes_fail = true;
        play_gap(/* survivor= */ 2, 3 * MINUTE);
        cluster_play(40 * SEC);
        play_targets(/* fail= */ false, 11 * MINUTE);
        assert_matches(mail_with("RECOVERED web")->body, "^was down for \\d+ s or more in 2 outages\n");
        cluster_end();
}

static void test_an_outage_behind_a_cut_link(void) {
        cluster_begin(3);
        add_check("web", ",'nodes':['b']");
        cluster_play(MINUTE);
        cluster.hosts[1].is_cut_from[0] = true;
        play_targets(/* fail= */ true, 12 * MINUTE);
        cluster.hosts[1].is_cut_from[0] = false;
        cluster_play(MINUTE);
        assert_matches(mail_with("DOWN web")->body, "down since " MOMENT " or earlier");
        assert_matches(mail_with("PROBED AGAIN")->body,
                        "it is down, and needs attention; for 1\\d min it could not");
        play_targets(/* fail= */ false, MINUTE);
        assert_matches(mail_with("RECOVERED web")->body,
                        "^was down for \\d+ s or more\nweb:80\nnot observed from " CLOCK " to " CLOCK
                        " UTC\n");
        cluster_end();
}

/* It begins with the last contact. */
static void test_the_outage_of_a_node(void) {
        begin(3);
        host_stop(2);
        cluster_play(90 * SEC);
        assert_matches(mail_with("DOWN c")->body, "\ndown since " MOMENT "\n");
        host_start(2);
        cluster_play(MINUTE);
        assert_matches(mail_with("RECOVERED c")->body, "^was down for 9\\d s\n");
        cluster_end();
}

/* The others went on with their master. */
static void test_no_gap_for_a_node_that_was_cut_off(void) {
        begin(3);
        play_targets(/* fail= */ true, MINUTE);
        cluster.hosts[1].is_cut_off = true;
        cluster_play(10 * MINUTE);
        host_stop(0);
        cluster.hosts[1].is_cut_off = false;
        cluster_play(MINUTE);
        g_assert_true(core_is_master(cluster.hosts[1].core, cluster_now()) ||
                        core_is_master(cluster.hosts[2].core, cluster_now()));
        g_assert_null(outage()->unwatched);
        cluster_end();
}

static void test_a_late_report_is_ignored(void) {
        g_autofree char *params = NULL;

        begin(3);
        play_targets(/* fail= */ true, MINUTE);
        add_check("other", ""); /* so the history shows that the stop is short */
        for (unsigned i = 0; i < 3; i++)
                host_stop(i);
        for (unsigned i = 0; i < 3; i++)
                host_start(i);
        cluster_play(3 * MINUTE);
        for (unsigned i = 0; i < 3; i++) {
                uint64_t term = consensus_term(core_consensus(cluster.hosts[i].core));

                g_free(params);
                params = codec_encode_text(
                                &contact_params_type, &(ContactParams){ term, term - 1, USEC_PER_HOUR });
                g_assert_cmpint(core_receive(cluster.hosts[i].core, cluster_now(),
                                                cluster.hosts[(i + 1) % 3].id, METHOD_CONTACT, params,
                                                strlen(params), NULL),
                                ==, 0);
        }
        cluster_play(MINUTE);
        g_assert_null(outage()->unwatched);
        cluster_end();
}

static void test_the_thread_of_a_lost_quorum(void) {
        const Message *first;

        cluster_begin(2);
        host_stop(1);
        cluster_play(6 * MINUTE);
        first = mail_with("NO QUORUM a");
        g_assert_null(first->replies_to);
        assert_matches(first->body, "\n\nsince " MOMENT
                                    "\ncheck the monitoring nodes .*\nfor details, run: quctl doctor\n$");
        host_stop(0);
        host_start(0);
        host_start(1);
        cluster_play(2 * MINUTE);
        assert_replies(mail_with("QUORUM a"), first);
        cluster_end();
}

/* ---- the checks and hosts that they name ---- */

static void test_a_cause_comes_first(void) {
        cluster_begin(1);
        add_check("uplink", "");
        add_check("gateway", ",'depends_on':['uplink']");
        add_check("db", ",'depends_on':['gateway']");
        add_check("api", "");
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'disabled':true}"));
        play_targets(/* fail= */ true, 61 * MINUTE); /* no dependency holds anything back for longer */
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'disabled':false}"));
        cluster_play(15 * SEC);
        assert_matches(mail_with("DOWN uplink and 3 more")->body,
                        "^these 4 checks: .*\nseen by a\ndown since " MOMENT
                        ".*\nDOWN uplink\nDOWN gateway\nDOWN api\nDOWN db\n\n"
                        "for details, run: quctl why uplink\n$");
        cluster_end();
}

static void test_several_are_down_again(void) {
        begin(1);
        add_check("api", "");
        add_check("db", "");
        play_targets(/* fail= */ true, MINUTE);
        play_targets(/* fail= */ false, MINUTE);
        play_targets(/* fail= */ true, MINUTE);
        assert_matches(mail_with("DOWN")->body, "\ndown since " MOMENT ".*\nsecond outage since " CLOCK
                                                " UTC\na recovery message .*\n(DOWN \\w+\n){2,3}\n");
        cluster_end();
}

static void test_the_host_of_a_unit(void) {
        cluster_begin(3);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'backup','type':'unit','target':'backup.timer','nodes':['b']}"));
        play_targets(/* fail= */ true, MINUTE);
        assert_matches(mail_with("DOWN backup")->body, "\nbackup.timer on b\n\n");
        cluster_end();
}

static void test_the_only_witness(void) {
        cluster_begin(3);
        add_check("printer", ",'nodes':['b']");
        play_targets(/* fail= */ true, MINUTE);
        assert_matches(mail_with("DOWN printer")->body, "\nprinter:80\nseen by b\n\n");
        cluster_end();
}

static void test_note_has_flags(void) {
        const NoticeItem *item;

        cluster_begin(3);
        add_check("web", ",'after':'1m'");
        play_targets(/* fail= */ true, 3 * MINUTE);
        item = notice_first(mail_with("DOWN web")->notice);
        g_assert_cmpstr(item->note, ==, "due after 1 min");
        g_assert_true(item->noted);
        assert_matches(mail_with("DOWN web")->body, "\ndown for [^(]*\n");
        cluster_end();
}

static bool is_skipped(const char *members) {
        g_autofree char *json = g_strdup_printf(
                        "{\"notice\":\"n\",\"recipient\":\"r\",\"attempt\":1,\"result\":\"delivered\",%s}",
                        members);
        _cleanup_(delivered_params_freep) DeliveredParams *params = NULL;
        g_autofree char *error = NULL;

        g_assert_cmpint(codec_decode(&delivered_params_type, json, strlen(json), (void **) &params, &error),
                        >=, 0);
        return params->skipped;
}

static void test_skipped(void) {
        g_assert_true(is_skipped("\"skipped\":true"));
        g_assert_false(is_skipped("\"answer\":\"status 200\""));
}

static void test_recovered_points_out_an_open_note(void) {
        GPtrArray *notes = g_ptr_array_new_with_free_func(status_note_free_item);

        begin(1);
        g_ptr_array_add(notes, status_note_copy(&(StatusNote){
                                               .thread = (char *) "7c9e6679-7425-40de-944b-e07fc1f90ae7",
                                               .checks = (char *[]){ value_check(cluster_value(), "web")->id,
                                                               NULL },
                                               .title = (char *) "Payments fail" }));
        g_ptr_array_add(notes, status_note_copy(&(StatusNote){ .all = true, .impact = (char *) "none" }));
        core_set_open_notes(cluster.hosts[0].core, notes);
        play_targets(true, MINUTE);
        play_targets(false, MINUTE);
        assert_matches(mail_with("RECOVERED")->body,
                        "was down for \\d+ s\n.*\nthe note \"Payments fail\" is still open on a status "
                        "page; to resolve "
                        "it, run: quctl note add Resolved. --status resolved --thread 7c9e6679\n");
        cluster_end();
}

#define RESOLVING_NOTE "{'thread':'t','checks':['web'],'status':'resolved','text':'It works.'}"

/* The check is up again, and the acknowledgement holds its RECOVERED back. */
static void begin_repaired(unsigned n_nodes, usec_t up_for) {
        g_autofree char *ack = NULL;

        begin(n_nodes);
        play_targets(/* fail= */ true, MINUTE);
        ack = g_strdup_printf(
                        "{'all':true,'until':%" G_GUINT64_FORMAT "}", cluster_now().realtime + USEC_PER_DAY);
        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, NULL, NULL, ack));
        play_targets(/* fail= */ false, up_for);
        g_assert_cmpint(cluster_state("web"), ==, CHECK_UP);
}

static void test_recovered_omits_a_resolved_note(void) {
        GPtrArray *notes = g_ptr_array_new_with_free_func(status_note_free_item);

        begin_repaired(1, 20 * SEC);
        g_ptr_array_add(notes, status_note_copy(&(StatusNote){ .thread = (char *) "t", .all = true }));
        core_set_open_notes(cluster.hosts[0].core, notes);
        assert_done(cluster_change(CHANGE_NOTE, NULL, NULL, RESOLVING_NOTE));
        cluster_play(15 * SEC);
        g_assert_null(strstr(mail_with("RECOVERED")->body, "still open"));
        cluster_end();
}

/* seconds: from the note to the failure. If that is negative, the failure has no verdict yet. */
static void play_relapse(unsigned n_nodes, usec_t up_for, int seconds) {
        const Message *last;

        begin_repaired(n_nodes, up_for);
        if (seconds < 0)
                play_targets(/* fail= */ true, (usec_t) -seconds * SEC);
        assert_done(cluster_change(CHANGE_NOTE, NULL, NULL, RESOLVING_NOTE));
        if (seconds > 0)
                cluster_play((usec_t) seconds * SEC);
        play_targets(/* fail= */ true, MINUTE);
        last = cluster.mails->pdata[cluster.mails->len - 1];
        g_assert_true(last != mail_with("ACKNOWLEDGED"));
        assert_matches(last->subject, "DOWN web");
        cluster_end();
}

static void test_relapse_around_resolve_is_told(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2)
                for (int seconds = -3; seconds <= 2; seconds++) {
                        play_relapse(n_nodes, 20 * SEC, seconds);
                        play_relapse(n_nodes, 70 * SEC, seconds); /* a late RECOVERED needs new votes */
                }
}

static void test_unwatched_names_its_cause(void) {
        const NoticeItem *item;

        begin(1);
        play_targets(/* fail= */ true, MINUTE);
        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'disabled':true}"));
        cluster_play(15 * SEC);
        assert_matches(mail_with("UNWATCHED web")->body, " before the check was disabled\n");
        item = mail_with("UNWATCHED web")->notice->items->pdata[0];
        g_assert_null(item->note); /* templates and programs get what they got before */
        cluster_end();
}

static void test_unwatched_points_out_an_open_note(void) {
        for (int is_removed = 0; is_removed <= 1; is_removed++) {
                GPtrArray *notes = g_ptr_array_new_with_free_func(status_note_free_item);
                char *checks[2] = {};

                begin(1);
                checks[0] = value_check(cluster_value(), "web")->id;
                g_ptr_array_add(notes, status_note_copy(&(StatusNote){ .checks = checks }));
                core_set_open_notes(cluster.hosts[0].core, notes);
                play_targets(/* fail= */ true, MINUTE);
                assert_done(is_removed ? cluster_change(CHANGE_REMOVE, "check", "web", NULL)
                                       : cluster_change(CHANGE_EDIT, "check", "web", "{'disabled':true}"));
                cluster_play(15 * SEC);
                g_assert_cmpint(!strstr(mail_with("UNWATCHED")->body, "still open"), ==, is_removed);
                cluster_end();
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_election = ELECTION_QUICK;
        g_test_add_func("/mails/durations/time-up", test_time_up_is_not_counted);
        g_test_add_func("/mails/durations/every-event", test_every_duration_counts_the_time_down);
        g_test_add_func("/mails/gaps/in-an-outage", test_gap_in_an_outage);
        g_test_add_func("/mails/gaps/before-and-in-an-outage", test_gaps_before_and_in_an_outage);
        g_test_add_func("/mails/gaps/outage-began-in-it", test_an_outage_that_began_in_a_gap);
        g_test_add_func("/mails/gaps/pause", test_an_outage_that_began_in_a_pause);
        g_test_add_func("/mails/gaps/between-outages", test_a_gap_between_two_outages);
        g_test_add_func("/mails/gaps/cut-link", test_an_outage_behind_a_cut_link);
        g_test_add_func("/mails/durations/node", test_the_outage_of_a_node);
        g_test_add_func("/mails/gaps/cut-off", test_no_gap_for_a_node_that_was_cut_off);
        g_test_add_func("/mails/gaps/late-report", test_a_late_report_is_ignored);
        g_test_add_func("/mails/no-quorum", test_the_thread_of_a_lost_quorum);
        g_test_add_func("/mails/cause-first", test_a_cause_comes_first);
        g_test_add_func("/mails/several/down-again", test_several_are_down_again);
        g_test_add_func("/mails/open-note", test_recovered_points_out_an_open_note);
        g_test_add_func("/mails/resolve/no-open-note", test_recovered_omits_a_resolved_note);
        g_test_add_func("/mails/resolve/relapse", test_relapse_around_resolve_is_told);
        g_test_add_func("/mails/host", test_the_host_of_a_unit);
        g_test_add_func("/mails/skipped/skipped", test_skipped);
        g_test_add_func("/mails/unwatched-names-its-cause", test_unwatched_names_its_cause);
        g_test_add_func("/mails/unwatched-with-an-open-note", test_unwatched_points_out_an_open_note);
        g_test_add_func("/mails/only-witness", test_the_only_witness);
        g_test_add_func("/mails/note-has-flags", test_note_has_flags);
        return g_test_run();
}
