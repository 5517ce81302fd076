/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans membership changes. A node starts as joining, and becomes a voter once it has the cluster state.
 * Removal bars its key permanently. consensus/batch.c limits each commit to one change of voters. */

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "cluster/plan.h"
#include "model/replacement.h"
#include "wire/codec.h"

static const Peer *find_joining(const Value *value) {
        size_t n;
        Record *const *peers = value_slice(value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++)
                if (((const Peer *) peers[i]->object)->joining)
                        return peers[i]->object;
        return NULL;
}

static bool is_key_taken(const Value *value, const char *fingerprint) {
        g_autoptr(GPtrArray) peers = value_in_order(value, RECORD_PEER);

        FOREACH (const Peer, peer, peers)
                if (g_strcmp0(peer->next_fingerprint, fingerprint) == 0)
                        return true;
        return value_peer_by_fingerprint(value, fingerprint) ||
               value_find(value, RECORD_BARRED, fingerprint);
}

/* Whether this is the retry of an interrupted join. */
static bool joins_again(const Peer *peer, const Peer *joining) {
        return joining && g_strcmp0(joining->node_id, peer->node_id) == 0 &&
               g_strcmp0(joining->fingerprint, peer->fingerprint) == 0;
}

static bool may_join(Plan *plan, const Peer *peer, const Peer *joining) {
        const Barred *barred =
                        value_barred_node(plan->value, peer->node_id)
                                        ?: value_object(plan->value, RECORD_BARRED, peer->fingerprint);
        size_t n;

        if (!peer->fingerprint || !*peer->fingerprint || !peer->cert_pem || !*peer->cert_pem)
                return plan_refuse(
                                plan, CHANGE_INVALID, "A new node needs a fingerprint and a certificate.");
        if (!plan_is_valid(plan, &peer_type, peer))
                return false;
        if (barred)
                return plan_refuse_with_hint(plan, CHANGE_REFUSED,
                                " Run \"quctl node reset\" on that node first.",
                                "The node was removed at version %" G_GUINT64_FORMAT
                                " and its key is banned.",
                                barred->version);
        if (joins_again(peer, joining))
                return true;
        if (plan_find(plan, &document_lists[DOCUMENT_PEERS], peer->node_id))
                return plan_refuse(plan, CHANGE_EXISTS, "Node %s is already a member of the cluster.",
                                peer->node_id);
        if (is_key_taken(plan->value, peer->fingerprint))
                return plan_refuse(plan, CHANGE_EXISTS,
                                "A node with the key %s is already a member of the cluster.",
                                peer->fingerprint);
        if (joining) {
                plan_name_object(plan, &document_lists[DOCUMENT_PEERS], joining); /* the node to wait for */
                return plan_refuse(plan, CHANGE_REFUSED,
                                "Node %s (%s) is joining, and only one node can join at a time. Try again "
                                "later. If that node never finishes joining, run \"quctl node remove %s\" "
                                "on the cluster, and start over.",
                                peer_name(joining), peer_address_cell(joining), peer_name(joining));
        }
        (void) value_slice(plan->value, RECORD_PEER, &n);
        if (n >= PEERS_MAX)
                return plan_refuse(plan, CHANGE_REFUSED, "The cluster already has the maximum of %zu nodes.",
                                n);
        return true;
}

/* Hosts may share a name: the second "debian" becomes "debian-2". membership/joining.c has refused a taken
 * name that a user has chosen. */
static void make_name_unique(const Plan *plan, Peer *peer) {
        g_autofree char *wanted = g_strdup(peer->name);

        for (unsigned n = 2;; n++) {
                const Peer *other = value_namesake(plan->value, peer->name, peer->node_id)
                                            ?: plan_find(plan, &document_lists[DOCUMENT_PEERS], peer->name);

                if (!other || strcmp(other->node_id, peer->node_id) == 0)
                        return;
                g_free(peer->name);
                peer->name = g_strdup_printf("%.*s-%u", NODE_NAME_MAX_BYTES - 4, wanted, n);
        }
}

bool plan_add_peer(Plan *plan, Peer *peer_consumed) {
        _cleanup_(peer_freep) Peer *peer = peer_consumed;
        const Peer *joining = find_joining(plan->value);

        if (plan->change->invitation && !plan_use_invitation(plan))
                return false;
        if (!may_join(plan, peer, joining))
                return false;
        make_name_unique(plan, peer);
        peer->joining = true;
        peer->order = joins_again(peer, joining) ? joining->order : plan->meta->next_order++;
        peer->revision = plan->meta->version;
        plan_name_object(plan, &document_lists[DOCUMENT_PEERS], peer);
        delta_put_object(plan->delta, RECORD_PEER, TAKE_PTR(peer));
        return true;
}

static bool may_have_its_address(Plan *plan, const Peer *peer) {
        _cleanup_(value_unrefp) Value *after = value_apply(plan->value, plan->delta);
        g_autoptr(GPtrArray) peers = value_in_order(after, RECORD_PEER);
        g_autofree char *refusal = peer_address_refusal(peer, value_peer(plan->value, peer->node_id), peers);

        return !refusal || plan_refuse(plan, CHANGE_REFUSED, "%s%s", refusal,
                                           plan->change->invitation ? " The token is still valid." : "");
}

/* Votes are never forwarded, so each pair of nodes needs a connection, and a real address for it. */
bool plan_nodes_reach_each_other(Plan *plan) {
        FOREACH (const DeltaOp, op, plan->delta->ops)
                if (op->kind == RECORD_PEER && op->record && !may_have_its_address(plan, op->record->object))
                        return false;
        return true;
}

bool plan_promote(Plan *plan) {
        const Peer *peer = value_peer(plan->value, plan->change->target ?: "");
        Peer *voter;

        if (!peer)
                return plan_refuse(plan, CHANGE_NOT_FOUND, "There is no node \"%s\".",
                                plan->change->target ?: "");
        plan_name_object(plan, &document_lists[DOCUMENT_PEERS], peer);
        if (!peer->joining)
                return true;

        voter = peer_copy(peer);
        voter->joining = false;
        voter->revision = plan->meta->version;
        delta_put_object(plan->delta, RECORD_PEER, voter);
        return true;
}

bool plan_withdraw(Plan *plan) {
        const Peer *peer = value_peer(plan->value, plan->change->target ?: "");

        if (!peer)
                return true; /* never added, or already withdrawn */
        plan_name_object(plan, &document_lists[DOCUMENT_PEERS], peer);
        if (!peer->joining)
                return plan_refuse(plan, CHANGE_REFUSED, "Node %s is already a member of the cluster.",
                                peer->node_id);
        delta_delete(plan->delta, RECORD_PEER, peer->node_id);
        return true;
}

static const Replacement *find_replacement(const Value *value, const char *id_or_name) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_REPLACEMENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Replacement *replacement = records[i]->object;

                if (g_strcmp0(replacement->node_id, id_or_name) == 0)
                        return replacement;
        }
        return value_object(value, RECORD_REPLACEMENT, id_or_name);
}

bool plan_name_former_peer(Plan *plan) {
        const char *target = plan->change->target ?: "";
        const Replacement *replacement = find_replacement(plan->value, target);
        const bool is_member = value_peer(plan->value, value_node_id(plan->value, target));
        const bool was_member = replacement || value_barred_node(plan->value, target);

        if (is_member || !was_member)
                return false;
        plan->answer->object_id = g_strdup(replacement ? replacement->node_id : target);
        plan->answer->object_name = replacement ? g_strdup(replacement->name) : NULL;
        return true;
}

bool plan_remove_peer(Plan *plan, const Peer *peer) {
        Barred *barred;

        if (!peer->joining && value_n_voters(plan->value) <= 1)
                return plan_refuse(plan, CHANGE_REFUSED,
                                "Cannot remove %s, the last node of the cluster. To delete the cluster, run "
                                "\"quctl node reset\" on that node.",
                                peer_name(peer));

        barred = barred_new();
        barred->node_id = g_strdup(peer->node_id);
        /* An imported peer may have no key. Its node ID is still barred. */
        barred->fingerprint = peer->fingerprint && *peer->fingerprint ? g_strdup(peer->fingerprint)
                                                                      : g_strdup(peer->node_id);
        barred->version = plan->meta->version;
        plan_name_object(plan, &document_lists[DOCUMENT_PEERS], peer);
        delta_delete(plan->delta, RECORD_PEER, peer->node_id);
        delta_put_object(plan->delta, RECORD_BARRED, barred);
        /* The node knows their keys, and may have made one to come back. */
        (void) plan_drop_invitations(plan, USEC_INFINITY);
        return true;
}

static bool announce_key(Plan *plan, Peer *peer, const char *text) {
        char canonical[FINGERPRINT_TEXT_SIZE];
        Fingerprint key;

        /* A late announcement must not replace the key that the node uses by now. */
        if (plan->change->base_revision != peer->revision)
                return plan_refuse(
                                plan, CHANGE_CONFLICT, "The node was changed in the meantime. Try again.");
        if (fingerprint_from_string(text, &key) < 0 ||
                        is_key_taken(plan->value, fingerprint_to_string(&key, canonical)))
                return plan_refuse(
                                plan, CHANGE_INVALID, "The new key is invalid, or belongs to another node.");
        g_free(peer->next_fingerprint);
        peer->next_fingerprint = g_strdup(canonical);
        return true;
}

static bool confirm_key(Plan *plan, Peer *peer, const Peer *wanted) {
        if (!peer->next_fingerprint || g_strcmp0(peer->next_fingerprint, wanted->fingerprint) != 0 ||
                        !text_is_set(wanted->cert_pem))
                return plan_refuse(plan, CHANGE_CONFLICT,
                                "The new key was not announced, or has no certificate.");
        g_free(peer->fingerprint);
        g_free(peer->cert_pem);
        peer->fingerprint = TAKE_PTR(peer->next_fingerprint);
        peer->cert_pem = g_strdup(wanted->cert_pem);
        return plan_is_valid(plan, &peer_type, peer);
}

bool plan_key(Plan *plan) {
        _cleanup_(peer_freep) Peer *wanted = NULL,
                                   *peer = peer_copy(value_peer(plan->value, plan->change->origin));
        const char *body = plan->change->body ?: "";

        if (!peer || codec_decode(&peer_type, body, strlen(body), (void **) &wanted, NULL) < 0 ||
                        g_strcmp0(wanted->node_id, peer->node_id) != 0)
                return plan_refuse(plan, CHANGE_REFUSED,
                                "A node can change only its own key, and must reach the master directly.");
        if (!(wanted->next_fingerprint ? announce_key(plan, peer, wanted->next_fingerprint)
                                       : confirm_key(plan, peer, wanted)))
                return false;
        peer->revision = plan->meta->version;
        plan_name_object(plan, &document_lists[DOCUMENT_PEERS], peer);
        delta_put_object(plan->delta, RECORD_PEER, TAKE_PTR(peer));
        return true;
}
