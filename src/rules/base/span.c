/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/span.h"

#include <assert.h>
#include <glib.h>

typedef struct Unit {
        usec_t size;
        const char *name;
} Unit;

static const Unit units[] = { { USEC_PER_SEC, "s" }, { USEC_PER_MINUTE, "min" }, { USEC_PER_HOUR, "h" },
        { USEC_PER_DAY, "days" } };

/* Each unit is used up to twice the next one. */
static const Unit *unit_for(usec_t span) {
        size_t i = 0;

        while (i + 1 < G_N_ELEMENTS(units) && span >= 2 * units[i + 1].size)
                i++;
        return &units[i];
}

char *span_text(usec_t span) {
        const Unit *unit = unit_for(span);

        return g_strdup_printf("%" G_GUINT64_FORMAT " %s", span / unit->size, unit->name);
}

char *full_span_text(usec_t span) {
        const Unit *unit = unit_for(span);
        g_autofree char *start = span_text(span);
        GString *text = g_string_new(start);

        while (unit > units) {
                span %= unit->size;
                unit--;
                assert(unit->size > 0);
                if (span >= unit->size)
                        g_string_append_printf(
                                        text, " %" G_GUINT64_FORMAT " %s", span / unit->size, unit->name);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

char *plain_span_text(usec_t span) {
        if (span > 0 && span < USEC_PER_SEC)
                return usec_to_duration(span);
        if (span == USEC_PER_MINUTE)
                return g_strdup("1 min");
        return span == USEC_PER_HOUR ? g_strdup("1 h") : full_span_text(span);
}
