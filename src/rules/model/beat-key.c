/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/beat-key.h"

#include <errno.h>
#include <string.h>

#include "base/secret.h"

#define SHA256_BYTES 32
#define CHECKSUM_BYTES 3
#define STORED_BYTES (sizeof(BeatKeyNumbers) + CHECKSUM_BYTES)

static const Field beat_key_fields[] = {
        FIELD(BeatKey, beat_key, FIELD_STRING, .max = BEAT_KEY_TEXT_MAX_BYTES, .flags = FIELD_SECRET),
};
const ObjectType beat_key_type = OBJECT_TYPE(BeatKey, "beat-key", beat_key_fields);

void beat_key_numbers_done(BeatKeyNumbers *numbers) {
        explicit_bzero(numbers, sizeof *numbers);
}

char *beat_key_encode(const BeatKeyNumbers *numbers) {
        g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
        uint8_t bytes[sizeof *numbers + SHA256_BYTES];
        gsize size = SHA256_BYTES;
        char *text;

        memcpy(bytes, numbers, sizeof *numbers);
        g_checksum_update(sum, bytes, sizeof *numbers);
        g_checksum_get_digest(sum, bytes + sizeof *numbers, &size);
        text = g_base64_encode(bytes, STORED_BYTES);
        explicit_bzero(bytes, sizeof bytes);
        return text;
}

int beat_key_decode(const char *text, BeatKeyNumbers *ret) {
        _cleanup_(beat_key_numbers_done) BeatKeyNumbers numbers = {};
        _cleanup_(secret_freep) char *expected = NULL;
        gsize size = 0;
        g_autofree uint8_t *bytes = g_base64_decode(text ?: "", &size);

        if (size != STORED_BYTES)
                return -EINVAL;
        memcpy(&numbers, bytes, sizeof numbers);
        explicit_bzero(bytes, size);

        expected = beat_key_encode(&numbers);
        if (g_strcmp0(text, expected) != 0)
                return -EINVAL;
        if (ret)
                *ret = numbers;
        return 0;
}

char *beat_key_pin(const char *text) {
        /* The SubjectPublicKeyInfo of RFC 5480 in DER, up to the two numbers of an uncompressed point. */
        static const uint8_t head[] = { 0x30, 0x59, 0x30, 0x13, 0x06, 0x07, 0x2a, 0x86, 0x48, 0xce, 0x3d,
                0x02, 0x01, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07, 0x03, 0x42, 0x00,
                0x04 };
        _cleanup_(beat_key_numbers_done) BeatKeyNumbers numbers = {};
        g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
        g_autofree char *encoded = NULL;
        uint8_t digest[SHA256_BYTES];
        gsize size = sizeof digest;

        if (beat_key_decode(text, &numbers) < 0)
                return NULL;
        g_checksum_update(sum, head, sizeof head);
        g_checksum_update(sum, numbers.x, sizeof numbers.x);
        g_checksum_update(sum, numbers.y, sizeof numbers.y);
        g_checksum_get_digest(sum, digest, &size);
        encoded = g_base64_encode(digest, size);
        return g_strconcat("sha256//", encoded, NULL);
}
