/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Looks for a text in a stream that comes in pieces, without keeping the stream: the automaton of Knuth,
 * Morris and Pratt. Its time does not depend on the size of the pieces, which the server chooses. memmem()
 * would search the end of the earlier pieces again for each new one. With pieces of one byte and a text of
 * 4,096 bytes, that takes 10 s per MiB instead of 5 ms. */

#include <stdbool.h>
#include <stddef.h>

#include "base/cleanup.h"

typedef struct StreamSearch StreamSearch;

StreamSearch *stream_search_new(const char *needle); /* copied, not empty */
StreamSearch *stream_search_free(StreamSearch *search);
DEFINE_CLEANUP(StreamSearch, stream_search_free);

/* whether it has been found, in this piece or before */
bool stream_search_feed(StreamSearch *search, const char *piece, size_t n);
