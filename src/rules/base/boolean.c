/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/boolean.h"

#include <assert.h>
#include <errno.h>

#include <glib.h>

int bool_from_text(const char *text, bool *ret) {
        static const char *const yes[] = { "true", "yes", "on", "1", "t", "y", NULL };
        static const char *const no[] = { "false", "no", "off", "0", "f", "n", NULL };

        assert(text);
        assert(ret);

        for (size_t i = 0; yes[i]; i++)
                if (g_ascii_strcasecmp(text, yes[i]) == 0 || g_ascii_strcasecmp(text, no[i]) == 0) {
                        *ret = g_ascii_strcasecmp(text, yes[i]) == 0;
                        return 0;
                }
        return -EINVAL;
}
