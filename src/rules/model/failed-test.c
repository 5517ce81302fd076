/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/failed-test.h"

#include "base/limits.h"
#include "model/reason.h"

static const Field failed_test_fields[] = {
        FIELD(FailedTest, alert_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(FailedTest, revision, FIELD_UINT),
        FIELD(FailedTest, at, FIELD_TIME),
        FIELD(FailedTest, answer, FIELD_STRING),
        FIELD(FailedTest, reason, FIELD_OBJECT, .object = &reason_type),
};
const ObjectType failed_test_type = OBJECT_TYPE(FailedTest, "failed_test", failed_test_fields);
