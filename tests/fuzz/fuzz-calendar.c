/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A calendar expression, as text. */
#include "base/calendar.h"
#include "promise.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autofree char *text = g_strndup(size > 0 ? (const char *) data : "", size), *message = NULL;
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        usec_t now = 1800000000 * USEC_PER_SEC, next;

        if (calendar_new(text, &calendar, &message) < 0) {
                PROMISE(!calendar && g_str_has_suffix(message, "."));
                return 0;
        }
        next = calendar_next(calendar, now);
        PROMISE(next > now && calendar_next(calendar, next - 1) == next);
        return 0;
}
