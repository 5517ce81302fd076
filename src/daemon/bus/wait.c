/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/wait.h"

#include <assert.h>

#include "base/limits.h"
#include "base/names.h"
#include "bus/call.h"
#include "bus/error.h"
#include "bus/recent-errors.h"
#include "loop/timer.h"
#include "model/wait.h"

static int find_room(const Request *request, const TokenCaller *caller, sd_bus_error *reterr) {
        const CallCounts counts = bus_calls_count(
                        request->connection->bus, request->method, caller ? caller->token->id : nullptr);

        if (caller && counts.of_token >= TOKEN_WAITS_MAX)
                return bus_error_setf(reterr, SD_BUS_ERROR_LIMITS_EXCEEDED,
                                "This token already has %d waits on this node.", TOKEN_WAITS_MAX);
        if (counts.all >= WAITS_MAX - (caller ? WAITS_RESERVED : 0))
                return bus_error_setf(reterr, caller ? SD_BUS_ERROR_LIMITS_EXCEEDED : BUS_ERROR_REFUSED,
                                "%u clients are already waiting for checks on this node. Try again later.",
                                counts.all);
        return 0;
}

int wait_for_checks(const Request *request, sd_bus_error *reterr) {
        _cleanup_(wait_request_freep) WaitRequest *wait = nullptr;
        const TokenCaller *caller;
        usec_t timeout_max;
        BusCall *call;
        Bus *bus;
        int r;

        assert(request);

        bus = request->connection->bus;
        caller = request->connection->token_caller;
        timeout_max = caller ? API_WAIT_MAX_USEC : WAIT_MAX_USEC;
        r = bus_decode(bus, &wait_request_type, request->dictionary->str, (void **) &wait, reterr);
        if (r < 0)
                return r;
        if (wait->timeout > timeout_max) {
                g_autofree char *problem = g_strdup_printf("too long; use at most %" G_GUINT64_FORMAT "m",
                                timeout_max / USEC_PER_MINUTE);

                return bus_error_of_field(bus, reterr, "timeout", problem);
        }

        r = find_room(request, caller, reterr);
        if (r >= 0)
                r = bus_call_new(request->connection, request->message, request->method, &call, reterr);
        if (r < 0)
                return r;

        wait->timeout = wait->timeout ?: WAIT_DEFAULT_USEC;
        if (caller) /* a proxy also counts the time that the call has waited for an election */
                wait->timeout = MAX(usec_sub(wait->timeout, now_boottime() - caller->began), 1);
        manager_ask(request->manager,
                        &(Question){ .kind = ASK_WAIT_FOR_CHECKS,
                                        .wait = wait,
                                        .id = caller ? caller->token->id : nullptr },
                        bus_call_answered, call);
        return 0;
}
