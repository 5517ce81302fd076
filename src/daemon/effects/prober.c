/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/prober.h"

#include <assert.h>

#include "api/container.h"
#include "cluster/reach.h"
#include "cluster/verified-server.h"
#include "cluster/voters.h"
#include "effects/drop-journal.h"
#include "effects/node-journal.h"
#include "effects/resolvers-file.h"
#include "effects/shared-interfaces.h"
#include "model/dns.h"
#include "node/identity-files.h"
#include "probes/probe.h"
#include "probes/secret-fence.h"
#include "probes/uplink-control.h"

#define OVERLOAD_USEC USEC_PER_MINUTE /* after the last probe that began late */
#define UPLINK_TEST_USEC (3 * USEC_PER_SEC)

typedef struct Running {
        Prober *prober;
        uint64_t number;
        Record *check;
        Probe *probe;
        bool is_path_test;
} Running;

struct Prober {
        LocalNode *local;
        Measurements *measurements;
        prober_probed_t probed;
        void *userdata;
        DnsMemory dns_memory;
        FamilyMemory families;
        Network *network;
        ProbeContext *context;
        GHashTable *running;   /* number -> Running */
        GHashTable *abstained; /* check ID -> reason, so that only changes are logged */
        DropJournal *drops;
        UplinkControl *uplink_test; /* NULL: none runs */
        bool overloaded; /* as last logged */
};

static void running_free(void *p) {
        Running *running = p;

        (void) probe_cancel(running->probe);
        (void) record_unref(running->check);
        g_free(running);
}

static usec_t loop_stalled(void *userdata) {
        const Prober *prober = userdata;
        return loop_stalled_usec(prober->local->loop);
}

static void on_hasten(void *userdata, const char *check_id) {
        LocalNode *local = ((Prober *) userdata)->local;

        core_hasten(local->core, instant_now(), check_id);
        local_defer(local);
}

static void on_memory_changed(void *userdata) {
        const Prober *prober = userdata;

        resolvers_file_write(prober->local, &prober->dns_memory, &prober->families);
}

int prober_new(LocalNode *local, Measurements *measurements, prober_probed_t probed, void *userdata,
                Prober **ret) {
        _cleanup_(prober_freep) Prober *prober = NULL;
        int r;

        assert(local);
        assert(ret);

        prober = g_new0(Prober, 1);
        prober->local = local;
        prober->measurements = measurements;
        prober->probed = probed;
        prober->userdata = userdata;
        prober->running = g_hash_table_new_full(g_int64_hash, g_int64_equal, NULL, running_free);
        prober->abstained = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        prober->drops = drop_journal_new();
        prober->dns_memory = (DnsMemory){ .changed = on_memory_changed, .userdata = prober };
        prober->families = (FamilyMemory){ .changed = on_memory_changed, .userdata = prober };
        resolvers_file_read(local, &prober->dns_memory, &prober->families);

        r = network_new(loop_probe_event(local->loop),
                        &(NetworkOptions){ .dns_memory = &prober->dns_memory,
                                        .families = &prober->families },
                        &prober->network);
        if (r < 0)
                return r;
        r = probe_context_new(prober->network, loop_stalled, prober, &prober->context);
        if (r < 0)
                return r;

        probe_context_set_hasten(prober->context, on_hasten);
        *ret = TAKE_PTR(prober);
        return 0;
}

Prober *prober_free(Prober *prober) {
        if (!prober)
                return NULL;

        g_hash_table_unref(prober->running);
        g_hash_table_unref(prober->abstained);
        (void) drop_journal_free(prober->drops);
        (void) uplink_control_free(prober->uplink_test);
        (void) probe_context_free(prober->context);
        (void) network_free(prober->network);
        g_strfreev(prober->dns_memory.servers);
        g_free(prober);
        return NULL;
}

void prober_reload(Prober *prober) {
        assert(prober);
        network_reload(prober->network);
}

/* ---- results ---- */

void prober_committed(Prober *prober, const Value *before, const Delta *delta) {
        for (unsigned i = 0; i < delta->ops->len; i++) {
                const DeltaOp *op = g_ptr_array_index(delta->ops, i);
                const Check *old =
                                op->kind == RECORD_CHECK ? value_object(before, RECORD_CHECK, op->id) : NULL;
                const Check *new = old && op->record ? op->record->object : NULL;

                if (old && (!new || new->disabled || !check_logs_in_first(new)))
                        probe_context_end_session(prober->context, op->id);
                if (old && (!new || check_probes_differently(old, new))) {
                        probe_context_forget(prober->context, op->id);
                        (void) g_hash_table_remove(prober->abstained, op->id);
                        drop_journal_forget(prober->drops, op->id);
                }
        }
}

char **prober_readings(const Prober *prober, const char *check_id) {
        return probe_context_readings(prober->context, check_id);
}

const char *prober_abstention(const Prober *prober, const char *check_id) {
        return g_hash_table_lookup(prober->abstained, check_id);
}

const FamilyMemory *prober_families(const Prober *prober) {
        static const FamilyMemory nothing_known;

        return prober ? &prober->families : &nothing_known;
}

bool prober_is_overloaded(const Prober *prober) {
        usec_t last = prober ? probe_context_overloaded(prober->context) : 0;

        return last > 0 && now_boottime() < usec_add(last, OVERLOAD_USEC);
}

uint64_t prober_n_late(const Prober *prober) {
        return probe_context_n_late(prober->context);
}

static void log_overload(Prober *prober) {
        bool overloaded = prober_is_overloaded(prober);

        if (overloaded == prober->overloaded)
                return;
        prober->overloaded = overloaded;
        node_journal_overload(overloaded);
        local_touch_status(prober->local);
}

static void log_abstention(Prober *prober, const Check *check, const Observation *observation) {
        bool abstains = observation->result == OBSERVATION_ABSTAINED;

        if (prober->overloaded) /* one entry is enough for thousands of checks */
                return;
        if (abstains ? g_hash_table_replace(
                                       prober->abstained, g_strdup(check->id), g_strdup(observation->detail))
                     : g_hash_table_remove(prober->abstained, check->id))
                node_journal_abstention(check, observation);
}

void prober_record(Prober *prober, const Check *check, Observation *observation) {
        LocalNode *local = prober->local;

        measurements_probed(prober->measurements, local->value, observation);
        prober->probed(prober->userdata, observation);
        log_overload(prober);
        log_abstention(prober, check, observation);
        if (observation->result == OBSERVATION_FAILED &&
                        !recent_is_failing(verdict_recent(core_verdict(local->core), check->id)))
                drop_journal_add(prober->drops, check, observation, now_boottime());
        if (observation->round != 0)
                node_journal_vote(check, observation);
}

static void on_probe_done(void *userdata, Observation *observation) {
        Running *running = userdata;
        Prober *prober = running->prober;
        LocalNode *local = prober->local;
        const Check *check = running->check->object;

        running->probe = NULL; /* frees itself after this call */
        if (!observation) {
                core_probe_dropped(local->core, running->number);
                (void) g_hash_table_remove(prober->running, &running->number);
                return;
        }
        if (tries_for_vote(local->value, check, local_node_id(local))) /* a try leaves no trace */
                (void) g_hash_table_remove(prober->abstained, check->id);
        else if (!running->is_path_test && !core_holds_result(local->core, running->number, observation))
                prober_record(prober, check, observation);
        core_probed(local->core, instant_now(), running->number, observation);
        (void) g_hash_table_remove(prober->running, &running->number);
        local_defer(local);
}

/* ---- effects ---- */

ProbeContext *prober_context(Prober *prober) {
        const ClusterMeta *meta = value_meta(core_value(prober->local->core));

        probe_context_set_resolvers(prober->context, meta ? meta->resolvers : NULL);
        probe_context_set_proxy(prober->context, meta ? meta->proxy : NULL);
        probe_context_set_own_certificate(
                        prober->context, identity_valid_from(prober->local->files->identity));
        return prober->context;
}

static bool is_down(const Prober *prober, const Check *check) {
        const CheckStatus *status = value_object(core_value(prober->local->core), RECORD_STATUS, check->id);

        return status && status->state == CHECK_DOWN;
}

static void set_login_facts(const Prober *prober, Probe *probe, const Check *check) {
        const Value *value = core_value(prober->local->core);
        const CheckStatus *status = value_object(value, RECORD_STATUS, check->id);
        const int rank = voters_rank(
                        check_probers(value, check), value_voter_rank(value, local_node_id(prober->local)));

        probe_set_login_facts(probe, (unsigned) MAX(rank, 0), status && status->was_known);
}

void prober_set_fence(const Prober *prober, Probe *probe, char *const *trusted) {
        g_auto(GStrv) interfaces = shared_interfaces(prober->local, trusted);

        probe_set_fence(probe, interfaces, is_in_container());
}

void prober_start(Prober *prober, const CoreEffect *effect) {
        Running *running = g_new0(Running, 1);

        running->prober = prober;
        running->number = effect->number;
        running->check = record_ref(effect->probe.check);
        running->is_path_test = effect->probe.is_path_test;
        running->probe = probe_start(prober_context(prober), running->check->object, effect->probe.round,
                        effect->probe.due, on_probe_done, running);
        if (effect->probe.is_lone_voter)
                probe_set_lone_voter(running->probe);
        if (effect->probe.fence)
                prober_set_fence(prober, running->probe, effect->probe.fence);
        if (check_may_have_verified_server(core_value(prober->local->core), running->check->object))
                probe_set_verified_before(running->probe);
        if (is_down(prober, running->check->object))
                probe_set_check_down(running->probe);
        if (check_logs_in_first(running->check->object))
                set_login_facts(prober, running->probe, running->check->object);
        (void) g_hash_table_insert(prober->running, &running->number, running);
}

void prober_outdate(Prober *prober, const Check *check) {
        probe_context_outdate(prober_context(prober), check);
}

static void on_uplink_tested(void *userdata, bool is_dead) {
        Prober *prober = userdata;

        prober->uplink_test = uplink_control_free(prober->uplink_test);
        core_uplink_tested(prober->local->core, instant_now(), is_dead);
        local_defer(prober->local);
}

void prober_test_uplink(Prober *prober) {
        const ClusterMeta *meta = value_meta(core_value(prober->local->core));
        g_autofree char *servers = meta && meta->resolvers ? resolvers_join(meta->resolvers) : NULL;
        Resolver *resolver;

        /* Without the test, a missing beat counts. */
        if (prober->uplink_test || network_resolver(prober->network, servers, &resolver) < 0)
                return;
        dns_controls_survey(resolver_controls(resolver));
        if (uplink_control_new(prober->network->event, resolver, now_boottime() + UPLINK_TEST_USEC,
                            UPLINK_TEST_USEC, &prober->uplink_test) >= 0)
                uplink_control_judge(prober->uplink_test, on_uplink_tested, prober);
        (void) resolver_release(resolver);
}

void prober_cancel(Prober *prober, uint64_t number) {
        assert(prober);
        (void) g_hash_table_remove(prober->running, &number);
}
