/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state of a daemon as Prometheus metrics. Users rely on the names in quptime-http(8). */

#include "api/measurements.h"
#include "model/info.h"

/* All members but the node may be NULL. */
typedef struct Metrics {
        const NodeInfo *node;
        const GPtrArray *peers;  /* of PeerInfo */
        const GPtrArray *checks; /* of CheckInfo */
        const GPtrArray *alerts; /* of AlertInfo */
        GHashTable *probes;      /* check ID -> ProbeInfo */
        const Counters *counters;
} Metrics;

GString *metrics_text(const Metrics *metrics); /* caller frees */
