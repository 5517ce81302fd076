/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sights.h"

#include "base/host-scope.h"
#include "base/list.h"
#include "cluster/secret-tries.h"

Sight sights[N_HOSTS];
unsigned n_probes[N_HOSTS];
unsigned lans[N_HOSTS];

const Sight at_home = {};
const Sight outside = { OBSERVATION_FAILED, LAN, REASON_TIMEOUT };
const Sight refused = { OBSERVATION_FAILED, LAN, REASON_CONNECTION_REFUSED };
const Sight no_such_name = { OBSERVATION_FAILED, "", REASON_NO_SUCH_HOST };
const Sight on_the_internet = { .address = INTERNET };
const Sight blocked = { OBSERVATION_FAILED, INTERNET, REASON_TIMEOUT };

typedef struct SlowProbe {
        Host *host;
        uint64_t number, round;
        usec_t ends;
} SlowProbe;
static GArray *slow_probes;

static const Sight *sight_of(size_t i, uint64_t round) {
        if (sights[i].fails_every > 0 && n_probes[i] % sights[i].fails_every == 0)
                return &refused;
        if (sights[i].rounds == (round % 2 == 0 ? ROUNDS_ODD : ROUNDS_EVEN))
                return &at_home;
        return &sights[i];
}

static void answer(Host *host, uint64_t number, uint64_t round) {
        const Sight *sight = sight_of((size_t) (host - cluster.hosts), round);
        Observation *observation = observation_new();

        observation->result = sight->result;
        observation->address = g_strdup(sight->address ?: LAN);
        observation->name_scope = sight->name_scope;
        observation->certificate_end = sight->certificate_end;
        if (sight->result != OBSERVATION_OK)
                observation_set_reason(observation,
                                &(Reason){ .kind = sight->kind,
                                                .text = (char *) reason_kind_to_string(sight->kind) });
        core_probed(host->core, host_now(host), number, observation);
}

/* As probes/secret-fence.c does. */
static bool ends_at_fence(size_t i, char *const *trusted) {
        if (!trusted || !text_is_private_address(sights[i].address ?: LAN))
                return false;
        for (size_t other = 0; other < N_HOSTS; other++)
                if (lans[i] > 0 && lans[other] == lans[i] && strv_has(trusted, cluster.hosts[other].id))
                        return false;
        return true;
}

static void withhold(Host *host, uint64_t number) {
        Observation *observation = observation_copy(&(Observation){ .result = OBSERVATION_ABSTAINED,
                        .name_scope = NAME_SCOPE_PRIVATE,
                        .keeps_pace = true });

        observation_set_reason(observation, &(Reason){ .kind = REASON_PASSWORD_WITHHELD,
                                                            .text = (char *) "not tried",
                                                            .field = (char *) FENCE_FIELD });
        core_probed(host->core, host_now(host), number, observation);
}

static bool probe(Host *host, const CoreEffect *effect) {
        const size_t i = (size_t) (host - cluster.hosts);

        if (effect->kind != CORE_PROBE)
                return false;
        if (ends_at_fence(i, effect->probe.fence)) {
                withhold(host, effect->number);
                return true;
        }
        n_probes[i]++;
        if (sights[i].takes > 0)
                g_array_append_val(slow_probes, ((SlowProbe){ host, effect->number, effect->probe.round,
                                                                cluster.now + sights[i].takes }));
        else
                answer(host, effect->number, effect->probe.round);
        return true;
}

bool play_slowly(usec_t lasts) {
        bool was_down = false;

        for (const usec_t end = cluster.now + lasts; cluster.now < end;) {
                cluster_play(SEC / 4);
                while (slow_probes->len > 0 &&
                                g_array_index(slow_probes, SlowProbe, 0).ends <= cluster.now) {
                        const SlowProbe slow = g_array_index(slow_probes, SlowProbe, 0);

                        g_array_remove_index(slow_probes, 0);
                        answer(slow.host, slow.number, slow.round);
                }
                was_down = was_down || cluster_state("nas") == CHECK_DOWN;
        }
        return was_down;
}

void add_check(const char *name, const char *fields) {
        g_autofree char *body = g_strdup_printf("{'name':'%s',%s}", name, fields);

        assert_done(cluster_change(CHANGE_ADD, "check", nullptr, body));
}

void edit(const char *fields) {
        assert_done(cluster_change(CHANGE_EDIT, "check", "nas", fields));
}

void prepare(unsigned n_at_home) {
        for (size_t i = 0; i < N_HOSTS; i++) {
                sights[i] = i < n_at_home ? at_home : outside;
                n_probes[i] = lans[i] = 0;
        }
        slow_probes = slow_probes ?: g_array_new(FALSE, FALSE, sizeof(SlowProbe));
        g_array_set_size(slow_probes, 0);
        cluster_options.intercept = probe;
}

void begin(unsigned n, unsigned n_at_home) {
        prepare(n_at_home);
        cluster_begin(n);
}

void join(unsigned i) {
        cluster_add(i, (char[]){ (char) ('a' + i), '\0' });
}

void restart_all(unsigned n) {
        for (unsigned i = 0; i < n; i++)
                host_stop(i);
        for (unsigned i = 0; i < n; i++)
                host_start(i);
}

const Check *find_check(const char *name) {
        g_autoptr(GPtrArray) checks = value_in_order(cluster_value(), RECORD_CHECK);

        FOREACH (const Check, check, checks)
                if (g_strcmp0(check->name, name) == 0)
                        return check;
        g_assert_not_reached();
}

char *list_voters(const char *name) {
        GString *names = g_string_new(nullptr);

        for (const Host *host = cluster.hosts; host < cluster.hosts + N_HOSTS; host++)
                if (host->id && votes_on_check(cluster_value(), find_check(name), host->id))
                        g_string_append(names, value_node_name(cluster_value(), host->id));
        return g_string_free(names, /* free_segment= */ FALSE);
}
