/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One node of the cluster as a pure state machine. It makes all decisions of a node.
 *
 * It combines consensus, schedule, verdicts, deliveries and edits of cluster.yaml. The daemon (manager/) and
 * the simulator (tests/sim/) both use it.
 *
 *   core_receive(), core_probed(), …   report each event as it happens
 *   core_tick()                        call at core_deadline(), and at the end of each turn of the loop
 *   core_next()                        call after each of these until it returns NULL
 *
 * Read both clocks for every call. core_next() checks the lease before each effect, so a process that was
 * stopped between two effects does not act as master. Carry out effects in order; the rest may wait for a
 * later turn. While carrying out an effect, you may report events but must not call core_next().
 *
 * Consensus reacts to events at once. Everything else waits for the next core_tick(), so that one turn's
 * results are sent and committed together.
 *
 * Writes, probes, deliveries, tests and edits have numbers. Report each result exactly once, unless
 * CORE_CANCEL named its number. Unknown numbers are ignored. */

#include "alerts/alerts.h"
#include "alerts/holds.h"
#include "consensus/consensus.h"
#include "consensus/durable.h"
#include "core/edit.h"
#include "core/effect.h"
#include "model/wait.h"
#include "verdict/verdict.h"

typedef struct Core Core;

/* Both clocks, read at the same moment. */
typedef struct Instant {
        usec_t boottime; /* CLOCK_BOOTTIME: for durations and deadlines */
        usec_t realtime; /* CLOCK_REALTIME; the core replaces it with the cluster's time: see core_now() */
} Instant;

typedef struct CoreSetup {
        const char *node_id;
        uint64_t seed;                       /* random */
        uint64_t incarnation;                /* of this process, random; 1..INT64_MAX */
        const ClusterTiming *cluster_timing; /* NULL: the defaults, as below */
        const VerdictTiming *verdict_timing;
        const RuleTiming *rule_timing;
        const Durable *durable; /* the state on disk; its values are reffed */
        const char *kept;       /* the text of the last CORE_KEEP, or NULL */
        const char *watched;    /* the last result of core_history_watched(), or NULL */
} CoreSetup;

/* ---- lifecycle ---- */

Core *core_new(const CoreSetup *setup, Instant now);
Core *core_free(Core *core); /* pending requests get no answer */
DEFINE_CLEANUP(Core, core_free);

/* ---- events ---- */

/* The deadline has come, or the turn ends. Extra calls are harmless. */
void core_tick(Core *core, Instant now);

/* Handles a message. from: the node ID of the connection's key. Returns 0, -EOPNOTSUPP for a method that the
 * caller must handle, or -EBADMSG for a malformed message, which is ignored. */
int core_receive(Core *core, Instant now, const char *from, const char *method, const char *params,
                size_t size, char **reterr_text);
/* A new connection to the node is up (earlier messages may be lost), or the last one is closed.
 * level: from its hello. */
void core_connected(Core *core, Instant now, const char *node_id, uint64_t level);
void core_disconnected(Core *core, Instant now, const char *node_id);
/* As consensus_note_transfer(). Report it at least once per heartbeat. */
void core_transferring(Core *core, Instant now, const char *node_id, uint64_t received);
/* See consensus_sighted(). */
void core_sighted(Core *core, Instant now, const char *node_id, uint64_t incarnation, const char *host);
/* See consensus_rejected(). */
void core_rejected(Core *core, Instant now, const char *node_id, Rejection rejection);
/* `by` refused the connection, because `version` of that cluster's configuration removed this node. */
void core_barred(Core *core, Instant now, const char *by, const char *cluster_id, uint64_t version);

/* The write is durable (0) or has failed (-errno). */
void core_written(Core *core, Instant now, uint64_t number, int error);
/* Takes the observation. Fills in check_id, revision and round. */
void core_probed(Core *core, Instant now, uint64_t number, Observation *observation);
/* Whether core_probed() would hold this result back for a test of the check's path. CORE_PROBED follows. */
bool core_holds_result(const Core *core, uint64_t number, const Observation *observation);
/* The probe did not begin, because another probe of the check takes its place. */
void core_probe_dropped(Core *core, uint64_t number);
void core_uplink_tested(Core *core, Instant now, bool is_dead); /* for CORE_TEST_UPLINK */
/* The target of the check reported a change: see schedule_hasten(). */
void core_hasten(Core *core, Instant now, const char *check_id);
/* Reads only result, retry_after_usec and answer. Use ATTEMPT_UNREACHED also for a missing credential. */
void core_delivered(Core *core, Instant now, uint64_t number, const AttemptOutcome *outcome);
/* problem: a phrase, or NULL if the node has answered. */
void core_dialled(Core *core, Instant now, const DialEffect *dial, const char *problem);
/* Whether this node takes beats over HTTP. Until the first call, that is not known. */
void core_set_takes_beats(Core *core, Instant now, bool takes);
/* The answer to CORE_CREDENTIALS: those that this node can read now. */
void core_holds(Core *core, Instant now, char *const *names);

/* Requests a change and consumes it. The change must have an ID; origin and asked_at are optional.
 * CORE_ANSWER follows exactly once, by the deadline (CLOCK_BOOTTIME). Beats have their own deadline. */
void core_submit(Core *core, Instant now, Change *change, usec_t deadline);
/* Edits the whole configuration: cluster.yaml was saved, or a client sent a text. Copies the request and
 * returns its number. CORE_EDITED follows exactly once. */
uint64_t core_edit(Core *core, Instant now, const EditRequest *request);
/* edit_job_run() has finished. Takes the job. */
size_t core_edit_bytes(const Core *core); /* of all texts in progress, each with at least 256 KiB */
void core_judged(Core *core, Instant now, EditJob *job);

/* Asks for a proof that core_value() has all changes that were confirmed until now, on any node. Returns a
 * number, and CORE_REFRESHED follows exactly once. The patience counts from now, or from the loss of the
 * master. */
uint64_t core_refresh(Core *core, Instant now, usec_t patience);
/* Begins a wait: verdict/check-wait.h. The request is copied, and must have a timeout. token_id: of the
 * caller, or NULL. Returns a number, and CORE_WAITED follows exactly once, unless the wait is cancelled. */
uint64_t core_wait(Core *core, Instant now, const WaitRequest *request, const char *token_id);
void core_cancel_wait(Core *core, uint64_t number);

/* The host is about to shut down: hands over the lead and asks for maintenance. CORE_PREPARED follows within
 * 3 s. With `active` false, the shutdown was cancelled. */
void core_prepare_shutdown(Core *core, Instant now, bool active);

/* A test message. */
typedef struct CoreTest {
        const char *alert;        /* id or name */
        const char *check_id;     /* NULL: a sample check that goes DOWN */
        NoticeEvent event;        /* of check_id: NOTICE_DOWN, NOTICE_RECOVERED, NOTICE_UP */
        const ReportText *report; /* or NULL; it replaces the test message */
} CoreTest;
/* Sends a test message to all recipients, from any node that can. Returns its number, or 0 if there is no
 * such alert or check. CORE_TESTED follows exactly once. */
uint64_t core_test(Core *core, Instant now, const CoreTest *test);
/* What such a test says about the sample check. A RECOVERED closes the DOWN with the same `when`. */
Notice *core_test_notice(const Value *value, const char *alert_id, const char *notice_id, NoticeEvent event,
                usec_t when, const char *sender);

/* The same instant with the cluster's time, which dates everything that other nodes and users read. Pass
 * only the host's clocks to the core, never this result. */
Instant core_now(Core *core, Instant host);

/* ---- effects ---- */

/* The next effect; the caller frees it. NULL: none until the next event or core_deadline(). */
CoreEffect *core_next(Core *core, Instant now);

/* ---- questions; pointers are valid until the next event ---- */

usec_t core_deadline(const Core *core);            /* when to call core_tick() at the latest */
const Value *core_value(const Core *core);         /* committed; CORE_COMMITTED may not be carried out yet */
const Consensus *core_consensus(const Core *core); /* leader and live nodes, for `status` */
const Verdict *core_verdict(const Core *core);     /* votes and rounds, for `status` and `why` */
const ClusterClock *core_clock(const Core *core);
bool core_is_master(const Core *core, Instant now);
const char *core_heartbeat_problem(const Core *core); /* why no node can call heartbeat_url, or NULL */
/* Whether the master leaves heartbeat_url uncalled, because notifications do not arrive. */
bool core_heartbeat_is_stopped(const Core *core, usec_t realtime_usec);
/* Of StatusNote: the last note of each thread that is open on a status page, oldest first; consumed. */
void core_set_open_notes(Core *core, GPtrArray *notes);
const GPtrArray *core_open_notes(const Core *core);               /* may be NULL */
GPtrArray *core_withheld(const Core *core, const char *check_id); /* see notifier_withheld() */
/* Whether this node still has to send that NO QUORUM or QUORUM. */
bool core_quorum_is_pending(const Core *core, const char *notice_id, const char *address);
Receivers core_receivers(const Core *core, Instant now);
bool core_is_removed(const Core *core);

/* Whether the last bytes of a delivery may be sent now. If so, the core assumes that the message may
 * arrive. */
bool core_may_deliver(Core *core, Instant now, uint64_t number);

/* node IDs of the nodes that can send the alert now, in order; the caller frees. */
char **core_able(const Core *core, Instant now, const Alert *alert);
/* node IDs of the live nodes that may send the alert but lack its credential; the caller frees. *ret_n_live:
 * how many live nodes may send it; may be NULL. */
char **core_lacking(const Core *core, Instant now, const Alert *alert, unsigned *ret_n_live);

/* Whether a member holds the cluster's level back, as this node sees it. */
typedef enum Upgrade {
        UPGRADE_DONE,
        UPGRADE_MISSING, /* it runs the last release */
        UPGRADE_UNKNOWN  /* it is not connected */
} Upgrade;
Upgrade core_upgrade_of(const Core *core, const char *node_id);
