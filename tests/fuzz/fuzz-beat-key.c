/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The text of the key for beats (model/beat-key.h). Each key has one spelling, and only a key has a pin. */
#include "model/beat-key.h"
#include "promise.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autofree char *text = g_strndup((const char *) data, size), *pin = beat_key_pin(text),
                        *again = NULL;
        BeatKeyNumbers numbers;

        if (beat_key_decode(text, &numbers) < 0) {
                PROMISE(!pin);
                return 0;
        }
        again = beat_key_encode(&numbers);
        PROMISE(pin && g_strcmp0(text, again) == 0);
        return 0;
}
