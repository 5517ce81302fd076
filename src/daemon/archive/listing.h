/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The incidents of a check are made from all its events, but a part of the answer has room for only some.
 * The rest waits here for the client's next call. Without it, that call would read the check again. */

#include <glib.h>

#include "base/usec.h"

GPtrArray *listings_new(void);
/* key: the filter and the cursor of the next call. rows: of IncidentRow. now: CLOCK_BOOTTIME. */
void listings_put(GPtrArray *listings, const char *key, GPtrArray *rows_consumed, usec_t now);
GPtrArray *listings_take(GPtrArray *listings, const char *key); /* NULL: there are none */
void listings_expire(GPtrArray *listings, usec_t now);
