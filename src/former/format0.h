/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts a cluster state of stored format 0 (docs/development/storage.md).
 *
 * Each node converts its own copies, so the result depends on the value alone: equal values stay equal. A
 * record of the current format is never changed. */

#include "cluster/value.h"

/* A notification of format 0 is no valid RECORD_NOTICE, so it is collected in a list. */
GPtrArray *format0_notices_new(void);
int format0_read_notice(GPtrArray *notices, const char *body, size_t size); /* -EBADMSG: it is none */

/* Returns the converted value with these notifications, or NULL if there is nothing of format 0. */
Value *format0_convert(const Value *value, GPtrArray *notices);
