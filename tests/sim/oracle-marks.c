/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The mark "unstable" begins only if a majority of the voters had 5 drops in its last 40 probes. It ends
 * only if a majority had ten gaps of good probes and the calm time, or if the check is no longer watched for
 * it. Its dates are those of the failures. While the network loses nothing, the mark must also follow these
 * majorities.
 *
 * This file counts the probes of each process by itself. It shares no code with verdict/recent.c. */

#include "model/path.h"
#include "oracle.h"

#define N_LAST 40
#define N_DROPS 5
#define N_GOOD_MIN 20
#define N_GOOD_MAX 120
#define N_GAPS 10
#define N_IN_MEAN 16
#define FRACTIONS 64 /* of a probe, in which a node keeps the mean gap */
#define N_BLIPS 2
#define N_LAST_FOR_BLIPS 24
#define BLIP_LENGTH 2
/* A vote may arrive 30 s late and count for 30 s. The faults can delay its commit by a minute. */
#define VOTE_LASTS_USEC (120 * USEC_PER_SEC)
#define FOLLOW_USEC (10 * USEC_PER_SEC)    /* an idle master, after the next probe of each voter */
#define LATE_VOTE_USEC (30 * USEC_PER_SEC) /* the most by which a datagram is late */
#define DATE_ERROR_USEC (3 * USEC_PER_SEC) /* whole seconds, and the way of a vote */

/* Failed probes in a row. Instants are true time, unless they are named after the node's clock. */
typedef struct Failures {
        unsigned n;
        bool began_down, may_drop;
        usec_t first_at, last_at, last_clock;
} Failures;

/* The probes that one process has made of one check with its present settings. */
typedef struct Probes {
        unsigned life;
        unsigned n, n_good; /* n_good: since the last failure outside an outage */
        Failures run;
        unsigned drops[N_DROPS],
                        blips[N_DROPS]; /* the numbers of their last probes, the latest first; 0: none */
        usec_t drop_at[N_DROPS];
        bool is_in_episode; /* it had enough drops, and has not been steady since */
        int gap, n_gaps;
        bool has_failed;
        usec_t failed_clock; /* or else its first probe */
        unsigned readings;   /* a bit for each Reading */
} Probes;

/* What any process of the node has seen. 0: never. */
typedef struct Witness {
        Probes probes;
        usec_t found_at[_READING_MAX];
        usec_t episode_at;  /* the first counted drop of its last episode */
        usec_t failed_at;   /* outside an outage */
        usec_t counts_from; /* the first probe of its last process */
} Witness;

/* What a majority has found without a break. */
typedef struct Agreement {
        Reading reading;
        usec_t lasts, erratic_for;
} Agreement;

/* ---- the voters ---- */

#define ANY_NODE "*" /* its witness has the latest found_at of all nodes */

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
        for (unsigned i = 0; check_dependency_at(check, i); i++) {
                const Check *other = value_check(value, check_dependency_at(check, i));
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

static bool is_among_last(const Probes *probes, unsigned number, unsigned n_last) {
        return number > 0 && probes->n - number < n_last;
}

static void add_failure(
                const Sim *sim, const SimNode *node, const Check *check, bool is_down, Probes *probes) {
        const Moment at = { verdict_value(core_verdict(node->core)), &sim->rules, sim_time(sim, node) };

        if (probes->run.n == 0 && probes->n > 0)
                probes->run = (Failures){
                        .began_down = is_down,
                        .may_drop = !has_bad_dependency(at.value, check) &&
                                    !moment_in_window(&at, check, /* longer= */ 0),
                        .first_at = sim->now,
                };
        probes->run.n++;
        probes->run.last_at = sim->now;
        probes->run.last_clock = sim_clock(sim, node);
}

static void add_drop(Witness *witness) {
        Probes *probes = &witness->probes;

        if (probes->is_in_episode || is_among_last(probes, probes->drops[0], N_LAST)) {
                probes->n_gaps = MIN(probes->n_gaps + 1, N_IN_MEAN);
                probes->gap += ((int) MIN(probes->n_good, N_GOOD_MAX) * FRACTIONS - probes->gap) /
                               probes->n_gaps;
        } else
                probes->n_gaps = 0;
        push(probes->drops, probes->n);
        if (probes->run.n <= BLIP_LENGTH)
                push(probes->blips, probes->n);
        for (size_t i = N_DROPS - 1; i > 0; i--)
                probes->drop_at[i] = probes->drop_at[i - 1];
        probes->drop_at[0] = probes->run.first_at;
        if (!probes->is_in_episode && is_among_last(probes, probes->drops[N_DROPS - 1], N_LAST)) {
                probes->is_in_episode = true;
                witness->episode_at = probes->drop_at[N_DROPS - 1];
        }
}

/* Failures that have taken the check down are an outage, and change nothing here. */
static void add_success(Witness *witness, bool is_down) {
        Probes *probes = &witness->probes;

        if (probes->run.n > 0 && (probes->run.began_down || !is_down)) {
                if (probes->run.may_drop)
                        add_drop(witness);
                probes->has_failed = true;
                probes->failed_clock = probes->run.last_clock;
                probes->n_good = 0;
                witness->failed_at = probes->run.last_at;
        }
        probes->run = (Failures){};
        probes->n_good++;
}

/* Whether that part of the wait is over: 1 for all of it, 2 for half. A node keeps whole seconds. */
static bool has_waited(const Sim *sim, const SimNode *node, const Probes *probes, unsigned part) {
        const int needed = probes->n_gaps < N_DROPS - 1 ? N_GOOD_MAX : N_GAPS * probes->gap / FRACTIONS;
        const usec_t from = probes->failed_clock - probes->failed_clock % USEC_PER_SEC;

        return probes->n_good >= (unsigned) CLAMP(needed, N_GOOD_MIN, N_GOOD_MAX) / part &&
               sim_clock(sim, node) >= from + sim->rules.calm / part;
}

static unsigned judge_probes(const Sim *sim, const SimNode *node, Probes *probes) {
        const bool is_steady = probes->run.n == 0 && has_waited(sim, node, probes, 1);
        const bool is_calm = has_waited(sim, node, probes, 2);
        bool is_unstable, is_erratic;

        if (is_steady && probes->is_in_episode) {
                probes->is_in_episode = false;
                for (size_t i = 0; i < N_DROPS; i++)
                        probes->drops[i] = probes->blips[i] = 0;
        }
        is_unstable = !is_calm && is_among_last(probes, probes->drops[N_DROPS - 1], N_LAST);
        is_erratic = is_among_last(probes, probes->blips[N_BLIPS - 1], N_LAST_FOR_BLIPS);
        return (unsigned) is_unstable << READING_UNSTABLE |
               (unsigned) (probes->has_failed && !is_calm) << READING_FAILING |
               (unsigned) is_steady << READING_STEADY | (unsigned) is_calm << READING_CALM |
               (unsigned) is_erratic << READING_ERRATIC;
}

void marks_probed(Sim *sim, const SimNode *node, const Observation *observation) {
        const Value *value = verdict_value(core_verdict(node->core));
        const Check *check = value_object(core_value(node->core), RECORD_CHECK, observation->check_id);
        const CheckStatus *status = value_object(value, RECORD_STATUS, observation->check_id);
        const bool is_down = status && status->state == CHECK_DOWN;
        Witness *witness = witness_of(sim, node->id, observation->check_id);
        Probes *probes = &witness->probes;

        if (!check || reach_only_tries(core_value(node->core), check, node)) /* a try leaves no trace */
                return;
        if (probes->life != node->life) {
                *probes = (Probes){ .life = node->life, .failed_clock = sim_clock(sim, node) };
                witness->counts_from = sim->now;
        }
        probes->readings = 0;
        if (observation->result == OBSERVATION_ABSTAINED)
                return;

        if (observation->result == OBSERVATION_FAILED)
                add_failure(sim, node, check, is_down, probes);
        else
                add_success(witness, is_down);
        probes->n++;
        probes->readings = judge_probes(sim, node, probes);
        for (Reading reading = 0; reading < _READING_MAX; reading++)
                if (probes->readings & 1U << reading) {
                        witness->found_at[reading] = sim->now;
                        witness_of(sim, ANY_NODE, check->id)->found_at[reading] = sim->now;
                }
}

static bool has_same_voters(const Value *before, const Check *old, const Value *after, const Check *new) {
        if (value_n_voters(before) != value_n_voters(after))
                return false;
        for (size_t i = 0; i < value_n_voters(after); i++)
                if (!g_str_equal(value_voter(before, i), value_voter(after, i)) ||
                                oracle_votes_on(before, old, i) != oracle_votes_on(after, new, i))
                        return false;
        return true;
}

/* A node forgets its probes when the voters change, unless it is one of them. A probe that is still running
 * then is the first of its next record. */
void marks_committed(Sim *sim, const SimNode *node, const Value *before, const Value *after) {
        const int rank = value_voter_rank(after, node->id);
        size_t n;
        Record *const *checks = value_slice(before, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = value_object(after, RECORD_CHECK, checks[i]->id);

                if (!check || check_probes_differently(checks[i]->object, check) || rank < 0 ||
                                (!oracle_votes_on(after, check, (size_t) rank) &&
                                                !has_same_voters(before, checks[i]->object, after, check)))
                        witness_of(sim, node->id, checks[i]->id)->probes = (Probes){};
        }
}

static bool has_found(const Sim *sim, const char *node_id, const char *check_id, Reading reading) {
        const usec_t at = witness_of(sim, node_id, check_id)->found_at[reading];

        return at > 0 && sim->now < at + VOTE_LASTS_USEC;
}

bool marks_majority_found(const Sim *sim, const Value *value, const Check *check, Reading reading) {
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++)
                n += has_found(sim, value_voter(value, i), check->id, reading) &&
                     oracle_votes_on(value, check, i);
        return n > 0 && n * 2 > oracle_n_voters(value, check);
}

/* By how much the master can misdate a probe of that time. Two clocks differ by a tenth of their pace. A
 * vote is dated by its arrival, so the last late one misleads the master even if the network is prompt by
 * now. */
static usec_t date_error(const Sim *sim, usec_t at) {
        const bool is_calm = !sim->faults && sim->net.is_prompt;
        const bool may_be_misled =
                        sim->net.late_until > 0 && sim->now < sim->net.late_until + LATE_VOTE_USEC;
        const usec_t calm_error = DATE_ERROR_USEC + (may_be_misled ? LATE_VOTE_USEC : 0);

        return sim->skew + usec_sub(sim->now, at) / 9 + (is_calm ? calm_error : VOTE_LASTS_USEC);
}

bool marks_majority_failed(
                const Sim *sim, const Value *value, const Check *check, usec_t since, bool surely) {
        const usec_t from = usec_sub(since, WALL_USEC), error = date_error(sim, from);
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const Witness *witness = witness_of(sim, value_voter(value, i), check->id);

                if (!oracle_votes_on(value, check, i) || witness->failed_at == 0)
                        continue;
                n += surely ? (witness->probes.readings & 1U << READING_FAILING) &&
                                                     witness->failed_at > from + error
                            : witness->failed_at + error >= from;
        }
        return n * 2 > oracle_n_voters(value, check);
}

/* ---- what may be committed ---- */

bool marks_is_watched(const Check *check) {
        return check && !check->disabled && check->unstable == MARKING_ON && check->type != CHECK_NODE &&
               check->type != CHECK_BEAT;
}

/* The voters may have changed between the decision and its commit. */
static bool was_found(const Sim *sim, const char *check_id, Reading reading) {
        const GPtrArray *eras = sim->oracle->eras;

        if (!has_found(sim, ANY_NODE, check_id, reading)) /* a busy play has hundreds of recent eras */
                return false;
        for (unsigned i = eras->len; i > 0; i--) {
                const Era *era = g_ptr_array_index(eras, i - 1);
                const Check *check = value_object(era->value, RECORD_CHECK, check_id);

                if (marks_is_watched(check) && marks_majority_found(sim, era->value, check, reading))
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

typedef struct Range {
        usec_t earliest, latest;
} Range;

static void widen(Range *range, usec_t at) {
        if (at > 0)
                *range = (Range){ MIN(range->earliest, at), MAX(range->latest, at) };
}

/* The master takes each date from one of the voters. It may move a date up to that of the other end. If all
 * voters have restarted, the end is the last failure that was committed. Without one, it is their first
 * probe, or the start of the last time without a master. */
static void check_date(Sim *sim, const char *check_id, usec_t date, bool is_start, usec_t not_before,
                usec_t committed) {
        const bool may_guess = !is_start && committed < not_before;
        const usec_t at = usec_sub(date, WALL_USEC);
        Range range = { USEC_INFINITY, usec_sub(not_before, WALL_USEC) };

        for (unsigned i = 0; i < sim->n_nodes; i++) {
                const Witness *witness = witness_of(sim, sim->nodes[i].id, check_id);

                widen(&range, is_start ? witness->episode_at : witness->failed_at);
                widen(&range, may_guess ? witness->counts_from : 0);
        }
        widen(&range, usec_sub(committed, WALL_USEC));
        if (may_guess)
                widen(&range, usec_sub(history_skipped(value_history(sim->oracle->newest)).from, WALL_USEC));
        if (at + date_error(sim, at) < range.earliest || at > range.latest + date_error(sim, range.latest))
                sim_fail(sim, "the mark of %s is dated to %s at %.3f s, and no voter saw that", check_id,
                                is_start ? "begin" : "end", (double) at / USEC_PER_SEC);
}

/* One commit can disable a check and enable it again. So any edit may end the mark, but without STABLE. */
static usec_t last_failure_of(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        return status ? status->unstable_until : 0;
}

static void follow_last_failure(Sim *sim, const Value *before, const CheckStatus *status) {
        const usec_t stored = last_failure_of(before, status->check_id);

        if (status->instability != INSTABILITY_NONE && status->unstable_until > stored)
                check_date(sim, status->check_id, status->unstable_until, /* is_start= */ false,
                                status->unstable_since,
                                MAX(stored, status->instability == INSTABILITY_FAILING
                                                                ? status->unstable_since
                                                                : 0));
}

static void follow_end(Sim *sim, const Value *before, const Value *after, const char *check_id) {
        const Incident *incident = value_object(after, RECORD_INCIDENT, mark_of(before, check_id));
        const Record *check = value_find(after, RECORD_CHECK, check_id);
        const bool is_stable = incident && incident->phase == INCIDENT_RECOVERED;
        const bool is_edited = check != value_find(before, RECORD_CHECK, check_id);

        sim_say(sim, NULL, "%s is no longer marked", check_id);
        if (is_stable && !was_found(sim, check_id, READING_STEADY))
                sim_fail(sim, "%s counts as stable, and no majority had enough good probes", check_id);
        if (is_stable)
                check_date(sim, check_id, transition_began(incident->transition), /* is_start= */ false,
                                incident->since, last_failure_of(before, check_id));
        if (!is_stable && !is_edited && marks_is_watched(check->object))
                sim_fail(sim, "%s loses its mark for no reason", check_id);
}

static void follow_beginning(Sim *sim, const Value *before, const Value *after, const char *check_id) {
        const CheckStatus *old = value_object(before, RECORD_STATUS, check_id);
        const CheckStatus *status = value_object(after, RECORD_STATUS, check_id);

        sim_say(sim, NULL, "%s is marked as unstable", check_id);
        sim->count.marks++;
        if (!was_found(sim, check_id, READING_UNSTABLE))
                sim_fail(sim, "%s is marked, and no majority had enough drops", check_id);
        if (!value_find(after, RECORD_INCIDENT, mark_of(after, check_id)))
                sim_fail(sim, "%s is marked without an incident", check_id);
        check_date(sim, check_id, status->unstable_since, /* is_start= */ true,
                        old ? old->unstable_until : 0, /* committed= */ 0);
}

static bool is_settling(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        return status && status->instability == INSTABILITY_SETTLING;
}

void marks_follow(Sim *sim, const Value *before, const Value *after) {
        size_t n;
        Record *const *states = value_slice(after, RECORD_STATUS, &n);

        for (size_t i = 0; i < n; i++) {
                const char *id = states[i]->id, *old = mark_of(before, id), *new = mark_of(after, id);

                if (is_settling(after, id) && !is_settling(before, id) && !was_found(sim, id, READING_CALM))
                        sim_fail(sim, "%s is settling, and no majority has waited for half the time", id);
                follow_last_failure(sim, before, states[i]->object);
                if (g_strcmp0(old, new) == 0)
                        continue;
                if (old)
                        follow_end(sim, before, after, id);
                if (finding(FOUND_MARK, new))
                        follow_beginning(sim, before, after, id);
        }
}

/* ---- what must be committed ---- */

static bool has_majority(Sim *sim, const SimNode *master, const Check *check, Reading reading) {
        const Value *value = sim->oracle->newest;
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const SimNode *voter = sim_find(sim, value_voter(value, i));
                const Probes *probes = &witness_of(sim, value_voter(value, i), check->id)->probes;

                if (voter && node_runs(sim, voter) && probes->life == voter->life &&
                                !sim->net.cut[voter->index][master->index] &&
                                !sim->net.cut[master->index][voter->index])
                        n += (probes->readings & 1U << reading) && oracle_votes_on(value, check, i);
        }
        return n * 2 > oracle_n_voters(value, check);
}

static Reading find_majority(Sim *sim, const SimNode *master, const Check *check) {
        for (Reading reading = READING_UNSTABLE; reading <= READING_CALM; reading++)
                if (has_majority(sim, master, check, reading))
                        return reading;
        return READING_NONE;
}

bool marks_may_be_erratic(const Sim *sim, const char *check_id) {
        return was_found(sim, check_id, READING_ERRATIC);
}

bool marks_is_surely_erratic(Sim *sim, const char *check_id) {
        const Check *check = value_object(sim->oracle->newest, RECORD_CHECK, check_id);
        const Agreement *agreement = g_hash_table_lookup(sim->oracle->agreements, check_id);
        const SimNode *master = faults_leader(sim);

        return marks_is_watched(check) && master && agreement && agreement->erratic_for > FOLLOW_USEC &&
               has_majority(sim, master, check, READING_ERRATIC);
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
                               sim->net.loss_percent == 0 && marks_is_watched(check) && status &&
                               status->state != CHECK_UNKNOWN;
        Agreement *agreement = g_hash_table_lookup(sim->oracle->agreements, check->id);
        Reading reading = is_judged ? find_majority(sim, master, check) : READING_NONE;

        if (!agreement) {
                agreement = g_new0(Agreement, 1);
                g_hash_table_insert(sim->oracle->agreements, g_strdup(check->id), agreement);
        }
        *agreement = (Agreement){ reading, reading == agreement->reading ? agreement->lasts + passed : 0,
                is_judged && has_majority(sim, master, check, READING_ERRATIC)
                                ? agreement->erratic_for + passed
                                : 0 };
        if (!is_judged)
                return;

        reading = marks_sure_reading(sim, check);
        if (reading == READING_UNSTABLE && status->instability != INSTABILITY_FAILING)
                sim_fail(sim, "a majority has enough drops, and %s is not marked as failing", check->id);
        if (reading == READING_FAILING && status->instability == INSTABILITY_SETTLING)
                sim_fail(sim, "a majority has failed again, and %s is still settling", check->id);
        if (reading == READING_CALM && status->instability == INSTABILITY_FAILING)
                sim_fail(sim, "a majority is calm, and %s is still marked as failing", check->id);
        if (reading == READING_STEADY && status->instability != INSTABILITY_NONE)
                sim_fail(sim, "a majority has enough good probes, and %s keeps its mark", check->id);
}

void marks_watch(Sim *sim, const SimNode *master, usec_t passed) {
        size_t n;
        Record *const *checks = value_slice(sim->oracle->newest, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++)
                watch_check(sim, master, checks[i]->object, passed);
}
