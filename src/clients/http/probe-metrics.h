/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Checks under the metric names of Prometheus' blackbox_exporter. probe_success is the verdict of the
 * cluster. The measurements are those of this node's last probe. */

#include "api/measurements.h"
#include "model/info.h"

/* For /metrics, labelled by check and node. checks: of CheckInfo. probes: check ID -> ProbeInfo. */
void probe_metrics_append_all(
                GString *text, const NodeInfo *node, const GPtrArray *checks, GHashTable *probes);
/* For /probe, without these labels. */
void probe_metrics_append_one(GString *text, const CheckInfo *check, GHashTable *probes);
