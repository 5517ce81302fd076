/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fields of the warnings that clients show before they make the change, with a question.
 * cockpit/forms/effects.js has the same words. */

#include <glib.h>

#define WARNING_FIELD_INCIDENTS "incidents"     /* an alert can no longer end them */
#define WARNING_FIELD_OVERWRITTEN "overwritten" /* the owner of the check will undo the edit */

static inline bool warning_field_is_grave(const char *field) {
        return g_strcmp0(field, WARNING_FIELD_INCIDENTS) == 0 ||
               g_strcmp0(field, WARNING_FIELD_OVERWRITTEN) == 0;
}
