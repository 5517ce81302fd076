/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to outbox.c: the state. */

#include "delivery/outbox.h"

struct Outbox {
        usec_t gather;
        usec_t quiet_until; /* like Lane.next_sent, for all lanes */
        GHashTable *lanes;  /* lane_key() -> Lane */
        bool is_master;
        Value *value;       /* the last one that was set */
        GTree *items;       /* ItemKey -> Item: grouped by alert, oldest first */
        GPtrArray *running; /* of Item, borrowed: few */
        GPtrArray *effects; /* of OutboxEffect */
        GHashTable *held;   /* id of an alert -> usec_t *, CLOCK_BOOTTIME until which nothing is sent */
        usec_t deadline;

        GPtrArray *finished;   /* of FinishedAttempt, in order */
        unsigned n_committing; /* how many of the first ones are being committed */
        unsigned n_refusals;   /* how often another master has refused the first ones */
        usec_t commit_at;      /* the next change, at the earliest */
};
