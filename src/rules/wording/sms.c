/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/sms.h"

#include <glib.h>
#include <string.h>

#define DOTS "..."

static size_t units_of(gunichar c) {
        return c > 0xffff || g_utf8_strchr("^{}\\[~]|€", -1, c) ? 2 : 1;
}

/* "…" has as many bytes as DOTS, so `offset` holds after they were replaced. */
static void shorten_log(GString *sms, size_t offset, size_t max) {
        const char *log = sms->str + offset, *p;
        size_t units = 0;

        if (strchr(log, '\n'))
                return;
        for (p = sms->str; *p; p = g_utf8_next_char(p))
                units += units_of(g_utf8_get_char(p));
        for (p = log; *p && units > max; p = g_utf8_next_char(p))
                units -= units_of(g_utf8_get_char(p));
        if (*p)
                g_string_erase(sms, log - sms->str, p - log);
}

char *sms_shorten(const char *text, const char *log, size_t max) {
        GString *sms = g_string_new(text);
        const size_t n_dots = MIN(strlen(DOTS), max);
        size_t units = 0, cut = 0;

        (void) g_string_replace(sms, "…", DOTS, 0);
        if (log)
                shorten_log(sms, (size_t) (log - text), max);
        for (const char *p = sms->str; *p && units <= max; p = g_utf8_next_char(p)) {
                if (units + n_dots <= max)
                        cut = (size_t) (p - sms->str);
                units += units_of(g_utf8_get_char(p));
        }
        if (units > max)
                g_string_append_len(g_string_truncate(sms, cut), DOTS, (gssize) n_dots);
        return g_string_free(sms, /* free_segment= */ FALSE);
}
