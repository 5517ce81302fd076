/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Whether a live node takes beats over HTTP. Each node announces that of itself. The master needs it for
 * alerts/missed-beats.h. */

#include "core/state.h"
#include "wire/codec.h"

/* Returns whether that is news. */
static bool set_receivers(Core *core, const char *node_id, bool takes) {
        const Receivers now = takes ? RECEIVERS_SOME : RECEIVERS_NONE;
        const Receivers before = GPOINTER_TO_UINT(g_hash_table_lookup(core->receivers, node_id));

        (void) g_hash_table_replace(core->receivers, g_strdup(node_id), GUINT_TO_POINTER(now));
        return now != before;
}

static Receivers receivers_on(const Core *core, const char *node_id) {
        return GPOINTER_TO_UINT(g_hash_table_lookup(core->receivers, node_id));
}

void receivers_announce(Core *core, const char *node_id) {
        const Receivers own = receivers_on(core, core->node_id);

        if (own != RECEIVERS_UNKNOWN)
                (void) core_send(core, node_id, METHOD_TAKES_BEATS, &takes_beats_type,
                                &(TakesBeats){ .takes = own == RECEIVERS_SOME });
}

void core_set_takes_beats(Core *core, Instant now, bool takes) {
        GHashTableIter iter;
        void *node_id;

        if (!set_receivers(core, core->node_id, takes))
                return;
        core_happened(core, now);
        g_hash_table_iter_init(&iter, core->connected);
        while (g_hash_table_iter_next(&iter, &node_id, NULL))
                receivers_announce(core, node_id);
}

int receivers_receive(Core *core, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(takes_beats_freep) TakesBeats *said = NULL;
        const int r = codec_decode(&takes_beats_type, params, size, (void **) &said, reterr);

        if (r >= 0)
                (void) set_receivers(core, from, said->takes);
        return r;
}

/* found: of the nodes so far. Returns that with one more node. */
static Receivers count_node(const Core *core, Instant now, const char *node_id, Receivers found) {
        const Receivers there = receivers_on(core, node_id);
        PeerLife life;

        if (there == RECEIVERS_NONE)
                return found;
        consensus_peer_life(core->consensus, now.boottime, node_id, &life);
        return life.live ? there : found;
}

Receivers core_receivers(const Core *core, Instant now) {
        Receivers found = RECEIVERS_NONE;
        size_t n;
        Record *const *peers = value_slice(core->value, RECORD_PEER, &n);

        for (size_t i = 0; i < n && found != RECEIVERS_SOME; i++)
                found = count_node(core, now, peers[i]->id, found);
        return found;
}

JobReceivers receivers_of_jobs(const Core *core, Instant now) {
        JobReceivers receivers = { .anywhere = core_receivers(core, now) };
        size_t n;
        Record *const *peers = value_slice(core->value, RECORD_PEER, &n);

        for (size_t i = 0; i < MIN(n, G_N_ELEMENTS(receivers.by_node)); i++)
                receivers.by_node[i] = count_node(core, now, peers[i]->id, RECEIVERS_NONE);
        return receivers;
}
