/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Scenes in which one fault lasts for minutes. They keep the configuration that the play has left. */

#include "oracle.h"
#include "scripts.h"

#define ABSENCE_USEC (130 * USEC_PER_SEC) /* three default intervals, and the latest datagram */

/* A voter stays down until its votes are stale. */
static void long_absence(Sim *sim) {
        SimNode *absent = sim_find(sim, value_voter(sim->oracle->newest, 1));

        faults_restart(sim, absent, ABSENCE_USEC);
        play_until(sim, sim->now + ABSENCE_USEC, NULL);
        work_counts_no_absent_voter(sim);
        node_start(sim, absent);
        play_rest(sim, "the absence of a node");
}

/* All services are busy for minutes. Meanwhile outages begin and end, and masters restart. */
static void long_failure(Sim *sim) {
        play_ping_less(sim);
        relays_all(sim, RELAY_BUSY, "are busy");
        for (unsigned i = 0; i < 24; i++) {
                targets_all(sim, i % 2 ? TARGET_UP : TARGET_REFUSES);
                play_until(sim, sim->now + sim_random(sim, 8 * USEC_PER_SEC), NULL);
                if (faults_leader(sim) && sim_chance(sim, 20))
                        node_crash(sim, faults_leader(sim));
                play_until(sim, sim->now + (i % 2 ? 14 : 6) * USEC_PER_SEC, NULL);
        }
        relays_all(sim, RELAY_TAKES, "take everything");
}

static void ask_master(Sim *sim, ChangeKind kind, const char *object_kind, const char *body) {
        Change *change;

        if (!faults_leader(sim))
                return;
        change = operators_change(sim, kind, object_kind);
        change->body = g_strdup(body);
        operators_submit(sim, faults_leader(sim), change);
}

/* Long enough for a reminder, and for an acknowledgement that ends during a window. */
static void long_outage(Sim *sim) {
        g_autofree char *acknowledgement = NULL;

        play_ping_less(sim);
        targets_all(sim, TARGET_REFUSES);
        play_until(sim, sim->now + 90 * USEC_PER_SEC, NULL);
        if (!faults_leader(sim))
                return;
        acknowledgement = g_strdup_printf("{\"all\":true,\"until\":%" G_GUINT64_FORMAT "}",
                        sim_time(sim, faults_leader(sim)) + 100 * USEC_PER_SEC);
        ask_master(sim, CHANGE_ACKNOWLEDGE, "", acknowledgement);
        ask_master(sim, CHANGE_ADD, "window", "{\"all\":true,\"duration\":\"110s\"}");
        play_until(sim, sim->now + 210 * USEC_PER_SEC, NULL);
}

static bool is_reported(const Value *value, const Check *check) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *incident = records[i]->object;

                if (incident->kind == INCIDENT_UNPROBED &&
                                g_str_equal(incident->transition->check->id, check->id))
                        return true;
        }
        return false;
}

/* No node can probe, and the master crashes before or after it has reported that. */
static void long_abstention(Sim *sim) {
        g_autoptr(GPtrArray) checks = NULL;

        play_ping_less(sim);
        for (unsigned i = 0; i < sim->n_nodes; i++)
                sim->nodes[i].blind_until = USEC_INFINITY;
        targets_look(sim);
        play_until(sim, sim->now + sim_random(sim, 20 * USEC_PER_SEC), NULL);
        if (faults_leader(sim))
                node_crash(sim, faults_leader(sim));
        play_until(sim, sim->now + REST_USEC, NULL);
        checks = value_in_order(sim->oracle->newest, RECORD_CHECK);
        FOREACH (const Check, check, checks)
                if (check->type != CHECK_NODE && !check->disabled &&
                                !is_reported(sim->oracle->newest, check))
                        sim_fail(sim, "no node can probe %s, and that is not reported", check->id);
        targets_heal(sim);
        play_rest(sim, "the last abstention");
}

const Script long_scripts[] = {
        { "absence", "A voter stays down until its votes are stale", 30, SCRIPT_THREE_VOTERS, long_absence },
        { "busy-services", "All services fail while outages begin and end", 30, SCRIPT_EARLY, long_failure },
        { "long-outage", "An outage gets a reminder, an acknowledgement and a window", 70, SCRIPT_EARLY,
                        long_outage },
        { "abstention", "No node can probe, and the master crashes", 70, SCRIPT_EARLY | SCRIPT_SHORT_QUEUE,
                        long_abstention },
        {},
};
