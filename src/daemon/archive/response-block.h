/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The response times of neighboring subjects in one hour or day, as one row stores them. A row for each
 * check would take twice the space.
 *
 * Each subject has its count and, unless that is 0, sum, minimum and maximum. The numbers are unsigned
 * LEB128. */

#include "api/history.h"

#define RESPONSE_BLOCK_SUBJECTS 32

typedef struct ResponseBlock {
        ResponseTime of[RESPONSE_BLOCK_SUBJECTS]; /* without their start */
} ResponseBlock;

GByteArray *response_block_encode(const ResponseBlock *block);                    /* the caller unrefs it */
int response_block_decode(const uint8_t *bytes, size_t size, ResponseBlock *ret); /* -EBADMSG */
