/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Facts that stored records and nodes at LEVEL_MIN have only within a text. These phrases are therefore
 * formats, and never change. Only to-phrase.c and from-phrase.c use them. A new fact gets a field
 * instead. */

/* in the reason of a check */
#define PHRASE_HTTP_STATUS "status "       /* the server has answered */
#define PHRASE_JOB_FAILED "the job failed" /* followed by ": " and the log, if there is one */
#define PHRASE_NO_BEAT "no beat "
#define PHRASE_JOB_RUNS "; the job has started, but has not finished" /* comes last */
#define PHRASE_NODE_SILENT "node does not respond"
#define PHRASE_NODE_UNCOUNTED "node does not count: " /* followed by its problem */
#define PHRASE_NODE_REBOOTS "node reboots repeatedly"
#define PHRASE_BAD_DISK "disk full or failing"
#define PHRASE_EXCERPT "; body: "
#define PHRASE_DISAGREE "too few nodes agree: " /* followed by "1 up, 1 down" */
#define PHRASE_ABSTAIN " abstain"               /* after the number of nodes */

/* in the detail of a probe that has passed, before and after the origin of another server */
#define PHRASE_REDIRECTED "redirected to "
#define PHRASE_ANY_PAGE ", where any page passes"

/* in the reason of a node that abstains */
#define PHRASE_RUN_UNKNOWN "the last run is unknown"
#define PHRASE_NO_INTERNET "this node cannot reach the internet"
#define PHRASE_NO_ROUTE "no route from this node"
#define PHRASE_RESOLVER_FAILS "this node's resolver fails"
#define PHRASE_RESOLVER_SILENT "no answer from any resolver"

/* in the note of a notification */
#define PHRASE_AGAIN "again" /* comes first */
#define PHRASE_UNCONFIRMED "not confirmed: the check is not observed now"
#define PHRASE_COUNTS_AS_DOWN " counts as down" /* after "still" or "now" */
#define PHRASE_UP_SINCE_CLOSED "it has been enabled since, and is up"

/* in errors */
#define PHRASE_NO_SUCH_METHOD "no such method" /* LEVEL_MIN tells an unknown call by it */

/* the whole answer of a sender */
#define PHRASE_SKIPPED "not sent: the service does not take this event"
