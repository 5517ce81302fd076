/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/results.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#include "api/json.h"
#include "api/rows.h"
#include "bus/long-reply.h"
#include "bus/message-size.h"
#include "wire/codec.h"

#define PENDING_MAX 32
#define JSON_END_BYTES 6 /* the last brace, and the length and NUL of a D-Bus string */

typedef struct Results {
        Answer *answer; /* NULL until make() has run */
        results_make_t *make;
        Bus *bus;
        ListRange range;
        GString *json; /* for ReadJson(): the text so far */

        /* the position */
        const char *names;   /* of the results that have not begun */
        const Field *result; /* in progress, or NULL */
        size_t member;       /* of a result that is an object */
        unsigned row;        /* of a list */
} Results;

static void results_free(void *state) {
        Results *results = state;

        (void) answer_free(results->answer);
        g_strfreev(results->range.tags);
        if (results->json)
                (void) g_string_free(results->json, /* free_segment= */ TRUE);
        g_free(results);
}

/* ---- as D-Bus values ---- */

/* Appends the next row of a list, or the whole of another field. Returns 1 if rows remain. */
static int append_field(Results *results, const Field *field, const void *object, sd_bus_message *reply,
                size_t *size) {
        const GPtrArray *rows =
                        field->type == FIELD_LIST ? *FIELD_AT(GPtrArray *const, field, object) : NULL;
        int r;

        if (results->row == 0)
                *size += message_entry_size(field, object);
        if (list_length(rows) == 0) {
                r = message_append_field(reply, field, object);
                return r < 0 ? r : 0;
        }
        r = results->row == 0 ? sd_bus_message_open_container(reply, 'a', "a{sv}") : 0;
        if (r >= 0)
                r = message_append_object(reply, field->object, rows->pdata[results->row++]);
        if (r < 0)
                return r;
        if (results->row < rows->len)
                return 1;
        results->row = 0;
        r = sd_bus_message_close_container(reply);
        return r < 0 ? r : 0;
}

/* Likewise for the next member of an object. The lists of a page can have thousands of rows. */
static int append_member(Results *results, const void *object, sd_bus_message *reply, size_t *size) {
        const ObjectType *type = results->result->object;
        const Field *field = &type->fields[results->member];
        int r = 0;

        assert(!(field->flags & FIELD_INTERNAL));

        if (results->member == 0 && results->row == 0)
                r = sd_bus_message_open_container(reply, 'a', "{sv}");
        if (r >= 0 && results->row == 0)
                r = message_open_member(reply, field->name, field_signature(field));
        if (r >= 0)
                r = append_field(results, field, object, reply, size);
        if (r != 0)
                return r;
        r = message_close_entry(reply);
        if (r < 0)
                return r;
        if (++results->member < type->n_fields)
                return 1;
        results->member = 0;
        r = sd_bus_message_close_container(reply);
        return r < 0 ? r : 0;
}

/* Likewise for the result in progress. */
static int append_value(Results *results, sd_bus_message *reply, size_t *size) {
        const Field *result = results->result;
        const void *object = result->type == FIELD_OBJECT ? *FIELD_AT(void *const, result, results->answer)
                                                          : NULL;

        return object ? append_member(results, object, reply, size)
                      : append_field(results, result, results->answer, reply, size);
}

/* ---- as JSON ---- */

/* Writes the next row of a list, or the whole of another result. Returns 1 if rows remain. */
static int write_json(Results *results, size_t *size) {
        const Field *result = results->result;
        const GPtrArray *rows = result->type == FIELD_LIST
                                                ? *FIELD_AT(GPtrArray *const, result, results->answer)
                                                : NULL;
        GString *json = results->json;

        if (results->row == 0)
                g_string_append_printf(json, "%c\"%s\":", json->len == 0 ? '{' : ',', result->name);
        if (list_length(rows) == 0)
                codec_encode_field(result, results->answer, CODEC_SHOWN, json);
        else {
                g_string_append_c(json, results->row == 0 ? '[' : ',');
                row_append_json(json, result->object, rows->pdata[results->row++]);
                if (results->row == rows->len) {
                        g_string_append_c(json, ']');
                        results->row = 0;
                }
        }
        *size = json->len + JSON_END_BYTES;
        return results->row > 0;
}

/* sd_bus_message_append_basic() would check the codec's UTF-8 again, all in one turn of the loop. */
static int finish_json(GString *json, sd_bus_message *reply) {
        char *space;
        int r;

        g_string_append_c(json, '}');
        r = sd_bus_message_append_string_space(reply, json->len, &space);
        if (r < 0)
                return r;
        (void) memcpy(space, json->str, json->len);
        return 0;
}

/* ---- the reply ---- */

static int append_next(void *state, sd_bus_message *reply, size_t *size) {
        Results *results = state;
        Argument next;
        int r;

        if (!results->answer)
                results->answer = results->make(results->bus, &results->range);
        if (!results->result) {
                if (!argument_next(&results->names, &next))
                        return results->json ? finish_json(results->json, reply) : 0;
                results->result = object_field(&answer_type, next.name);
        }
        r = results->json ? write_json(results, size) : append_value(results, reply, size);
        if (r == 0)
                results->result = NULL;
        return r < 0 ? r : 1;
}

static void start(
                Connection *connection, sd_bus_message *call, const ReplyKind *kind, const Results *first) {
        Results *results = g_memdup2(first, sizeof *first);

        if (g_str_equal(sd_bus_message_get_member(call), BUS_METHOD_READ_JSON))
                results->json = g_string_new(NULL);
        long_reply_start(connection, call, kind, results);
}

void results_send(Connection *connection, sd_bus_message *call, const Method *method,
                Answer *results_consumed) {
        static const ReplyKind kind = {
                .append = append_next,
                .free = results_free,
                .advice = "Ask for fewer rows, or make the change in several parts.",
                .pending_max = PENDING_MAX,
        };
        const Results results = { .answer = results_consumed, .names = method->results };

        start(connection, call, &kind, &results);
}

void results_send_objects(const Request *request, results_make_t *make, char *const *tags) {
        static const ReplyKind kind = {
                .append = append_next,
                .free = results_free,
                .advice = "Ask for fewer rows.",
                .pending_max = PENDING_MAX,
                .hold = HOLD_FOR_LIST,
        };
        const Results results = {
                .make = make,
                .bus = request->connection->bus,
                .range = { .offset = request->offset,
                                .limit = request->limit,
                                .tags = g_strdupv((char **) tags) },
                .names = request->method->results,
        };

        start(request->connection, request->message, &kind, &results);
}
