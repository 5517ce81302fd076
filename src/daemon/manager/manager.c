/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/manager.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>

#include "api/container.h"
#include "base/names.h"
#include "diagnosis/guard-check.h"
#include "diagnosis/reach.h"
#include "effects/hold-watch.h"
#include "effects/prober.h"
#include "effects/targets.h"
#include "loop/journal.h"
#include "loop/socket-activation.h"
#include "manager/core-loop.h"
#include "manager/internal.h"
#include "manager/parts.h"
#include "manager/peers.h"
#include "manager/recent-changes.h"
#include "membership/node-token.h"
#include "net/tls-session.h"
#include "node/identity-files.h"
#include "node/outsiders.h"
#include "reports/reporter.h"
#include "senders/sender.h"
#include "store/environment.h"
#include "store/error.h"
#include "store/nodefile.h"

static void on_probed(void *userdata, const Observation *observation) {
        archive_probed(((Manager *) userdata)->archive, observation);
}

/* The transport is not one of the parts: it survives joining another cluster. */
int manager_start_parts(Manager *m, Store *store, const Durable *durable, char **reterr_text) {
        int r;

        announcements_replace_value(&m->local, durable->committed);
        m->recent_changes = recent_changes_new();
        core_loop_start(m, store, durable);
        m->test_messages = test_messages_new(&m->local);
        m->joining = joining_new(&m->local);
        m->rotation = rotation_new(&m->local);
        m->texts = document_texts_new(&m->local);
        m->hold_watch = hold_watch_new(&m->local);
        m->explainer = explainer_new(&m->local, m->hold_watch);
        m->window_timer = window_timer_new(&m->local);
        m->local.deliveries = delivery_history_new();
        m->announcements = announcements_new(&m->local);
        m->measurements = measurements_new();

        r = archive_new(&m->local, &m->archive);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot start the thread of the history: %s.", g_strerror(-r));
        m->pages = pages_new(m->archive);
        m->note_watch = note_watch_new(&m->local, m->pages);
        m->reporter = reporter_new(m->archive, m->test_messages);
        r = prober_new(&m->local, m->measurements, on_probed, m, &m->prober);
        if (r >= 0)
                r = sender_context_new(m->local.network, /* options= */ NULL, &m->senders);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot set up probing and sending: %s.", g_strerror(-r));
        m->sender = message_sender_new(&m->local, m->senders, m->measurements);
        m->reach = reach_new(&m->local, m->senders);
        m->trial_probes = trial_probes_new(&m->local, m->prober);
        m->trials = trials_new(&m->local, m->trial_probes);
        m->alert_trials = alert_trials_new(&m->local, m->senders);
        m->hastener = hastener_new(&m->local, m->prober);
        m->waiter = waiter_new(&m->local);
        diagnosis_set_parts(m->diagnosis, &(DiagnosisParts){ .prober = m->prober,
                                                          .targets = m->targets,
                                                          .reach = m->reach,
                                                          .archive = m->archive });

        if (value_meta(m->local.value))
                transport_set_cluster(m->local.transport, value_meta(m->local.value)->cluster_id);
        transport_set_level_min(m->local.transport, value_level_of_nodes(m->local.value));
        peers_follow(m, m->local.value);
        core_loop_run(m);

        r = document_file_new(&m->local, &m->file);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot watch %s: %s.", m->local.files->paths->config_dir,
                                g_strerror(-r));
        manager_touch_status(m);
        return 0;
}

void manager_stop_parts(Manager *m) {
        m->leaving = leaving_free(m->leaving);
        if (m->reset_call)
                call_fail(TAKE_PTR(m->reset_call), CHANGE_UNKNOWN_OUTCOME,
                                "This node stopped before it was reset. It may have left its cluster. Try "
                                "again.");
        m->waiter = waiter_free(m->waiter);
        explainer_flush(m->explainer);
        core_loop_stop(m); /* first, so that no effect reaches a freed part */
        targets_restart(m->targets);
        test_messages_abort(m->test_messages);
        reach_abort(m->reach);
        joining_abort(m->joining);
        rotation_abort(m->rotation);
        node_token_end(&m->local);
        announcements_flush(m->announcements);
        diagnosis_set_parts(m->diagnosis, &(DiagnosisParts){ .targets = m->targets });

        m->reporter = reporter_free(m->reporter);
        m->note_watch = note_watch_free(m->note_watch);
        m->archive = archive_free(m->archive);
        m->explainer = explainer_free(m->explainer);
        m->file = document_file_free(m->file);
        m->texts = document_texts_free(m->texts);
        m->recent_changes = recent_changes_free(m->recent_changes);
        m->pages = pages_free(m->pages);
        m->test_messages = test_messages_free(m->test_messages);
        m->sender = message_sender_free(m->sender);
        m->reach = reach_free(m->reach);
        m->hastener = hastener_free(m->hastener);
        m->alert_trials = alert_trials_free(m->alert_trials);
        m->trials = trials_free(m->trials);
        m->trial_probes = trial_probes_free(m->trial_probes);
        m->prober = prober_free(m->prober);
        m->measurements = measurements_free(m->measurements);
        m->joining = joining_free(m->joining);
        m->rotation = rotation_free(m->rotation);
        m->announcements = announcements_free(m->announcements);
        m->hold_watch = hold_watch_free(m->hold_watch);
        m->window_timer = window_timer_free(m->window_timer);
        m->local.deliveries = delivery_history_free(m->local.deliveries);
        m->senders = sender_context_free(m->senders);
}

void manager_drop_adoptions(Manager *m) {
        invitee_abort(m->invitee);
        m->invitee = invitee_free(m->invitee);
        adoptions_abort(m->adoptions);
}

int manager_listen(Manager *m, char **reterr_text) {
        int r;

        g_clear_pointer(&m->rejecting, g_ptr_array_unref);
        r = activation_check(m->peer_fds, m->n_peer_fds, identity_files_bind_address(m->local.files),
                        identity_files_bind_port(m->local.files), m->local.files->paths->config_dir,
                        reterr_text);
        if (r < 0)
                return r;
        r = transport_new(&(TransportOptions){ .identity = m->local.files->identity,
                                          .network = m->local.network,
                                          .free_bind = true,
                                          .value_format = WIRE_PROTOCOL_VERSION,
                                          .level = LEVEL_OWN,
                                          .incarnation = m->incarnation },
                        &peers_callbacks, m, &m->local.transport);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot set up the peer port: %s.", g_strerror(-r));
        for (size_t i = 0; i < m->n_peer_fds; i++) {
                /* The original is needed again after a reset. */
                int fd = fcntl(m->peer_fds[i], F_DUPFD_CLOEXEC, 3);

                r = fd < 0 ? -errno : transport_listen_fd(m->local.transport, fd, reterr_text);
                if (r < 0)
                        return r;
        }
        if (m->n_peer_fds > 0)
                return 0;
        return transport_listen(m->local.transport, identity_files_bind_address(m->local.files),
                        identity_files_bind_port(m->local.files), reterr_text);
}

/* A node that has an address waits for the dials of its peers. So a copy at another address never takes the
 * place of an original that is off. Without the port, which a socket unit may hold, the node must dial. */
static int listen_to_leave(Manager *m, const Value *value) {
        const Peer *self = value_peer(value, local_node_id(&m->local));
        g_autofree char *error = NULL;
        const int r = manager_listen(m, &error);

        if (r >= 0 && self && !peer_is_outbound_only(self))
                transport_stop_dialling(m->local.transport);
        return m->local.transport ? 0 : r;
}

int manager_try_listen(Manager *m, const TransportIdentity *identity, const char *address, uint16_t port,
                char **reterr_text) {
        _cleanup_(transport_freep) Transport *draft = NULL;
        int r;

        if (m->n_peer_fds > 0)
                return activation_check(m->peer_fds, m->n_peer_fds, address, port,
                                m->local.files->paths->config_dir, reterr_text);

        r = transport_new(&(TransportOptions){ .identity = identity, .network = m->local.network },
                        &(TransportCallbacks){ 0 }, NULL, &draft);
        if (r < 0)
                return r;
        return transport_listen(draft, address, port, reterr_text);
}

static void warn_of_libraries(void) {
        g_autofree const char **problems = guard_check();

        for (const char **problem = problems; *problem; problem++)
                journal_event(EVENT_WARNING, NULL, "Self-test failed: %s. To fix it, " GUARD_REMEDY ".",
                                *problem);
}

int manager_new(Loop *loop, const ManagerOptions *options, Manager **ret, char **reterr_text) {
        _cleanup_(manager_freep) Manager *m = NULL;
        _cleanup_(paths_freep) Paths *paths = options->paths;
        bool is_damaged;
        int r;

        assert(loop);
        assert(ret);

        m = g_new0(Manager, 1);
        m->only_leaves = options->only_leaves;
        m->local.outsiders = outsiders_new();
        m->local.loop = loop;
        m->inhibitor_fd = -1;
        m->local.event = loop_event(loop);
        m->local.value = value_new_empty();
        m->local.calls = calls_new(m->local.event);
        arc4random_buf(&m->incarnation, sizeof(m->incarnation));
        m->incarnation = (m->incarnation >> 1) | 1; /* 1..INT64_MAX */
        m->diagnosis = diagnosis_new(&m->local);
        m->adoptions = adoptions_new(&m->local, &m->lifecycle);
        manager_set_hooks(m);
        m->peer_fds = g_memdup2(options->peer_fds, options->n_peer_fds * sizeof(int));
        m->n_peer_fds = options->n_peer_fds;

        r = network_new(m->local.event, /* options= */ NULL, &m->local.network);
        if (r == -ENOTSUP)
                return FAIL(r, reterr_text,
                                "Cannot set up the network: libcurl uses %s instead of %s. Build "
                                "quptime on this system.",
                                curl_version_info(CURLVERSION_NOW)->ssl_version ?: "no TLS library",
                                curl_tls_library);
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot set up the network: %s.", g_strerror(-r));
        if (!tls_session_has_priorities())
                return FAIL(-EINVAL, reterr_text,
                                "Cannot set up TLS: the default priorities of this host are invalid. "
                                "Correct the configuration of GnuTLS, usually /etc/gnutls/config.");
        warn_of_libraries();
        r = paths ? identity_files_open_at(TAKE_PTR(paths), &m->local.files, &is_damaged, reterr_text)
                  : identity_files_open(&m->local.files, reterr_text);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(m);
        return 0;
}

int manager_start(Manager *m, char **reterr_text) {
        _cleanup_(store_freep) Store *store = NULL;
        _cleanup_(durable_freep) Durable *durable = NULL;
        int r;

        assert(m);

        if (!identity_files_is_initialized(m->local.files)) {
                if (environment_get(ENV_ADVERTISE))
                        return manager_init_from_environment(m, reterr_text);
                journal_event(EVENT_STARTED, NULL,
                                "Waiting for \"quctl init\": %s contains no " FILE_NODE ".",
                                m->local.files->paths->config_dir);
                m->rejecting = activation_reject_all(m->local.event, m->peer_fds, m->n_peer_fds);
                manager_touch_status(m);
                return 0;
        }

        if (!m->local.files->config->state_id || !*m->local.files->config->state_id) {
                *reterr_text = g_strdup_printf("%s/" FILE_NODE
                                               " has no state_id. If these are the files of qu, move them "
                                               "away and see \"man quptime-import\".",
                                m->local.files->paths->config_dir);
                return -EBADMSG;
        }
        r = identity_files_open_database(m->local.files, m->local.event, &store, &durable, reterr_text);
        if (r < 0)
                return r;
        if (store_layout_error(store) < 0)
                journal_event(EVENT_WARNING, NULL,
                                "Cannot convert %s to its faster layout: %s. The file works as it is, and "
                                "the next start tries again.",
                                m->local.files->paths->database, g_strerror(-store_layout_error(store)));

        r = m->only_leaves ? listen_to_leave(m, durable->accepted) : manager_listen(m, reterr_text);
        if (r < 0)
                return r;

        m->targets = m->only_leaves ? NULL : targets_new(&m->local);
        r = manager_start_parts(m, TAKE_PTR(store), durable, reterr_text);
        if (r < 0)
                return r;

        journal_event(EVENT_STARTED, JOURNAL_FIELDS({ JOURNAL_NODE, local_node_id(&m->local) }),
                        "Node %s is listening on port %u.", local_node_name(&m->local),
                        transport_port(m->local.transport));
        return 0;
}

/* Identity and address cannot change while the daemon runs, so only warn. */
static void compare_node(const IdentityFiles *files) {
        _cleanup_(node_config_freep) NodeConfig *config = NULL;
        g_autofree char *error = NULL;
        int r;

        r = node_load(files->paths, &config, &error);
        if (r >= 0)
                r = environment_apply(config, &error);
        if (r < 0)
                journal_event(EVENT_WARNING, NULL, "The next start will fail: %s",
                                error ?: FILE_NODE " is missing.");
        else if (!node_config_equal(config, files->config))
                journal_event(EVENT_WARNING, NULL, "%s/" FILE_NODE " has changed. To apply it, run \"%s\".",
                                files->paths->config_dir, DAEMON_COMMAND("restart"));
}

void manager_reload(Manager *m) {
        assert(m);

        if (identity_files_is_initialized(m->local.files))
                compare_node(m->local.files);
        if (m->prober)
                prober_reload(m->prober);
        network_reload(m->local.network);
        if (m->file)
                document_file_reload(m->file);
        else
                journal_event(EVENT_RELOADED, NULL, RELOADED_TEXT);
        manager_touch_status(m);
}

Manager *manager_free(Manager *m) {
        if (!m)
                return NULL;

        manager_drop_adoptions(m);
        diagnosis_abort(m->diagnosis);
        if (m->file)
                document_file_flush(m->file);
        manager_stop_parts(m);
        (void) diagnosis_free(m->diagnosis);
        (void) adoptions_free(m->adoptions);
        (void) targets_free(m->targets);
        (void) transport_free(m->local.transport);
        (void) network_free(m->local.network);
        (void) calls_free(m->local.calls);
        sd_event_source_disable_unref(m->status_source);
        g_clear_pointer(&m->rejecting, g_ptr_array_unref);
        for (size_t i = 0; i < m->n_peer_fds; i++)
                (void) close_fd(m->peer_fds[i]);
        g_free(m->peer_fds);
        (void) check_view_free(m->shown);
        g_free(m->hint);
        g_free(m->old_hint);
        g_free(m->plain_hint);
        g_clear_pointer(&m->problems, g_ptr_array_unref);
        g_free(m->troubles);
        g_free(m->reset_hint);
        (void) outsiders_free(m->local.outsiders);
        (void) value_unref(m->local.value);
        (void) identity_files_close(m->local.files);
        g_free(m);
        return NULL;
}

void manager_set_observer(Manager *m, const ManagerObserver *observer, void *userdata) {
        assert(m);

        m->local.observer = observer;
        m->local.observer_userdata = userdata;
}
