/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/grpc-health.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"

#define PREFIX_BYTES 5 /* of each message: whether it is compressed, and its length */
#define MESSAGE_QUOTED_BYTES 200

/* Protocol Buffers: a key is the number of a field, followed by three bits for its encoding. */
enum { WIRE_VARINT = 0, WIRE_FIXED_64 = 1, WIRE_BYTES = 2, WIRE_FIXED_32 = 5 };
#define KEY_OF_SERVICE (1 << 3 | WIRE_BYTES)
#define KEY_OF_HEALTH (1 << 3 | WIRE_VARINT)

enum { HEALTH_UNKNOWN, HEALTH_SERVING, HEALTH_NOT_SERVING, HEALTH_SERVICE_UNKNOWN };
enum {
        STATUS_OK = 0,
        STATUS_NOT_FOUND = 5,
        STATUS_PERMISSION_DENIED = 7,
        STATUS_RESOURCE_EXHAUSTED = 8,
        STATUS_UNIMPLEMENTED = 12,
        STATUS_UNAVAILABLE = 14,
        STATUS_UNAUTHENTICATED = 16,
};

/* ---- the request ---- */

static void append_byte(GByteArray *bytes, size_t value) {
        g_byte_array_append(bytes, &(uint8_t){ (uint8_t) value }, 1);
}

GBytes *grpc_health_request(const char *service) {
        const size_t length = strlen(service ?: "");
        GByteArray *bytes = g_byte_array_new();
        uint32_t size;

        assert(length <= GRPC_SERVICE_MAX_BYTES);

        g_byte_array_append(bytes, (const uint8_t[PREFIX_BYTES]){}, PREFIX_BYTES);
        if (length > 0) {
                size_t rest = length;

                append_byte(bytes, KEY_OF_SERVICE);
                for (; rest >= 0x80; rest >>= 7)
                        append_byte(bytes, rest | 0x80);
                append_byte(bytes, rest);
                g_byte_array_append(bytes, (const uint8_t *) service, (unsigned) length);
        }
        size = GUINT32_TO_BE(bytes->len - PREFIX_BYTES);
        memcpy(bytes->data + 1, &size, sizeof size);
        return g_byte_array_free_to_bytes(bytes);
}

/* ---- collecting the answer ---- */

void grpc_answer_done(GrpcAnswer *answer) {
        assert(answer);

        http_head_clear(&answer->head);
        g_free(answer->status);
        g_free(answer->message);
        if (answer->body)
                g_byte_array_unref(answer->body);
        *answer = (GrpcAnswer){};
}

/* name: with its colon */
static void keep_value(const char *line, size_t n, const char *name, char **value) {
        const size_t length = strlen(name);

        if (n < length || g_ascii_strncasecmp(line, name, length) != 0)
                return;
        g_free(*value);
        *value = g_strstrip(g_strndup(line + length, n - length));
}

/* A call that fails at once has its status in the head. Any other call has it in the trailers. */
bool grpc_answer_line(GrpcAnswer *answer, const char *line, size_t n) {
        assert(answer);
        assert(line);

        if (answer->head.is_complete)
                answer->n_trailer_bytes += n;
        if (!http_head_line(&answer->head, line, n) || answer->n_trailer_bytes > ANSWER_HEAD_MAX_BYTES) {
                answer->is_too_large = true;
                return false;
        }
        keep_value(line, n, "grpc-status:", &answer->status);
        keep_value(line, n, "grpc-message:", &answer->message);
        return true;
}

bool grpc_answer_body(GrpcAnswer *answer, const char *piece, size_t n) {
        assert(answer);
        assert(piece);

        answer->body = answer->body ?: g_byte_array_new();
        if (answer->body->len + n > PREFIX_BYTES + GRPC_ANSWER_MAX_BYTES) {
                answer->is_too_large = true;
                return false;
        }
        g_byte_array_append(answer->body, (const uint8_t *) piece, (unsigned) n);
        return true;
}

/* ---- the message ---- */

typedef struct Reader {
        const uint8_t *p, *end;
} Reader;

static bool read_varint(Reader *reader, uint64_t *ret) {
        uint64_t value = 0;

        for (unsigned shift = 0; shift < 64 && reader->p < reader->end; shift += 7) {
                const uint8_t byte = *reader->p++;

                value |= (uint64_t) (byte & 0x7f) << shift;
                if (!(byte & 0x80)) {
                        *ret = value;
                        return true;
                }
        }
        return false;
}

static bool skip_bytes(Reader *reader, uint64_t n) {
        if (n > (uint64_t) (reader->end - reader->p))
                return false;
        reader->p += n;
        return true;
}

static bool skip_value(Reader *reader, uint64_t key) {
        uint64_t number;

        switch (key & 7) {
        case WIRE_VARINT:
                return read_varint(reader, &number);
        case WIRE_FIXED_64:
                return skip_bytes(reader, 8);
        case WIRE_BYTES:
                return read_varint(reader, &number) && skip_bytes(reader, number);
        case WIRE_FIXED_32:
                return skip_bytes(reader, 4);
        default:
                return false;
        }
}

/* An encoder leaves out a field that is 0, so an empty message means UNKNOWN. If a field is repeated, its
 * last value counts. false: the body is not exactly one valid message. */
static bool read_health(const GByteArray *body, uint64_t *ret) {
        uint64_t health = HEALTH_UNKNOWN, key;
        uint32_t size;
        Reader reader;

        if (body->len < PREFIX_BYTES || body->data[0] != 0)
                return false;
        memcpy(&size, body->data + 1, sizeof size);
        if (GUINT32_FROM_BE(size) != body->len - PREFIX_BYTES)
                return false;
        reader = (Reader){ body->data + PREFIX_BYTES, body->data + body->len };
        while (reader.p < reader.end) {
                if (!read_varint(&reader, &key))
                        return false;
                if (!(key == KEY_OF_HEALTH ? read_varint(&reader, &health) : skip_value(&reader, key)))
                        return false;
        }
        *ret = health;
        return true;
}

/* ---- the vote ---- */

/* false: there is none, or it is no number */
static bool read_status(const GrpcAnswer *answer, guint64 *ret) {
        return answer->status && g_ascii_string_to_unsigned(answer->status, 10, 0, G_MAXUINT32, ret, NULL);
}

static bool has_error_status(const GrpcAnswer *answer) {
        guint64 status;

        return read_status(answer, &status) && status != STATUS_OK;
}

static bool is_grpc(const HttpHead *head) {
        const char *type = http_head_value(head, "content-type") ?: "";

        return head->has_frames && head->status == 200 &&
               g_ascii_strncasecmp(type, "application/grpc", strlen("application/grpc")) == 0;
}

bool grpc_answer_is_conclusive(const GrpcAnswer *answer) {
        assert(answer);

        return answer->is_too_large || has_error_status(answer) ||
               (answer->head.is_complete && !is_grpc(&answer->head));
}

bool grpc_answer_asks_for_pause(const GrpcAnswer *answer) {
        guint64 status;

        assert(answer);

        if (!read_status(answer, &status))
                return answer->head.status == 401 || answer->head.status == 429;
        return status == STATUS_PERMISSION_DENIED || status == STATUS_RESOURCE_EXHAUSTED ||
               status == STATUS_UNAUTHENTICATED;
}

bool grpc_answer_may_need_secrets(const GrpcAnswer *answer) {
        guint64 status;

        assert(answer);

        if (read_status(answer, &status))
                return status != STATUS_OK && status != STATUS_UNAVAILABLE;
        return answer->head.has_frames && !is_grpc(&answer->head) && answer->head.status < 500;
}

static const char *meaning_of_status(guint64 status) {
        switch (status) {
        case STATUS_NOT_FOUND:
                return ": the server does not know the service";
        case STATUS_UNIMPLEMENTED:
                return ": the server has no health service";
        case STATUS_UNAUTHENTICATED:
                return ": the login is missing or wrong";
        default:
                return "";
        }
}

static Reason *reason_of_status(const GrpcAnswer *answer, guint64 status, bool may_quote) {
        static const char *const names[] = { "OK", "CANCELLED", "UNKNOWN", "INVALID_ARGUMENT",
                "DEADLINE_EXCEEDED", "NOT_FOUND", "ALREADY_EXISTS", "PERMISSION_DENIED",
                "RESOURCE_EXHAUSTED", "FAILED_PRECONDITION", "ABORTED", "OUT_OF_RANGE", "UNIMPLEMENTED",
                "INTERNAL", "UNAVAILABLE", "DATA_LOSS", "UNAUTHENTICATED" };
        const bool has_name = status < G_N_ELEMENTS(names);
        g_autofree char *text = g_strdup_printf("gRPC status %u%s%s%s", (unsigned) status,
                        has_name ? " " : "", has_name ? names[status] : "", meaning_of_status(status));
        g_autofree char *decoded = NULL, *quote = NULL;

        if (may_quote && text_is_set(answer->message)) {
                decoded = g_uri_unescape_string(answer->message, /* illegal_characters= */ NULL);
                quote = text_clean(decoded ?: answer->message, MESSAGE_QUOTED_BYTES);
        }
        return reason_copy(&(Reason){ .kind = REASON_WRONG_ANSWER, .text = text, .quote = quote });
}

static Reason *reason_of_other_protocol(const HttpHead *head) {
        const char *what = head->has_frames ? "the answer is not gRPC"
                                            : "the server answers with HTTP/1, but gRPC needs HTTP/2";
        g_autofree char *text = g_strdup_printf("%s: status %u", what, head->status);

        return reason_copy(&(Reason){ .kind = REASON_WRONG_ANSWER, .text = text });
}

static const char *health_problem(const GByteArray *body) {
        uint64_t health;

        if (!body)
                return "the gRPC answer has no message";
        if (!read_health(body, &health))
                return "the gRPC answer has an invalid message";
        switch (health) {
        case HEALTH_SERVING:
                return NULL;
        case HEALTH_UNKNOWN:
                return "the server reports UNKNOWN";
        case HEALTH_NOT_SERVING:
                return "the server reports NOT_SERVING";
        case HEALTH_SERVICE_UNKNOWN:
                return "the server reports SERVICE_UNKNOWN";
        default:
                return "the server reports a state other than SERVING";
        }
}

static ObservationResult abstain(const char *text, Reason **ret_reason) {
        *ret_reason = reason_copy(&(Reason){ .text = (char *) text });
        return OBSERVATION_ABSTAINED;
}

ObservationResult grpc_answer_judge(const GrpcAnswer *answer, bool may_quote, Reason **ret_reason) {
        const char *problem;
        guint64 status = STATUS_OK;
        bool has_status;

        assert(answer);
        assert(ret_reason);

        has_status = read_status(answer, &status);
        if (has_status && status != STATUS_OK) {
                *ret_reason = reason_of_status(answer, status, may_quote);
                return OBSERVATION_FAILED;
        }
        if (answer->head.is_complete && !is_grpc(&answer->head)) {
                *ret_reason = reason_of_other_protocol(&answer->head);
                return OBSERVATION_FAILED;
        }
        if (answer->is_too_large)
                return abstain("the gRPC answer is larger than quptime reads", ret_reason);
        if (!has_status || !answer->head.is_complete)
                problem = "the gRPC answer has no status";
        else if (answer->body && answer->body->len > 0 && answer->body->data[0] == 1)
                return abstain("the gRPC answer is compressed, which quptime cannot read", ret_reason);
        else
                problem = health_problem(answer->body);
        *ret_reason = problem ? reason_copy(&(Reason){ REASON_WRONG_ANSWER, .text = (char *) problem })
                              : NULL;
        return problem ? OBSERVATION_FAILED : OBSERVATION_OK;
}
