/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One edit of many checks: the body of a CHANGE_EDIT_CHECKS. It says what is to differ, not how the checks
 * are to look. So the master applies it to the checks as they are then, and another user's edit stays. */

#include "model/field.h"

typedef struct ChecksEdit {
        char **checks;      /* IDs or names */
        char *fields;       /* JSON, as for the edit of one check: disabled, interval or timeout; or NULL */
        char *add_tag;      /* or NULL */
        char **remove_tags; /* a check need not have them */
} ChecksEdit;
DECLARE_OBJECT(ChecksEdit, checks_edit);
