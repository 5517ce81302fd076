/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/secret-tries.h"

#include <string.h>

#include "base/host-scope.h"
#include "base/list.h"
#include "cluster/voters.h"
#include "config/host.h"
#include "model/kinds.h"
#include "model/level.h"
#include "model/proxy.h"
#include "model/reason.h"

/* A database check withholds its password by itself, unless it is insecure. */
static bool verifies_server(const Check *check) {
        if (check->insecure)
                return false;
        if (check->type == CHECK_HTTP)
                return g_ascii_strncasecmp(check->target ?: "", "https:", strlen("https:")) == 0;
        return check_is_database(check) || check_begins_with_tls(check);
}

static bool sends_secret(const Check *check) {
        Check sent = *check;
        g_auto(GStrv) keys = check_keys(check);

        sent.client_key = nullptr; /* it never leaves the node */
        return (keys && *keys) || check_has_secret(&sent, /* or_credential= */ true);
}

static bool has_loopback_target(const Check *check) {
        g_autofree char *host = check_target_host(check);

        return host && host_is_own(host);
}

bool check_exposes_secret(const Value *value, const Check *check) {
        TargetPlace place;

        if (!check_kind_has(check->type, KIND_CERTIFICATE) || verifies_server(check) || !sends_secret(check))
                return false;
        /* The user has chosen the proxy, and so the network. */
        if (proxy_is_set(check->proxy) || has_loopback_target(check))
                return false;
        place = check_target_place(value, check);
        return place == PLACE_PRIVATE || place == PLACE_BY_ADDRESS;
}

/* A check from before LEVEL_2_1 does not say which node took it. The oldest is the one that the check meant
 * before the cluster grew. */
uint64_t nodes_whose_turn_it_is(const Value *value, const Check *check) {
        const Reachers *record = value_object(value, RECORD_REACH, check->id);
        const uint64_t trying = record ? nodes_to_mask(value, record->trying) : 0;
        g_autoptr(GPtrArray) peers = nullptr;

        if (trying != 0)
                return trying;
        peers = value_in_order(value, RECORD_PEER);
        FOREACH (const Peer, peer, peers)
                if (!peer->joining)
                        return nodes_to_mask(value, (char *[]){ peer->node_id, nullptr });
        return 0;
}

static uint64_t trusted_nodes(const Value *value, const Check *check) {
        const Reachers *reach = check_reach(value, check);

        if (reach)
                return nodes_to_mask(value, reach->nodes) & ~nodes_to_mask(value, reach->by_public);
        if (value_level(value) < LEVEL_2_1) /* no master can give the next node its turn */
                return UINT64_MAX;
        return nodes_whose_turn_it_is(value, check);
}

char **secret_fence_of(const Value *value, const Check *check, const char *node_id) {
        uint64_t trusted;

        if (value_n_voters(value) == 1 && !check_reach(value, check))
                return nullptr;
        if (!check_exposes_secret(value, check))
                return nullptr;
        trusted = trusted_nodes(value, check);
        if (voters_include(voters_of_mask(trusted), value_voter_rank(value, node_id)))
                return nullptr;
        return nodes_from_mask(value, trusted) ?: g_new0(char *, 1);
}

bool probe_was_fenced(const Observation *probe) {
        return probe->reason && probe->reason->kind == REASON_PASSWORD_WITHHELD &&
               g_strcmp0(probe->reason->field, FENCE_FIELD) == 0;
}
