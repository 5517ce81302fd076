/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/grpc-call.h"

#include <assert.h>
#include <errno.h>
#include <nghttp2/nghttp2.h>
#include <string.h>

#include "base/secret.h"

struct GrpcCall {
        nghttp2_session *session;
        int32_t stream_id;
        GBytes *message;
        size_t n_message_sent;

        GrpcAnswer answer;
        size_t n_read;
        char opening[sizeof "HTTP/1.1 400"]; /* the server's first bytes, and a NUL */
        bool has_settings, has_whole_answer;
        bool is_stream_closed, is_connection_closed, is_invalid;
        uint32_t stream_error, connection_error;
};

/* ---- what nghttp2 reports ---- */

static bool note_line(GrpcCall *call, const char *line) {
        return grpc_answer_line(&call->answer, line, strlen(line));
}

/* nghttp2 has verified that neither text has a NUL or a line break. */
static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                size_t name_size, const uint8_t *value, size_t value_size, uint8_t flags, void *userdata) {
        const bool is_status = g_str_equal((const char *) name, ":status");
        g_autofree char *line = is_status ? g_strdup_printf("HTTP/2 %s\r\n", value)
                                          : g_strdup_printf("%s: %s\r\n", name, value);

        return note_line(userdata, line) ? 0 : NGHTTP2_ERR_CALLBACK_FAILURE;
}

/* Without this function, a header that only ends with a blank would reset the stream. */
static int on_invalid_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                size_t name_size, const uint8_t *value, size_t value_size, uint8_t flags, void *userdata) {
        return 0;
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t stream_id, const uint8_t *bytes,
                size_t size, void *userdata) {
        GrpcCall *call = userdata;

        return grpc_answer_body(&call->answer, (const char *) bytes, size) ? 0
                                                                           : NGHTTP2_ERR_CALLBACK_FAILURE;
}

static int on_frame(nghttp2_session *session, const nghttp2_frame *frame, void *userdata) {
        GrpcCall *call = userdata;
        const uint8_t type = frame->hd.type;

        if (type == NGHTTP2_SETTINGS)
                call->has_settings = true;
        if (type == NGHTTP2_GOAWAY)
                call->connection_error = frame->goaway.error_code;
        if (type == NGHTTP2_HEADERS)
                (void) note_line(call, "\r\n");
        if ((type == NGHTTP2_HEADERS || type == NGHTTP2_DATA) && frame->hd.flags & NGHTTP2_FLAG_END_STREAM)
                call->has_whole_answer = true;
        return 0;
}

/* After a GOAWAY that excludes the stream, the error is NGHTTP2_REFUSED_STREAM too. */
static int on_stream_closed(nghttp2_session *session, int32_t stream_id, uint32_t error, void *userdata) {
        GrpcCall *call = userdata;

        if (stream_id == call->stream_id) {
                call->is_stream_closed = true;
                call->stream_error = error;
        }
        return 0;
}

static ssize_t on_message_wanted(nghttp2_session *session, int32_t stream_id, uint8_t *buffer, size_t room,
                uint32_t *flags, nghttp2_data_source *source, void *userdata) {
        GrpcCall *call = userdata;
        size_t size;
        const uint8_t *message = g_bytes_get_data(call->message, &size);
        const size_t n = MIN(room, size - call->n_message_sent);

        memcpy(buffer, message + call->n_message_sent, n);
        call->n_message_sent += n;
        if (call->n_message_sent == size)
                *flags |= NGHTTP2_DATA_FLAG_EOF;
        return (ssize_t) n;
}

/* ---- the request ---- */

static nghttp2_nv field_of(const char *name, const char *value) {
        return (nghttp2_nv){ (uint8_t *) name, (uint8_t *) value, strlen(name), strlen(value) };
}

static void line_free(void *line) {
        (void) secret_free(line);
}

/* RFC 9113 section 8.2.2 */
static bool is_only_for_http1(const char *name) {
        static const char *const names[] = { "connection", "keep-alive", "proxy-connection", "upgrade",
                nullptr };

        return g_strv_contains(names, name);
}

/* fields: begins with the authority, and borrows from the line, which is changed. */
static void add_header(GArray *fields, char *line) {
        char *value = strchr(line, ':');
        nghttp2_nv field;

        if (!value)
                return;
        *value++ = 0;
        for (char *p = line; *p; p++)
                *p = g_ascii_tolower(*p);
        field = field_of(line, g_strstrip(value));
        if (!*value || is_only_for_http1(line))
                return;
        if (g_str_equal(line, "host"))
                g_array_index(fields, nghttp2_nv, 0) = field_of(":authority", value);
        else
                g_array_append_val(fields, field);
}

static int submit_request(GrpcCall *call, const GrpcRequest *request) {
        const nghttp2_settings_entry no_push = { NGHTTP2_SETTINGS_ENABLE_PUSH, 0 };
        const nghttp2_nv first[] = {
                field_of(":authority", request->authority),
                field_of(":method", "POST"),
                field_of(":scheme", request->is_encrypted ? "https" : "http"),
                field_of(":path", GRPC_HEALTH_PATH),
        };
        g_autoptr(GArray) fields = g_array_new(FALSE, FALSE, sizeof(nghttp2_nv));
        g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(line_free);

        g_array_append_vals(fields, first, G_N_ELEMENTS(first));
        for (unsigned i = 0; i < request->headers->len; i++) {
                g_ptr_array_add(lines, g_strdup(request->headers->pdata[i]));
                add_header(fields, lines->pdata[i]);
        }
        if (nghttp2_submit_settings(call->session, NGHTTP2_FLAG_NONE, &no_push, 1) < 0)
                return -ENOMEM;
        call->stream_id = nghttp2_submit_request(call->session, /* pri_spec= */ nullptr,
                        &g_array_index(fields, nghttp2_nv, 0), fields->len,
                        &(nghttp2_data_provider){ .read_callback = on_message_wanted },
                        /* stream_user_data= */ nullptr);
        return call->stream_id < 0 ? -ENOMEM : 0;
}

/* ---- lifecycle ---- */

static int open_session(GrpcCall *call) {
        nghttp2_session_callbacks *callbacks;
        int r;

        if (nghttp2_session_callbacks_new(&callbacks) < 0)
                return -ENOMEM;
        nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
        nghttp2_session_callbacks_set_on_invalid_header_callback(callbacks, on_invalid_header);
        nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
        nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, on_frame);
        nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_stream_closed);
        r = nghttp2_session_client_new(&call->session, callbacks, call);
        nghttp2_session_callbacks_del(callbacks);
        return r < 0 ? -ENOMEM : 0;
}

int grpc_call_new(const GrpcRequest *request, GrpcCall **ret) {
        _cleanup_(grpc_call_freep) GrpcCall *call = g_new0(GrpcCall, 1);
        int r;

        assert(request->authority);
        assert(request->headers);

        call->message = grpc_health_request(request->service);
        r = open_session(call);
        if (r < 0)
                return r;

        r = submit_request(call, request);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(call);
        return 0;
}

GrpcCall *grpc_call_free(GrpcCall *call) {
        if (!call)
                return nullptr;

        nghttp2_session_del(call->session);
        g_bytes_unref(call->message);
        grpc_answer_done(&call->answer);
        g_free(call);
        return nullptr;
}

/* ---- steps ---- */

/* nghttp2 reports a fault of the server by ending the session, once it has written why. */
void grpc_call_write(GrpcCall *call, GString *out) {
        const uint8_t *bytes;
        ssize_t n;

        if (grpc_call_state(call) != GRPC_CALL_OPEN)
                return;
        while ((n = nghttp2_session_mem_send(call->session, &bytes)) > 0)
                g_string_append_len(out, (const char *) bytes, n);
        call->is_invalid = n < 0 || !nghttp2_session_want_read(call->session);
}

/* Its status tells a web server from a proxy without a backend. */
static void note_http1(GrpcCall *call) {
        g_autofree char *line = g_strconcat(call->opening, "\r\n", nullptr);

        (void) note_line(call, line);
        (void) note_line(call, "\r\n");
}

void grpc_call_read(GrpcCall *call, const uint8_t *bytes, size_t size) {
        const size_t opening_size = sizeof(call->opening) - 1;

        if (grpc_call_state(call) != GRPC_CALL_OPEN)
                return;
        if (call->n_read < opening_size)
                memcpy(call->opening + call->n_read, bytes, MIN(size, opening_size - call->n_read));
        call->n_read += size;
        if (call->n_read > GRPC_INPUT_MAX_BYTES)
                call->answer.is_too_large = true;
        else if (strlen(call->opening) == opening_size && g_str_has_prefix(call->opening, "HTTP/1."))
                note_http1(call);
        else if (nghttp2_session_mem_recv(call->session, bytes, size) < 0)
                call->is_invalid = true;
}

void grpc_call_note_closed(GrpcCall *call) {
        call->is_connection_closed = true;
}

/* ---- questions ---- */

/* What follows a whole answer changes nothing. A proxy resets the stream after its error page, and a server
 * may close the connection. */
GrpcCallState grpc_call_state(const GrpcCall *call) {
        if (call->has_whole_answer || grpc_answer_is_conclusive(&call->answer))
                return GRPC_CALL_ANSWERED;
        if (call->stream_error == NGHTTP2_REFUSED_STREAM && call->connection_error == NGHTTP2_NO_ERROR)
                return GRPC_CALL_REFUSED;
        if (call->is_stream_closed || call->is_connection_closed || call->is_invalid)
                return GRPC_CALL_BROKEN;
        return GRPC_CALL_OPEN;
}

const GrpcAnswer *grpc_call_answer(const GrpcCall *call) {
        return &call->answer;
}

bool grpc_call_has_heard(const GrpcCall *call) {
        return call->n_read > 0;
}

/* An alert, RFC 8446 section 5.1 */
bool grpc_call_meets_tls(const GrpcCall *call) {
        return g_str_has_prefix(call->opening, "\x15\3");
}

char *grpc_call_problem(const GrpcCall *call) {
        if (call->n_read > 0 && !call->has_settings)
                return g_strdup("the server does not answer with HTTP/2");
        if (call->connection_error != NGHTTP2_NO_ERROR)
                return g_strdup_printf("the server ended the connection with the HTTP/2 error %s",
                                nghttp2_http2_strerror(call->connection_error));
        if (call->stream_error == NGHTTP2_REFUSED_STREAM)
                return g_strdup("the server refused the request without processing it");
        if (call->is_stream_closed)
                return g_strdup_printf("the call was reset before the end of the answer (%s)",
                                nghttp2_http2_strerror(call->stream_error));
        if (call->is_invalid)
                return g_strdup("the server broke the HTTP/2 protocol");
        return g_strdup(call->answer.head.is_complete ? "connection closed before the end of the answer"
                                                      : "connection closed without a response");
}
