/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/secret-fence.h"

#include "base/list.h"
#include "cluster/secret-tries.h"
#include "config/host.h"
#include "net/address-order.h"
#include "net/clock.h"
#include "probes/context.h"

constexpr uint16_t ANY_PORT = 80; /* a route needs one */

struct SecretFence {
        char **interfaces;
        bool is_in_container;
        char *host;
        Resolve *lookup;
        void (*passed)(Probe *probe);
};

void probe_set_fence(Probe *probe, char *const *interfaces, bool is_in_container) {
        probe->fence = g_new0(SecretFence, 1);
        probe->fence->interfaces = g_strdupv((char **) interfaces);
        probe->fence->is_in_container = is_in_container;
}

SecretFence *secret_fence_free(SecretFence *fence) {
        if (!fence)
                return nullptr;

        (void) resolve_cancel(fence->lookup);
        g_strfreev(fence->interfaces);
        g_free(fence->host);
        g_free(fence);
        return nullptr;
}

/* A search domain may give "nas" a public address. That may be a stranger too. */
static bool may_be_stranger(const SecretFence *fence, const Address *address) {
        g_autofree char *interface = nullptr;

        if (address_scope(address) == SCOPE_HOST)
                return false;
        if (!address_is_private(address) && !host_looks_private(fence->host))
                return false;
        if (!address_has_route(address)) /* nothing can be sent there */
                return false;
        interface = address_network(address, fence->is_in_container);
        return !interface || !strv_has(fence->interfaces, interface);
}

static void withhold(Probe *probe, const ResolveAnswer *answer) {
        probe_note_lookup(probe, answer);
        probe->spares_target = true;
        probe_finish_with(probe, OBSERVATION_ABSTAINED,
                        &(Reason){ .kind = REASON_PASSWORD_WITHHELD,
                                        .text = (char *) "not tried, because another machine at this "
                                                         "private "
                                                         "address could get the check's secret",
                                        .hint = (char *) "to let this node probe, name it in --nodes",
                                        .field = (char *) FENCE_FIELD });
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Probe *probe = userdata;
        void (*const passed)(Probe *) = probe->fence->passed;

        probe->fence->lookup = nullptr;
        if (answer->result != RESOLVE_FOUND) {
                probe_note_lookup(probe, answer);
                return probe_finish_unresolved(probe, answer);
        }
        for (size_t i = 0; i < answer->n_addresses; i++)
                if (may_be_stranger(probe->fence, &answer->addresses[i]))
                        return withhold(probe, answer);

        probe->fence = secret_fence_free(probe->fence);
        probe->began_usec = now_boottime(); /* this lookup is no response time */
        passed(probe);
}

void secret_fence_start(Probe *probe, void (*passed)(Probe *probe)) {
        SecretFence *fence = probe->fence;

        fence->passed = passed;
        fence->host = check_target_host(probe->check) ?: g_strdup("");
        fence->lookup = resolve_start_in(probe->resolver, probe_dial_options(probe).family, fence->host,
                        ANY_PORT, probe->patience, on_resolved, probe);
        resolve_want_all(fence->lookup);
}

void secret_fence_expire(Probe *probe) {
        probe_expire_lookup(probe, TAKE_PTR(probe->fence->lookup));
}
