/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A probe tests one target once and produces an Observation. Probes never block the event loop.
 *
 * A node that cannot probe abstains, for example without permission, descriptors, route or resolver. It also
 * abstains at a timeout, slowness or a closed connection if the probe started late or the loop stalled. */

#include "model/check.h"
#include "model/observation.h"
#include "net/network.h"

typedef struct ProbeContext
                ProbeContext; /* resolver, libcurl multi handle, ICMP sockets: shared by all probes */
typedef struct Probe Probe;   /* one in flight */

/* CLOCK_BOOTTIME of the last moment a loop turn was over LOOP_STALL_USEC, the present turn included; 0:
 * never */
typedef usec_t (*loop_stalled_t)(void *userdata);

/* network: borrowed */
int probe_context_new(Network *network, loop_stalled_t loop_stalled, void *userdata, ProbeContext **ret);
ProbeContext *probe_context_free(
                ProbeContext *context); /* cancels what is in flight; not from within a done */
DEFINE_CLEANUP(ProbeContext, probe_context_free);
void probe_context_set_resolvers(ProbeContext *context, char **of_cluster);  /* copied */
void probe_context_set_proxy(ProbeContext *context, const char *of_cluster); /* copied */
/* When the node's own certificate begins, as CLOCK_REALTIME. A clock before that is probably wrong. */
void probe_context_set_own_certificate(ProbeContext *context, usec_t valid_from);
/* CLOCK_BOOTTIME of the last probe that began late, or not at all, because of the others; 0: never */
usec_t probe_context_overloaded(const ProbeContext *context);
uint64_t probe_context_n_late(const ProbeContext *context); /* probes that began late, or not at all */

/* A target reported a change by itself, so its next probe should not wait. Must not call into probes/. */
typedef void (*probe_hasten_t)(void *userdata, const char *check_id);
void probe_context_set_hasten(ProbeContext *context, probe_hasten_t hasten);
/* The performance data from the check's last probe, or NULL. The caller frees. */
char **probe_context_readings(const ProbeContext *context, const char *check_id);
/* Drops what the probes of a check have left behind, except its session. That outlasts an edit, with the
 * pause that protects the account. */
void probe_context_forget(ProbeContext *context, const char *check_id);
void probe_context_end_session(ProbeContext *context, const char *check_id);
/* The next probe of the check does not settle for a stored answer, or for a token that has not worked. */
void probe_context_outdate(ProbeContext *context, const Check *check);

/* observation: consumed; check_id, revision and round are filled. The probe is freed after the call. NULL:
 * the probe was dropped, because another probe of the check has taken its place. */
typedef void (*probe_done_t)(void *userdata, Observation *observation);

/* Starts as soon as this node has finished enough of the others (PROBES_YOUNG_COST_MAX, PROBES_COST_MAX).
 * check: borrowed until the done function is called or the probe is cancelled. due_usec: when the schedule
 * wanted it (CLOCK_BOOTTIME). A *failure* becomes an abstention if the probe began later than min(1 s,
 * interval/4) after that, or if a loop turn took over 500 ms during the probe. A probe that could not begin
 * within its time-out is an abstention, too. The done function is never called from within probe_start(). A
 * wait for a program (schedule/program-queue.h) has no limit, and counts for neither rule. */
Probe *probe_start(ProbeContext *context, const Check *check, uint64_t round, usec_t due_usec,
                probe_done_t done, void *userdata);
/* Call it right after probe_start(). If a public name does not answer, the probe tests the uplink of this
 * node, and abstains if that is dead. It may then end half a second after its timeout. */
void probe_set_lone_voter(Probe *probe);
/* Likewise. A person reads the result, so a port check briefly waits for a greeting that it should warn
 * of. */
void probe_set_trial(Probe *probe);
/* Likewise. An unknown certificate of a database is then a failure: see cluster/verified-server.h. */
void probe_set_verified_before(Probe *probe);
/* Likewise. The cluster has confirmed an outage, so a failed login is not repeated within its pause. */
void probe_set_check_down(Probe *probe);
/* Likewise, for verdict/session-probe.h. rank: of this node among the voters */
void probe_set_login_facts(Probe *probe, unsigned rank, bool had_verdict);
Probe *probe_cancel(Probe *probe); /* no call-back follows; NULL is fine; returns NULL */

/* One per kind of check. A probe ends by calling probe_finish(). */
typedef struct ProbeVTable {
        int (*start)(Probe *probe);
        void (*expired)(Probe *probe); /* its time-out has come; finishes the probe */
        void (*cancel)(Probe *probe);  /* frees probe->work; also called after probe_finish() */
        /* What a probe costs this node and its target, in TCP connects. NULL: 1. */
        unsigned (*cost)(const Check *check);
} ProbeVTable;
#define PROBE_COST_TLS 8
