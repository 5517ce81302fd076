/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A key press. */

#include <stdbool.h>

#include <glib.h>

typedef enum KeyKind {
        TYPED_NOTHING, /* an unknown key */
        TYPED_CHARACTER,
        TYPED_CONTROL, /* Ctrl and a letter; character is lower case */
        TYPED_UP,
        TYPED_DOWN,
        TYPED_LEFT,
        TYPED_RIGHT,
        TYPED_PAGE_UP,
        TYPED_PAGE_DOWN,
        TYPED_HOME,
        TYPED_END,
        TYPED_TAB,
        TYPED_BACKTAB,
        TYPED_ENTER,
        TYPED_ESCAPE,
        TYPED_BACKSPACE,
        TYPED_DELETE,
        TYPED_INSERT
} KeyKind;

typedef struct Key {
        KeyKind kind;
        gunichar character; /* of TYPED_CHARACTER and TYPED_CONTROL */
        bool pasted;        /* a literal TYPED_CHARACTER, even a line break or tab; never a command */
} Key;
