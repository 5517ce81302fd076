/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/sentences.h"
static bool is_late(const Transition *transition) {
        return g_str_has_prefix(transition->detail ?: "", "no beat ");
}
