/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Durations as messages give them. The caller frees the texts. */

#include "base/usec.h"

char *span_text(usec_t span);       /* "92 s", "12 min", "4 h", "3 days" */
char *full_span_text(usec_t span);  /* to the second: "92 s", "4 h 12 min 5 s" */
char *plain_span_text(usec_t span); /* as full_span_text(), but "1 min", "1 h" and "500ms" */
