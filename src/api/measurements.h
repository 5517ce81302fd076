/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The results of ListProbes() and GetCounters(): what one node has measured since its daemon started. They
 * are apart from CheckInfo and AlertInfo, which dashboards poll. */

#include "model/field.h"

/* The last probe of a check on this node. */
typedef struct ProbeInfo {
        char *check_id;
        usec_t at; /* CLOCK_REALTIME of its end */
        bool ok;
        char *address; /* numeric; "": none was used */
        usec_t total;
        usec_t resolve; /* phases, as in Observation */
        usec_t connect;
        usec_t tls;
        usec_t first_byte;
        usec_t certificate_expires; /* 0: none */
        uint64_t http_status;       /* 0: no response */
        uint64_t http_version;      /* in tenths: 11 is HTTP/1.1 */
        bool http_over_tls;
} ProbeInfo;
DECLARE_OBJECT(ProbeInfo, probe_info);

/* The argument and a row of ListRecentProbes(). */
typedef struct RecentFilter {
        char **checks;
} RecentFilter;
DECLARE_OBJECT(RecentFilter, recent_filter);

typedef struct RecentResults {
        char *check_id;
        char **results; /* names of ObservationResult, oldest first */
} RecentResults;
DECLARE_OBJECT(RecentResults, recent_results);

/* The attempts of this node to send through one alert. */
typedef struct DeliveryCounters {
        char *alert_id;
        uint64_t delivered;
        uint64_t failed;   /* may be retried */
        uint64_t rejected; /* failed permanently */
        uint64_t unknown;  /* the message may have arrived */
} DeliveryCounters;
DECLARE_OBJECT(DeliveryCounters, delivery_counters);

typedef struct Counters {
        uint64_t probes_ok;
        uint64_t probes_failed;
        uint64_t probes_abstained;
        uint64_t probes_late;  /* began late, or not at all */
        GPtrArray *deliveries; /* of DeliveryCounters, one for each alert */
} Counters;
DECLARE_OBJECT(Counters, counters);
