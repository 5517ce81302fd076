/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* If an alert cannot deliver a DOWN, another alert normally has that DOWN or gets ALERT FAILING. If neither
 * is true, only the outside heartbeat service can still reach a person. */

#include "cluster/value.h"

/* Whether ALERT FAILING is due for an alert that has failed to deliver the DOWN of a check that is still
 * down, and no other alert has got either message. The alerts of customers count on neither side. */
[[nodiscard]] bool outage_is_untold(const Value *value);
