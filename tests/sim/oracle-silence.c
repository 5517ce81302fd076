/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Promise 6: if a check can get no verdict, each of its alerts is sent CANNOT PROBE, unless it was sent DOWN
 * for the nodes that are missing. And a check that has long had a verdict is not reported.
 *
 * Whether a verdict is possible follows from the world alone: links, processes and what each node sees. */

#include <string.h>

#include "model/path.h"
#include "oracle.h"

/* For the latest datagram, a vote to become stale, and two rounds. */
#define NOTICE_USEC (75 * USEC_PER_SEC)
#define BREAK_USEC (3 * USEC_PER_SEC) /* between two looks: the master may have lost its lease */

typedef struct SimSilence {
        uint64_t revision;   /* of the check */
        usec_t without;      /* for how long no verdict has been possible */
        usec_t with;         /* for how long it has been certain */
        GHashTable *told;    /* ID of an alert -> ID of the incident whose CANNOT PROBE was made for it */
        GHashTable *overdue; /* ID of an alert -> usec_t *, how long nothing has held that message back */
} SimSilence;

/* How many voters may vote so, and how many surely vote for the committed state. */
typedef struct Chances {
        size_t n, ok, failed, agree;
} Chances;

void sim_silence_free(void *data) {
        SimSilence *silence = data;

        g_hash_table_unref(silence->told);
        g_hash_table_unref(silence->overdue);
        g_free(silence);
}

static SimSilence *silence_of(Sim *sim, const char *check_id) {
        SimSilence *silence = g_hash_table_lookup(sim->oracle->silences, check_id);

        if (!silence) {
                silence = g_new0(SimSilence, 1);
                silence->told = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
                silence->overdue = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
                g_hash_table_insert(sim->oracle->silences, g_strdup(check_id), silence);
        }
        return silence;
}

/* ---- the world ---- */

static bool reaches(const Sim *sim, const SimNode *from, const SimNode *to) {
        return from && to && from->up && to->up && !sim->net.cut[from->index][to->index];
}

static bool lacks_line(Sim *sim, const SimNode *voter, const Check *check) {
        const Check *line = check_has_path(check) ? value_check(sim->oracle->newest, check->via) : NULL;

        return line && sim->paths[voter->index][target_of(sim, line)].sees != OBSERVATION_OK;
}

static SimPath find_path(Sim *sim, const SimNode *voter, const Check *check) {
        if (check->type == CHECK_BEAT)
                return (SimPath){ .sure = false };
        if (lacks_line(sim, voter, check))
                return (SimPath){ .sees = OBSERVATION_ABSTAINED, .sure = true };
        if (check->type != CHECK_NODE)
                return sim->paths[voter->index][target_of(sim, check)];
        if (reaches(sim, sim_find(sim, check->id), voter) &&
                        self_watch_is_behind(sim, sim_find(sim, check->id)))
                return (SimPath){ .sure = false };
        /* A node that is heard can still fail its check, by its disk or its reboots. */
        if (reaches(sim, sim_find(sim, check->id), voter))
                return (SimPath){ .sees = OBSERVATION_OK, .sure = sim->witness == NULL || sim->scene };
        return (SimPath){ .sees = OBSERVATION_FAILED, .sure = true };
}

static Chances count_chances(Sim *sim, const SimNode *master, const Check *check) {
        const Value *value = sim->oracle->newest;
        const CheckStatus *status = value_object(value, RECORD_STATUS, check->id);
        CheckState state = status ? status->state : CHECK_UNKNOWN;
        Chances chances = { .n = oracle_n_voters(value, check) };

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const SimNode *voter = sim_find(sim, value_voter(value, i));
                SimPath path;

                if (!oracle_votes_on(value, check, i) || !reaches(sim, voter, master))
                        continue;
                path = find_path(sim, voter, check);
                chances.ok += !path.sure || path.sees == OBSERVATION_OK;
                chances.failed += !path.sure || path.sees == OBSERVATION_FAILED;
                chances.agree += path.sure &&
                                 ((state == CHECK_UP && path.sees == OBSERVATION_OK) ||
                                                 (state == CHECK_DOWN && path.sees == OBSERVATION_FAILED));
        }
        return chances;
}

/* ---- what must be sent ---- */

static bool is_at_work(const Moment *at, const char *node_id) {
        const Check *node = value_object(at->value, RECORD_CHECK, node_id);

        return node && moment_in_window(at, node, at->rules->grace);
}

static bool knows_cause(Sim *sim, const Moment *at, const Check *check, const Alert *alert) {
        const Value *value = at->value;
        size_t n = oracle_n_voters(value, check), n_known = 0;

        if (check_has_path(check) && outages_is_known(sim, value_check(value, check->via)->id, alert->id))
                return true;
        for (size_t i = 0; i < value_n_voters(value); i++) {
                const char *node_id = value_voter(value, i);
                const CheckStatus *node = value_object(value, RECORD_STATUS, node_id);
                const bool was_down =
                                node && (node->state == CHECK_DOWN || moment_is_within(at, node->down_end,
                                                                                      at->rules->grace));
                const bool is_planned = (n == 1 || was_down) && is_at_work(at, node_id);

                n_known += oracle_votes_on(value, check, i) &&
                           (is_planned || outages_is_known(sim, node_id, alert->id));
        }
        return n_known > 0 && n - n_known < oracle_n_for_up(value, check);
}

static bool is_told(Sim *sim, const SimSilence *silence, const Alert *alert) {
        const char *id = g_hash_table_lookup(silence->told, alert->id);
        const Incident *incident = id ? value_object(sim->oracle->newest, RECORD_INCIDENT, id) : NULL;

        return incident && incident->phase == INCIDENT_OPEN;
}

bool silences_is_told(Sim *sim, const Check *check, const Alert *alert) {
        return is_told(sim, silence_of(sim, check->id), alert);
}

static bool waits_as_later_level(
                const Moment *at, const SimSilence *silence, const Check *check, const Alert *alert) {
        return (alert->customer || moment_has_earlier_level(at, check, alert, check)) &&
               silence->without <=
                               delay_of(check, alert) * 11 / 10 +
                                               usec_sub(2 * check_interval(check), at->rules->cannot_probe) +
                                               NOTICE_USEC;
}

static void expect_messages(
                Sim *sim, const SimNode *master, const Check *check, SimSilence *silence, usec_t passed) {
        const Moment at = moment_now(sim, master);
        g_autoptr(GPtrArray) alerts = value_in_order(at.value, RECORD_ALERT);

        FOREACH (const Alert, alert, alerts) {
                usec_t *overdue = g_hash_table_lookup(silence->overdue, alert->id);

                if (is_told(sim, silence, alert) || waits_as_later_level(&at, silence, check, alert) ||
                                knows_cause(sim, &at, check, alert) ||
                                moment_hold(&at, check, alert, at.now) || moment_is_off_duty(&at, alert)) {
                        g_hash_table_remove(silence->overdue, alert->id);
                        continue;
                }
                if (!overdue) {
                        overdue = g_new0(usec_t, 1);
                        g_hash_table_insert(silence->overdue, g_strdup(alert->id), overdue);
                }
                *overdue += passed;
                if (*overdue > oracle_patience(sim, alert))
                        sim_fail(sim, "%s can get no verdict, and %s is not notified", check->id, alert->id);
        }
}

static void watch_check(Sim *sim, const SimNode *master, const Check *check, usec_t passed) {
        SimSilence *silence = silence_of(sim, check->id);
        Chances chances = count_chances(sim, master, check);
        usec_t wait = MAX(sim->rules.cannot_probe, 2 * check_interval(check));
        bool is_steady = passed > 0 && !sim->faults && !check->disabled &&
                         silence->revision == check->revision;
        bool is_impossible = chances.ok < oracle_n_for_up(sim->oracle->newest, check) &&
                             chances.failed < oracle_n_for_down(sim->oracle->newest, check);
        bool is_certain = chances.agree >= oracle_n_for_up(sim->oracle->newest, check) &&
                          sim->net.loss_percent == 0;

        silence->revision = check->revision;
        silence->without = is_steady && is_impossible ? silence->without + passed : 0;
        silence->with = is_steady && is_certain ? silence->with + passed : 0;
        /* The master's clock may be 5 % slow. */
        if (silence->without > wait * 11 / 10 + NOTICE_USEC)
                expect_messages(sim, master, check, silence, passed);
        else
                g_hash_table_remove_all(silence->overdue);
}

void silences_watch(Sim *sim, const SimNode *master, usec_t passed) {
        size_t n;
        Record *const *checks = value_slice(sim->oracle->newest, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++)
                watch_check(sim, master, checks[i]->object, passed > BREAK_USEC ? 0 : passed);
}

/* ---- commits ---- */

void silences_note(Sim *sim, const char *alert_id, const NoticeItem *item) {
        if (item->event == NOTICE_CANNOT_PROBE)
                g_hash_table_replace(silence_of(sim, notice_item_check_id(item))->told, g_strdup(alert_id),
                                g_strdup(item->incident));
}

void silences_follow(Sim *sim, const Incident *opened) {
        const char *check_id = opened->transition->check->id;

        if (silence_of(sim, check_id)->with > NOTICE_USEC)
                sim_fail(sim, "%s has a verdict, and counts as not probed", check_id);
}
