/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Facts that the releases up to 2.0.0 have stored or sent only within a text. These phrases are formats, so
 * they stay as they are, whatever model/to-phrase.c writes today. A new fact gets a field instead. */

/* in the reason of a check */
#define PHRASE_HTTP_STATUS "status "       /* the server has answered */
#define PHRASE_JOB_FAILED "the job failed" /* followed by ": " and the log, if there is one */
#define PHRASE_NO_BEAT "no beat "
#define PHRASE_SERVER_FINDINGS "the server reports: "
#define PHRASE_NODE_SILENT "node does not respond"
#define PHRASE_NODE_UNCOUNTED "node does not count: " /* followed by its problem */
#define PHRASE_NODE_REBOOTS "node reboots repeatedly"
#define PHRASE_BAD_DISK "disk full or failing"
#define PHRASE_EXCERPT "; body: "
#define PHRASE_DISAGREE "too few nodes agree: " /* followed by "1 up, 1 down" */
#define PHRASE_ABSTAIN " abstain"               /* after the number of nodes */

/* in the reason of a node that abstains */
#define PHRASE_RUN_UNKNOWN "the last run is unknown"
#define PHRASE_NO_INTERNET "this node cannot reach the internet"
#define PHRASE_NO_ROUTE "no route from this node"
#define PHRASE_RESOLVER_FAILS "this node's resolver fails"
#define PHRASE_RESOLVER_SLOW "this node's resolver is slow"
#define PHRASE_RESOLVER_DENIES "this node's resolver denies names that exist"
#define PHRASE_OVERLOADED "this node cannot keep up with its checks"
#define PHRASE_STALLED "this node stalled"

/* in the note of a notification */
#define PHRASE_AGAIN "again" /* comes first */
#define PHRASE_UNCONFIRMED "not confirmed: the check is not observed now"
#define PHRASE_COUNTS_AS_DOWN " counts as down" /* after "still" or "now" */
#define PHRASE_UP_SINCE_CLOSED "it has been enabled since, and is up"
