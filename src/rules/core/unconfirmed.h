/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to core/: the checks that fail on this node while there is no quorum to confirm that. NO QUORUM
 * lists them. */

#include "core/core.h"

typedef struct Unconfirmed Unconfirmed;

/* reported: IDs of the checks that were listed before a restart; may be NULL */
Unconfirmed *unconfirmed_new(char *const *reported);
Unconfirmed *unconfirmed_free(Unconfirmed *unconfirmed);

/* Reads this node's latest results. Call it before the questions, and again after each event. */
void unconfirmed_look(Unconfirmed *unconfirmed, Core *core, Instant now);
/* Marks all failing checks as reported. Returns IDs for unconfirmed_new(); the caller frees them. */
char **unconfirmed_take(Unconfirmed *unconfirmed);

/* Whether a check has failed twice in a row, and is not yet reported. alert: NULL for any check. */
bool unconfirmed_has_new(const Unconfirmed *unconfirmed, const Alert *alert);
/* CLOCK_BOOTTIME, for the check of the alert that has failed longest. USEC_INFINITY: none fails. */
usec_t unconfirmed_failing_since(const Unconfirmed *unconfirmed, const Alert *alert);
/* Gives a NO QUORUM its note, about the checks of the alert: the failing ones, new ones first, and those
 * that this node does not probe. */
void unconfirmed_note(const Unconfirmed *unconfirmed, const Alert *alert, NoticeItem *item);
