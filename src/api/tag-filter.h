/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The filter of ListTaggedChecks(). */

#include "model/field.h"

typedef struct TagFilter {
        char **tags; /* as for tags_select(), so an empty list selects no check */
} TagFilter;
DECLARE_OBJECT(TagFilter, tag_filter);
