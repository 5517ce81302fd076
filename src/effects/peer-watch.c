/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/peer-watch.h"

#include <string.h>

#include "transport/transport.h"

#define LOOK_USEC (250 * USEC_PER_MSEC)

bool peer_watch_look(PeerWatch *watch, const LocalNode *local, usec_t now) {
        const RecordDigest digest = value_hash_of(local->value, RECORD_BIT(RECORD_PEER));
        const bool has_other_peers = memcmp(&digest, &watch->peers, sizeof digest) != 0;
        bool changed = false;
        size_t n;
        Record *const *peers = value_slice(local->value, RECORD_PEER, &n);

        if (now < watch->look_at && !has_other_peers)
                return false;
        watch->look_at = now + LOOK_USEC;
        watch->peers = digest;

        for (size_t i = 0; i < MIN(n, PEERS_MAX); i++) {
                uint64_t received;
                PeerView view;

                if (transport_is_transferring(local->transport, peers[i]->id, &received))
                        core_transferring(local->core, instant_now(), peers[i]->id, received);
                if (local_peer_view(local, peers[i]->id, &view) < 0 ||
                                (!has_other_peers && view.live == watch->seen[i].live &&
                                                view.problem == watch->seen[i].problem))
                        continue;
                watch->seen[i].live = view.live;
                watch->seen[i].problem = view.problem;
                changed = true;
                if (local->observer)
                        local->observer->object_changed(local->observer_userdata, RECORD_PEER, peers[i]->id);
        }
        return changed;
}
