/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The result of TryCheck(): one probe of a check on each of its nodes. */

#include "model/explanation.h"

#define TRIAL_TIMEOUT_MAX_USEC USEC_PER_MINUTE /* a client waits for 90 s */
#define TRIALS_AT_ONCE 8                       /* requests on one node, and also probes */

#define VOTE_SILENT "silent" /* an ExplainedVote.result besides those of an Observation */

typedef struct Trial {
        CheckState state;    /* on which a majority agrees */
        char *text;          /* a sentence about that */
        GPtrArray *votes;    /* of ExplainedVote */
        char *only_from;     /* as in Explanation */
        char *voters_note;   /* likewise */
        bool down_needs_all; /* likewise; only trial_conclude() reads it, so it is not sent */
        bool each_host;      /* the same */
} Trial;
DECLARE_OBJECT(Trial, trial);

/* Whether the probe of the vote began at most this long ago. Its age counts from its end: a probe that took
 * 3 s and ended 1 s ago may have seen the target as it was 4 s ago. */
bool explained_vote_began_within(const ExplainedVote *vote, usec_t span);

/* Sets the state and the text from the votes, without those of outsiders. */
void trial_conclude(Trial *trial);

/* A warning if only another server has answered, and the check accepts any page. NULL: none. The caller
 * frees. */
char *trial_redirect_warning(const Trial *trial);
#define TRIAL_REDIRECT_REMEDY "set --body-match to a text of your own page, or enter the final URL"

/* Whether a database's certificate has failed where `insecure` would pass. A withheld password has its own
 * hint. */
bool trial_distrusts_database(const Trial *trial);
#define TRIAL_DISTRUST_FACT "many databases have a private CA or a self-signed certificate"
#define TRIAL_DISTRUST_REMEDY                                                                               \
        "use --ca and a host that the certificate names, or on a trusted network --insecure"
