/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/availability.h"

#include <glib.h>

DEFINE_STRTAB(time_class, TimeClass, "up", "down", "maintenance", "blind", "disabled", "absent");

void seconds_add(Seconds *total, const Seconds *more) {
        for (size_t i = 0; i < _TIME_CLASS_MAX; i++)
                total->of[i] += more->of[i];
        total->unstable += more->unstable;
}

/* 64 bits are enough for 20,000 checks and 290 years. */
static char *percent(uint64_t part, uint64_t whole) {
        unsigned thousandths;

        if (whole == 0)
                return NULL;
        thousandths = (unsigned) (part * 100000 / whole);
        if (thousandths == 100000) /* most days of a report */
                return g_strdup("100.000");
        return g_strdup_printf("%u.%03u", thousandths / 1000, thousandths % 1000);
}

char *seconds_availability(const Seconds *seconds) {
        return percent(seconds->of[TIME_UP], seconds->of[TIME_UP] + seconds->of[TIME_DOWN]);
}

char *seconds_coverage(const Seconds *seconds) {
        const uint64_t observed = seconds->of[TIME_UP] + seconds->of[TIME_DOWN];

        return percent(observed, observed + seconds->of[TIME_BLIND]);
}
