/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a form or a browser shows must name no option, no command and no stored name of a field. */

#include <string.h>

#include "model/alert.h"
#include "model/check.h"

static inline void assert_needs_no_shell(const char *text) {
        const ObjectType *types[] = { &check_type, &alert_type };

        if (g_regex_match_simple("(?<![\\w-])--[a-z]|\\b(quctl|systemctl|journalctl|timedatectl|OPTION)\\b",
                            text, 0, 0))
                g_error("an option or a command: %s", text);
        /* The other names are ordinary words. */
        for (size_t i = 0; i < G_N_ELEMENTS(types); i++)
                for (const Field *field = types[i]->fields; field < types[i]->fields + types[i]->n_fields;
                                field++)
                        if (strchr(field->name, '_') && strstr(text, field->name))
                                g_error("the stored name %s: %s", field->name, text);
}
