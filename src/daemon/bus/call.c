/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/call.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "api/answer.h"
#include "api/json.h"
#include "base/limits.h"
#include "base/names.h"
#include "bus/audit.h"
#include "bus/error.h"
#include "bus/internal.h"
#include "bus/note-references.h"
#include "bus/recent-errors.h"
#include "bus/results.h"
#include "bus/summary.h"
#include "bus/token-reply.h"
#include "config/diagnostic.h"
#include "config/merge.h"
#include "loop/timer.h"

struct BusCall {
        Connection *connection;
        uid_t uid; /* of the caller; -1: not asked */
        sd_bus_message *message;
        const Method *method;
        sd_bus_slot *watch; /* on a shared bus: the caller's name */
        Audit *audit;       /* NULL if the call is not logged */
        Change *change;     /* until it is passed to the manager */
        bool answered;

        /* within CallWithToken(); otherwise NULL and 0 */
        char *token_id;
        usec_t deadline;
        uint64_t number;

        /* of bus_call_refresh() */
        Request held;
        usec_t began;
        bus_refreshed_t *refreshed;
};

static int on_caller_gone(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        (void) bus_call_free(userdata);
        return 0;
}

static int too_many(unsigned n, sd_bus_error *reterr) {
        return bus_error_setf(reterr, SD_BUS_ERROR_LIMITS_EXCEEDED,
                        "%u of your calls are already in progress. Wait for one to finish.", n);
}

/* sender is NULL on a private connection. */
static int check_limits(const Connection *c, const char *sender, uid_t uid, sd_bus_error *reterr) {
        unsigned of_caller = 0, of_user = 0;

        for (unsigned i = 0; i < c->calls->len; i++) {
                const BusCall *call = g_ptr_array_index(c->calls, i);

                of_caller += !c->private && g_strcmp0(sd_bus_message_get_sender(call->message), sender) == 0;
                of_user += uid != (uid_t) -1 && call->uid == uid;
        }
        return of_caller >= BUS_CALLS_PER_CALLER ? too_many(of_caller, reterr)
               : of_user >= BUS_CALLS_MAX        ? too_many(of_user, reterr)
                                                 : 0;
}

int bus_call_new(Connection *connection, sd_bus_message *message, const Method *method, BusCall **ret,
                sd_bus_error *reterr) {
        BusCall *call;
        uid_t uid;
        int r;

        assert(connection);
        assert(message);
        assert(method);
        assert(ret);

        uid = connection->private || connection->granted == message ? connection->uid : (uid_t) -1;
        r = check_limits(connection, sd_bus_message_get_sender(message), uid, reterr);
        if (r < 0)
                return r;

        call = g_new0(BusCall, 1);
        *call = (BusCall){ .connection = connection, .uid = uid, .method = method };
        call->message = sd_bus_message_ref(message);
        if (connection->token_caller) {
                call->token_id = g_strdup(connection->token_caller->token->id);
                call->deadline = connection->token_caller->deadline;
                call->number = connection->token_caller->number;
        }
        g_ptr_array_add(connection->calls, call);
        r = connection_watch_name(
                        connection, sd_bus_message_get_sender(message), on_caller_gone, call, &call->watch);
        if (r < 0) {
                call->answered = true; /* the manager does not know it yet */
                (void) bus_call_free(call);
                return r;
        }
        if (method->action && !(method->flags & METHOD_UNLOGGED))
                call->audit = audit_new(connection, message, method->name);
        *ret = call;
        return 0;
}

static void on_refreshed(void *userdata, const ManagerAnswer *answer) {
        BusCall *call = userdata;
        /* The request borrows from it. */
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *message = sd_bus_message_ref(call->message);
        BusCall last = *call;

        call->answered = true;
        (void) bus_call_free(call); /* first, because the request may need its place */
        last.held.message = message;
        last.refreshed(&last.held, last.began, answer->outcome == CHANGE_DONE);
}

int bus_call_refresh(
                const Request *request, usec_t patience, bus_refreshed_t *refreshed, sd_bus_error *reterr) {
        BusCall *call;
        int r;

        assert(!request->dictionary);

        r = bus_call_new(request->connection, request->message, request->method, &call, reterr);
        if (r < 0)
                return r;
        call->number = request->call;
        call->held = *request;
        call->began = now_boottime();
        call->refreshed = refreshed;
        manager_ask(request->manager, &(Question){ .kind = ASK_REFRESH, .patience = patience }, on_refreshed,
                        call);
        return 0;
}

const char *bus_call_user(const BusCall *call) {
        const Value *value = manager_value(call->connection->bus->manager);

        /* Below that level, the master refuses a change that names its user. */
        return value && value_level(value) >= LEVEL_2_0 ? audit_user(call->audit) : NULL;
}

static void submit(BusCall *call) {
        manager_change(call->connection->bus->manager, TAKE_PTR(call->change), call->deadline,
                        bus_call_answered, call);
}

static void submit_note(BusCall *call, const GPtrArray *notes) {
        Manager *manager = call->connection->bus->manager;
        _cleanup_(holds_freep) Holds *holds = holds_new(manager_value(manager), &rule_timing_default,
                        /* master= */ NULL, manager_time(manager));

        note_complete(call->change, notes, holds->value);
        note_attach_resolution(call->change, notes, holds);
        submit(call);
}

static void on_notes(void *userdata, const ManagerAnswer *answer) {
        BusCall *call = userdata;
        const GPtrArray *notes = answer->results ? answer->results->notes : NULL;
        g_autofree char *fact = NULL;
        g_autofree char *missing = note_references_missing(call->change, notes, &fact);
        ManagerStatus status;

        manager_status(call->connection->bus->manager, &status); /* it may have been reset meanwhile */
        if (answer->outcome != CHANGE_DONE)
                bus_call_answered(call, answer);
        else if (missing || !status.initialized)
                bus_call_answered(call,
                                &(ManagerAnswer){ .outcome = CHANGE_NOT_FOUND,
                                                .text = missing,
                                                .error = missing ? &(ErrorParts){ .fact = fact } : NULL });
        else
                submit_note(call, notes);
}

void bus_call_change(BusCall *call, Change *change_consumed) {
        call->change = change_consumed;
        call->change->user = g_strdup(bus_call_user(call));
        audit_describe(call->audit, call->change);
        if (note_has_references(call->change))
                return manager_ask(call->connection->bus->manager, &(Question){ .kind = ASK_LIST_NOTES },
                                on_notes, call);
        note_complete(call->change, /* notes= */ NULL, /* value= */ NULL);
        submit(call);
}

BusCall *bus_call_free(BusCall *call) {
        if (!call)
                return NULL;

        if (!call->answered)
                manager_forget(call->connection->bus->manager, call);
        (void) audit_free(call->audit);
        (void) change_free(call->change);
        g_free(call->token_id);
        g_ptr_array_remove_fast(call->connection->calls, call);
        (void) sd_bus_slot_unref(call->watch);
        (void) sd_bus_message_unref(call->message);
        g_free(call);
        return NULL;
}

CallCounts bus_calls_count(const Bus *bus, const Method *method, const char *token_id) {
        CallCounts counts = {};

        FOREACH (const Connection, connection, bus->connections)
                FOREACH (const BusCall, call, connection->calls) {
                        if (call->method != method)
                                continue;
                        counts.all++;
                        counts.of_token += token_id && g_strcmp0(call->token_id, token_id) == 0;
                }
        return counts;
}

void bus_call_cancel(Connection *connection, const char *sender, uint64_t number) {
        FOREACH (BusCall, call, connection->calls) {
                if (number == 0 || call->number != number ||
                                g_strcmp0(sd_bus_message_get_sender(call->message), sender) != 0)
                        continue;
                (void) token_refuse(call->message, TOKEN_UNKNOWN_OUTCOME, "The call was cancelled.");
                (void) bus_call_free(call);
                return;
        }
}

static const char *error_name(ChangeOutcome outcome) {
        static const char *const names[] = {
                [CHANGE_INVALID] = BUS_ERROR_INVALID,
                [CHANGE_EXISTS] = BUS_ERROR_EXISTS,
                [CHANGE_NOT_FOUND] = BUS_ERROR_NOT_FOUND,
                [CHANGE_CONFLICT] = BUS_ERROR_CONFLICT,
                [CHANGE_REFUSED] = BUS_ERROR_REFUSED,
                [CHANGE_NO_QUORUM] = BUS_ERROR_NO_QUORUM,
                [CHANGE_UNKNOWN_OUTCOME] = BUS_ERROR_UNKNOWN_OUTCOME,
        };

        return (size_t) outcome < G_N_ELEMENTS(names) && names[outcome] ? names[outcome] : BUS_ERROR_FAILED;
}

/* ---- results ---- */

static DocumentChange *new_difference(const Difference *difference) {
        static const char *const kinds[] = { "added", "removed", "changed" };
        DocumentChange *change = document_change_new();

        change->kind = g_strdup(kinds[difference->kind]);
        change->object = g_strdup(difference_noun(difference));
        change->id = g_strdup(difference->id);
        change->name = g_strdup(difference->name);
        if (difference->kind == DIFFERENCE_CHANGED)
                change->field = g_strdup(difference_field(difference));
        change->from = g_strdup(difference->from);
        change->to = g_strdup(difference->to);
        change->dropped_notifications = difference->n_dropped;
        change->hash = difference_hash(difference);
        change->unused_tokens = g_strdupv(difference->unused_tokens);
        change->unused_pages = g_strdupv(difference->unused_pages);
        return change;
}

/* Maps the answer to all result names in api/methods.c. Only differences and warnings must be freed. */
static Answer results_of(const ManagerAnswer *answer, const ManagerStatus *status) {
        Answer results = {
                .id = (char *) answer->id,
                .node_id = (char *) answer->id,
                .version = answer->version,
                .detached_from = (char **) answer->affected,
                .names = (char **) answer->affected,
                .text = (char *) answer->text,
                .state = (char *) answer->text,
                .fingerprint = (char *) answer->fingerprint,
                .secret = (char *) answer->secret,
                .token = (char *) answer->secret,
                .name = (char *) answer->name,
                .advertise = (char *) status->advertise,
                .became_outbound_only = answer->became_outbound_only,
                /* ResetNode() answers with the directory of the old files. */
                .directory = (char *) (answer->text && *answer->text ? answer->text : status->directory),
                .results = answer->tests,
                .explanation = (Explanation *) answer->explanation,
                .differences = g_ptr_array_new_with_free_func(document_change_free_item),
                .warnings = g_ptr_array_new_with_free_func(document_warning_free_item),
        };

        for (unsigned i = 0; answer->differences && i < answer->differences->len; i++)
                g_ptr_array_add(results.differences,
                                new_difference(g_ptr_array_index(answer->differences, i)));
        for (unsigned i = 0; answer->warnings && i < answer->warnings->len; i++)
                g_ptr_array_add(results.warnings,
                                document_warning_of(g_ptr_array_index(answer->warnings, i)));
        return results;
}

/* There may be several differences for each of 20,000 checks, and thousands of notes. */
static Answer *take_long_results(const ManagerAnswer *answer) {
        Answer *results = answer_new();

        if (answer->results) {
                *results = *answer->results;
                *answer->results = (Answer){};
        } else {
                const Answer all = results_of(answer, &(ManagerStatus){});

                results->differences = all.differences;
                results->warnings = all.warnings;
        }
        return results;
}

static int make_answer(BusCall *call, const ManagerAnswer *answer, sd_bus_message **ret) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        const char *names = call->method->results;
        g_autoptr(GPtrArray) findings = NULL;
        ManagerStatus status;
        Argument result;
        Answer results;
        int r;

        if (answer->text && strlen(answer->text) > connection_body_max(call->connection))
                return -EMSGSIZE; /* a stored configuration far beyond its limit */
        if (answer->findings)
                findings = summary_complete_findings(call->connection->bus, answer->findings);
        manager_status(call->connection->bus->manager, &status);
        results = results_of(answer, &status);
        results.findings = findings;
        r = sd_bus_message_new_method_return(call->message, &reply);
        if (r >= 0 && answer->secret)
                r = sd_bus_message_sensitive(reply);
        while (r >= 0 && argument_next(&names, &result))
                r = message_append_field(
                                reply, object_field(&answer_type, result.name), answer->results ?: &results);
        g_ptr_array_unref(results.differences);
        g_ptr_array_unref(results.warnings);
        if (r >= 0)
                *ret = TAKE_PTR(reply);
        return r;
}

static int make_reply(BusCall *call, const ManagerAnswer *answer, sd_bus_message **ret) {
        int r;

        if (answer->outcome != CHANGE_DONE) {
                _cleanup_(sd_bus_error_free) sd_bus_error error = SD_BUS_ERROR_NULL;

                (void) bus_error_setf(&error, error_name(answer->outcome), "%s",
                                answer->text && *answer->text ? answer->text
                                                              : change_outcome_to_string(answer->outcome));
                if (answer->error)
                        recent_errors_add(call->connection->bus, error.message, answer->error);
                return sd_bus_message_new_method_error(call->message, ret, &error);
        }
        r = make_answer(call, answer, ret);
        return r < 0 ? sd_bus_message_new_method_errno(call->message, ret, r, NULL) : r;
}

void bus_call_answered(void *userdata, const ManagerAnswer *answer) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        BusCall *call = userdata;

        assert(call);
        assert(answer);

        call->answered = true;
        if (call->token_id) {
                audit_answered(TAKE_PTR(call->audit), answer);
                (void) token_reply_answer(
                                call->connection->bus, call->message, call->method, call->token_id, answer);
                (void) bus_call_free(call);
                return;
        }
        if (answer->outcome == CHANGE_DONE && call->method->flags & METHOD_LONG_ANSWER &&
                        (answer->differences || answer->results)) {
                audit_answered(TAKE_PTR(call->audit), answer);
                results_send(call->connection, call->message, call->method, take_long_results(answer));
                (void) bus_call_free(call);
                return;
        }
        (void) make_reply(call, answer, &reply);
        /* If possible, send the signals about a change before the reply. */
        (void) connection_flush(call->connection, BUS_QUEUE_LOW);
        audit_answered(TAKE_PTR(call->audit), answer);
        if (reply)
                (void) sd_bus_send(NULL, reply, NULL);
        (void) bus_call_free(call);
}
