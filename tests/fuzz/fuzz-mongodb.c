/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* MongoDB's reply to isMaster. */
#include "dialogue.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        promise_dialogue(&mongodb_dialogue, &(DialogueRequest){}, data, size);
        return 0;
}
