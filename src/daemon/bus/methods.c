/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/methods.h"

#include <assert.h>
#include <string.h>

#include "api/history.h"
#include "api/methods.h"
#include "api/suggestion.h"
#include "base/limits.h"
#include "base/names.h"
#include "base/secret.h"
#include "base/text.h"
#include "bus/access.h"
#include "bus/beat-route.h"
#include "bus/beat-servers.h"
#include "bus/call.h"
#include "bus/certificates.h"
#include "bus/changes.h"
#include "bus/error.h"
#include "bus/internal.h"
#include "bus/lists.h"
#include "bus/recent-errors.h"
#include "bus/request.h"
#include "bus/token-call.h"
#include "bus/token-reads.h"
#include "bus/user-name.h"
#include "bus/wait.h"
#include "config/connection-string.h"
#include "wire/codec.h"

/* The implementation of a method. The members after run are its parameters. */
typedef struct Verb {
        const char *method;
        request_handler_t *run;
        QuestionKind question;
        HistoryVerb history;
        change_read_t *read_change;
        const ObjectType *type;
} Verb;

static const Verb *verb_find(const Method *method);

/* ---- verbs of the manager, which answer later ---- */

static int begin(const Request *r, BusCall **ret, sd_bus_error *reterr) {
        return bus_call_new(r->connection, r->message, r->method, ret, reterr);
}

static int ask_manager(const Request *request, QuestionKind kind, sd_bus_error *reterr) {
        const char *texts[] = { request->id, request->address, request->duration, request->fingerprint,
                request->state };
        g_autofree char *cause =
                        request->method->flags & METHOD_PER_USER ? access_cause(request->connection) : NULL;
        Question question = {
                .kind = kind,
                .id = request->id,
                .address = request->address,
                .duration = request->duration,
                .fingerprint = request->fingerprint,
                .state = request->state,
                .fields = request->dictionary ? request->dictionary->str : NULL,
                .version = request->version,
                .cause = cause,
        };
        BusCall *call;
        int r;

        for (size_t i = 0; i < G_N_ELEMENTS(texts); i++)
                if (texts[i] && strlen(texts[i]) > DETAIL_MAX_BYTES)
                        return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "An argument is too long.");
        r = begin(request, &call, reterr);
        if (r < 0)
                return r;
        question.user = bus_call_user(call);
        manager_ask(request->manager, &question, bus_call_answered, call);
        return 0;
}

static int call_manager(const Request *request, sd_bus_error *reterr) {
        return ask_manager(request, verb_find(request->method)->question, reterr);
}

static int explain_change(const Request *request, sd_bus_error *reterr) {
        const Method *method = method_find(request->method_name);

        if (!method)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, "There is no such method.");
        if (method->flags & METHOD_LAST_WARNINGS)
                return ask_manager(request, ASK_LAST_WARNINGS, reterr);
        return ask_manager(
                        request, method->flags & METHOD_EDITS ? ASK_LIST_EDITED : ASK_LIST_WARNINGS, reterr);
}

static int call_history(const Request *request, sd_bus_error *reterr) {
        const HistoryVerb verb = verb_find(request->method)->history;
        g_autofree char *user = verb == HISTORY_WITHDRAW_OUTAGE || verb == HISTORY_REINSTATE_OUTAGE
                                                ? user_name_of_caller(request->connection->uid,
                                                                  request->connection->pid)
                                                : NULL;
        const HistoryRequest arguments = {
                .verb = verb,
                .filter = request->dictionary ? request->dictionary->str : "",
                .check = request->id ?: "",
                .text = request->text ?: "",
                .cursor = request->cursor ?: "",
                .limit = request->limit,
                .user = user,
        };
        BusCall *call;
        int r;

        if (strlen(arguments.cursor) > DETAIL_MAX_BYTES)
                return sd_bus_error_set(reterr, BUS_ERROR_INVALID, INVALID_CURSOR_TEXT);
        r = begin(request, &call, reterr);
        if (r >= 0)
                manager_history(request->manager, &arguments, bus_call_answered, call);
        return r;
}

static int change_object(const Request *request, sd_bus_error *reterr) {
        const Verb *verb = verb_find(request->method);
        _cleanup_(change_freep) Change *change = NULL;
        ChangeArguments arguments = {
                .connection = request->connection,
                .type = verb->type,
                .target = request->id,
                .token = request->token,
                .json = request->dictionary ? request->dictionary->str : NULL,
                .duration = request->duration,
                .revision = request->revision,
        };
        BusCall *call;
        int r;

        r = verb->read_change(&arguments, &change, reterr);
        if (r < 0)
                return r;
        if (!change)
                return sd_bus_reply_method_return(request->message, NULL);
        r = begin(request, &call, reterr);
        if (r < 0)
                return r;
        bus_call_change(call, TAKE_PTR(change));
        return 0;
}

/* ---- arguments that are dictionaries ---- */

typedef struct InitArguments {
        char *name;
        char *advertise;
        char *bind;
        uint64_t port;
        char *secret;
        char *key_type;
        char *token;
        bool outbound_only;
} InitArguments;

static const Field init_fields[] = {
        FIELD(InitArguments, name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(InitArguments, advertise, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(InitArguments, bind, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(InitArguments, port, FIELD_UINT),
        FIELD(InitArguments, secret, FIELD_STRING, .max = SECRET_FIELD_MAX_BYTES),
        FIELD(InitArguments, key_type, FIELD_STRING, .max = NAME_MAX_BYTES),
};
static const ObjectType init_type = OBJECT_TYPE(InitArguments, "node", init_fields);

static const Field join_fields[] = {
        FIELD(InitArguments, token, FIELD_STRING, .max = JOIN_TOKEN_MAX_BYTES),
        FIELD(InitArguments, name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(InitArguments, advertise, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(InitArguments, bind, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(InitArguments, port, FIELD_UINT),
        FIELD(InitArguments, outbound_only, FIELD_BOOL),
};
const ObjectType join_options_type = OBJECT_TYPE(InitArguments, "node", join_fields);

static const Field node_token_fields[] = {
        FIELD(InitArguments, bind, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(InitArguments, port, FIELD_UINT),
};
const ObjectType node_token_options_type = OBJECT_TYPE(InitArguments, "node", node_token_fields);

static const Field new_node_fields[] = {
        FIELD(InitArguments, token, FIELD_STRING, .max = NODE_TOKEN_PASTE_MAX_BYTES),
        FIELD(InitArguments, advertise, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(InitArguments, name, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType new_node_options_type = OBJECT_TYPE(InitArguments, "node", new_node_fields);

typedef struct DocumentOptions {
        bool adopt;
        bool add;
        bool replace;
        char *owner;
        uint64_t base_version;
        bool change_peers;
        char *remove_node;
        uint64_t expected;
} DocumentOptions;

static const Field document_fields[] = {
        FIELD(DocumentOptions, adopt, FIELD_BOOL),
        FIELD(DocumentOptions, add, FIELD_BOOL),
        FIELD(DocumentOptions, replace, FIELD_BOOL),
        FIELD(DocumentOptions, owner, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DocumentOptions, base_version, FIELD_UINT),
        FIELD(DocumentOptions, change_peers, FIELD_BOOL),
        FIELD(DocumentOptions, remove_node, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DocumentOptions, expected, FIELD_UINT),
};
const ObjectType document_options_type =
                OBJECT_TYPE(DocumentOptions, "configuration option", document_fields);

static int read_dictionary(const Request *r, const ObjectType *type, void **ret, sd_bus_error *reterr) {
        return bus_decode(r->connection->bus, type, r->dictionary->str, ret, reterr);
}

static const char *non_empty(const char *text) {
        return text && *text ? text : NULL;
}

typedef void init_t(Manager *manager, const InitOptions *options, manager_answer_t done, void *userdata);

static int call_init(const Request *request, const ObjectType *type, init_t *start, sd_bus_error *reterr) {
        InitArguments *a;
        BusCall *call;
        int r;

        r = read_dictionary(request, type, (void **) &a, reterr);
        if (r < 0)
                return r;
        if (a->port > UINT16_MAX)
                r = sd_bus_error_set(
                                reterr, BUS_ERROR_INVALID, "Invalid port. Use a number from 1 to 65535.");
        if (r >= 0)
                r = begin(request, &call, reterr);
        if (r >= 0)
                start(request->manager,
                                &(InitOptions){ .name = non_empty(a->name),
                                                .advertise = a->advertise,
                                                .bind = non_empty(a->bind),
                                                .port = (uint16_t) a->port,
                                                .secret = non_empty(a->secret),
                                                .token = a->token,
                                                .outbound_only = a->outbound_only,
                                                .key_type = non_empty(a->key_type) },
                                bus_call_answered, call);
        a->secret = secret_free(a->secret);
        a->token = secret_free(a->token);
        (void) object_free(type, a);
        return r;
}

static int init(const Request *request, sd_bus_error *reterr) {
        return call_init(request, &init_type, manager_init, reterr);
}

static int join(const Request *request, sd_bus_error *reterr) {
        return call_init(request, &join_options_type, manager_join, reterr);
}

static int make_node_token(const Request *request, sd_bus_error *reterr) {
        return call_init(request, &node_token_options_type, manager_make_node_token, reterr);
}

static int add_node_by_token(const Request *request, sd_bus_error *reterr) {
        return call_init(request, &new_node_options_type, manager_add_by_token, reterr);
}

static int on_call_again(sd_bus_message *m, void *userdata, sd_bus_error *reterr);

/* Returns the same as access_check(). */
static int may_change_peers(const Request *r, const DocumentOptions *options, sd_bus_error *reterr) {
        bool removes = options->remove_node && *options->remove_node;

        if (r->has_second_action || (!removes && !options->change_peers))
                return 1;
        return access_check(r->connection, r->message, removes ? "RemoveNode" : "EditNode", BUS_ACTION_PEERS,
                        on_call_again, reterr);
}

static int pass_document(
                const Request *request, const DocumentOptions *options, bool applies, sd_bus_error *reterr) {
        g_autofree char *cause = access_cause(request->connection);
        DocumentRequest document = {
                .text = request->text,
                .base_version = options->base_version,
                .adopt = options->adopt,
                .add = options->add,
                .replace = options->replace,
                .owner = options->owner,
                .change_peers = options->change_peers,
                .remove_node = options->remove_node,
                .expected = options->expected,
                .cause = cause,
        };
        BusCall *call;
        int r;

        r = begin(request, &call, reterr);
        if (r < 0)
                return r;
        document.user = bus_call_user(call);
        if (applies)
                manager_document_apply(request->manager, &document, bus_call_answered, call);
        else
                manager_document_check(request->manager, &document, bus_call_answered, call);
        return 0;
}

static int call_with_document(const Request *request, bool applies, sd_bus_error *reterr) {
        DocumentOptions *options;
        int r;

        if (strlen(request->text) > DOCUMENT_MAX_BYTES)
                return bus_error_setf(reterr, BUS_ERROR_INVALID, "The configuration is larger than %d MiB.",
                                DOCUMENT_MAX_BYTES / (1024 * 1024));
        r = read_dictionary(request, &document_options_type, (void **) &options, reterr);
        if (r < 0)
                return r;
        /* An empty owner, as from an unset variable, must not replace all that has no owner. */
        if (options->owner && (!*options->owner || !options->replace))
                r = bus_error_of_field(request->connection->bus, reterr, "owner",
                                "needs a name, and the option replace");
        else
                r = applies ? may_change_peers(request, options, reterr) : 1;
        if (r > 0)
                r = pass_document(request, options, applies, reterr);
        (void) object_free(&document_options_type, options);
        return r;
}

static int check_document(const Request *request, sd_bus_error *reterr) {
        return call_with_document(request, /* applies= */ false, reterr);
}

static int apply_document(const Request *request, sd_bus_error *reterr) {
        return call_with_document(request, /* applies= */ true, reterr);
}

/* An announcement is public, like a note. */
static int change_window(const Request *request, bool publishes, sd_bus_error *reterr) {
        if (publishes && !request->has_second_action) {
                const int r = access_check(request->connection, request->message, request->method->name,
                                BUS_ACTION_ANNOUNCE, on_call_again, reterr);

                if (r <= 0)
                        return r;
        }
        return change_object(request, reterr);
}

static int add_window(const Request *request, sd_bus_error *reterr) {
        _cleanup_(maintenance_freep) Maintenance *window = NULL;
        int r;

        r = read_dictionary(request, &maintenance_type, (void **) &window, reterr);
        return r < 0 ? r : change_window(request, text_is_set(window->announce), reterr);
}

/* Other checks or another start would publish the stored text on other pages, or for other days. */
static bool edit_publishes(const Request *request) {
        static const char *const private[] = { "name", "duration", "reason", "revision", NULL };
        const Maintenance *stored = value_listed(snapshot_value(request->connection->bus->snapshot),
                        &document_lists[DOCUMENT_WINDOWS], request->id);
        _cleanup_(maintenance_freep) Maintenance *window = maintenance_new();
        bool named[FIELDS_MAX];

        if (codec_update(&maintenance_type, request->dictionary->str, request->dictionary->len, window,
                            named,
                            /* reterr_text= */ NULL) < 0)
                return false; /* read_edit() refuses it */
        for (size_t i = 0; i < maintenance_type.n_fields; i++) {
                const char *field = maintenance_type.fields[i].name;

                if (named[i] && (g_str_equal(field, "announce") ||
                                                (stored && text_is_set(stored->announce) &&
                                                                !g_strv_contains(private, field))))
                        return true;
        }
        return false;
}

static int edit_window(const Request *request, sd_bus_error *reterr) {
        return change_window(request, edit_publishes(request), reterr);
}

static int get_beat_key(const Request *request, sd_bus_error *reterr) {
        const int r = access_check(request->connection, request->message, request->method->name,
                        ACCESS_WEB_SERVER, on_call_again, reterr);

        return r <= 0 ? r : reply_beat_key(request, reterr);
}

static int get_api_key(const Request *request, sd_bus_error *reterr) {
        const int r = access_check(request->connection, request->message, request->method->name,
                        ACCESS_WEB_SERVER, on_call_again, reterr);

        return r <= 0 ? r : reply_api_key(request, reterr);
}

typedef struct ChangeDraft {
        char **targets;
        char *fields;
} ChangeDraft;
DECLARE_OBJECT(ChangeDraft, change_draft);

static const Field draft_fields[] = {
        FIELD(ChangeDraft, targets, FIELD_STRV, .max = CHECKS_MAX + PEERS_MAX),
        FIELD(ChangeDraft, fields, FIELD_JSON, .max = RECORD_BODY_MAX_BYTES),
};
const ObjectType change_draft_type = OBJECT_TYPE(ChangeDraft, "change", draft_fields);

static int pass_draft(
                const Request *request, const Verb *verb, const ChangeDraft *draft, sd_bus_error *reterr) {
        _cleanup_(change_freep) Change *change = NULL;
        const ChangeArguments arguments = {
                .connection = request->connection,
                .type = verb->type,
                .target = draft->targets && *draft->targets ? *draft->targets : "",
                .json = draft->fields ?: "{}",
        };
        BusCall *call;
        int r;

        r = verb->read_change(&arguments, &change, reterr);
        if (r >= 0)
                r = begin(request, &call, reterr);
        if (r >= 0)
                manager_ask(request->manager,
                                &(Question){ .kind = verb_find(request->method)->question,
                                                .change = change,
                                                .targets = draft->targets },
                                bus_call_answered, call);
        return r;
}

static bool has_preview(const Method *method, QuestionKind question) {
        const Verb *verb = verb_find(method);

        if (question == ASK_PREVIEW_WARNINGS)
                return verb->read_change == read_remove ||
                       (verb->read_change == read_edit && verb->type != &document_type);
        return method->flags & METHOD_ALTERS_PAGES && verb->read_change;
}

/* It needs the action of the change itself. */
static int preview_change(const Request *request, sd_bus_error *reterr) {
        const Method *method = method_find(request->method_name);
        _cleanup_(change_draft_freep) ChangeDraft *draft = NULL;
        int r;

        if (!method || !has_preview(method, verb_find(request->method)->question))
                return bus_error_setf(reterr, BUS_ERROR_INVALID,
                                "\"%.64s\" has no preview. See \"man org.quptime1\" for the methods.",
                                request->method_name);
        if (!request->has_second_action) {
                r = access_check(request->connection, request->message, request->method->name,
                                method->action, on_call_again, reterr);
                if (r <= 0)
                        return r;
        }
        r = read_dictionary(request, &change_draft_type, (void **) &draft, reterr);
        return r < 0 ? r : pass_draft(request, verb_find(method), draft, reterr);
}

/* The manager reads the dictionary again. Only here does an error get its field. */
static int add_token(const Request *request, sd_bus_error *reterr) {
        _cleanup_(token_request_freep) TokenRequest *wanted = NULL;
        const Field *duration = object_field(&token_request_type, "duration");
        bool named[FIELDS_MAX];
        int r;

        r = read_dictionary(request, &token_request_type, (void **) &wanted, reterr);
        if (r < 0)
                return r;
        /* A script that computes its duration wrongly must not get a token without an end. */
        if (codec_update(&token_request_type, request->dictionary->str, request->dictionary->len, wanted,
                            named, /* reterr_text= */ NULL) >= 0 &&
                        named[duration - token_request_type.fields] && wanted->duration == 0)
                return bus_error_of_field(request->connection->bus, reterr, duration->name,
                                "must be longer than 0; leave it out for a token without an end");
        return call_manager(request, reterr);
}

static int get_path(const Request *request, sd_bus_error *reterr) {
        return find_path(request, verb_find(request->method)->type, reterr);
}

static int suggest_check(const Request *request, sd_bus_error *reterr) {
        g_autofree char *name = NULL;

        if (strlen(request->text) > TARGET_MAX_BYTES)
                return bus_error_of_field(request->connection->bus, reterr, "target", "too long");
        name = suggestion_name(request->text);
        return sd_bus_reply_method_return(
                        request->message, "ss", suggestion_kind(request->text) ?: "", name);
}

static int split_connection_string(const Request *request, sd_bus_error *reterr) {
        _cleanup_(connection_string_done) ConnectionString string = {};
        const char *problem;
        const int r = connection_string_split(request->text, &string, &problem);

        if (r == -EINVAL)
                return bus_error_of_field(request->connection->bus, reterr, "target", problem);
        return sd_bus_reply_method_return(request->message, "sssssbs",
                        r < 0 ? "" : check_kind_to_string(string.kind), string.target ?: "",
                        string.user ?: "", string.password ?: "", string.database ?: "", (int) string.tls,
                        string.warning ?: "");
}

static int refuse_before_init(Manager *manager, const Method *method, sd_bus_error *reterr) {
        if (manager_is_initialized(manager) || method->flags & METHOD_BEFORE_INIT)
                return 0;
        return sd_bus_error_set(reterr, BUS_ERROR_NOT_INITIALIZED,
                        "This node is not initialized. Run \"quctl init\" or \"quctl join\" first.");
}

/* bus/results.c sees from the message that the results are wanted as JSON. */
static int read_json(const Request *request, sd_bus_error *reterr) {
        const Method *method = method_find(request->method_name);
        int r;

        if (!method || !(method->flags & METHOD_JSON))
                return bus_error_setf(reterr, SD_BUS_ERROR_UNKNOWN_METHOD,
                                "ReadJson() cannot call \"%.64s\". See \"man org.quptime1\" for its "
                                "methods.",
                                request->method_name);
        r = refuse_before_init(request->manager, method, reterr);
        return r < 0 ? r : request_run_inner(request, method, verb_find(method)->run, reterr);
}

static int run_verb(const Request *request, sd_bus_error *reterr) {
        const Method *method = request->method;
        int r;

        r = access_check(request->connection, request->message, method->name, method->action, on_call_again,
                        reterr);
        return r <= 0 ? r : verb_find(method)->run(request, reterr);
}

static void continue_with_token(const Request *request, usec_t began, bool is_current) {
        const int r = token_call_continue(request, began, is_current, run_verb);

        if (r < 0)
                (void) sd_bus_reply_method_errno(request->message, r, /* e= */ nullptr);
}

static int call_with_token(const Request *request, sd_bus_error *reterr) {
        return token_call(request, continue_with_token);
}

static int cancel_call(const Request *request, sd_bus_error *reterr) {
        bus_call_cancel(request->connection, sd_bus_message_get_sender(request->message), request->call);
        return sd_bus_reply_method_return(request->message, NULL);
}

/* ---- all methods ---- */

static const Verb verbs[] = {
        { "Init", init },
        { "Join", join },
        { "MakeNodeToken", make_node_token },
        { "AddNodeByToken", add_node_by_token },
        { "ListPeers", list_peers },
        { "ListChecks", list_checks },
        { "ListTaggedChecks", list_tagged_checks },
        { "FindChecks", find_checks },
        { "ReadJson", read_json },
        { "QueryChecks", query_checks },
        { "ListCheckNames", list_check_names },
        { "GetCheck", get_path, .type = &check_type },
        { "GetAlert", get_path, .type = &alert_type },
        { "GetPeer", get_path, .type = &peer_type },
        { "GetWindow", get_path, .type = &maintenance_type },
        { "GetPagePath", get_path, .type = &page_type },
        { "ListProbes", list_probes },
        { "GetSummary", get_summary },
        { "ListRecentProbes", list_recent_probes },
        { "GetCounters", get_counters },
        { "ListAlerts", list_alerts },
        { "ListAlertTypes", list_alert_types },
        { "ListFields", list_fields },
        { "SuggestCheck", suggest_check },
        { "SplitConnectionString", split_connection_string },
        { "ListTrust", list_trust },
        { "ExplainCheck", call_manager, .question = ASK_EXPLAIN_CHECK },
        { "AddCheck", change_object, .read_change = read_add, .type = &check_type },
        { "EditCheck", change_object, .read_change = read_edit, .type = &check_type },
        { "PutCheck", change_object, .read_change = read_put, .type = &check_type },
        { "RemoveCheck", change_object, .read_change = read_remove, .type = &check_type },
        { "RemoveCheckIfUnchanged", change_object, .read_change = read_remove, .type = &check_type },
        { "EnableCheck", change_object, .read_change = read_enable, .type = &check_type },
        { "DisableCheck", change_object, .read_change = read_disable, .type = &check_type },
        { "EditChecks", change_object, .read_change = read_edit_checks, .type = &check_type },
        { "EnableChecks", change_object, .read_change = read_enable_checks, .type = &check_type },
        { "DisableChecks", change_object, .read_change = read_disable_checks, .type = &check_type },
        { "RemoveChecks", change_object, .read_change = read_remove_checks, .type = &check_type },
        { "TestCheck", call_manager, .question = ASK_TEST_CHECK },
        { "TryCheck", call_manager, .question = ASK_TRY_CHECK },
        { "ProbeCheck", call_manager, .question = ASK_PROBE_CHECK },
        { "WaitForChecks", wait_for_checks },
        { "ListPrivateChecks", call_manager, .question = ASK_PRIVATE_CHECKS },
        { "Beat", change_object, .read_change = read_beat, .type = &check_type },
        { "BeatWithToken", change_object, .read_change = read_beat, .type = &check_type },
        { "ServeBeats", serve_beats },
        { "GetBeatRoute", get_beat_route },
        { "GetBeatKey", get_beat_key },
        { "CreateBeatKey", call_manager, .question = ASK_CREATE_BEAT_KEY },
        { "RotateBeatKey", call_manager, .question = ASK_ROTATE_BEAT_KEY },
        { "AddAlert", change_object, .read_change = read_add, .type = &alert_type },
        { "EditAlert", change_object, .read_change = read_edit, .type = &alert_type },
        { "RemoveAlert", change_object, .read_change = read_remove, .type = &alert_type },
        { "RemoveAlertIfUnchanged", change_object, .read_change = read_remove, .type = &alert_type },
        { "EnableAlert", change_object, .read_change = read_enable, .type = &alert_type },
        { "DisableAlert", change_object, .read_change = read_disable, .type = &alert_type },
        { "TestAlert", call_manager, .question = ASK_TEST_ALERT },
        { "SendReport", call_manager, .question = ASK_SEND_REPORT },
        { "TryAlert", call_manager, .question = ASK_TRY_ALERT },
        { "ListWindows", list_windows },
        { "AddWindow", add_window, .read_change = read_add, .type = &maintenance_type },
        { "EditWindow", edit_window, .read_change = read_edit, .type = &maintenance_type },
        { "ExtendWindow", change_object, .read_change = read_extend, .type = &maintenance_type },
        { "EndWindow", change_object, .read_change = read_end, .type = &maintenance_type },
        { "PutWindow", add_window, .read_change = read_put, .type = &maintenance_type },
        { "RemoveWindow", change_object, .read_change = read_remove, .type = &maintenance_type },
        { "RemoveWindowIfUnchanged", change_object, .read_change = read_remove, .type = &maintenance_type },
        { "ListIncidentCards", call_manager, .question = ASK_LIST_CARDS },
        { "Acknowledge", change_object, .read_change = read_acknowledge, .type = &check_type },
        { "Unacknowledge", change_object, .read_change = read_unacknowledge, .type = &check_type },
        { "ListIncidents", call_history, .history = HISTORY_LIST_INCIDENTS },
        { "GetReport", call_history, .history = HISTORY_GET_REPORT },
        { "GetResponseTimes", call_history, .history = HISTORY_GET_RESPONSE_TIMES },
        { "ExportHistory", call_history, .history = HISTORY_EXPORT },
        { "ImportHistory", call_history, .history = HISTORY_IMPORT },
        { "RewindHistory", call_history, .history = HISTORY_REWIND_CLOCK },
        { "AcceptHistoryLoss", call_history, .history = HISTORY_ACCEPT_LOSS },
        { "WithdrawOutage", call_history, .history = HISTORY_WITHDRAW_OUTAGE },
        { "ReinstateOutage", call_history, .history = HISTORY_REINSTATE_OUTAGE },
        { "ListPages", list_pages },
        { "GetPage", call_manager, .question = ASK_GET_PAGE },
        { "GetPageHeadline", call_manager, .question = ASK_GET_HEADLINE },
        { "PreviewPage", call_manager, .question = ASK_PREVIEW_PAGE },
        { "PreviewChange", preview_change, .question = ASK_PREVIEW_CHANGE },
        { "PreviewWarnings", preview_change, .question = ASK_PREVIEW_WARNINGS },
        { "AddPage", change_object, .read_change = read_add, .type = &page_type },
        { "EditPage", change_object, .read_change = read_edit, .type = &page_type },
        { "RemovePage", change_object, .read_change = read_remove, .type = &page_type },
        { "RemovePageIfUnchanged", change_object, .read_change = read_remove, .type = &page_type },
        { "ListPublicChecks", call_manager, .question = ASK_PUBLIC_CHECKS },
        { "ListNotes", call_manager, .question = ASK_LIST_NOTES },
        { "FindThreads", call_manager, .question = ASK_FIND_THREADS },
        { "PreviewNote", call_manager, .question = ASK_PREVIEW_NOTE },
        { "AddNote", change_object, .read_change = read_note, .type = &status_note_type },
        { "EditCluster", change_object, .read_change = read_edit, .type = &document_type },
        { "ListWarnings", call_manager, .question = ASK_LIST_WARNINGS },
        { "ListLastWarnings", call_manager, .question = ASK_LAST_WARNINGS },
        { "ListEditedFields", call_manager, .question = ASK_LIST_EDITED },
        { "ExplainChange", explain_change },
        { "ExplainError", explain_error },
        { "GetDocument", call_manager, .question = ASK_GET_DOCUMENT },
        { "CheckDocument", check_document },
        { "ApplyDocument", apply_document },
        { "ProbeNode", call_manager, .question = ASK_PROBE_NODE },
        { "AddNode", call_manager, .question = ASK_ADD_NODE },
        { "EditNode", change_object, .read_change = read_edit, .type = &peer_type },
        { "RemoveNode", call_manager, .question = ASK_REMOVE_NODE, .read_change = read_remove,
                        .type = &peer_type },
        { "RemoveNodeIfUnchanged", change_object, .read_change = read_remove, .type = &peer_type },
        { "InviteNode", call_manager, .question = ASK_INVITE_NODE },
        { "ReplaceNode", call_manager, .question = ASK_INVITE_NODE },
        { "ListInvitations", list_invitations },
        { "WithdrawInvitation", call_manager, .question = ASK_WITHDRAW_INVITATION },
        { "RotateKey", call_manager, .question = ASK_ROTATE_KEY },
        { "RotateSecret", call_manager, .question = ASK_ROTATE_SECRET },
        { "ResetNode", call_manager, .question = ASK_RESET_NODE },
        { "AddToken", add_token, .question = ASK_ADD_TOKEN },
        { "ListTokens", list_tokens },
        { "RemoveToken", change_object, .read_change = read_remove_token, .type = &api_token_type },
        { "GetCertificates", get_certificates },
        { "GetApiKey", get_api_key },
        { "CallWithToken", call_with_token },
        { "CancelCall", cancel_call },
        { "ReadStatus", token_read_status },
        { "ReadChecks", token_read_checks },
        { "ReadWindows", token_read_windows },
        { "Diagnose", call_manager, .question = ASK_DIAGNOSE },
};

static const Verb *verb_find(const Method *method) {
        for (size_t i = 0; i < G_N_ELEMENTS(verbs); i++)
                if (strcmp(verbs[i].method, method->name) == 0)
                        return &verbs[i];
        g_assert_not_reached(); /* add_methods() looks for each one at the start */
}

/* ---- the handler ---- */

/* The caller may make this call. */
static int execute(Request *request, sd_bus_error *reterr) {
        int r;

        request->manager = request->connection->bus->manager;
        r = refuse_before_init(request->manager, request->method, reterr);
        if (r >= 0)
                r = request_read_arguments(request, reterr);
        if (r >= 0)
                r = verb_find(request->method)->run(request, reterr);
        request_done(request);
        return r < 0 ? r : 1;
}

static int on_call(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        const Method *method = method_find(sd_bus_message_get_member(m));
        int r;

        assert(method);

        if (method->flags & METHOD_PER_USER)
                r = access_identify(userdata, m, method->name, on_call, reterr);
        else
                r = access_check(userdata, m, method->name, method->action, on_call, reterr);
        if (r <= 0)
                return r < 0 ? r : 1;
        return execute(&(Request){ .connection = userdata, .message = m, .method = method }, reterr);
}

/* The same call again: the caller has the second action, too. */
static int on_call_again(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        int r;

        r = sd_bus_message_rewind(m, /* complete= */ true);
        if (r < 0)
                return r;
        return execute(&(Request){ .connection = userdata,
                                       .message = m,
                                       .method = method_find(sd_bus_message_get_member(m)),
                                       .has_second_action = true },
                        reterr);
}

/* ---- the interface ---- */

/* What sd-bus wants: "sa{sv}" in types, and "id_or_name\0fields\0" in names. */
static void split(const char *arguments, GString *types, GString *names) {
        Argument argument;

        while (argument_next(&arguments, &argument)) {
                g_string_append(types, argument.type);
                g_string_append_len(names, argument.name, (gssize) strlen(argument.name) + 1);
        }
}

static char *take(GString *text) {
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void add_method(GArray *vtable, const Method *method) {
        GString *arguments = g_string_new(NULL), *results = g_string_new(NULL), *names = g_string_new(NULL);
        uint64_t flags = SD_BUS_VTABLE_UNPRIVILEGED | /* access_check() decides */
                         (method->flags & METHOD_SENSITIVE ? SD_BUS_VTABLE_SENSITIVE : 0);
        sd_bus_vtable row;

        split(method->arguments, arguments, names);
        split(method->results, results, names);
        row = (sd_bus_vtable) SD_BUS_METHOD_WITH_NAMES(
                        method->name, take(arguments), , take(results), take(names), on_call, flags);
        g_array_append_val(vtable, row);
}

void add_methods(GArray *vtable) {
        for (const Method *method = methods; method->name; method++) {
                (void) verb_find(method);
                if (!(method->flags & METHOD_ONLY_TOKEN))
                        add_method(vtable, method);
        }
        for (const Signal *signal = signals; signal->name; signal++) {
                GString *arguments = g_string_new(NULL), *names = g_string_new(NULL);
                sd_bus_vtable row;

                split(signal->arguments, arguments, names);
                row = (sd_bus_vtable) SD_BUS_SIGNAL_WITH_NAMES(
                                signal->name, take(arguments), take(names), 0);
                g_array_append_val(vtable, row);
        }
}
