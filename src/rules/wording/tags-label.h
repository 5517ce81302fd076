/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The tags of a request to a service that opens and resolves incidents. A label stores them in one text, in
 * the order in which they are sent: ",shop,prod,". Without tags, it is ",". The caller frees all results. */

#include "model/notice.h"

/* Each tag of any check of these items, the most frequent one first. Opsgenie takes only the first 20 tags,
 * and routes by them. So a tag for each host must not push out the tag of a team, which many checks have. */
[[nodiscard]] char **items_join_tags(const GPtrArray *items);

/* lead: one of the tags, which comes first; may be NULL. The tags that exceed max_bytes are left out. */
[[nodiscard]] char *tags_label_new(char *const *tags, const char *lead, size_t max_bytes);
[[nodiscard]] char **tags_label_split(const char *label);
