/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The mark "unstable" in the history of a whole cluster, with the default times.
 * tests/unit/history/test-replay.c has missing entries and older masters. */

#include <string.h>

#include "archives.h"

#define HOUR USEC_PER_HOUR
#define UNTIL_MARKED (30 * MINUTE)
#define UNTIL_STABLE (70 * MINUTE)

typedef enum Targets { TARGETS_WORK, TARGETS_FLAKY, TARGETS_DEAD } Targets;
static Targets targets;
static GRand *dice;
static char *web; /* its ID, which outlives the check */

static bool probe(Host *host, const CoreEffect *effect) {
        Observation *observation;

        if (effect->kind != CORE_PROBE)
                return archives_intercept(host, effect);
        observation = observation_new();
        observation->is_public = true;
        observation->address = g_strdup(((const Check *) effect->probe.check->object)->target);
        if (targets == TARGETS_DEAD || (targets != TARGETS_WORK && g_rand_int_range(dice, 0, 4) == 0)) {
                observation->result = OBSERVATION_FAILED;
                observation->detail = g_strdup("failed");
        }
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void add_check(const char *name) {
        g_autofree char *json = g_strdup_printf("{'name':'%s','type':'tcp','target':'%s:80'}", name, name);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, json));
}

static void begin(unsigned n) {
        targets = TARGETS_WORK;
        dice = g_rand_new_with_seed(1);
        archives_begin();
        cluster_options.intercept = probe;
        cluster_begin(n);
        add_check("web");
        web = g_strdup(value_check(cluster_value(), "web")->id);
        cluster_play(MINUTE);
}

static void end(void) {
        cluster_end();
        archives_end();
        g_rand_free(dice);
        g_free(web);
}

static const CheckStatus *status(void) {
        return value_object(cluster_value(), RECORD_STATUS, web);
}

/* Returns the second of the first counted drop. */
static int64_t begin_unstable(unsigned n) {
        begin(n);
        targets = TARGETS_FLAKY;
        cluster_play(UNTIL_MARKED);
        g_assert_cmpint(status()->instability, ==, INSTABILITY_FAILING);
        return (int64_t) (status()->unstable_since / SEC);
}

/* Returns the second of the last failed probe. */
static int64_t repair(void) {
        const usec_t deadline = cluster.now + UNTIL_STABLE;
        const uint64_t repaired = cluster_second();

        targets = TARGETS_WORK;
        while (status()->instability != INSTABILITY_NONE && cluster.now < deadline)
                cluster_play(SEC);
        g_assert_cmpint(status()->instability, ==, INSTABILITY_NONE);
        g_assert_cmpuint(status()->unstable_until / SEC, <=, repaired);
        cluster_play(2 * MINUTE);
        return (int64_t) (status()->unstable_until / SEC);
}

/* What the file of one host says about "web". */
typedef struct Reading {
        unsigned n_periods;
        Interval time; /* of the last one */
        bool unobserved;
        bool has_cause;
        unsigned n_notified;
        int64_t unstable; /* the seconds of a report */
        Seconds seconds;
} Reading;

static Reading read_on(unsigned host) {
        const History *history = host_history(host);
        _cleanup_(check_past_freep) CheckPast *past = history_file_past(archives[host].file, history, web);
        g_autoptr(GArray) segments = timeline_segments(
                        past->timeline, (int64_t) history->since, (int64_t) history->until);
        Reading reading = {
                .n_periods = past->marks->len,
                .unstable = (int64_t) past_marks_seconds(past->marks, segments),
                .seconds = figures_of(segments).seconds,
        };

        FOREACH (const PastMark, mark, past->marks) {
                reading.time = mark->time;
                reading.unobserved = mark->unobserved;
                reading.has_cause = g_strcmp0(mark->cause, "failed") == 0;
                reading.n_notified = mark->notified ? g_strv_length(mark->notified) : 0;
        }
        return reading;
}

static void assert_one_period(const Reading *reading, int64_t start, int64_t end) {
        g_assert_cmpuint(reading->n_periods, ==, 1);
        g_assert_cmpint(reading->time.start, ==, start);
        g_assert_cmpint(reading->time.end, ==, end);
}

static unsigned count_events_with_mark(unsigned host) {
        unsigned n = 0;

        for (GTreeNode *node = g_tree_node_first(archives[host].file); node; node = g_tree_node_next(node)) {
                const HistoryEntry *entry = ((const Record *) g_tree_node_value(node))->object;

                FOREACH (const HistoryEvent, event, entry->events)
                        n += event->unstable_since > 0;
        }
        return n;
}

static void test_episode(void) {
        const int64_t start = begin_unstable(3);
        const Reading open = read_on(0);
        const int64_t stable = repair();
        const Message *mail = cluster.mails->pdata[cluster.mails->len - 1];
        g_autofree char *words = g_strdup_printf("unstable for %d min", (int) (stable - start) / 60);

        assert_one_period(&open, start, TIME_OPEN);
        g_assert_cmpstr(mail->subject, ==, "STABLE web");
        assert_mail_says(cluster.mails->len - 1, words);
        for (unsigned i = 0; i < 3; i++) {
                const Reading reading = read_on(i);

                assert_one_period(&reading, start, stable);
                g_assert_false(reading.unobserved);
                g_assert_true(reading.has_cause);
                g_assert_cmpuint(reading.n_notified, ==, 1);
                g_assert_cmpint(reading.unstable, ==, stable - start);
                g_assert_cmpuint(reading.seconds.of[TIME_DOWN], ==, 0);
        }
        end();
}

static void test_waiting_does_not_count(void) {
        const int64_t start = begin_unstable(3);
        Reading reading;

        targets = TARGETS_WORK;
        cluster_play(8 * MINUTE);
        g_assert_cmpint(status()->instability, ==, INSTABILITY_SETTLING);
        reading = read_on(0);
        assert_one_period(&reading, start, (int64_t) (status()->unstable_until / SEC));
        g_assert_cmpint(reading.unstable, ==, reading.time.end - start);

        targets = TARGETS_FLAKY;
        cluster_play(10 * MINUTE);
        reading = read_on(0);
        g_assert_cmpuint(reading.n_periods, ==, 1);
        g_assert_cmpint(reading.unstable, >, (int64_t) cluster_second() - start - 8 * 60);
        end();
}

/* No master sees the mark settle, so only its end can date the last failure. */
static void test_repaired_without_a_master(void) {
        const int64_t start = begin_unstable(3);
        Reading reading;

        cluster.hosts[1].is_cut_off = cluster.hosts[2].is_cut_off = true;
        targets = TARGETS_WORK;
        cluster_play(UNTIL_STABLE);
        cluster.hosts[1].is_cut_off = cluster.hosts[2].is_cut_off = false;
        cluster_play(5 * MINUTE);
        g_assert_cmpint(status()->instability, ==, INSTABILITY_NONE);
        reading = read_on(0);
        assert_one_period(&reading, start, (int64_t) (status()->unstable_until / SEC));
        end();
}

static void test_only_time_up_counts(void) {
        const int64_t start = begin_unstable(3);
        Reading reading;
        int64_t stable;

        targets = TARGETS_DEAD;
        cluster_play(5 * MINUTE);
        targets = TARGETS_FLAKY;
        cluster_play(5 * MINUTE);
        assert_done(cluster_change(
                        CHANGE_ADD, "window", NULL, "{'name':'w','checks':['web'],'duration':'10m'}"));
        cluster_play(20 * MINUTE);
        stable = repair();

        reading = read_on(0);
        assert_one_period(&reading, start, stable);
        g_assert_cmpuint(reading.seconds.of[TIME_DOWN], >, 4 * 60);
        g_assert_cmpint(reading.unstable, ==,
                        stable - start -
                                        (int64_t) (reading.seconds.of[TIME_DOWN] +
                                                        reading.seconds.of[TIME_MAINTENANCE]));
        end();
}

static void test_failover_keeps_the_period(void) {
        const int64_t start = begin_unstable(3);
        const unsigned n_events = count_events_with_mark(1);
        Reading reading;

        host_stop(0);
        cluster_play(MINUTE);
        reading = read_on(1);
        assert_one_period(&reading, start, TIME_OPEN);
        g_assert_cmpuint(count_events_with_mark(1), ==, n_events);
        end();
}

static void test_edit_keeps_the_period(void) {
        const int64_t start = begin_unstable(3);
        Reading reading;

        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'name':'shop','tags':['x']}"));
        cluster_play(MINUTE);
        reading = read_on(0);
        assert_one_period(&reading, start, TIME_OPEN);
        g_assert_cmpint(reading.unstable, ==,
                        (int64_t) (host_history(0)->until - reading.seconds.of[TIME_DOWN]) - start);
        end();
}

/* A NULL edit removes the check. */
static void test_end_by_user(const void *edit) {
        const int64_t start = begin_unstable(3);
        const int64_t repaired = (int64_t) cluster_second();
        int64_t second;
        Reading reading;

        targets = TARGETS_WORK;
        cluster_play(2 * MINUTE);
        g_assert_cmpint(status()->instability, ==, INSTABILITY_FAILING);
        second = (int64_t) (status()->unstable_until / SEC);
        g_assert_cmpint(second, <=, repaired);
        assert_done(cluster_change(edit ? CHANGE_EDIT : CHANGE_REMOVE, "check", "web", edit));
        cluster_play(5 * MINUTE);
        reading = read_on(0);
        assert_one_period(&reading, start, second);
        g_assert_cmpint(reading.unobserved, ==, !edit || strstr(edit, "disabled"));
        end();
}

/* A rewind ends with a snapshot, which must list the mark. */
static void test_rewind(void) {
        const int64_t start = begin_unstable(1);
        uint64_t snapshot = host_history(0)->snapshot;
        Reading before, after;

        cluster.hosts[0].clock_error = (int64_t) (2 * HOUR);
        cluster_play(2 * MINUTE);
        cluster.hosts[0].clock_error = 0;
        cluster_play(2 * MINUTE);
        assert_done(cluster_change(CHANGE_HISTORY, NULL, NULL, "{'rewind':true}"));
        g_assert_cmpuint(host_history(0)->snapshot, >, snapshot);
        before = read_on(0);
        cluster_play(5 * MINUTE);
        after = read_on(0);
        assert_one_period(&after, start, TIME_OPEN);
        g_assert_cmpint(after.unstable, >, before.unstable);
        g_assert_cmpint(after.unstable - before.unstable, ==,
                        (int64_t) (after.seconds.of[TIME_UP] - before.seconds.of[TIME_UP]));
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/core/history-marks/episode", test_episode);
        g_test_add_func("/core/history-marks/waiting-does-not-count", test_waiting_does_not_count);
        g_test_add_func("/core/history-marks/repaired-without-a-master", test_repaired_without_a_master);
        g_test_add_func("/core/history-marks/only-time-up-counts", test_only_time_up_counts);
        g_test_add_func("/core/history-marks/failover-keeps-the-period", test_failover_keeps_the_period);
        g_test_add_func("/core/history-marks/edit-keeps-the-period", test_edit_keeps_the_period);
        g_test_add_data_func("/core/history-marks/disabled", "{'disabled':true}", test_end_by_user);
        g_test_add_data_func("/core/history-marks/turned-off", "{'unstable':'off'}", test_end_by_user);
        g_test_add_data_func("/core/history-marks/removed", NULL, test_end_by_user);
        g_test_add_func("/core/history-marks/rewind", test_rewind);
        return g_test_run();
}
