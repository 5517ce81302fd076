/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/id-prefix.h"

#include <string.h>

/* Records whose IDs have the same first `length` bytes. */
typedef struct Range {
        Record *const *records;
        size_t n;
        size_t length;
} Range;

/* How many records have a next byte below this one. */
static size_t count_below(const Range *range, unsigned byte) {
        size_t low = 0, high = range->n;

        while (low < high) {
                size_t middle = low + (high - low) / 2;

                if ((unsigned char) range->records[middle]->id[range->length] < byte)
                        low = middle + 1;
                else
                        high = middle;
        }
        return low;
}

static void push_narrowed(GArray *ranges, const Range *range, char next) {
        size_t begin = count_below(range, (unsigned char) next);
        size_t end = count_below(range, (unsigned char) next + 1U);

        if (begin < end)
                g_array_append_val(
                                ranges, ((Range){ range->records + begin, end - begin, range->length + 1 }));
}

/* The IDs are sorted by bytes, so each spelling of the prefix has a range of its own. */
static void add_by_prefix(GPtrArray *checks, const Value *value, const char *prefix) {
        g_autoptr(GArray) ranges = g_array_new(FALSE, FALSE, sizeof(Range));
        Range range = {};

        range.records = value_slice(value, RECORD_CHECK, &range.n);
        g_array_append_val(ranges, range);
        while (ranges->len > 0) {
                char next;

                range = g_array_index(ranges, Range, ranges->len - 1);
                g_array_set_size(ranges, ranges->len - 1);
                next = prefix[range.length];
                for (size_t i = 0; next == '\0' && i < range.n; i++)
                        g_ptr_array_add(checks, range.records[i]->object);
                if (next != '\0')
                        push_narrowed(ranges, &range, g_ascii_tolower(next));
                if (g_ascii_isalpha(next))
                        push_narrowed(ranges, &range, g_ascii_toupper(next));
        }
}

static int compare_order(const void *a, const void *b) {
        const Check *x = *(const Check *const *) a, *y = *(const Check *const *) b;

        return x->order != y->order ? (x->order < y->order ? -1 : 1) : strcmp(x->id, y->id);
}

GPtrArray *checks_meant_by(const Value *value, const char *text) {
        const Check *exact = value_check(value, text);
        GPtrArray *checks = g_ptr_array_new();

        if (exact)
                g_ptr_array_add(checks, (void *) exact);
        else if (*text)
                add_by_prefix(checks, value, text);
        g_ptr_array_sort(checks, compare_order);
        return checks;
}
