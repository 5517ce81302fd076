/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The current votes on a check, for `quctl status`. The master pushes changed views to the followers. A view
 * contains ages instead of instants, because nodes share no clock. Followers add the time since the push. */

#include "model/check.h"
#include "model/explanation.h"
#include "model/info.h"
#include "model/observation.h"

typedef struct CheckView {
        char *check_id;
        CheckState state; /* committed */
        bool live;        /* votes are the master's; false: no master, only the committed state is known */
        bool suspect;     /* a fresh vote contradicts the state; rounds follow */
        bool erratic;     /* the check is known to fail at random, so it needs more of them */
        uint64_t total;   /* configured voters */
        uint64_t ok;      /* fresh votes by result */
        uint64_t not_ok;
        uint64_t abstained;
        bool stale; /* no majority of fresh votes (ok or failed) */
        usec_t stale_for;
        usec_t unprobed_for; /* how long it has had no verdict; 0: it has one, or needs none */
        char *detail;        /* of the failing voters and of the abstaining ones, at most DETAIL_MAX_BYTES */
        GPtrArray *reasons;  /* read them with reasons_or_text() */
        /* "12 of the last 40 probes failed: status 502", while a majority finds it unstable */
        char *unstable_detail;
        /* "bravo: connection refused": the voters that keep failing while it is up and has no mark */
        char *dissent;
        /* of Vote in the order of node IDs, each observation with its age; `at` is not filled */
        GPtrArray *votes;
        Doubt doubt; /* only from knowledge_of_check(); it is not sent */
} CheckView;
DECLARE_OBJECT(CheckView, check_view);

GPtrArray *check_view_list_new(void); /* frees its elements */
/* Adds usec to all ages. */
void check_view_age(CheckView *view, usec_t usec);
