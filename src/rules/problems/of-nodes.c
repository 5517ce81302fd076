/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/of-nodes.h"

#include "base/text.h"
#include "model/remedy.h"
#include "problems/groups.h"
#include "problems/of-checks.h"

void blindness_learn(Blindness *blindness, const CheckInfo *check) {
        const int doubt = doubt_from_string(check->stale_reason ?: "");

        if (!blindness->words && (doubt == DOUBT_NO_MASTER || doubt == DOUBT_LAGGING))
                *blindness = (Blindness){ check_info_stale_words(check), check->stale_since };
}

bool peer_is_lost(const PeerInfo *peer) {
        return !peer->live || text_is_set(peer->problem);
}

static char *describe_quorum(const NodeInfo *node) {
        if (node->quorum_live >= node->quorum_need)
                return g_strdup("There is no master, so outages may be missed");
        return g_strdup_printf("There is no quorum (%u counted, %u needed), so outages may be missed",
                        (unsigned) node->quorum_live, (unsigned) node->quorum_need);
}

/* A node that lags has a master, and that master reports it. */
static void add_blindness(const ClusterReading *reading, const Blindness *blindness, GPtrArray *problems) {
        Problem *problem;

        if (reading->node->initialized && !reading->node->quorum)
                problem = problem_add(problems, PROBLEM_NO_QUORUM, SEVERITY_CRITICAL, /* subject= */ NULL,
                                /* subject_id= */ NULL, describe_quorum(reading->node));
        else if (blindness->words)
                problem = problem_add(problems, PROBLEM_NODE_LAGGING, SEVERITY_WARNING, /* subject= */ NULL,
                                /* subject_id= */ NULL,
                                g_strconcat("The states on this node may be out of date: ", blindness->words,
                                                NULL));
        else
                return;

        problem->since = blindness->since;
        if (problem->since > 0)
                problem->due_at = usec_add(problem->since, reading->delays.no_quorum ?: NO_QUORUM_USEC);
        problem->remedy = remedy_of(REMEDY_DIAGNOSE, /* subject= */ NULL);
}

/* The alerts report a lost node through its check. So that check says when the problem is due, and whether
 * an announced reboot excuses it. */
static void add_lost(const PeerInfo *peer, const CheckInfo *check, GPtrArray *problems) {
        const char *name = peer_name(&peer->peer);
        const bool answers = text_is_set(peer->problem); /* if it is not live, with a refusal */
        char *claim = g_strdup_printf("Node %s is %s", name, answers ? "not counted" : "offline");
        Problem *problem = problem_add(problems, peer->live ? PROBLEM_NODE_UNCOUNTED : PROBLEM_NODE_OFFLINE,
                        SEVERITY_CRITICAL, name, peer->peer.node_id, claim);

        problem_add_reason(problem, answers ? peer->problem : NULL);
        /* One ID for both kinds, because a node that does not count may go offline in the same outage. */
        g_free(problem->id);
        problem->id = g_strconcat("node:", peer->peer.node_id, NULL);
        problem->remedy = remedy_of(REMEDY_DIAGNOSE, /* subject= */ NULL);
        if (check)
                problem_follow_outage(problem, check, /* causes= */ NULL);
}

static const CheckInfo *find_check(const GPtrArray *node_checks, const PeerInfo *peer) {
        FOREACH (const CheckInfo, check, node_checks)
                if (g_strcmp0(check->check.id, peer->peer.node_id) == 0)
                        return check;
        return NULL;
}

bool check_is_of_lost_node(const CheckInfo *check, const GPtrArray *peers) {
        FOREACH (const PeerInfo, peer, peers)
                if (peer_is_lost(peer) && g_strcmp0(peer->peer.node_id, check->check.id) == 0)
                        return true;
        return false;
}

const Problem *problem_of_removal(const NodeInfo *node) {
        FOREACH (const Problem, problem, node->problems)
                if (problem->kind == PROBLEM_NODE_REMOVED && !node->quorum)
                        return problem;
        return NULL;
}

void problems_of_nodes(const ClusterReading *reading, const GPtrArray *node_checks,
                const Blindness *blindness, GPtrArray *problems) {
        add_blindness(reading, blindness, problems);
        if (problem_of_removal(reading->node))
                return; /* the other nodes refuse this one, which says nothing about their health */
        FOREACH (const PeerInfo, peer, reading->peers)
                if (peer_is_lost(peer))
                        add_lost(peer, find_check(node_checks, peer), problems);
        FOREACH (const CheckInfo, check, node_checks)
                if (!check_is_of_lost_node(check, reading->peers) && check_is_listed(check, reading))
                        problems_of_check(check, reading, /* causes= */ NULL, problems);
}
