/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The new node's side of "quctl node add": it replaces its own state with that of the cluster. */

#include <string.h>

#include "base/names.h"
#include "manager/adoption.h"
#include "manager/identity-files.h"
#include "manager/internal.h"
#include "manager/invitations.h"
#include "manager/joining.h"
#include "manager/journal.h"
#include "manager/loop.h"
#include "manager/messages.h"
#include "manager/parts.h"
#include "wire/codec.h"

/* A request to join, deferred to the end of the turn. */
typedef struct Adoption {
        Value *value; /* adoption.h */
        TransportCall *call;
} Adoption;

/* without the checks of nodes */
static size_t n_own_checks(const Manager *m) {
        size_t n = manager_count(m, RECORD_CHECK);

        for (size_t i = 0; i < value_n_voters(m->value); i++)
                n -= value_find(m->value, RECORD_CHECK, value_voter(m->value, i)) != NULL;
        return n;
}

/* Joining discards this node's state, so the node must be alone and empty. */
bool manager_is_free(const Manager *m) {
        return manager_count(m, RECORD_PEER) == 1 && value_voter_rank(m->value, manager_node_id(m)) == 0 &&
               n_own_checks(m) == 0 && manager_count(m, RECORD_ALERT) == 0;
}

static void adoption_free(void *p) {
        Adoption *adoption = p;

        if (adoption->call)
                transport_call_fail(adoption->call, "The new node is stopping or was reset.");
        (void) value_unref(adoption->value);
        g_free(adoption);
}

static bool is_member_of(const Value *value, const char *cluster_id) {
        const ClusterMeta *meta = value_meta(value);

        return meta && strcmp(meta->cluster_id, cluster_id) == 0;
}

/* Replaces the state in one transaction while no core runs. The database decides the answer, as it would
 * after a crash. The call fails only if this node is certainly unchanged. */
static void adopt(Manager *m, Adoption *adoption) {
        _cleanup_(durable_freep) Durable *loaded = NULL;
        const char *cluster_id = value_meta(adoption->value)->cluster_id;
        g_autofree char *error = NULL, *write_error = NULL;
        Store *store;
        int r;

        manager_stop_parts(m);
        (void) manager_replace_state(m, adoption->value, &write_error);
        r = identity_files_open_database(m->files, m->event, &store, &loaded, &error);
        if (r >= 0)
                r = manager_start_parts(m, store, loaded, &error);
        if (r < 0) {
                journal_event(EVENT_START_REFUSED, NULL, "Failed to join the cluster: %s",
                                error ?: g_strerror(-r));
                loop_quit(m->loop, EXIT_FAILURE); /* a new start reads the database again */
        }

        if (loaded ? is_member_of(loaded->committed, cluster_id) : !write_error)
                transport_call_reply(TAKE_PTR(adoption->call), "{}");
        else {
                g_autofree char *text = g_strdup_printf("The new node failed to join and is unchanged. %s",
                                write_error ?: "Its database could not be replaced.");

                journal_event(EVENT_JOIN_FAILED, NULL, "Failed to join the cluster: %s",
                                write_error ?: "The database could not be replaced.");
                transport_call_fail(TAKE_PTR(adoption->call), text);
        }
}

static int on_adopt(sd_event_source *source, void *userdata) {
        Manager *m = userdata;

        while (m->adoptions->len > 0) {
                Adoption *adoption = g_ptr_array_steal_index(m->adoptions, 0);

                /* another member was faster */
                if (is_member_of(m->value, value_meta(adoption->value)->cluster_id))
                        transport_call_reply(TAKE_PTR(adoption->call), "{}");
                else if (!m->joining || !manager_is_free(m))
                        transport_call_fail(TAKE_PTR(adoption->call),
                                        "The new node is no longer alone and empty. Run \"quctl node "
                                        "reset\" on it first.");
                else
                        adopt(m, adoption);
                adoption_free(adoption);
        }
        return 0;
}

/* Not at once: the core cannot be replaced within a callback of the transport. */
static void adopt_later(Manager *m, Value *value, TransportCall *call) {
        Adoption *adoption = g_new0(Adoption, 1);

        adoption->value = value_ref(value);
        adoption->call = call;
        if (!m->adoptions)
                m->adoptions = g_ptr_array_new_with_free_func(adoption_free);
        g_ptr_array_add(m->adoptions, adoption);
        (void) end_of_turn(m->event, &m->adopt_source, on_adopt, m);
}

void manager_drop_adoptions(Manager *m) {
        m->invitee = invitee_free(m->invitee);
        m->adopt_source = sd_event_source_disable_unref(m->adopt_source);
        g_clear_pointer(&m->adoptions, g_ptr_array_unref);
}

/* ---- calls of the other node ---- */

void join_request_state(const Manager *m, JoinState *state) {
        state->advertise = g_strdup(m->files->config->advertise);
        state->n_peers = manager_count(m, RECORD_PEER);
        state->n_checks = n_own_checks(m);
        state->n_alerts = manager_count(m, RECORD_ALERT);
        state->is_free = manager_is_free(m);
}

static void refuse(const Manager *m, const Joiner *joiner, TransportCall *call) {
        _cleanup_(join_state_freep) JoinState *state = join_state_new();
        g_autofree char *text = NULL;

        join_request_state(m, state);
        text = join_state_refusal(state);
        journal_event(EVENT_JOIN_FAILED,
                        JOURNAL_FIELDS({ JOURNAL_ADDRESS, joiner->address },
                                        { JOURNAL_NODE, joiner->node_id }),
                        "Rejected the request of node %s at %s to join its cluster: %s", joiner->node_id,
                        joiner->address, text);
        transport_call_fail(call, text);
}

static void consent(const Manager *m, TransportCall *call) {
        g_autofree char *text = codec_encode_text(
                        &join_consent_type, &(JoinConsent){ (char *) manager_node_name(m) });

        transport_call_reply(call, text);
}

void join_request_call(Manager *m, const Joiner *joiner, const char *method, const char *params,
                TransportCall *call) {
        _cleanup_(join_offer_freep) JoinOffer *offer = NULL;
        _cleanup_(value_unrefp) Value *value = NULL;
        bool adopts = strcmp(method, METHOD_JOIN_ADOPT) == 0;
        g_autofree char *error = NULL;

        if (codec_decode(&join_offer_type, params, strlen(params), (void **) &offer, &error) < 0)
                transport_call_fail(call, error);
        else if (strcmp(offer->cluster_id, joiner->cluster_id) != 0)
                transport_call_fail(call, "The cluster secret was proven for another cluster.");
        /* Two members may add this node at once. After an error, the second one would remove it again. */
        else if (!manager_is_free(m) && !(adopts && is_member_of(m->value, offer->cluster_id)))
                refuse(m, joiner, call);
        else if (strcmp(method, METHOD_JOIN_OFFER) == 0)
                consent(m, call);
        else if (!adopts)
                transport_call_fail(call, "no such method");
        else if (adoption_value(offer, manager_node_id(m), identity_fingerprint_text(m->files->identity),
                                 &value, &error) < 0)
                transport_call_fail(call, error);
        else {
                journal_event(EVENT_JOIN,
                                JOURNAL_FIELDS({ JOURNAL_NODE, joiner->node_id },
                                                { JOURNAL_ADDRESS, joiner->address }),
                                "Joining cluster %s at the request of node %s at %s.", offer->cluster_id,
                                value_node_name(value, joiner->node_id), joiner->address);
                adopt_later(m, value, call);
        }
}
