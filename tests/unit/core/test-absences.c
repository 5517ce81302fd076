/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A beat that was due while no node could take it: alerts/missed-beats.h. */

#include <string.h>

#include "cluster.h"
#include "model/beat.h"
#include "model/reason.h"
#include "wire/codec.h"

#define HOUR USEC_PER_HOUR
#define OFTEN "'every':'10m'"
#define DAILY "'every':'24h'"

static const Reason *uplink_fault; /* the reason of the probes; NULL: they pass */
static unsigned n_uplink_tests;

static bool probe(Host *host, const CoreEffect *effect) {
        Observation *observation;

        if (effect->kind == CORE_TEST_UPLINK) {
                n_uplink_tests++;
                core_uplink_tested(host->core, host_now(host), uplink_fault != NULL);
                return true;
        }
        if (effect->kind != CORE_PROBE)
                return false;
        observation = observation_new();
        observation->result = uplink_fault ? OBSERVATION_ABSTAINED : OBSERVATION_OK;
        observation_set_reason(observation, uplink_fault);
        observation->is_public = !uplink_fault;
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void submit(Beat beat) {
        g_autofree char *body = NULL;

        beat.check_id = (char *) "job";
        body = codec_encode_text(&beat_type, &beat);
        (void) cluster_change(CHANGE_BEAT, "", NULL, body);
}

static void report(void) {
        submit((Beat){ .at = cluster_now().realtime });
}

static void add_job(const char *times) {
        g_autofree char *check = g_strdup_printf("{'id':'job','name':'job','type':'beat',%s}", times);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, check));
}

/* It ends a minute after the job's first beat. */
static void begin(unsigned n_nodes, const char *times) {
        uplink_fault = NULL;
        cluster_options = (ClusterOptions){ .intercept = probe };
        cluster_begin(n_nodes);
        add_job(times);
        report();
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
}

static void switch_off(unsigned first, unsigned n, usec_t lasts) {
        for (unsigned i = first; i < first + n; i++)
                host_stop(i);
        cluster_play(lasts);
        for (unsigned i = first; i < first + n; i++)
                host_start(i);
}

static void reboot(usec_t lasts) {
        switch_off(0, 1, lasts);
}

static void pause_host(usec_t lasts) {
        Core *core = TAKE_PTR(cluster.hosts[0].core);

        cluster_play(lasts);
        cluster.hosts[0].core = core;
}

static void cut_power(usec_t lasts) {
        switch_off(0, 3, lasts);
}

static void lose_quorum(usec_t lasts) {
        switch_off(1, 2, lasts);
}

static void lose_uplink(usec_t lasts) {
        uplink_fault = &(Reason){ .kind = REASON_NO_INTERNET, .addition = ": timeout" };
        cluster_play(lasts);
        uplink_fault = NULL;
}

static void start_without_uplink(usec_t lasts) {
        reboot(SEC);
        lose_uplink(lasts);
}

static void add_website(void) {
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'web','type':'tcp','target':'example.org:443'}"));
        cluster_play(MINUTE);
}

static uint64_t n_transitions(void) {
        const CheckStatus *status = value_object(cluster_value(), RECORD_STATUS, "job");

        return status ? status->transitions : 0;
}

static void test_frequent_job(void) {
        static const struct {
                unsigned n_nodes;
                void (*be_absent)(usec_t lasts);
        } cases[] = { { 1, reboot }, { 1, pause_host }, { 1, lose_uplink }, { 1, start_without_uplink },
                { 3, cut_power }, { 3, lose_quorum } };

        for (size_t i = 0; i < 2 * G_N_ELEMENTS(cases); i++) {
                const bool is_dead = i % 2;

                g_test_message("case %zu", i);
                begin(cases[i / 2].n_nodes, OFTEN);
                add_website();
                cases[i / 2].be_absent(20 * MINUTE);
                cluster_play(2 * MINUTE); /* for the messages about the absence itself */
                assert_mails(12 * MINUTE, "");
                if (!is_dead)
                        report();
                cluster_play(4 * MINUTE);
                g_assert_cmpint(cluster_state("job"), ==, is_dead ? CHECK_DOWN : CHECK_UP);
                g_assert_cmpuint(n_transitions(), ==, 1 + is_dead);
                cluster_end();
        }
}

static void report_over_http(void) {
        submit((Beat){ .at = cluster_now().realtime, .over_http = true });
}

/* It ends a minute after a beat. */
static void begin_with_only_a_job(const char *times) {
        begin(1, times);
        core_set_takes_beats(cluster.hosts[0].core, host_now(&cluster.hosts[0]), true);
        report_over_http();
        cluster_play(MINUTE);
        n_uplink_tests = 0;
}

/* The uplink is back long before the grace time ends. */
static void test_only_jobs(void) {
        for (unsigned is_dead = 0; is_dead < 2; is_dead++) {
                begin_with_only_a_job(DAILY);
                cluster_play(24 * HOUR - 2 * MINUTE);
                g_assert_cmpuint(n_uplink_tests, ==, 0);
                lose_uplink(3 * MINUTE);
                assert_mails(23 * HOUR, "CANNOT PROBE job");
                assert_mail_says(0, "could not receive reports");
                if (!is_dead)
                        report_over_http();
                cluster_play(4 * HOUR);
                g_assert_cmpint(cluster_state("job"), ==, is_dead ? CHECK_DOWN : CHECK_UP);
                g_assert_cmpuint(n_transitions(), ==, 1 + is_dead);
                cluster_end();
        }
}

static void test_only_jobs_with_uplink(void) {
        begin_with_only_a_job(OFTEN);
        assert_mails(15 * MINUTE, "DOWN job");
        n_uplink_tests = 0;
        cluster_play(HOUR);
        g_assert_cmpuint(n_uplink_tests, ==, 0);
        cluster_end();
}

/* A resolver that stays broken looks like a dead uplink. */
static void test_only_jobs_without_resolver(void) {
        begin_with_only_a_job(OFTEN);
        uplink_fault = &(Reason){};
        assert_mails(30 * MINUTE, "CANNOT PROBE job");
        g_assert_cmpuint(n_uplink_tests, <=, 2 * 21 + 1);
        uplink_fault = NULL;
        cluster_play(17 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_hourly_job(void) {
        begin(1, "'every':'1h'");
        reboot(HOUR);
        assert_mails(59 * MINUTE, "");
        g_assert_nonnull(value_find(cluster_value(), RECORD_BLIND, "job"));
        report();
        cluster_play(HOUR);
        g_assert_cmpuint(cluster.mails->len, ==, 0);
        g_assert_null(value_find(cluster_value(), RECORD_BLIND, "job"));

        reboot(MINUTE); /* a beat has come since, so this excuses again */
        assert_mails(64 * MINUTE, "");
        assert_mails(5 * MINUTE, "DOWN job");
        cluster_end();
}

static void test_rare_job(void) {
        begin(1, DAILY);
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'boss','type':'smtp','default':true,'after':'15m','smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['boss@example.com']}"));
        reboot(25 * HOUR);
        assert_mails(23 * HOUR, "CANNOT PROBE job");
        assert_mail_says(0, "the last run is unknown: quptime could not receive reports from ");
        report();
        cluster_play(HOUR);
        g_assert_cmpuint(cluster.mails->len, ==, 2);
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[1])->subject, ==, "PROBED AGAIN job");
        g_assert_cmpuint(n_transitions(), ==, 1);
        cluster_end();
}

/* The job has never reported, and runs in 10 minutes. */
static void begin_with_schedule(void) {
        g_autoptr(GDateTime) run = NULL;
        g_autofree char *times = NULL;

        cluster_begin(1);
        run = g_date_time_new_from_unix_utc((gint64) ((cluster_now().realtime + 10 * MINUTE) / SEC));
        times = g_date_time_format(run, "'schedule':'%T UTC','grace':'1h'");
        add_job(times);
}

static void test_schedule(void) {
        begin_with_schedule();
        cluster_play(9 * MINUTE);
        reboot(2 * MINUTE);
        assert_mails(HOUR, "");
        assert_mails(23 * HOUR + 55 * MINUTE, "CANNOT PROBE job");
        g_assert_cmpint(cluster_state("job"), ==, CHECK_UNKNOWN);
        cluster_play(6 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_beat_within_grace(void) {
        begin_with_schedule();
        cluster_play(15 * MINUTE);
        reboot(2 * MINUTE);
        assert_mails(40 * MINUTE, "");
        report();
        cluster_play(MINUTE);
        assert_mails(3 * HOUR, "");
        g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
        cluster_end();
}

static void test_max_runtime(void) {
        begin(1, DAILY ",'max_runtime':'20m'");
        submit((Beat){ .started_at = cluster_now().realtime });
        cluster_play(5 * MINUTE);
        reboot(2 * MINUTE);
        assert_mails(HOUR, "CANNOT PROBE job");
        submit((Beat){ .started_at = cluster_now().realtime }); /* this run is observed, and hangs */
        cluster_play(22 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_repeated_reboots(void) {
        begin(1, OFTEN);
        for (unsigned i = 0; i < 3; i++) {
                reboot(10 * MINUTE);
                cluster_play(2 * MINUTE);
        }
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        g_assert_cmpuint(n_transitions(), ==, 2);
        cluster_end();
}

static void test_no_excuse(void) {
        begin(1, OFTEN); /* the absence ends before the beat is due */
        reboot(7 * MINUTE);
        assert_mails(8 * MINUTE, "DOWN job");
        reboot(20 * MINUTE); /* it begins afterwards */
        assert_mails(20 * MINUTE, "");
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();

        begin(3, OFTEN); /* the other nodes could take the beat */
        cluster_play(9 * MINUTE);
        reboot(50 * SEC);
        cluster_play(5 * MINUTE + 10 * SEC);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();

        begin(1, OFTEN); /* the probes abstain for another reason */
        add_website();
        uplink_fault = &(Reason){ .text = "no plug-in" };
        cluster_play(14 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();

        begin(1, OFTEN); /* they have never worked */
        uplink_fault = &(Reason){ .kind = REASON_NO_ROUTE };
        add_website();
        cluster_play(14 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_beat_without_quorum(void) {
        begin(3, "'every':'2h'");
        host_stop(1);
        host_stop(2);
        cluster_play(2 * HOUR);
        report();
        cluster_play(2 * MINUTE);
        host_start(1);
        host_start(2);
        cluster_play(3 * MINUTE);
        assert_mails(20 * MINUTE, "");
        g_assert_null(value_find(cluster_value(), RECORD_BLIND, "job"));
        g_assert_cmpuint(n_transitions(), ==, 1);
        cluster_end();
}

static void test_reboot_in_window(void) {
        begin(1, OFTEN);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'1h'}"));
        cluster_play(8 * MINUTE);
        reboot(3 * MINUTE);
        assert_mails(62 * MINUTE, "");
        assert_mails(6 * MINUTE, "DOWN job");
        cluster_end();
}

static unsigned count_failing_alerts(void) {
        size_t n;
        Record *const *records = value_slice(cluster_value(), RECORD_INCIDENT, &n);
        unsigned n_failing = 0;

        for (size_t i = 0; i < n; i++)
                n_failing += ((const Incident *) records[i]->object)->kind == INCIDENT_ALERT;
        return n_failing;
}

/* A local job fails as the uplink dies, so its DOWN is pending for 15 minutes. */
static void test_alerts_without_uplink(void) {
        for (int is_broken = 0; is_broken <= 1; is_broken++) {
                begin(1, DAILY);
                assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                                "{'name':'boss','type':'smtp','default':true,'after':'2h','smtp_host':'mail'"
                                ","
                                "'smtp_from':'q@example.com','smtp_to':['boss@example.com']}"));
                add_website();
                cluster.hosts[0].sending_fails = true;
                submit((Beat){ .at = cluster_now().realtime, .failed = true });
                lose_uplink(15 * MINUTE);
                g_assert_cmpuint(count_failing_alerts(), ==, 0);
                cluster.hosts[0].sending_fails = is_broken;
                if (is_broken) {
                        cluster_play(6 * MINUTE);
                        g_assert_cmpuint(count_failing_alerts(), ==, 1);
                } else
                        assert_mails(20 * MINUTE, "CANNOT PROBE web; PROBED AGAIN web; DOWN job");
                cluster_end();
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/absences/frequent-job", test_frequent_job);
        g_test_add_func("/absences/hourly-job", test_hourly_job);
        g_test_add_func("/absences/rare-job", test_rare_job);
        g_test_add_func("/absences/schedule", test_schedule);
        g_test_add_func("/absences/beat-within-grace", test_beat_within_grace);
        g_test_add_func("/absences/max-runtime", test_max_runtime);
        g_test_add_func("/absences/repeated-reboots", test_repeated_reboots);
        g_test_add_func("/absences/no-excuse", test_no_excuse);
        g_test_add_func("/absences/beat-without-quorum", test_beat_without_quorum);
        g_test_add_func("/absences/reboot-in-window", test_reboot_in_window);
        g_test_add_func("/absences/alerts-without-uplink", test_alerts_without_uplink);
        g_test_add_func("/absences/only-jobs", test_only_jobs);
        g_test_add_func("/absences/only-jobs-with-uplink", test_only_jobs_with_uplink);
        g_test_add_func("/absences/only-jobs-without-resolver", test_only_jobs_without_resolver);
        return g_test_run();
}
