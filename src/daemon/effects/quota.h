/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Limits running tests to TESTS_PER_NODE and TESTS_AT_ONCE. Any member can request tests, and a silent
 * server keeps each one open for a minute. */

#include <stdbool.h>

#include "base/cleanup.h"

typedef struct Quota Quota;

Quota *quota_new(void);
Quota *quota_free(Quota *quota);
DEFINE_CLEANUP(Quota, quota_free);

/* Counts a test until quota_return(). Returns false and a message if a limit is reached. */
bool quota_take(Quota *quota, const char *node_id, char **reterr_text);
void quota_return(Quota *quota, const char *node_id);
