/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* quorum.json, the text of CORE_KEEP. A full disk is a cause of NO QUORUM, so the file is padded and can be
 * overwritten without a new block. */

#include "node/local.h"

/* The text, or NULL; the caller frees it. Also reserves the space. */
char *quorum_file_open(LocalNode *local);
void quorum_file_write(LocalNode *local, char *text_consumed);
