/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How every front end words a check and a node for people. display/cells.h has the cells
 * that scripts read. No text is escaped. The caller frees those that are not const. */

#include "model/problem.h"
#include "problems/groups.h"

/* check_word(), "up, unstable", "up, late" or outage_word() */
const char *check_marked_word(const CheckInfo *check);
/* When that began. 0: not known */
usec_t check_word_since(const CheckInfo *check);
/* "down for 4m", "up, unstable for 2h", "was up, stale for 2m: no master" */
char *check_phrase(const CheckInfo *check, usec_t now_realtime);
/* The same from its parts. word: check_marked_word(). stale: the reason, or NULL. age: of that, or else of
 * the state. */
char *state_phrase(CheckState last_state, const char *word, const char *stale, usec_t age);
/* Likewise, if check_is_unstable(). With an `until`, the time no longer grows: "up, was unstable for 6m". */
char *unstable_phrase(usec_t since, usec_t until, usec_t now_realtime);
char *unstable_length(usec_t since, usec_t until, usec_t now_realtime); /* only the "6m" */
/* What fails, or else what is worth knowing. May be empty. */
char *check_reason(const CheckInfo *check, usec_t now_realtime);
/* The same without check_outvoted_reason(). People read "5m", and scripts "5m0s". */
char *check_bare_reason(const CheckInfo *check, usec_t now_realtime, bool for_people);
char *check_outvoted_reason(const CheckInfo *check, const char *reason); /* "2 of 3 nodes ok; timeout" */
/* "acknowledged by ann until 07:10, behind gateway", or "" */
char *check_holds_phrase(const CheckInfo *check, usec_t now_realtime);
char *check_holds_phrase_for_scripts(const CheckInfo *check, usec_t now_realtime);

/* "master", "offline for 2m", "not counted", "joining", or "" */
char *peer_phrase(const PeerInfo *peer, const NodeInfo *node, usec_t now_realtime);

/* problem_advice(), after the local time of the next attempt if there is one: 'retrying at 09:14; to try
 * now, run "quctl alert test ops"'. NULL: there is no advice. */
char *problem_advice_text(const Problem *problem);

static inline const char *plural(uint64_t n) {
        return n == 1 ? "" : "s";
}
