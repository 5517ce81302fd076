/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rules for the turn of an alert. */

#include "config/diagnostic.h"
#include "model/alert.h"

/* -EINVAL: the turn is invalid, or the alert has no hours. reterr may be nullptr. */
[[nodiscard]] int validate_turn(const Alert *alert, Diagnostic **reterr);
