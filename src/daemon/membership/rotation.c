/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "membership/rotation.h"

#include <errno.h>
#include <string.h>

#include "base/names.h"
#include "loop/journal.h"
#include "node/identity-files.h"
#include "store/nodefile.h"
#include "transport/transport.h"
#include "wire/codec.h"

#define RETRY_USEC USEC_PER_SEC

struct Rotation {
        LocalNode *local;
        Call *call; /* of "quctl node rotate-key", or NULL */
        NewIdentity keys;
        TransportIdentity *next; /* during step 1 */
        bool confirming;         /* during step 3 */
        sd_event_source *timer;
};

Rotation *rotation_new(LocalNode *local) {
        Rotation *rotation = g_new0(Rotation, 1);

        rotation->local = local;
        rotation_offer_secret(local);
        rotation_committed(rotation);
        return rotation;
}

static void forget_next(Rotation *rotation) {
        new_identity_done(&rotation->keys);
        rotation->keys = (NewIdentity){};
        rotation->next = identity_free(rotation->next);
}

void rotation_abort(Rotation *rotation) {
        if (rotation && rotation->call)
                call_fail(TAKE_PTR(rotation->call), CHANGE_UNKNOWN_OUTCOME,
                                "This node stopped during the rotation. Check with \"quctl fingerprint\".");
}

Rotation *rotation_free(Rotation *rotation) {
        if (!rotation)
                return NULL;

        calls_forget(rotation->local->calls, rotation);
        sd_event_source_disable_unref(rotation->timer);
        forget_next(rotation);
        g_free(rotation);
        return NULL;
}

/* ---- the cluster secret ---- */

void rotation_offer_secret(LocalNode *local) {
        JoinKey key;

        transport_set_join_key(local->transport,
                        cluster_secret_decode(local->files->config->cluster_secret, &key) >= 0 ? &key
                                                                                               : NULL);
        explicit_bzero(&key, sizeof key);
}

char *rotation_secret_to_share(const LocalNode *local) {
        const char *secret = local->files->config->cluster_secret;

        return cluster_secret_decode(secret, NULL) >= 0 ? g_strdup(secret) : random_secret();
}

static void follow_secret(LocalNode *local) {
        const char *secret = value_meta(local->value) ? value_meta(local->value)->secret : NULL;
        int r;

        if (g_strcmp0(secret, local->files->config->cluster_secret) == 0 ||
                        cluster_secret_decode(secret, NULL) < 0)
                return;
        r = identity_files_update(local->files, "cluster_secret", secret);
        if (r < 0)
                journal_event(EVENT_WARNING, NULL,
                                "Cannot write the new cluster secret to " FILE_NODE
                                ": %s. The next start tries again.",
                                g_strerror(-r));
        else
                journal_event(EVENT_RELOADED, NULL, "Copied the cluster's current secret to " FILE_NODE ".");
        rotation_offer_secret(local);
}

void rotation_of_secret(LocalNode *local, Call *call) {
        Change *change = change_new();

        change->kind = CHANGE_SECRET;
        change->secret = random_secret();
        change->cause = g_strdup("cluster rotate-secret");
        local_submit(local, change, /* deadline_usec= */ 0, call);
}

/* ---- this node's key ---- */

static const Peer *self(const LocalNode *local) {
        return value_peer(local->value, local_node_id(local));
}

static char *own_key(const LocalNode *local) {
        return (char *) identity_fingerprint_text(local->files->identity);
}

static bool is_unconfirmed(const LocalNode *local) {
        return self(local) && g_strcmp0(self(local)->next_fingerprint, own_key(local)) == 0;
}

static void submit(Rotation *rotation, Peer peer, manager_answer_t done) {
        LocalNode *local = rotation->local;
        Change *change = change_new();

        peer.node_id = (char *) local_node_id(local);
        change->kind = CHANGE_KEY;
        change->base_revision = self(local) ? self(local)->revision : 0;
        change->body = codec_encode_text(&peer_type, &peer);
        change->cause = g_strdup("node rotate-key");
        local_change(local, change, /* deadline_usec= */ 0, done, rotation);
}

static void on_confirmed(void *userdata, const ManagerAnswer *answer) {
        Rotation *rotation = userdata;
        Call *call = TAKE_PTR(rotation->call);

        if (call && answer->outcome == CHANGE_DONE)
                call_answer(call, &(ManagerAnswer){ .version = answer->version,
                                                  .fingerprint = own_key(rotation->local) });
        else if (call)
                call_fail(call, CHANGE_UNKNOWN_OUTCOME,
                                "This node uses its new key, but the cluster may still accept the old one. "
                                "The node completes the rotation when it reaches the master.");
        rotation->confirming = false;
        rotation_committed(rotation);
}

static int confirm(sd_event_source *source, uint64_t usec, void *userdata) {
        Rotation *rotation = userdata;
        LocalNode *local = rotation->local;

        rotation->confirming = true;
        submit(rotation,
                        (Peer){ .fingerprint = own_key(local),
                                        .cert_pem = (char *) identity_certificate(local->files->identity) },
                        on_confirmed);
        return 0;
}

void rotation_committed(Rotation *rotation) {
        LocalNode *local = rotation->local;

        follow_secret(local);
        if (!rotation->confirming && is_unconfirmed(local))
                rotation->confirming = timer_arm(local->event, &rotation->timer, now_boottime() + RETRY_USEC,
                                                       TIMER_RELAXED, confirm, rotation) >= 0;
}

static void switch_key(Rotation *rotation) {
        LocalNode *local = rotation->local;
        int r;

        r = keys_replace(local->files->paths, rotation->keys.key_pem, rotation->keys.public_pem,
                        rotation->keys.cert_pem);
        if (r < 0) {
                call_fail(TAKE_PTR(rotation->call), CHANGE_REFUSED,
                                "Cannot write the new key to %s/" DIR_KEYS ": %s.",
                                local->files->paths->config_dir, g_strerror(-r));
                if (r == -ENOTRECOVERABLE) /* the next start finds one of the two keys */
                        loop_quit(local->loop, EXIT_FAILURE);
                return;
        }
        local->files->retired = g_slist_prepend(local->files->retired, local->files->identity);
        local->files->identity = TAKE_PTR(rotation->next);
        transport_set_identity(local->transport, local->files->identity);
        local_touch_status(local);
        (void) confirm(NULL, 0, rotation);
}

static void on_announced(void *userdata, const ManagerAnswer *answer) {
        Rotation *rotation = userdata;

        if (answer->outcome == CHANGE_DONE)
                switch_key(rotation);
        else
                call_fail(TAKE_PTR(rotation->call), answer->outcome, "This node keeps its key. %s",
                                answer->text);
        forget_next(rotation);
}

/* A node that misses the rotations of all its peers would recognize none of them. */
static const Peer *find_absent(const LocalNode *local) {
        g_autoptr(GPtrArray) peers = value_in_order(local->value, RECORD_PEER);
        PeerView view;

        FOREACH (const Peer, peer, peers)
                if (local_peer_view(local, peer->node_id, &view) < 0 || !view.live || view.problem ||
                                (!view.self && !transport_is_up(local->transport, peer->node_id)))
                        return peer;
        return NULL;
}

void rotation_of_key(Rotation *rotation, Call *call) {
        const LocalNode *local = rotation->local;
        const Peer *absent = find_absent(local);
        g_autofree char *error = NULL;

        if (rotation->call || rotation->confirming)
                call_fail(call, CHANGE_REFUSED, "This node is still rotating its key. Try again later.");
        else if (absent)
                call_fail(call, CHANGE_REFUSED,
                                "Node %s would miss the new key. All nodes must be live and connected; see "
                                "\"quctl status\".",
                                peer_name(absent));
        else if (identity_generate(KEY_ED25519, local_node_id(local), now_realtime(), &rotation->keys,
                                 &error) < 0 ||
                        identity_load(local_node_id(local), rotation->keys.key_pem, rotation->keys.cert_pem,
                                        &rotation->next, &error) < 0) {
                call_fail(call, CHANGE_REFUSED, "Cannot generate a key: %s", error);
                forget_next(rotation);
        } else {
                rotation->call = call;
                submit(rotation,
                                (Peer){ .next_fingerprint = (char *) identity_fingerprint_text(
                                                        rotation->next) },
                                on_announced);
        }
}
