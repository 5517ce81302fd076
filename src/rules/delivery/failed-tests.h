/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The changes of a RECORD_FAILED_TEST, for the master. They are never part of the change that records a
 * delivery: if the master refused that as a whole, the message would be sent again. The caller frees
 * them. */

#include "cluster/change.h"

Change *failed_test_put(const Value *value, const FailedTest *test);
/* A message of the alert has arrived. NULL: it has no failed test. */
Change *failed_test_forget(const Value *value, const char *alert_id);
/* A test has arrived at every recipient. Like any message that arrives, it also ends the alert's final
 * failures, whose cause may have been mended at the service. NULL: there is nothing to change. */
Change *failed_test_pass(const Value *value, const char *alert_id);
