/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The answers that a real server does not give. tests/integration/test_grpc.py has the others. */

#include "base/limits.h"
#include "model/to-phrase.h"
#include "probes/grpc-health.h"

#define HEAD "HTTP/2 200\r\ncontent-type: application/grpc+proto\r\n\r\n"
#define SUCCESS HEAD "grpc-status: 0\r\n"
#define BYTES(literal) (literal), sizeof(literal) - 1
#define SERVING BYTES("\0\0\0\0\2\10\1")
#define INVALID "the gRPC answer has an invalid message"

static void expect(const char *lines, const char *body, size_t size, ObservationResult result,
                const char *expected) {
        _cleanup_(grpc_answer_done) GrpcAnswer answer = {};
        _cleanup_(reason_freep) Reason *reason = NULL;
        g_autofree char *sentence = NULL;

        for (const char *line = lines; *line; line = strchr(line, '\n') + 1)
                g_assert_true(grpc_answer_line(&answer, line, strcspn(line, "\n") + 1));
        for (size_t i = 0; i < size && grpc_answer_body(&answer, body + i, 1);)
                i++;
        g_assert_cmpint(grpc_answer_judge(&answer, /* may_quote= */ true, &reason), ==, result);
        sentence = reason ? reason_to_phrase(reason) : NULL;
        g_assert_cmpstr(sentence, ==, expected);
}

static void test_request(void) {
        g_autofree char *name = g_strnfill(GRPC_SERVICE_MAX_BYTES, 'a');
        g_autoptr(GBytes) whole = grpc_health_request(NULL);
        g_autoptr(GBytes) named = grpc_health_request("ab");
        g_autoptr(GBytes) longest = grpc_health_request(name);

        g_assert_cmpmem(g_bytes_get_data(whole, NULL), g_bytes_get_size(whole), "\0\0\0\0\0", 5);
        g_assert_cmpmem(g_bytes_get_data(named, NULL), g_bytes_get_size(named), "\0\0\0\0\4\12\2ab", 9);
        g_assert_cmpmem(g_bytes_get_data(longest, NULL), 8, "\0\0\0\1\2\12\377\1", 8);
}

static void test_messages(void) {
        expect(SUCCESS, SERVING, OBSERVATION_OK, NULL);
        expect(SUCCESS, BYTES("\0\0\0\0\13\22\2\10\2\35abcd\10\1"), OBSERVATION_OK, NULL);
        expect(SUCCESS, BYTES("\0\0\0\0\4\22\2\10\1"), OBSERVATION_FAILED, "the server reports UNKNOWN");
        expect(SUCCESS, BYTES("\0\0\0\0\4\10\1\10\2"), OBSERVATION_FAILED, "the server reports NOT_SERVING");
        expect(SUCCESS, BYTES("\0\0\0\0\3\10\201\1"), OBSERVATION_FAILED,
                        "the server reports a state other than SERVING");
        expect(SUCCESS, BYTES(""), OBSERVATION_FAILED, "the gRPC answer has no message");
        expect(SUCCESS, BYTES("\0\0\0\0\3\10\1"), OBSERVATION_FAILED, INVALID);
        expect(SUCCESS, BYTES("\0\0\0\0\4\10\1\22\1"), OBSERVATION_FAILED, INVALID);
        expect(SUCCESS, BYTES("\0\0\0\0\2\10\1\0\0\0\0\2\10\2"), OBSERVATION_FAILED, INVALID);
        expect(SUCCESS, BYTES("\1\0\0\0\2\10\1"), OBSERVATION_ABSTAINED,
                        "the gRPC answer is compressed, which quptime cannot read");
}

static void test_statuses(void) {
        expect(HEAD, SERVING, OBSERVATION_FAILED, "the gRPC answer has no status");
        expect(HEAD "grpc-status: ok\r\n", SERVING, OBSERVATION_FAILED, "the gRPC answer has no status");
        expect(HEAD "grpc-status: 14\r\ngrpc-message: no%20disk\r\n", SERVING, OBSERVATION_FAILED,
                        "gRPC status 14 UNAVAILABLE: no disk");
        expect(HEAD "grpc-status: 17\r\n", SERVING, OBSERVATION_FAILED, "gRPC status 17");
        expect("HTTP/2 502\r\n\r\n", BYTES("<html>"), OBSERVATION_FAILED,
                        "the answer is not gRPC: status 502");
        expect("HTTP/1.1 200 OK\r\ncontent-type: application/grpc\r\ngrpc-status: 0\r\n\r\n", SERVING,
                        OBSERVATION_FAILED,
                        "the server answers with HTTP/1, but gRPC needs HTTP/2: status 200");
}

/* The message has 65536 bytes, and each pair of them says SERVING. */
static void test_limit(void) {
        g_autoptr(GString) body = g_string_new_len(BYTES("\0\0\1\0\0"));

        for (size_t i = 0; i < GRPC_ANSWER_MAX_BYTES / 2; i++)
                g_string_append(body, "\10\1");
        expect(SUCCESS, body->str, body->len, OBSERVATION_OK, NULL);
        expect(SUCCESS, body->str, body->len + 1, OBSERVATION_ABSTAINED,
                        "the gRPC answer is larger than quptime reads");
}

/* Without a limit, a server could send trailers until the timeout of each probe. */
static void test_limit_of_trailers(void) {
        static const char status[] = "grpc-status: 0\r\n";
        g_autofree char *filler = g_strnfill(ANSWER_HEAD_MAX_BYTES - strlen(status), 'x');
        _cleanup_(grpc_answer_done) GrpcAnswer answer = {};
        _cleanup_(reason_freep) Reason *reason = nullptr;

        g_assert_true(grpc_answer_line(&answer, BYTES("HTTP/2 200\r\n")));
        g_assert_true(grpc_answer_line(&answer, BYTES("content-type: application/grpc\r\n")));
        g_assert_true(grpc_answer_line(&answer, BYTES("\r\n")));
        g_assert_true(grpc_answer_body(&answer, SERVING));
        g_assert_true(grpc_answer_line(&answer, BYTES(status)));
        g_assert_true(grpc_answer_line(&answer, filler, strlen(filler)));
        g_assert_cmpint(grpc_answer_judge(&answer, /* may_quote= */ true, &reason), ==, OBSERVATION_OK);

        g_assert_false(grpc_answer_line(&answer, BYTES("x")));
        g_assert_cmpint(grpc_answer_judge(&answer, /* may_quote= */ true, &reason), ==,
                        OBSERVATION_ABSTAINED);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/grpc-health/request", test_request);
        g_test_add_func("/probes/grpc-health/messages", test_messages);
        g_test_add_func("/probes/grpc-health/statuses", test_statuses);
        g_test_add_func("/probes/grpc-health/limit", test_limit);
        g_test_add_func("/probes/grpc-health/limit-of-trailers", test_limit_of_trailers);
        return g_test_run();
}
