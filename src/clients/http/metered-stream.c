/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/metered-stream.h"

#define TURN_BYTES (64 * 1024) /* then other clients are served */

G_DECLARE_FINAL_TYPE(MeteredStream, metered_stream, QUPTIME, METERED_STREAM, GFilterInputStream)

struct _MeteredStream {
        GFilterInputStream parent;
        meter_t meter;
        void *userdata;
        size_t n_in_turn;
};

static GPollableInputStream *base_of(GPollableInputStream *stream) {
        return G_POLLABLE_INPUT_STREAM(g_filter_input_stream_get_base_stream(G_FILTER_INPUT_STREAM(stream)));
}

static gssize read_nonblocking(GPollableInputStream *stream, void *buffer, gsize size, GError **error) {
        MeteredStream *metered = QUPTIME_METERED_STREAM(stream);
        gssize n;

        if (metered->n_in_turn >= TURN_BYTES) {
                metered->n_in_turn = 0;
                g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_WOULD_BLOCK, "The turn is over");
                return -1;
        }
        n = g_pollable_input_stream_read_nonblocking(
                        base_of(stream), buffer, size, /* cancellable= */ NULL, error);
        if (n < 0)
                return n;
        if (n == 0 || !metered->meter(metered->userdata, buffer, (size_t) n)) {
                g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_FAILED, "The request is incomplete");
                return -1;
        }
        metered->n_in_turn += (size_t) n;
        return n;
}

static gboolean is_readable(GPollableInputStream *stream) {
        return g_pollable_input_stream_is_readable(base_of(stream));
}

static GSource *create_source(GPollableInputStream *stream, GCancellable *cancellable) {
        g_autoptr(GSource) child =
                        g_pollable_input_stream_create_source(base_of(stream), /* cancellable= */ NULL);

        return g_pollable_source_new_full(stream, child, cancellable);
}

static void pollable_init(GPollableInputStreamInterface *interface) {
        interface->read_nonblocking = read_nonblocking;
        interface->is_readable = is_readable;
        interface->create_source = create_source;
}

G_DEFINE_TYPE_WITH_CODE(MeteredStream, metered_stream, G_TYPE_FILTER_INPUT_STREAM,
                G_IMPLEMENT_INTERFACE(G_TYPE_POLLABLE_INPUT_STREAM, pollable_init))

static void metered_stream_class_init(MeteredStreamClass *class) {
}

static void metered_stream_init(MeteredStream *stream) {
}

GInputStream *metered_stream_new(GInputStream *base, meter_t meter, void *userdata) {
        MeteredStream *stream = g_object_new(metered_stream_get_type(), "base-stream", base, NULL);

        stream->meter = meter;
        stream->userdata = userdata;
        return G_INPUT_STREAM(stream);
}
