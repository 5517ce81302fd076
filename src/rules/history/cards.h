/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The incidents for the person on call: the result of ListIncidentCards(). A card has the checks whose
 * latest outages belong together by history/grouping.h. It is open while one of them is down or
 * acknowledged, or while a note about it is unresolved.
 *
 * Unlike on a page, an earlier, lesser trouble does not keep a check apart from those that fail with it:
 *
 * - Time in which a check was up again does not count towards the two minutes, for up to ten minutes.
 *   This only joins whole groups, so a relapse never splits a card.
 * - A server moves to the newest card that began with one of its findings, and returns when that finding
 *   is mended. It begins no card, so its second finding never splits one.
 *
 * Cards are a view: they store nothing, and decide no notification. They are made from the cluster state
 * alone, so a slow or damaged history file cannot delay an acknowledgement. */

#include "alerts/holds.h"
#include "problems/outage-words.h"
#include "verdict/knowledge.h"

#define CARDS_MAX 20
#define CARD_CHECKS_MAX 1000
#define CARD_TEXTS_MAX 3
#define CARDS_FINDINGS_MAX 2000 /* in one answer; each further server has only its newest finding */

typedef struct CardCheck {
        char *id;
        char *name;
        bool is_down;
        bool escalates; /* it is down, and neither acknowledged nor in maintenance */
        bool is_behind; /* a dependency holds its escalation back for now */
        bool is_acknowledged;
        bool is_public;      /* it affects a page; see cluster/public-checks.h */
        bool is_silent;      /* a server that is not reporting */
        GPtrArray *findings; /* of ListedFinding: the last report of a server that is down */
} CardCheck;
DECLARE_OBJECT(CardCheck, card_check);

typedef struct Card {
        char *id;
        usec_t since; /* the first verdict */
        usec_t until; /* 0: a check is down */
        uint64_t n_checks;
        uint64_t n_down;
        GPtrArray *checks; /* of CardCheck, at most CARD_CHECKS_MAX; those that escalate are left out last */
        bool is_selected;  /* it has a check of the filter */
        bool is_current;   /* a check is down, and not only last seen down */
        bool is_recovered; /* all of its checks are up */
        char *title;

        /* of the listed checks that are down */
        char **changed; /* at most CARD_TEXTS_MAX, like the next */
        char **runbooks;
        char **notified; /* names of alerts */
        char **undelivered;
        char *next_alert;
        usec_t next_at;    /* 0: not known */
        char *next_reason; /* as in HoldInfo */

        /* of its newest unresolved note */
        char *thread;
        char *note;
        bool may_resolve; /* no check of that thread is down */

        /* of the checks beyond CARD_CHECKS_MAX, by their verdicts: neither sent nor copied */
        OutageTally unlisted;
} Card;
DECLARE_OBJECT(Card, card);

typedef struct CardFilter {
        char **checks; /* IDs or names; their cards are listed even if they are not open */
} CardFilter;
DECLARE_OBJECT(CardFilter, card_filter);

/* Of Card, for a field of an object: the selected ones, then those that escalate, those to resolve and those
 * with a check that is down, and within these the newest first. *ret_total includes those beyond CARDS_MAX.
 * open_notes: of notes_open(); may be NULL. */
GPtrArray *cards_list(
                Holds *holds, const GPtrArray *open_notes, const CardFilter *filter, uint64_t *ret_total);
/* Sets is_current, is_recovered and the title, which the cluster state alone does not say. */
void card_add_knowledge(Card *card, const KnowledgeNow *now);

/* Sets ListedFinding.is_acknowledged. The list and the incident of their server may be NULL. */
void findings_mark_acknowledged(GPtrArray *findings, const Incident *incident, usec_t now_realtime);
