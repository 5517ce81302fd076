/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/rejection.h"

#include <assert.h>

#include "config/node-advice.h"
#include "model/reason.h"

#define STOPPED_USEC (10 * USEC_PER_SEC) /* several dials without a refusal */

static bool have_stopped(const RefusedDials *refused, usec_t now) {
        return refused->last == 0 || usec_sub(now, refused->last) > STOPPED_USEC;
}

void refused_dials_add(RefusedDials *refused, usec_t now) {
        if (have_stopped(refused, now))
                refused->first = now;
        refused->last = now;
}

bool refused_dials_persist(const RefusedDials *refused, usec_t now, usec_t span) {
        return !have_stopped(refused, now) && refused->last - refused->first >= span;
}

Reason *rejection_reason(Rejection rejection, bool has_quorum) {
        static const struct {
                const char *fact, *way_back;
        } words[_REJECTION_MAX] = {
                [REJECTION_REMOVED] = { "it has removed the other nodes",
                                ", so two clusters run; reset one of them" },
                [REJECTION_UNKNOWN_KEY] = { "it runs, but rejects keys that it does not know",
                                "; replace it" },
                [REJECTION_DUPLICATE] = { "it is connected to a copy of another node", "; reset that copy" },
                [REJECTION_CLUSTER] = { "it has joined another cluster", "; replace it" },
                [REJECTION_WRONG_KEY] = { "another key answers at its address",
                                "; replace the node, or correct its address" },
                [REJECTION_TOO_OLD] = { "its version of quptime is too old for this cluster",
                                "; upgrade it" },
        };
        Reason *reason = reason_new();

        assert(rejection > REJECTION_NONE && rejection < _REJECTION_MAX);

        reason->kind = REASON_NODE_UNCOUNTED;
        reason->addition = g_strconcat(
                        ": ", words[rejection].fact, has_quorum ? words[rejection].way_back : "", NULL);
        return reason;
}

static const char *describe(Rejection rejection, bool has_quorum) {
        switch (rejection) {
        case REJECTION_REMOVED:
                return has_quorum ? "it has removed this node, as a recovery does, so two clusters run and "
                                    "both send notifications"
                                  : "it reports that this node was removed";
        case REJECTION_UNKNOWN_KEY:
                return "it runs, but does not know this node's key, for example because it was off while "
                       "the nodes were replaced";
        case REJECTION_DUPLICATE:
                return "it is connected to another host that uses this node's identity";
        case REJECTION_CLUSTER:
                return "it runs, but belongs to another cluster";
        case REJECTION_TOO_OLD:
                return "it runs, but its version of quptime is too old for this cluster";
        default:
                return "another key answers at its address, so the host was reset or the address is wrong";
        }
}

static char *advise_two_clusters(const Peer *peer, bool has_quorum) {
        g_autofree char *replace = node_replace_advice(peer, has_quorum);
        const char *name = peer_name(peer);

        if (!has_quorum)
                return g_strdup_printf("if \"quctl node list\" on %s lacks this node, run \"quctl node "
                                       "reset\" here",
                                name);
        return g_strdup_printf("to keep the cluster of %s, run \"quctl node reset\" on each node of this "
                               "one; to keep this cluster, %s",
                        name, replace);
}

static char *advise(Rejection rejection, const Peer *peer, bool has_quorum) {
        g_autofree char *replace = node_replace_advice(peer, has_quorum);
        g_autofree char *address = node_address_advice(peer, has_quorum);
        g_autofree char *loss = node_loss_advice(peer, has_quorum);

        switch (rejection) {
        case REJECTION_REMOVED:
                return advise_two_clusters(peer, has_quorum);
        case REJECTION_UNKNOWN_KEY:
                return g_strconcat("start a node that it still knows; if there is none, ", replace, NULL);
        case REJECTION_DUPLICATE:
                return g_strdup("run \"quctl node reset\" on the copy");
        case REJECTION_CLUSTER:
                return TAKE_PTR(loss);
        case REJECTION_TOO_OLD:
                return g_strdup_printf("upgrade quptime on %s; " LEVEL_MIN_ADVICE, peer_name(peer));
        default:
                return g_strdup_printf("if the address is wrong, %s; otherwise %s", address, loss);
        }
}

void rejection_explain(
                Rejection rejection, const Peer *peer, bool has_quorum, char **ret_text, char **ret_remedy) {
        assert(rejection > REJECTION_NONE && rejection < _REJECTION_MAX);
        assert(peer);

        *ret_text = g_strdup(describe(rejection, has_quorum));
        *ret_remedy = advise(rejection, peer, has_quorum);
}
