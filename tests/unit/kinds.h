/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "model/check.h"

/* The text, followed by the list of all kinds of checks. Never freed. */
static inline const char *and_kinds(const char *text) {
        g_autofree char *kinds = strtab_to_list(&check_kind_table), *whole = g_strconcat(text, kinds, NULL);

        return g_intern_string(whole);
}
