/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "api/measurements.h"

#include "base/limits.h"

#define RECENT_FILTER_MAX 200 /* checks: the answer is built in one turn of the loop */

static const Field probe_info_fields[] = {
        FIELD(ProbeInfo, check_id, FIELD_STRING),
        FIELD(ProbeInfo, at, FIELD_TIME),
        FIELD(ProbeInfo, ok, FIELD_BOOL),
        FIELD(ProbeInfo, address, FIELD_STRING),
        FIELD(ProbeInfo, total, FIELD_DURATION),
        FIELD(ProbeInfo, resolve, FIELD_DURATION),
        FIELD(ProbeInfo, connect, FIELD_DURATION),
        FIELD(ProbeInfo, tls, FIELD_DURATION),
        FIELD(ProbeInfo, first_byte, FIELD_DURATION),
        FIELD(ProbeInfo, certificate_expires, FIELD_TIME),
        FIELD(ProbeInfo, http_status, FIELD_UINT),
        FIELD(ProbeInfo, http_version, FIELD_UINT),
        FIELD(ProbeInfo, http_over_tls, FIELD_BOOL),
};
const ObjectType probe_info_type = OBJECT_TYPE(ProbeInfo, "probe", probe_info_fields);

static const Field recent_filter_fields[] = {
        FIELD(RecentFilter, checks, FIELD_STRV, .max = RECENT_FILTER_MAX),
};
const ObjectType recent_filter_type = OBJECT_TYPE(RecentFilter, "filter", recent_filter_fields);

static const Field recent_results_fields[] = {
        FIELD(RecentResults, check_id, FIELD_STRING),
        FIELD(RecentResults, results, FIELD_STRV),
};
const ObjectType recent_results_type = OBJECT_TYPE(RecentResults, "probes", recent_results_fields);

static const Field delivery_counters_fields[] = {
        FIELD(DeliveryCounters, alert_id, FIELD_STRING),
        FIELD(DeliveryCounters, delivered, FIELD_UINT),
        FIELD(DeliveryCounters, failed, FIELD_UINT),
        FIELD(DeliveryCounters, rejected, FIELD_UINT),
        FIELD(DeliveryCounters, unknown, FIELD_UINT),
};
const ObjectType delivery_counters_type =
                OBJECT_TYPE(DeliveryCounters, "deliveries", delivery_counters_fields);

static const Field counters_fields[] = {
        FIELD(Counters, probes_ok, FIELD_UINT),
        FIELD(Counters, probes_failed, FIELD_UINT),
        FIELD(Counters, probes_abstained, FIELD_UINT),
        FIELD(Counters, probes_late, FIELD_UINT),
        FIELD(Counters, deliveries, FIELD_LIST, .object = &delivery_counters_type, .max = ALERTS_MAX),
};
const ObjectType counters_type = OBJECT_TYPE(Counters, "counters", counters_fields);
