/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster/value.h"

/* The check with this ID or name. If there is none, the checks whose IDs begin with the text, ignoring case,
 * in the order of the configuration. The caller frees the array; the checks are borrowed. */
GPtrArray *checks_meant_by(const Value *value, const char *text);
