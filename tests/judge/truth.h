/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What really happened to one check, node or alert, in the terms that the laws use. */

#include "mails.h"

#define ROUNDING 2 /* the history counts whole seconds, at both ends of an outage */
#define ANY_LEVEL (-1)

/* What can be true of it in one second. */
typedef enum Trait {
        IS_DOWN = 1 << 0,
        IS_PLANNED = 1 << 1,
        IS_DISABLED = 1 << 2,
        IS_OUTAGE = 1 << 3,  /* down by its own fault, and neither planned nor disabled */
        IS_VISIBLE = 1 << 4, /* an outage that the nodes can know of */
        IS_FLAKY = 1 << 5,
        HAS_FAILED = 1 << 6, /* a cause for an alarm, as the first law lists them */
        NO_MAJORITY = 1 << 7,
        OUT_OF_SIGHT = 1 << 8, /* the nodes work, but those that probe it cannot reach it or cannot report */
        NODE_TROUBLE = 1 << 9, /* of any node */
        IS_ACKNOWLEDGED = 1 << 10,
        SEEMS_DOWN = 1 << 11, /* it is flaky, and so many probes fail in a row that the page is red */
        IS_BROKEN = 1 << 12,  /* a server is dead or has a finding, whether or not the nodes can know yet */
        IS_UNCONFIRMED = 1 << 13, /* a server has reported findings, and its next report will be missing */
        IS_BLIND = NO_MAJORITY | OUT_OF_SIGHT | IS_DISABLED,
} Trait;

/* The laws are applied to one check, node or alert at a time. */
typedef struct Trial {
        const Day *day;
        Watched what;
        const Evidence *evidence;
        const Outputs *outputs;  /* about it */
        const GArray *lines;     /* about it */
        const GArray *all_lines; /* of the day */
        int end;                 /* of the play */
        guint16 traits[PLAY_MAX];
        /* When a mail to that level which is due in that second has arrived at the latest. */
        int arrives_by[N_LEVELS][PLAY_MAX];
} Trial;

void trial_find_arrivals(Trial *trial); /* needs `day` and `end` */
void trial_find_traits(Trial *trial);   /* needs all other members */

/* Each asks for any of the traits. Both ends of a range are included, and may lie outside the play. */
static inline bool is(const Trial *trial, unsigned traits, int t) {
        return t >= 0 && t < trial->end && (trial->traits[t] & traits);
}
int count(const Trial *trial, unsigned traits, int from, int to);
int count_stretches(const Trial *trial, unsigned traits, int from, int to);

/* When that line can have been written at the earliest. Only a failure of the mail lets it grow old. */
int written_from(const Trial *trial, const Line *line);

/* Whether that news is the last word at some time between the two. */
bool is_named(const Trial *trial, Watched what, Verb verb, int level, int from, int to);
char *accuse(const Line *line, const char *charge);
/* The first duration of a message is the one that it is about. Others may follow, such as the time that was
 * planned. Returns false if it has none. */
bool first_span(const Line *line, Span *ret);

/* Sets of nodes have a bit for each. */
unsigned nodes_failed(const Trial *trial, int from, int to);
bool is_majority(const Trial *trial, unsigned nodes);

int count_turns_to(const Trial *trial, Colour colour); /* of the page */
/* Each time that the nodes see the trouble again is another cause, as far as they can know. */
int count_causes(const Trial *trial);
int time_for_timeouts(const Trial *trial, int t); /* FOR_TIMEOUTS, if that applies then */
