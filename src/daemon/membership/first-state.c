/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "membership/first-state.h"

#include <sys/utsname.h>

#include "loop/timing.h"
#include "store/error.h"
#include "store/file.h"

Value *first_state(const NodeConfig *config, const TransportIdentity *identity, const char *name) {
        struct utsname system; /* not g_get_host_name(), which misses a later change */
        g_autofree char *host = node_name_of_host(uname(&system) >= 0 ? system.nodename : "");
        g_autofree char *cluster_id = random_id();
        const Peer self = {
                .node_id = config->node_id,
                .name = (char *) name ?: host,
                .advertise = config->advertise,
                .fingerprint = (char *) identity_fingerprint_text(identity),
                .cert_pem = (char *) identity_certificate(identity),
        };
        _cleanup_(value_unrefp) Value *value = consensus_first_value(cluster_id, &self, now_realtime());
        _cleanup_(delta_freep) Delta *delta = delta_new();
        ClusterMeta *meta = cluster_meta_copy(value_meta(value));

        meta->election_timeout = timing()->new_election;
        delta_put_object(delta, RECORD_META, meta);
        return value_apply(value, delta);
}

ConsensusWrite *state_batch(const Value *value, uint64_t term, uint64_t seq) {
        ConsensusWrite *batch = g_new0(ConsensusWrite, 1);
        _cleanup_(value_unrefp) Value *nothing = value_new_empty();

        batch->term = batch->accepted_term = term;
        batch->accepted_seq = seq;
        batch->vote = g_strdup("");
        batch->has_accepted = true;
        batch->whole = true;
        batch->delta = delta_between(nothing, value);
        batch->commit = true;
        return batch;
}

static void note_error(void *userdata, int error) {
        *(int *) userdata = error;
}

int state_write(const IdentityFiles *files, Store *store, ConsensusWrite *batch, char **reterr_text) {
        int error = 0;

        store_submit(store, batch, note_error, &error);
        (void) store_free(store); /* waits, and calls note_error() */
        if (error < 0 && reterr_text)
                *reterr_text = g_strdup_printf(
                                "Cannot write %s: %s.", files->paths->database, g_strerror(-error));
        return error;
}

/* With a state_id, the database is created. */
static int write_alone(
                LocalNode *local, const char *state_id, ConsensusWrite *batch_consumed, char **reterr_text) {
        const char *path = local->files->paths->database;
        _cleanup_(durable_freep) Durable *ignored = NULL;
        Store *store;
        int r;

        r = store_open(local->event, path, state_id, &store, &ignored, reterr_text);
        if (r < 0) {
                (void) consensus_write_free(batch_consumed);
                return r;
        }
        return state_write(local->files, store, batch_consumed, reterr_text);
}

int local_create_state(LocalNode *local, const char *state_id, const Value *value, char **reterr_text) {
        const Paths *paths = local->files->paths;
        int r;

        (void) store_archive(paths->database); /* left over from an earlier identity */
        r = directory_make(paths->state_dir, 0700);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot create %s: %s.", paths->state_dir, g_strerror(-r));
        return write_alone(local, state_id, state_batch(value, 1, 1), reterr_text);
}

int local_replace_state(LocalNode *local, const Value *value, char **reterr_text) {
        /* At position 0, every state from the leader is newer, and every candidate can get this node's
         * vote. */
        ConsensusWrite *batch = state_batch(value, 0, 0);

        batch->new_state_id = g_strdup(local->files->config->state_id); /* drops the old content */
        return write_alone(local, NULL, batch, reterr_text);
}
