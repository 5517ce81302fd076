/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Looks for a text in a stream that comes in pieces, without keeping the stream: the automaton of Knuth,
 * Morris and Pratt. */

#include <stdbool.h>
#include <stddef.h>

#include "base/cleanup.h"

typedef struct StreamSearch StreamSearch;

StreamSearch *stream_search_new(const char *needle); /* copied, not empty */
StreamSearch *stream_search_free(StreamSearch *search);
DEFINE_CLEANUP(StreamSearch, stream_search_free);

/* whether it has been found, in this piece or before */
bool stream_search_feed(StreamSearch *search, const char *piece, size_t n);
