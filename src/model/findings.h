/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The message of a failed beat can be a list of findings, the newest first:
 *
 *   backup.service: exit status 2; /var is over 90 % full
 *
 * Unlike the output of a job, such a list changes only if something has happened. So a finding that the
 * previous beat lacked is a further failure: alerts/further.h. */

#include "model/field.h"

#define FINDINGS_MAX 12 /* in one message; their dates must fit STATE_EXTRA_MAX_BYTES */

/* Its text is at the same place in the message. */
typedef struct BeatFinding {
        usec_t since; /* of the first beat that had it, by the cluster's clock; 0: not known */
} BeatFinding;
DECLARE_OBJECT(BeatFinding, beat_finding);

/* The first findings that fit into `max` bytes, and "and more" for the others. text: any bytes, or NULL. The
 * caller frees. */
char *findings_cut(const char *text, size_t max);

/* The BeatFinding for each one in the message of a beat at `at`. The caller frees the list.
 * before, known: the message and the findings of the previous beat; known is NULL if it had none. */
GPtrArray *findings_date(const char *message, usec_t at, const char *before, const GPtrArray *known);

usec_t findings_newest(const GPtrArray *findings); /* 0: there is none */
