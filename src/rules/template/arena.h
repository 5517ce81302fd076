/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Memory that is freed all at once, or back to a mark. It holds syntax trees and the values of a run. There
 * are no destructors. */

#include <stddef.h>

#include "base/cleanup.h"

typedef struct Arena Arena;

/* arena_release() frees everything that was allocated after the mark. */
typedef struct ArenaMark {
        void *chunk;
        size_t used;
} ArenaMark;

Arena *arena_new(void);
Arena *arena_free(Arena *arena);
DEFINE_CLEANUP(Arena, arena_free);

void *arena_take(Arena *arena, size_t size); /* zeroed, aligned for anything */
char *arena_copy(Arena *arena, const char *bytes, size_t n);
size_t arena_size(const Arena *arena); /* in bytes */

ArenaMark arena_mark(const Arena *arena);
void arena_release(Arena *arena, ArenaMark mark);
