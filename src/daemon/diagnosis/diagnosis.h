/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of "quctl doctor". It checks the host, the resolver, the peers and the alerts, and
 * changes nothing. It takes at most SURVEY_USEC. Calls that overlap share one result. */

#include "archive/archive.h"
#include "diagnosis/finding.h"
#include "diagnosis/reach.h"
#include "effects/prober.h"
#include "effects/targets.h"
#include "node/calls.h"
#include "node/local.h"
#include "node/messages.h"

typedef struct Diagnosis Diagnosis;
typedef struct TransportCall TransportCall;

/* The parts that come and go with the cluster state. Each may be NULL. */
typedef struct DiagnosisParts {
        const Prober *prober;
        const Targets *targets;
        Reach *reach;
        const Archive *archive;
} DiagnosisParts;

Diagnosis *diagnosis_new(LocalNode *local);
void diagnosis_abort(Diagnosis *diagnosis); /* fails the pending calls */
Diagnosis *diagnosis_free(Diagnosis *diagnosis);
DEFINE_CLEANUP(Diagnosis, diagnosis_free);

void diagnosis_set_parts(Diagnosis *diagnosis, const DiagnosisParts *parts);
void diagnosis_ask(Diagnosis *diagnosis, Call *call);
/* Answers METHOD_CLOCK with the local time and the missing connections. */
void diagnosis_clock_call(const LocalNode *local, TransportCall *call);

/* ---- for diagnosis-*.c ---- */

void diagnosis_check_host(LocalNode *local, const DiagnosisParts *parts, GPtrArray *findings);
void diagnosis_check_abstentions(const LocalNode *local, GPtrArray *findings);
void diagnosis_check_paths(const LocalNode *local, GPtrArray *findings);
void diagnosis_check_beats(const LocalNode *local, GPtrArray *findings);
void diagnosis_check_tokens(const LocalNode *local, GPtrArray *findings);
void diagnosis_check_pages(const LocalNode *local, GPtrArray *findings);
/* due: a node should have all entries before this number. */
void diagnosis_check_history(
                const LocalNode *local, const Archive *archive, uint64_t due, GPtrArray *findings);
/* One node has these entries, and another has not reported them yet. */
bool diagnosis_history_is_copied(const LocalNode *local, const Archive *archive, uint64_t due);
void diagnosis_check_files(const LocalNode *local, GPtrArray *findings);
/* Reports the warnings of config/warnings.h, broken presets and unencrypted passwords. */
void diagnosis_check_alert_settings(const LocalNode *local, GPtrArray *findings);
/* Reports which nodes reach the server of each alert. own is this node's result, or NULL. answers contains a
 * PollAnswer for each other node. */
void diagnosis_check_alerts(const LocalNode *local, const ReachResult *own, const GPtrArray *answers,
                GPtrArray *findings);
