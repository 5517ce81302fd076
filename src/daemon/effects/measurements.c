/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/measurements.h"

struct Measurements {
        GHashTable *deliveries; /* alert ID -> DeliveryCounters, which owns the key */
        Counters counters;      /* without deliveries */
};

Measurements *measurements_new(void) {
        Measurements *measurements = g_new0(Measurements, 1);

        measurements->deliveries =
                        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, delivery_counters_free_item);
        return measurements;
}

Measurements *measurements_free(Measurements *measurements) {
        if (!measurements)
                return NULL;

        g_hash_table_unref(measurements->deliveries);
        g_free(measurements);
        return NULL;
}

/* ---- steps ---- */

void measurements_probed(Measurements *measurements, const Value *value, const Observation *observation) {
        if (!observation->check_id || !value_find(value, RECORD_CHECK, observation->check_id))
                return;
        measurements->counters.probes_ok += observation->result == OBSERVATION_OK;
        measurements->counters.probes_failed += observation->result == OBSERVATION_FAILED;
        measurements->counters.probes_abstained += observation->result == OBSERVATION_ABSTAINED;
}

void measurements_sent(
                Measurements *measurements, const Value *value, const char *alert_id, AttemptResult result) {
        DeliveryCounters *counters;

        if (!value_find(value, RECORD_ALERT, alert_id))
                return;
        counters = g_hash_table_lookup(measurements->deliveries, alert_id);
        if (!counters) {
                counters = delivery_counters_copy(&(DeliveryCounters){ .alert_id = (char *) alert_id });
                (void) g_hash_table_insert(measurements->deliveries, counters->alert_id, counters);
        }

        if (result == ATTEMPT_DELIVERED)
                counters->delivered++;
        else if (result == ATTEMPT_REFUSED)
                counters->rejected++;
        else if (result == ATTEMPT_UNKNOWN)
                counters->unknown++;
        else
                counters->failed++;
}

void measurements_committed(Measurements *measurements, const Delta *delta) {
        FOREACH (const DeltaOp, op, delta->ops)
                if (op->kind == RECORD_ALERT && !op->record)
                        (void) g_hash_table_remove(measurements->deliveries, op->id);
}

/* ---- questions ---- */

/* An alert has counters before its first delivery, so that Prometheus sees that one as an increase. */
Counters *measurements_counters(const Measurements *measurements, const Value *value) {
        Counters *counters = counters_copy(&measurements->counters);
        size_t n;
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n);

        counters->deliveries = object_list_new(&delivery_counters_type);
        for (size_t i = 0; i < n; i++) {
                const DeliveryCounters none = { .alert_id = (char *) alerts[i]->id };
                const DeliveryCounters *counted =
                                g_hash_table_lookup(measurements->deliveries, alerts[i]->id);

                g_ptr_array_add(counters->deliveries, delivery_counters_copy(counted ?: &none));
        }
        return counters;
}
