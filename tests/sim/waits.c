/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Delays, hours, turns and tags on alerts: the settings that operators choose, and the scenes.
 *
 * The other oracles start from committed states. The scenes know only when the target was down, and what
 * the service has accepted. */

#include <string.h>

#include "findings.h"
#include "model/level.h"
#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define HOURS_PREFIX "*:*:"
#define DELAY_USEC (50 * USEC_PER_SEC) /* of the scenes */
#define SHORT_USEC (15 * USEC_PER_SEC) /* a restart */

#define TUESDAY_USEC (UINT64_C(1778598000) * USEC_PER_SEC) /* 2026-05-12 15:00 UTC */
#define MONDAY_USEC (UINT64_C(1779062400) * USEC_PER_SEC)  /* the start of the next week */

usec_t waits_wall_usec = TUESDAY_USEC;

/* ---- settings ---- */

/* No play lasts a week, so one with turns begins in the last minute of a Sunday. */
void waits_choose_turns(Sim *sim) {
        sim->has_turns = finding(FOUND_TURNS, sim->seed >= TURN_SEEDS_FIRST && sim->seed <= TURN_SEEDS_LAST);
        sim->has_waits |= sim->has_turns;
        waits_wall_usec = TUESDAY_USEC;
        if (sim->has_turns)
                waits_wall_usec = MONDAY_USEC + sim_random(sim, 6) * 7 * USEC_PER_DAY -
                                  (10 + sim_random(sim, 40)) * USEC_PER_SEC;
}

/* Before the level has risen, a turn is refused. */
static bool may_have_turn(const Sim *sim) {
        const Value *newest = sim->oracle->newest;

        return sim->has_turns && (!sim->is_upgraded || (newest && value_level(newest) >= LEVEL_2_1));
}

static char *some_turn(Sim *sim) {
        const unsigned n_weeks = sim_chance(sim, 80) ? 2 : 3;

        return g_strdup_printf("%u/%u", 1 + (unsigned) sim_random(sim, n_weeks), n_weeks);
}

static unsigned some_delay(Sim *sim) {
        return 1 + (unsigned) sim_random(sim, sim_chance(sim, 80) ? 15 : 45);
}

static char *some_hours(Sim *sim) {
        return g_strdup_printf(HOURS_PREFIX "%02u UTC", (unsigned) sim_random(sim, 60));
}

static unsigned some_hours_for(Sim *sim) {
        return 25 + (unsigned) sim_random(sim, 30);
}

usec_t waits_hours_offset(const Alert *alert) {
        return g_ascii_strtoull(alert->hours + strlen(HOURS_PREFIX), NULL, 10) * USEC_PER_SEC;
}

/* Otherwise a check's delay and an alert's tags may be refused, and a change in peace must be done. */
static bool all_members_run(Sim *sim) {
        size_t n;
        Record *const *peers = value_slice(sim->oracle->newest, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const SimNode *node = sim_find(sim, peers[i]->id);

                if (!node || !node->up)
                        return false;
        }
        return true;
}

void waits_furnish_check(Sim *sim, Check *check) {
        if (sim->has_waits && sim_chance(sim, 30) && (sim->faults || all_members_run(sim)))
                check->after_usec = some_delay(sim) * USEC_PER_SEC;
}

void waits_furnish_alert(Sim *sim, Alert *alert) {
        if (!sim->has_waits)
                return;
        if (sim_chance(sim, 50))
                alert->after_usec = some_delay(sim) * USEC_PER_SEC;
        if (sim_chance(sim, sim->has_turns ? 80 : 30)) {
                alert->hours = some_hours(sim);
                alert->hours_for_usec = some_hours_for(sim) * USEC_PER_SEC;
                alert->turn = may_have_turn(sim) ? some_turn(sim) : NULL;
        }
        if (sim_chance(sim, alert->is_default ? 10 : 80) && (sim->faults || all_members_run(sim)))
                alert->tags = g_strsplit(sim_chance(sim, 70) ? "rack" : "cloud,rack", ",", -1);
}

static char *some_edit(Sim *sim, bool of_check) {
        const uint64_t which = of_check ? 0 : sim_random(sim, 4);
        const bool removes = sim_chance(sim, 30);
        g_autofree char *hours = some_hours(sim);

        if (which < 2)
                return g_strdup_printf("{\"after\":\"%us\"}", removes ? 0 : some_delay(sim));
        if (which == 2 && may_have_turn(sim)) {
                g_autofree char *turn = some_turn(sim);

                return g_strdup_printf("{\"hours\":\"%s\",\"hours_for\":\"%us\",\"turn\":\"%s\"}",
                                removes ? "" : hours, removes ? 0 : some_hours_for(sim),
                                removes ? "" : turn);
        }
        if (which == 2)
                return g_strdup_printf("{\"hours\":\"%s\",\"hours_for\":\"%us\"}", removes ? "" : hours,
                                removes ? 0 : some_hours_for(sim));
        return g_strdup_printf("{\"tags\":[\"%s\"]}", removes ? "cloud" : "rack");
}

void waits_edit(Sim *sim) {
        SimNode *node = operators_someone(sim);
        const Check *check =
                        node && sim_chance(sim, 30) ? operators_some_object(sim, node, RECORD_CHECK) : NULL;
        const Alert *alert = node ? operators_some_object(sim, node, RECORD_ALERT) : NULL;
        Change *change;

        if (!alert)
                return;
        change = operators_change(sim, CHANGE_EDIT, check ? "check" : "alert");
        change->target = g_strdup(check ? check->id : alert->id);
        change->body = some_edit(sim, check);
        sim_say(sim, node, "has an operator who wants %s", change->body);
        operators_submit(sim, node, change);
}

/* ---- scenes ---- */

static void stay(Sim *sim, SimTargetState state, usec_t usec) {
        targets_all(sim, state);
        scene_pass(sim, usec);
}

/* Too briefly to end the incident. The verdict can take more than half of the calm time. */
static void recover_briefly(Sim *sim) {
        const usec_t latest = sim->now + sim->rules.calm;

        stay(sim, TARGET_UP, sim->rules.calm / 2);
        play_until(sim, latest, scene_is_up);
        if (!scene_is_up(sim))
                sim_fail(sim, "a brief recovery is not noticed");
}

/* A single node would lose the time since its last commit, which the delay then lacks. */
static void crash_master(Sim *sim) {
        if (value_n_voters(sim->oracle->newest) == 1)
                scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"tags\":[\"rack\",\"crash\"]}");
        if (faults_leader(sim))
                node_crash(sim, faults_leader(sim));
}

static void expect_down_in(Sim *sim, usec_t usec, const char *when) {
        scene_pass(sim, usec - USEC_PER_SEC);
        scene_expect(sim, NOTICE_DOWN, 0, when);
        scene_pass(sim, SCENE_DECIDE_USEC);
        scene_expect(sim, NOTICE_DOWN, 1, when);
}

static void restart_and_flap(Sim *sim) {
        stay(sim, TARGET_REFUSES, SHORT_USEC);
        stay(sim, TARGET_UP, DELAY_USEC + sim->rules.calm);
        for (unsigned i = 0; i < 8 && sim->scene->n_events[NOTICE_DOWN] == 0; i++) {
                stay(sim, TARGET_REFUSES, SHORT_USEC);
                if (i < 2)
                        scene_expect(sim, NOTICE_DOWN, 0, "short outages");
                if (sim->scene->n_events[NOTICE_DOWN] == 0)
                        recover_briefly(sim);
        }
        scene_expect(sim, NOTICE_DOWN, 1, "short outages add up");
}

static bool is_first_level(const Sim *sim) {
        const Check *check = value_object(sim->oracle->newest, RECORD_CHECK, SCENE_CHECK);

        return check->suppress_alert_ids && *check->suppress_alert_ids;
}

static void fail_over(Sim *sim) {
        stay(sim, TARGET_REFUSES, DELAY_USEC * 2 / 3);
        crash_master(sim);
        expect_down_in(sim, DELAY_USEC / 3, "the master crashes during the delay");

        scene_change(sim, CHANGE_EDIT, "alert", sim->witness, "{\"after\":\"65s\"}");
        scene_pass(sim, sim->rules.gather);
        recover_briefly(sim);
        stay(sim, TARGET_REFUSES, SCENE_DECIDE_USEC);
        scene_expect(sim, NOTICE_DOWN, is_first_level(sim) ? 2 : 1,
                        "after RECOVERED, only later levels wait again");
        stay(sim, TARGET_UP, sim->rules.calm);
}

static void acknowledge(Sim *sim) {
        const usec_t due = sim->now + DELAY_USEC, until = due + DELAY_USEC;
        const usec_t rest = DELAY_USEC - SCENE_DECIDE_USEC - 2 * USEC_PER_SEC;
        g_autofree char *body =
                        g_strdup_printf("{\"all\":true,\"until\":%" G_GUINT64_FORMAT "}", WALL_USEC + until);

        stay(sim, TARGET_REFUSES, SCENE_DECIDE_USEC);
        scene_change(sim, CHANGE_ACKNOWLEDGE, "", NULL, body);
        scene_pass(sim, 2 * USEC_PER_SEC); /* until the pause is committed */
        crash_master(sim);
        if (is_first_level(sim))
                expect_down_in(sim, due - sim->now, "an acknowledgement before the first DOWN");
        else
                expect_down_in(sim, until - sim->now + rest, "an acknowledgement pauses a later level");
}

static void pause_in_window(Sim *sim) {
        const usec_t before = 2 * SHORT_USEC, end = sim->now + DELAY_USEC + USEC_PER_MINUTE;

        stay(sim, TARGET_REFUSES, before);
        scene_change(sim, CHANGE_ADD, "window", NULL, "{\"all\":true,\"duration\":\"1m\"}");
        scene_pass(sim, SHORT_USEC);
        crash_master(sim);
        expect_down_in(sim, end - sim->now, "a window pauses the delay");
}

static void set_hours(Sim *sim, usec_t start) {
        g_autofree char *body =
                        g_strdup_printf("{\"hours\":\"" HOURS_PREFIX "%02u UTC\",\"hours_for\":\"20s\"}",
                                        (unsigned) ((WALL_USEC + start) % HOURS_EVERY_USEC / USEC_PER_SEC));

        scene_change(sim, CHANGE_EDIT, "alert", sim->witness, body);
}

/* The delay ends off duty. Then the outage ends off duty, and the next one begins before the next period. */
static void wait_for_hours(Sim *sim) {
        const usec_t start = sim->now + DELAY_USEC + 2 * SHORT_USEC;

        set_hours(sim, start);
        stay(sim, TARGET_REFUSES, DELAY_USEC);
        crash_master(sim);
        expect_down_in(sim, start - sim->now - USEC_PER_SEC, "the delay ends off duty");
        stay(sim, TARGET_UP, 2 * sim->rules.calm);
        stay(sim, TARGET_REFUSES, 2 * SHORT_USEC);
        scene_expect(sim, NOTICE_RECOVERED, 0, "the check is down again when the period starts");
        stay(sim, TARGET_UP, HOURS_EVERY_USEC);
}

/* The witness is the middle of a ladder. The other oracles judge the other levels. */
static void play(Sim *sim) {
        static const char *const levels[] = { "0s", "70s" };
        unsigned n_down;

        scene_begin(sim, "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"2s\",\"timeout\":"
                         "\"1s\",\"tags\":[\"rack\"]");
        scene_change(sim, CHANGE_EDIT, "alert", sim->witness,
                        "{\"default\":false,\"tags\":[\"rack\"],\"after\":\"50s\"}");
        for (size_t i = 0; i < G_N_ELEMENTS(levels); i++) {
                g_autofree char *body =
                                g_strdup_printf("{\"name\":\"level "
                                                "%zu\",\"type\":\"smtp\",\"smtp_host\":\"relay-0.example\","
                                                "\"smtp_from\":\"quptime@example.com\",\"smtp_to\":[\"b@"
                                                "example.com\"],\"tags\":[\"rack\"],\"after\":\"%s\"}",
                                                i, levels[i]);

                scene_change(sim, CHANGE_ADD, "alert", NULL, body);
        }
        if (sim_chance(sim, 50))
                scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK,
                                "{\"after\":\"30s\",\"suppress_alert_ids\":[\"level 0\"]}");
        scene_pass(sim, SHORT_USEC);
        if (!sim->failure)
                sim->script->act(sim);
        n_down = sim->scene->n_events[NOTICE_DOWN];
        stay(sim, TARGET_UP, SCENE_DECIDE_USEC);
        scene_expect(sim, NOTICE_DOWN, n_down, "the outage has ended");
        scene_expect(sim, NOTICE_RECOVERED, n_down, "the outage has ended");
        scene_end(sim);
}

const Script wait_scripts[] = {
        { "ladder-flapping", "A delayed DOWN meets short outages", 20, SCRIPT_WAITS, play, all_members_run,
                        .act = restart_and_flap },
        { "ladder-failover", "A delayed DOWN meets a failover", 20, SCRIPT_WAITS, play, all_members_run,
                        .act = fail_over },
        { "ladder-ack", "A delayed DOWN meets an acknowledgement", 20, SCRIPT_WAITS, play, all_members_run,
                        .act = acknowledge },
        { "ladder-window", "A delayed DOWN meets a window", 20, SCRIPT_WAITS, play, all_members_run,
                        .act = pause_in_window },
        { "ladder-hours", "A delayed DOWN meets the hours of its alert", 20, SCRIPT_WAITS, play,
                        all_members_run, .act = wait_for_hours },
        {},
};
