/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks of type beat: commits what jobs report to this node, and votes on whether a beat is overdue.
 *
 * The cluster's clock may be set. So each node measures the age of a beat itself, from the
 * moment of its commit. Only a node that was absent at that moment reads the time in the record. */

#include <string.h>

#include "alerts/missed-beats.h"
#include "base/text.h"
#include "cluster/changed-checks.h"
#include "cluster/paths.h"
#include "core/state.h"
#include "model/level.h"
#include "model/reason.h"
#include "wire/codec.h"
#include "wording/time-text.h"

#define SUBMIT_EVERY_USEC USEC_PER_SEC          /* for one check; reports in between are merged */
#define SUBMIT_WITHIN_USEC (7 * USEC_PER_SEC)   /* covers a failover, and ends before a client's timeout */
#define LOOK_EVERY_USEC USEC_PER_MINUTE         /* the wall clock may be set meanwhile */
#define REPLACED_USEC (5 * USEC_PER_MINUTE)     /* a replaced failure must end, also without a verdict */
#define PAST_DEADLINE_USEC (10 * USEC_PER_MSEC) /* then the other nodes find the beat overdue too */
#define OVERDUE_USEC (5 * USEC_PER_SEC)         /* a punctual job causes no test of the uplink */
#define CALLERS_MAX 64                          /* that wait, for one check */

typedef struct Report {
        Beat *beat;      /* NULL: none */
        usec_t taken_at; /* CLOCK_BOOTTIME of beat->at, or else of its start */
} Report;

typedef struct BeatWatch {
        Record *check;
        Calendar *calendar;
        usec_t grace; /* beat_grace(), which is slow */

        Beat *last;           /* committed */
        usec_t seen_at;       /* CLOCK_BOOTTIME when this node learned of the last beat */
        bool witnessed;       /* that was the moment of its commit */
        usec_t start_seen_at; /* the same two for last->started_at */
        bool start_witnessed;
        usec_t vote_at;    /* CLOCK_BOOTTIME of its next deadline, or USEC_INFINITY */
        bool owes_failure; /* the check has not been down for last->replaced_at */

        Report sending; /* repeated until it is committed */
        Report next;
        uint64_t number; /* of the change in progress; 0: none */
        usec_t submit_at;
        GPtrArray *callers; /* IDs of their changes, oldest first */
        unsigned n_sending; /* how many of them wait for `sending` */
} BeatWatch;

struct Beats {
        Value *value;    /* that the watches follow; NULL before the first one */
        GTree *watches;  /* ID of a check -> BeatWatch */
        GPtrArray *busy; /* the watches with a report */
        uint64_t term;   /* of the last commit */
        usec_t look_at;  /* CLOCK_BOOTTIME of the next beats_look() */
};

/* ---- lifecycle ---- */

static void watch_free(void *p) {
        BeatWatch *watch = p;

        (void) record_unref(watch->check);
        (void) calendar_free(watch->calendar);
        (void) beat_free(watch->last);
        (void) beat_free(watch->sending.beat);
        (void) beat_free(watch->next.beat);
        g_ptr_array_unref(watch->callers);
        g_free(watch);
}

static int compare_ids(const void *a, const void *b, void *userdata) {
        return strcmp(a, b);
}

Beats *beats_new(void) {
        Beats *beats = g_new0(Beats, 1);

        beats->watches = g_tree_new_full(compare_ids, NULL, g_free, watch_free);
        beats->busy = g_ptr_array_new();
        return beats;
}

Beats *beats_free(Beats *beats) {
        g_tree_unref(beats->watches);
        g_ptr_array_unref(beats->busy);
        (void) value_unref(beats->value);
        g_free(beats);
        return NULL;
}

/* ---- reports ---- */

static void answer_caller(Core *core, const char *id, ChangeOutcome outcome, const char *text) {
        core_emit(core, CORE_ANSWER)->answer = change_answer_copy(
                        &(ChangeAnswer){ .id = (char *) id, .outcome = outcome, .text = (char *) text });
}

static void answer_callers(
                Core *core, BeatWatch *watch, unsigned n, ChangeOutcome outcome, const char *text) {
        for (; n > 0; n--) {
                answer_caller(core, g_ptr_array_index(watch->callers, 0), outcome, text);
                g_ptr_array_remove_index(watch->callers, 0);
        }
        watch->n_sending = 0;
}

/* Carries over what the end of a later run does not settle. */
static void merge_end(Beat *earlier, Beat *beat) {
        if (earlier->started_at > earlier->at) {
                beat->started_at = earlier->started_at;
                beat->run = TAKE_PTR(earlier->run);
        }
        if (earlier->at > 0 && g_strcmp0(earlier->ended_run, beat->ended_run) != 0 && beat->started_at == 0)
                g_clear_pointer(&beat->ended_run, g_free); /* either may be the run that is open */
        if (!beat->states_start_delay) {
                beat->start_delay = earlier->start_delay;
                beat->states_start_delay = earlier->states_start_delay;
        }
        beat->replaced_at = earlier->failed ? earlier->at : earlier->replaced_at;
        beat->replaced_message =
                        earlier->failed ? beat_failure_text(earlier) : TAKE_PTR(earlier->replaced_message);
}

static void merge_report(Report *report, Beat *beat_consumed, Instant now) {
        _cleanup_(beat_freep) Beat *beat = beat_consumed;
        Beat *earlier = report->beat;

        if (earlier && beat->at == 0) {
                earlier->started_at = beat->started_at;
                g_free(earlier->run);
                earlier->run = TAKE_PTR(beat->run);
                report->taken_at = earlier->at > 0 ? report->taken_at : now.boottime;
                return;
        }
        if (earlier)
                merge_end(earlier, beat);
        (void) beat_free(earlier);
        *report = (Report){ .beat = TAKE_PTR(beat), .taken_at = now.boottime };
}

bool beats_take(Core *core, Instant now, const Change *change) {
        _cleanup_(beat_freep) Beat *beat = NULL;
        BeatWatch *watch;

        if (change->kind != CHANGE_BEAT || core->removed ||
                        codec_decode(&beat_type, change->body, strlen(change->body), (void **) &beat, NULL) <
                                        0)
                return false;
        watch = g_tree_lookup(core->beats->watches, beat->check_id);
        if (!watch || beat->delay > 0) /* a beat from a backup keeps its date, and replaces no later one */
                return false;
        if (watch->callers->len >= CALLERS_MAX) {
                answer_caller(core, change->id, CHANGE_REFUSED,
                                "Too many beats of this check are waiting. Try again later.");
                return true;
        }

        if (!watch->sending.beat && !watch->next.beat)
                g_ptr_array_add(core->beats->busy, watch);
        beat->number = beat->details_number = watch->last->number; /* former/reasons.c needs the marks */
        g_free(beat->node_id);
        beat->node_id = g_strdup(core->node_id);
        beat->exit_number = beat->exit_status != 0 ? beat->number : 0;
        if (value_level(core->value) < LEVEL_2_0) /* the master would refuse the beat */
                beat->known_nodes = 0;
        merge_report(&watch->next, TAKE_PTR(beat), now);
        g_ptr_array_add(watch->callers, g_strdup(change->id));
        return true;
}

/* A node that has just started may have taken the report before it knew the cluster's time. */
static void date_report(Report *report, Instant now) {
        Beat *beat = report->beat;
        usec_t said = beat->at ?: beat->started_at, taken;

        beat->delay = now.boottime - report->taken_at;
        taken = usec_sub(now.realtime, beat->delay);
        if (usec_distance(said, taken) > CLOCK_AGREE_USEC)
                beat_redate(beat, said, taken);
}

static void submit(Core *core, Instant now, BeatWatch *watch) {
        Change *change = change_new();

        if (!watch->sending.beat) {
                watch->sending = watch->next;
                watch->next = (Report){};
                watch->n_sending = watch->callers->len;
        }
        date_report(&watch->sending, now);
        watch->number = ++core->last_number;
        watch->submit_at = now.boottime + SUBMIT_EVERY_USEC;

        change->kind = CHANGE_BEAT;
        change->body = codec_encode_text(&beat_type, watch->sending.beat);
        changes_submit(core, now, change, now.boottime + SUBMIT_WITHIN_USEC, ASKER_BEAT, watch->number);
}

bool beats_submit(Core *core, Instant now) {
        FOREACH (BeatWatch, watch, core->beats->busy)
                if (watch->number == 0 && watch->submit_at <= now.boottime) {
                        submit(core, now, watch);
                        return true;
                }
        return false;
}

usec_t beats_deadline(const Core *core) {
        usec_t deadline = core->beats->look_at;

        FOREACH (const BeatWatch, watch, core->beats->busy)
                if (watch->number == 0)
                        deadline = MIN(deadline, watch->submit_at);
        return deadline;
}

static void settle(Core *core, BeatWatch *watch, const ChangeAnswer *answer) {
        watch->number = 0;
        if (answer->outcome == CHANGE_NO_QUORUM || answer->outcome == CHANGE_UNKNOWN_OUTCOME ||
                        answer->outcome == CHANGE_REFUSED) {
                answer_callers(core, watch, watch->callers->len, CHANGE_UNKNOWN_OUTCOME,
                                "The cluster has not confirmed the beat. This node keeps retrying, unless "
                                "its daemon is restarted. Check the quorum with \"quctl status\".");
                return;
        }
        answer_callers(core, watch, watch->n_sending, answer->outcome, answer->text);
        watch->sending.beat = beat_free(watch->sending.beat);
        if (!watch->next.beat)
                (void) g_ptr_array_remove(core->beats->busy, watch);
}

void beats_answered(Core *core, uint64_t number, const ChangeAnswer *answer) {
        FOREACH (BeatWatch, watch, core->beats->busy)
                if (watch->number == number)
                        return settle(core, watch, answer);
}

/* ---- commits ---- */

static BeatWatch *watch_check(Beats *beats, Record *check) {
        BeatWatch *watch = g_tree_lookup(beats->watches, check->id);

        if (!watch) {
                watch = g_new0(BeatWatch, 1);
                watch->callers = g_ptr_array_new_with_free_func(g_free);
                g_tree_insert(beats->watches, g_strdup(check->id), watch);
        }
        if (watch->check != check) {
                (void) record_unref(watch->check);
                (void) calendar_free(watch->calendar);
                watch->check = record_ref(check);
                watch->calendar = beat_calendar_new(check->object);
                watch->grace = beat_grace(check->object);
        }
        return watch;
}

static void follow_failure(Core *core, Instant now, BeatWatch *watch) {
        const CheckStatus *status = value_object(core->value, RECORD_STATUS, watch->check->id);
        const usec_t replaced_at = watch->last->replaced_at;
        const bool owed = watch->owes_failure;

        watch->owes_failure = replaced_at > 0 &&
                              !(status && (status->state == CHECK_DOWN || status->down_end >= replaced_at));
        if (owed && !watch->owes_failure)
                probing_start(core, watch->check, /* round= */ 0, now.boottime);
}

static void follow_beat(Core *core, Instant now, BeatWatch *watch, bool witnessed) {
        static const Beat none = { .at = RFC3339_LAST_USEC }; /* counts from seen_at */
        const Beat *beat = value_object(core->value, RECORD_BEAT, watch->check->id) ?: &none;

        if (!watch->last || watch->last->started_at != beat->started_at) {
                watch->start_seen_at = now.boottime;
                watch->start_witnessed = witnessed;
        }
        if (!watch->last || watch->last->number != beat->number || watch->last->at != beat->at) {
                if (watch->last && beat->number > 0)
                        probing_start(core, watch->check, /* round= */ 0, now.boottime);
                watch->seen_at = now.boottime;
                watch->witnessed = witnessed;
        }
        if (beat_equal(watch->last, beat))
                return;
        if (watch->last && beat_is_unheard(watch->last) && !beat_is_unheard(beat))
                schedule_hasten(core->schedule, watch->check->id, now.boottime);
        (void) beat_free(watch->last);
        watch->last = beat_copy(beat);
}

static void drop_watch(Core *core, const char *check_id) {
        BeatWatch *watch = g_tree_lookup(core->beats->watches, check_id);

        if (!watch)
                return;
        answer_callers(core, watch, watch->callers->len, CHANGE_NOT_FOUND, "The check was removed.");
        (void) g_ptr_array_remove(core->beats->busy, watch);
        (void) g_tree_remove(core->beats->watches, check_id);
}

/* ---- votes ---- */

static usec_t allowance_of(const BeatWatch *watch) { /* as beat_allowance() */
        return usec_add(watch->grace, watch->last->start_delay);
}

static bool is_overdue(const BeatWatch *watch, usec_t expected, Instant now) {
        return now.realtime > usec_add(expected, allowance_of(watch));
}

/* When the last beat was, by the cluster's clock. */
static usec_t last_beat_at(const BeatWatch *watch, Instant now) {
        usec_t latest = usec_sub(now.realtime, usec_add(now.boottime - watch->seen_at, watch->last->delay));

        return watch->witnessed ? latest : MIN(latest, watch->last->at);
}

/* Without the grace time. USEC_INFINITY: never. */
static usec_t next_beat_at(const BeatWatch *watch, Instant now) {
        const Check *check = watch->check->object;
        usec_t expected = beat_expected_after(check, watch->calendar, watch->last, last_beat_at(watch, now));
        usec_t edited = watch->last->rescheduled_at;

        if (edited == watch->last->absent_until) /* an absence, and no edit; see judge_missing() */
                return expected;
        /* An edit in the future comes from a wrong clock, and must not silence the check until then. */
        if (expected >= edited || edited > usec_add(now.realtime, CLOCK_AGREE_USEC))
                return expected;
        return beat_expected(check, watch->calendar, edited);
}

static usec_t running_for(const BeatWatch *watch, Instant now) {
        const usec_t seen = now.boottime - watch->start_seen_at;

        return watch->start_witnessed ? seen : MAX(seen, usec_sub(now.realtime, watch->last->started_at));
}

static bool runs_too_long(const BeatWatch *watch, Instant now) {
        const Check *check = watch->check->object;

        return check->max_runtime > 0 && watch->last->started_at > 0 &&
               running_for(watch, now) > check->max_runtime;
}

/* reason: copied; NULL if the result is ok */
static void vote(Observation *observation, ObservationResult result, const Reason *reason) {
        observation->result = result;
        observation_set_reason(observation, reason);
}

/* The job may run on the node that took its last beat, or may know no other. NULL: that node is there. */
static char *node_absence_text(const Core *core, Instant now, const Beat *beat, usec_t expected) {
        const CheckStatus *status;
        const Peer *peer;
        PeerLife life;
        bool was_down;

        if (!text_is_set(beat->node_id))
                return NULL;
        peer = value_peer(core->value, beat->node_id);
        if (!peer)
                return g_strdup("; the node that took the last beat was removed");
        status = value_object(core->value, RECORD_STATUS, beat->node_id);
        consensus_peer_life(core->consensus, now.boottime, beat->node_id, &life);
        was_down = status && (status->state == CHECK_DOWN || status->down_end > expected);
        /* After its own start, this node has not heard the others yet. */
        if (!was_down && (life.live || life.last_heard == 0))
                return NULL;
        return g_strdup_printf("; node %s took the last beat, and %s", peer_name(peer),
                        life.live ? "was away since" : "is away");
}

static void vote_missing(const Core *core, const Beat *beat, Instant now, usec_t expected, Reason reason,
                Observation *observation) {
        g_autofree char *absence = node_absence_text(core, now, beat, expected);

        reason.addition = absence;
        reason.down = absence ? 1 : 0;
        reason.last_beat = beat->number > 0 ? beat->at : 0;
        reason.lacks_first_beat = beat->number == 0 && beat->started_at == 0;
        vote(observation, OBSERVATION_FAILED, &reason);
}

/* The same reason on all nodes, and until the job reports something. */
static void vote_overdue(const Core *core, const BeatWatch *watch, Instant now, usec_t expected,
                Observation *observation) {
        const Check *check = watch->check->object;
        g_autofree char *run = watch->calendar ? calendar_format(watch->calendar, expected) : NULL;
        /* The end of a run from before an absence may have been lost. */
        const bool is_running = watch->last->started_at > watch->last->absent_until;
        const ReasonKind late = beat_is_from_server(watch->last) ? REASON_SERVER_LATE : REASON_JOB_LATE;

        vote_missing(core, watch->last, now, expected,
                        (Reason){ .kind = is_running ? REASON_JOB_UNFINISHED : late,
                                        .subject = run,
                                        .limit = run ? 0 : check->every + allowance_of(watch) },
                        observation);
}

/* The beat is missing, but the job may have sent it. */
static void vote_unknown(const Beat *beat, const Check *path, Observation *observation) {
        g_autofree char *from = moment_text(beat->absent_from, /* zones= */ NULL);
        g_autofree char *until = moment_text(beat->absent_until, /* zones= */ NULL);
        g_autofree char *cause = path ? g_strconcat("no report could pass ", path->name, NULL)
                                      : g_strdup("quptime could not receive reports");
        g_autofree char *why = g_strdup_printf(": %s from %s to %s", cause, from, until);
        const char *text = beat_is_from_server(beat) ? "waiting for the server's next report" : NULL;

        vote(observation, OBSERVATION_ABSTAINED,
                        &(Reason){ .kind = REASON_RUN_UNKNOWN, .text = (char *) text, .addition = why });
}

static const char *sender_noun(const Beat *beat) {
        return beat_source(beat) ?: BEAT_SOURCE_JOB;
}

static void vote_without_line(const Check *path, Observation *observation) {
        vote(observation, OBSERVATION_ABSTAINED,
                        &(Reason){ .kind = REASON_PATH_FAILS, .subject = path->name });
}

/* The check's path, if that is down, or has recovered after this instant. Otherwise NULL. */
static const Check *path_dead_since(const Value *value, const Check *check, usec_t instant) {
        const Check *path = check_path(value, check);
        const CheckStatus *status = path ? value_object(value, RECORD_STATUS, path->id) : NULL;

        return status && (status->state == CHECK_DOWN || status->down_end >= instant) ? path : NULL;
}

/* A beat that comes while the path is down shows that the sender has another way. */
static bool is_cut_off(const Value *value, const Check *path, const Beat *beat) {
        const CheckStatus *status = path ? value_object(value, RECORD_STATUS, path->id) : NULL;

        return status && beat->at <= status->since;
}

static void vote_unheard(const Core *core, const Beat *beat, Observation *observation) {
        const Peer *peer = value_peer(core->value, beat->node_id ?: "");
        g_autofree char *last =
                        peer ? g_strdup_printf("; node %s took the last one", peer_name(peer)) : NULL;
        const char *trouble = "cannot report, because no live node takes beats over HTTP";
        g_autofree char *text = NULL;

        if (peer && value_n_voters(core->value) > 1 && missed_beat_needs_last_node(core->value, beat))
                trouble = "may be unable to report, because no live node is known to get the beats";
        text = g_strdup_printf("the %s %s", sender_noun(beat), trouble);
        vote(observation, OBSERVATION_ABSTAINED,
                        &(Reason){ .fault = FAULT_NODE, .text = text, .addition = last });
}

static void vote_offline(const Beat *beat, Observation *observation) {
        g_autofree char *effect = g_strdup_printf(", so the %s may be unable to report", sender_noun(beat));

        vote(observation, OBSERVATION_ABSTAINED,
                        &(Reason){ .kind = REASON_NO_INTERNET, .addition = effect });
}

static void vote_failed(const Beat *beat, Observation *observation) {
        const Beat replaced = {
                .at = beat->at,
                .failed = true,
                .message = beat->replaced_message,
                .lists_findings = beat_is_from_server(beat),
        };
        _cleanup_(reason_freep) Reason *failure = beat_failure(beat->failed ? beat : &replaced);

        vote(observation, OBSERVATION_FAILED, failure);
}

/* For a beat that is overdue, or a run that is too long. offline_since: as in judge(). */
static void judge_missing(const Core *core, const BeatWatch *watch, Instant now, usec_t offline_since,
                Observation *observation) {
        const Check *check = watch->check->object;
        const Beat *beat = watch->last;
        const usec_t expected = next_beat_at(watch, now);
        const usec_t chance = missed_beat_next_chance(check, watch->calendar, beat, now.realtime);
        const usec_t last_chance = MAX(expected, chance);
        const bool end_may_be_lost = chance > 0 && beat->started_at < beat->absent_until;
        /* After the line has returned, the master needs a moment to end the absence. */
        const Check *dead_path = path_dead_since(
                        core->value, check, beat_is_unheard(beat) ? beat->unheard_from : USEC_INFINITY);

        if (dead_path)
                return vote_without_line(dead_path, observation);
        if (beat_is_unheard(beat))
                return vote_unheard(core, beat, observation);
        if (offline_since > 0 &&
                        absence_excuses((Absence){ offline_since, now.realtime }, check, beat, expected))
                return vote_offline(beat, observation);
        if (runs_too_long(watch, now) && !end_may_be_lost)
                return vote_missing(core, beat, now, beat->started_at,
                                (Reason){ .kind = REASON_JOB_TOO_LONG, .limit = check->max_runtime },
                                observation);
        if (chance > 0 && !is_overdue(watch, last_chance, now))
                return vote_unknown(
                                beat, path_dead_since(core->value, check, beat->absent_from), observation);
        vote_overdue(core, watch, now, last_chance, observation);
}

static void abstain(Observation *observation, Fault fault, const char *text) {
        vote(observation, OBSERVATION_ABSTAINED, &(Reason){ .fault = fault, .text = (char *) text });
}

/* offline_since: by the cluster's clock, if this is the only node and it has no uplink. Otherwise 0. */
static void judge(const Core *core, const BeatWatch *watch, Instant now, usec_t offline_since,
                Observation *observation) {
        const Beat *beat = watch->last;
        usec_t expected = next_beat_at(watch, now);
        const bool is_missing = runs_too_long(watch, now) || is_overdue(watch, expected, now);
        const bool shows_replaced = watch->owes_failure &&
                                    usec_distance(now.realtime, beat->replaced_at) < REPLACED_USEC;
        _cleanup_(reason_freep) Reason *outage = missed_beat_outage(core->value, beat);
        const Check *dead_path = check_dead_path(core->value, watch->check->object);

        if (beat_is_failed_run(beat) || shows_replaced)
                return vote_failed(beat, observation);
        if (is_missing)
                return judge_missing(core, watch, now, offline_since, observation);
        if (outage) {
                outage->votes = 0;
                return vote_missing(core, beat, now, MIN(expected, now.realtime), *outage, observation);
        }
        if (beat_has_findings(beat))
                return vote_failed(beat, observation);
        if (is_cut_off(core->value, dead_path, beat))
                return vote_without_line(dead_path, observation);
        if (expected == USEC_INFINITY && watch->calendar)
                return abstain(observation, FAULT_SETTINGS, "the schedule matches no further time");
        if (expected == USEC_INFINITY)
                return abstain(observation, FAULT_UNKNOWN, "this node lacks the time zone of the schedule");
        if (beat->number == 0)
                return abstain(observation, FAULT_UNKNOWN, "waiting for the first beat");
        vote(observation, OBSERVATION_OK, /* reason= */ NULL);
}

/* While the clocks are disputed, a beat is overdue if it is by any of them. */
static void judge_by_all_clocks(
                const Core *core, const BeatWatch *watch, Instant now, Observation *observation) {
        const ClusterClock *clock = core_clock(core);
        const usec_t others[] = { usec_sub(now.realtime, clock->behind),
                usec_add(now.realtime, clock->ahead) };
        const usec_t lost_since = uplink_lost_since(core->uplink, core->value);
        const usec_t offline_since = lost_since > 0 ? usec_sub(now.realtime, now.boottime - lost_since) : 0;

        judge(core, watch, now, offline_since, observation);
        for (size_t i = 0; clock->state == CLOCK_DISPUTED && i < G_N_ELEMENTS(others); i++) {
                _cleanup_(observation_freep) Observation *other = observation_new();

                judge(core, watch, (Instant){ now.boottime, others[i] }, offline_since, other);
                if (observation->result == OBSERVATION_FAILED || other->result != OBSERVATION_FAILED)
                        continue;
                g_free(other->reason->addition);
                other->reason->down = 0;
                other->reason->addition = g_strdup(", by the clock of one node; the clocks disagree");
                vote(observation, OBSERVATION_FAILED, other->reason);
        }
}

void beats_judge_waiting(const Core *core, Instant now, Observation *observation) {
        const BeatWatch *watch = g_tree_lookup(core->beats->watches, observation->check_id);
        const Report *report;
        BeatWatch local;
        Beat beat;

        if (!watch)
                return;
        report = watch->next.beat && watch->next.beat->at > 0 ? &watch->next : &watch->sending;
        if (!report->beat || report->beat->at == 0)
                return;
        beat = *report->beat;
        beat.number++;
        beat.delay = 0;
        beat.started_at = beat.rescheduled_at = beat.unheard_from = 0;
        local = *watch;
        local.last = &beat;
        local.seen_at = report->taken_at;
        local.witnessed = true;
        judge(core, &local, now, /* offline_since= */ 0, observation);
}

/* How long the first beat may still take. 0: it has come, it is overdue, or it can never be due. */
static usec_t time_for_first_beat(const BeatWatch *watch, Instant now) {
        usec_t expected;

        if (watch->last->number > 0)
                return 0;
        expected = next_beat_at(watch, now);
        if (expected == USEC_INFINITY)
                return 0;
        return usec_sub(usec_add(expected, allowance_of(watch)), now.realtime);
}

/* The votes cannot tell the master that, because it need not be a voter of the check. */
static void await_first_beat(Core *core, Instant now, const BeatWatch *watch) {
        usec_t rest = time_for_first_beat(watch, now);

        verdict_await_beat(coordinator_verdict(core->coordinator), watch->check->id, rest > 0, now.boottime);
        if (rest > 0)
                core->beats->look_at = MIN(core->beats->look_at, now.boottime + MIN(rest, LOOK_EVERY_USEC));
}

static usec_t overdue_at(const BeatWatch *watch, Instant now) {
        return usec_add(next_beat_at(watch, now), MIN(OVERDUE_USEC, watch->grace / 4));
}

UplinkNeed beats_need_of_uplink(const Core *core, Instant now, const char *check_id) {
        const BeatWatch *watch = g_tree_lookup(core->beats->watches, check_id);

        if (!watch || !watch->last->over_http)
                return UPLINK_UNNEEDED;
        if (value_is_down(core->value, check_id) && !beat_has_findings(watch->last))
                return UPLINK_NEEDED_LATER;
        return watch->last->started_at > 0 || now.realtime >= overdue_at(watch, now) ? UPLINK_NEEDED_NOW
                                                                                     : UPLINK_NEEDED_LATER;
}

/* Finds when a missing beat next changes the vote, or needs a test of the uplink. The regular votes cover a
 * clock that is set. */
static void await_deadline(Beats *beats, Instant now, BeatWatch *watch) {
        const bool may_test_uplink = watch->last->over_http && value_n_voters(beats->value) == 1;
        const Check *check = watch->check->object;
        const usec_t chance = missed_beat_next_chance(check, watch->calendar, watch->last, now.realtime);
        const bool limits_run = check->max_runtime > 0 && watch->last->started_at > 0;
        const usec_t rests[] = {
                usec_sub(usec_add(next_beat_at(watch, now), allowance_of(watch)), now.realtime),
                usec_sub(usec_add(chance, allowance_of(watch)), now.realtime),
                limits_run ? usec_sub(check->max_runtime, running_for(watch, now)) : 0,
                may_test_uplink ? usec_sub(overdue_at(watch, now), now.realtime) : 0,
        };

        watch->vote_at = USEC_INFINITY;
        for (size_t i = 0; i < G_N_ELEMENTS(rests); i++)
                if (rests[i] > 0)
                        watch->vote_at = MIN(watch->vote_at,
                                        usec_add(now.boottime + PAST_DEADLINE_USEC, rests[i]));
        beats->look_at = MIN(beats->look_at, watch->vote_at);
}

void beats_configure(Core *core, Instant now, uint64_t term, bool missed) {
        /* The first commit of a master may contain what its predecessor accepted long ago. */
        bool witnessed = !missed && term == core->beats->term;
        _cleanup_(value_unrefp) Value *before = core->beats->value;
        g_autoptr(GPtrArray) ids = changed_checks(before, core->value,
                        RECORD_BIT(RECORD_CHECK) | RECORD_BIT(RECORD_BEAT) | RECORD_BIT(RECORD_STATUS));

        core->beats->value = value_ref(core->value);
        core->beats->term = term;
        FOREACH (const char, id, ids) {
                Record *check = (Record *) value_find(core->value, RECORD_CHECK, id);
                BeatWatch *watch;

                if (!check)
                        drop_watch(core, id);
                if (!check || ((const Check *) check->object)->type != CHECK_BEAT)
                        continue;
                watch = watch_check(core->beats, check);
                follow_beat(core, now, watch, witnessed);
                follow_failure(core, now, watch);
                await_first_beat(core, now, watch);
                await_deadline(core->beats, now, watch);
        }
}

bool beats_look(Core *core, Instant now) {
        Beats *beats = core->beats;

        if (now.boottime < beats->look_at)
                return false;
        beats->look_at = USEC_INFINITY;
        for (GTreeNode *node = g_tree_node_first(beats->watches); node; node = g_tree_node_next(node)) {
                BeatWatch *watch = g_tree_node_value(node);

                await_first_beat(core, now, watch);
                if (watch->vote_at <= now.boottime) {
                        probing_request_round(core, watch->check->id, /* round= */ 0, now.boottime);
                        await_deadline(beats, now, watch);
                }
                beats->look_at = MIN(beats->look_at, watch->vote_at);
        }
        return true;
}

Observation *beats_observe(const Core *core, Instant now, const char *check_id) {
        const BeatWatch *watch = g_tree_lookup(core->beats->watches, check_id);
        Observation *observation;

        if (!watch)
                return NULL;
        observation = observation_new();
        judge_by_all_clocks(core, watch, now, observation);
        return observation;
}
