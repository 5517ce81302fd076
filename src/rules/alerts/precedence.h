/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which of two alerts of a check gets a warning. EXPIRING and UNSTABLE are no reason to escalate, so an
 * alert takes them from those with a longer delay.
 *
 * But a delay of up to a minute only skips short outages. So a mail with that delay keeps its warnings
 * beside a chat without one. An on-call or SMS alert does not, because it wakes people.
 *
 * An alert with tags takes no warning from a default alert. A customer's alert takes none at all. */

#include "model/alert.h"
#include "model/check.h"

/* Remembers what it has read in the presets. The alerts must outlive it. */
typedef struct Precedence Precedence;

Precedence *precedence_new(void);
Precedence *precedence_free(Precedence *precedence);
DEFINE_CLEANUP(Precedence, precedence_free);

/* Whether `one` takes that warning from `other`, apart from their hours. */
bool precedence_takes_expiring(
                Precedence *precedence, const Check *check, const Alert *one, const Alert *other);
bool precedence_takes_unstable(Precedence *precedence, const Alert *one, const Alert *other);
bool precedence_declines_unstable(Precedence *precedence, const Alert *alert);
bool precedence_can_lose(Precedence *precedence, const Alert *alert); /* any warning, to any alert */
