/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state of decode.c, its error messages, and the values that contain no objects. Private to wire/
 * and former/. */

#include "wire/codec.h"
#include "wire/scan.h"

/* The path to the current value. It lives on the stack and is formatted only for an error. */
typedef struct Place {
        const struct Place *parent;
        const char *name; /* NULL: an element of a list */
        size_t index;
        unsigned number; /* of an unknown key in its mapping, from 1; shown instead of the name */
} Place;

typedef struct Decoder {
        unsigned flags; /* CodecFlags */
        Scan scan;
        char *text;             /* the error message */
        Diagnostic *diagnostic; /* the same, in parts */
} Decoder;

static inline bool is_for_users(const Decoder *decoder) {
        return decoder->flags & CODEC_PEOPLE;
}

/* by the daemon, to a client */
static inline bool is_shown(const Decoder *decoder) {
        return (decoder->flags & CODEC_SHOWN) == CODEC_SHOWN;
}

/* These set decoder->text and decoder->diagnostic, and return -EBADMSG. */
int decoder_fail(Decoder *decoder, const Place *place, const char *format, ...) G_GNUC_PRINTF(3, 4);
int decoder_fail_syntax(Decoder *decoder, const Place *place);
int decoder_fail_type(Decoder *decoder, const Place *place, const char *wanted);

size_t decoder_limit(const Decoder *decoder, const Field *field);
int decoder_read_value(Decoder *decoder, const Field *field, const Place *place, void *object);
