/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs probes for the core, and reports the results to it. */

#include "core/core.h"
#include "effects/measurements.h"
#include "net/family-memory.h"
#include "node/local.h"

struct Probe;
typedef struct Prober Prober;
typedef struct ProbeContext ProbeContext; /* probes/probe.h */

/* Learns the result of each probe, before the core does. */
typedef void (*prober_probed_t)(void *userdata, const Observation *observation);

int prober_new(LocalNode *local, Measurements *measurements, prober_probed_t probed, void *userdata,
                Prober **ret);
Prober *prober_free(Prober *prober);
DEFINE_CLEANUP(Prober, prober_free);

/* Reads the CA certificates and resolv.conf again. */
void prober_reload(Prober *prober);
/* With the current resolvers and proxy of the cluster. */
ProbeContext *prober_context(Prober *prober);

void prober_start(Prober *prober, const CoreEffect *effect); /* CORE_PROBE */
void prober_cancel(Prober *prober, uint64_t number);         /* ignores unknown numbers */
void prober_outdate(Prober *prober, const Check *check); /* for CORE_OUTDATE */
void prober_record(Prober *prober, const Check *check, Observation *observation); /* for CORE_PROBED */
void prober_test_uplink(Prober *prober); /* for CORE_TEST_UPLINK */
/* trusted: of secret_fence_of() */
void prober_set_fence(const Prober *prober, struct Probe *probe, char *const *trusted);

/* Forgets the results of checks that were removed or are now probed differently. */
void prober_committed(Prober *prober, const Value *before, const Delta *delta);

/* The performance data from the last probe, or NULL. The caller frees. */
char **prober_readings(const Prober *prober, const char *check_id);
/* Why this node abstains from the check, or NULL. */
const char *prober_abstention(const Prober *prober, const char *check_id);
const FamilyMemory *prober_families(const Prober *prober);
/* Within the last minute, probes began late or not at all because there were too many. */
bool prober_is_overloaded(const Prober *prober);
uint64_t prober_n_late(const Prober *prober); /* see probe_context_n_late() */
