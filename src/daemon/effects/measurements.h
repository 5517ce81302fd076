/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Counts this node's probes and deliveries. Only in memory. */

#include "api/measurements.h"
#include "cluster/value.h"
#include "model/observation.h"
#include "senders/sender.h"

typedef struct Measurements Measurements;

Measurements *measurements_new(void);
Measurements *measurements_free(Measurements *measurements);

/* value: the committed cluster state. Checks and alerts that it lacks are ignored. */
void measurements_probed(Measurements *measurements, const Value *value, const Observation *observation);
void measurements_sent(
                Measurements *measurements, const Value *value, const char *alert_id, AttemptResult result);
/* Forgets what belongs to a removed alert. */
void measurements_committed(Measurements *measurements, const Delta *delta);

/* All but probes_late. The caller frees. */
Counters *measurements_counters(const Measurements *measurements, const Value *value);
