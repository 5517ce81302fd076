/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/tls-stream.h"

#include <errno.h>
#include <stdbool.h>
#include <sys/socket.h>

/* Then other clients are served. Tiny or empty records cost time, but hardly count as bytes of a request. */
#define READS_PER_TURN 64

G_DECLARE_FINAL_TYPE(TlsInput, tls_input, QUPTIME, TLS_INPUT, GInputStream)
G_DECLARE_FINAL_TYPE(TlsOutput, tls_output, QUPTIME, TLS_OUTPUT, GOutputStream)

/* The two directions share it. */
typedef struct Session {
        GSocket *socket;
        TlsKey *key;
        gnutls_session_t tls;
        bool is_established;
        size_t n_handshake_bytes;
        unsigned n_reads; /* since the last pause */
} Session;

struct _TlsInput {
        GInputStream parent;
        Session *session;
};

struct _TlsOutput {
        GOutputStream parent;
        Session *session;
};

/* ---- the session ---- */

static void session_done(void *p) {
        Session *session = p;

        g_clear_pointer(&session->tls, gnutls_deinit);
        (void) tls_key_unref(session->key);
        g_object_unref(session->socket);
}

static void session_unref(void *session) {
        g_rc_box_release_full(session, session_done);
}

/* The socket may have been closed, so its descriptor is read each time. */
static ssize_t pull(gnutls_transport_ptr_t p, void *buffer, size_t size) {
        Session *session = p;
        ssize_t n;

        if (++session->n_reads > READS_PER_TURN) {
                session->n_reads = 0;
                errno = EAGAIN;
                return -1;
        }
        n = recv(g_socket_get_fd(session->socket), buffer, size, MSG_DONTWAIT);
        if (n > 0 && !session->is_established)
                session->n_handshake_bytes += (size_t) n;
        if (session->n_handshake_bytes > TLS_HANDSHAKE_MAX_BYTES) {
                errno = ENOBUFS;
                return -1;
        }
        return n;
}

static ssize_t push(gnutls_transport_ptr_t p, const giovec_t *parts, int n_parts) {
        const Session *session = p;
        const struct msghdr message = { .msg_iov = (struct iovec *) parts, .msg_iovlen = (size_t) n_parts };

        return sendmsg(g_socket_get_fd(session->socket), &message, MSG_DONTWAIT | MSG_NOSIGNAL);
}

static int session_start(Session *session) {
        gnutls_session_t tls;
        const int r = gnutls_init(&tls, GNUTLS_SERVER | GNUTLS_NONBLOCK | GNUTLS_NO_TICKETS);

        if (r < 0)
                return r;
        session->tls = tls;
        gnutls_transport_set_ptr(tls, session);
        gnutls_transport_set_pull_function(tls, pull);
        gnutls_transport_set_vec_push_function(tls, push);
        gnutls_handshake_set_timeout(tls, /* ms= */ 0); /* the request has a deadline */
        return tls_key_apply(session->key, tls);
}

/* All other errors end the connection, also a warning or the wish to negotiate again. */
static bool must_wait(ssize_t result) {
        return result == GNUTLS_E_AGAIN || result == GNUTLS_E_INTERRUPTED;
}

static gssize convert_result(ssize_t result, GError **error) {
        if (result >= 0)
                return result;
        g_set_error_literal(error, G_IO_ERROR,
                        must_wait(result) ? G_IO_ERROR_WOULD_BLOCK : G_IO_ERROR_FAILED,
                        gnutls_strerror((int) result));
        return -1;
}

/* ---- input ---- */

static gssize read_nonblocking(GPollableInputStream *stream, void *buffer, gsize size, GError **error) {
        const Session *session = QUPTIME_TLS_INPUT(stream)->session;

        return convert_result(gnutls_record_recv(session->tls, buffer, size), error);
}

static bool has_decrypted_bytes(const Session *session) {
        return gnutls_record_check_pending(session->tls) > 0;
}

static gboolean is_readable(GPollableInputStream *stream) {
        const Session *session = QUPTIME_TLS_INPUT(stream)->session;

        return has_decrypted_bytes(session) || g_socket_condition_check(session->socket, G_IO_IN) != 0;
}

static GSource *create_input_source(GPollableInputStream *stream, GCancellable *cancellable) {
        const Session *session = QUPTIME_TLS_INPUT(stream)->session;
        g_autoptr(GSource) child = NULL;

        if (has_decrypted_bytes(session))
                child = g_timeout_source_new(0);
        else
                child = g_socket_create_source(session->socket, G_IO_IN, /* cancellable= */ NULL);
        return g_pollable_source_new_full(stream, child, cancellable);
}

static void pollable_input_init(GPollableInputStreamInterface *interface) {
        interface->read_nonblocking = read_nonblocking;
        interface->is_readable = is_readable;
        interface->create_source = create_input_source;
}

G_DEFINE_TYPE_WITH_CODE(TlsInput, tls_input, G_TYPE_INPUT_STREAM,
                G_IMPLEMENT_INTERFACE(G_TYPE_POLLABLE_INPUT_STREAM, pollable_input_init))

static void tls_input_class_init(TlsInputClass *class) {
}

static void tls_input_init(TlsInput *stream) {
}

/* ---- output ---- */

static gssize write_nonblocking(
                GPollableOutputStream *stream, const void *buffer, gsize size, GError **error) {
        const Session *session = QUPTIME_TLS_OUTPUT(stream)->session;

        return convert_result(gnutls_record_send(session->tls, buffer, size), error);
}

static gboolean is_writable(GPollableOutputStream *stream) {
        return g_socket_condition_check(QUPTIME_TLS_OUTPUT(stream)->session->socket, G_IO_OUT) != 0;
}

static GSource *create_output_source(GPollableOutputStream *stream, GCancellable *cancellable) {
        const Session *session = QUPTIME_TLS_OUTPUT(stream)->session;
        g_autoptr(GSource) child =
                        g_socket_create_source(session->socket, G_IO_OUT, /* cancellable= */ NULL);

        return g_pollable_source_new_full(stream, child, cancellable);
}

static gboolean close_output(GOutputStream *stream, GCancellable *cancellable, GError **error) {
        const Session *session = QUPTIME_TLS_OUTPUT(stream)->session;

        if (session->is_established)
                (void) gnutls_bye(session->tls, GNUTLS_SHUT_WR);
        return TRUE;
}

static void pollable_output_init(GPollableOutputStreamInterface *interface) {
        interface->write_nonblocking = write_nonblocking;
        interface->is_writable = is_writable;
        interface->create_source = create_output_source;
}

G_DEFINE_TYPE_WITH_CODE(TlsOutput, tls_output, G_TYPE_OUTPUT_STREAM,
                G_IMPLEMENT_INTERFACE(G_TYPE_POLLABLE_OUTPUT_STREAM, pollable_output_init))

static void tls_output_class_init(TlsOutputClass *class) {
        G_OUTPUT_STREAM_CLASS(class)->close_fn = close_output;
}

static void tls_output_init(TlsOutput *stream) {
}

/* ---- both ---- */

GIOStream *tls_stream_new(GSocket *socket, TlsKey *key) {
        g_autoptr(TlsInput) input = g_object_new(tls_input_get_type(), NULL);
        g_autoptr(TlsOutput) output = g_object_new(tls_output_get_type(), NULL);
        Session *session = g_rc_box_new(Session);

        *session = (Session){ .socket = g_object_ref(socket), .key = tls_key_ref(key) };
        input->session = session;
        output->session = g_rc_box_acquire(session);
        g_object_set_data_full(G_OBJECT(input), "session", session, session_unref);
        g_object_set_data_full(G_OBJECT(output), "session", session, session_unref);
        if (session_start(session) < 0)
                return NULL;
        return g_simple_io_stream_new(G_INPUT_STREAM(input), G_OUTPUT_STREAM(output));
}

TlsProgress tls_stream_handshake(GIOStream *stream) {
        Session *session = QUPTIME_TLS_INPUT(g_io_stream_get_input_stream(stream))->session;
        const int r = gnutls_handshake(session->tls);

        if (must_wait(r))
                return gnutls_record_get_direction(session->tls) ? TLS_WANTS_OUTPUT : TLS_WANTS_INPUT;
        if (r < 0)
                return TLS_FAILED;
        session->is_established = true;
        return TLS_ESTABLISHED;
}
