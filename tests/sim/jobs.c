/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A job and its beat check. A punctual job causes no DOWN, whatever happens to the nodes. A missed beat
 * causes one, unless no node could take it. */

#include <string.h>

#include "base/text.h"
#include "model/beat.h"
#include "oracle.h"
#include "scene.h"
#include "scripts.h"
#include "wire/codec.h"

#define EVERY_USEC (10 * USEC_PER_SEC)
#define GRACE_USEC (12 * USEC_PER_SEC) /* covers an election */
#define TIMES "\"every\":\"10s\",\"grace\":\"12s\""
#define CALL_USEC (2 * USEC_PER_SEC) /* then the job tries another node */
#define N_PUNCTUAL 6
#define SERVER_PAGER "server-pager"

/* The core casts these votes itself, so only the job shows whether they were right. */
void jobs_decides(Sim *sim, const CheckStatus *status) {
        usec_t age = sim->now - sim->scene->beat_at;

        if (text_is_set(sim->scene->findings))
                return;
        /* The clocks of the nodes run up to 5 % fast. */
        if (status->state == CHECK_DOWN && age < (EVERY_USEC + GRACE_USEC) * 95 / 100)
                sim_fail(sim, "a beat is overdue %.1f s after the last one", (double) age / 1e6);
}

static bool report(Sim *sim, SimNode *node) {
        Beat beat = { .check_id = (char *) SCENE_CHECK, .at = sim_time(sim, node) };
        Change *change = operators_change(sim, CHANGE_BEAT, "");
        usec_t at = sim->now;

        beat.lists_findings = sim->scene->findings;
        beat.failed = text_is_set(sim->scene->findings);
        beat.message = (char *) sim->scene->findings;
        beat.start_delay = sim->scene->start_delay;
        beat.states_start_delay = beat.start_delay > 0;
        change->body = codec_encode_text(&beat_type, &beat);
        if (!scene_ask(sim, node, change, CALL_USEC))
                return false;
        sim->scene->beat_at = at;
        return true;
}

/* Reports a beat, and waits until the next one is due. */
static void run_job(Sim *sim) {
        usec_t next = sim->now + EVERY_USEC;

        while (sim->now + CALL_USEC <= next && !sim->failure) {
                SimNode *node = scene_member(sim);

                if (node && report(sim, node))
                        break;
                scene_pass(sim, CALL_USEC / 4);
        }
        play_until(sim, next, NULL);
}

/* ---- faults ---- */

static void restart_master(Sim *sim) {
        if (faults_leader(sim))
                faults_restart(sim, faults_leader(sim), sim_random(sim, 3 * USEC_PER_SEC) + 1);
}

static void restart_all(Sim *sim) {
        for (unsigned i = 0; i < sim->n_nodes; i++)
                faults_restart(sim, &sim->nodes[i], sim_random(sim, USEC_PER_SEC) + 1);
}

static void isolate_one(Sim *sim) {
        if (value_n_voters(sim->oracle->newest) >= 3 && scene_member(sim))
                faults_isolate(sim, scene_member(sim));
}

/* Longer than the grace time. The nodes keep the beats until they have a quorum. */
static void lose_quorum(Sim *sim) {
        for (unsigned i = 0; i < sim->n_nodes; i++)
                faults_isolate(sim, &sim->nodes[i]);
        for (unsigned i = 0; i < 3; i++) {
                usec_t at = sim->now;

                (void) report(sim, scene_member(sim));
                sim->scene->beat_at = at;
                play_until(sim, at + EVERY_USEC, NULL);
        }
        net_heal(sim);
        scene_pass(sim, GRACE_USEC * 2 / 3); /* so that rounds come before the next beat */
}

/* ---- the scene ---- */

static void be_punctual(Sim *sim) {
        static void (*const faults[])(Sim *) = { restart_master, restart_all, isolate_one, lose_quorum };

        for (unsigned i = 0; i < N_PUNCTUAL; i++) {
                if (i % 2 == 1)
                        faults[sim_random(sim, G_N_ELEMENTS(faults))](sim);
                run_job(sim);
                net_heal(sim);
        }
        run_job(sim);
}

/* The first beat is overdue, because the check expects it too early. */
static void correct_check(Sim *sim) {
        scene_pass(sim, EVERY_USEC + GRACE_USEC + SCENE_DECIDE_USEC + 2 * sim->rules.gather);
        scene_expect(sim, NOTICE_DOWN, 1, "a job never runs");
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"every\":\"1d\"}");
        scene_pass(sim, 5 * USEC_PER_SEC + 2 * sim->rules.gather);
        scene_expect(sim, NOTICE_CLOSED, 1, "its beat is no longer due");
        run_job(sim);
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{" TIMES "}");
}

static void cut_power(Sim *sim) {
        for (unsigned i = 0; i < sim->n_nodes; i++)
                faults_restart(sim, &sim->nodes[i], EVERY_USEC + GRACE_USEC);
        scene_pass(sim, EVERY_USEC + GRACE_USEC);
}

static bool is_excused(Sim *sim) {
        const Beat *beat = value_object(sim->oracle->newest, RECORD_BEAT, SCENE_CHECK);

        return beat->excused_number > beat->number;
}

/* The job gets its whole time again after a power cut, but only once between two beats. */
static void miss_beats(Sim *sim, unsigned n_down) {
        cut_power(sim);
        sim->scene->beat_at = sim->now;
        scene_pass(sim, EVERY_USEC);
        run_job(sim);
        run_job(sim);
        scene_expect(sim, NOTICE_DOWN, n_down, "no node could take a beat");

        cut_power(sim);
        sim->scene->beat_at = sim->now;
        play_until(sim, sim->now + SCENE_DECIDE_USEC, is_excused);
        cut_power(sim);
        scene_pass(sim, SCENE_DECIDE_USEC + 2 * sim->rules.gather);
        scene_expect(sim, NOTICE_DOWN, n_down + 1, "a job is dead through two power cuts");
}

static void play(Sim *sim) {
        unsigned n_down = sim_chance(sim, 30);

        scene_begin(sim, "\"type\":\"beat\",\"interval\":\"2s\"," TIMES);
        sim->scene->beat_at = sim->now - USEC_PER_SEC;
        if (n_down > 0)
                correct_check(sim);
        be_punctual(sim);
        scene_expect(sim, NOTICE_DOWN, n_down, "a job is punctual");

        scene_pass(sim, sim_random(sim, 2 * GRACE_USEC));
        restart_master(sim);
        scene_pass(sim, GRACE_USEC + SCENE_DECIDE_USEC + 2 * sim->rules.gather);
        scene_expect(sim, NOTICE_DOWN, n_down + 1, "a job misses its beat");
        for (unsigned i = 0; i < 3; i++)
                run_job(sim);
        scene_expect(sim, NOTICE_RECOVERED, 1, "a job runs again");
        miss_beats(sim, n_down + 1);
        scene_end(sim);
}

/* ---- a timer that starts its job late ---- */

#define START_DELAY_USEC (60 * USEC_PER_SEC)

static bool is_down(Sim *sim) {
        return value_is_down(sim->oracle->newest, SCENE_CHECK);
}

static void run_late(Sim *sim) {
        run_job(sim);
        restart_master(sim);
        scene_pass(sim, START_DELAY_USEC);
        run_job(sim);
}

static void play_timer(Sim *sim) {
        const usec_t decide = GRACE_USEC + SCENE_DECIDE_USEC + 2 * sim->rules.gather;

        scene_begin(sim, "\"type\":\"beat\",\"interval\":\"2s\"," TIMES);
        sim->scene->beat_at = sim->now - USEC_PER_SEC;
        sim->scene->start_delay = START_DELAY_USEC;
        run_late(sim);
        sim->scene->start_delay = 0; /* a run by hand */
        run_late(sim);
        scene_expect(sim, NOTICE_DOWN, 0, "a timer uses its whole delay");

        scene_pass(sim, START_DELAY_USEC + decide);
        scene_expect(sim, NOTICE_DOWN, 1, "the job of a timer is dead");
        for (unsigned i = 0; i < 3; i++)
                run_job(sim);
        scene_pass(sim, 2 * sim->rules.gather);
        scene_expect(sim, NOTICE_RECOVERED, 1, "the job of a timer runs again");

        run_job(sim);
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"grace\":\"13s\"}");
        play_until(sim, sim->now + GRACE_USEC + SCENE_DECIDE_USEC, is_down);
        if (!is_down(sim))
                sim_fail(sim, "a job has got other times, and keeps the delay of its timer");
        scene_end(sim);
}

/* ---- a server ---- */

/* Each silence is news once to an alert that has the DOWN of a finding, and so are its end and a further
 * finding. */
bool jobs_has_news(const Sim *sim, const NoticeItem *item, usec_t told_at) {
        const Scene *scene = sim->scene;

        if (!scene || !g_str_equal(notice_item_check_id(item), SCENE_CHECK))
                return false;
        if (scene->worsened_at > 0 && told_at < WALL_USEC + scene->worsened_at)
                return true;
        if (!text_is_set(scene->findings))
                return false;
        if (scene->returned_at > 0 && told_at < WALL_USEC + scene->returned_at)
                return true;
        return sim->now - scene->beat_at >= (EVERY_USEC + GRACE_USEC) * 95 / 100 &&
               told_at < WALL_USEC + scene->beat_at + EVERY_USEC + GRACE_USEC;
}

static void run_server(Sim *sim, const char *findings) {
        sim->scene->findings = findings;
        for (unsigned i = 0; i < 3; i++)
                run_job(sim);
}

/* The master's restart may excuse one report. */
static void fall_silent(Sim *sim) {
        scene_pass(sim, sim_random(sim, 2 * GRACE_USEC));
        restart_master(sim);
        scene_pass(sim, EVERY_USEC + GRACE_USEC + SCENE_DECIDE_USEC + 2 * sim->rules.gather);
        if (!strstr(sim->scene->detail, "within"))
                sim_fail(sim, "the last word about a dead server is: %s", sim->scene->detail);
}

/* An on-call service calls for each failure, and has one incident open. */
static void expect_calls(Sim *sim, unsigned n, unsigned n_open) {
        const unsigned n_calls = pagers_count(sim, SERVER_PAGER, /* only_open= */ false);
        const unsigned n_left = pagers_count(sim, SERVER_PAGER, /* only_open= */ true);

        if (n_calls != n || n_left != n_open)
                sim_fail(sim,
                                "the on-call service has called %u times instead of %u, and has %u open "
                                "incidents",
                                n_calls, n, n_left);
}

/* Only the third failure waits for an hour, also under another master. */
static void fail_three_times(Sim *sim) {
        unsigned n_told;

        run_server(sim, "/var is full");
        n_told = sim->scene->n_events[NOTICE_REMINDER];
        for (unsigned i = 1; i <= 3; i++) {
                if (i < 3) {
                        sim->scene->worsened_at = sim->now;
                        n_told++;
                }
                run_server(sim, "db.service: timeout; /var is full");
                scene_expect(sim, NOTICE_REMINDER, n_told, "a further finding comes and goes");
                restart_master(sim);
                run_server(sim, "/var is full");
        }
}

static void play_rejected_finding(Sim *sim) {
        scene_begin(sim, "\"type\":\"beat\"," TIMES);
        sim->scene->beat_at = sim->now - USEC_PER_SEC;
        run_server(sim, "/var is full");
        scene_expect(sim, NOTICE_DOWN, 1, "a server has a finding");

        sim->relays[0].state = RELAY_REFUSES;
        sim->scene->worsened_at = sim->now;
        run_server(sim, "db.service: timeout; /var is full");
        scene_expect(sim, NOTICE_REMINDER, 0, "the mail server rejects a further failure");
        restart_master(sim);
        sim->relays[0].state = RELAY_TAKES;
        for (const usec_t end = sim->now + sim->rules.rejected + SCENE_DECIDE_USEC;
                        sim->now < end && !sim->failure;)
                run_job(sim);
        scene_expect(sim, NOTICE_REMINDER, 1, "the mail server works again");
        scene_end(sim);
}

static void play_server(Sim *sim) {
        scene_begin(sim, "\"type\":\"beat\",\"tags\":[\"server\"]," TIMES);
        sim->scene->beat_at = sim->now - USEC_PER_SEC;
        scene_change(sim, CHANGE_ADD, "alert", NULL,
                        "{\"id\":\"" SERVER_PAGER "\",\"name\":\"" SERVER_PAGER "\",\"type\":\"" PAGER_TYPE
                        "\","
                        "\"url\":\"https://relay-0.example/hook\",\"tags\":[\"server\"]}");
        run_server(sim, "");
        for (unsigned i = 1; i <= 2; i++) {
                run_server(sim, "/var is full");
                scene_expect(sim, NOTICE_DOWN, 1, "a server has a finding");
                scene_expect(sim, NOTICE_REMINDER, 2 * i - 2, "a server returns with its finding");
                fall_silent(sim);
                scene_expect(sim, NOTICE_REMINDER, 2 * i - 1, "a server dies behind a finding");
                expect_calls(sim, 1 + i, 1);
                sim->scene->returned_at = sim->now;
        }
        fail_three_times(sim);
        expect_calls(sim, 5, 1);
        run_server(sim, "");
        expect_calls(sim, 5, 0);
        scene_expect(sim, NOTICE_RECOVERED, 1, "a server is healthy again");
        fall_silent(sim);
        scene_expect(sim, NOTICE_DOWN, 2, "a healthy server dies");
        scene_end(sim);
}

const Script job_scripts[] = {
        { "job", "A job is punctual through failovers, then misses beats", 40, 0, play },
        { "server",
                        "A server's finding returns, and it dies with and without one, while the master "
                        "restarts",
                        15, 0, play_server },
        { "timer", "A timer starts its job late, then the job dies, and then it gets other times", 10, 0,
                        play_timer },
        { "rejected-finding", "The only mail server rejects a further failure, and later takes it", 10, 0,
                        play_rejected_finding },
        {},
};
