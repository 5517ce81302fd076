/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/sms.h"

#include <glib.h>
#include <string.h>

#include "model/phrases.h"

#define DOTS "..."
#define CUT_LOG PHRASE_JOB_FAILED ": " DOTS

static size_t units_of(gunichar c) {
        return c > 0xffff || g_utf8_strchr("^{}\\[~]|€", -1, c) ? 2 : 1;
}

/* The error of a job is at the end of its log. So a log that was cut loses more of its beginning. */
static void shorten_log(GString *sms, size_t max) {
        const char *mark = strstr(sms->str, CUT_LOG), *log, *p;
        size_t units = 0;

        if (!mark || strchr(mark, '\n'))
                return;
        for (p = sms->str; *p; p = g_utf8_next_char(p))
                units += units_of(g_utf8_get_char(p));
        log = mark + strlen(CUT_LOG);
        for (p = log; *p && units > max; p = g_utf8_next_char(p))
                units -= units_of(g_utf8_get_char(p));
        if (*p)
                g_string_erase(sms, log - sms->str, p - log);
}

char *sms_shorten(const char *text, size_t max) {
        GString *sms = g_string_new(text);
        const size_t n_dots = MIN(strlen(DOTS), max);
        size_t units = 0, cut = 0;

        (void) g_string_replace(sms, "…", DOTS, 0);
        shorten_log(sms, max);
        for (const char *p = sms->str; *p && units <= max; p = g_utf8_next_char(p)) {
                if (units + n_dots <= max)
                        cut = (size_t) (p - sms->str);
                units += units_of(g_utf8_get_char(p));
        }
        if (units > max)
                g_string_append_len(g_string_truncate(sms, cut), DOTS, (gssize) n_dots);
        return g_string_free(sms, /* free_segment= */ FALSE);
}
