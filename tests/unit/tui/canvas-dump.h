/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "tui/canvas.h"

/* All lines, without trailing spaces. Caller frees. */
static inline char *canvas_dump(const Canvas *canvas) {
        GString *s = g_string_new(NULL);

        for (unsigned y = 0; y < canvas_height(canvas); y++) {
                gsize begin = s->len;

                for (unsigned x = 0; x < canvas_width(canvas); x++) {
                        const Cell *cell = canvas_cell(canvas, y, x);

                        for (size_t i = 0; cell->width > 0 && i < G_N_ELEMENTS(cell->characters); i++)
                                if (cell->characters[i])
                                        g_string_append_unichar(s, cell->characters[i]);
                }
                while (s->len > begin && s->str[s->len - 1] == ' ')
                        g_string_truncate(s, s->len - 1);
                g_string_append_c(s, '\n');
        }
        return g_string_free(s, /* free_segment= */ FALSE);
}
