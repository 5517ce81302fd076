/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides which of the checks that are due together share an incident.
 *
 * A service routes an incident as a whole, by its tags. So only checks with the same tags share one. But if
 * each check has a tag for its host, that rule would bring back an incident for each check. So there are at
 * most ten. Nine are for one set of tags each, and the last one has all other checks.
 *
 * No tag says whether it names a team. So the tags take turns: each leads one incident, as its first tag,
 * before any leads a second. A tag that occurs in many sets goes first, because it is no tag of one host.
 * For example, 40 checks have a tag for their host, and either "shop" or "billing":
 *
 *   1, 2     led by shop, and by billing       one check each
 *   3 to 9   led by seven tags of hosts        one check each
 *   10       led by an eighth one              the other 31 checks
 *
 * The checks without tags always get an incident of their own, because they take the default route. */

#include "alerts/gather.h"

constexpr unsigned TAG_GROUPS_MAX = 10;

/* events: of Due, each with a check. Sets their members `opens`, `group` and `lead`. */
void tag_groups_assign(const GPtrArray *events);
