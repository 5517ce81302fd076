/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The cluster's key for beats over TLS. All nodes use it, so one pin also fits the nodes that join later.
 * It is on the curve P-256, because curl 7.52 fails with Ed25519.
 *
 * Its text is the Base64 of its three numbers and a checksum. So the pin needs no TLS library, and a slip
 * in an editor cannot pass for another key. */

#include "model/field.h"

#define BEAT_KEY_NUMBER_BYTES 32
#define BEAT_KEY_TEXT_MAX_BYTES 256

/* A RECORD_BEAT_KEY, and the body of the changes that set it. */
typedef struct BeatKey {
        char *beat_key;
} BeatKey;
DECLARE_OBJECT(BeatKey, beat_key);

/* Each is big-endian. */
typedef struct BeatKeyNumbers {
        uint8_t x[BEAT_KEY_NUMBER_BYTES];
        uint8_t y[BEAT_KEY_NUMBER_BYTES];
        uint8_t secret[BEAT_KEY_NUMBER_BYTES];
} BeatKeyNumbers;
void beat_key_numbers_done(BeatKeyNumbers *numbers); /* overwrites them */

char *beat_key_encode(const BeatKeyNumbers *numbers); /* free it with secret_free() */
/* -EINVAL: the text is no key. Both arguments may be NULL. */
int beat_key_decode(const char *text, BeatKeyNumbers *ret);
/* "sha256//…", as curl's --pinnedpubkey takes it. NULL: the text is no key. The caller frees it. */
char *beat_key_pin(const char *text);
