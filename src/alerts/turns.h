/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to the notifier: limits the DOWN and RECOVERED of unstable checks, for each alert.
 *
 * Such a check goes down by chance now and then, and no rule about one check can limit the sum of twelve. So
 * after four messages about them, an alert's next turn is 15 minutes after the last one. The events wait for
 * that turn, and are sent if they are still true. If one of them must leave earlier, it takes the others
 * along:
 *
 *   02:00   the fourth message, which announces the turns
 *   02:03   a is down, and answers now and then     its DOWN waits
 *   02:06   b is up                                 its RECOVERED waits
 *   02:15   the turn                                DOWN a, RECOVERED b
 *   02:20   c stops answering
 *   02:22   that is no chance any more              DOWN c; the next turn is at 02:37
 *
 * The count begins again after two turns without a message. Only the master's memory has it, so a new master
 * errs towards a message. */

#include "alerts/gather.h"
#include "alerts/withhold.h"

typedef struct Turns {
        Withholder *withholder;
        GHashTable *by_alert; /* its ID -> its count */
        GHashTable *presets;  /* its text -> preset_covers_all_events(), which is slow */
} Turns;

/* Embedded. The withholder is borrowed. */
void turns_init(Turns *turns, Withholder *withholder);
void turns_done(Turns *turns);

/* Whether it is a DOWN or RECOVERED of a check that fails at random, also before its mark. No other event
 * counts or waits. */
bool turns_concern(const Holds *holds, const Alert *alert, const Due *due);

/* Until when such an event waits at most. 0: it leaves now. A wait sets its wake-up, and may ask for
 * rounds. */
usec_t turns_wait(Turns *turns, Holds *holds, const Alert *alert, const Due *due);
/* Likewise for any event. It waits if it is a DOWN that an earlier level lacks because of its turns. No
 * message takes that DOWN along. */
usec_t turns_wait_for_earlier(Turns *turns, Holds *holds, const Alert *alert, const Due *due);

/* Before a message is made of `due`: returns whether it counts, and sets Due.begins_turns in the fourth. */
bool turns_prepare(const Turns *turns, Holds *holds, const Alert *alert, GArray *due);
void turns_count(Turns *turns, Holds *holds, const Alert *alert); /* such a message was made */
