/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Knows how far a master has kept working since History.until, and so finds the times without one.
 *
 * The master notes each instant at which it could commit. If two are 5 s apart, the time between them is a
 * gap. This one rule covers lost quorums, suspended hosts, hanging disks and forward steps of the clocks.
 * Every node passes on how far it knows the time to be watched, so the next master continues from there.
 *
 * Instants are microseconds of the cluster's clock. */

#include "consensus/consensus.h"

#define WATCH_COMMIT_USEC USEC_PER_MINUTE /* then the master advances History.until */

typedef struct Watch {
        uint64_t until; /* History.until, to which the rest refers */
        usec_t seen;    /* all time up to here was watched, or is in the gap */
        /* on the master, until it is committed; 0: none */
        usec_t gap_from, gap_to;
        /* The takeover, while a check may still turn out to be blind since then. Otherwise many short terms
         * would hide that no check ever gets a verdict. 0: none. */
        usec_t unsure_from;
} Watch;

/* Starts again if the accepted value has another History.until. */
void watch_follow(Watch *watch, uint64_t until);
/* Takes over what another node, or an earlier process, knew. */
void watch_learn(Watch *watch, const HistoryStanding *standing);
/* This node could commit now. idle: for this long before, it had nothing to do. Returns whether a gap has
 * ended. */
bool watch_work(Watch *watch, usec_t clock, usec_t idle);
/* A gap that the clock does not show, because that is behind `seen`. */
void watch_add_gap(Watch *watch, usec_t length);
/* Up to where neither a gap nor a blind check waits to be committed. */
usec_t watch_watched(const Watch *watch);
