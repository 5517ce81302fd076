/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The note of an item, for a reader who has not read the manual. Templates and programs get the note as it
 * is stored (model/phrases.h), so only the default texts translate it:
 *
 *   "due after 1 min, held back by maintenance"   "not sent during maintenance, which has ended"
 *   "failing here, unconfirmed: web"              "may be down, seen by this node: web"
 */

#include "model/notice.h"

#define NOTE_UNCONFIRMED "there is no clear result now, so it may be up again"

/* note: that of the item, as the message shows it. The caller frees the result, which may be empty. */
char *note_in_plain_words(const NoticeItem *item, const char *note);
