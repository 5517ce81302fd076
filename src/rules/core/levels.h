/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The last known level (model/level.h) of each member. A node sends its level in the hello. */

#include <stdint.h>

#include <glib.h>

#include "model/field.h"

typedef struct MemberLevel {
        char *node_id;
        uint64_t level;
} MemberLevel;
DECLARE_OBJECT(MemberLevel, member_level);

/* As in CORE_LEVELS. */
typedef struct Levels {
        GPtrArray *members; /* of MemberLevel */
} Levels;
DECLARE_OBJECT(Levels, levels);
