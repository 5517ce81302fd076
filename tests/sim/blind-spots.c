/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Scenes in which the master cannot see a check: its only voter is cut off or dead, its voters disagree, or
 * a message waits for the quorum or for room. oracle-silence.c and oracle-recoveries.c watch them, too. */

#include <string.h>

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define TCP_CHECK "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"4s\",\"timeout\":\"1s\""
#define N_QUEUED 60
#define REPORT_USEC (110 * USEC_PER_SEC) /* beyond the wait of the rule, until the oracle has judged */

static usec_t decide_time(const Sim *sim) {
        return SCENE_DECIDE_USEC + 2 * sim->rules.gather;
}

/* Returns a follower, or NULL if the scene cannot go on. */
static SimNode *begin(Sim *sim) {
        const Value *value;

        scene_begin(sim, TCP_CHECK);
        scene_pass(sim, decide_time(sim));
        value = sim->oracle->newest;
        if (sim->failure || !faults_leader(sim))
                return NULL;
        return sim_find(sim, value_voter(value, 1 + sim_random(sim, value_n_voters(value) - 1)));
}

static void probe_from(Sim *sim, const SimNode *a, const SimNode *b) {
        g_autofree char *body = a == b ? g_strdup_printf("{\"nodes\":[\"%s\"]}", a->id)
                                       : g_strdup_printf("{\"nodes\":[\"%s\",\"%s\"]}", a->id, b->id);

        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, body);
        scene_pass(sim, decide_time(sim));
}

static void wait_for_report(Sim *sim) {
        scene_pass(sim, sim->rules.cannot_probe * 11 / 10 + REPORT_USEC + 2 * sim->rules.gather);
}

/* ---- no verdict ---- */

static void cut_link(Sim *sim, SimNode *voter) {
        int master = faults_leader(sim)->index;
        bool is_down = sim_chance(sim, 50), is_explained;

        probe_from(sim, voter, voter);
        targets_all(sim, is_down ? TARGET_REFUSES : TARGET_UP);
        scene_pass(sim, decide_time(sim));
        sim_say(sim, voter, "cannot reach the master");
        sim->net.cut[voter->index][master] = true;
        sim->net.cut[master][voter->index] = sim_chance(sim, 70);
        targets_all(sim, is_down ? TARGET_UP : TARGET_REFUSES);
        wait_for_report(sim);
        /* With a cut in one direction the voter stays behind, and its DOWN may come first. */
        is_explained = voter->n_reported[NOTICE_DOWN] > 0 && sim->scene->n_events[NOTICE_CANNOT_PROBE] == 0;
        scene_expect(sim, NOTICE_CANNOT_PROBE, !is_explained, "a link is cut");

        net_heal(sim);
        scene_pass(sim, 2 * decide_time(sim));
        scene_expect(sim, NOTICE_PROBED_AGAIN, !is_explained, "the link is back");
        scene_expect(sim, is_down ? NOTICE_RECOVERED : NOTICE_DOWN, 1, "the link is back");
}

/* The node that remains does not probe the check. */
static void leave_unprobed(Sim *sim, const SimNode *voter) {
        const SimNode *last = faults_leader(sim);
        usec_t span = sim->rules.no_quorum + SCENE_DECIDE_USEC;

        if (!last || last == voter)
                return;
        for (unsigned i = 0; i < sim->n_nodes; i++)
                if (&sim->nodes[i] != last)
                        faults_restart(sim, &sim->nodes[i], span);
        scene_pass(sim, span + 2 * decide_time(sim));
        if (!strstr(sim->scene->note, SCENE_CHECK))
                sim_fail(sim, "no node probes the check, and NO QUORUM says: %s", sim->scene->note);
}

/* Only a node with a name has a check, whose DOWN gives the cause. */
static void lose_voter(Sim *sim, SimNode *voter) {
        probe_from(sim, voter, voter);
        faults_restart(sim, voter, USEC_PER_DAY);
        wait_for_report(sim);
        node_start(sim, voter);
        scene_pass(sim, 2 * decide_time(sim));
        scene_expect(sim, NOTICE_CANNOT_PROBE, !sim->watches_itself, "the only voter is dead");
        scene_expect(sim, NOTICE_PROBED_AGAIN, !sim->watches_itself, "the only voter is back");
        leave_unprobed(sim, voter);
}

/* The delay counts only observed time, so it never passes. */
static void remove_voter(Sim *sim, SimNode *voter) {
        g_autofree char *unreported = NULL;

        probe_from(sim, voter, voter);
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"after\":\"5m\"}");
        targets_all(sim, TARGET_REFUSES);
        scene_pass(sim, decide_time(sim));
        scene_change(sim, CHANGE_REMOVE, "peer", voter->id, /* body= */ NULL);
        wait_for_report(sim);
        scene_pass(sim, 5 * USEC_PER_MINUTE);
        scene_expect(sim, NOTICE_CANNOT_PROBE, 1, "the only voter is removed");
        scene_expect(sim, NOTICE_DOWN, 0, "the only voter is removed");
        unreported = outages_why_not_reported(sim);
        if (unreported)
                sim_fail(sim, "%s", unreported);
}

static void disagree(Sim *sim, SimNode *voter) {
        probe_from(sim, faults_leader(sim), voter);
        voter->uplink_bad_until = USEC_INFINITY;
        targets_look(sim);
        wait_for_report(sim);
        scene_expect(sim, NOTICE_CANNOT_PROBE, 1, "two voters disagree");
        scene_expect(sim, NOTICE_DOWN, 0, "two voters disagree");
}

/* ---- no quorum ---- */

static bool is_not_up(Sim *sim) {
        return !scene_is_up(sim);
}

static void change_target(Sim *sim, SimTargetState state) {
        targets_all(sim, state);
        play_until(sim, sim->now + decide_time(sim), state == TARGET_UP ? scene_is_up : is_not_up);
}

/* After two outages, RECOVERED waits for the calm time. Returns whether it does. */
static bool hold_recovered(Sim *sim) {
        const Incident *incident;

        for (unsigned i = 0; i < 2; i++) {
                change_target(sim, TARGET_REFUSES);
                scene_pass(sim, i * (2 * sim->rules.gather + USEC_PER_SEC));
                change_target(sim, TARGET_UP);
        }
        incident = value_incident(sim->oracle->newest, SCENE_CHECK);
        return incident && incident->reopened && incident_is_known(incident);
}

/* Stops a majority, or with `all` every node. */
static void lose_quorum(Sim *sim, bool all, usec_t gap) {
        const Value *value = sim->oracle->newest;
        size_t n = value_n_voters(value), first = sim_random(sim, n);

        for (size_t i = 0; i < (all ? n : n / 2 + 1); i++)
                faults_restart(sim, sim_find(sim, value_voter(value, (first + i) % n)), gap);
}

static void disable_during_hold(Sim *sim) {
        if (!hold_recovered(sim))
                return;
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"disabled\":true}");
        scene_pass(sim, decide_time(sim));
        scene_expect(sim, NOTICE_CLOSED, 1, "the check is disabled while RECOVERED waits");
}

static void gap_during_hold(Sim *sim, SimNode *unused) {
        usec_t gap = sim->rules.calm + sim->rules.node_silent + 30 * USEC_PER_SEC;
        bool fails_again = sim_chance(sim, 50);
        unsigned n_before;

        if (!hold_recovered(sim))
                return;
        lose_quorum(sim, /* all= */ sim_chance(sim, 30), gap);
        targets_all(sim, fails_again ? TARGET_REFUSES : TARGET_UP);
        scene_pass(sim, gap - USEC_PER_SEC);
        n_before = sim->scene->n_events[NOTICE_RECOVERED];
        scene_pass(sim, sim->rules.calm + 2 * decide_time(sim));
        scene_expect(sim, NOTICE_RECOVERED, n_before + !fails_again, "the quorum is back");
        disable_during_hold(sim);
}

static void change_reason(Sim *sim) {
        g_autofree char *first = NULL;

        scene_change(sim, CHANGE_EDIT, "alert", sim->witness, "{\"remind\":[\"2m\"]}");
        change_target(sim, TARGET_REFUSES);
        scene_pass(sim, decide_time(sim));
        first = g_strdup(sim->scene->detail);
        targets_all(sim, TARGET_SILENT);
        scene_pass(sim, 2 * USEC_PER_MINUTE);
        scene_expect(sim, NOTICE_REMINDER, 1, "the target fails in another way");
        if (!*sim->scene->detail || strcmp(first, sim->scene->detail) == 0)
                sim_fail(sim, "the target is silent, and the reminder says \"%s\"", sim->scene->detail);
}

/* The master keeps working, but no node can confirm that the check is up. */
static void abstain_during_hold(Sim *sim, SimNode *unused) {
        if (!hold_recovered(sim))
                return;
        for (unsigned i = 0; i < sim->n_nodes; i++)
                sim->nodes[i].blind_until = sim->now + sim->rules.calm + decide_time(sim);
        targets_look(sim);
        scene_pass(sim, sim->rules.calm + 2 * decide_time(sim));
        if (incident_is_known(value_incident(sim->oracle->newest, SCENE_CHECK) ?: &(Incident){}))
                sim_fail(sim, "the nodes probe again, and RECOVERED still waits");
        change_reason(sim);
}

/* ---- no room ---- */

/* A slow webhook has a message for each of many checks, and the outage of one more begins and ends. */
static void outage_behind_queue(Sim *sim, SimNode *unused) {
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"disabled\":true}");
        scene_change(sim, CHANGE_ADD, "alert", NULL,
                        "{\"id\":\"hook\",\"name\":\"hook\",\"type\":\"webhook\",\"default\":true,"
                        "\"url\":\"https://relay-0.example/hook\"}");
        sim->witness = "hook";
        for (unsigned i = 0; i < N_QUEUED; i++) {
                g_autofree char *check = g_strdup_printf("{\"name\":\"other-%u\"," TCP_CHECK "}", i);

                scene_change(sim, CHANGE_ADD, "check", NULL, check);
        }
        sim->relays[0].state = RELAY_SLOW;
        targets_all(sim, TARGET_REFUSES);
        scene_pass(sim, SCENE_DECIDE_USEC);
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"disabled\":false}");
        scene_pass(sim, SCENE_DECIDE_USEC / 2);
        change_target(sim, TARGET_UP);
        sim->relays[0].state = RELAY_TAKES;
        scene_pass(sim, sim->rules.calm + 3 * decide_time(sim));
        scene_expect(sim, NOTICE_DOWN, 1, "an outage behind a long queue");
        scene_expect(sim, NOTICE_RECOVERED, 1, "an outage behind a long queue");
}

static void play(Sim *sim) {
        SimNode *follower = begin(sim);

        if (follower)
                sim->script->act_on(sim, follower);
        scene_end(sim);
}

#define FLAGS (SCRIPT_THREE_VOTERS | SCRIPT_ANY_TIMES)

const Script blind_spot_scripts[] = {
        { "cut-voter", "The only voter of a check is cut off from the master", 45, FLAGS, play,
                        .act_on = cut_link },
        { "dead-voter", "The only voter of a check is dead", 25, FLAGS, play, .act_on = lose_voter },
        { "removed-voter", "The only voter of a check is removed during the first delay", 5, FLAGS, play,
                        .act_on = remove_voter },
        { "tie", "The two voters of a check disagree", 25, FLAGS, play, .act_on = disagree },
        { "hold-without-quorum", "The quorum is lost while RECOVERED waits", 45, FLAGS, play,
                        .act_on = gap_during_hold },
        { "hold-without-votes", "All nodes abstain while RECOVERED waits", 25, FLAGS, play,
                        .act_on = abstain_during_hold },
        { "long-queue", "An outage begins and ends behind a slow webhook's queue", 40,
                        SCRIPT_THREE_VOTERS | SCRIPT_SHORT_QUEUE, play, .act_on = outage_behind_queue },
        {},
};
