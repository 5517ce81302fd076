/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A broker's reply to CONNECT. */
#include "dialogue.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        promise_dialogue(&mqtt_dialogue, &(DialogueRequest){}, data, size);
        return 0;
}
