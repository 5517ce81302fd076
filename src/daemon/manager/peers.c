/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/peers.h"

#include <string.h>

#include "archive/response-means.h"
#include "archive/response-poll.h"
#include "base/names.h"
#include "diagnosis/reach.h"
#include "loop/journal.h"
#include "manager/core-loop.h"
#include "manager/internal.h"
#include "membership/invitations.h"
#include "node/identity-files.h"
#include "node/messages.h"
#include "node/outsiders.h"
#include "store/nodefile.h"

/* ---- members ---- */

void peers_allow_next_keys(Manager *m) {
        size_t n;
        Record *const *records = value_slice(m->local.value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const Peer *peer = records[i]->object,
                           *accepted = value_peer(
                                           consensus_accepted(core_consensus(m->local.core)), peer->node_id);

                if (accepted && accepted->revision > peer->revision)
                        peer = accepted;
                transport_allow_key(m->local.transport, peer->node_id,
                                peer->next_fingerprint ?: peer->fingerprint);
        }
}

void peers_follow(Manager *m, const Value *value) {
        g_autoptr(GPtrArray) peers = value_in_order(value, RECORD_PEER);
        g_autoptr(GPtrArray) barred = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(value, RECORD_BARRED, &n);

        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(barred, records[i]->object);
        transport_set_peers(m->local.transport, (const Peer *const *) peers->pdata, peers->len,
                        (const Barred *const *) barred->pdata, barred->len);
        peers_allow_next_keys(m);
        if (identity_files_follow_members(m->local.files, peers, now_realtime())) {
                int r = trust_save(m->local.files->paths, m->local.files->trust);

                if (r < 0)
                        journal_event(EVENT_WARNING, NULL, "Cannot write " FILE_TRUST ": %s.",
                                        g_strerror(-r));
        }
}

/* ---- messages and calls ---- */

static void on_message(void *userdata, const char *from, const char *method, const char *params) {
        Manager *m = userdata;
        g_autofree char *error = NULL;
        int r;

        if (!m->local.core)
                return;
        if (strcmp(method, METHOD_REPORT) == 0)
                r = explain_received(&m->local, from, params, &error);
        else
                r = core_receive(m->local.core, instant_now(), from, method, params, strlen(params), &error);
        if (r < 0)
                journal_debug("Ignoring invalid message %s from node %s: %s", method, from,
                                error ?: g_strerror(-r));
        core_loop_run(m);
}

static void on_call(void *userdata, const char *from, const char *method, const char *params,
                TransportCall *call) {
        Manager *m = userdata;

        if (!m->local.core)
                transport_call_fail(call, "this node is not initialized");
        else if (core_is_removed(m->local.core))
                transport_call_fail(call, "this node was removed from the cluster");
        else if (strcmp(method, METHOD_REACH) == 0)
                reach_call(m->reach, call);
        else if (strcmp(method, METHOD_CLOCK) == 0)
                diagnosis_clock_call(&m->local, call);
        else if (strcmp(method, METHOD_EXPLAIN) == 0)
                explain_call(&m->local, params, call);
        else if (strcmp(method, METHOD_TRY) == 0)
                trial_probes_call(m->trial_probes, from, params, call);
        else if (strcmp(method, METHOD_HASTEN) == 0)
                hastener_call(m->hastener, params, call);
        else if (strcmp(method, METHOD_TIMES) == 0)
                response_poll_call(m->archive, params, call);
        else if (strcmp(method, METHOD_SUMS) == 0)
                response_means_call(m->archive, params, call);
        else if (strcmp(method, METHOD_TEST_ALERT) == 0 || strcmp(method, METHOD_TEST_CHECK) == 0)
                test_messages_call(m->test_messages, from, method, params, call);
        else
                transport_call_fail(call, "no such method");
}

/* ---- connections ---- */

static void on_peer_up(void *userdata, const TransportPeerInfo *info) {
        Manager *m = userdata;

        journal_event(EVENT_PEER_UP,
                        JOURNAL_FIELDS({ JOURNAL_NODE, info->node_id }, { JOURNAL_ADDRESS, info->address }),
                        "Connected to node %s (%s).", value_node_name(m->local.value, info->node_id),
                        info->address);
        if (!m->local.core)
                return;
        core_connected(m->local.core, instant_now(), info->node_id, info->level);
        core_loop_run(m);
}

static void on_sighted(void *userdata, const char *node_id, uint64_t incarnation, const char *address) {
        Manager *m = userdata;
        g_autofree char *host = NULL;

        if (!m->local.core || address_split(address, &host, NULL) < 0)
                return;
        core_sighted(m->local.core, instant_now(), node_id, incarnation, host);
        core_loop_run(m);
}

static void on_peer_down(void *userdata, const char *node_id, const char *reason) {
        Manager *m = userdata;

        journal_event(EVENT_PEER_DOWN, JOURNAL_FIELDS({ JOURNAL_NODE, node_id }, { JOURNAL_DETAIL, reason }),
                        "Lost the connection to node %s: %s", value_node_name(m->local.value, node_id),
                        reason);
        if (!m->local.core)
                return;
        core_disconnected(m->local.core, instant_now(), node_id);
        core_loop_run(m);
}

static void on_barred(void *userdata, const char *node_id, const char *cluster_id, uint64_t version) {
        Manager *m = userdata;

        if (!m->local.core)
                return;
        core_barred(m->local.core, instant_now(), node_id, cluster_id, version);
        core_loop_run(m);
}

static void on_rejected(void *userdata, const char *node_id, Rejection rejection) {
        Manager *m = userdata;

        if (m->local.core)
                core_rejected(m->local.core, instant_now(), node_id, rejection);
}

static void on_outsider(void *userdata, const char *node_id, const char *address) {
        Manager *m = userdata;
        g_autofree char *host = NULL;

        if (!m->local.core || address_split(address, &host, NULL) < 0)
                return;
        outsiders_add(m->local.outsiders, now_boottime(), node_id, host);
        if (node_id) /* the only node may have no tick for a long time */
                core_loop_defer(m);
}

static void on_event(void *userdata, const TransportEvent *event) {
        static const Event events[_TRANSPORT_EVENT_KIND_MAX] = {
                [TRANSPORT_EVENT_UNAUTHENTICATED] = EVENT_UNAUTHENTICATED,
                [TRANSPORT_EVENT_FLOOD] = EVENT_UNAUTHENTICATED,
                [TRANSPORT_EVENT_JOIN_FAILED] = EVENT_JOIN_FAILED,
                [TRANSPORT_EVENT_JOIN_PROVEN] = EVENT_JOIN,
                [TRANSPORT_EVENT_BARRED] = EVENT_UNAUTHENTICATED,
                [TRANSPORT_EVENT_WRONG_KEY] = EVENT_WARNING,
                [TRANSPORT_EVENT_REFUSED] = EVENT_WARNING,
                [TRANSPORT_EVENT_UNREACHABLE] = EVENT_PEER_DOWN,
                [TRANSPORT_EVENT_PROTOCOL] = EVENT_WARNING,
        };
        g_autofree char *text = value_name_nodes(((Manager *) userdata)->local.value, event->text);
        g_autofree char *more = event->suppressed > 0 ? g_strdup_printf(" (%u similar messages suppressed)",
                                                                        event->suppressed)
                                                      : NULL;

        /* EVENT_WARNING is about this cluster; a client without a pinned key is not */
        journal_event(event->kind == TRANSPORT_EVENT_PROTOCOL && !*event->node_id ? EVENT_UNAUTHENTICATED
                                                                                  : events[event->kind],
                        JOURNAL_FIELDS({ JOURNAL_ADDRESS, event->address },
                                        { JOURNAL_NODE, *event->node_id ? event->node_id : NULL }),
                        "%s: %s%s", event->address, text, more ?: "");
}

/* ---- joining ---- */

static void on_join_state(void *userdata, JoinState *state) {
        Manager *m = userdata;

        if (m->joining)
                join_request_state(&m->local, state);
}

static void on_join_call(void *userdata, const Joiner *joiner, const char *method, const char *params,
                TransportCall *call) {
        Manager *m = userdata;

        if (m->joining && joiner->invitation)
                invitations_call(&m->local, m->joining, joiner, method, params, call);
        else if (m->joining)
                join_request_call(m->adoptions, joiner, method, params, call);
        else
                transport_call_fail(call, "not initialized");
}

static bool on_invitation_key(void *userdata, const char *id, JoinKey *ret) {
        const Invitation *invitation = value_invitation(
                        ((Manager *) userdata)->local.value, id, local_time(&((Manager *) userdata)->local));

        return invitation && join_key_from_string(invitation->key, ret) >= 0;
}

const TransportCallbacks peers_callbacks = {
        .peer_up = on_peer_up,
        .peer_down = on_peer_down,
        .sighted = on_sighted,
        .message = on_message,
        .call = on_call,
        .barred = on_barred,
        .rejected = on_rejected,
        .outsider = on_outsider,
        .event = on_event,
        .join_state = on_join_state,
        .join_call = on_join_call,
        .invitation_key = on_invitation_key,
};
