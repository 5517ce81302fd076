/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/request.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "api/json.h"
#include "base/limits.h"
#include "base/names.h"
#include "bus/error.h"
#include "bus/message-size.h"
#include "wire/codec.h"

/* A filter may name every check. */
#define OPEN_CALL_PARTS_MAX (CHECKS_MAX + MESSAGE_PARTS_MAX)
#define OPEN_CALL_MAX_BYTES ((size_t) 4 * 1024 * 1024)
#define ARGUMENTS_MAX 4 /* of one method */

/* Returns the member of the request that takes this argument of type s or t. */
static void *find_member(Request *request, const Argument *argument) {
        const struct {
                const char *name;
                void *member;
        } members[] = {
                { "address", (void *) &request->address },
                { "call", &request->call },
                { "cursor", (void *) &request->cursor },
                { "deadline", &request->deadline },
                { "duration", (void *) &request->duration },
                { "fingerprint", (void *) &request->fingerprint },
                { "id", (void *) &request->id },
                { "id_or_name", (void *) &request->id },
                { "kind", (void *) &request->kind },
                { "limit", &request->limit },
                { "method", (void *) &request->method_name },
                { "name", (void *) &request->id },
                { "node_id", (void *) &request->id },
                { "object", (void *) &request->object },
                { "offset", &request->offset },
                { "revision", &request->revision },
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

/* ---- the arguments within ReadJson() ---- */

/* The codec reads the arguments into this struct, by a table that is made for the method. */
typedef struct InnerRequest {
        Request request; /* owns its texts */
        char *dictionary;
        Argument arguments[ARGUMENTS_MAX];
        Field fields[ARGUMENTS_MAX];
        ObjectType type;
} InnerRequest;

static Field field_of_argument(InnerRequest *inner, const Argument *argument) {
        const bool is_dictionary = argument->type[0] == SD_BUS_TYPE_ARRAY;
        const char *member =
                        is_dictionary ? (void *) &inner->dictionary : find_member(&inner->request, argument);
        const FieldType basic = argument->type[0] == SD_BUS_TYPE_STRING ? FIELD_STRING : FIELD_UINT;

        return (Field){
                .name = argument->name,
                .type = is_dictionary ? FIELD_JSON : basic,
                /* NOLINTNEXTLINE(clang-analyzer-security.PointerSub): the member is within *inner */
                .offset = (size_t) (member - (char *) inner),
                .max = OPEN_CALL_MAX_BYTES,
        };
}

static int inner_request_read(InnerRequest *inner, const GString *json, sd_bus_error *reterr) {
        const char *arguments = inner->request.method->arguments;
        g_autofree char *text = NULL;
        size_t n = 0;

        for (; n < ARGUMENTS_MAX && argument_next(&arguments, &inner->arguments[n]); n++)
                inner->fields[n] = field_of_argument(inner, &inner->arguments[n]);
        assert(!*arguments);
        inner->type = (ObjectType){ .name = "call", .fields = inner->fields, .n_fields = n };

        if (codec_update(&inner->type, json->str, json->len, inner, /* ret_named= */ NULL, &text) < 0)
                return bus_error_setf(reterr, BUS_ERROR_INVALID, "%s", text);

        for (const Field *field = inner->fields; field < inner->fields + n; field++)
                if (field->type == FIELD_JSON)
                        inner->request.dictionary = g_string_new(inner->dictionary ?: "{}");
                else if (field->type == FIELD_STRING && !*FIELD_AT(char *, field, inner))
                        *FIELD_AT(char *, field, inner) = g_strdup("");
        return 0;
}

static void inner_request_done(InnerRequest *inner) {
        for (size_t i = 0; i < inner->type.n_fields; i++)
                object_clear_field(&inner->fields[i], inner);
        request_done(&inner->request);
}

int request_run_inner(
                const Request *outer, const Method *method, request_handler_t *run, sd_bus_error *reterr) {
        _cleanup_(inner_request_done) InnerRequest inner = {
                .request = { .connection = outer->connection,
                                .manager = outer->manager,
                                .message = outer->message,
                                .method = method },
        };
        int r;

        assert(!method->action); /* nothing has authorized the caller */

        r = inner_request_read(&inner, outer->dictionary, reterr);
        return r < 0 ? r : run(&inner.request, reterr);
}
