/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How a CheckStatus, a Transition, a PastDown and a HistoryEvent keep the reasons of a failure. Their
 * records have one of three forms:
 *
 *   "reason_kind": "job-failed", "reasons": [{"kind": "job-failed", "status": 3}]
 *   "reason_kind": "connection-refused", "detail": "connection refused"
 *   "detail": "the job failed: exit status 3", "reasons": […]
 *
 * The first is the rule from level 13 on. Each node words it when it decodes the record, so the object
 * always has a detail. The second is short for one reason with only a kind and a text. Most failures of
 * probes are such, and a list for each would cost too much memory in a mass outage. The third has no
 * `reason_kind`. It is written at LEVEL_MIN, and former/reasons.h reads it. In the history, that form has
 * only the sentence. */

#include "model/check.h"
#include "model/reason.h"

/* The members of one such object. */
typedef struct StoredReasons {
        char **kind;         /* the name of the first reason's kind */
        char **detail;       /* nullptr: the type has no reasons */
        GPtrArray **reasons; /* of Reason */
        size_t detail_max;   /* in bytes, like the next */
        size_t reasons_max;
} StoredReasons;

/* The rows for the members `reasons` and `reason_kind`. */
#define FIELD_STORED_REASONS(struct_type)                                                                   \
        FIELD_REASONS(struct_type), FIELD(struct_type, reason_kind, FIELD_STRING, .max = NAME_MAX_BYTES,    \
                                                    .since = LEVEL_2_1)

[[nodiscard]] StoredReasons stored_reasons_of(const ObjectType *type, void *object);
[[nodiscard]] bool stored_reasons_are_data(StoredReasons stored); /* one of the first two forms */

/* Copies the reasons, in the form for that level of the cluster. nullptr clears them. */
void stored_reasons_set(StoredReasons stored, const GPtrArray *reasons, uint64_t level);
/* A copy, also of the short form. nullptr: there is no failure. */
[[nodiscard]] GPtrArray *stored_reasons_get(const ObjectType *type, const void *object);

/* The member that the record of this object leaves out, or nullptr. */
[[nodiscard]] const void *stored_reasons_omitted(const ObjectType *type, const void *object);
/* Gives the decoded object of a record the sentences that were left out. */
void stored_reasons_word(const ObjectType *type, void *object);

/* ---- bounds ---- */

/* A copy of the reasons. If their JSON may have more than max_bytes, it is one reason with their sentence
 * instead, which keeps the kind, the fault and the numbers. That one has at most DETAIL_MAX_BYTES of
 * text. */
[[nodiscard]] GPtrArray *reasons_fit(const GPtrArray *reasons, size_t max_bytes);
/* The same for one reason, whose texts are cut to `max` bytes together. */
[[nodiscard]] Reason *reason_condense(const Reason *reason, size_t max);
/* A copy of the reasons, or else one reason that has only the text. nullptr: there is neither. */
[[nodiscard]] GPtrArray *reasons_or_text(const GPtrArray *reasons, const char *text);
