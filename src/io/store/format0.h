/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts a cluster state of stored format 0 (docs/development/storage.md).
 *
 * Each node converts its own copies, so the result depends on the value alone: equal values stay equal. A
 * record of the current format is never changed. */

#include "cluster/value.h"

/* A notification of format 0 is not a valid RECORD_NOTICE. This returns it as a RECORD_NEWER with the stored
 * digest, for format0_convert(). -EBADMSG: the body is not such a notification. */
int format0_read_notice(const char *id, const char *body, size_t size, Record **ret);

/* Returns the converted value, or NULL if it has no record of format 0. */
Value *format0_convert(const Value *value);
