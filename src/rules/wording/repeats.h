/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One message can have the same event for two incidents of one check. After a restore, the old outage and
 * the new one recover together. A removal ends both an outage and CANNOT PROBE. People read of that check
 * once. */

#include "model/notice.h"

/* The arguments are lists of NoticeItem. The results borrow their items, and the caller frees them. */

/* Without the ends that repeat another end. That of the latest outage stays. If the message also begins an
 * incident of the check, all its ends stay, because each has its own place in the story. */
[[nodiscard]] GPtrArray *items_without_repeated_ends(const GPtrArray *items);
/* The first item of each check and event, for a title. */
[[nodiscard]] GPtrArray *items_for_title(const GPtrArray *items);
