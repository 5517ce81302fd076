/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* `quctl doctor`: what might keep this node from its work, as this process itself meets it: clock,
 * permissions, networks, resolver, limits, disk, journal, peers, alerts. Nothing is changed, and no person
 * is notified. It ends within SURVEY_USEC; who asks again within DIAGNOSIS_KEPT_USEC gets the same
 * answer. */

#include "manager/calls.h"
#include "manager/messages.h"

typedef struct Diagnosis Diagnosis;
typedef struct TransportCall TransportCall;

Diagnosis *diagnosis_new(Manager *manager);
Diagnosis *diagnosis_free(Diagnosis *diagnosis); /* who waits is refused */
DEFINE_CLEANUP(Diagnosis, diagnosis_free);

void diagnosis_ask(Diagnosis *diagnosis, Call *call);
/* A call of METHOD_CLOCK: what time it is here. */
void diagnosis_clock_call(TransportCall *call);

/* ---- its parts ---- */

typedef enum Grade { GRADE_OK, GRADE_WARN, GRADE_FAIL } Grade;

/* remedy: NULL if there is nothing to do */
void finding_add(GPtrArray *findings, const char *name, Grade grade, const char *remedy, const char *format,
                ...) __attribute__((format(printf, 5, 6)));

void diagnosis_check_host(Manager *manager, GPtrArray *findings); /* the host */
/* The mail servers and webhooks of alerts, as the nodes reach them. own: this node's result, NULL: none;
 * answers: of PollAnswer, the others' */
void diagnosis_check_alerts(const Manager *manager, const ReachResult *own, const GPtrArray *answers,
                GPtrArray *findings);
