/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/rotation.h"

#include <errno.h>
#include <string.h>

#include "base/names.h"
#include "manager/identity-files.h"
#include "manager/internal.h"
#include "manager/journal.h"
#include "store/nodefile.h"
#include "transport/transport.h"
#include "wire/codec.h"

#define RETRY_USEC USEC_PER_SEC

struct Rotation {
        Manager *manager;
        Call *call; /* of "quctl node rotate-key", or NULL */
        NewIdentity keys;
        TransportIdentity *next; /* during step 1 */
        bool confirming;         /* during step 3 */
        sd_event_source *timer;
};

Rotation *rotation_new(Manager *m) {
        Rotation *rotation = g_new0(Rotation, 1);

        rotation->manager = m;
        rotation_offer_secret(m);
        rotation_committed(rotation);
        return rotation;
}

static void forget_next(Rotation *rotation) {
        new_identity_done(&rotation->keys);
        rotation->keys = (NewIdentity){};
        rotation->next = identity_free(rotation->next);
}

Rotation *rotation_free(Rotation *rotation) {
        if (!rotation)
                return NULL;

        if (rotation->call)
                call_fail(rotation->call, CHANGE_UNKNOWN_OUTCOME,
                                "This node stopped during the rotation. Check with \"quctl fingerprint\".");
        manager_forget(rotation->manager, rotation);
        sd_event_source_disable_unref(rotation->timer);
        forget_next(rotation);
        g_free(rotation);
        return NULL;
}

/* ---- the cluster secret ---- */

void rotation_offer_secret(Manager *m) {
        JoinKey key;

        transport_set_join_key(m->transport,
                        cluster_secret_decode(m->files->config->cluster_secret, &key) >= 0 ? &key : NULL);
        explicit_bzero(&key, sizeof key);
}

static void follow_secret(Manager *m) {
        const char *secret = value_meta(m->value) ? value_meta(m->value)->secret : NULL;
        int r;

        if (g_strcmp0(secret, m->files->config->cluster_secret) == 0 ||
                        cluster_secret_decode(secret, NULL) < 0)
                return;
        r = identity_files_update(m->files, "cluster_secret", secret);
        if (r < 0)
                journal_event(EVENT_WARNING, NULL,
                                "Cannot write the new cluster secret to " FILE_NODE
                                ": %s. The next start tries again.",
                                g_strerror(-r));
        else
                journal_event(EVENT_RELOADED, NULL, "Copied the cluster's current secret to " FILE_NODE ".");
        rotation_offer_secret(m);
}

void manager_rotate_secret(Manager *m, manager_answer_t done, void *userdata) {
        Change *change = change_new();

        change->kind = CHANGE_SECRET;
        change->secret = random_secret();
        change->cause = g_strdup("cluster rotate-secret");
        manager_change(m, change, /* deadline_usec= */ 0, done, userdata);
}

/* ---- this node's key ---- */

static const Peer *self(const Manager *m) {
        return value_peer(m->value, manager_node_id(m));
}

static char *own_key(const Manager *m) {
        return (char *) identity_fingerprint_text(m->files->identity);
}

static bool is_unconfirmed(const Manager *m) {
        return self(m) && g_strcmp0(self(m)->next_fingerprint, own_key(m)) == 0;
}

static void submit(Rotation *rotation, Peer peer, manager_answer_t done) {
        Manager *m = rotation->manager;
        Change *change = change_new();

        peer.node_id = (char *) manager_node_id(m);
        change->kind = CHANGE_KEY;
        change->base_revision = self(m) ? self(m)->revision : 0;
        change->body = codec_encode_text(&peer_type, &peer);
        change->cause = g_strdup("node rotate-key");
        manager_change(m, change, /* deadline_usec= */ 0, done, rotation);
}

static void on_confirmed(void *userdata, const ManagerAnswer *answer) {
        Rotation *rotation = userdata;
        Call *call = TAKE_PTR(rotation->call);

        if (call && answer->outcome == CHANGE_DONE)
                call_answer(call, &(ManagerAnswer){ .version = answer->version,
                                                  .fingerprint = own_key(rotation->manager) });
        else if (call)
                call_fail(call, CHANGE_UNKNOWN_OUTCOME,
                                "This node uses its new key, but the cluster may still accept the old one. "
                                "The node completes the rotation when it reaches the master.");
        rotation->confirming = false;
        rotation_committed(rotation);
}

static int confirm(sd_event_source *source, uint64_t usec, void *userdata) {
        Rotation *rotation = userdata;
        Manager *m = rotation->manager;

        rotation->confirming = true;
        submit(rotation,
                        (Peer){ .fingerprint = own_key(m),
                                        .cert_pem = (char *) identity_certificate(m->files->identity) },
                        on_confirmed);
        return 0;
}

void rotation_committed(Rotation *rotation) {
        Manager *m = rotation->manager;

        follow_secret(m);
        if (!rotation->confirming && is_unconfirmed(m))
                rotation->confirming = timer_arm(m->event, &rotation->timer, now_boottime() + RETRY_USEC,
                                                       TIMER_RELAXED, confirm, rotation) >= 0;
}

static void switch_key(Rotation *rotation) {
        Manager *m = rotation->manager;
        int r;

        r = keys_replace(m->files->paths, rotation->keys.key_pem, rotation->keys.public_pem,
                        rotation->keys.cert_pem);
        if (r < 0) {
                call_fail(TAKE_PTR(rotation->call), CHANGE_REFUSED,
                                "Cannot write the new key to %s/" DIR_KEYS ": %s.",
                                m->files->paths->config_dir, g_strerror(-r));
                if (r == -ENOTRECOVERABLE) /* the next start finds one of the two keys */
                        loop_quit(m->loop, EXIT_FAILURE);
                return;
        }
        m->files->retired = g_slist_prepend(m->files->retired, m->files->identity);
        m->files->identity = TAKE_PTR(rotation->next);
        transport_set_identity(m->transport, m->files->identity);
        manager_touch_status(m);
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
static const Peer *find_absent(Manager *m) {
        g_autoptr(GPtrArray) peers = value_in_order(m->value, RECORD_PEER);
        PeerView view;

        FOREACH (const Peer, peer, peers)
                if (manager_peer_view(m, peer->node_id, &view) < 0 || !view.live || view.problem ||
                                (!view.self && !transport_is_up(m->transport, peer->node_id)))
                        return peer;
        return NULL;
}

void manager_rotate_key(Manager *m, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->calls, done, userdata);
        Rotation *rotation = m->rotation;
        const Peer *absent = find_absent(m);
        g_autofree char *error = NULL;

        if (rotation->call || rotation->confirming)
                call_fail(call, CHANGE_REFUSED, "This node is still rotating its key. Try again later.");
        else if (absent)
                call_fail(call, CHANGE_REFUSED,
                                "Node %s would miss the new key. All nodes must be live and connected; see "
                                "\"quctl status\".",
                                peer_name(absent));
        else if (identity_generate(KEY_ED25519, manager_node_id(m), now_realtime(), &rotation->keys,
                                 &error) < 0 ||
                        identity_load(manager_node_id(m), rotation->keys.key_pem, rotation->keys.cert_pem,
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
