/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The presets of this node, besides the built-in ones. They are read for each use, so no reload is
 * needed. */

#include "api/paths.h"
#include "cluster/value.h"
#include "config/preset.h"

/* At most PRESETS_MAX of Preset. For each name, the first of these wins: a file in the configuration
 * directory, an installed file, an alert in `value` (may be NULL). An unusable file is listed with its
 * problem. */
GPtrArray *presets_load(const Paths *paths, const Value *value);
