/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "model/notice.h"

/* Like Wording.text, for an item of the wording NOTICE_WORDING_OLDER or less. NULL: that wording has no
 * other text. */
const char *older_text(const NoticeItem *item);
