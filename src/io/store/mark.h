/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The mark records the generation of the database, in another directory. A restored database, or
 * one that lost its log, looks valid but would let the node vote twice. The mark reveals that it is behind.
 *
 * The mark is written after its transaction, so it is never ahead. A missing mark, or one with another state
 * ID, is ignored. */

#include <stdint.h>

/* -ESTALE: generation is behind the mark. -EBADMSG: the mark is damaged. database_path is for the
 * message. */
int mark_check(const char *path, const char *database_path, const char *state_id, uint64_t generation,
                char **reterr_text);
int mark_write(const char *path, const char *state_id, uint64_t generation); /* atomic and durable */
/* The same, but in place if possible. The kernel writes it to the disk later. */
int mark_advance(const char *path, const char *state_id, uint64_t generation);
