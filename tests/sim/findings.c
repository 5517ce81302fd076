/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "findings.h"

#include <stdio.h>
#include <sys/mman.h>

#include <glib.h>

#define FINDING_TEXT(name, text) text,

static int *counts; /* shared by the processes of all seeds */

void findings_begin(void) {
        counts = mmap(NULL, N_FINDINGS * sizeof *counts, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
                        -1, 0);
        g_assert(counts != MAP_FAILED);
}

bool finding(FindingKind what, bool found) {
        if (found && counts)
                g_atomic_int_inc(&counts[what]);
        return found;
}

bool findings_are_complete(bool tell) {
        static const char *const texts[] = { FINDINGS(FINDING_TEXT) };
        bool is_complete = true, is_expected = true;

        for (FindingKind what = 0; what < N_FINDINGS; what++) {
                if (what == FOUND_PAGERS || what == FOUND_CALLERS || what == FOUND_CUSTOMERS ||
                                what == FOUND_TURNS)
                        is_expected = counts[what] >= FINDINGS_SEEDS_MIN;
                if (!is_expected)
                        continue;
                if (counts[what] == 0)
                        (void) printf("FAILED: no oracle has read %s\n", texts[what]);
                else if (tell)
                        (void) printf("read %u times: %s\n", (unsigned) counts[what], texts[what]);
                is_complete &= counts[what] != 0;
        }
        return is_complete;
}
