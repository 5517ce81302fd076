/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/token-reply.h"

#include <assert.h>

#include "api/answer.h"
#include "api/json.h"
#include "base/names.h"
#include "base/text.h"
#include "bus/internal.h"
#include "bus/recent-errors.h"
#include "bus/token-rows.h"
#include "cluster/token-reach.h"
#include "config/error-text.h"
#include "model/wait.h"
#include "wire/codec.h"
#include "wire/json-writer.h"

#define RETRY_AFTER_SEC 1 /* the price of a change, and less than an election takes */

static int send_reply(sd_bus_message *call, TokenReply reply) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *message = NULL;
        int r;

        if (reply.outcome >= TOKEN_FIRST_TEMPORARY)
                reply.retry_after = RETRY_AFTER_SEC;

        r = sd_bus_message_new_method_return(call, &message);
        if (r < 0)
                return r;
        r = message_append_object(message, &token_reply_type, &reply);
        return r < 0 ? r : sd_bus_send(NULL, message, NULL);
}

int token_reply_body(sd_bus_message *call, TokenOutcome outcome, const GString *json) {
        assert(call);
        assert(json);

        return send_reply(call, (TokenReply){ .outcome = outcome, .body = json->str });
}

int token_refuse(sd_bus_message *call, TokenOutcome outcome, const char *detail) {
        assert(call);
        assert(detail);

        return send_reply(call, (TokenReply){ .outcome = outcome, .detail = (char *) detail });
}

/* ---- errors ---- */

static TokenOutcome outcome_of(const Method *method, ChangeOutcome outcome) {
        switch (outcome) {
        case CHANGE_NOT_FOUND:
                if (method->flags & METHOD_TOKEN_REMOVES) /* so the call is safe to repeat */
                        return TOKEN_REMOVED;
                /* Only a read has a name that is not in its body. */
                return method->action ? TOKEN_INVALID : TOKEN_NOT_FOUND;
        case CHANGE_INVALID:
                return TOKEN_INVALID;
        case CHANGE_FORBIDDEN:
                return TOKEN_FORBIDDEN;
        case CHANGE_EXISTS:
        case CHANGE_CONFLICT:
        case CHANGE_REFUSED:
                return TOKEN_CONFLICT;
        case CHANGE_NO_QUORUM:
                return TOKEN_NO_QUORUM;
        default:
                return TOKEN_UNKNOWN_OUTCOME;
        }
}

/* parts may be NULL. The text is the last resort, because it may have hints for quctl. */
static int send_refusal(
                sd_bus_message *call, TokenOutcome outcome, const char *text, const ErrorParts *parts) {
        g_autofree char *detail = NULL;

        if (outcome == TOKEN_REMOVED)
                return send_reply(call, (TokenReply){ .outcome = outcome });
        if (outcome == TOKEN_NO_QUORUM)
                return token_refuse(call, outcome,
                                "This node has no quorum. Nothing was changed. Try another node.");
        if (outcome == TOKEN_UNKNOWN_OUTCOME)
                return token_refuse(
                                call, outcome, "The change was not confirmed in time. Repeat the request.");

        detail = error_text_masked(parts && text_is_set(parts->fact) ? parts->fact : text ?: "");
        return send_reply(call, (TokenReply){ .outcome = outcome,
                                                .field = parts ? parts->field : NULL,
                                                .detail = detail });
}

ChangeOutcome token_error_outcome(const sd_bus_error *error) {
        assert(error);

        if (sd_bus_error_has_name(error, BUS_ERROR_INVALID))
                return CHANGE_INVALID;
        if (sd_bus_error_has_name(error, BUS_ERROR_NOT_FOUND))
                return CHANGE_NOT_FOUND;
        return sd_bus_error_has_name(error, BUS_ERROR_FORBIDDEN) ? CHANGE_FORBIDDEN : CHANGE_REFUSED;
}

int token_reply_error(Bus *bus, sd_bus_message *call, const Method *method, const sd_bus_error *error) {
        const ErrorParts *parts;
        TokenOutcome outcome;

        assert(bus);
        assert(call);
        assert(method);
        assert(sd_bus_error_is_set(error));

        if (sd_bus_error_has_name(error, SD_BUS_ERROR_LIMITS_EXCEEDED))
                outcome = TOKEN_TOO_MANY;
        else
                outcome = outcome_of(method, token_error_outcome(error));

        /* If an unknown key is not quoted, only the whole text says which it is: "key 4: no such field". */
        parts = recent_errors_find(bus, error->message);
        return send_refusal(
                        call, outcome, error->message, parts && text_is_set(parts->field) ? parts : NULL);
}

/* ---- answers ---- */

static int reply_wait(sd_bus_message *call, const Answer *results) {
        g_autoptr(GString) json = g_string_new(NULL);
        g_autofree char *detail = NULL;

        json_writer_begin_object(json);
        if (results->up) {
                json_writer_add_number(json, "total", results->total);
                json_writer_end_object(json);
                return token_reply_body(call, TOKEN_DONE, json);
        }

        codec_append_name(json, "checks");
        json_writer_begin_array(json);
        FOREACH (const NotUp, row, results->not_up) {
                json_writer_begin_element(json);
                token_append_not_up(json, row);
        }
        json_writer_end_array(json);
        json_writer_end_object(json);
        detail = g_strdup_printf("Not up in time: %u of %" G_GUINT64_FORMAT ".",
                        list_length(results->not_up), results->total);
        return send_reply(
                        call, (TokenReply){ .outcome = TOKEN_NOT_UP, .body = json->str, .detail = detail });
}

/* Another call may have removed the object since, or handed it over. */
static int reply_put(Bus *bus, sd_bus_message *call, const ApiToken *token, const ManagerAnswer *answer) {
        const Value *value = manager_value(bus->manager);
        const Check *check = value_object(value, RECORD_CHECK, answer->id);
        const Maintenance *window = value_object(value, RECORD_WINDOW, answer->id);
        g_autoptr(GString) json = g_string_new(NULL);

        if (check && token_reads_check(token, check))
                token_append_check(json, bus, token, check);
        else if (window && token_reads_window(value, token, window))
                token_append_window(json, bus, token, window);
        else
                g_string_append(json, JSON_EMPTY_OBJECT);
        return token_reply_body(call, answer->created ? TOKEN_CREATED : TOKEN_DONE, json);
}

static int reply_names(sd_bus_message *call, char *const *names) {
        g_autoptr(GString) json = g_string_new(nullptr);

        json_writer_begin_object(json);
        json_writer_add_texts(json, "checks", names);
        json_writer_end_object(json);
        return token_reply_body(call, TOKEN_DONE, json);
}

int token_reply_answer(Bus *bus, sd_bus_message *call, const Method *method, const char *token_id,
                const ManagerAnswer *answer) {
        const ApiToken *token;

        assert(bus);
        assert(call);
        assert(method);
        assert(answer);

        token = value_object(manager_value(bus->manager), RECORD_TOKEN, token_id);
        if (!token)
                return token_refuse(call, TOKEN_BAD, TOKEN_WRONG_TEXT);
        if (answer->outcome == CHANGE_FORBIDDEN && api_token_has_ended(token, manager_time(bus->manager)))
                return token_refuse(call, TOKEN_BAD, TOKEN_ENDED_TEXT);
        /* The text may name a command of the shell. */
        if (method->flags & METHOD_TOKEN_WAITS && answer->outcome == CHANGE_NO_QUORUM)
                return token_refuse(call, TOKEN_UNAVAILABLE,
                                "The nodes cannot judge the checks now. Try again, or try another node.");
        if (answer->outcome != CHANGE_DONE)
                return send_refusal(call, outcome_of(method, answer->outcome), answer->text, answer->error);

        if (method->flags & METHOD_TOKEN_WAITS)
                return reply_wait(call, answer->results);
        if (method->flags & METHOD_TOKEN_REMOVES)
                return send_reply(call, (TokenReply){ .outcome = TOKEN_REMOVED });
        return text_is_set(answer->id) ? reply_put(bus, call, token, answer)
                                       : reply_names(call, answer->affected);
}
