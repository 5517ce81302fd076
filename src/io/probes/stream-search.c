/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/stream-search.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

struct StreamSearch {
        char *needle;
        size_t n;
        size_t *borders; /* for each prefix: the longest proper prefix that is also a suffix */
        size_t matched;
};

static size_t match_step(const StreamSearch *search, size_t matched, char c) {
        while (matched > 0 && search->needle[matched] != c)
                matched = search->borders[matched - 1];
        return search->needle[matched] == c ? matched + 1 : 0;
}

StreamSearch *stream_search_new(const char *needle) {
        StreamSearch *search;

        assert(needle && *needle);

        search = g_new0(StreamSearch, 1);
        search->needle = g_strdup(needle);
        search->n = strlen(needle);
        search->borders = g_new0(size_t, search->n);
        for (size_t i = 1; i < search->n; i++)
                search->borders[i] = match_step(search, search->borders[i - 1], needle[i]);
        return search;
}

StreamSearch *stream_search_free(StreamSearch *search) {
        if (!search)
                return NULL;

        g_free(search->needle);
        g_free(search->borders);
        g_free(search);
        return NULL;
}

bool stream_search_feed(StreamSearch *search, const char *piece, size_t n) {
        assert(search);
        assert(piece || n == 0);

        for (size_t i = 0; i < n && search->matched < search->n; i++)
                search->matched = match_step(search, search->matched, piece[i]);
        return search->matched == search->n;
}
