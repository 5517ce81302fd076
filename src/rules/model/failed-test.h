/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A RECORD_FAILED_TEST. It exists from a test message that did not arrive until a message of that alert
 * arrives. delivery/failed-tests.h changes it. */

#include "model/field.h"

typedef struct FailedTest {
        char *alert_id;
        uint64_t revision;     /* of the alert that was tested */
        usec_t at;             /* CLOCK_REALTIME */
        char *answer;          /* of the server, without secrets */
        struct Reason *reason; /* as in model/answer-reason.h; may be NULL */
} FailedTest;
DECLARE_OBJECT(FailedTest, failed_test);
