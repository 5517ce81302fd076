/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "node/local.h"

#include <errno.h>
#include <string.h>

#include "node/identity-files.h"
#include "store/presets.h"

Instant instant_now(void) {
        return (Instant){ .boottime = now_boottime(), .realtime = now_realtime() };
}

usec_t local_time(const LocalNode *local) {
        return local->core ? core_now(local->core, instant_now()).realtime : now_realtime();
}

const char *local_node_id(const LocalNode *local) {
        return local->files->config ? local->files->config->node_id : "";
}

const char *local_node_name(const LocalNode *local) {
        return value_node_name(local->value, local_node_id(local));
}

const char *local_master(const LocalNode *local) {
        return local->core ? consensus_leader(core_consensus(local->core)) : "";
}

bool local_may_be_removed(const LocalNode *local) {
        return local->removal_claimed && !*local_master(local) && !core_is_removed(local->core);
}

unsigned local_n_counting(const LocalNode *local) {
        unsigned n = 0;

        for (size_t i = 0; i < value_n_voters(local->value); i++) {
                PeerLife life;

                consensus_peer_life(core_consensus(local->core), now_boottime(),
                                value_voter(local->value, i), &life);
                n += life.live && !life.problem;
        }
        return n;
}

bool local_has_quorum(const LocalNode *local) {
        if (!local->core || !*consensus_master(core_consensus(local->core), now_boottime()))
                return false;
        return local_n_counting(local) > value_n_voters(local->value) / 2;
}

bool local_is_master(const LocalNode *local) {
        return local->core && core_is_master(local->core, instant_now());
}

KnowledgeNow local_knowledge(const LocalNode *local) {
        const Instant now = core_now(local->core, instant_now());

        return (KnowledgeNow){ core_consensus(local->core), core_verdict(local->core), now.boottime,
                now.realtime };
}

uint64_t local_term(const LocalNode *local) {
        return local->core ? consensus_term(core_consensus(local->core)) : 0;
}

size_t local_count(const LocalNode *local, RecordKind kind) {
        size_t n;

        (void) value_slice(local->value, kind, &n);
        return n;
}

int local_peer_view(const LocalNode *local, const char *node_id, PeerView *ret) {
        const Peer *peer = value_peer(local->value, node_id);
        PeerLife life;

        if (!peer)
                return -ENOENT;

        consensus_peer_life(core_consensus(local->core), now_boottime(), node_id, &life);
        *ret = (PeerView){
                .peer = peer,
                .self = strcmp(node_id, local_node_id(local)) == 0,
                .live = life.live,
                .problem = life.live ? life.problem : PEER_PROBLEM_NONE,
                .hosts = life.hosts,
                .rejection = life.rejection,
        };
        if (ret->self)
                ret->last_seen = local_time(local);
        else if (life.last_heard > 0)
                ret->last_seen = usec_sub(local_time(local), usec_sub(now_boottime(), life.last_heard));
        return 0;
}

GPtrArray *local_presets(const LocalNode *local) {
        return presets_load(local->files->paths, local->value);
}

/* ---- the hooks ---- */

void local_run(LocalNode *local) {
        local->hooks->run(local->hooks_userdata);
}

void local_defer(LocalNode *local) {
        local->hooks->defer(local->hooks_userdata);
}

void local_submit(LocalNode *local, Change *change, usec_t deadline_usec, Call *call) {
        local->hooks->submit(local->hooks_userdata, change, deadline_usec, call);
}

void local_change(LocalNode *local, Change *change, usec_t deadline_usec, manager_answer_t done,
                void *userdata) {
        local_submit(local, change, deadline_usec, call_new(local->calls, done, userdata));
}

void local_status(LocalNode *local, ManagerStatus *ret) {
        local->hooks->status(local->hooks_userdata, ret);
}

void local_touch_status(LocalNode *local) {
        local->hooks->touch_status(local->hooks_userdata);
}
