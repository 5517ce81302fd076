/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Method calls. During a synchronous call, pkttyagent(1) runs so that polkit can prompt. An asynchronous
 * call first tries without the agent, because the caller is using the terminal. If polkit needs a password,
 * the caller releases the terminal and the call is repeated with the agent.
 *
 * An asynchronous call that fails without a quorum is retried for a few seconds, to hide elections from
 * users. */

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "api/container.h"
#include "api/json.h"
#include "api/rows.h"
#include "base/names.h"
#include "base/secret.h"
#include "client/agent.h"
#include "client/internal.h"
#include "model/invitation.h"
#include "wire/codec.h"

#define TIMEOUT_USEC (30 * USEC_PER_SEC)
#define SLOW_TIMEOUT_USEC (90 * USEC_PER_SEC)
#define RESULT_BYTES 4096 /* few answers are longer: a secret is not copied while the text grows */
#define PROMPT_TIMEOUT_USEC (5 * USEC_PER_MINUTE) /* added if polkit may prompt */

#define ELECTION_USEC (5 * USEC_PER_SEC) /* for which a call without quorum is repeated … */
#define REPEAT_USEC (USEC_PER_SEC / 4)   /* … after this pause */

#define MAYBE_APPLIED "A requested change may have been applied"

typedef struct Call {
        Client *client;
        const Method *method;
        char *json; /* the arguments */
        sd_bus_slot *slot;
        sd_event_source *later; /* of a call that could not be sent, or is repeated */
        usec_t timeout;
        usec_t once_usec; /* the timeout of client_ask_once(); 0: it is no such call */
        usec_t began_usec;
        pid_t agent;
        ClientError error;
        Answer *answer;
        client_done_t done; /* NULL: forgotten */
        void *userdata;
} Call;

/* ---- errors ---- */

static int code_of(const sd_bus_error *error, int r) {
        static const struct {
                const char *name;
                int code;
        } table[] = {
                { BUS_ERROR_NO_QUORUM, -ENONET },
                { BUS_ERROR_NOT_FOUND, -ENOENT },
                { SD_BUS_ERROR_SERVICE_UNKNOWN, -ENOTCONN },
                { SD_BUS_ERROR_NAME_HAS_NO_OWNER, -ENOTCONN },
                { SD_BUS_ERROR_DISCONNECTED, -ENOTCONN },
                { "org.freedesktop.DBus.Error.Spawn.ServiceNotFound", -ENOTCONN },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(table); i++)
                if (sd_bus_error_has_name(error, table[i].name))
                        return table[i].code;
        /* -EINVAL is reserved for invalid ClientOptions */
        return r == -ECONNRESET || r == -EPIPE || r == -ENOTCONN ? -ENOTCONN : r == -EINVAL ? -EBADMSG : r;
}

/* BeatWithToken needs no action, and has no result. */
static bool may_change(const Method *method) {
        return method && (method->action || !*method->results);
}

static int not_allowed(const Client *client, const char *text, ClientError *reterr) {
        const ClientOptions *options = &client->connection.options;
        const int length = (int) strlen(text) - g_str_has_suffix(text, ".");
        const char *at;

        if (options->way != CLIENT_HOST)
                return client_error_set(reterr, -EACCES, "%.*s. Run quctl as root or as the daemon's user.",
                                length, text);
        at = strrchr(options->where, '@');
        return client_error_set(reterr, -EACCES,
                        "%.*s. Use \"-H root@%s\", or add a polkit rule on the node; see \"man "
                        "quptime-outages\".",
                        length, text, at ? at + 1 : options->where);
}

int client_error_from_bus(const Client *client, ClientError *reterr, const sd_bus_error *error, int r,
                const Method *method, usec_t timeout) {
        const bool is_ours = error->name && g_str_has_prefix(error->name, BUS_NAME ".Error.");
        const char *text = error->message && *error->message ? error->message : g_strerror(-r);
        const int code = code_of(error, r);

        assert(reterr);

        /* the daemon's own errors are shown unchanged */
        if (is_ours)
                return client_error_set_from_daemon(reterr, code, error->name,
                                error->message && *error->message ? error->message : error->name);
        if (code == -ENOTCONN && r != -ECONNRESET && r != -EPIPE && r != -ENOTCONN &&
                        !sd_bus_error_has_name(error, SD_BUS_ERROR_DISCONNECTED))
                return client_error_set_remedy(reterr, code, START_COMMANDS,
                                "The daemon is not running: " BUS_NAME " is not on this bus");

        switch (-r) {
        case ETIMEDOUT:
                return client_error_set(reterr, r, "Timed out after %" G_GUINT64_FORMAT " s. %s",
                                timeout / USEC_PER_SEC,
                                may_change(method) ? MAYBE_APPLIED "; check with \"quctl status\"."
                                                   : "The daemon does not answer.");
        case ECONNRESET:
        case ENOTCONN:
        case EPIPE:
                return client_error_set(reterr, -ENOTCONN,
                                "The daemon closed the connection before replying. %sRun \"%s\" to see "
                                "whether the daemon is running.",
                                may_change(method) ? MAYBE_APPLIED ". " : "",
                                advice_for_here("systemctl status quptime", "docker ps"));
        case EACCES:
        case EPERM:
                return not_allowed(client, text, reterr);
        case EBADR: /* an unknown method, which a daemon of the last release may lack */
                return client_error_set(reterr, code, "The daemon is too old for this request: %s", text);
        default:
                return client_error_set(reterr, code, "%s", text);
        }
}

int client_error_from_reply(const Client *client, ClientError *reterr, sd_bus_message *reply,
                const Method *method, usec_t timeout) {
        const sd_bus_error *error = sd_bus_message_get_error(reply);
        int r;

        if (!error)
                return 0;
        r = -sd_bus_message_get_errno(reply);
        /* sd-bus has one name for an answer that is late and for one that will never come */
        if (r == -ETIMEDOUT && !sd_bus_is_open(sd_bus_message_get_bus(reply)))
                r = -ECONNRESET;
        return client_error_from_bus(client, reterr, error, r, method, timeout);
}

int client_error_not_understood(ClientError *reterr, const char *text) {
        return client_error_set(reterr, -EBADMSG,
                        "Cannot parse the reply of the daemon: %s. Check that the client and quptimed have "
                        "the same version.",
                        text);
}

/* ---- requests and results ---- */

usec_t client_timeout(const Client *client, const Method *method) {
        if (client->connection.options.timeout_usec > 0)
                return client->connection.options.timeout_usec;
        if (method && method->flags & METHOD_JOINS)
                return JOIN_MAX_USEC + 2 * SLOW_TIMEOUT_USEC;
        return method && method->flags & METHOD_SLOW ? SLOW_TIMEOUT_USEC : TIMEOUT_USEC;
}

/* whether polkit may ask a person for a password */
static bool may_ask(const Client *client, const Method *method) {
        return method->action && client->connection.options.asking && client->connection.destination;
}

/* root needs no agent, and another host has its own */
static pid_t start_agent(const Client *client) {
        const ClientOptions *options = &client->connection.options;

        return geteuid() == 0 || options->way >= CLIENT_HOST ? 0 : agent_start();
}

int request_new(const Client *client, const Method *method, const char *json, bool interactive,
                sd_bus_message **ret, ClientError *reterr) {
        const Connection *connection = &client->connection;
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        g_autofree char *text = NULL, *wrapped = NULL;
        int r;

        if (method->flags & METHOD_JSON) {
                wrapped = g_strdup_printf(
                                "{\"method\":\"%s\",\"arguments\":%s}", method->name, json ?: "{}");
                json = wrapped;
                method = method_find(BUS_METHOD_READ_JSON);
        }
        r = sd_bus_message_new_method_call(connection->bus, &request, connection->destination, BUS_PATH,
                        BUS_INTERFACE_MANAGER, method->name);
        if (r >= 0 && !connection->options.may_start)
                r = sd_bus_message_set_auto_start(request, /* b= */ 0);
        if (r >= 0 && interactive)
                r = sd_bus_message_set_allow_interactive_authorization(request, /* b= */ 1);
        if (r >= 0 && method->flags & METHOD_SENSITIVE)
                r = sd_bus_message_sensitive(request);
        if (r >= 0)
                r = message_append_arguments(request, method->arguments, json, &text);
        if (r < 0)
                return client_error_set(reterr, r, "Cannot create the request: %s.", text ?: g_strerror(-r));
        *ret = TAKE_PTR(request);
        return 0;
}

static int decode_json_reply(sd_bus_message *reply, void **ret, char **reterr_text) {
        const char *json;
        int r;

        r = sd_bus_message_read_basic(reply, 's', (void *) &json);
        if (r < 0)
                return r;
        r = codec_decode_as(&answer_type, json, strlen(json), CODEC_SHOWN, ret, reterr_text);
        if (r >= 0)
                rows_complete(&answer_type, *ret);
        return r;
}

static int decode_results(const Method *method, sd_bus_message *reply, void **ret, char **reterr_text) {
        GString *json = g_string_sized_new(RESULT_BYTES);
        int r;

        r = message_read_arguments(reply, method->results, json, reterr_text);
        if (r >= 0)
                r = codec_decode_as(&answer_type, json->str, json->len, CODEC_SHOWN, ret, reterr_text);
        if (method->flags & METHOD_SENSITIVE)
                explicit_bzero(json->str, json->len);
        g_string_free(json, /* free_segment= */ TRUE);
        return r;
}

int answer_read(const Method *method, sd_bus_message *reply, Answer **ret, ClientError *reterr) {

        g_autofree char *text = NULL;
        void *answer;
        int r;

        r = method->flags & METHOD_JSON ? decode_json_reply(reply, &answer, &text)
                                        : decode_results(method, reply, &answer, &text);
        if (r < 0)
                return client_error_not_understood(reterr, text ?: g_strerror(-r));
        *ret = answer;
        return 0;
}

char *client_arguments(const char *name, const char *value, ...) {
        GString *json = g_string_new("{");
        va_list ap;

        va_start(ap, value);
        while (name) {
                if (value) {
                        if (json->len > 1)
                                g_string_append_c(json, ',');
                        codec_append_text(json, name);
                        g_string_append_c(json, ':');
                        codec_append_text(json, value);
                }
                name = va_arg(ap, const char *);
                value = name ? va_arg(ap, const char *) : NULL;
        }
        va_end(ap);
        g_string_append_c(json, '}');
        return g_string_free(json, /* free_segment= */ FALSE);
}

/* ---- synchronous calls ---- */

void pending_done(Pending *pending) {
        pending->slot = sd_bus_slot_unref(pending->slot);
        pending->reply = sd_bus_message_unref(pending->reply);
}

static int on_pending(sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        ((Pending *) userdata)->reply = sd_bus_message_ref(reply);
        return 0;
}

int pending_send(Client *client, sd_bus_message *request, Pending *pending, ClientError *reterr) {
        int r;

        assert(!pending->slot);

        r = sd_bus_call_async(client->connection.bus, &pending->slot, request, on_pending, pending,
                        client_timeout(client, /* method= */ NULL));
        return r < 0 ? client_error_from_bus(client, reterr, &SD_BUS_ERROR_NULL, r, /* method= */ NULL, 0)
                     : 0;
}

int pending_wait(Client *client, Pending *pending, sd_bus_message **ret, ClientError *reterr) {
        sd_bus *bus = client->connection.bus;
        int r = 0;

        while (!pending->reply && r >= 0) {
                r = sd_bus_process(bus, /* ret= */ NULL);
                if (r == 0)
                        r = sd_bus_wait(bus, UINT64_MAX);
                if (r == -EINTR)
                        r = 0;
        }
        if (!pending->reply)
                return client_error_from_bus(client, reterr, &SD_BUS_ERROR_NULL, r, /* method= */ NULL, 0);
        r = client_error_from_reply(client, reterr, pending->reply, /* method= */ NULL,
                        client_timeout(client, /* method= */ NULL));
        if (r >= 0)
                *ret = TAKE_PTR(pending->reply);
        pending_done(pending);
        return r;
}

int client_call(Client *client, const char *name, const char *json, Answer **ret, ClientError *reterr) {
        _cleanup_(sd_bus_error_free) sd_bus_error error = SD_BUS_ERROR_NULL;
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL, *reply = NULL;
        _cleanup_(answer_freep) Answer *answer = NULL;
        _cleanup_(pending_done) Pending version = {};
        const Method *method;
        bool interactive;
        usec_t timeout;
        pid_t agent = 0;
        int r, called;

        assert(client);
        assert(reterr);

        method = method_find(name);
        assert(method);
        interactive = may_ask(client, method);
        timeout = client_timeout(client, method) + (interactive ? PROMPT_TIMEOUT_USEC : 0);
        r = request_new(client, method, json, interactive, &request, reterr);
        if (r >= 0)
                r = version_ask(client, &version, reterr);
        if (r >= 0 && may_change(method)) /* a refusal must come before the change */
                r = version_wait(client, &version, reterr);
        if (r < 0)
                return r;

        if (interactive)
                agent = start_agent(client);
        called = sd_bus_call(client->connection.bus, request, timeout, &error, &reply);
        agent_stop(agent);
        r = version_wait(client, &version, reterr);
        if (r < 0)
                return r;
        if (called < 0)
                return client_error_from_bus(client, reterr, &error, called, method, timeout);

        r = answer_read(method, reply, &answer, reterr);
        if (r >= 0 && ret)
                *ret = TAKE_PTR(answer);
        return r;
}

/* ---- asynchronous calls ---- */

static void call_free(void *data) {
        Call *call = data;

        (void) sd_bus_slot_unref(call->slot);
        (void) sd_event_source_disable_unref(call->later);
        (void) secret_free(call->json);
        (void) answer_free(call->answer);
        client_error_done(&call->error);
        g_free(call);
}

static void end_asking(Call *call) {
        Client *client = call->client;

        if (client->asking != call)
                return;
        client->asking = NULL;
        agent_stop(call->agent);
        client->connection.options.asking(client->connection.options.userdata, /* begins= */ false);
}

static void finish(Call *call) {
        Client *client = call->client;
        const bool failed = call->error.code < 0;

        end_asking(call);
        if (call->done)
                call->done(call->userdata, failed ? &call->error : NULL, failed ? NULL : call->answer);
        (void) g_ptr_array_remove_fast(client->calls, call);
}

static int on_answer(sd_bus_message *reply, void *userdata, sd_bus_error *reterr);

static int send(Call *call, bool interactive) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        Client *client = call->client;
        int r;

        if (!client->connection.bus || !sd_bus_is_open(client->connection.bus))
                return client_error_set(&call->error, -ENOTCONN,
                                "The daemon is not reachable. The request was not sent.");
        if (call->method->action && client->connection.options.on_desktop)
                interactive = true;
        r = request_new(client, call->method, call->json, interactive, &request, &call->error);
        if (r < 0)
                return r;
        call->slot = sd_bus_slot_unref(call->slot);
        call->timeout = call->once_usec ?: client_timeout(client, call->method);
        call->timeout += interactive ? PROMPT_TIMEOUT_USEC : 0;
        r = sd_bus_call_async(client->connection.bus, &call->slot, request, on_answer, call, call->timeout);
        return r < 0 ? client_error_set(&call->error, r, "Cannot create the request: %s.", g_strerror(-r))
                     : 0;
}

/* true: the answer is still to come */
static bool begin_asking(Call *call, sd_bus_message *reply) {
        Client *client = call->client;

        if (client->asking || !may_ask(client, call->method) ||
                        !sd_bus_error_has_name(sd_bus_message_get_error(reply),
                                        SD_BUS_ERROR_INTERACTIVE_AUTHORIZATION_REQUIRED))
                return false;

        client->asking = call;
        client->connection.options.asking(client->connection.options.userdata, /* begins= */ true);
        call->agent = start_agent(client);
        if (call->agent > 0 && send(call, /* interactive= */ true) >= 0)
                return true;
        end_asking(call);
        client_error_done(&call->error);
        return false;
}

static int on_repeat(sd_event_source *source, uint64_t usec, void *userdata) {
        Call *call = userdata;

        call->later = sd_event_source_disable_unref(call->later);
        if (send(call, /* interactive= */ false) < 0)
                finish(call);
        return 0;
}

/* true: the answer is still to come */
static bool repeat(Call *call) {
        const usec_t now = (usec_t) g_get_monotonic_time();

        if (call->once_usec > 0 || call->error.code != -ENONET || now > call->began_usec + ELECTION_USEC ||
                        sd_event_add_time(call->client->event, &call->later, CLOCK_MONOTONIC,
                                        now + REPEAT_USEC, /* accuracy= */ 0, on_repeat, call) < 0)
                return false;
        client_error_done(&call->error);
        return true;
}

static int on_answer(sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        Call *call = userdata;

        if (begin_asking(call, reply))
                return 0;
        if (client_error_from_reply(call->client, &call->error, reply, call->method, call->timeout) < 0 &&
                        repeat(call))
                return 0;
        if (call->error.code == 0)
                (void) answer_read(call->method, reply, &call->answer, &call->error);
        end_asking(call);
        /* also refresh after an error, which an outdated live copy may have caused */
        if (!call->method->action || !call->client->live || !live_settle(call->client->live))
                finish(call);
        return 0;
}

static int on_not_sent(sd_event_source *source, void *userdata) {
        finish(userdata);
        return 0;
}

static void ask(Client *client, const char *name, const char *json, usec_t once_usec, client_done_t done,
                void *userdata) {
        Call *call = g_new0(Call, 1);

        assert(client);
        assert(client->event);
        assert(done);

        *call = (Call){
                .client = client,
                .method = method_find(name),
                .json = g_strdup(json),
                .once_usec = once_usec,
                .began_usec = (usec_t) g_get_monotonic_time(),
                .done = done,
                .userdata = userdata,
        };
        assert(call->method);
        g_ptr_array_add(client->calls, call);
        if (send(call, /* interactive= */ false) < 0)
                (void) sd_event_add_defer(client->event, &call->later, on_not_sent, call);
}

void client_ask(Client *client, const char *name, const char *json, client_done_t done, void *userdata) {
        ask(client, name, json, /* once_usec= */ 0, done, userdata);
}

void client_ask_once(Client *client, const char *name, const char *json, usec_t timeout_usec,
                client_done_t done, void *userdata) {
        assert(timeout_usec > 0);

        ask(client, name, json, timeout_usec, done, userdata);
}

void client_forget(Client *client, const void *userdata) {
        assert(client);

        for (unsigned i = 0; i < client->calls->len; i++) {
                Call *call = g_ptr_array_index(client->calls, i);

                if (call->userdata == userdata)
                        call->done = NULL;
        }
}

static Call *find_answered(Client *client) {
        for (unsigned i = 0; i < client->calls->len; i++) {
                Call *call = g_ptr_array_index(client->calls, i);

                if (!call->later && (call->answer || call->error.code < 0))
                        return call;
        }
        return NULL;
}

void calls_settle(Client *client) {
        Call *call;

        while ((call = find_answered(client)))
                finish(call);
}

void calls_end(Client *client, const char *text) {
        calls_settle(client);
        while (client->calls->len > 0) {
                Call *call = g_ptr_array_index(client->calls, 0);

                if (call->error.code == 0)
                        (void) client_error_set(&call->error, -ENOTCONN, "%s", text);
                finish(call);
        }
}

/* ---- lifecycle ---- */

int client_new(const ClientOptions *options, sd_event *event, Client **ret, ClientError *reterr) {
        Client *client = g_new0(Client, 1);
        int r;

        assert(options);
        assert(ret);

        client->calls = g_ptr_array_new_with_free_func(call_free);
        r = connection_open(&client->connection, options, reterr);
        if (r >= 0 && event) {
                client->event = sd_event_ref(event);
                r = sd_bus_attach_event(client->connection.bus, event, SD_EVENT_PRIORITY_NORMAL);
                if (r < 0)
                        (void) client_error_set(
                                        reterr, r, "Cannot wait for the daemon: %s.", g_strerror(-r));
        }
        if (r < 0) {
                (void) client_free(client);
                return r;
        }
        *ret = client;
        return 0;
}

Client *client_free(Client *client) {
        if (!client)
                return NULL;

        calls_end(client, "The client is exiting. The change may have been applied.");
        client->live = live_free(client->live);
        g_ptr_array_unref(client->calls);
        connection_done(&client->connection);
        (void) sd_event_unref(client->event);
        g_free(client);
        return NULL;
}

sd_bus *client_message_bus(const Client *client) {
        assert(client);

        return client->connection.destination ? client->connection.bus : NULL;
}
