/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "quctl join". The node is initialized as a cluster of one, which a member can then add. After a crash the
 * same command works again, unless the cluster has already listed the node. */

#include "membership/invitee.h"

#include <errno.h>
#include <string.h>

#include "api/container.h"
#include "base/secret.h"
#include "base/text.h"
#include "config/host.h"
#include "config/node-advice.h"
#include "membership/join-request.h"
#include "membership/joining.h"
#include "node/identity-files.h"
#include "wire/codec.h"

#define JOIN_USEC (85 * USEC_PER_SEC)   /* without progress; longer than the cluster waits */
#define CONNECT_USEC (3 * USEC_PER_SEC) /* for the other members, which may be dead */
#define POLL_USEC (50 * USEC_PER_MSEC)

struct Invitee {
        LocalNode *local;
        const Lifecycle *lifecycle;
        Call *call;
        JoinToken token;
        size_t n_dialled;
        JoinRequest *request;
        JoinSession *session;
        bool was_initialized;
        char *own_cluster_id;
        char *error;       /* the best explanation so far */
        char *hint;        /* follows it in a shell */
        const char *field; /* of the options, which is at fault; or NULL */
        usec_t deadline;
        uint64_t received; /* at the last look */
        usec_t joined_at;
        sd_event_source *timer;
};

void invitee_abort(Invitee *invitee) {
        if (invitee && invitee->call)
                call_fail(TAKE_PTR(invitee->call), CHANGE_UNKNOWN_OUTCOME,
                                "This node stopped or was reset while it was joining.");
}

Invitee *invitee_free(Invitee *invitee) {
        if (!invitee)
                return NULL;

        sd_event_source_disable_unref(invitee->timer);
        (void) join_session_free(invitee->session);
        (void) join_request_free(invitee->request);
        explicit_bzero(&invitee->token, sizeof invitee->token);
        g_free(invitee->own_cluster_id);
        g_free(invitee->error);
        g_free(invitee->hint);
        g_free(invitee);
        return NULL;
}

/* All three may be NULL. The texts are copied. */
static void set_error(Invitee *invitee, const char *field, const char *error, const char *hint) {
        g_free(invitee->error);
        g_free(invitee->hint);
        invitee->field = field;
        invitee->error = g_strdup(error);
        invitee->hint = g_strdup(hint);
}

static void take_refusal(Invitee *invitee, const char *text) {
        if (g_strcmp0(text, INVITATION_GONE_TEXT) == 0)
                set_error(invitee, "token", INVITATION_GONE_FACT, INVITATION_GONE_HINT);
        else
                set_error(invitee, /* field= */ NULL, text, /* hint= */ NULL);
}

static bool has_adopted(const Invitee *invitee) {
        const ClusterMeta *meta = value_meta(invitee->local->value);

        return meta && strcmp(meta->cluster_id, invitee->own_cluster_id) != 0;
}

static bool has_joined(const Invitee *invitee) {
        return has_adopted(invitee) &&
               value_voter_rank(invitee->local->value, local_node_id(invitee->local)) >= 0;
}

static int on_end(sd_event_source *source, uint64_t usec, void *userdata) {
        Invitee *invitee = userdata;
        LocalNode *local = invitee->local;
        g_autofree char *node_id = g_strdup(local_node_id(local));
        bool undo = !invitee->was_initialized && !has_adopted(invitee) && local_is_free(local);
        Call *call = TAKE_PTR(invitee->call);

        if (has_joined(invitee)) {
                (void) identity_files_update(
                                local->files, "advertise", value_peer(local->value, node_id)->advertise);
                local_touch_status(local);
                call_answer(call, &(ManagerAnswer){ .id = node_id, .name = local_node_name(local) });
        } else if (invitee->error)
                call_fail_with_hint(
                                call, CHANGE_REFUSED, invitee->field, invitee->error, invitee->hint ?: "");
        else
                call_fail_with_hint(call, CHANGE_UNKNOWN_OUTCOME, /* field= */ NULL,
                                "The cluster did not confirm the join.",
                                " Run \"quctl node list\" on the "
                                "cluster. If this node stays joining, remove it there with \"quctl node "
                                "remove\". Then create a new token.");
        invitee->lifecycle->join_ended(invitee->lifecycle->userdata, undo);
        return 0;
}

/* Also with `when` 0, the handler runs outside the callbacks of the transport and the core. */
static void schedule(Invitee *invitee, usec_t when, sd_event_time_handler_t handler) {
        invitee->timer = sd_event_source_disable_unref(invitee->timer);
        (void) timer_arm(invitee->local->event, &invitee->timer, when, TIMER_EXACT, handler, invitee);
}

static int on_deadline(sd_event_source *source, uint64_t usec, void *userdata) {
        Invitee *invitee = userdata;

        if (!join_has_moved(invitee->local, local_node_id(invitee->local), invitee->deadline,
                            &invitee->received))
                return on_end(source, usec, invitee);
        schedule(invitee, now_boottime() + JOIN_USEC, on_deadline);
        return 0;
}

/* Answers when "quctl status" would show all nodes as live. */
static int on_joined(sd_event_source *source, uint64_t usec, void *userdata) {
        Invitee *invitee = userdata;
        usec_t now = now_boottime();
        ManagerStatus status;

        invitee->joined_at = invitee->joined_at ?: now;
        local_status(invitee->local, &status);
        if ((status.quorum && status.live == status.n_voters) || now >= invitee->joined_at + CONNECT_USEC)
                return on_end(source, usec, invitee);
        schedule(invitee, now + POLL_USEC, on_joined);
        return 0;
}

void invitee_committed(Invitee *invitee) {
        if (invitee && has_joined(invitee))
                schedule(invitee, 0, on_joined);
}

static int dial_next(sd_event_source *source, uint64_t usec, void *userdata);

static void on_answered(void *userdata, int error, const char *result, const char *text) {
        Invitee *invitee = userdata;

        if (error == 0 || error == -ECANCELED)
                return;
        if (error == -ENOTUNIQ)
                set_error(invitee, "name", text, TAKEN_NAME_HINT);
        else if (error == -EADDRNOTAVAIL)
                set_error(invitee, "advertise", text, " For that, use --advertise or --outbound-only.");
        else if (error == -EREMOTE || error == -EAGAIN)
                take_refusal(invitee, text);
        else if (has_adopted(invitee))
                return; /* the leader completes the join without that member */
        schedule(invitee, 0, error == -EAGAIN ? dial_next : on_end);
}

/* The token has the address that the inviting node advertises, which may be mistyped. */
static void blame_address(Invitee *invitee, const char *error) {
        g_autofree char *command =
                        node_address_command(invitee->token.nodes[invitee->n_dialled - 1].address);
        g_autofree char *hint = g_strdup_printf(
                        " If the address is wrong, run \"%s\" on that node, then \"quctl node "
                        "invite\" for a new token. If that node is behind NAT, run \"quctl node "
                        "token\" here instead.",
                        command);

        set_error(invitee, /* field= */ NULL, error, hint);
}

static void on_authenticated(void *userdata, int error, JoinSession *session, const char *text) {
        Invitee *invitee = userdata;
        _cleanup_(secret_freep) char *params = codec_encode_text(&join_request_type, invitee->request);
        int r;

        if (error >= 0)
                set_error(invitee, /* field= */ NULL, /* error= */ NULL, /* hint= */ NULL);
        if (error < 0) {
                invitee->session = NULL; /* frees itself */
                if (error == -EACCES || (!invitee->error && error == -EREMOTE))
                        take_refusal(invitee, text);
                else if (!invitee->error)
                        blame_address(invitee, text);
                schedule(invitee, 0, dial_next);
                return;
        }
        if (join_session_level(session) < LEVEL_MIN) {
                invitee->error = g_strdup_printf("The node at %s runs a release before " LEVEL_MIN_VERSION
                                                 ". Upgrade its cluster first. The token is still valid.",
                                invitee->token.nodes[invitee->n_dialled - 1].address);
                schedule(invitee, 0, dial_next);
                return;
        }
        if (invitee->request->outbound_only)
                join_session_accept_calls(session);
        r = join_session_call(session, METHOD_JOIN_REQUEST, params, invitee->deadline, on_answered, invitee);
        schedule(invitee, r < 0 ? 0 : invitee->deadline, on_deadline);
}

static int dial_next(sd_event_source *source, uint64_t usec, void *userdata) {
        Invitee *invitee = userdata;

        if (invitee->session && !invitee->error) {
                g_autofree char *error =
                                g_strdup_printf("Timed out waiting for %s. Check that quptime runs there.",
                                                invitee->token.nodes[invitee->n_dialled - 1].address);

                blame_address(invitee, error);
        }
        invitee->session = join_session_free(invitee->session);
        if (invitee->n_dialled == invitee->token.n_nodes)
                return on_end(source, usec, invitee);
        invitee->session = join_session_start_invited(invitee->local->transport, &invitee->token,
                        invitee->n_dialled++, invitee->deadline, on_authenticated, invitee);
        schedule(invitee, now_boottime() + UNTRUSTED_DEADLINE_USEC, dial_next);
        return 0;
}

/* The connection back has a key of its own, so that a copy of the token cannot capture this node. */
static JoinRequest *make_request(LocalNode *local, const JoinToken *token, const InitOptions *options) {
        const char *configured = value_peer(local->value, local_node_id(local))->advertise;
        JoinRequest *request = join_request_new();
        JoinKey key;

        join_key_generate(&key);
        transport_set_join_key(local->transport, &key);
        request->key = join_key_to_string(&key);
        request->token_key = join_key_to_string(&token->key);
        request->name = g_strdup(options->name);
        request->outbound_only = options->outbound_only;
        if (options->outbound_only)
                return request;
        request->port = transport_port(local->transport);
        if (text_is_set(options->advertise))
                request->advertise = host_with_port(options->advertise, request->port)
                                                     ?: g_strdup(options->advertise);
        else if (configured && !g_str_has_prefix(configured, "127.0.0.1:")) /* the default of init */
                request->advertise = g_strdup(configured);
        return request;
}

bool invitee_listens_elsewhere(const LocalNode *local, const InitOptions *options) {
        return (options->port && options->port != identity_files_bind_port(local->files)) ||
               (options->bind && strcmp(options->bind, identity_files_bind_address(local->files)) != 0);
}

char *invitee_repeat_advice(const LocalNode *local, const InitOptions *options) {
        const Peer *own = value_peer(local->value, local_node_id(local));
        g_autofree char *edit = NULL;

        if (!own)
                return g_strdup("It is no longer a member of its cluster.");
        edit = node_repeat_advice(own, options->name, options->advertise, local_has_quorum(local));
        if (!invitee_listens_elsewhere(local, options))
                return TAKE_PTR(edit);
        return g_strdup_printf("%s To listen elsewhere, change bind_addr or bind_port in %s/node.yaml, and "
                               "run \"%s\".",
                        edit, local->files->paths->config_dir, DAEMON_COMMAND("restart"));
}

/* A used token has left no invitation, but it names the node that made it. */
static bool is_in_cluster_of(const LocalNode *local, const JoinToken *token) {
        g_autofree char *id = invitation_id(&token->key);
        char fingerprint[FINGERPRINT_TEXT_SIZE];

        return value_peer_by_fingerprint(local->value,
                               fingerprint_to_string(&token->nodes[0].fingerprint, fingerprint)) ||
               value_find(local->value, RECORD_INVITATION, id);
}

/* For a node that is already initialized. Returns NULL if it can join. */
static char *why_not(const LocalNode *local, const InitOptions *options, const JoinToken *token) {
        const bool counts_as_member = is_in_cluster_of(local, token) && !core_is_removed(local->core);
        g_autofree char *advice = invitee_repeat_advice(local, options);

        if (fingerprint_equal(&token->nodes[0].fingerprint, identity_fingerprint(local->files->identity)))
                return g_strdup("This node is already in the cluster of the token. Run the command on the "
                                "new host.");
        /* Even with a master: the nodes that a recovery has removed can elect one among themselves. */
        if (counts_as_member && local->removal_claimed)
                return g_strdup("Another node reports that this node was removed from its cluster. "
                                "If that is correct, run \"quctl node reset\" first.");
        if (counts_as_member)
                return g_strdup_printf("This node is already in the cluster of the token, as node %s. %s To "
                                       "add another host, run the command there.",
                                local_node_name(local), advice);
        if (!local_is_free(local) && local_has_quorum(local))
                return g_strdup("This node already has checks, alerts, pages, windows or other nodes. "
"To keep them, run \"quctl node invite\" here, and let the other host "
                                "join this one. To discard them, run \"quctl node reset\" first.");
        if (!local_is_free(local))
                return g_strdup("This node already has checks, alerts, pages, windows or other nodes. "
"To discard them, run \"quctl node reset\" first.");
        if (invitee_listens_elsewhere(local, options))
                return g_strdup(LISTENS_ELSEWHERE_TEXT);
        return NULL;
}

static void refuse_token(const char *token, Call *call) {
        if (strstr(token, NODE_TOKEN_PREFIX))
                call_fail_with_hint(call, CHANGE_INVALID, "token",
                                "This is the token of a new node, not of an invitation. Use it on a node of "
                                "the cluster",
                                ", with \"quctl node add\".");
        else
                call_fail_with_hint(call, CHANGE_INVALID, "token", "The token is incomplete or mistyped.",
                                " Copy the whole command that \"quctl node invite\" printed.");
}

Invitee *invitee_start(
                LocalNode *local, const Lifecycle *lifecycle, const InitOptions *options, Call *call) {
        Invitee *invitee = g_new0(Invitee, 1);
        g_autofree char *error = NULL;
        int r;

        invitee->was_initialized = identity_files_is_initialized(local->files);
        r = join_token_decode(options->token ?: "", &invitee->token);
        if (r < 0) {
                refuse_token(options->token ?: "", call);
                return invitee_free(invitee);
        }
        if (options->outbound_only && text_is_set(options->advertise)) {
                error = g_strdup("An outbound-only node has no address. Use either --outbound-only or "
                                 "--advertise.");
                r = -EINVAL;
        } else if (invitee->was_initialized)
                error = why_not(local, options, &invitee->token);
        else
                r = lifecycle->initialize(lifecycle->userdata, options, &error);
        if (r < 0 || error) {
                call_fail(call, r == -EINVAL ? CHANGE_INVALID : CHANGE_REFUSED, "%s",
                                error ?: g_strerror(-r));
                return invitee_free(invitee);
        }

        invitee->local = local;
        invitee->lifecycle = lifecycle;
        invitee->call = call;
        invitee->request = make_request(local, &invitee->token, options);
        invitee->own_cluster_id = g_strdup(value_meta(local->value)->cluster_id);
        invitee->deadline = now_boottime() + JOIN_USEC;
        schedule(invitee, 0, dial_next);
        return invitee;
}
