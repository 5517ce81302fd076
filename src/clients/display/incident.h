/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How quctl, the dashboard and the applet name the checks that have failed together. The daemon decides
 * which do. A list of cards may be NULL. No text is escaped, and the caller frees each. */

#include "history/cards.h"

/* NULL: no card has the check. */
const Card *card_of_check(const GPtrArray *cards, const char *id_or_name);
/* "failed with cart, login (acknowledged)". NULL: no other check is down, or the card is NULL. */
char *card_others_text(const Card *card, const char *check_id);
/* Of CardCheck, borrowed from the card, which may be NULL: those that escalate. It leaves room for one more
 * check in a call of Acknowledge(). */
GPtrArray *card_escalating(const Card *card);
/* What still escalates after these checks are acknowledged, also on other cards: "cart, login failed at the
 * same time, and are not acknowledged." NULL: nothing does. */
char *cards_left_out_text(const GPtrArray *cards, char *const *ids_or_names);

/* What an acknowledgement of these CardCheck covers on servers, in lines such as "web1, web2: /var is full".
 * Servers share the line of a finding, and the newest that is not acknowledged comes first. So one dead
 * database shows among a hundred servers with the same trifle. After `max` lines, one more counts the
 * rest. */
char **card_findings_lines(const GPtrArray *checks, unsigned max);
const CardCheck *card_find_check(const Card *card, const char *id_or_name); /* accepts NULL; NULL: none */
