/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "../../time-zones.h"
#include "core/core.h"

#include <string.h>

#include "../fixture.h"
#include "base/output-text.h"
#include "model/reason.h"
#include "wire/codec.h"

/* Three cores in virtual time, each with a wall clock of its own, and the check "job". */

#define SEC USEC_PER_SEC
#define FRIDAY_NOON (UINT64_C(1798200000) * SEC) /* 2026-12-25T12:00:00Z */
#define YEAR ((int64_t) (365 * USEC_PER_DAY))
#define EVERY "\"every\":\"100s\",\"grace\":\"20s\""

typedef struct Node {
        const char *id;
        Core *core;
        int64_t skew;
        bool is_cut_off;
} Node;

static Node nodes[3];
static usec_t now;
static unsigned n_answers[_CHANGE_OUTCOME_MAX], n_changes;

static Instant instant(const Node *node) {
        return (Instant){ now + 1000 * SEC, FRIDAY_NOON + now + (usec_t) node->skew };
}

static void carry_out(Node *node, const CoreEffect *e) {
        g_assert_cmpint(e->kind, !=, CORE_PROBE);
        if (e->kind == CORE_WRITE)
                core_written(node->core, instant(node), e->number, 0);
        if (e->kind == CORE_ANSWER)
                n_answers[e->answer->outcome]++;
        for (Node *to = nodes; e->kind == CORE_SEND && to < nodes + 3; to++)
                if (strcmp(to->id, e->send.node) == 0 && !to->is_cut_off && !node->is_cut_off)
                        g_assert_cmpint(core_receive(to->core, instant(to), node->id, e->send.method,
                                                        e->send.params, strlen(e->send.params), NULL),
                                        ==, 0);
}

static void play(usec_t lasts) {
        for (usec_t end = now + lasts, next; now < end; now = MAX(now, next)) {
                next = end;
                for (Node *node = nodes; node < nodes + 3; node++) {
                        if (core_deadline(node->core) <= instant(node).boottime)
                                core_tick(node->core, instant(node));
                        for (CoreEffect *e; (e = core_next(node->core, instant(node))); next = now) {
                                carry_out(node, e);
                                (void) core_effect_free(e);
                        }
                        next = MIN(next, usec_sub(core_deadline(node->core), 1000 * SEC));
                }
        }
}

static void start_all(Value *value) {
        const Durable durable = { .term = 1,
                .vote = (char *) "",
                .accepted_term = 1,
                .accepted_seq = 1,
                .accepted = value,
                .committed_term = 1,
                .committed_seq = 1,
                .committed = value };

        for (Node *node = nodes; node < nodes + 3; node++) {
                node->core = core_new(&(CoreSetup){ .node_id = node->id,
                                                      .seed = g_str_hash(node->id),
                                                      .incarnation = 1,
                                                      .durable = &durable },
                                instant(node));
                for (Node *other = nodes; other < nodes + 3; other++) {
                        if (other != node && !other->is_cut_off)
                                core_connected(node->core, instant(node), other->id, LEVEL_OWN);
                }
        }
        play(10 * SEC);
}

static void finish(void) {
        for (Node *node = nodes; node < nodes + 3; node++) {
                node->core = core_free(node->core);
        }
}

static void restart_after(usec_t pause) {
        _cleanup_(value_unrefp) Value *value = value_ref((Value *) core_value(nodes[0].core));

        finish();
        now += pause;
        start_all(value);
}

static void submit(Node *node, ChangeKind kind, const char *body) {
        Change *change = change_copy(&(Change){ .kind = kind,
                        .object_kind = (char *) "check",
                        .target = (char *) "job",
                        .body = (char *) body });

        change->id = g_strdup_printf("change-%u", ++n_changes);
        core_submit(node->core, instant(node), change, instant(node).boottime + 10 * SEC);
}

static void begin(const char *fields) {
        _cleanup_(value_unrefp) Value *value = fixture_value(3, 0, 0);
        g_autofree char *check =
                        g_strdup_printf("{\"id\":\"job\",\"name\":\"job\",\"type\":\"beat\",%s}", fields);

        memcpy(nodes, (Node[]){ { "node-0" }, { "node-1" }, { "node-2" } }, sizeof(nodes));
        now = 0;
        start_all(value);
        submit(nodes, CHANGE_ADD, check);
        play(SEC);
        memset(n_answers, 0, sizeof(n_answers));
}

typedef enum Event { START, SUCCESS, FAILURE } Event;

static void report_run(unsigned i, Event event, const char *run) {
        Beat beat = { .check_id = (char *) "job", .failed = event == FAILURE };
        g_autofree char *body = NULL;

        *(event == START ? &beat.run : &beat.ended_run) = (char *) run;
        *(event == START ? &beat.started_at : &beat.at) = instant(nodes + i).realtime;
        body = codec_encode_text(&beat_type, &beat);
        submit(nodes + i, CHANGE_BEAT, body);
}

static void report(unsigned i, Event event) {
        report_run(i, event, /* run= */ NULL);
}

static const Beat *committed(void) {
        return value_object(core_value(nodes[1].core), RECORD_BEAT, "job");
}

static const CheckStatus *status(void) {
        static const CheckStatus unknown;

        return value_object(core_value(nodes[1].core), RECORD_STATUS, "job") ?: &unknown;
}

#define assert_after(seconds, expected)                                                                     \
        do {                                                                                                \
                play(SEC *(seconds));                                                                       \
                g_assert_cmpint(status()->state, ==, expected);                                             \
        } while (false)

static void test_every(void) {
        begin(EVERY);
        assert_after(118, CHECK_UNKNOWN);
        assert_after(20, CHECK_DOWN);
        g_assert_cmpstr(status()->detail, ==, "no beat within 2m0s");
        report(2, START);
        assert_after(30, CHECK_DOWN);
        report(2, SUCCESS);
        assert_after(5, CHECK_UP);
        g_assert_cmpuint(committed()->duration, ==, 30 * SEC);
        report(1, FAILURE);
        assert_after(5, CHECK_DOWN);
        g_assert_cmpuint(committed()->duration, ==, 0);
        g_assert_cmpuint(n_answers[CHANGE_DONE], ==, 3);
        g_assert_cmpuint(value_meta(core_value(nodes[0].core))->version, ==, 2);
        finish();
}

static void test_late_at_the_deadline(void) {
        begin(EVERY ",\"max_runtime\":\"40s\",\"interval\":\"24h\"");
        report(1, SUCCESS);
        assert_after(119, CHECK_UP);
        assert_after(7, CHECK_DOWN);
        report(1, SUCCESS);
        assert_after(10, CHECK_UP);
        report(1, START);
        assert_after(39, CHECK_UP);
        assert_after(7, CHECK_DOWN);
        finish();
}

/* pause: 0 merges the reports on their node */
static void fail_briefly(usec_t pause) {
        const uint64_t transitions = status()->transitions;

        report(1, SUCCESS);
        play(pause + USEC_PER_MSEC);
        report(1, FAILURE);
        play(pause + USEC_PER_MSEC);
        report(1, SUCCESS);
        play(pause + USEC_PER_MSEC);
        report(1, SUCCESS);
        assert_after(20, CHECK_UP);
        g_assert_cmpuint(status()->transitions, ==, transitions + 2);
}

static void test_brief_failure(void) {
        begin("\"every\":\"1d\",\"interval\":\"1h\"");
        report(1, SUCCESS);
        assert_after(10, CHECK_UP);
        fail_briefly(0);
        fail_briefly(SEC);
        restart_after(0);
        assert_after(60, CHECK_UP);
        finish();
}

static void report_exit(uint64_t exit_status, const char *message) {
        const Beat beat = { .check_id = (char *) "job",
                .at = instant(nodes + 1).realtime,
                .failed = true,
                .exit_status = exit_status,
                .message = (char *) message };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        submit(nodes + 1, CHANGE_BEAT, body);
}

static void test_exit_status_and_output(void) {
        const Reason *reason;

        begin(EVERY);
        report_exit(137, "dumping; --table orders");
        assert_after(10, CHECK_DOWN);
        g_assert_cmpstr(status()->detail, ==, "the job failed: exit status 137: dumping; --table orders");
        reason = reasons_find(status()->reasons, REASON_JOB_FAILED);
        g_assert_cmpint(reason->status, ==, 137);
        g_assert_cmpstr(reason->quote, ==, "dumping; --table orders");

        report(1, SUCCESS);
        assert_after(10, CHECK_UP);
        g_assert_null(status()->reasons);
        report_exit(3, "exit status 3");
        assert_after(10, CHECK_DOWN);
        g_assert_cmpstr(status()->detail, ==, "the job failed: exit status 3");

        report(1, SUCCESS);
        assert_after(10, CHECK_UP);
        report_exit(2, "brief");
        play(USEC_PER_MSEC);
        report(1, SUCCESS);
        while (status()->state != CHECK_DOWN && now < 60 * SEC)
                play(SEC / 10);
        g_assert_cmpstr(status()->detail, ==, "the job failed: exit status 2: brief");
        finish();
}

static void test_long_output_keeps_the_exit_status(void) {
        g_autofree char *log = g_strnfill(BEAT_MESSAGE_MAX_BYTES, 'x');
        g_autofree char *text = beat_failure_text(&(Beat){ .exit_status = 137, .message = log });

        g_assert_true(g_str_has_prefix(text, "exit status 137: …x"));
        g_assert_cmpuint(strlen(text), ==, BEAT_REASON_MAX_BYTES);
}

static void test_still_running(void) {
        begin(EVERY);
        report(1, SUCCESS);
        assert_after(90, CHECK_UP);
        report(1, START);
        assert_after(70, CHECK_DOWN);
        g_assert_cmpstr(status()->detail, ==,
                        "no beat within 2m0s; the job has started, but has not finished");
        finish();
}

static void test_overlapping_runs(void) {
        begin("\"every\":\"1d\",\"max_runtime\":\"60s\",\"interval\":\"5s\"");
        report_run(1, START, "a");
        play(USEC_PER_MSEC);
        report_run(1, START, "b");
        play(USEC_PER_MSEC);
        report_run(1, SUCCESS, "a");
        assert_after(50, CHECK_UP);
        assert_after(30, CHECK_DOWN);
        report_run(2, SUCCESS, "b");
        assert_after(10, CHECK_UP);
        finish();
}

static void test_end_of_message(void) {
        static const char *const cases[][3] = {
                { "abc\n", "abc", "abc" },
                { "one\ntwo error\n", "one two ", "…error" },
                { "aäääää", "aäää", "…ää" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *success = beat_message(cases[i][0], /* failed= */ false, 8);
                g_autofree char *failure = beat_message(cases[i][0], /* failed= */ true, 8);

                g_assert_cmpstr(success, ==, cases[i][1]);
                g_assert_cmpstr(failure, ==, cases[i][2]);
        }
}

#define assert_output(bytes, expected)                                                                      \
        do {                                                                                                \
                g_autofree char *text = output_text_decode(bytes, sizeof(bytes) - 1);                       \
                g_assert_cmpstr(text, ==, expected);                                                        \
        } while (false)

static void test_output(void) {
        g_autofree char *message = beat_message("\033[1;31mERROR\033[0m \033[31mlocked\033[0m\n", true, 12);

        g_assert_cmpstr(message, ==, "ERROR locked");
        assert_output("\033[38:5:1ma\033(B\033[m\033[?25lb\033[", "ab");
        assert_output("\033]8;;http://example.org\033\\a\033]8;;\ab\033]0;title\nc\033", "ab\nc");
        assert_output("Gr\xf6\xdf"
                      "e \x80, Größe",
                        "Gr\uFFFD\uFFFDe \uFFFD, Größe");
        assert_output("\xef\xbb\xbfok", "ok");
        assert_output("\xff\xfeo\0k\0", "\uFFFD\uFFFDo\uFFFDk\uFFFD"); /* UTF-16 */
        assert_output("a\0bc", "a\xef\xbf\xbd"
                               "bc");
        assert_output("", "");
}

static void test_schedule(void) {
        begin("\"schedule\":\"Mon..Fri 13:01 Europe/Berlin\",\"grace\":\"1m\"");
        play(58 * SEC - now); /* two seconds early */
        report(1, SUCCESS);
        assert_after(90, CHECK_UP);
        restart_after(3 * USEC_PER_DAY - now);
        assert_after(105, CHECK_UP);
        assert_after(25, CHECK_DOWN);
        g_assert_cmpstr(status()->detail, ==, "no beat for the run of Mon 2026-12-28 13:01:00 CET");
        finish();
}

static void test_early_beat(void) {
        static const struct {
                const char *fields;
                unsigned early; /* seconds before 12:20 */
                bool counts;
        } cases[] = {
                { "\"schedule\":\"20 12 * * * UTC\",\"grace\":\"2m\"", 60, true },
                { "\"schedule\":\"20 12 * * * UTC\",\"grace\":\"2m\"", 130, false },
                { "\"schedule\":\"12:20 UTC\",\"grace\":\"6m\"", 290, true },
                { "\"schedule\":\"12:20 UTC\",\"grace\":\"6m\"", 310, false },
                { "\"schedule\":\"12:14,20 UTC\",\"grace\":\"6m\"", 80, true },
                { "\"schedule\":\"12:14,20 UTC\",\"grace\":\"6m\"", 100, false }, /* late for 12:14 */
        };
        const usec_t run = FRIDAY_NOON + 20 * USEC_PER_MINUTE;

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *json = g_strdup_printf("{\"type\":\"beat\",%s}", cases[i].fields);
                _cleanup_(calendar_freep) Calendar *calendar = NULL;
                _cleanup_(check_freep) Check *check = NULL;
                const usec_t at = run - cases[i].early * SEC;

                g_assert_cmpint(codec_decode(&check_type, json, strlen(json), (void **) &check, NULL), ==,
                                0);
                calendar = beat_calendar_new(check);
                g_assert_cmpint(beat_expected_after(check, calendar, &(Beat){ .number = 1 }, at) > run, ==,
                                cases[i].counts);
                /* adding the check is no beat */
                g_assert_cmpuint(beat_expected_after(check, calendar, &(Beat){}, at), ==, run);
        }

        begin("\"schedule\":\"1 12 * * * UTC\",\"grace\":\"1m\"");
        report(1, SUCCESS);
        assert_after(180, CHECK_UP);
        finish();
}

static void test_max_runtime(void) {
        begin("\"every\":\"1d\",\"max_runtime\":\"60s\",\"interval\":\"5s\"");
        nodes[2].skew = -YEAR;
        report(2, START);
        assert_after(58, CHECK_UNKNOWN);
        assert_after(15, CHECK_DOWN);
        g_assert_cmpstr(status()->detail, ==, "no beat within 1m0s after the start");
        report(2, START);
        assert_after(20, CHECK_DOWN);
        report(1, SUCCESS);
        assert_after(80, CHECK_UP);

        report(1, START);
        assert_after(50, CHECK_UP);
        report(1, START);
        assert_after(30, CHECK_UP);
        restart_after(0);
        assert_after(90, CHECK_UP); /* the end of that run may be lost, but only one absence excuses */
        report(1, START);
        assert_after(30, CHECK_UP);
        restart_after(0);
        assert_after(15, CHECK_UP);
        assert_after(20, CHECK_DOWN);
        finish();
}

static void test_restart(void) {
        begin(EVERY);
        report(1, SUCCESS);
        assert_after(5, CHECK_UP);
        restart_after(60 * SEC);
        assert_after(40, CHECK_UP);
        assert_after(25, CHECK_DOWN);
        finish();
}

static void test_wrong_clock(void) {
        for (unsigned i = 0; i < 4; i++) { /* ahead and behind, of the master and of a follower */
                begin(EVERY);
                nodes[i / 2].skew = i % 2 ? YEAR : -YEAR;
                report(i / 2, SUCCESS);
                assert_after(118, CHECK_UP);
                assert_after(30, CHECK_DOWN);
                report(2, SUCCESS);
                assert_after(5, CHECK_UP);
                finish();
        }
}

static void test_future_beat_expires_after_restart(void) {
        begin(EVERY);
        nodes[2].skew = YEAR;
        report(2, SUCCESS);
        assert_after(5, CHECK_UP);
        restart_after(0);
        assert_after(140, CHECK_DOWN);
        finish();
}

static void test_without_quorum(void) {
        begin(EVERY);
        report(2, SUCCESS);
        assert_after(5, CHECK_UP);
        nodes[0].is_cut_off = nodes[1].is_cut_off = true;
        play(90 * SEC);
        report(2, START);
        play(5 * SEC);
        report(2, SUCCESS);
        play(60 * SEC);
        g_assert_cmpuint(n_answers[CHANGE_UNKNOWN_OUTCOME], ==, 2);

        nodes[1].is_cut_off = false;
        assert_after(55, CHECK_UP);
        g_assert_cmpuint(status()->transitions, ==, 1);
        g_assert_cmpuint(committed()->duration, ==, 5 * SEC);
        assert_after(40, CHECK_DOWN); /* the beat has kept its time */
        finish();
}

static void test_delayed_beat_is_outdated(void) {
        begin(EVERY);
        nodes[2].is_cut_off = true;
        report(2, FAILURE);
        play(20 * SEC);
        report(1, SUCCESS);
        assert_after(5, CHECK_UP);
        nodes[2].is_cut_off = false;
        assert_after(30, CHECK_UP);
        g_assert_cmpuint(committed()->number, ==, 1);
        finish();
}

static void test_flood(void) {
        begin(EVERY);
        for (unsigned i = 0; i < 1000; i++) {
                report(1, SUCCESS);
                play(10 * USEC_PER_MSEC);
        }
        play(2 * SEC);
        g_assert_cmpuint(committed()->number, <=, 11);
        g_assert_cmpuint(n_answers[CHANGE_REFUSED], >, 0);
        g_assert_cmpuint(n_answers[CHANGE_DONE] + n_answers[CHANGE_REFUSED], ==, 1000);
        finish();
}

static void test_disabled_and_removed(void) {
        begin(EVERY);
        submit(nodes, CHANGE_EDIT, "{\"disabled\":true}");
        report(1, FAILURE);
        play(130 * SEC);
        g_assert_cmpuint(n_answers[CHANGE_DONE], ==, 2);
        submit(nodes, CHANGE_EDIT, "{\"disabled\":false}");
        assert_after(60, CHECK_UNKNOWN);

        report(1, SUCCESS);
        submit(nodes, CHANGE_REMOVE, NULL);
        play(5 * SEC);
        g_assert_cmpuint(n_answers[CHANGE_NOT_FOUND], ==, 1);
        g_assert_null(committed());
        finish();
}

static void test_corrected(void) {
        static const char *const edits[] = { "{\"every\":\"1h\"}", "{\"grace\":\"1h\"}",
                "{\"every\":\"0s\",\"schedule\":\"13:00 UTC\"}" };

        for (size_t i = 0; i < G_N_ELEMENTS(edits); i++) {
                begin(EVERY);
                assert_after(160, CHECK_DOWN);
                submit(nodes, CHANGE_EDIT, "{\"grace\":\"21s\"}"); /* still overdue */
                assert_after(1, CHECK_DOWN);
                g_assert_cmpuint(status()->transitions, ==, 1);
                submit(nodes, CHANGE_EDIT, edits[i]);
                assert_after(60, CHECK_UNKNOWN);
                report(1, FAILURE);
                assert_after(10, CHECK_DOWN);
                submit(nodes, CHANGE_EDIT, "{\"grace\":\"2h\"}"); /* excuses no failure */
                assert_after(1, CHECK_DOWN);
                finish();
        }
}

static void test_default_grace(void) {
        static const struct {
                const char *schedule;
                usec_t every, minutes;
        } cases[] = {
                { NULL, USEC_PER_MINUTE, 5 },
                { NULL, USEC_PER_HOUR, 5 },
                { NULL, USEC_PER_DAY, 120 },
                { NULL, 30 * USEC_PER_DAY, 1440 },
                { "*:*:*", 0, 5 },
                { "30 2 * * * Europe/Berlin", 0, 120 },
                { "Mon..Fri 02:00 UTC", 0, 120 },
                { "Sun 02:00 America/New_York", 0, 840 },
                { "0 1,22 * * * UTC", 0, 15 },
                { "Mon,Wed 01,22:00 UTC", 0, 105 },
                { "Mon,Sun 01,22:00 UTC", 0, 15 },
                { "0 0 1,28 * * UTC", 0, 120 }, /* in February */
                { "0 0 1 * mon UTC", 0, 120 },  /* the first of the month, or a Monday */
                { "2031-*-1,4 00:00 UTC", 0, 360 },
                { "monthly UTC", 0, 1440 },
                { "2031-03-01 02:00 UTC", 0, 1440 },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Check check = { .schedule = (char *) cases[i].schedule, .every = cases[i].every };

                g_assert_cmpuint(beat_grace(&check), ==, cases[i].minutes * USEC_PER_MINUTE);
        }
}

static void report_with_delay(usec_t start_delay) {
        const Beat beat = { .check_id = (char *) "job",
                .at = instant(nodes + 1).realtime,
                .start_delay = start_delay,
                .states_start_delay = true };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        submit(nodes + 1, CHANGE_BEAT, body);
}

/* Like man-db.timer, which may start half a period late, but with minutes for its hours. */
static void test_start_delay(void) {
        begin("\"schedule\":\"*:0/20\"");
        report(1, SUCCESS);
        assert_after(26 * 60, CHECK_DOWN); /* a run at 12:30 comes too late */
        report_with_delay(10 * USEC_PER_MINUTE);
        assert_after(28 * 60, CHECK_UP); /* 12:54 */
        report(1, SUCCESS);              /* a beat by hand keeps the delay */
        assert_after(5, CHECK_UP);
        restart_after(0);
        assert_after(20 * 60, CHECK_UP);
        assert_after(60, CHECK_DOWN); /* the run of 13:00 is missing at 13:15 */
        finish();
}

static void test_start_delay_outlasts_a_pause(void) {
        begin(EVERY);
        report_with_delay(100 * SEC);
        assert_after(5, CHECK_UP);
        submit(nodes, CHANGE_EDIT, "{\"disabled\":true}");
        play(300 * SEC);
        g_assert_cmpint(status()->state, !=, CHECK_DOWN);
        submit(nodes, CHANGE_EDIT, "{\"disabled\":false}");
        play(215 * SEC);
        g_assert_cmpint(status()->state, !=, CHECK_DOWN);
        assert_after(20, CHECK_DOWN);
        g_assert_cmpstr(status()->detail, ==, "no beat within 3m40s");

        report_with_delay(0); /* the job has moved to cron */
        assert_after(115, CHECK_UP);
        assert_after(20, CHECK_DOWN);
        report_with_delay(365 * USEC_PER_DAY);
        assert_after(5, CHECK_UP);
        g_assert_cmpuint(committed()->start_delay, ==, BEAT_START_DELAY_MAX_USEC);
        finish();
}

static void test_new_times_forget_the_start_delay(void) {
        begin(EVERY);
        report_with_delay(USEC_PER_HOUR);
        assert_after(5, CHECK_UP);
        submit(nodes, CHANGE_EDIT, "{\"description\":\"nightly\"}");
        assert_after(200, CHECK_UP);
        report(1, SUCCESS);
        submit(nodes, CHANGE_EDIT, "{\"grace\":\"30s\"}");
        assert_after(125, CHECK_UP);
        assert_after(20, CHECK_DOWN);
        finish();
}

static void test_only_a_beat_ends_an_outage(void) {
        static const char *const edits[] = { "{\"grace\":\"1h\"}", "{\"every\":\"1d\",\"grace\":\"0s\"}",
                "{\"every\":\"0s\",\"schedule\":\"13:00 UTC\"}" };

        for (size_t i = 0; i < G_N_ELEMENTS(edits); i++) {
                begin("\"every\":\"1h\"");
                report(1, SUCCESS);
                assert_after(5, CHECK_UP);
                submit(nodes, CHANGE_EDIT, "{" EVERY "}");
                assert_after(160, CHECK_DOWN);
                submit(nodes, CHANGE_EDIT, edits[i]);
                assert_after(120, CHECK_DOWN);
                report(1, START);
                assert_after(10, CHECK_DOWN);
                restart_after(0);
                assert_after(120, CHECK_DOWN);
                g_assert_cmpuint(status()->transitions, ==, 2);
                nodes[1].skew = -30 * (int64_t) SEC;
                report(1, SUCCESS);
                assert_after(10, CHECK_UP);
                finish();
        }
}

static void test_longer_max_runtime(void) {
        begin("\"every\":\"1d\",\"max_runtime\":\"60s\"");
        report(1, SUCCESS);
        assert_after(5, CHECK_UP);
        report(1, START);
        assert_after(80, CHECK_DOWN);
        submit(nodes, CHANGE_EDIT, "{\"max_runtime\":\"1h\"}");
        assert_after(120, CHECK_DOWN);
        report(1, SUCCESS);
        assert_after(10, CHECK_UP);
        finish();
}

static void test_lies(void) {
        begin(EVERY);
        submit(nodes + 2, CHANGE_BEAT, "[");
        submit(nodes + 2, CHANGE_BEAT,
                        "{\"check_id\":\"job\",\"at\":9223372036854775807,\"started_at\":1,\"message\":"
                        "\"a\\u001b[2J\"}");
        assert_after(5, CHECK_UP);
        g_assert_cmpuint(n_answers[CHANGE_INVALID], ==, 1);
        g_assert_null(strchr(committed()->message, '\033'));
        g_assert_cmpuint(committed()->duration, ==, 0);
        assert_after(135, CHECK_DOWN);
        finish();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/core/beats/every", test_every);
        g_test_add_func("/core/beats/late-at-the-deadline", test_late_at_the_deadline);
        g_test_add_func("/core/beats/exit-status-and-output", test_exit_status_and_output);
        g_test_add_func("/core/beats/long-output-keeps-the-exit-status",
                        test_long_output_keeps_the_exit_status);
        g_test_add_func("/core/beats/schedule", test_schedule);
        g_test_add_func("/core/beats/early-beat", test_early_beat);
        g_test_add_func("/core/beats/max-runtime", test_max_runtime);
        g_test_add_func("/core/beats/restart", test_restart);
        g_test_add_func("/core/beats/wrong-clock", test_wrong_clock);
        g_test_add_func("/core/beats/future-beat-expires-after-restart",
                        test_future_beat_expires_after_restart);
        g_test_add_func("/core/beats/without-quorum", test_without_quorum);
        g_test_add_func("/core/beats/delayed-beat-is-outdated", test_delayed_beat_is_outdated);
        g_test_add_func("/core/beats/flood", test_flood);
        g_test_add_func("/core/beats/disabled-and-removed", test_disabled_and_removed);
        g_test_add_func("/core/beats/corrected", test_corrected);
        g_test_add_func("/core/beats/default-grace", test_default_grace);
        g_test_add_func("/core/beats/start-delay", test_start_delay);
        g_test_add_func("/core/beats/new-times-forget-the-start-delay",
                        test_new_times_forget_the_start_delay);
        g_test_add_func("/core/beats/start-delay-outlasts-a-pause", test_start_delay_outlasts_a_pause);
        g_test_add_func("/core/beats/only-a-beat-ends-an-outage", test_only_a_beat_ends_an_outage);
        g_test_add_func("/core/beats/longer-max-runtime", test_longer_max_runtime);
        g_test_add_func("/core/beats/lies", test_lies);
        g_test_add_func("/beats/brief-failure", test_brief_failure);
        g_test_add_func("/beats/still-running", test_still_running);
        g_test_add_func("/beats/overlapping-runs", test_overlapping_runs);
        g_test_add_func("/beats/end-of-message", test_end_of_message);
        g_test_add_func("/beats/output", test_output);
        return g_test_run();
}
