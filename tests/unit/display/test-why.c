/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/why.h"
#include "model/findings.h"

#define LEGEND ". ok  x failed  ? abstained  "

/* results: the marks that the drawing should have. The probe at index i takes 10 + i ms, a failed one 9
 * s. */
static void add_voter(Explanation *explanation, const char *name, const char *results) {
        ExplainedVote *vote = explained_vote_new();

        vote->name = g_strdup(name);
        vote->recent = object_list_new(&recent_probe_type);
        for (size_t i = 0; results[i]; i++) {
                RecentProbe probe = { OBSERVATION_OK, (10 + i) * USEC_PER_MSEC };

                if (results[i] != '.')
                        probe = (RecentProbe){ results[i] == 'x' ? OBSERVATION_FAILED
                                                                 : OBSERVATION_ABSTAINED,
                                9 * USEC_PER_SEC };
                g_ptr_array_add(vote->recent, recent_probe_copy(&probe));
        }
        explanation->votes = explanation->votes ?: object_list_new(&explained_vote_type);
        g_ptr_array_add(explanation->votes, vote);
}

static void assert_lines(const GPtrArray *lines, const char *expected) {
        g_autoptr(GString) text = g_string_new(NULL);

        FOREACH (const Line, line, lines) {
                for (unsigned i = 0; i < line->spans->len; i++)
                        g_string_append(text, g_array_index(line->spans, Span, i).text);
                g_string_append_c(text, '\n');
        }
        g_assert_cmpstr(text->str, ==, expected);
}

static void assert_drawn(const Explanation *explanation, WhyStyle style, const char *expected) {
        g_autoptr(GPtrArray) lines = lines_new();

        why_add_probes(lines, explanation, &style);
        assert_lines(lines, expected);
}

static void assert_escalation(const Explanation *explanation, WhyStyle style, const char *expected) {
        g_autoptr(GPtrArray) lines = lines_new();

        why_add_escalation(lines, explanation, &style);
        assert_lines(lines, expected);
}

static void test_newest_probes_share_a_column(void) {
        _cleanup_(explanation_freep) Explanation *explanation = explanation_new();

        add_voter(explanation, "alpha", ".........");
        add_voter(explanation, "東京", "x?x.x");
        add_voter(explanation, "charlie", "xx");
        add_voter(explanation, "delta", "");
        assert_drawn(explanation, (WhyStyle){},
                        "NODE     FAILED  MEDIAN\n"
                        "alpha    0/9     14ms    .........\n"
                        "東京     3/4     13ms        x?x.x\n"
                        "charlie  2/2     -              xx\n"
                        "delta    -       -\n" LEGEND "(the last 9, newest on the right)\n"
                        "A node without probes has not answered, or has just started.\n");
}

static void test_narrow_terminals_lose_the_oldest(void) {
        _cleanup_(explanation_freep) Explanation *explanation = explanation_new();

        add_voter(explanation, "alpha", "xx...........................x");
        add_voter(explanation, "bravo", "x..");
        assert_drawn(explanation, (WhyStyle){ .width = 43 },
                        "NODE   FAILED  MEDIAN\n"
                        "alpha  3/30    25ms    ...................x\n"
                        "bravo  1/3     12ms                     x..\n" LEGEND
                        "(the last 20, newest on the right)\n");
        assert_drawn(explanation, (WhyStyle){ .width = 29, .no_headers = true },
                        "alpha  3/30  25ms\n"
                        "x...........................x\n"
                        "bravo  1/3   12ms\n"
                        "                          x..\n");
}

static void test_only_a_pipe_keeps_the_key_ladder(void) {
        _cleanup_(explanation_freep) Explanation *explanation = explanation_new();
        const LadderStep ops = { .alert = "ops" }, sms = { .alert = "sms", .after = 10 * USEC_PER_MINUTE };

        assert_escalation(explanation, (WhyStyle){ .for_people = true }, "");

        explanation->ladder = object_list_new(&ladder_step_type);
        g_ptr_array_add(explanation->ladder, ladder_step_copy(&ops));
        g_ptr_array_add(explanation->ladder, ladder_step_copy(&sms));
        assert_escalation(explanation, (WhyStyle){ .for_people = true },
                        "\nESCALATION\nops at once\nsms after 10m\n");
        assert_escalation(explanation, (WhyStyle){}, "ladder    ops at once\n          sms after 10m\n");
}

static void test_time_unstable_stops_with_the_failures(void) {
        const usec_t ten = 10 * USEC_PER_HOUR, now = ten + 30 * USEC_PER_MINUTE;
        Explanation e = { .name = (char *) "web",
                .state = (char *) "up",
                .quorum = true,
                .instability = (char *) "failing",
                .unstable_since = ten + USEC_PER_SEC / 2 };
        g_autofree char *failing = why_cause(&e, now, /* for_people= */ true), *settling = NULL;

        e.instability = (char *) "settling";
        e.unstable_until = ten + 6 * USEC_PER_MINUTE;
        settling = why_cause(&e, now, /* for_people= */ true);
        g_assert_cmpstr(failing, ==, "web is up, but has been unstable for 30m: some probes have failed");
        g_assert_cmpstr(settling, ==,
                        "web is up, but was unstable for 6m: no brief failure since 10:06; waiting for "
                        "more good probes");
}

static void test_missing_nodes_are_named(void) {
        Explanation e = { .name = (char *) "disk",
                .quorum = true,
                .stale = true,
                .stale_for = USEC_PER_HOUR,
                .missing_nodes = (char *[]){ (char *) "bravo", NULL } };
        g_autofree char *cause = why_cause(&e, USEC_PER_DAY, /* for_people= */ true);

        g_assert_cmpstr(cause, ==,
                        "disk has had no current state for 1h: no node probes it, because the cluster has "
                        "no "
                        "node named bravo");
}

#define NOON (12 * USEC_PER_HOUR)

static Explanation *failed_beat(char *source, Reason reason) {
        Explanation *e = explanation_copy(&(Explanation){
                        .name = "web1",
                        .type = "beat",
                        .beat_source = source,
                        .state = "down",
                        .since = NOON,
                        .last_beat = NOON,
                        .grace = USEC_PER_MINUTE,
                        .quorum = true,
                        .source = EXPLAINED_BY_MASTER,
        });
        const ExplainedVote vote = {
                .name = "alpha", .result = "failed", .counts = true, .detail = reason.text, .reason = &reason
        };

        e->votes = object_list_new(&explained_vote_type);
        g_ptr_array_add(e->votes, explained_vote_copy(&vote));
        return e;
}

static void assert_report(const Explanation *e, const char *expected) {
        g_autoptr(GPtrArray) lines = lines_new();

        why_add_report(lines, e, &(WhyStyle){ .now_realtime = NOON });
        why_prepend_cause(lines, e, NOON + USEC_PER_HOUR);
        assert_lines(lines, expected);
}

static void assert_titles(const Explanation *e, WhyStyle style, const char *expected) {
        g_autoptr(GPtrArray) lines = why_lines(e, &style), titles = g_ptr_array_new();

        FOREACH (Line, line, lines)
                if (line->role == LINE_TITLE)
                        g_ptr_array_add(titles, line);
        assert_lines(titles, expected);
}

static void test_server(void) {
        _cleanup_(explanation_freep) Explanation *e =
                        failed_beat("server", (Reason){ REASON_SERVER_FINDINGS });

        e->findings = findings_parse("/a is full; /b is full");
        findings_date(e->findings, NOON, /* known= */ NULL);
        assert_report(e, "web1 has a problem. The newest of 2 findings: /a is full\n\n"
                         "  /a is full (since 12:00)\n"
                         "  /b is full (since 12:00)\n\n"
                         "To see what fills a disk, run on the server: du -xhd2 PATH | sort -h\n"
                         "To stop watching a unit or disk, list it in the server's "
                         "/etc/quptime-beat/ignore\n");
        assert_titles(e, (WhyStyle){ .for_people = true }, "FINDINGS\nNOTIFICATIONS\n");
        assert_titles(e, (WhyStyle){}, "FINDINGS\nRULE\nVOTES\nROUNDS\nNOTIFICATIONS\n");
}

static void test_silent_server(void) {
        _cleanup_(explanation_freep) Explanation *e =
                        failed_beat("server", (Reason){ REASON_SERVER_LATE, .text = "no beat" });

        e->findings = findings_parse("/a is full");
        assert_report(e, "web1 is not reporting, and may be off. Its last report was at 1970-01-01 12:00:00 "
                         "UTC (no beat)\n\n  "
                         "/a is full\n");
        assert_titles(e, (WhyStyle){ .for_people = true }, "FINDINGS OF THE LAST REPORT\nNOTIFICATIONS\n");
}

static void test_late_server(void) {
        _cleanup_(explanation_freep) Explanation *e =
                        failed_beat("server", (Reason){ REASON_SERVER_FINDINGS });
        g_autofree char *cause = NULL;

        e->late_since = NOON + 55 * USEC_PER_MINUTE;
        e->findings = findings_parse("/a is full");
        cause = why_cause(e, NOON + USEC_PER_HOUR, /* for_people= */ true);
        g_assert_cmpstr(cause, ==,
                        "web1 is late: its report was due 5m ago. Its last report (12:00) said: /a is full");
}

static void test_job(void) {
        _cleanup_(explanation_freep) Explanation *e =
                        failed_beat("job", (Reason){ REASON_JOB_FAILED, .text = "no space", .status = 3 });

        assert_report(e, "web1 has been down for 1h: no space\n\n");
        e->beat_output = g_strdup("no space\nsent 9 bytes");
        assert_report(e, "web1 has been down for 1h: the job failed: exit status 3\n\n  no space\n  sent 9 "
                         "bytes\n");
        assert_titles(e, (WhyStyle){ .for_people = true }, "OUTPUT OF THE LAST RUN\nNOTIFICATIONS\n");
}

static void test_only_a_pipe_says_reminder(void) {
        _cleanup_(explanation_freep) Explanation *e = failed_beat("job", (Reason){ REASON_JOB_FAILED });

        e->deliveries = object_list_new(&delivery_report_type);
        g_ptr_array_add(e->deliveries, delivery_report_copy(&(DeliveryReport){
                                                       .event = "REMINDER", .result = "delivered" }));
        e->withheld = object_list_new(&withheld_type);
        g_ptr_array_add(e->withheld, withheld_copy(&(Withheld){ "ops", "REMINDER", "newer" }));
        for (int for_people = 0; for_people <= 1; for_people++) {
                g_autoptr(GPtrArray) lines = why_lines(e, &(WhyStyle){ .for_people = for_people });
                unsigned n = 0;

                FOREACH (const Line, line, lines)
                        for (unsigned i = 0; i < line->spans->len; i++)
                                n += g_str_has_prefix(g_array_index(line->spans, Span, i).text,
                                                for_people ? "STILL DOWN" : "REMINDER");
                g_assert_cmpuint(n, ==, 2);
        }
}

int main(int argc, char *argv[]) {
        g_setenv("TZ", "UTC", /* overwrite= */ TRUE);
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/why/probes/aligned", test_newest_probes_share_a_column);
        g_test_add_func("/why/probes/narrow", test_narrow_terminals_lose_the_oldest);
        g_test_add_func("/why/escalation", test_only_a_pipe_keeps_the_key_ladder);
        g_test_add_func("/why/unstable", test_time_unstable_stops_with_the_failures);
        g_test_add_func("/display/why/missing-nodes", test_missing_nodes_are_named);
        g_test_add_func("/why/server", test_server);
        g_test_add_func("/why/silent-server", test_silent_server);
        g_test_add_func("/why/job", test_job);
        g_test_add_func("/why/late-server", test_late_server);
        g_test_add_func("/why/reminder", test_only_a_pipe_says_reminder);
        return g_test_run();
}
