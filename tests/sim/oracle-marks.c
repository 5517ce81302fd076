/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The mark "unstable" begins only if a majority of the voters had 5 drops in its last 40 probes. It ends
 * only if a majority had 120 good probes in a row and the calm time, or if the check is no longer watched
 * for it. While the network loses nothing, the mark must also follow these majorities.
 *
 * This file counts the probes of each process by itself. It shares no code with verdict/recent.c. */

#include "oracle.h"

#define N_LAST 40
#define N_DROPS 5
#define N_GOOD 120
#define N_QUIET 10
#define QUIET_SPAN_USEC (20 * USEC_PER_MINUTE)
/* A vote may arrive 30 s late and count for 30 s. The faults can delay its commit by a minute. */
#define VOTE_LASTS_USEC (120 * USEC_PER_SEC)
#define FOLLOW_USEC (10 * USEC_PER_SEC) /* an idle master, after the next probe of each voter */

/* The probes that one process has made of one check with its present settings. */
typedef struct Probes {
        unsigned life;
        unsigned n, n_good;      /* n_good: in a row */
        unsigned drops[N_DROPS]; /* the numbers of the last ones, the latest first; 0: none */
        usec_t failed_at;        /* by the node's clock */
        Reading reading;
} Probes;

typedef struct Witness {
        Probes probes;
        usec_t found_at[_READING_MAX]; /* true time, by any process of the node; 0: never */
} Witness;

/* What a majority has found without a break. */
typedef struct Agreement {
        Reading reading;
        usec_t lasts;
} Agreement;

/* ---- the voters ---- */

static Witness *witness_of(const Sim *sim, const char *node_id, const char *check_id) {
        g_autofree char *key = g_strconcat(node_id, " ", check_id, NULL);
        Witness *witness = g_hash_table_lookup(sim->oracle->witnesses, key);

        if (!witness) {
                witness = g_new0(Witness, 1);
                g_hash_table_insert(sim->oracle->witnesses, g_steal_pointer(&key), witness);
        }
        return witness;
}

static bool has_bad_dependency(const Value *value, const Check *check) {
        for (char **p = check->depends_on; p && *p; p++) {
                const Check *other = value_check(value, *p);
                const CheckStatus *status = other ? value_object(value, RECORD_STATUS, other->id) : NULL;

                if (status && status->state == CHECK_DOWN)
                        return true;
                if (other && has_bad_dependency(value, other))
                        return true;
        }
        return false;
}

static void push(unsigned numbers[static N_DROPS], unsigned number) {
        for (size_t i = N_DROPS - 1; i > 0; i--)
                numbers[i] = numbers[i - 1];
        numbers[0] = number;
}

static bool are_all_recent(const Probes *probes, const unsigned numbers[static N_DROPS]) {
        return numbers[N_DROPS - 1] > 0 && probes->n - numbers[N_DROPS - 1] < N_LAST;
}

static void add_failure(const Sim *sim, const SimNode *node, const Check *check, Probes *probes) {
        const Moment at = { verdict_value(core_verdict(node->core)), &sim->rules, sim_time(sim, node) };

        if (probes->n_good > 0 && !has_bad_dependency(at.value, check) &&
                        !moment_in_window(&at, check, /* longer= */ 0))
                push(probes->drops, probes->n);
        probes->n_good = 0;
        probes->failed_at = sim_clock(sim, node);
}

static Reading judge_probes(const Sim *sim, const SimNode *node, const Probes *probes) {
        /* A node keeps whole seconds. */
        const bool is_calm = sim_clock(sim, node) + USEC_PER_SEC >= probes->failed_at + sim->rules.calm;
        const bool is_quiet = probes->n_good >= N_QUIET &&
                              sim_clock(sim, node) >= probes->failed_at + QUIET_SPAN_USEC;

        if (probes->n_good >= N_GOOD && is_calm)
                return READING_STEADY;
        if (is_quiet)
                return READING_FEW_DROPS;
        if (are_all_recent(probes, probes->drops))
                return READING_UNSTABLE;
        return probes->n_good >= N_QUIET ? READING_FEW_DROPS : READING_NONE;
}

void marks_probed(Sim *sim, const SimNode *node, const Observation *observation) {
        const Check *check = value_object(core_value(node->core), RECORD_CHECK, observation->check_id);
        Witness *witness = witness_of(sim, node->id, observation->check_id);
        Probes *probes = &witness->probes;

        if (!check)
                return;
        if (probes->life != node->life)
                *probes = (Probes){ .life = node->life, .failed_at = sim_clock(sim, node) };
        probes->reading = READING_NONE;
        if (observation->result == OBSERVATION_ABSTAINED)
                return;

        probes->n++;
        if (observation->result == OBSERVATION_FAILED)
                add_failure(sim, node, check, probes);
        else
                probes->n_good++;
        probes->reading = judge_probes(sim, node, probes);
        witness->found_at[probes->reading] = sim->now;
}

void marks_committed(Sim *sim, const SimNode *node, const Value *before, const Value *after) {
        const int rank = value_voter_rank(after, node->id);
        size_t n;
        Record *const *checks = value_slice(before, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = value_object(after, RECORD_CHECK, checks[i]->id);

                if (!check || check_probes_differently(checks[i]->object, check) || rank < 0 ||
                                !oracle_votes_on(after, check, (size_t) rank))
                        witness_of(sim, node->id, checks[i]->id)->probes = (Probes){};
        }
}

bool marks_majority_found(const Sim *sim, const Value *value, const Check *check, Reading reading) {
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const usec_t at = witness_of(sim, value_voter(value, i), check->id)->found_at[reading];

                n += oracle_votes_on(value, check, i) && at > 0 && sim->now < at + VOTE_LASTS_USEC;
        }
        return n * 2 > oracle_n_voters(value, check);
}

/* ---- what may be committed ---- */

static bool is_watched(const Check *check) {
        return check && !check->disabled && check->unstable == MARKING_ON && check->type != CHECK_NODE &&
               check->type != CHECK_BEAT;
}

/* The voters may have changed between the decision and its commit. */
static bool was_found(const Sim *sim, const char *check_id, Reading reading) {
        const GPtrArray *eras = sim->oracle->eras;

        for (unsigned i = eras->len; i > 0; i--) {
                const Era *era = g_ptr_array_index(eras, i - 1);
                const Check *check = value_object(era->value, RECORD_CHECK, check_id);

                if (is_watched(check) && marks_majority_found(sim, era->value, check, reading))
                        return true;
                if (era->start + VOTE_LASTS_USEC < sim->now)
                        break;
        }
        return false;
}

const char *mark_of(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        return status && status->instability != INSTABILITY_NONE ? status->unstable_incident : NULL;
}

/* One commit can disable a check and enable it again. So any edit may end the mark, but without STABLE. */
static void follow_end(Sim *sim, const Value *before, const Value *after, const char *check_id) {
        const Incident *incident = value_object(after, RECORD_INCIDENT, mark_of(before, check_id));
        const Record *check = value_find(after, RECORD_CHECK, check_id);
        const bool is_stable = incident && incident->phase == INCIDENT_RECOVERED;
        const bool is_edited = check != value_find(before, RECORD_CHECK, check_id);

        sim_say(sim, NULL, "%s is no longer marked", check_id);
        if (is_stable && !was_found(sim, check_id, READING_STEADY))
                sim_fail(sim, "%s counts as stable, and no majority had enough good probes", check_id);
        if (!is_stable && !is_edited && is_watched(check->object))
                sim_fail(sim, "%s loses its mark for no reason", check_id);
}

static void follow_beginning(Sim *sim, const Value *after, const char *check_id) {
        sim_say(sim, NULL, "%s is marked as unstable", check_id);
        sim->count.marks++;
        if (!was_found(sim, check_id, READING_UNSTABLE))
                sim_fail(sim, "%s is marked, and no majority had enough drops", check_id);
        if (!value_find(after, RECORD_INCIDENT, mark_of(after, check_id)))
                sim_fail(sim, "%s is marked without an incident", check_id);
}

void marks_follow(Sim *sim, const Value *before, const Value *after) {
        size_t n;
        Record *const *states = value_slice(after, RECORD_STATUS, &n);

        for (size_t i = 0; i < n; i++) {
                const char *id = states[i]->id, *old = mark_of(before, id), *new = mark_of(after, id);

                if (g_strcmp0(old, new) == 0)
                        continue;
                if (old)
                        follow_end(sim, before, after, id);
                if (finding(FOUND_MARK, new))
                        follow_beginning(sim, after, id);
        }
}

/* ---- what must be committed ---- */

static Reading find_majority(Sim *sim, const SimNode *master, const Check *check) {
        const Value *value = sim->oracle->newest;
        const size_t need = oracle_n_voters(value, check) / 2 + 1;
        size_t n[_READING_MAX] = {};

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const SimNode *voter = sim_find(sim, value_voter(value, i));
                const Probes *probes = &witness_of(sim, value_voter(value, i), check->id)->probes;

                if (voter && node_runs(sim, voter) && probes->life == voter->life &&
                                !sim->net.cut[voter->index][master->index] &&
                                !sim->net.cut[master->index][voter->index])
                        n[probes->reading] += oracle_votes_on(value, check, i);
        }
        if (n[READING_UNSTABLE] >= need)
                return READING_UNSTABLE;
        if (n[READING_STEADY] >= need)
                return READING_STEADY;
        return n[READING_STEADY] + n[READING_FEW_DROPS] >= need ? READING_FEW_DROPS : READING_NONE;
}

Reading marks_sure_reading(const Sim *sim, const Check *check) {
        const Agreement *agreement = g_hash_table_lookup(sim->oracle->agreements, check->id);

        if (!agreement || agreement->lasts <= check_interval(check) + FOLLOW_USEC)
                return READING_NONE;
        return agreement->reading;
}

static void watch_check(Sim *sim, const SimNode *master, const Check *check, usec_t passed) {
        const CheckStatus *status = value_object(sim->oracle->newest, RECORD_STATUS, check->id);
        const bool is_judged = passed > 0 && !sim->faults && sim->net.is_prompt &&
                               sim->net.loss_percent == 0 && is_watched(check) && status &&
                               status->state != CHECK_UNKNOWN;
        Agreement *agreement = g_hash_table_lookup(sim->oracle->agreements, check->id);
        Reading reading = is_judged ? find_majority(sim, master, check) : READING_NONE;

        if (!agreement) {
                agreement = g_new0(Agreement, 1);
                g_hash_table_insert(sim->oracle->agreements, g_strdup(check->id), agreement);
        }
        *agreement = (Agreement){ reading, reading == agreement->reading ? agreement->lasts + passed : 0 };
        if (!is_judged)
                return;

        reading = marks_sure_reading(sim, check);
        if (reading == READING_UNSTABLE && status->instability != INSTABILITY_FAILING)
                sim_fail(sim, "a majority has enough drops, and %s is not marked as failing", check->id);
        if (reading == READING_FEW_DROPS && status->instability == INSTABILITY_FAILING)
                sim_fail(sim, "a majority has few drops, and %s is still marked as failing", check->id);
        if (reading == READING_STEADY && status->instability != INSTABILITY_NONE)
                sim_fail(sim, "a majority has enough good probes, and %s keeps its mark", check->id);
}

void marks_watch(Sim *sim, const SimNode *master, usec_t passed) {
        size_t n;
        Record *const *checks = value_slice(sim->oracle->newest, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++)
                watch_check(sim, master, checks[i]->object, passed);
}
