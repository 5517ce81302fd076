/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/reach.h"

#include <assert.h>
#include <string.h>

#include "base/host-scope.h"
#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"
#include "cluster/check-server.h"
#include "cluster/paths.h"
#include "config/host.h"
#include "config/own-host.h"
#include "model/kinds.h"
#include "model/level.h"
#include "model/proxy.h"

static bool has_server(const Check *check) {
        if (check->type == CHECK_DNS || check->type == CHECK_ICMP || check->type == CHECK_HTTP)
                return true;
        return check->type != CHECK_NODE && check_kinds[check->type].form == TARGET_ADDRESS;
}

/* An inverted check passes on a node that does not reach its target. */
static bool is_exempt(const Check *check) {
        return !has_server(check) || check->invert || (check->nodes && *check->nodes);
}

/* The probes then have the address of a proxy or of the node's resolver, which may be private for any
 * site. */
static bool has_go_between(const Value *value, const Check *check) {
        const ClusterMeta *meta = value_meta(value);

        if (check->type == CHECK_DNS)
                return !(check->resolvers && *check->resolvers);
        if (text_is_set(check->proxy))
                return proxy_is_set(check->proxy);
        return check->type == CHECK_HTTP && meta && proxy_is_set(meta->proxy);
}

static bool has_several_hosts(const Value *value) {
        g_autoptr(GPtrArray) peers = value_in_order(value, RECORD_PEER);

        return !peers_share_host(peers);
}

/* A port that must stay closed must be closed on every host. */
static TargetPlace place_on_own_host(const Check *check) {
        const OwnTarget target = check_own_target(check);

        if (target == OWN_TARGET_NONE)
                return PLACE_EXEMPT;
        return target == OWN_TARGET_PLUGIN || check->invert ? PLACE_EVERY_HOST : PLACE_LOOPBACK;
}

TargetPlace check_target_place(const Value *value, const Check *check) {
        const TargetPlace own = place_on_own_host(check);
        g_autofree char *host = NULL;

        assert(value);

        /* The tunnels of all nodes end in one office, so one that is dead is no outage of that line. */
        if (own != PLACE_EXEMPT && value_level(value) >= LEVEL_2_1 && has_several_hosts(value) &&
                        !check_is_path(value, check))
                return own;
        if (is_exempt(check))
                return PLACE_EXEMPT;
        if (check_has_path(check)) /* whatever its name is, only the nodes with the line reach it */
                return PLACE_PRIVATE;
        host = check->type == CHECK_DNS ? g_strdup(check->target) : check_target_host(check);
        if (host && host_looks_private(host))
                return PLACE_PRIVATE;
        if (!host || g_hostname_is_ip_address(host) || has_go_between(value, check))
                return PLACE_PUBLIC;
        return PLACE_BY_ADDRESS;
}

bool place_is_private(TargetPlace place) {
        return place == PLACE_PRIVATE || place_is_each_host(place);
}

bool place_is_each_host(TargetPlace place) {
        return place == PLACE_LOOPBACK || place == PLACE_EVERY_HOST;
}

static NameScope scope_of_address(const Observation *probe) {
        if (!text_is_set(probe->address))
                return NAME_SCOPE_UNKNOWN;
        return text_is_private_address(probe->address) ? NAME_SCOPE_PRIVATE : NAME_SCOPE_PUBLIC;
}

void probe_omit_plain_scope(Observation *probe) {
        assert(probe);

        if (probe->name_scope == scope_of_address(probe))
                probe->name_scope = NAME_SCOPE_UNKNOWN;
}

TargetPlace place_of_probe(TargetPlace place, const Observation *probe) {
        NameScope scope;

        if (place != PLACE_BY_ADDRESS)
                return place;
        scope = probe->name_scope != NAME_SCOPE_UNKNOWN ? probe->name_scope : scope_of_address(probe);
        if (scope == NAME_SCOPE_UNKNOWN)
                return PLACE_BY_ADDRESS;
        return scope == NAME_SCOPE_PRIVATE ? PLACE_PRIVATE : PLACE_PUBLIC;
}

bool probe_earns_vote(TargetPlace place, const Observation *probe) {
        assert(probe);

        if (place == PLACE_EVERY_HOST)
                return probe->result != OBSERVATION_ABSTAINED;
        return place != PLACE_EXEMPT &&
               (probe->result == OBSERVATION_OK || place_of_probe(place, probe) == PLACE_PUBLIC);
}

void earned_add(Earned *earned, int rank, TargetPlace place, const Observation *probe) {
        assert(earned);

        if (rank < 0 || rank >= PEERS_MAX || !probe_earns_vote(place, probe))
                return;
        earned->nodes |= UINT64_C(1) << rank;
        if (place_is_private(place_of_probe(place, probe)))
                earned->privately |= UINT64_C(1) << rank;
}

static bool has_same_way(const Check *before, const Check *after) {
        return check_has_path(before) == check_has_path(after) &&
               object_field_equal(object_field(&check_type, "resolvers"), before, after) &&
               object_field_equal(object_field(&check_type, "proxy"), before, after);
}

static bool has_same_program(const Check *before, const Check *after) {
        const size_t n = strcspn(before->target, " \t");

        return n == strcspn(after->target, " \t") && strncmp(before->target, after->target, n) == 0;
}

/* "127.0.0.1:8080" is the service "localhost:8080", and so is a command with a new limit. If its hosts had
 * to pass again, one that is failing would drop out, and the edit would end the outage. */
static bool has_same_local_service(const Check *before, const Check *after) {
        if (before->type != after->type)
                return false;
        return after->type == CHECK_EXEC ? has_same_program(before, after)
                                         : check_has_same_port(before, after);
}

bool check_keeps_reach(const Check *before, const Check *after) {
        const TargetPlace own = place_on_own_host(after);

        if (place_on_own_host(before) != own)
                return false;
        if (own == PLACE_EVERY_HOST) /* a new limit for the disks concerns the same hosts */
                return true;
        if (own == PLACE_LOOPBACK && has_same_local_service(before, after))
                return true;
        if (own == PLACE_EXEMPT && (is_exempt(before) || is_exempt(after)))
                return false;
        return has_same_way(before, after) && check_has_same_server(before, after);
}

bool votes_are_earned(const Value *value) {
        return value_level(value) >= LEVEL_2_0;
}

const Reachers *check_reach(const Value *value, const Check *check) {
        const Reachers *reach = value_object(value, RECORD_REACH, check->id);

        return reach && reach->nodes && *reach->nodes ? reach : NULL;
}

uint64_t nodes_to_mask(const Value *value, char *const *ids) {
        uint64_t mask = 0;

        for (char *const *id = ids; id && *id; id++) {
                const int rank = value_voter_rank(value, *id);

                if (rank >= 0 && rank < PEERS_MAX)
                        mask |= UINT64_C(1) << rank;
        }
        return mask;
}

char **nodes_from_mask(const Value *value, uint64_t mask) {
        g_autoptr(GStrvBuilder) ids = NULL;

        if (mask == 0)
                return NULL;
        ids = g_strv_builder_new();
        for (size_t i = 0; i < MIN(value_n_voters(value), PEERS_MAX); i++)
                if (mask >> i & 1)
                        g_strv_builder_add(ids, value_voter(value, i));
        return g_strv_builder_end(ids);
}

bool tries_for_vote(const Value *value, const Check *check, const char *node_id) {
        const Reachers *reach = check_reach(value, check);

        return reach && !strv_has(reach->nodes, node_id) && value_voter_rank(value, node_id) >= 0;
}
