/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "wire/frame.h"

/* The bytes of one message as frames. */
static inline GBytes *frame_encode(const void *body, size_t size) {
        GByteArray *out = g_byte_array_new();
        FrameQueue queue;

        frame_queue_init(&queue);
        frame_queue_push(&queue, g_bytes_new(body, size), /* urgent= */ false);
        while (!frame_queue_is_empty(&queue))
                frame_queue_pull(&queue, out, G_MAXSIZE);
        frame_queue_done(&queue);
        return g_byte_array_free_to_bytes(out);
}
