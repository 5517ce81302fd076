/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The reason of a check, for a reader who has not read the manual. Nodes store and exchange reasons in
 * fixed phrases (model/phrases.h), so only the default texts translate them:
 *
 *   "3 abstain: no route"      "3 monitoring nodes cannot probe it: no route"
 *   "no beat within 25h0m0s"   "the job has not reported within 25 h"
 */

#include "model/notice.h"

/* detail, voter: those of the item, as the message shows them. The caller frees the result. */
char *reason_in_plain_words(const NoticeItem *item, const char *detail, const char *voter);
