/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "quctl init" and "quctl node reset". Init writes the database before node.yaml, so after a crash in
 * between the node is still uninitialized. */

#include <errno.h>
#include <string.h>
#include <sys/utsname.h>

#include "base/names.h"
#include "base/secret.h"
#include "manager/announcements.h"
#include "manager/identity-files.h"
#include "manager/internal.h"
#include "manager/journal.h"
#include "manager/loop.h"
#include "manager/parts.h"
#include "manager/socket-activation.h"
#include "store/environment.h"
#include "store/error.h"
#include "store/file.h"
#include "store/store.h"
#include "transport/transport.h"

/* ---- init ---- */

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

        return consensus_first_value(cluster_id, &self, now_realtime());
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
                Manager *m, const char *state_id, ConsensusWrite *batch_consumed, char **reterr_text) {
        const char *path = m->files->paths->database;
        _cleanup_(durable_freep) Durable *ignored = NULL;
        Store *store;
        int r;

        r = store_open(m->event, path, state_id, &store, &ignored, reterr_text);
        if (r < 0) {
                (void) consensus_write_free(batch_consumed);
                return r;
        }
        return state_write(m->files, store, batch_consumed, reterr_text);
}

int manager_create_state(Manager *m, const char *state_id, const Value *value, char **reterr_text) {
        const Paths *paths = m->files->paths;
        int r;

        (void) store_archive(paths->database); /* left over from an earlier identity */
        r = directory_make(paths->state_dir, 0700);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot create %s: %s.", paths->state_dir, g_strerror(-r));
        return write_alone(m, state_id, state_batch(value, 1, 1), reterr_text);
}

int manager_replace_state(Manager *m, const Value *value, char **reterr_text) {
        /* At position 0, every state from the leader is newer, and every candidate can get this node's
         * vote. */
        ConsensusWrite *batch = state_batch(value, 0, 0);

        batch->new_state_id = g_strdup(m->files->config->state_id); /* drops the old content */
        return write_alone(m, NULL, batch, reterr_text);
}

int manager_initialize(Manager *m, const InitOptions *options, bool *ret_made_secret, char **reterr_text) {
        _cleanup_(new_node_freep) NewNode *new_node = NULL;
        _cleanup_(value_unrefp) Value *value = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        _cleanup_(store_freep) Store *store = NULL;
        bool made_secret = false;
        int r;

        if (options->name && !node_name_is_valid(options->name))
                return FAIL(-EINVAL, reterr_text, "Invalid --name \"%s\": " NODE_NAME_RULE ".",
                                options->name);
        r = identity_files_prepare_init(options->advertise, options->bind,
                        options->port ?: activation_port(m->peer_fds, m->n_peer_fds), options->secret,
                        options->key_type, &new_node, reterr_text);
        if (r < 0)
                return r;

        /* Detect an unusable address before writing anything. */
        r = manager_try_listen(m, new_node->identity, new_node->config->bind_addr,
                        (uint16_t) new_node->config->bind_port, reterr_text);
        if (r < 0)
                return r;

        made_secret = new_node->made_secret;
        value = first_state(new_node->config, new_node->identity, options->name);
        r = manager_create_state(m, new_node->config->state_id, value, reterr_text);
        if (r >= 0)
                r = store_open(m->event, m->files->paths->database, NULL, &store, &durable, reterr_text);
        if (r >= 0)
                r = identity_files_commit_init(m->files, new_node, reterr_text);
        if (r < 0)
                return r;
        new_node = NULL; /* consumed */
        identity_files_keep_mark(m->files, store);

        r = manager_listen(m, reterr_text);
        if (r >= 0)
                r = manager_start_parts(m, TAKE_PTR(store), durable, reterr_text);
        if (r < 0) { /* the node is initialized, and the next start reports the error */
                loop_quit(m->loop, EXIT_FAILURE);
                return r;
        }
        journal_event(EVENT_INITIALIZED, JOURNAL_FIELDS({ JOURNAL_NODE, manager_node_id(m) }),
                        "Initialized as node %s with fingerprint %s.", manager_node_name(m),
                        identity_fingerprint_text(m->files->identity));
        *ret_made_secret = made_secret;
        return 0;
}

int manager_init_from_environment(Manager *m, char **reterr_text) {
        _cleanup_(secret_freep) char *secret = NULL;
        bool made_secret;
        int r;

        r = environment_cluster_secret(&secret, reterr_text);
        if (r < 0)
                return r;
        return manager_initialize(m, &(InitOptions){ .name = environment_get(ENV_NAME), .secret = secret },
                        &made_secret, reterr_text);
}

void manager_init(Manager *m, const InitOptions *options, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->calls, done, userdata);
        g_autofree char *error = NULL;
        bool made_secret = false;
        int r;

        if (identity_files_is_initialized(m->files)) {
                call_fail(call, CHANGE_EXISTS,
                                "%s/node.yaml already exists: this host is node %s. To start over, run "
                                "\"quctl node reset\".",
                                m->files->paths->config_dir, manager_node_name(m));
                return;
        }

        r = manager_initialize(m, options, &made_secret, &error);
        if (r < 0) {
                call_fail(call, r == -EINVAL ? CHANGE_INVALID : CHANGE_REFUSED, "%s",
                                error ?: g_strerror(-r));
                return;
        }

        call_answer(call,
                        &(ManagerAnswer){
                                        .outcome = CHANGE_DONE,
                                        .version = value_meta(m->value) ? value_meta(m->value)->version : 0,
                                        .id = manager_node_id(m),
                                        .fingerprint = identity_fingerprint_text(m->files->identity),
                                        .secret = made_secret ? m->files->config->cluster_secret : NULL,
                        });
        manager_touch_status(m);
}

/* ---- reset ---- */

void manager_node_reset(Manager *m, const char *node_id, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->calls, done, userdata);
        _cleanup_(value_unrefp) Value *nothing = value_new_empty();
        _cleanup_(delta_freep) Delta *gone = NULL;
        g_autofree char *where = NULL;
        int r;

        if (strcmp(value_node_id(m->value, node_id), manager_node_id(m)) != 0) {
                call_fail(call, CHANGE_INVALID, "This is node %s, not %s. Nothing was changed.",
                                manager_node_name(m), node_id);
                return;
        }

        gone = delta_between(m->value, nothing);
        announcements_before(m, gone);
        manager_drop_adoptions(m);
        manager_stop_parts(m);
        m->transport = transport_free(m->transport);
        (void) value_unref(m->value);
        m->value = value_ref(nothing);
        m->removal_claimed = false;
        r = identity_files_archive(m->files->paths, &where);
        if (r < 0) {
                /* A partial reset is safe: node.yaml decides what the next start does. */
                journal_event(EVENT_WARNING, NULL, "Cannot move the old files: %s.", g_strerror(-r));
                call_fail(call, CHANGE_REFUSED, "Cannot move the old files: %s.", g_strerror(-r));
                loop_quit(m->loop, EXIT_FAILURE);
                return;
        }
        identity_files_forget(m->files);
        m->rejecting = activation_reject_all(m->event, m->peer_fds, m->n_peer_fds);

        journal_event(EVENT_INITIALIZED, NULL,
                        "Node %s was reset. The old files were moved to %s. Waiting for \"quctl init\".",
                        node_id, where);
        call_answer(call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .text = where });
        manager_touch_status(m);
}
