/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/exposition.h"

#include <inttypes.h>

#define NUMBER_SIZE 32

static void append_escaped(GString *text, const char *value) {
        for (const char *p = value; *p; p++) {
                if (*p == '\n' || *p == '"' || *p == '\\')
                        g_string_append_c(text, '\\');
                g_string_append_c(text, *p == '\n' ? 'n' : *p);
        }
}

char *exposition_labels(const char *name, ...) {
        GString *text = g_string_new(NULL);
        va_list ap;

        va_start(ap, name);
        for (; name; name = va_arg(ap, const char *)) {
                const char *value = va_arg(ap, const char *);

                g_string_append_printf(text, "%s%s=\"", text->len > 0 ? "," : "", name);
                append_escaped(text, value ?: "");
                g_string_append_c(text, '"');
        }
        va_end(ap);
        return g_string_free(text, /* free_segment= */ FALSE);
}

void exposition_head(GString *text, const char *name, const char *help) {
        g_string_append_printf(text, "# HELP %s %s\n# TYPE %s %s\n", name, help, name,
                        g_str_has_suffix(name, "_total") ? "counter" : "gauge");
}

void exposition_text(GString *text, Series series, const char *number) {
        g_string_append(text, series.name);
        if (series.labels || series.more)
                g_string_append_printf(text, "{%s%s%s}", series.labels ?: "",
                                series.labels && series.more ? "," : "", series.more ?: "");
        g_string_append_printf(text, " %s\n", number);
}

void exposition_number(GString *text, Series series, uint64_t number) {
        char digits[NUMBER_SIZE];

        (void) g_snprintf(digits, sizeof digits, "%" PRIu64, number);
        exposition_text(text, series, digits);
}

void exposition_seconds(GString *text, Series series, usec_t usec) {
        char digits[NUMBER_SIZE];

        (void) g_snprintf(digits, sizeof digits, "%" PRIu64 ".%06" PRIu64, usec / USEC_PER_SEC,
                        usec % USEC_PER_SEC);
        exposition_text(text, series, digits);
}

void exposition_instant(GString *text, Series series, usec_t usec) {
        char digits[NUMBER_SIZE];

        if (usec == 0)
                return;
        (void) g_snprintf(digits, sizeof digits, "%" PRIu64 ".%03" PRIu64, usec / USEC_PER_SEC,
                        usec % USEC_PER_SEC / USEC_PER_MSEC);
        exposition_text(text, series, digits);
}
