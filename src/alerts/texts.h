/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The default texts, used if an alert has no template or its template fails. The caller frees the
 * results. */

#include "model/notice.h"

/* The prefix of the detail that marks a transition of a real check as a test. */
#define TEST_MARK "[test] "

char *text_subject(const Notice *notice); /* one line, no control characters */
char *text_body(const Notice *notice);    /* lines end with LF */
/* Discord markup of at most DISCORD_MAX_CHARS code points. Data is escaped, so it cannot add markup or
 * mentions. The last line has the notification's ID. */
char *text_discord(const Notice *notice);

/* at most n_chars code points, the last one "…" if something was cut */
char *text_shorten(const char *text, glong n_chars);
