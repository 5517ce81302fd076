/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/peer-watch.h"

#include <string.h>

#include "node/outsiders.h"
#include "transport/transport.h"

#define LOOK_USEC (250 * USEC_PER_MSEC)

static bool look_at_outsiders(PeerWatch *watch, const LocalNode *local, usec_t now) {
        g_autofree char *removed = outsiders_removed(local->outsiders, now, local->value);
        const bool has_removed = removed, has_unknown = outsiders_has_unknown(local->outsiders, now);
        const bool changed =
                        has_removed != watch->had_removed_host || has_unknown != watch->had_unknown_host;

        watch->had_removed_host = has_removed;
        watch->had_unknown_host = has_unknown;
        return changed;
}

bool peer_watch_look(PeerWatch *watch, const LocalNode *local, usec_t now) {
        const RecordDigest digest = value_hash_of(local->value, RECORD_BIT(RECORD_PEER));
        const bool has_other_peers = memcmp(&digest, &watch->peers, sizeof digest) != 0;
        const bool has_master = *consensus_master(core_consensus(local->core), now);
        bool changed, has_other_quorum;
        size_t n;
        Record *const *peers = value_slice(local->value, RECORD_PEER, &n);

        if (now < watch->look_at && !has_other_peers && has_master == watch->had_master)
                return false;
        watch->look_at = now + LOOK_USEC;
        watch->peers = digest;
        watch->had_master = has_master;
        has_other_quorum = local_has_quorum(local) != watch->had_quorum;
        watch->had_quorum ^= has_other_quorum;
        changed = look_at_outsiders(watch, local, now) || has_other_quorum;

        for (size_t i = 0; i < MIN(n, PEERS_MAX); i++) {
                bool has_other_remedy;
                uint64_t received;
                PeerView view;

                if (transport_is_transferring(local->transport, peers[i]->id, &received))
                        core_transferring(local->core, instant_now(), peers[i]->id, received);
                if (local_peer_view(local, peers[i]->id, &view) < 0)
                        continue;
                has_other_remedy = has_other_quorum && (view.problem || view.rejection);
                if (!has_other_peers && !has_other_remedy && view.live == watch->seen[i].live &&
                                view.problem == watch->seen[i].problem &&
                                view.rejection == watch->seen[i].rejection)
                        continue;
                watch->seen[i].live = view.live;
                watch->seen[i].problem = view.problem;
                watch->seen[i].rejection = view.rejection;
                changed = true;
                if (local->observer)
                        local->observer->object_changed(local->observer_userdata, RECORD_PEER, peers[i]->id);
        }
        return changed;
}
