/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/numbers.h"

#include "base/hash.h"

GArray *numbers_new(void) {
        return g_array_new(FALSE, FALSE, sizeof(HistoryRange));
}

static HistoryRange range_at(const GArray *numbers, unsigned i) {
        return g_array_index(numbers, HistoryRange, i);
}

/* How many ranges begin at the number or before. */
static unsigned count_up_to(const GArray *numbers, uint64_t number) {
        unsigned low = 0, high = numbers->len;

        while (low < high) {
                unsigned middle = low + (high - low) / 2;

                if (range_at(numbers, middle).first <= number)
                        low = middle + 1;
                else
                        high = middle;
        }
        return low;
}

void numbers_add(GArray *numbers, HistoryRange range) {
        unsigned i = count_up_to(numbers, range.last + 1);

        while (i > 0 && range_at(numbers, i - 1).last + 1 >= range.first) {
                i--;
                range.first = MIN(range.first, range_at(numbers, i).first);
                range.last = MAX(range.last, range_at(numbers, i).last);
                g_array_remove_index(numbers, i);
        }
        g_array_insert_val(numbers, i, range);
}

HistoryRange numbers_newest(const GArray *numbers, uint64_t last) {
        unsigned n = count_up_to(numbers, last);
        HistoryRange range = n > 0 ? range_at(numbers, n - 1) : (HistoryRange){};

        range.last = MIN(range.last, last);
        return range;
}

bool numbers_has(const GArray *numbers, uint64_t number) {
        return number > 0 && numbers_newest(numbers, number).last == number;
}

HistoryRange numbers_newest_hole(const GArray *numbers, HistoryRange within) {
        HistoryRange hole = within;

        if (numbers_has(numbers, hole.last))
                hole.last = numbers_newest(numbers, hole.last).first - 1;
        hole.first = MAX(within.first, numbers_newest(numbers, hole.last).last + 1);
        return hole.first <= hole.last ? hole : (HistoryRange){};
}

void numbers_describe(const GArray *numbers, HistoryRange within, HistoryStanding *standing) {
        const HistoryRange newest = numbers_newest(numbers, within.last);
        uint64_t hash = 0;

        for (unsigned i = 0; i < numbers->len && range_at(numbers, i).last < newest.first; i++) {
                const HistoryRange range = range_at(numbers, i);

                if (range.last >= within.first)
                        hash += hash_mix(hash_mix(MAX(range.first, within.first)) + range.last);
        }
        standing->first = newest.first;
        standing->last = newest.last;
        standing->earlier = (uint32_t) hash;
}
