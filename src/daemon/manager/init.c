/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "quctl init" and "quctl node reset". Init writes the database before node.yaml, so after a crash in
 * between the node is still uninitialized. */

#include <errno.h>
#include <string.h>

#include "base/names.h"
#include "base/secret.h"
#include "loop/journal.h"
#include "loop/loop.h"
#include "loop/socket-activation.h"
#include "manager/internal.h"
#include "manager/parts.h"
#include "membership/first-state.h"
#include "membership/invitee.h"
#include "node/identity-files.h"
#include "store/environment.h"
#include "store/error.h"
#include "store/store.h"
#include "transport/transport.h"

/* ---- init ---- */

int manager_initialize(Manager *m, const InitOptions *options, bool *ret_made_secret, char **reterr_text) {
        _cleanup_(new_node_freep) NewNode *new_node = NULL;
        _cleanup_(value_unrefp) Value *value = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        _cleanup_(store_freep) Store *store = NULL;
        bool made_secret = false;
        int r;

        if (options->name && !node_name_is_valid(options->name))
                return FAIL(-EINVAL, reterr_text, "Invalid name \"%s\": " NODE_NAME_RULE ".",
                                options->name);
        r = identity_files_check_directory(m->local.files, reterr_text);
        if (r < 0)
                return r;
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
        r = local_create_state(&m->local, new_node->config->state_id, value, reterr_text);
        if (r >= 0)
                r = store_open(m->local.event, m->local.files->paths->database, NULL, &store, &durable,
                                reterr_text);
        if (r >= 0)
                r = identity_files_commit_init(m->local.files, new_node, reterr_text);
        if (r < 0)
                return r;
        new_node = NULL; /* consumed */
        m->is_original = true;
        identity_files_keep_mark(m->local.files, store);

        r = manager_listen(m, reterr_text);
        if (r >= 0)
                r = manager_start_parts(m, TAKE_PTR(store), durable, reterr_text);
        if (r < 0) { /* the node is initialized, and the next start reports the error */
                loop_quit(m->local.loop, EXIT_FAILURE);
                return r;
        }
        journal_event(EVENT_INITIALIZED, JOURNAL_FIELDS({ JOURNAL_NODE, local_node_id(&m->local) }),
                        "Initialized as node %s with fingerprint %s.", local_node_name(&m->local),
                        identity_fingerprint_text(m->local.files->identity));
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

static void refuse_second_init(const Manager *m, const InitOptions *options, Call *call) {
        g_autofree char *advice = invitee_repeat_advice(&m->local, options);

        call_fail(call, CHANGE_EXISTS,
                        "%s/node.yaml already exists: this host is node %s. %s To start over, run "
                        "\"quctl node reset\".",
                        m->local.files->paths->config_dir, local_node_name(&m->local), advice);
}

void manager_init(Manager *m, const InitOptions *options, manager_answer_t done, void *userdata) {
        Call *call = call_new(m->local.calls, done, userdata);
        g_autofree char *error = NULL;
        bool made_secret = false;
        int r;

        if (identity_files_is_initialized(m->local.files)) {
                refuse_second_init(m, options, call);
                return;
        }

        r = manager_initialize(m, options, &made_secret, &error);
        if (r < 0) {
                call_fail(call, r == -EINVAL ? CHANGE_INVALID : CHANGE_REFUSED, "%s",
                                error ?: g_strerror(-r));
                return;
        }

        call_answer(call, &(ManagerAnswer){
                                          .outcome = CHANGE_DONE,
                                          .version = value_meta(m->local.value)
                                                                     ? value_meta(m->local.value)->version
                                                                     : 0,
                                          .id = local_node_id(&m->local),
                                          .fingerprint = identity_fingerprint_text(m->local.files->identity),
                                          .secret = made_secret ? m->local.files->config->cluster_secret
                                                                : NULL,
                          });
        manager_touch_status(m);
}

/* ---- reset ---- */

void manager_forget_identity(Manager *m, Call *call) {
        g_autofree char *node_id = g_strdup(local_node_id(&m->local));
        _cleanup_(value_unrefp) Value *nothing = value_new_empty();
        g_autoptr(GArray) gone = NULL;
        g_autofree char *where = NULL;
        int r;

        g_clear_pointer(&m->reset_hint, g_free);
        gone = cluster_events(m->local.value, nothing, /* delta= */ NULL);
        announcements_before(&m->local, gone);
        manager_drop_adoptions(m);
        manager_stop_parts(m);
        m->local.transport = transport_free(m->local.transport);
        (void) value_unref(m->local.value);
        m->local.value = value_ref(nothing);
        m->local.removal_claimed = false;
        r = identity_files_archive(m->local.files->paths, &where);
        if (r < 0) {
                /* A partial reset is safe: node.yaml decides what the next start does. */
                journal_event(EVENT_WARNING, NULL, "Cannot move the old files: %s.", g_strerror(-r));
                call_fail(call, CHANGE_REFUSED, "Cannot move the old files: %s.", g_strerror(-r));
                loop_quit(m->local.loop, EXIT_FAILURE);
                return;
        }
        identity_files_forget(m->local.files);
        m->rejecting = activation_reject_all(m->local.event, m->peer_fds, m->n_peer_fds);

        journal_event(EVENT_INITIALIZED, NULL,
                        "Node %s was reset. The old files were moved to %s. Waiting for \"quctl init\".",
                        node_id, where);
        call_answer(call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .text = where });
        manager_touch_status(m);
}

static void on_left(void *userdata, Departure departure, const ManagerAnswer *refusal) {
        Manager *m = userdata;
        Call *call = TAKE_PTR(m->reset_call);
        char *hint;

        if (refusal) {
                call_answer(call, refusal);
                m->leaving = leaving_free(m->leaving);
                return;
        }
        hint = leaving_hint(departure, local_node_id(&m->local));
        manager_forget_identity(m, call);
        m->reset_hint = hint;
}

void manager_reset(Manager *m, const char *node_id, Call *call) {
        if (strcmp(value_node_id(m->local.value, node_id), local_node_id(&m->local)) != 0)
                call_fail(call, CHANGE_INVALID, "This is node %s, not %s. Nothing was changed.",
                                local_node_name(&m->local), node_id);
        else if (m->leaving)
                call_fail(call, CHANGE_REFUSED,
                                "This node is already being reset. Wait, and check with \"quctl status\".");
        else {
                m->reset_call = call;
                m->leaving = leaving_start(&m->local, m->is_original, on_left, m);
        }
}
