/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "membership/roll-call.h"

#include <string.h>

#include "base/limits.h"
#include "base/majority.h"
#include "base/names.h"
#include "base/short-list.h"
#include "loop/timer.h"
#include "model/level.h"
#include "transport/transport.h"

#define WAIT_USEC (5 * USEC_PER_SEC) /* an outbound-only node dials every 2 s */

typedef enum Reply {
        REPLY_PENDING,
        REPLY_ABSENT,
        REPLY_REJECTS, /* with the key of that node */
        REPLY_HAS_REMOVED,
        REPLY_ACCEPTS
} Reply;

typedef struct Replies {
        const Value *value;
        Reply of[PEERS_MAX]; /* by the rank of the voter */
} Replies;

static void note(Replies *replies, const char *node_id, Reply reply) {
        const int rank = value_voter_rank(replies->value, node_id);

        if (rank >= 0 && rank < PEERS_MAX)
                replies->of[rank] = MAX(replies->of[rank], reply);
}

static void on_peer_up(void *userdata, const TransportPeerInfo *info) {
        note(userdata, info->node_id, REPLY_ACCEPTS);
}

static void on_barred(void *userdata, const char *node_id, const char *cluster_id, uint64_t version) {
        note(userdata, node_id, REPLY_HAS_REMOVED);
}

static void on_rejected(void *userdata, const char *node_id, Rejection rejection) {
        if (rejection == REJECTION_DUPLICATE) /* it has a connection with this key */
                note(userdata, node_id, REPLY_ACCEPTS);
        else
                note(userdata, node_id, rejection == REJECTION_UNKNOWN_KEY ? REPLY_REJECTS : REPLY_ABSENT);
}

static void on_event(void *userdata, const TransportEvent *event) {
        if (event->kind == TRANSPORT_EVENT_UNREACHABLE)
                note(userdata, event->node_id, REPLY_ABSENT);
}

static size_t count(const Replies *replies, Reply reply) {
        size_t n = 0;

        for (size_t i = 0; i < MIN(value_n_voters(replies->value), PEERS_MAX); i++)
                n += replies->of[i] == reply;
        return n;
}

static int collect(sd_event *event, const IdentityFiles *files, Replies *replies) {
        static const TransportCallbacks callbacks = {
                .peer_up = on_peer_up,
                .barred = on_barred,
                .rejected = on_rejected,
                .event = on_event,
        };
        g_autoptr(GPtrArray) peers = value_in_order(replies->value, RECORD_PEER);
        _cleanup_(network_freep) Network *network = NULL;
        _cleanup_(transport_freep) Transport *transport = NULL;
        const usec_t deadline = now_boottime() + WAIT_USEC;
        int r;

        r = network_new(event, /* options= */ NULL, &network);
        if (r >= 0)
                r = transport_new(&(TransportOptions){ .identity = files->identity,
                                                  .network = network,
                                                  .cluster_id = value_meta(replies->value)->cluster_id,
                                                  .value_format = WIRE_PROTOCOL_VERSION,
                                                  .level = LEVEL_OWN },
                                &callbacks, replies, &transport);
        if (r < 0)
                return r;

        /* Only an outbound-only node needs the port, which a socket unit may hold. */
        (void) transport_listen(transport, identity_files_bind_address(files),
                        identity_files_bind_port(files), NULL);
        transport_set_peers(
                        transport, (const Peer *const *) peers->pdata, peers->len, /* barred= */ NULL, 0);
        while (r >= 0 && count(replies, REPLY_PENDING) > 0 && now_boottime() < deadline)
                r = sd_event_run(event, usec_sub(deadline, now_boottime()));
        return MIN(r, 0);
}

static char *list_running(const Replies *replies) {
        g_autoptr(GPtrArray) names = g_ptr_array_new();
        const Value *value = replies->value;
        GString *text;

        for (size_t i = 0; i < MIN(value_n_voters(value), PEERS_MAX); i++)
                if (replies->of[i] > REPLY_ABSENT)
                        g_ptr_array_add(names, (char *) value_node_name(value, value_voter(value, i)));
        if (names->len == 0)
                return NULL;
        text = g_string_new(NULL);
        short_list_append_prose(text, names, PEERS_MAX);
        return g_string_free(text, /* free_segment= */ FALSE);
}

int roll_call(sd_event *event, const IdentityFiles *files, const Value *value, RollCall *ret) {
        const size_t need = majority_of(value_n_voters(value));
        Replies replies = { .value = value };
        size_t n_accepting;
        int r;

        note(&replies, files->config->node_id, REPLY_ABSENT);
        r = collect(event, files, &replies);
        if (r < 0)
                return r;

        n_accepting = count(&replies, REPLY_ACCEPTS);
        *ret = (RollCall){
                .names = list_running(&replies),
                .can_resume = n_accepting + 1 >= need,
                .continues = count(&replies, REPLY_HAS_REMOVED) > 0 ||
                             n_accepting + count(&replies, REPLY_REJECTS) >= need,
        };
        return 0;
}

void roll_call_done(RollCall *call) {
        g_clear_pointer(&call->names, g_free);
}
