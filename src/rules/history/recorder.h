/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes the history into the cluster state. The master passes every proposal through recorder_complete(),
 * so a change and its entry are one value, and no planner can forget the history. */

#include "history/watch.h"
#include "verdict/verdict.h"

typedef struct Recorder Recorder;

/* The node at one instant. */
typedef struct RecorderNow {
        const char *node_id;
        usec_t boottime;
        usec_t realtime; /* the cluster's time */
        /* A node without peers sleeps until its next deadline, which was this one. If it has woken in time,
         * it has missed nothing. 0: it has peers. */
        usec_t idle_until;
        usec_t failover_max; /* a longer time without a master is one of Skipped.losses */
        const Consensus *consensus;
        const Verdict *verdict;
        const HistoryStanding *own; /* only what it says about the file */
} RecorderNow;

/* lifecycle */
Recorder *recorder_new(void);
Recorder *recorder_free(Recorder *recorder);

/* steps */
void recorder_learn(Recorder *recorder, const Value *accepted, const HistoryStanding *standing);
/* Call this on every node in every turn. Returns whether the master should propose a value now, even without
 * a change. */
bool recorder_look(Recorder *recorder, const RecorderNow *now);
/* What to add to a proposal. The caller frees the delta, which may be empty. */
Delta *recorder_complete(
                Recorder *recorder, const RecorderNow *now, const Value *accepted, const Value *proposed);

/* questions */
usec_t recorder_deadline(const Recorder *recorder);                      /* of recorder_look() */
void recorder_tell(const Recorder *recorder, HistoryStanding *standing); /* fills in until and watched */
/* History.skipped, with what is not committed yet. A follower knows that from the heartbeats. */
Skipped recorder_skipped(const Recorder *recorder, const RecorderNow *now);
