/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The text of --since or --until. */
#include <errno.h>
#include <inttypes.h>

#include "../time-zones.h"
#include "base/timestamp.h"
#include "base/usec.h"
#include "promise.h"

#define NOW 1793678400

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autofree char *text = g_strndup(size > 0 ? (const char *) data : "", size), *exact = NULL;
        g_autoptr(GTimeZone) zone = zone_from_name("America/Santiago"); /* it skips a midnight */
        int64_t instant = -1, again = -1;
        int r;

        if (!zone)
                skip_program_without_tzdata();
        PROMISE(zone);
        r = timestamp_parse(text, zone, NOW, &instant);
        if (r < 0) {
                PROMISE((r == -EINVAL || r == -ERANGE) && instant == -1);
                return 0;
        }

        (void) timestamp_doubt(text, zone, instant);

        /* quctl sends the instant in this form. */
        PROMISE(instant >= 0 && (usec_t) instant <= RFC3339_LAST_USEC / USEC_PER_SEC);
        exact = usec_to_rfc3339((usec_t) instant * USEC_PER_SEC, /* without_fraction= */ true);
        PROMISE(timestamp_parse(exact, zone, NOW, &again) == 0 && again == instant);
        return 0;
}
