/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Follows Check.via within one value. model/path.h says what a path is. */

#include "cluster/value.h"
#include "model/path.h"

/* nullptr if the check has no path, or if that is disabled. */
[[nodiscard]] const Check *check_path(const Value *value, const Check *check);
/* Likewise, and nullptr unless the path is down. */
[[nodiscard]] const Check *check_dead_path(const Value *value, const Check *check);

/* Whether any check names this one, also a disabled check. Neither function visits all checks. */
[[nodiscard]] bool check_is_path(const Value *value, const Check *path);
/* Of Check. The caller frees the array. */
[[nodiscard]] GPtrArray *checks_behind(const Value *value, const Check *path);
/* Whether the path probes a port that the office has opened on the node's host. */
[[nodiscard]] bool path_is_tunnel(const Value *value, const Check *path);
