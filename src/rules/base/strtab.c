/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/strtab.h"

#include <assert.h>

#include <glib.h>

#include "base/boolean.h"

int strtab_from_input(const StrTab *table, const char *text) {
        bool truth;

        for (size_t i = 0; i < table->n; i++)
                if (g_ascii_strcasecmp(strtab_to_string(table, (int) i), text) == 0)
                        return (int) i;
        if (bool_from_text(text, &truth) < 0)
                return -EINVAL;
        if (truth)
                return strtab_from_string(table, "on");
        return strtab_from_string(table, strtab_from_string(table, "off") >= 0 ? "off" : "none");
}

char *strtab_to_list(const StrTab *table) {
        g_autoptr(GString) s = g_string_new(NULL);

        assert(table);

        for (size_t i = 0; i < table->n; i++)
                g_string_append_printf(s, "%s%s",
                                i == 0             ? ""
                                : i + 1 < table->n ? ", "
                                                   : " or ",
                                strtab_to_string(table, (int) i));
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}
