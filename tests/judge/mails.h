/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How the judge reads a mail. It relies only on the words in capitals, the names, and numbers with their
 * units, so the sentences may change. Where it expects one of these and finds none, the day fails. */

#include "judge.h"

typedef enum Verb {
        DOWN,
        RECOVERED,
        CANNOT_PROBE,
        PROBED_AGAIN,
        NO_QUORUM,
        QUORUM,
        EXPIRING,
        RENEWED,
        ALERT_FAILING,
        ALERT_WORKING,
        UNSTABLE,
        STABLE, /* up to here, each piece of bad news is followed by its end */
        UNWATCHED,
        STILL_DOWN,
        ACKNOWLEDGED,
        N_VERBS
} Verb;
extern const char *const verb_names[N_VERBS];

static inline bool verb_is_bad_news(Verb verb) {
        return verb <= STABLE && verb % 2 == 0;
}

/* What a mail says about one check, node or alert. */
typedef struct Line {
        int at, level;
        unsigned mail; /* its index */
        Verb verb;
        Watched what;
        bool is_whole_mail;
        bool says_unstable, promises_stable; /* UNSTABLE does both, and RECOVERED can */
        int ended_at;                        /* of bad news: when this level got its end. PLAY_MAX: never */
        char *text;
} Line;

static inline bool says_down(const Line *line) {
        return line->verb == DOWN || line->verb == STILL_DOWN;
}

/* NOLINTBEGIN(bugprone-macro-parentheses): it declares a variable */
#define EACH(Type, item, array)                                                                             \
        for (Type *item = (Type *) (void *) (array)->data, *end_##item = item + (array)->len;               \
                        item < end_##item; item++)
/* NOLINTEND(bugprone-macro-parentheses) */

/* Of Line, as they arrived. *ret_unread: the first mail that was not understood in full, or NULL. */
GArray *mails_read(const Evidence *evidence, const Mail **ret_unread);
bool line_ends(const Line *end, const Line *news);
int line_stable_at(const GArray *lines, const Line *promise); /* when it was kept; PLAY_MAX: never */

/* A duration in a text: "2 min 5 s or more". */
typedef struct Span {
        Duration duration;
        int unit;     /* the smallest one, in seconds */
        int from, to; /* in the text, without the words for a bound */
} Span;
GArray *text_spans(const char *text); /* of Span */
/* "2 of 3 nodes", or "all 3 nodes". Returns false if the text has no such count. */
bool text_votes(const char *text, int *ret_agreeing, int *ret_voters);
/* The first of their kind, or -1: "3 incidents" or "no outage"; "99.950%". */
int text_incidents(const char *text);
double text_percentage(const char *text);
