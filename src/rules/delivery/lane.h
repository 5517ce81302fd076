/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to the outbox: the pending notifications of one recipient of one alert.
 *
 * A lane keeps its waiting items sorted. So the cost of one message does not grow with the number of pending
 * ones. All instants are CLOCK_BOOTTIME. */

#include "cluster/value.h"

typedef enum ItemPhase {
        ITEM_WAITING,
        ITEM_RUNNING, /* an attempt is in flight */
        ITEM_SETTLING /* it ended; its outcome is not committed yet */
} ItemPhase;

typedef struct Lane {
        char *alert_id;
        unsigned n_items;
        unsigned n_busy; /* items that are not ITEM_WAITING */
        bool gathers;
        bool is_of_customer;
        usec_t next_made; /* no notification is made before */
        usec_t next_sent; /* and none is sent before, */
        char *last_id;    /* except for this one again */

        /* All of these borrow the items. */
        GHashTable *queues; /* queue_name() -> GPtrArray of its items, oldest first */
        GSequence *later;   /* waiting items without blockers, by Item.due */
        GSequence *ready;   /* such items that were found due, by item_goes_before() */
        GPtrArray *refused; /* mails that others may wait for */
        GHashTable *aside;  /* the set of warnings that wait for the end of an outage */
        GHashTable *paused; /* the set of items whose pause the next delivery ends */
} Lane;

/* One pending recipient of one notification. */
typedef struct Item {
        Lane *lane;
        Record *record;
        const Notice *notice;       /* of the record */
        const Recipient *recipient; /* of the notification */
        usec_t due;
        usec_t pause_start;
        usec_t pause_end;   /* as planned; 0: the pause must not be cut short */
        unsigned n_hurried; /* how often deliveries have cut its pauses short */
        bool is_early;      /* its last attempt began before pause_end */
        usec_t alone;       /* other mails wait for this one until then; 0: no refused password */
        bool is_warning;    /* notice_is_warning() */
        /* its queues that have an earlier item, and one more while it is in Lane.aside */
        unsigned n_blockers;
        ItemPhase phase;
        uint64_t attempt;     /* the running or last attempt */
        GSequenceIter *place; /* in Lane.later or Lane.ready, or NULL */
} Item;

/* lifecycle; a lane must outlive its items */
Lane *lane_new(const char *alert_id);
Lane *lane_free(Lane *lane);
DEFINE_CLEANUP(Lane, lane_free);
Item *item_new(Lane *lane, Record *record, const Recipient *recipient);
Item *item_free(Item *item);
DEFINE_CLEANUP(Item, item_free);

/* steps */
void item_set_record(Item *item, Record *record, const Recipient *recipient);
void item_set_times(Item *item, usec_t due, usec_t alone);
void item_set_pause(Item *item, usec_t start, usec_t end);
/* The item is new: ends the pause of an item that it waits for. */
void item_hurry_blocker(Item *item);
/* A message was delivered: ends the pauses of all items. */
void lane_hurry(Lane *lane);
void item_set_phase(Item *item, ItemPhase phase);
void item_begin_attempt(Item *item, usec_t now_usec);
/* The value is new: releases the warnings whose outages have ended. */
void lane_release(Lane *lane, const Value *value);
/* The item that the lane would send now, or NULL. Nothing is sent before `earliest`. Lowers *deadline to the
 * instant at which another item becomes due. */
Item *lane_choose(Lane *lane, const Value *value, usec_t earliest, usec_t now_usec, usec_t *deadline);

/* questions */
bool item_goes_before(const Item *a, const Item *b);
