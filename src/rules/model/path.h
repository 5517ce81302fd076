/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The check that Check.via names is the path of a check. It tests the line over which the nodes reach the
 * target, such as the tunnel to an office. A path is also a dependency, and has these further rules:
 *
 *   a failure counts only while the line works       verdict/line.h
 *   a missing beat is excused while it is down       alerts/missed-beats.h
 *   its DOWN replaces CANNOT PROBE                   alerts/causes.h, alerts/unmonitored.h
 *   it never stands for each host                    cluster/reach.c
 */

#include "model/check.h"

[[nodiscard]] bool check_has_path(const Check *check);
/* Whether its `via` has the ID or the name of that check. */
[[nodiscard]] bool check_names_path(const Check *check, const Check *path);
/* Whether one of these checks does. It visits all of them: cluster/paths.h has an index. */
[[nodiscard]] bool checks_name_path(const GPtrArray *checks, const Check *path);

/* What a check depends on directly: its path, and then depends_on. nullptr after the last one. i must not go
 * further. */
[[nodiscard]] const char *check_dependency_at(const Check *check, unsigned i);
[[nodiscard]] unsigned check_n_dependencies(const Check *check);
[[nodiscard]] bool check_has_dependencies(const Check *check);

/* Why the check cannot be a path, as in "it is inverted". nullptr: it can. */
[[nodiscard]] const char *path_obstacle(const Check *path);
