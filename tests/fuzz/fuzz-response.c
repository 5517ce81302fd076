/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A row of response times from a damaged history.db. */
#include <errno.h>

#include "archive/response-block.h"
#include "promise.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autoptr(GByteArray) bytes = NULL;
        ResponseBlock block, again;
        const int r = response_block_decode(data, size, &block);

        PROMISE(r == 0 || r == -EBADMSG);
        if (r < 0)
                return 0;
        bytes = response_block_encode(&block);
        PROMISE(bytes->len <= size && response_block_decode(bytes->data, bytes->len, &again) == 0);
        for (size_t i = 0; i < RESPONSE_BLOCK_SUBJECTS; i++)
                PROMISE(response_time_equal(&block.of[i], &again.of[i]));
        return 0;
}
