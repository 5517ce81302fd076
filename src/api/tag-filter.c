/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "api/tag-filter.h"

static const Field tag_filter_fields[] = {
        FIELD(TagFilter, tags, FIELD_STRV),
};
const ObjectType tag_filter_type = OBJECT_TYPE(TagFilter, "filter", tag_filter_fields);
