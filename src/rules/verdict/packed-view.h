/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A CheckView in one block of memory, at half the size. A follower keeps one for every check. */

#include "verdict/view.h"

typedef struct PackedView PackedView;

PackedView *packed_view_new(const CheckView *view);
PackedView *packed_view_free(PackedView *packed);

/* The caller frees the result. */
CheckView *packed_view_unpack(const PackedView *packed, const char *check_id, bool with_votes);
