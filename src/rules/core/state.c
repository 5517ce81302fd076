/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What all parts of the core call. It calls none of them. */

#include "core/state.h"

#include "wire/codec.h"

#define DECIDE_WITHIN_USEC (20 * USEC_PER_MSEC) /* however busy the loop is */

void core_happened(Core *core, Instant now) {
        core->decide_by = MIN(core->decide_by, now.boottime + DECIDE_WITHIN_USEC);
}

Instant core_now(Core *core, Instant host) {
        consensus_read_clock(core->consensus, host.boottime, host.realtime);
        return (Instant){ host.boottime, clock_of_cluster(core_clock(core), host.boottime) };
}

const ClusterClock *core_clock(const Core *core) {
        return consensus_clock(core->consensus);
}

CoreEffect *core_emit(Core *core, CoreEffectKind kind) {
        CoreEffect *effect = g_new0(CoreEffect, 1);

        effect->kind = kind;
        g_queue_push_tail(&core->effects, effect);
        return effect;
}

CoreEffect *core_send(Core *core, const char *node_id, const char *method, const ObjectType *type,
                const void *params) {
        CoreEffect *effect = core_emit(core, CORE_SEND);

        effect->send.node = g_strdup(node_id);
        effect->send.method = method;
        effect->send.params = codec_encode_text(type, params);
        return effect;
}

bool core_is_master(const Core *core, Instant now) {
        return consensus_acts(core->consensus, now.boottime);
}

const Verdict *core_verdict(const Core *core) {
        return coordinator_verdict(core->coordinator);
}

CoordinatorNow core_coordinator_now(const Core *core, Instant now) {
        return (CoordinatorNow){ .now_usec = now.boottime,
                .realtime_usec = clock_of_cluster(core_clock(core), now.boottime),
                .leader = consensus_leader(core->consensus),
                .is_master = core_is_master(core, now),
                .term = consensus_term(core->consensus) };
}
