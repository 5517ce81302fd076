/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The words of screens, beside those that scripts know. */

#include "display/history-text.h"
#include "display/why.h"
#include "display/words.h"
#include "former/screen-text.h"
#include "model/findings.h"
#include "problems/headline.h"
#include "problems/query.h"

#define NOW (20000 * USEC_PER_DAY)

static void assert_text(char *text_consumed, const char *expected) {
        g_autofree char *text = text_consumed;

        g_assert_cmpstr(text, ==, expected);
}

static void test_titles(void) {
        static const struct {
                unsigned n;
                ReasonKind first, others;
                const char *title, *headline;
        } cases[] = {
                { 1, REASON_TOO_SLOW, REASON_OTHER, "a is too slow", "a is down" },
                { 1, REASON_SERVER_FINDINGS, REASON_OTHER, "a has a problem", "a has a problem" },
                { 2, REASON_TOO_SLOW, REASON_TOO_SLOW, "2 checks are too slow", "2 of 2 checks are down" },
                { 2, REASON_SERVER_LATE, REASON_SERVER_LATE, "2 servers are not reporting",
                                "2 of 2 checks are down" },
                { 99, REASON_SERVER_FINDINGS, REASON_SERVER_FINDINGS, "99 servers have problems",
                                "99 of 99 checks are down" },
                { 3, REASON_TIMEOUT, REASON_SERVER_FINDINGS, "1 check is down, 2 servers have problems",
                                "3 of 3 checks are down" },
        };
        const NodeInfo node = { .initialized = true, .quorum = true };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autoptr(GPtrArray) checks = g_ptr_array_new_with_free_func(check_info_free_item);
                _cleanup_(overview_freep) Overview *overview = NULL;

                for (unsigned k = 0; k < cases[i].n; k++) {
                        CheckInfo *check = check_info_copy(&(CheckInfo){
                                        .check = { .id = "a", .name = "a" }, .state = CHECK_DOWN });

                        (void) reasons_add(&check->reasons,
                                        &(Reason){ k == 0 ? cases[i].first : cases[i].others,
                                                        .text = "why" });
                        g_ptr_array_add(checks, check);
                }
                overview = overview_of(&(ClusterReading){ NOW, &node, .checks = checks });
                g_assert_cmpstr(overview->title, ==, cases[i].title);
                g_assert_cmpstr(overview->headline, ==, cases[i].headline);
        }
}

static void test_one_node_fails(void) {
        CheckInfo check = { .state = CHECK_UP, .ok = 2, .total = 3, .detail = "connection refused" };

        assert_text(check_reason(&check, NOW), "2 of 3 nodes ok; connection refused");
        check.ok = 3; /* only the detail was announced */
        assert_text(check_reason(&check, NOW), "at least 1 node fails; connection refused");
        check.dissent = "charlie: connection refused";
        assert_text(check_reason(&check, NOW), "charlie: connection refused");
}

static void test_late_server_needs_attention(void) {
        CheckInfo healthy = { .check.name = "a", .state = CHECK_UP };
        CheckInfo late = { .check.name = "z", .state = CHECK_UP, .late_since = NOW };
        g_autoptr(GPtrArray) checks = g_ptr_array_new(), page = NULL;
        _cleanup_(query_counts_freep) QueryCounts *counts = NULL;

        g_ptr_array_add(checks, &healthy);
        g_ptr_array_add(checks, &late);
        page = check_query_run(&(CheckQuery){ .sort = ORDER_SEVERITY },
                        &(ClusterReading){ NOW, .checks = checks }, &counts);
        g_assert_true(page->pdata[0] == &late);
        g_assert_cmpuint(counts->attention_or_late, ==, 1);
        g_assert_cmpuint(counts->attention, ==, 0); /* scripts alarm on it */
}

static void test_the_only_node_is_not_named(void) {
        ExplainedVote vote = { .name = "alpha", .result = "failed", .counts = true, .detail = "timeout" };
        g_autoptr(GPtrArray) votes = g_ptr_array_new();
        Explanation why = {
                .name = "a", .state = "down", .since = NOW - USEC_PER_MINUTE, .voters = 1, .votes = votes
        };

        g_ptr_array_add(votes, &vote);
        assert_text(why_cause(&why, NOW, /* for_people= */ true), "a has been down for 1m: timeout");
        assert_text(why_cause(&why, NOW, /* for_people= */ false),
                        "a has been down for 1m: timeout (alpha)");
        why.asked = 2;
        assert_text(why_cause(&why, NOW, /* for_people= */ true), "a has been down for 1m: timeout (alpha)");
}

static void test_durations(void) {
        const CheckInfo check = { .state = CHECK_DOWN, .detail = "no beat within 20m0s" };
        const Explanation why = {
                .name = "a", .state = "down", .since = NOW - USEC_PER_MINUTE, .decided_detail = check.detail
        };

        assert_text(why_cause(&why, NOW, /* for_people= */ true),
                        "a has been down for 1m: no beat within 20m");
        assert_text(why_cause(&why, NOW, /* for_people= */ false),
                        "a has been down for 1m: no beat within 20m0s");
        assert_text(check_reason(&check, NOW), "no beat within 20m");
        assert_text(check_bare_reason(&check, NOW, /* for_people= */ false), "no beat within 20m0s");
        assert_text(screen_text_from_phrase("no beat within 25h0m0s after the start"),
                        "no beat within 25h after the start");
        assert_text(screen_text_from_phrase("no beat within 1h10m0s"), "no beat within 1h10m");
        assert_text(screen_text_from_phrase("timeout after 1m0s; body: 2m0s"),
                        "timeout after 1m; body: 2m0s");
        assert_text(screen_text_from_phrase("the job failed: timeout after 1m0s"),
                        "the job failed: timeout after 1m0s");
}

static void test_history_names_each_finding_once(void) {
        const IncidentRow row = {
                .kind = INCIDENT_ROW_OUTAGE,
                .cause = "the server reports: a",
                .later_causes = (char *[]){ "the server reports: c; b; a", "no beat within 20m0s",
                                "the server reports: d; c; and more", NULL },
        };

        assert_text(incident_cause_text(&row, NOW),
                        "a; then b; then c; then no beat within 20m; then d; then more findings");
}

static void test_ignore_lines(void) {
        static const struct {
                const char *finding, *line, *remark;
        } cases[] = {
                { "a@1.service: exit status 1", "a@1.service", "this unit" },
                { "mnt-a\\x2db.mount: failed", "mnt-a\\x2db.mount", "this unit" },
                { "a.service keeps failing and restarting", "a.service", "this unit" },
                { "/ is full", "/", "whole disk" },
                { "/media/My Disk is over 90 % full", "/media/My Disk", "whole disk" },
                { "/it is over here is over 90 % full", "/it is over here", "whole disk" },
                { "/bücher has used over 90 % of its inodes", "/bücher", "whole disk" },
                { "container shop is unhealthy", "container shop", "this container" },
                { "zpool my tank is over 90 % full", "zpool my tank", "not its datasets" },
                { "zpool tank is degraded", "zpool", "first word" },
                { "example.com expires", "example.com", "first word" },
                { "/a,b is full", NULL, "--test" },
                { "/* is full", NULL, "--test" },
                { "/a #b is full", NULL, "--test" },
                { "/a b says something new", NULL, "--test" },
                { "$(true).service: failed", NULL, "--test" },
                { ": x", NULL, "--test" },
                { "finder raid has failed", NULL, "finders" },
                { "systemd does not answer", NULL, "cannot be skipped" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(finding_skip_done) FindingSkip skip = finding_skip(cases[i].finding);

                g_assert_cmpstr(skip.line, ==, cases[i].line);
                g_assert_nonnull(g_strrstr(skip.remark, cases[i].remark));
        }
}

static void test_next_weeks_turn_is_no_news(void) {
        HoldInfo hold = { .kind = HOLD_ESCALATING, .name = (char *) "bob", .only_hours = true };
        g_autoptr(GPtrArray) holds = g_ptr_array_new();
        const CheckInfo check = { .holds = holds };

        g_ptr_array_add(holds, &hold);
        hold.until = NOW + 6 * USEC_PER_DAY;
        assert_text(check_holds_phrase(&check, NOW), "");
        assert_text(check_holds_phrase_for_scripts(&check, NOW), "DOWN to bob due in 144h");
        hold.until = NOW + 3 * USEC_PER_HOUR;
        assert_text(check_holds_phrase(&check, NOW), "message to bob in 3h");
        hold.until = NOW + 6 * USEC_PER_DAY;
        hold.kind = HOLD_WAITING; /* no alert has the outage */
        assert_text(check_holds_phrase(&check, NOW), "message in 144h");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/words/titles", test_titles);
        g_test_add_func("/words/one-node-fails", test_one_node_fails);
        g_test_add_func("/words/late-server", test_late_server_needs_attention);
        g_test_add_func("/words/durations", test_durations);
        g_test_add_func("/words/history", test_history_names_each_finding_once);
        g_test_add_func("/words/ignore-lines", test_ignore_lines);
        g_test_add_func("/display/words/only-node", test_the_only_node_is_not_named);
        g_test_add_func("/display/words/next-weeks-turn", test_next_weeks_turn_is_no_news);
        return g_test_run();
}
