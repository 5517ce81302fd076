/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/target-plan.h"

#include <string.h>

#include "base/limits.h"
#include "base/names.h"

usec_t tenure_update(Tenure *tenure, bool is_master, uint64_t term, usec_t now, usec_t delay) {
        if (!is_master)
                return USEC_INFINITY;
        if (tenure->term != term)
                *tenure = (Tenure){ .term = term, .since = now };
        return usec_add(tenure->since, delay);
}

char *target_of_check(const Check *check, const CheckStatus *status) {
        g_autoptr(GString) instance = g_string_new(NULL);

        if (check->disabled || !status || status->state == CHECK_UNKNOWN)
                return NULL;

        /* Unlike systemd-escape(1), keeps the dash, which many names contain. */
        for (const char *p = check->name; p && *p; p++)
                if (g_ascii_isalnum(*p) || strchr(":_.-", *p))
                        g_string_append_c(instance, *p);
                else
                        g_string_append_printf(instance, "\\x%02x", (unsigned char) *p);
        if (instance->len == 0 || instance->len + strlen(UNIT_DOWN_PREFIX ".target") > UNIT_NAME_MAX_BYTES)
                return NULL;
        return g_strconcat(status->state == CHECK_UP ? UNIT_UP_PREFIX : UNIT_DOWN_PREFIX, instance->str,
                        ".target", NULL);
}
