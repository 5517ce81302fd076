/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An entry of Check.conditions: a comparison (wire/comparison.h) whose subject the probe has measured.
 *
 *   http               body !contains Error, body matches ^OK, body == pong, len(body) > 100
 *   http               header.Content-Type contains json, header.X-Debug !exists
 *   http, tls, domain  expiry > 48h
 *   icmp               loss <= 20%, rtt < 100ms
 *
 * Comparisons of JSON values are written in Check.json: see config/json-entries.h. */

#include "model/check.h"
#include "wire/comparison.h"

typedef enum Subject { SUBJECT_BODY, SUBJECT_HEADER, SUBJECT_EXPIRY, SUBJECT_LOSS, SUBJECT_RTT } Subject;

typedef struct Condition {
        Comparison comparison;
        Subject subject;
        const char *header; /* its name, within the comparison */
        uint64_t limit;     /* expiry and rtt: microseconds; loss: percent */
} Condition;

/* Why the entry is invalid for this kind, or NULL. The caller frees. */
char *condition_problem(CheckKind kind, const char *text);
/* Whether the entry compares something that this kind measures. */
bool condition_has_subject(CheckKind kind, const char *text);

/* The valid conditions about one subject, as an array of Condition. The caller unrefs it. */
GArray *conditions_about(const Check *check, Subject subject);
bool check_has_condition(const Check *check, Subject subject);
/* For expiry, loss and rtt. Describes the first condition that the measurement fails, or returns NULL. The
 * caller frees. */
char *conditions_failure(const Check *check, Subject subject, uint64_t measured);
