/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "office.h"

#include <string.h>

#include "base/list.h"

constexpr usec_t STEP_USEC = 250 * USEC_PER_MSEC;       /* a probe ends this much late, at most */
constexpr usec_t DATA_RETRY_USEC = 200 * USEC_PER_MSEC; /* both are those of Linux */
constexpr usec_t CONNECT_RETRY_USEC = SEC;
constexpr usec_t UPLINK_TEST_USEC = 3500 * USEC_PER_MSEC; /* the longest that the daemon takes */

typedef struct OfficeProbe {
        Host *host;
        const Core *core; /* the host may be restarted meanwhile */
        uint64_t number;
        usec_t ends;
        Observation *observation;
} OfficeProbe;

Office office;
static GQueue probes; /* by their ends */
static GRand *chance;
static usec_t uplink_tested_at; /* when the test of the only node ends; 0: none runs */
static usec_t stalled_until[3]; /* a tunnel delivers in order, so all its probes wait for a lost packet */

/* TCP repeats a packet until that and its answer arrive, and doubles the pause each time. */
static usec_t round_trip(usec_t first_retry) {
        usec_t took = office.delay;

        for (usec_t pause = first_retry; took < 2 * MINUTE; pause *= 2) {
                const bool arrives = g_rand_double(chance) >= office.loss;

                if (arrives && g_rand_double(chance) >= office.loss) /* and so does its answer */
                        break;
                took += pause;
        }
        return took;
}

static usec_t time_to_answer(unsigned node, unsigned n_trips) {
        usec_t took = 0;

        if (office.is_cut || office.is_cut_from[node])
                return USEC_INFINITY;
        if (office.kind == LINE_TUNNEL)
                took = usec_sub(stalled_until[node], cluster.now);
        if (took > MINUTE) /* ssh has given up, and connects again */
                return USEC_INFINITY;
        for (unsigned i = 0; i < n_trips; i++) {
                const bool connects = i == 0 && office.kind == LINE_ROUTE;
                const usec_t trip = round_trip(connects ? CONNECT_RETRY_USEC : DATA_RETRY_USEC);

                if (took == 0 && office.kind == LINE_TUNNEL && trip > office.delay)
                        stalled_until[node] = cluster.now + trip;
                took += trip;
        }
        return took;
}

static int compare_ends(const void *a, const void *b, void *userdata) {
        return ((const OfficeProbe *) a)->ends > ((const OfficeProbe *) b)->ends ? 1 : -1;
}

static void start_probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->probe.check->object;
        const unsigned node = (unsigned) (host - cluster.hosts);
        const bool is_path = g_str_equal(check->name, "line");
        const bool is_dead = !is_path && (g_strcmp0(office.dead_device, check->name) == 0 ||
                                                         g_strcmp0(office.dead_device, "*") == 0);
        const unsigned n_trips = is_path ? 1 : g_str_has_prefix(check->name, "web") ? 6 : 2;
        const usec_t on_line = usec_add(time_to_answer(node, n_trips), is_path ? office.path_takes : 0);
        const usec_t took = is_dead && office.answers == REASON_OTHER ? USEC_INFINITY : on_line;
        const bool times_out = took >= check_timeout(check);
        OfficeProbe *probe = g_new(OfficeProbe, 1);

        office.n_tests[node] += effect->probe.is_path_test;
        *probe = (OfficeProbe){ host, host->core, effect->number, .observation = observation_new() };
        probe->observation->total = times_out && office.refuses ? 0 : MIN(took, check_timeout(check));
        probe->ends = cluster.now + probe->observation->total;
        if ((times_out || is_dead) != check->invert) {
                probe->observation->result = OBSERVATION_FAILED;
                observation_set_reason(probe->observation,
                                times_out ? &(Reason){ REASON_TIMEOUT, .text = (char *) "timeout" }
                                          : &(Reason){ office.answers, .text = (char *) "a bad answer" });
        }
        g_queue_insert_sorted(&probes, probe, compare_ends, nullptr);
}

static bool intercept(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_PROBED)
                office.n_recorded += effect->probe.observation->result == OBSERVATION_FAILED;
        if (effect->kind == CORE_PROBE)
                start_probe(host, effect);
        if (effect->kind == CORE_TEST_UPLINK && uplink_tested_at == 0)
                uplink_tested_at = cluster.now + (office.lacks_uplink ? UPLINK_TEST_USEC : office.delay);
        return effect->kind == CORE_PROBE || effect->kind == CORE_TEST_UPLINK;
}

static void probe_free(void *p) {
        (void) observation_free(((OfficeProbe *) p)->observation);
        g_free(p);
}

static void forget_probes(Host *host) {
        for (GList *link = probes.head; link; link = link->next)
                if (((OfficeProbe *) link->data)->host == host)
                        ((OfficeProbe *) link->data)->core = nullptr;
}

static void end_probes(void) {
        if (uplink_tested_at > 0 && uplink_tested_at <= cluster.now) {
                uplink_tested_at = 0;
                if (cluster.hosts[0].core)
                        core_uplink_tested(cluster.hosts[0].core, host_now(&cluster.hosts[0]),
                                        office.lacks_uplink);
        }
        while (probes.head && ((OfficeProbe *) probes.head->data)->ends <= cluster.now) {
                OfficeProbe *probe = g_queue_pop_head(&probes);

                if (probe->core && probe->core == probe->host->core)
                        core_probed(probe->host->core, host_now(probe->host), probe->number,
                                        TAKE_PTR(probe->observation));
                probe_free(probe);
        }
}

void office_play(usec_t lasts) {
        const usec_t end = cluster.now + lasts;

        while (cluster.now < end) {
                const OfficeProbe *next = g_queue_peek_head(&probes);
                const usec_t until = MIN(next ? next->ends : end, MIN(end, cluster.now + STEP_USEC));

                cluster_play(usec_sub(until, cluster.now));
                end_probes();
        }
}

char *office_play_for_mails(usec_t lasts) {
        GString *text = g_string_new(nullptr);

        g_ptr_array_set_size(cluster.mails, 0);
        office_play(lasts);
        FOREACH (const Message, mail, cluster.mails)
                g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", mail->subject);
        return g_string_free(text, /* free_segment= */ FALSE);
}

void office_begin(unsigned n_nodes, uint32_t seed) {
        office = (Office){ .delay = 30 * USEC_PER_MSEC };
        chance = g_rand_new_with_seed(seed);
        uplink_tested_at = 0;
        memset(stalled_until, 0, sizeof stalled_until);
        cluster_options = (ClusterOptions){ .intercept = intercept, .started = forget_probes };
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'id':'id-line','name':'line','type':'tcp','target':'127.0.0.1:1081'}"));
        office_play(MINUTE);
        g_assert_cmpint(cluster_state("line"), ==, CHECK_UP);
}

void office_end(void) {
        g_queue_clear_full(&probes, probe_free);
        g_rand_free(chance);
        cluster_end();
}

void office_add_device(const char *name, const char *members) {
        g_autofree char *check = g_strdup_printf(
                        "{'id':'%s','name':'%s','type':'tcp','target':'%s.lan:%u','via':'line'%s}", name,
                        name, name, 1000 + g_str_hash(name) % 60000, members);

        assert_done(cluster_change(CHANGE_ADD, "check", nullptr, check));
}
