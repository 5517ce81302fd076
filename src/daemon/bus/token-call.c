/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/token-call.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "bus/audit.h"
#include "bus/internal.h"
#include "bus/token-reply.h"
#include "loop/timer.h"
#include "wire/json-writer.h"

/* ---- rates ---- */

/* Each member is the instant at which that budget is whole again, in CLOCK_BOOTTIME. A call moves it on by
 * its price, and is refused if that would take it more than a burst ahead. */
typedef struct Rates {
        usec_t changes;
        usec_t reads;
} Rates;

static gboolean is_removed(void *token_id, void *rates, void *value) {
        return !value_find(value, RECORD_TOKEN, token_id);
}

static Rates *rates_of(Bus *bus, const ApiToken *token) {
        Rates *rates;

        if (!bus->token_rates)
                bus->token_rates = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        rates = g_hash_table_lookup(bus->token_rates, token->id);
        if (rates)
                return rates;

        (void) g_hash_table_foreach_remove(
                        bus->token_rates, is_removed, (void *) manager_value(bus->manager));
        rates = g_new0(Rates, 1);
        (void) g_hash_table_insert(bus->token_rates, g_strdup(token->id), rates);
        return rates;
}

static bool take_budget(usec_t *whole_at, unsigned per_second, unsigned burst) {
        const usec_t now = now_boottime(), price = USEC_PER_SEC / per_second;
        const usec_t next = MAX(*whole_at, now) + price;

        if (next > now + burst * price)
                return false;
        *whole_at = next;
        return true;
}

/* A wait counts as a change, because it makes the nodes probe. */
static bool is_within_rate(Bus *bus, const ApiToken *token, const Method *method) {
        Rates *rates = rates_of(bus, token);

        if (method->action)
                return take_budget(&rates->changes, TOKEN_CHANGES_PER_SEC, TOKEN_CHANGES_BURST);
        return take_budget(&rates->reads, TOKEN_READS_PER_SEC, TOKEN_READS_BURST);
}

/* ---- the call ---- */

static int run_inner(const Request *outer, const TokenCaller *caller, const Method *method,
                request_handler_t *run) {
        _cleanup_(sd_bus_error_free) sd_bus_error error = SD_BUS_ERROR_NULL;
        _cleanup_(request_done) Request inner = {
                .connection = outer->connection,
                .manager = outer->manager,
                .message = outer->message,
                .method = method,
                .id = outer->id,
                .dictionary = g_string_new(*outer->text ? outer->text : JSON_EMPTY_OBJECT),
        };
        int r;

        outer->connection->token_caller = caller;
        r = run(&inner, &error);
        if (r < 0 && method->action)
                audit_rejected(outer->connection, /* m= */ NULL, method->name, token_error_outcome(&error));
        outer->connection->token_caller = NULL;

        if (r >= 0 || !sd_bus_error_is_set(&error))
                return r;
        return token_reply_error(outer->connection->bus, outer->message, method, &error);
}

/* A script that swaps two arguments would store its secret in cluster.yaml and the journal. */
static bool has_misplaced_secret(const Request *request) {
        return token_find_secret(request->id) || strstr(request->text, request->token);
}

static int admit(const Request *request, const TokenCaller *caller, request_handler_t *run) {
        const Method *method = method_find(request->method_name);

        if (!method || !(method->flags & METHOD_TOKEN))
                return token_refuse(request->message, TOKEN_FORBIDDEN, "A token cannot call this method.");
        if (strlen(request->text) > (size_t) API_BODY_MAX_BYTES)
                return token_refuse(request->message, TOKEN_TOO_LARGE, "The body is larger than 64 KiB.");
        if (has_misplaced_secret(request))
                return token_refuse(request->message, TOKEN_INVALID,
                                "The name or the body contains a token. Send it only in the header.");
        /* This node was stalled. The client has since tried another one, and may have undone the change. */
        if (caller->deadline <= now_boottime() && !(method->flags & METHOD_TOKEN_WAITS))
                return token_refuse(request->message, TOKEN_NO_QUORUM,
                                "The request has waited too long for this node. Nothing was changed.");
        if (!is_within_rate(request->connection->bus, caller->token, method))
                return token_refuse(request->message, TOKEN_TOO_MANY,
                                method->action ? "This token has made too many changes."
                                               : "This token has made too many reads.");
        return run_inner(request, caller, method, run);
}

static int refuse_outdated(const Request *request) {
        ManagerStatus status;

        manager_status(request->manager, &status);
        if (!status.initialized || !status.quorum)
                return token_refuse(request->message, TOKEN_NO_QUORUM,
                                "This node has no quorum. Try another node.");
        return token_refuse(request->message, TOKEN_UNAVAILABLE,
                        "This node lags behind the others. Nothing was changed. Try another node.");
}

/* Also for a read, and before the token is looked up: another node may just have added or removed it. */
int token_call(const Request *request, bus_refreshed_t *refreshed) {
        _cleanup_(sd_bus_error_free) sd_bus_error error = SD_BUS_ERROR_NULL;
        usec_t patience;
        int r;

        assert(request);
        assert(refreshed);

        if (!manager_is_initialized(request->manager))
                return refuse_outdated(request);
        patience = method_has_flag(request->method_name, METHOD_TOKEN_WAITS) ? WAIT_TROUBLE_USEC
                                                                             : API_REFRESH_USEC;
        r = bus_call_refresh(request, patience, refreshed, &error);
        return r < 0 && sd_bus_error_is_set(&error)
                               ? token_refuse(request->message, TOKEN_TOO_MANY, error.message)
                               : r;
}

int token_call_continue(const Request *request, usec_t began, bool is_current, request_handler_t *run) {
        _cleanup_(value_unrefp) Value *value = nullptr;
        g_autofree char *id = api_token_id_of(request->token);
        TokenCaller caller = {
                .began = began,
                .deadline = MIN(request->deadline, began + API_DEADLINE_USEC),
                .number = request->call,
        };

        assert(run);

        if (!is_current || !manager_is_initialized(request->manager))
                return refuse_outdated(request);

        value = value_ref(
                        (Value *) manager_value(request->manager)); /* the method may commit the next one */
        caller.token = value_object(value, RECORD_TOKEN, id);
        if (caller.token && !api_token_has_ended(caller.token, manager_time(request->manager)))
                return admit(request, &caller, run);

        audit_refused(request->connection->bus, (uid_t) -1, BUS_METHOD_WITH_TOKEN,
                        caller.token ? "ended token" : "wrong token");
        return token_refuse(request->message, TOKEN_BAD, caller.token ? TOKEN_ENDED_TEXT : TOKEN_WRONG_TEXT);
}
