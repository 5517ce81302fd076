/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the decoders of probes/dialogue.h promise for any reply. */

#include "probes/dialogue.h"
#include "promise.h"

static inline void promise_dialogue(
                const Dialogue *dialogue, const DialogueRequest *request, const uint8_t *data, size_t size) {
        DialogueReply reply, earlier;

        if (!dialogue->read(request, data, size, &reply)) {
                PROMISE(size == 0 || !dialogue->read(request, data, size - 1, &earlier));
                return;
        }
        PROMISE(size > 0 && reply.answer < _DATABASE_ANSWER_MAX);
        PROMISE(!reply.words ||
                        (reply.words >= (const char *) data &&
                                        reply.words + reply.words_size <= (const char *) data + size));

        /* It does not matter in which pieces the reply comes. */
        for (size_t n = size - 1; n > 0; n /= 2)
                if (dialogue->read(request, data, n, &earlier))
                        PROMISE(earlier.answer == reply.answer && earlier.cause == reply.cause);
}
