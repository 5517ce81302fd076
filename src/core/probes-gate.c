/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An older node abstains from a check that has `probes`, and as master it needs the votes of all nodes. So
 * the setting has to wait until all members are upgraded, like the proxy of the cluster. */

#include <string.h>

#include "base/text.h"
#include "base/uuid.h"
#include "core/state.h"

static char *any_id(void *seed) {
        return uuid_new(seed);
}

/* "all" is the default of the cluster, so that is a way back. */
static bool sets_probes(const Value *value, const Record *record) {
        if (record && record->kind == RECORD_META) {
                const size_t n = probes_count(((const ClusterMeta *) record->object)->probes);

                return n > 0 && n != probes_count(value_meta(value)->probes);
        }
        if (record && record->kind == RECORD_CHECK) {
                const Check *check = record->object, *before = value_object(value, RECORD_CHECK, record->id);

                return text_is_set(check->probes) &&
                       (!before || g_strcmp0(before->probes, check->probes) != 0);
        }
        return false;
}

static bool brings_probes(const Value *value, const Change *change) {
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        _cleanup_(delta_freep) Delta *delta = NULL;
        uint64_t seed = 0;

        change_plan(value, change, change->asked_at, change->origin, any_id, &seed, &delta, &answer);
        if (!delta)
                return false;
        FOREACH (const DeltaOp, op, delta->ops)
                if (sets_probes(value, op->record))
                        return true;
        return false;
}

ChangeAnswer *probes_gate_refusal(const Core *core, const Change *change) {
        const Peer *older = proxy_gate_find_older(core);
        ChangeAnswer *answer;

        if (!older || !strstr(change->body ?: "", "\"probes\"") || !brings_probes(core->value, change))
                return NULL;
        answer = change_answer_new();
        answer->id = g_strdup(change->id);
        answer->outcome = CHANGE_REFUSED;
        answer->text = g_strdup_printf(
                        "The number of probes can be set only if every node supports it. Node %s runs an "
                        "older version, or has not been connected. Upgrade, start or remove it.",
                        peer_name(older));
        return answer;
}
