/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The frames around an answer, and who gets the secrets. tests/integration/test_grpc.py has real servers. */

#include "model/to-phrase.h"
#include "probes/grpc-call.h"
#include "probes/grpc-secrets.h"

/* A length of three bytes, the type, the flags, and the stream (RFC 9113 section 4.1). */
#define SETTINGS "\0\0\0\4\0\0\0\0\0"
#define PING "\0\0\10\6\0\0\0\0\0pingping"
#define GOAWAY(last_stream, error) "\0\0\10\7\0\0\0\0\0\0\0\0" last_stream "\0\0\0" error
#define RESET(error) "\0\0\4\3\0\0\0\0\1\0\0\0" error
#define HEAD "\0\0\24\1\4\0\0\0\1\x88\x0f\x10\20application/grpc"
#define ERROR_PAGE(status) "\0\0\5\1\4\0\0\0\1\10\3" status
#define MESSAGE(flags, health) "\0\0\7\0" flags "\0\0\0\1\0\0\0\0\2\10" health
#define SERVING MESSAGE("\0", "\1")
#define TRAILERS(status) "\0\0\20\1\5\0\0\0\1\0\13grpc-status\2" status
#define BYTES(literal) (const uint8_t *) (literal), sizeof(literal) - 1

static GrpcCall *begin(GString *out, char *const *lines) {
        g_autoptr(GPtrArray) headers = g_ptr_array_new();
        GrpcCall *call;

        for (; lines && *lines; lines++)
                g_ptr_array_add(headers, *lines);
        g_assert_cmpint(grpc_call_new(&(GrpcRequest){ .authority = "XZXZ:1", .headers = headers }, &call),
                        ==, 0);
        grpc_call_write(call, out);
        return call;
}

static char *describe(const GrpcCall *call) {
        _cleanup_(reason_freep) Reason *reason = nullptr;

        if (grpc_call_state(call) != GRPC_CALL_ANSWERED)
                return grpc_call_problem(call);
        (void) grpc_answer_judge(grpc_call_answer(call), /* may_quote= */ true, &reason);
        return reason ? reason_to_phrase(reason) : g_strdup("up");
}

/* The server sends the bytes and closes the connection. The size of the pieces must not matter. */
static void expect(const uint8_t *bytes, size_t size, GrpcCallState state, const char *text) {
        for (size_t piece = 1; piece <= MAX(size, 1); piece++) {
                g_autoptr(GString) out = g_string_new(nullptr);
                _cleanup_(grpc_call_freep) GrpcCall *call = begin(out, nullptr);
                g_autofree char *described = nullptr;

                for (size_t at = 0; at < size; at += piece)
                        grpc_call_read(call, bytes + at, MIN(piece, size - at));
                grpc_call_write(call, out);
                grpc_call_note_closed(call);
                described = describe(call);
                g_assert_cmpstr(described, ==, text);
                g_assert_cmpint(grpc_call_state(call), ==, state);
        }
}

static void test_retired_connection(void) {
        expect(BYTES(SETTINGS HEAD SERVING TRAILERS("00")), GRPC_CALL_ANSWERED, "up");
        expect(BYTES(SETTINGS GOAWAY("\1", "\0") HEAD SERVING TRAILERS("00")), GRPC_CALL_ANSWERED, "up");
        expect(BYTES(SETTINGS HEAD SERVING TRAILERS("00") RESET("\0") GOAWAY("\1", "\2")),
                        GRPC_CALL_ANSWERED, "up");
        expect(BYTES(SETTINGS GOAWAY("\1", "\0") HEAD MESSAGE("\0", "\2") TRAILERS("00")),
                        GRPC_CALL_ANSWERED, "the server reports NOT_SERVING");
        expect(BYTES(SETTINGS GOAWAY("\1", "\0") HEAD SERVING TRAILERS("14")), GRPC_CALL_ANSWERED,
                        "gRPC status 14 UNAVAILABLE");
        expect(BYTES(SETTINGS GOAWAY("\1", "\0") HEAD MESSAGE("\1", "\1")), GRPC_CALL_ANSWERED,
                        "the gRPC answer has no status");
        expect(BYTES(SETTINGS GOAWAY("\1", "\0") HEAD SERVING), GRPC_CALL_BROKEN,
                        "connection closed before the end of the answer");
        expect(BYTES(SETTINGS GOAWAY("\0", "\0")), GRPC_CALL_REFUSED,
                        "the server refused the request without processing it");
        expect(BYTES(SETTINGS RESET("\7")), GRPC_CALL_REFUSED,
                        "the server refused the request without processing it");
}

static void test_failures(void) {
        expect(BYTES(SETTINGS ERROR_PAGE("502") RESET("\0")), GRPC_CALL_ANSWERED,
                        "the answer is not gRPC: status 502");
        expect(BYTES(SETTINGS RESET("\2")), GRPC_CALL_BROKEN,
                        "the call was reset before the end of the answer (INTERNAL_ERROR)");
        expect(BYTES(SETTINGS GOAWAY("\0", "\13")), GRPC_CALL_BROKEN,
                        "the server ended the connection with the HTTP/2 error ENHANCE_YOUR_CALM");
        expect(BYTES(SETTINGS "\0\0\1\6\0\0\0\0\0x"), GRPC_CALL_BROKEN,
                        "the server broke the HTTP/2 protocol");
        expect(BYTES(""), GRPC_CALL_BROKEN, "connection closed without a response");
        expect(BYTES(SETTINGS), GRPC_CALL_BROKEN, "connection closed without a response");
        expect(BYTES("SSH-2.0-OpenSSH\r\n"), GRPC_CALL_BROKEN, "the server does not answer with HTTP/2");
        expect(BYTES("HTTP/1.1 503 Service Unavailable\r\n"), GRPC_CALL_ANSWERED,
                        "the server answers with HTTP/1, but gRPC needs HTTP/2: status 503");
}

static void test_tls_alert(void) {
        g_autoptr(GString) out = g_string_new(nullptr);
        _cleanup_(grpc_call_freep) GrpcCall *call = begin(out, nullptr);

        g_assert_false(grpc_call_meets_tls(call));
        grpc_call_read(call, BYTES("\x15\3\3\0\2\2\12"));
        g_assert_true(grpc_call_meets_tls(call));
}

static void test_limit(void) {
        g_autoptr(GString) out = g_string_new(nullptr);
        _cleanup_(grpc_call_freep) GrpcCall *call = begin(out, nullptr);
        g_autofree char *described = nullptr;
        size_t n = sizeof SETTINGS - 1;

        grpc_call_read(call, BYTES(SETTINGS));
        for (; n <= GRPC_INPUT_MAX_BYTES; n += sizeof PING - 1) {
                g_assert_cmpint(grpc_call_state(call), ==, GRPC_CALL_OPEN);
                grpc_call_read(call, BYTES(PING));
                grpc_call_write(call, out);
        }
        described = describe(call);
        g_assert_cmpstr(described, ==, "the gRPC answer is larger than quptime reads");
}

static bool contains(const GString *out, const char *text) {
        return memmem(out->str, out->len, text, strlen(text));
}

/* The Huffman code of HPACK has 8 bits for X and Z, so these letters travel as they are. */
static void test_headers(void) {
        g_autoptr(GString) out = g_string_new(nullptr);
        _cleanup_(grpc_call_freep) GrpcCall *call =
                        begin(out, (char *[]){ "Host: ZZZZ", "Connection: XXXX", "X-A:  XZZX ", nullptr });

        g_assert_true(contains(out, "\4ZZZZ") && contains(out, "\4XZZX"));
        g_assert_false(contains(out, "XZXZ") || contains(out, "XXXX"));
}

static void test_who_gets_secrets(void) {
        static const char *const name = "orders.example.com", *const public = "203.0.113.7";
        Check check = { .type = CHECK_GRPC, .target = "orders.example.com:1" };

        g_assert_false(grpc_withholds_secrets(&check, name, public));
        check.secret_headers = "X-Key: hush";
        g_assert_true(grpc_withholds_secrets(&check, name, public));
        check.secret_headers = nullptr;
        check.bearer = "hush";
        g_assert_true(grpc_withholds_secrets(&check, name, "2001:db8::7"));
        g_assert_true(grpc_withholds_secrets(&check, "orders.internal", public));
        g_assert_false(grpc_withholds_secrets(&check, name, "10.0.0.5"));
        g_assert_false(grpc_withholds_secrets(&check, name, "fe80::1%eth0"));

        check.proxy = "http://proxy:3128";
        g_assert_true(grpc_withholds_secrets(&check, name, "10.0.0.1"));
        g_assert_true(grpc_withholds_secrets(&check, "10.0.0.5", public));
        g_assert_false(grpc_withholds_secrets(&check, "orders.internal", "10.0.0.1"));

        check.insecure = true;
        g_assert_false(grpc_withholds_secrets(&check, name, public));
        check.insecure = false;
        check.tls = true;
        g_assert_false(grpc_withholds_secrets(&check, name, public));
}

static bool may_need_secrets(const uint8_t *bytes, size_t size) {
        g_autoptr(GString) out = g_string_new(nullptr);
        _cleanup_(grpc_call_freep) GrpcCall *call = begin(out, nullptr);

        grpc_call_read(call, bytes, size);
        g_assert_cmpint(grpc_call_state(call), ==, GRPC_CALL_ANSWERED);
        return grpc_answer_may_need_secrets(grpc_call_answer(call));
}

static void test_answers_without_secrets(void) {
        g_assert_true(may_need_secrets(BYTES(SETTINGS HEAD TRAILERS("16"))));
        g_assert_true(may_need_secrets(BYTES(SETTINGS HEAD TRAILERS("12"))));
        g_assert_true(may_need_secrets(BYTES(SETTINGS ERROR_PAGE("401"))));
        g_assert_false(may_need_secrets(BYTES(SETTINGS HEAD TRAILERS("14"))));
        g_assert_false(may_need_secrets(BYTES(SETTINGS ERROR_PAGE("502"))));
        g_assert_false(may_need_secrets(BYTES(SETTINGS HEAD MESSAGE("\0", "\2") TRAILERS("00"))));
        g_assert_false(may_need_secrets(BYTES("HTTP/1.1 400")));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/probes/grpc-call/retired-connection", test_retired_connection);
        g_test_add_func("/probes/grpc-call/failures", test_failures);
        g_test_add_func("/probes/grpc-call/tls-alert", test_tls_alert);
        g_test_add_func("/probes/grpc-call/limit", test_limit);
        g_test_add_func("/probes/grpc-call/headers", test_headers);
        g_test_add_func("/probes/grpc-call/who-gets-secrets", test_who_gets_secrets);
        g_test_add_func("/probes/grpc-call/answers-without-secrets", test_answers_without_secrets);
        return g_test_run();
}
