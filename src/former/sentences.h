/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Recovers from a sentence of a former format just what a decision needs. The sentence itself is shown as it
 * is. Only former/reasons.c calls these functions. The caller frees the results. */

#include "model/notice.h"
#include "model/reason.h"

/* The reason of a `detail` of a check of this kind. reason_to_phrase() gives that detail again. */
[[nodiscard]] Reason *reason_from_phrase(const char *detail, CheckKind kind);
/* Likewise for a summary of votes, of which it knows only the abstentions at the start. nullptr if detail is
 * empty. */
[[nodiscard]] GPtrArray *reasons_from_phrase(const char *detail, CheckKind kind);
/* For a record that does not name the kind of its check: a kind whose failures are worded like this. */
CheckKind check_kind_from_phrase(const char *detail);

/* The kind, fault, status and field of a failed attempt. model/answer-reason.h completes them. */
[[nodiscard]] Reason *reason_from_answer(const char *answer, bool is_mail);
bool answer_is_of_webhook(const char *answer); /* for a record that does not name the kind of its alert */

/* Of NoticeItem.note, the flags that choose a text, a sign or advice. */
uint64_t note_flags_from_phrase(const NoticeItem *item);
