/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The door for texts of stored records, and of nodes at LEVEL_MIN: the only code that searches a
 * sentence of quptime. It recovers just what a decision needs. The sentence itself is shown as it is.
 *
 * A new fact never passes this door: it gets a field. */

#include "model/incident.h"
#include "model/reason.h"

/* ---- reasons ---- */

/* The reason of a `detail` of a check of this kind. reason_to_phrase() gives that detail again. */
Reason *reason_from_phrase(const char *detail, CheckKind kind);
/* Likewise for a summary of votes, of which it knows only the abstentions at the start. NULL if detail is
 * empty. */
GPtrArray *reasons_from_phrase(const char *detail, CheckKind kind);

/* A copy of the reasons that came with a detail. They count only if they give that detail, because a stored
 * record may have a newer detail than its reasons. Otherwise reasons_from_phrase(). */
GPtrArray *reasons_of_detail(const GPtrArray *reasons, const char *detail, CheckKind kind);

/* ---- for screens; the history has only the sentences ---- */

/* "no beat within 20m0s" becomes "no beat within 20m". The output of a job or server stays as it is. Accepts
 * NULL. The caller frees the result. */
char *screen_text_from_phrase(const char *detail);
/* The causes of an incident in the order of their appearance, each once. A finding of a server is a cause of
 * its own. Both arguments may be NULL. The caller frees the result. */
char **causes_from_phrases(const char *first, char *const *later);

/* ---- answers of senders ---- */

/* The kind, fault, status and field of a failed attempt. model/answer-reason.h completes them. */
Reason *reason_from_answer(const char *answer, bool is_mail);

/* ---- notes ---- */

/* Of NoticeItem.note, the flags that choose a text, a sign or advice. */
uint64_t note_flags_from_phrase(const NoticeItem *item);

/* ---- IDs ---- */

IncidentKind incident_kind_from_phrase(const char *incident_id);
