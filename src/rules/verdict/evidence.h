/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a node remembers of one check, to explain a failure: the last failed probe, and what the good ones
 * have seen.
 *
 * A value is usual once USUAL_PROBES good probes in a row have seen it. A failed probe that sees another one
 * reports a change. So addresses and certificates that rotate are never named, and neither is anything soon
 * after a start. DOWN names a change only if a majority has reported that very change. */

#include "verdict/ballot.h"

#define USUAL_PROBES 60

/* Embedded, and all zero at first. Its texts are packed, because a node may have 10,000 checks. */
typedef struct Evidence {
        char *usual;                 /* a line for each Aspect */
        struct KeptFailure *failure; /* NULL: no probe has failed */
        uint8_t n_seen[_ASPECT_MAX]; /* the good probes that have seen each line; at most USUAL_PROBES */
} Evidence;

void evidence_clear(Evidence *evidence);
/* Replaces the facts of the observation by its changes. */
void evidence_add(Evidence *evidence, Observation *observation, usec_t realtime_usec);

FailedProbe *evidence_last_failure(const Evidence *evidence); /* or NULL; the caller frees it */
/* The address of the last n_failed failed probes, if they share it and other addresses have worked in
 * between. Otherwise NULL. The caller frees it. */
char *evidence_bad_server(const Evidence *evidence, unsigned n_failed);

/* The fresh votes that report the change. */
size_t ballot_count_change(const Ballot *ballot, usec_t fresh_after, const TargetChange *change);
/* Of TargetChange: those that a majority of the fresh votes has. NULL: none. The caller frees the list. */
GPtrArray *ballot_agreed_changes(const Ballot *ballot, usec_t fresh_after);
