/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the oracle remembers of the play. Only the oracle's own files read it. */

#include "sim.h"

/* A notification that was committed. */
typedef struct Made {
        char *id;
        unsigned position; /* among all, from 1 */
        usec_t created;    /* by the master's wall clock */
        uint64_t revision; /* of its alert */
        bool is_pending;
        bool is_answered; /* a service has accepted or refused it */
        bool is_refused;  /* permanently, for all recipients */
        bool is_taken;    /* by a service, maybe from another node after that refusal */
        char *alert_id;
        bool is_about_checks;       /* and not only about other alerts */
        uint64_t reported_revision; /* of its alert, when it last caused ALERT FAILING */
        usec_t ahead;               /* of the latest live clock, if the clocks disagreed when it was made */
        /* It was pending until its alert was edited. A master may have died before it committed the
         * delivery. */
        bool ended_with_edit;
        bool is_retried; /* after a rejection */
} Made;

/* A stretch of true time with one committed value, in which no node has changed its time. */
typedef struct Era {
        usec_t start;
        Value *value;
        SimTime times[NODES_MAX];
} Era;

/* The cluster at one instant of a master's time. */
typedef struct Moment {
        const Value *value;
        const RuleTiming *rules;
        usec_t now;
        usec_t slack;           /* a span may end this much earlier, because clocks differ */
        const Verdict *verdict; /* NULL: rounds hold nothing back */
        usec_t behind, ahead;   /* as in ClusterClock */
        bool pauses_only;       /* see moment_pauses() */
        usec_t excused_for;     /* with pauses_only: this long after a window or a dependency's return */
} Moment;

/* What a master surely does with a delay. */
typedef enum DelayState { DELAY_UNSURE, DELAY_COUNTS, DELAY_PAUSES } DelayState;

/* The delay of one DOWN to one alert. */
typedef struct Delay {
        DelayState state;  /* at the last look */
        usec_t steady_for; /* in that state */
        bool may_have_paused;
        usec_t counted, paused; /* at least, of the time down */
} Delay;

/* What the probes of one voter show. Several can be true, and the first one with a majority decides. */
typedef enum Reading {
        READING_NONE,
        READING_UNSTABLE, /* it has enough drops, and is not calm */
        READING_FAILING,  /* it has failed, and is not calm */
        READING_STEADY,
        READING_CALM,    /* half way to steady */
        READING_ERRATIC, /* it has had blips; this concerns only the rounds */
        _READING_MAX
} Reading;

/* The history as it was committed. */
typedef struct Chronicle {
        GTree *entries;       /* history-file.h */
        GHashTable *stored;   /* "node entry" that this node has stored at some time */
        GPtrArray *values;    /* of Value, since the history began */
        GPtrArray *check_ids; /* of all checks that have existed */
} Chronicle;

/* When the cluster could not have recorded an outage. All instants are true time. */
typedef struct Blindness {
        usec_t watched_to; /* the next step of the last master that could commit */
        GArray *breaks;
        GArray *late;       /* heartbeats, which make a clock seem to be behind */
        GHashTable *sights; /* check id -> Sight */
        usec_t looked_at;
        usec_t history_lead; /* the most by which a date of the history was ahead of the true time */
} Blindness;

struct Oracle {
        /* oracle.c */
        GHashTable *leaders;  /* term -> NodeID */
        GHashTable *contents; /* "term/seq" -> hash */
        GHashTable *upgraded; /* set of the NodeIDs that have run this release */
        GHashTable *holders;  /* "term/seq" -> set of NodeIDs that had it on disk */
        GHashTable *numbers;  /* number of a remembered change -> id */
        GHashTable *places;   /* id of a change -> its number */
        GArray *unversioned;  /* the numbers of acknowledgements and notes */
        Value *newest;        /* committed, that any node has shown */
        uint64_t newest_term, newest_seq;

        /* oracle-verdicts.c */
        bool had_few_voters;    /* so that one of them could decide */
        GHashTable *rounds;     /* check id -> GPtrArray of Round, in order */
        GHashTable *decided;    /* "check/number/state/node/term" -> Value that it was decided on */
        GHashTable *asked;      /* check id -> usec_t *, when another node was last asked for a round */
        GHashTable *overtaking; /* the same, if that request could overtake an edit of the check */
        GHashTable *erratic;    /* "check/round" -> whether the check was erratic when it opened */
        GHashTable *passed;     /* set of "node check target" */
        GHashTable *moved;      /* "node check" -> usec_t *, when that node saw the voters change */

        /* oracle-work.c */
        GHashTable *sent;     /* "node life notice recipient" that this process has delivered */
        GHashTable *requests; /* "node notice recipient" → usec_t: when a master last asked for it */

        /* oracle-notices.c */
        GHashTable *taken; /* "notice recipient" -> Taken */
        GHashTable *made;  /* ID -> Made */
        GPtrArray *eras;   /* of Era, oldest first */

        /* oracle-rules.c */
        GPtrArray *outages; /* of Outage */
        usec_t watched_at;
        uint64_t watched_term;

        usec_t failure_unreported_for; /* oracle-failures.c */
        usec_t retry_overdue_for;      /* oracle-retries.c */

        /* oracle-silence.c */
        GHashTable *silences; /* check id -> SimSilence */

        /* oracle-recoveries.c; true time */
        GHashTable *seen_up; /* "node check" -> usec_t *, its last probe that was ok */
        usec_t acted_at;     /* a master */
        usec_t gap_end;      /* of the last time without one that the cluster must have noticed */

        /* oracle-marks.c */
        GHashTable *witnesses;  /* "node check" -> Witness */
        GHashTable *agreements; /* check id -> Agreement */

        GPtrArray *readers; /* oracle-episodes.c: of Reader */

        /* oracle-inboxes.c */
        GPtrArray *inboxes; /* of Inbox */

        GPtrArray *rings; /* oracle-pagers.c: of Ring */
        GHashTable *keys; /* oracle-sharing.c: key -> SharedKey */

        bool has_lost_time; /* oracle-clocks.c: the only clock that counted was hours off */
        usec_t ask_at;      /* oracle-outputs.c */

        Chronicle chronicle;
        Blindness blindness;
};

/* whether the node has ever stored the accepted value of that disk */
bool oracle_has_stored(const Sim *sim, const SimNode *node, const SimDisk *disk);
void verdicts_init(Oracle *oracle);
void verdicts_done(Oracle *oracle);
void notices_init(Oracle *oracle);
void notices_done(Oracle *oracle);
/* Like oracle_last_round(), but it also counts a round that ended before anybody had probed for it. */
usec_t oracle_last_request(const Sim *sim, const char *check_id);
usec_t oracle_last_round(const Sim *sim, const char *check_id); /* when it opened, in true time */
bool oracle_is_refused(const Notice *notice, bool for_certain); /* for all recipients */
/* Whether the recipient was removed or its alert disabled, if only within this commit. */
bool oracle_may_have_left(
                const Value *before, const Value *after, const char *alert_id, const char *address);
/* The check leaves a shared incident without a request. The rules must allow its end all the same. */
void notices_leave_silently(Sim *sim, const Incident *incident, const char *alert_id);
/* the value that the transition was decided on; NULL: nobody decided it */
const Value *oracle_base_of(const Oracle *oracle, const CheckStatus *status);

/* oracle-voters.c */
bool oracle_votes_on(const Value *value, const Check *check, size_t voter);
size_t oracle_n_voters(const Value *value, const Check *check);
void voters_committed(Sim *sim, SimNode *node, const Value *before, const Value *after);
usec_t voters_changed_at(const Sim *sim, const SimNode *node, const char *check_id); /* in true time */
size_t oracle_n_for_up(const Value *value, const Check *check);   /* the passes that keep it up */
size_t oracle_n_for_down(const Value *value, const Check *check); /* the failures that DOWN needs */

/* oracle-reach.c */
const Reachers *reach_of(const Value *value, const Check *check); /* NULL: all nodes are eligible */
bool reach_is_open(const Value *value, const Check *check);       /* private, and no vote is earned yet */
bool reach_is_of_each_host(const Value *value, const Check *check);
size_t reach_n_earned(const Value *value, const char *check_id);
bool reach_only_tries(const Value *value, const Check *check, const SimNode *node);
bool reach_is_possible(Sim *sim, const Value *value, const Check *check); /* for any of its voters */
void reach_probed(Sim *sim, const SimNode *node, const Check *check, ObservationResult result);
void reach_committed(Sim *sim, const Value *before, const Value *after);

/* oracle-waits.c */
bool moment_is_off_duty(const Moment *at, const Alert *alert);  /* by every live clock */
usec_t moment_duty_since(const Moment *at, const Alert *alert); /* 0: off duty, or it has no hours */
bool moment_is_off_duty_for(const Moment *at, const Alert *alert, bool is_end); /* an end ignores the turn */
bool waits_awaits_turn(const Sim *sim, const Alert *alert); /* which begins long after the play */
bool waits_is_end(NoticeEvent event);
/* On the check's ladder, and on duty. That alert must apply to `also_of` too. */
bool moment_has_earlier_level(
                const Moment *at, const Check *check, const Alert *alert, const Check *also_of);
usec_t delay_of(const Check *check, const Alert *alert); /* check may be NULL */
bool delay_surely_runs(const Delay *delay, const Moment *at, usec_t time_down, usec_t length);
bool delay_may_run(const Delay *delay, const Sim *sim, usec_t time_down, usec_t length);
void delay_watch(Delay *delay, DelayState state, usec_t passed);

/* oracle-holds.c */
bool oracle_applies(const Value *value, const Alert *alert, const Check *check); /* or stands in */
bool oracle_may_be_held(const Value *value, const Check *check); /* by a window or a dependency, ever */
Moment moment_now(const Sim *sim, const SimNode *master);
bool moment_is_within(const Moment *at, usec_t since, usec_t span);
bool moment_in_window(const Moment *at, const Check *check, usec_t longer);
/* Why no DOWN may be sent about an incident that began at `since`, or NULL. */
const char *moment_hold(const Moment *at, const Check *check, const Alert *alert, usec_t since);
/* Whether such a hold also pauses a delay. */
bool moment_pauses(const Moment *at, const Check *check, const Alert *alert, usec_t since);

/* oracle-rules.c */
void outage_free(void *outage);
/* Why the rules forbid this item, or NULL. */
const char *oracle_objection(Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item);
void outages_note(Sim *sim, const Made *made, const char *alert_id, const NoticeItem *item);
void outages_replace_down(Sim *sim, const Made *old, const Made *new, const NoticeItem *item);
void outages_follow(Sim *sim, const Value *after);
void outages_watch(Sim *sim, const SimNode *master);
char *outages_why_not_reported(Sim *sim);
/* Whether DOWN of the check was made for the alert, and the outage lasts or has only just ended. */
bool outages_is_known(Sim *sim, const char *check_id, const char *alert_id);
/* Whether RECOVERED may wait for other checks so long that it needs new votes. */
bool oracle_may_end_late(const RuleTiming *rules, const Check *check, const Alert *alert);
/* How long an idle master may take to make a notification that is due. */
usec_t oracle_patience(const Sim *sim, const Alert *alert);
/* A service that keeps incidents gets nothing new while it works, and enough waits for it. Warnings count
 * only against warnings. */
bool oracle_is_queue_long(const Sim *sim, const Value *value, const Alert *alert, bool for_warning);

/* oracle-marks.c */
const char *mark_of(const Value *value, const char *check_id); /* the ID of its incident; NULL: no mark */
void marks_probed(Sim *sim, const SimNode *node, const Observation *observation);
void marks_committed(Sim *sim, const SimNode *node, const Value *before, const Value *after);
void marks_follow(Sim *sim, const Value *before, const Value *after);
void marks_watch(Sim *sim, const SimNode *master, usec_t passed); /* passed: 0 for a new master */
/* So recently that its votes may still count. */
bool marks_majority_found(const Sim *sim, const Value *value, const Check *check, Reading reading);
Reading marks_sure_reading(const Sim *sim, const Check *check); /* of a majority; the master must know it */
/* Outside an outage, at that instant of the cluster's time or later. surely: the master must know it. */
bool marks_majority_failed(
                const Sim *sim, const Value *value, const Check *check, usec_t since, bool surely);
bool marks_is_watched(const Check *check); /* for the mark; check may be NULL */
/* By the blips of a majority, whatever its mark. */
bool marks_may_be_erratic(const Sim *sim, const char *check_id);
bool marks_is_surely_erratic(Sim *sim, const char *check_id);

/* oracle-episodes.c */
void reader_free(void *reader);
/* Whether the check is down, or the alert waits for its RECOVERED. UNSTABLE and STABLE wait meanwhile. */
bool episodes_yield_to_outage(const Value *value, const char *check_id, const Alert *alert);
bool episodes_is_about(const NoticeItem *item);
const char *episodes_objection(Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item);
void episodes_note(Sim *sim, const Moment *at, const Made *made, const Alert *alert, const NoticeItem *item);
void episodes_forget(Sim *sim, const char *incident_id, const char *alert_id); /* it needs no end */
void episodes_follow(Sim *sim, const Value *after);
void episodes_watch(Sim *sim, const SimNode *master, usec_t passed); /* passed: 0 for a new master */

/* oracle-silence.c */
void sim_silence_free(void *silence);
void silences_watch(Sim *sim, const SimNode *master, usec_t passed); /* passed: 0 for a new master */
void silences_note(Sim *sim, const char *alert_id, const NoticeItem *item);
bool silences_is_told(Sim *sim, const Check *check, const Alert *alert); /* by an open CANNOT PROBE */
void silences_follow(Sim *sim, const Incident *opened);

static inline bool alert_has_tags(const Alert *alert) {
        return alert->tags && *alert->tags && !alert->is_default;
}

/* oracle-retries.c */
/* The notification of the value before from which a new one has taken its DOWNs, or NULL. */
const Notice *retries_origin(const Value *before, const Notice *new);
/* new: the same notification, or one that has taken its DOWNs. Returns whether it begins a retry. */
bool retries_follow(Sim *sim, const Notice *old, const Notice *new);
void retries_watch(Sim *sim, usec_t passed); /* passed: 0 for a new master */

/* oracle-failures.c */
void failures_follow(Sim *sim, const Value *before, const Incident *opened);
void failures_expect(Sim *sim, const Value *value, const Made *down); /* of an outage that lasts */
void failures_watch(Sim *sim, usec_t passed);                         /* passed: 0 for a new master */

/* oracle-recoveries.c */
void recoveries_probed(Sim *sim, const SimNode *node, const Observation *observation);
void recoveries_master_acts(Sim *sim);
/* Why a RECOVERED that waits so long may not be sent, or NULL. up_at: true time. */
const char *recoveries_objection(
                const Sim *sim, const Moment *at, const Check *check, usec_t up_at, usec_t wait);

/* oracle-inboxes.c */
void inbox_free(void *inbox);
void inboxes_accept(Sim *sim, const SimAttempt *attempt);               /* for the first time */
void inboxes_fail(Sim *sim, const Notice *notice, const char *address); /* permanently */
void inboxes_follow(Sim *sim, const Value *before, const Value *after);
size_t inboxes_count_pending(const Value *value); /* without warnings that wait for the end of an outage */
char *inboxes_why_not_complete(Sim *sim);
bool inboxes_is_end(NoticeEvent event);
/* Whether the beginning of an incident needs no end yet. */
bool inboxes_is_still_true(const Sim *sim, const Alert *recipient, const NoticeItem *item);

/* oracle-pagers.c */
void ring_free(void *ring);
char *pager_request(const Alert *alert, const char *recipient, const Message *message); /* NULL: no pager */
void pagers_expect(Sim *sim, const char *alert_id, const char *key);          /* its opening is pending */
void pagers_accept(Sim *sim, const SimNode *node, const SimAttempt *attempt); /* each time */
void pagers_fail(Sim *sim, const Notice *notice);                             /* permanently */
void pagers_follow(Sim *sim, const Value *before, const Value *after);
unsigned pagers_count(const Sim *sim, const char *alert_id, bool only_open); /* its incidents */
char *pagers_why_not_resolved(const Sim *sim);

/* oracle-sharing.c */
void shared_key_free(void *key);
const Notice *sharing_opening(const Sim *sim, const char *key);
const char *sharing_key(const Value *value, const char *incident_id, const char *alert_id); /* NULL: none */
bool sharing_may_move(const Sim *sim, const Moment *at, const char *incident_id, const char *alert_id);
bool sharing_must_move(const Sim *sim, const Moment *at, const char *incident_id, const char *alert_id);
/* Whether a check with the same key is down, and not acknowledged. */
bool sharing_has_unacknowledged(const Value *value, const char *incident_id, const char *alert_id);
const char *sharing_objection(const Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item);
void sharing_note(Sim *sim, const Notice *notice); /* it is new */
void sharing_follow(Sim *sim, const Value *before, const Value *after);

/* oracle-history.c */
void chronicle_init(Chronicle *chronicle);
void chronicle_done(Chronicle *chronicle);
void history_follow(Sim *sim, const Value *before, const Value *after);

/* oracle-outputs.c */
void outputs_watch(Sim *sim);

/* oracle-blindness.c */
void blindness_init(Blindness *blindness);
void blindness_done(Blindness *blindness);
void blindness_look(Sim *sim, const Value *value);
bool blindness_is_unseen(const Sim *sim, const Check *check); /* for longer than any vote counts */
void blindness_judge(Sim *sim, const char *check_id, const GArray *segments); /* of Segment */
