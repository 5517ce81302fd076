/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The note of an item, for a reader who has not read the manual. Only the default texts use these words.
 * Templates and programs get the sentence (model/item-note.h). */

#include "model/item-note.h"

#define NOTE_ANY_CLOSING "disabled, removed or changed" /* if an item does not say which */
#define NOTE_UNCONFIRMED "there is no clear result now, so it may be up again"

/* The result is not escaped, and may be empty or have several lines. The caller frees it. */
char *note_in_plain_words(const NoticeItem *item);
