/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The changes of a RECORD_FAILED_TEST, for the master. They are never part of the change that records a
 * delivery: an older successor would refuse that as a whole, and send the message again. The caller frees
 * them. */

#include "cluster/change.h"

Change *failed_test_put(const Value *value, const FailedTest *test);
/* A message of the alert has arrived. NULL: it has no failed test. */
Change *failed_test_forget(const Value *value, const char *alert_id);
