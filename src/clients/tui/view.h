/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A dialog that shows lines and scrolls; Escape, Enter or q closes it. */

#include "display/styled-text.h"
#include "tui/dialogs.h"

typedef struct ViewKind {
        /* Returns a new array of Line for this width. The view wraps long lines. */
        GPtrArray *(*make)(void *userdata, unsigned width);
        bool (*key)(void *userdata, gunichar character); /* handles additional keys; may be NULL */
        void (*free)(void *userdata);
        const char *footer;
} ViewKind;

Dialog *view_new_made(const char *title, const ViewKind *kind, void *userdata_consumed);
/* lines: NULL-terminated */
Dialog *view_new(const char *title, char **lines_consumed);
