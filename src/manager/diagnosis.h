/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of "quctl doctor". It checks the host, the resolver, the peers and the alerts, and
 * changes nothing. It takes at most SURVEY_USEC. The result is cached for DIAGNOSIS_KEPT_USEC. */

#include "manager/calls.h"
#include "manager/messages.h"

typedef struct Diagnosis Diagnosis;
typedef struct TransportCall TransportCall;

Diagnosis *diagnosis_new(Manager *manager);
Diagnosis *diagnosis_free(Diagnosis *diagnosis); /* pending calls fail */
DEFINE_CLEANUP(Diagnosis, diagnosis_free);

void diagnosis_ask(Diagnosis *diagnosis, Call *call);
/* Answers METHOD_CLOCK with the local time. */
void diagnosis_clock_call(TransportCall *call);

/* ---- for diagnosis-*.c ---- */

typedef enum Grade { GRADE_OK, GRADE_WARN, GRADE_FAIL } Grade;

/* remedy: NULL if there is nothing to do */
void finding_add(GPtrArray *findings, const char *name, Grade grade, const char *remedy, const char *format,
                ...) __attribute__((format(printf, 5, 6)));

void diagnosis_check_host(Manager *manager, GPtrArray *findings);
/* Reports the gaps of config/gaps.h, broken presets and unencrypted passwords. */
void diagnosis_check_alert_settings(const Manager *manager, GPtrArray *findings);
/* Reports which nodes reach the server of each alert. own is this node's result, or NULL. answers contains a
 * PollAnswer for each other node. */
void diagnosis_check_alerts(const Manager *manager, const ReachResult *own, const GPtrArray *answers,
                GPtrArray *findings);
