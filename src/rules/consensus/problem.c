/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/problem.h"

#include <assert.h>

#include "config/node-advice.h"
#include "model/to-phrase.h"

DEFINE_STRTAB(peer_problem, PeerProblem, "", "disk", "rolled-back", "two-hosts", "behind");

Reason *peer_problem_reason(PeerProblem problem) {
        const char *const summaries[_PEER_PROBLEM_MAX] = {
                [PEER_PROBLEM_DISK] = bad_disk_to_phrase(),
                [PEER_PROBLEM_ROLLED_BACK] = "old state, confirmed changes were lost",
                [PEER_PROBLEM_TWO_HOSTS] = "two hosts use one identity",
                [PEER_PROBLEM_BEHIND] = "changes do not reach it",
        };
        Reason *reason = reason_new();

        reason->kind = problem == PEER_PROBLEM_DISK ? REASON_DISK_FAILING : REASON_NODE_UNCOUNTED;
        reason->addition = g_strconcat(": ", summaries[problem], NULL);
        return reason;
}

void peer_problem_explain(PeerProblem problem, const Peer *peer, const char *hosts, bool has_quorum,
                char **ret_text, char **ret_remedy) {
        assert(peer);
        assert(ret_text);
        assert(ret_remedy);

        switch (problem) {
        case PEER_PROBLEM_DISK:
                *ret_text = g_strdup("its disk is full or failing, so it cannot confirm changes or become "
                                     "master");
                *ret_remedy = g_strdup_printf("free space on %s, or look up the reason in its log; the node "
                                              "then votes again",
                                peer_address_or_name(peer));
                break;
        case PEER_PROBLEM_ROLLED_BACK:
                *ret_text = g_strdup("it has lost changes that it had confirmed, for example because a "
                                     "backup or snapshot was restored");
                *ret_remedy = node_replace_advice(peer, has_quorum);
                break;
        case PEER_PROBLEM_TWO_HOSTS:
                *ret_text = g_strdup_printf(
                                "two hosts use this node's identity, %s; one is a copy of the other, and "
                                "neither counts as a voter",
                                hosts);
                *ret_remedy = g_strdup("run \"quctl node reset\" on the copy; the other host then counts "
                                       "again within a minute");
                break;
        case PEER_PROBLEM_BEHIND:
                *ret_text = g_strdup("it sends messages, but the cluster's changes do not reach it");
                *ret_remedy = g_strdup_printf("check that the line of %s is not full, and that it passes "
                                              "packets of 1,280 bytes from the master",
                                peer_address_or_name(peer));
                break;
        default:
                *ret_text = g_strdup("");
                *ret_remedy = g_strdup("");
        }
}
