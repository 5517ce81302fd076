/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/report.h"

#include "base/limits.h"

static const Field report_text_fields[] = {
        FIELD(ReportText, period, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(ReportText, body, FIELD_STRING, .max = REPORT_TEXT_MAX_BYTES,
                        .flags = FIELD_REQUIRED | FIELD_TEXT),
        FIELD(ReportText, result, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType report_text_type = OBJECT_TYPE(ReportText, "report", report_text_fields);

static const Field reported_fields[] = {
        FIELD(Reported, alert_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Reported, next_day, FIELD_INT),
};
const ObjectType reported_type = OBJECT_TYPE(Reported, "reported", reported_fields);
