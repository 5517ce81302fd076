/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The strict JSON scanner (RFC 8259). json_guard() and the decoder share it, so both accept the same input.
 * It allocates only to detect duplicate keys. Functions return 0, or -EBADMSG with scan->error and the
 * position in scan->p. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SCAN_FOREIGN_DEPTH_MAX 256

/* The raw bytes between the quotes. */
typedef struct ScanText {
        const char *text;
        size_t size;
        bool escaped; /* holds at least one backslash */
} ScanText;

typedef struct Scan {
        const char *start;
        const char *p;
        const char *end;
        unsigned depth;
        bool is_foreign; /* see scan_init_foreign() */
        const char *error;
        ScanText *names; /* of the members of all objects that are open; escaped ones are owned copies */
        size_t n_names;
        size_t n_names_allocated;
} Scan;

/* Checks that all of it is UTF-8 without NUL. The bytes are borrowed. */
int scan_init(Scan *scan, const char *bytes, size_t size);
/* For the JSON of other programs: accepts all that RFC 8259 allows, up to SCAN_FOREIGN_DEPTH_MAX levels.
 * That includes duplicate keys and numbers of any size, so do not use scan_integer(). */
int scan_init_foreign(Scan *scan, const char *bytes, size_t size);
void scan_done(Scan *scan);

/* values; each skips white space before it */
char scan_peek(Scan *scan); /* the next byte that is not white space, 0 at the end */
int scan_string(Scan *scan, ScanText *ret);
int scan_integer(Scan *scan, int64_t *ret); /* -EBADMSG also for a fraction or exponent */
int scan_literal(Scan *scan, const char *literal);
int scan_skip(Scan *scan); /* one whole value of any kind */
int scan_end(Scan *scan);  /* nothing but white space follows */

/* To iterate, call scan_enter(), then scan_next() while it returns 1. In an object, scan_name() consumes the
 * key and the colon. scan_next() returns 0 after it has consumed the closing bracket. */
int scan_enter(Scan *scan, char bracket);
int scan_next(Scan *scan, char closing, bool *first);
int scan_name(Scan *scan, ScanText *ret);

/* Detects duplicate keys: remember each key, then call scan_forget() at the end of the object. mark is
 * n_names from before the first key. */
void scan_remember(Scan *scan, const ScanText *name);
int scan_forget(Scan *scan, size_t mark);

/* The string's value, with U+FFFD for a NUL or a lone surrogate. The caller frees it. ret_size may be
 * NULL. */
char *scan_text_value(const ScanText *text, size_t *ret_size);
