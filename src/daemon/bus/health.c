/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The detail of a check can change with every probe, for example if it has a measured time. So only the
 * first change after a calm period is announced at once. Later ones wait until a probe repeats the text. */

#include "bus/health.h"

#include <glib.h>
#include <stddef.h>
#include <string.h>

#include "base/text.h"
#include "model/reason.h"

#define SLACK_USEC (2 * USEC_PER_SEC) /* for a vote to reach this node */

typedef struct Reading {
        usec_t stale_since;
        usec_t detail_since;
        unsigned digest;
        unsigned detail; /* its hash */
        Doubt doubt;
        bool is_due;           /* a signal */
        bool detail_differs;   /* from a reading since the last signal */
        bool detail_is_news;   /* it need not become calm */
        bool detail_is_calm;   /* a probe has repeated it */
        bool has_detail;       /* in the last reading */
        bool announced_detail; /* the last signal had one */
        char id[];
} Reading;

struct Health {
        GHashTable *readings[_RECORD_KIND_MAX]; /* Reading.id -> Reading */
};

Health *health_new(void) {
        Health *health = g_new0(Health, 1);

        for (size_t i = 0; i < G_N_ELEMENTS(health->readings); i++)
                health->readings[i] = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
        return health;
}

Health *health_free(Health *health) {
        if (!health)
                return NULL;

        for (size_t i = 0; i < G_N_ELEMENTS(health->readings); i++)
                g_hash_table_unref(health->readings[i]);
        g_free(health);
        return NULL;
}

/* ---- readings ---- */

/* first: what a new reading starts as */
static Reading *record(Health *health, RecordKind kind, const char *id, const Reading *first) {
        Reading *reading = g_hash_table_lookup(health->readings[kind], id);

        if (!reading) {
                const size_t size = strlen(id) + 1;

                reading = g_malloc(sizeof(Reading) + size);
                *reading = *first;
                (void) memcpy(reading->id, id, size);
                (void) g_hash_table_insert(health->readings[kind], reading->id, reading);
        }
        reading->is_due |= reading->digest != first->digest;
        reading->digest = first->digest;
        return reading;
}

void health_record(Health *health, RecordKind kind, const char *id, unsigned digest) {
        (void) record(health, kind, id, &(Reading){ .digest = digest });
}

static void record_staleness(Reading *reading, const Reading *new) {
        if (new->doubt == reading->doubt && usec_add(new->stale_since, SLACK_USEC) >= reading->stale_since)
                return;
        reading->doubt = new->doubt;
        reading->stale_since = new->stale_since;
        reading->is_due = true;
}

static void record_detail(Reading *reading, const Reading *new, const Check *check) {
        const usec_t calm_after = check_interval(check) + check_timeout(check) + SLACK_USEC;

        if (new->detail == reading->detail) {
                reading->detail_since = MIN(reading->detail_since, new->detail_since); /* a clock step */
                reading->detail_is_calm |= new->detail_since - reading->detail_since > calm_after;
                return;
        }
        reading->detail_is_news |=
                        reading->detail_is_calm || (reading->announced_detail && !new->has_detail);
        reading->detail_differs = true;
        reading->detail_is_calm = false;
        reading->detail = new->detail;
        reading->detail_since = new->detail_since;
        reading->has_detail = new->has_detail;
}

/* The reasons can change although their sentence stays. */
static unsigned hash_detail(const CheckView *view) {
        unsigned hash = g_str_hash(view->detail ?: "");

        FOREACH (const Reason, reason, view->reasons)
                hash = ((hash * 33 + reason->kind) * 33 + reason->fault) * 33 + (unsigned) reason->status;
        return hash;
}

usec_t health_record_check(
                Health *health, const Check *check, const CheckView *view, bool is_late, usec_t now) {
        const Reading new = {
                .digest = (unsigned) view->total * 2 + is_late,
                .doubt = view->stale ? view->doubt : DOUBT_NONE,
                .stale_since = view->stale ? usec_sub(now, view->stale_for) : 0,
                .detail = hash_detail(view),
                .detail_since = now,
                .detail_is_calm = !text_is_set(view->detail),
                .has_detail = text_is_set(view->detail),
                .announced_detail = text_is_set(view->detail),
        };
        Reading *reading = record(health, RECORD_CHECK, check->id, &new);

        record_staleness(reading, &new);
        record_detail(reading, &new, check);
        /* If the check is suspect, a new state probably follows, and its signal has the detail. */
        reading->is_due |= reading->detail_differs &&
                           (reading->detail_is_calm || (reading->detail_is_news && !view->suspect));
        return reading->stale_since;
}

/* ---- signals ---- */

bool health_take_change(Health *health, RecordKind kind, const char *id) {
        Reading *reading = g_hash_table_lookup(health->readings[kind], id);

        if (!reading || !reading->is_due)
                return false;
        reading->is_due = reading->detail_differs = reading->detail_is_news = false;
        reading->announced_detail = reading->has_detail;
        return true;
}

void health_forget(Health *health, RecordKind kind, const char *id) {
        (void) g_hash_table_remove(health->readings[kind], id);
}
