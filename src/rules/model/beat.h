/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a job has reported to its check of type beat. A Beat is a record of the cluster state, and the body
 * of CHANGE_BEAT. Its instants are the cluster's time. */

#include "base/calendar.h"
#include "model/check.h"

#define BEAT_GRACE_DEFAULT_MIN_USEC (5 * USEC_PER_MINUTE)
#define BEAT_GRACE_DEFAULT_MAX_USEC USEC_PER_DAY
#define BEAT_MESSAGE_MAX_BYTES 400 /* fits into a detail */
#define BEAT_REASON_MAX_BYTES 170  /* of it in a vote, to fit into one line of a notification */
#define BEAT_RUN_MAX_BYTES 64
#define BEAT_START_DELAY_MAX_USEC (31 * USEC_PER_DAY)

/* In a request: how many nodes its sender would try. */
#define BEAT_HEADER_KNOWN_NODES "Known-Nodes"
/* In a request: Beat.start_delay, in seconds. */
#define BEAT_HEADER_START_DELAY "Start-Delay"

#define BEAT_SOURCE_SERVER "server"
#define BEAT_SOURCE_JOB "job"

typedef struct Beat {
        char *check_id;
        uint64_t number; /* of beats so far; in a change: of those that the node knew */
        /* Of the last beat. Before the first: when the check was added or enabled. 0 in a change that only
         * reports a start. */
        usec_t at;
        usec_t delay; /* from the beat to the request that committed it */
        bool failed;
        char *message; /* beat_lines(), or the first findings */
        uint64_t exit_status; /* of a job that has failed; 0: not known */
        /* Both repeat `number`. Without them, former/reasons.c drops the exit status and the findings. */
        uint64_t exit_number, details_number;
        usec_t duration;       /* from the start to the last beat; 0: no start was reported */
        usec_t started_at;     /* of a run that has not ended; 0: none */
        usec_t rescheduled_at; /* the check got other times after the last beat; 0: it did not */
        char *run;             /* the job's ID for the run of started_at; may be NULL */
        char *ended_run;       /* in a change: the job's ID for the run that has ended; may be NULL */
        /* A failure that a success has replaced before the check was down. In a change, any time but 0. */
        usec_t replaced_at;
        char *replaced_message;
        /* The last time in which no node could take a beat that was due (alerts/missed-beats.h). It holds
         * only for the beat with that number. */
        usec_t absent_from;
        usec_t absent_until;
        uint64_t excused_number;
        bool lists_findings; /* it is from a server, whose message does if it has failed: model/findings.h */
        GPtrArray *findings; /* of BeatFinding; only a record has their dates */
        char *node_id;       /* of the node that took the beat; NULL: not known */
        bool over_http;
        uint64_t known_nodes; /* how many nodes its sender would try; 0: not known */
        usec_t unheard_from;  /* since then, no live node takes beats over HTTP; 0: one does */
        /* Of the findings that went away during an incident: model/finding-returns.h. */
        char *gone_at, *gone_after;
        /* How late the job may start on purpose, as with RandomizedDelaySec= of a systemd timer. */
        usec_t start_delay;
        bool states_start_delay; /* in a change; otherwise the record keeps its value */
        /* A success has replaced a failure while the check was down for another reason. */
        usec_t untold_at;
        char *untold_failure;
} Beat;
DECLARE_OBJECT(Beat, beat);

/* The one test of whether a check watches a server. False before its first beat. */
bool beat_is_from_server(const Beat *beat);
/* The same for clients: BEAT_SOURCE_SERVER, BEAT_SOURCE_JOB, or NULL before the first beat. */
const char *beat_source(const Beat *beat);
bool beat_has_findings(const Beat *beat);
bool beat_is_unheard(const Beat *beat); /* see unheard_from */
/* Whether the check is down for as long as this is its last beat, whenever the next one is due. */
bool beat_is_failed_run(const Beat *beat);

const char *beat_output(const Beat *beat);  /* of a job; NULL: it had none */
GPtrArray *beat_findings(const Beat *beat); /* all, of ListedFinding; may be empty; the caller frees */
/* Both make it the beat of a server, and replace its message and its findings. */
void beat_set_findings(Beat *beat, const char *text);
void beat_set_finding_list(Beat *beat, const GPtrArray *list);

/* The effective one. The default is a twelfth of the shortest time between two runs, within the limits
 * above: 5 minutes for an hourly job, 2 hours for a daily one. Slow if that needs the schedule. */
usec_t beat_grace(const Check *check);
/* How late the beat after `last` may be. For example, a daily job has 2 hours of grace. If its timer may
 * start it 12 hours late, the beat that is due at midnight is overdue at 14:00. last may be NULL. */
usec_t beat_allowance(const Check *check, const Beat *last);
/* The grace time, but at most BEAT_GRACE_DEFAULT_MIN_USEC. It limits how early a beat may be. Fast. */
usec_t beat_grace_for_early(const Check *check);
/* The caller frees it. NULL: the check has no schedule, or this host lacks its time zone. */
Calendar *beat_calendar_new(const Check *check);
/* When a check that begins at last_usec expects its first beat, without the grace time. USEC_INFINITY:
 * never. */
usec_t beat_expected(const Check *check, const Calendar *calendar, usec_t last_usec);
/* Likewise after `last`, which was at last_usec. A beat shortly before a scheduled time counts for it. */
usec_t beat_expected_after(const Check *check, const Calendar *calendar, const Beat *last, usec_t last_usec);
/* Its instants come from a clock that said `from` when the time was `to`. */
void beat_redate(Beat *beat, usec_t from, usec_t to);
/* The message of a beat from any text. Of a failure it keeps the end, where the error is. The caller
 * frees. */
char *beat_lines(const char *text, bool failed, size_t max);
char *beat_message(const char *text, bool failed, size_t max); /* the same as one line */
/* Why its job has failed: the exit status, and as much of the message as fits BEAT_REASON_MAX_BYTES. */
struct Reason *beat_failure(const Beat *beat);
/* The same as one text, for Beat.replaced_message. The caller frees. */
char *beat_failure_text(const Beat *beat);
bool beat_token_matches(const Check *check, const char *token);
