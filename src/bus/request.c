/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/request.h"

#include <errno.h>
#include <string.h>

#include "api/json.h"
#include "base/limits.h"
#include "base/names.h"
#include "bus/error.h"
#include "bus/message-size.h"

/* A filter may name every check. */
#define OPEN_CALL_PARTS_MAX (CHECKS_MAX + MESSAGE_PARTS_MAX)
#define OPEN_CALL_MAX_BYTES ((size_t) 4 * 1024 * 1024)

/* Returns the member of the request that takes this argument of type s or t. */
static void *find_member(Request *request, const Argument *argument) {
        const struct {
                const char *name;
                void *member;
        } members[] = {
                { "address", (void *) &request->address },
                { "cursor", (void *) &request->cursor },
                { "duration", (void *) &request->duration },
                { "fingerprint", (void *) &request->fingerprint },
                { "id", (void *) &request->id },
                { "id_or_name", (void *) &request->id },
                { "kind", (void *) &request->kind },
                { "limit", &request->limit },
                { "name", (void *) &request->id },
                { "node_id", (void *) &request->id },
                { "object", (void *) &request->object },
                { "offset", &request->offset },
                { "state", (void *) &request->state },
                { "text", (void *) &request->text },
                { "token", (void *) &request->token },
                { "version", &request->version },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(members); i++)
                if (strcmp(members[i].name, argument->name) == 0)
                        return members[i].member;
        g_assert_not_reached();
}

static int read_dictionary(Request *request, const Argument *argument, sd_bus_error *reterr) {
        g_autofree char *text = NULL;
        int r;

        /* Preallocated, because growing would leave copies of secrets in memory. */
        request->dictionary = g_string_sized_new(RECORD_BODY_MAX_BYTES);
        r = message_read_json(request->message, argument->type, request->dictionary, &text);
        return text ? bus_error_setf(reterr, BUS_ERROR_INVALID, "%s.", text) : r;
}

/* Any user can make a call that needs no privilege. Reading a million values would hold the loop. */
static int limit_open_call(sd_bus_message *message, sd_bus_error *reterr) {
        size_t size;
        int r;

        r = message_measure(message, OPEN_CALL_PARTS_MAX, &size);
        if (r == -E2BIG || (r >= 0 && size > OPEN_CALL_MAX_BYTES))
                return sd_bus_error_set(reterr, SD_BUS_ERROR_LIMITS_EXCEEDED,
                                "The arguments are too large. Make several smaller calls.");
        return r;
}

int request_read_arguments(Request *request, sd_bus_error *reterr) {
        const char *arguments = request->method->arguments;
        Argument argument;
        int r;

        r = request->method->action ? 0 : limit_open_call(request->message, reterr);
        if (r < 0)
                return r;
        while (argument_next(&arguments, &argument)) {
                if (argument.type[0] == SD_BUS_TYPE_ARRAY)
                        r = read_dictionary(request, &argument, reterr);
                else
                        r = sd_bus_message_read_basic(
                                        request->message, argument.type[0], find_member(request, &argument));
                if (r < 0)
                        return r;
        }
        return 0;
}

void request_done(Request *request) {
        if (!request->dictionary)
                return;

        explicit_bzero(request->dictionary->str, request->dictionary->len);
        (void) g_string_free(TAKE_PTR(request->dictionary), /* free_segment= */ TRUE);
}
