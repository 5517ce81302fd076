/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Redis' reply to PING, and to AUTH and PING. */
#include "dialogue.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        promise_dialogue(&redis_dialogue, &(DialogueRequest){}, data, size);
        promise_dialogue(&redis_dialogue, &(DialogueRequest){ .password = "secret" }, data, size);
        return 0;
}
