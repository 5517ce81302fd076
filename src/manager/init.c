/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Beginning: `quctl init` makes an identity and the value of a cluster of one; adopting replaces that value
 * by the one of the cluster that invited this node. In both the register's database comes first, and what
 * names it after: a crash in between leaves a node that waits for init, or one that is alone as before. */

#include <errno.h>
#include <string.h>

#include "alerts/template-rules.h"
#include "base/limits.h"
#include "base/names.h"
#include "config/import-qu.h"
#include "config/yaml.h"
#include "manager/announcements.h"
#include "manager/identity-files.h"
#include "manager/internal.h"
#include "manager/joining.h"
#include "manager/journal.h"
#include "manager/loop.h"
#include "manager/parts.h"
#include "manager/socket-activation.h"
#include "store/file.h"
#include "store/store.h"

/* ---- init ---- */

static Durable *first_durable(const IdentityFiles *files) {
        Durable *durable = g_new0(Durable, 1);
        g_autofree char *cluster_id = random_id();
        const Peer self = {
                .node_id = files->config->node_id,
                .advertise = files->config->advertise,
                .fingerprint = (char *) identity_fingerprint_text(files->identity),
                .cert_pem = (char *) identity_certificate(files->identity),
        };

        durable->state_id = g_strdup(files->config->state_id);
        durable->vote = g_strdup("");
        durable->term = durable->accepted_term = durable->committed_term = 1;
        durable->accepted_seq = durable->committed_seq = 1;
        durable->accepted = consensus_first_value(cluster_id, &self, now_realtime());
        durable->committed = value_ref(durable->accepted);
        return durable;
}

static ConsensusWrite *batch_of(const Durable *durable) {
        ConsensusWrite *batch = g_new0(ConsensusWrite, 1);
        _cleanup_(value_unrefp) Value *nothing = value_new_empty();

        batch->term = durable->term;
        batch->vote = g_strdup(durable->vote);
        batch->has_accepted = true;
        batch->accepted_term = durable->accepted_term;
        batch->accepted_seq = durable->accepted_seq;
        batch->whole = true;
        batch->delta = delta_between(nothing, durable->accepted);
        batch->commit = true;
        return batch;
}

static void note_error(void *userdata, int error) {
        *(int *) userdata = error;
}

/* Writes one batch and waits for it: nothing else works with the register now. state_id: NULL, or of a
 * database to be made. */
static int write_alone(
                Manager *m, const char *state_id, ConsensusWrite *batch_consumed, char **reterr_text) {
        const char *path = m->files->paths->register_db;
        _cleanup_(durable_freep) Durable *ignored = NULL;
        Store *store;
        int r, error = 0;

        r = store_open(m->event, path, state_id, &store, &ignored, reterr_text);
        if (r < 0) {
                (void) consensus_write_free(batch_consumed);
                return r;
        }
        store_submit(store, batch_consumed, note_error, &error);
        (void) store_free(store); /* waits, and tells */
        if (error < 0 && reterr_text)
                *reterr_text = g_strdup_printf("Cannot write %s: %s.", path, g_strerror(-error));
        return error;
}

/* Makes the database with this content. */
static int write_first(Manager *m, const Durable *durable, Store **ret, char **reterr_text) {
        const Paths *paths = m->files->paths;
        _cleanup_(durable_freep) Durable *same = NULL;
        int r;

        (void) store_set_aside(paths->register_db); /* of a node.yaml that is no more */
        r = directory_make(paths->state_dir, 0700);
        if (r < 0) {
                *reterr_text = g_strdup_printf("Cannot create %s: %s.", paths->state_dir, g_strerror(-r));
                return r;
        }
        r = write_alone(m, durable->state_id, batch_of(durable), reterr_text);
        if (r < 0)
                return r;
        return store_open(m->event, paths->register_db, NULL, ret, &same, reterr_text);
}

static int initialize(Manager *m, const InitOptions *options, bool *ret_made_secret, char **reterr_text) {
        _cleanup_(new_node_freep) NewNode *new_node = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        _cleanup_(store_freep) Store *store = NULL;
        bool made_secret = false;
        int r;

        r = identity_files_prepare_init(options->advertise, options->bind,
                        options->port ?: activation_port(m->peer_fds, m->n_peer_fds), options->secret,
                        options->key_type, &new_node, reterr_text);
        if (r < 0)
                return r;

        /* an address that cannot be listened on is better known before anything is written */
        r = manager_try_listen(m, new_node->identity, new_node->config->bind_addr,
                        (uint16_t) new_node->config->bind_port, reterr_text);
        if (r < 0)
                return r;

        made_secret = new_node->made_secret;
        {
                IdentityFiles draft = { .config = new_node->config, .identity = new_node->identity };

                durable = first_durable(&draft);
        }
        r = write_first(m, durable, &store, reterr_text);
        if (r < 0)
                return r;

        r = identity_files_commit_init(m->files, TAKE_PTR(new_node), reterr_text);
        if (r < 0)
                return r;
        identity_files_keep_mark(m->files, store);

        r = manager_listen(m, reterr_text);
        if (r >= 0)
                r = manager_start_parts(m, TAKE_PTR(store), durable, reterr_text);
        if (r < 0) { /* it is initialized, and says at its next start what is wrong */
                loop_quit(m->loop, EXIT_FAILURE);
                return r;
        }
        *ret_made_secret = made_secret;
        return 0;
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
                                m->files->paths->config_dir, manager_node_id(m));
                return;
        }

        r = initialize(m, options, &made_secret, &error);
        if (r < 0) {
                call_fail(call, r == -EINVAL ? CHANGE_INVALID : CHANGE_REFUSED, "%s",
                                error ?: g_strerror(-r));
                return;
        }

        journal_event(EVENT_INITIALIZED, JOURNAL_FIELDS({ JOURNAL_NODE, manager_node_id(m) }),
                        "Initialized as node %s with fingerprint %s.", manager_node_id(m),
                        identity_fingerprint_text(m->files->identity));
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

/* ---- taking over the original's directory ---- */

static char *next_id(void *userdata) {
        return random_id();
}

/* Each template that does not parse, at its place in the file as it was read: adopting may have left out
 * alerts before it. */
static void warn_of_templates(const char *text, size_t size, GPtrArray *warnings) {
        _cleanup_(document_freep) Document *document = NULL;
        g_autoptr(GPtrArray) found = diagnostic_list_new(), told = diagnostic_list_new();
        void *parsed = NULL;

        if (yaml_parse_leniently(&document_type, text, size, told, &parsed, NULL) < 0)
                return;
        document = parsed;
        document_templates_warn(document, found);
        yaml_locate(found, text, size);
        g_ptr_array_extend_and_steal(warnings, g_steal_pointer(&found));
}

/* The checks and alerts of its cluster.yaml; its peers are invited anew, since none of them is a voter
 * here. */
static int read_original(const IdentityFiles *files, Document **ret, char **reterr_text) {
        g_autofree char *path = paths_config(files->paths, FILE_CLUSTER);
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *text = NULL;
        size_t size;
        int r;

        r = file_read(path, DOCUMENT_MAX_BYTES, &text, &size);
        if (r == -ENOENT) {
                *ret = document_new();
                return 0;
        }
        if (r < 0) {
                *reterr_text = g_strdup_printf("Cannot read %s: %s.", path, g_strerror(-r));
                return r;
        }

        r = document_adopt_text(text, size, next_id, NULL, ret, warnings, &diagnostic);
        if (r < 0) {
                *reterr_text = diagnostic_to_string(diagnostic, path);
                return r;
        }
        warn_of_templates(text, size, warnings);
        for (unsigned i = 0; i < warnings->len; i++) {
                g_autofree char *warning = diagnostic_to_string(g_ptr_array_index(warnings, i), path);

                journal_event(EVENT_WARNING, NULL, "Importing %s", warning);
        }
        return 0;
}

static void put_all(Delta *delta, ClusterMeta *meta, Document *document) {
        for (unsigned i = 0; document->checks && i < document->checks->len; i++) {
                Check *check = check_copy(g_ptr_array_index(document->checks, i));

                check->order = meta->next_order++;
                check->revision = meta->version;
                delta_put_object(delta, RECORD_CHECK, check);
        }
        for (unsigned i = 0; document->alerts && i < document->alerts->len; i++) {
                Alert *alert = alert_copy(g_ptr_array_index(document->alerts, i));

                alert->order = meta->next_order++;
                alert->revision = meta->version;
                delta_put_object(delta, RECORD_ALERT, alert);
        }
}

int manager_adopt_original(Manager *m, char **reterr_text) {
        _cleanup_(document_freep) Document *document = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        _cleanup_(delta_freep) Delta *delta = delta_new();
        _cleanup_(store_freep) Store *store = NULL;
        ClusterMeta *meta;
        Value *value;
        int r;

        r = read_original(m->files, &document, reterr_text);
        if (r < 0)
                return r;

        /* the state id is made first but written last: a crash in between begins again */
        m->files->config->state_id = random_id();
        durable = first_durable(m->files);
        meta = cluster_meta_copy(value_meta(durable->accepted));
        meta->version = MAX(meta->version, document->version);
        put_all(delta, meta, document);
        delta_put_object(delta, RECORD_META, meta);
        value = value_apply(durable->accepted, delta);
        (void) value_unref(durable->accepted);
        (void) value_unref(durable->committed);
        durable->accepted = value;
        durable->committed = value_ref(value);

        r = write_first(m, durable, &store, reterr_text);
        if (r < 0)
                return r;
        r = identity_files_adopt(m->files, reterr_text);
        if (r < 0)
                return r;

        journal_event(EVENT_INITIALIZED, NULL,
                        "Imported the files of qu in %s: %u checks and %u alerts. Add the other nodes with "
                        "\"quctl node add\".",
                        m->files->paths->config_dir, document->checks ? document->checks->len : 0,
                        document->alerts ? document->alerts->len : 0);
        return 0;
}

/* ---- giving it up ---- */

void manager_node_reset(Manager *m, const char *node_id, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->calls, done, userdata);
        _cleanup_(value_unrefp) Value *nothing = value_new_empty();
        _cleanup_(delta_freep) Delta *gone = NULL;
        g_autofree char *where = NULL;
        int r;

        if (!m->core) {
                call_fail(call, CHANGE_REFUSED,
                                "This node is not initialized, so there is nothing to reset.");
                return;
        }
        if (strcmp(node_id, manager_node_id(m)) != 0) {
                call_fail(call, CHANGE_INVALID, "This is node %s, not %s. Nothing was changed.",
                                manager_node_id(m), node_id);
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
        r = identity_files_set_aside(m->files->paths, &where);
        if (r < 0) {
                /* half aside is as good as all: without node.yaml nothing counts, with it a restart goes
                 * on */
                journal_event(EVENT_WARNING, NULL, "Cannot move the old files: %s.", g_strerror(-r));
                call_fail(call, CHANGE_REFUSED, "Cannot move the old files: %s.", g_strerror(-r));
                loop_quit(m->loop, EXIT_FAILURE);
                return;
        }
        identity_files_forget(m->files);
        m->turned_away = activation_turn_away(m->event, m->peer_fds, m->n_peer_fds);

        journal_event(EVENT_INITIALIZED, NULL,
                        "Node %s was reset. The old files were moved to %s. Waiting for \"quctl init\".",
                        node_id, where);
        call_answer(call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .text = where });
        manager_touch_status(m);
}

/* ---- joining ---- */

/* A call of an inviter that waits for its turn of the loop. */
typedef struct Adoption {
        Value *value; /* adoption.h */
        TransportCall *call;
} Adoption;

/* The value is named (0, 0), so whatever the leader sends is newer, and this node grants its vote to
 * anybody. */
static Durable *adopted_durable(const IdentityFiles *files, Value *value) {
        Durable *durable = g_new0(Durable, 1);

        durable->state_id = g_strdup(files->config->state_id);
        durable->vote = g_strdup("");
        durable->accepted = value_ref(value);
        durable->committed = value_ref(value);
        return durable;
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

/* One transaction puts the cluster's state in the place of ours, while no core runs that could write
 * after it. The database then tells which of the two it is; so does a start after a crash. */
static void adopt(Manager *m, Adoption *adoption) {
        _cleanup_(durable_freep) Durable *durable = NULL, *loaded = NULL;
        const char *cluster_id = value_meta(adoption->value)->cluster_id;
        g_autofree char *error = NULL, *write_error = NULL;
        Store *store;
        ConsensusWrite *batch;
        int r;

        durable = adopted_durable(m->files, adoption->value);
        batch = batch_of(durable);
        batch->new_state_id = g_strdup(durable->state_id); /* drops all that was */

        manager_stop_parts(m);
        (void) write_alone(m, NULL, batch, &write_error);
        r = identity_files_open_register(m->files, m->event, &store, &loaded, &error);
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
                else if (!m->joining || !joining_is_free(m->joining))
                        transport_call_fail(TAKE_PTR(adoption->call),
                                        "The new node is no longer alone and empty. Run \"quctl node "
                                        "reset\" on it first.");
                else
                        adopt(m, adoption);
                adoption_free(adoption);
        }
        return 0;
}

void manager_adopt(Manager *m, Value *value, TransportCall *call) {
        Adoption *adoption = g_new0(Adoption, 1);

        adoption->value = value_ref(value);
        adoption->call = call;
        if (!m->adoptions)
                m->adoptions = g_ptr_array_new_with_free_func(adoption_free);
        g_ptr_array_add(m->adoptions, adoption);
        (void) end_of_turn(m->event, &m->adopt_source, on_adopt, m);
}

void manager_drop_adoptions(Manager *m) {
        m->adopt_source = sd_event_source_disable_unref(m->adopt_source);
        g_clear_pointer(&m->adoptions, g_ptr_array_unref);
}
