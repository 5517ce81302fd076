/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state of a daemon in the Prometheus text format 0.0.4. Users rely on the names in quptime-http(8). */

#include "model/info.h"

#define METRICS_CONTENT_TYPE "text/plain; version=0.0.4; charset=utf-8"

typedef struct Metrics {
        const NodeInfo *node;
        const GPtrArray *peers;  /* of PeerInfo */
        const GPtrArray *checks; /* of CheckInfo */
        const GPtrArray *alerts; /* of AlertInfo */
} Metrics;

char *metrics_text(const Metrics *metrics); /* caller frees */
