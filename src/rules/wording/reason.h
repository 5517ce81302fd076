/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The reasons of a check, for a reader who has not read the manual. Only the default texts use these words.
 * Templates get the sentence for programs (model/to-phrase.h):
 *
 *   for programs               default text
 *   "3 abstain: no route"      "3 monitoring nodes cannot probe it: no route"
 *   "no beat within 25h0m0s"   "the job has not reported within 25 h"
 */

#include "model/notice.h"
#include "model/reason.h"

usec_t item_last_beat(const NoticeItem *item); /* Reason.last_beat of a DOWN or STILL DOWN; otherwise 0 */
bool item_has_reason(const NoticeItem *item, ReasonKind kind);

/* The result is not escaped. The caller frees it. */
char *reason_in_plain_words(const NoticeItem *item);

/* The error of a job is at the end of its output, so a long one has lost its beginning to "…". A text that
 * is too long should lose more there. Returns the place after that "…" within text, or NULL. */
const char *reason_find_cut_log(const NoticeItem *item, const char *text);
