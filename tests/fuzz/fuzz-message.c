/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Every message of the wire: an envelope, and its params or result by the table that its method names. What
 * is decoded comes back from its own bytes as the same object; what is refused is refused with a sentence
 * and leaves nothing behind. */
#include "../message-types.h"
#include "base/limits.h"
#include "promise.h"

static const MessageType messages[] = { ALL_MESSAGE_TYPES,
        /* These are also decoded from files. */
        { "entry", &history_entry_type }, { "watched.json", &history_standing_type } };

/* of the decoder: places and numbers, nothing of what came in but names of fields */
#define SENTENCE_MAX 1024

static void *decode(const ObjectType *type, const char *bytes, size_t size) {
        char *error = NULL;
        void *object = NULL;
        int r = codec_decode(type, bytes, size, &object, &error);

        PROMISE((r < 0) == (error != NULL) && (r < 0) == (object == NULL));
        if (r < 0)
                promise_sentence(error, SENTENCE_MAX);
        g_free(error);
        return object;
}

/* decodes, and back */
static void try(const ObjectType *type, const char *bytes, size_t size) {
        g_autofree char *text = NULL, *again = NULL;
        void *object = decode(type, bytes, size), *copy, *back;

        if (!object)
                return;
        text = codec_encode_text(type, object);
        back = decode(type, text, strlen(text));
        PROMISE(back && object_equal(type, object, back));
        copy = object_copy(type, back);
        again = codec_encode_text(type, copy);
        PROMISE(strcmp(text, again) == 0);
        (void) object_free(type, object);
        (void) object_free(type, back);
        (void) object_free(type, copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        const char *bytes = (const char *) data;
        _cleanup_(envelope_freep) Envelope *envelope = NULL;

        try(&envelope_type, bytes, size);
        envelope = decode(&envelope_type, bytes, size);
        if (!envelope)
                return 0;
        for (size_t i = 0; i < G_N_ELEMENTS(messages); i++) {
                if (g_strcmp0(envelope->method, messages[i].method) == 0 && envelope->params)
                        try(messages[i].type, envelope->params, strlen(envelope->params));
                if (envelope->result) /* it names no method */
                        try(messages[i].type, envelope->result, strlen(envelope->result));
        }
        return 0;
}
