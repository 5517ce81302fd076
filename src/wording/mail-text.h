/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the default text of a mail says beyond that of a chat: times, and a command to run. The caller frees
 * the texts. */

#include "model/notice.h"

/* "down since 2026-05-12 18:23:05 UTC". NULL: the time is not known. */
char *mail_time_text(const NoticeItem *item, const GPtrArray *zones);
/* "for details, run: quctl why homepage". NULL: no command would show more. */
char *mail_command_text(const NoticeItem *item);
