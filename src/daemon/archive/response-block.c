/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/response-block.h"

#include <errno.h>

#define DIGIT_BITS 7
#define HAS_MORE 0x80U

static void append_number(GByteArray *bytes, uint64_t number) {
        do {
                const uint8_t digit = (uint8_t) (number % HAS_MORE | (number >= HAS_MORE ? HAS_MORE : 0));

                (void) g_byte_array_append(bytes, &digit, 1);
                number >>= DIGIT_BITS;
        } while (number > 0);
}

GByteArray *response_block_encode(const ResponseBlock *block) {
        GByteArray *bytes = g_byte_array_new();

        for (size_t i = 0; i < RESPONSE_BLOCK_SUBJECTS; i++) {
                const ResponseTime *time = &block->of[i];

                append_number(bytes, time->count);
                if (time->count == 0)
                        continue;
                append_number(bytes, time->sum);
                append_number(bytes, time->minimum);
                append_number(bytes, time->maximum);
        }
        return bytes;
}

typedef struct Input {
        const uint8_t *bytes;
        size_t size;
        size_t position;
} Input;

static bool read_number(Input *input, uint64_t *ret) {
        uint64_t number = 0;

        for (unsigned shift = 0; shift < 64 && input->position < input->size; shift += DIGIT_BITS) {
                const uint8_t digit = input->bytes[input->position++];

                number |= (uint64_t) (digit % HAS_MORE) << shift;
                if (digit < HAS_MORE) {
                        *ret = number;
                        return true;
                }
        }
        return false;
}

static bool read_time(Input *input, ResponseTime *time) {
        if (!read_number(input, &time->count))
                return false;
        return time->count == 0 || (read_number(input, &time->sum) && read_number(input, &time->minimum) &&
                                                   read_number(input, &time->maximum));
}

int response_block_decode(const uint8_t *bytes, size_t size, ResponseBlock *ret) {
        Input input = { .bytes = bytes, .size = size };
        ResponseBlock block = {};

        for (size_t i = 0; i < RESPONSE_BLOCK_SUBJECTS; i++)
                if (!read_time(&input, &block.of[i]))
                        return -EBADMSG;
        if (input.position != size)
                return -EBADMSG;
        *ret = block;
        return 0;
}
