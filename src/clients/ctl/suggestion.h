/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Guesses the verb that a user meant. A wrong guess is worse than none, so each word must be a known
 * synonym, an abbreviation or a slight typo. */

/* words: at least one, and no verb. Returns the name of a verb or its first words, or NULL. Caller frees. */
char *suggestion_for(char *const *words);
