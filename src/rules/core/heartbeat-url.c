/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The master calls heartbeat_url once a minute. If that fails, it asks one node after the other. A call is
 * the probe of an HTTP check that is not in the cluster state.
 *
 * While no alert can deliver, or no one learns that a DOWN has failed, the outside service is the last way
 * to reach a person. So the calls stop. */

#include <string.h>

#include "alerts/alerts.h"
#include "alerts/untold.h"
#include "base/text.h"
#include "core/state.h"
#include "model/proxy.h"
#include "wire/codec.h"

#define CALL_USEC (10 * USEC_PER_SEC)
#define RESULT_USEC (CALL_USEC + 2 * USEC_PER_SEC)

void heartbeat_url_done(HeartbeatCalls *calls) {
        g_free(calls->url);
        g_free(calls->problem);
        g_free(calls->caller);
        g_free(calls->first_problem);
        *calls = (HeartbeatCalls){};
}

static void set_problem(Core *core, const char *problem) {
        HeartbeatCalls *calls = &core->heartbeat;
        bool was_failing = calls->problem;
        CoreEffect *effect;

        g_free(calls->problem);
        calls->problem = text_is_set(problem) ? text_clean(problem, DETAIL_MAX_BYTES) : NULL;
        if (was_failing == text_is_set(problem))
                return;
        effect = core_emit(core, CORE_HEARTBEAT);
        effect->heartbeat.works = was_failing;
        effect->heartbeat.problem = g_strdup(calls->problem);
}

static void call(Core *core, Instant now) {
        const Check check = {
                .id = (char *) "heartbeat_url",
                .name = (char *) "heartbeat_url",
                .type = CHECK_HTTP,
                .target = core->heartbeat.url,
                .timeout = CALL_USEC,
                .expect_status = (char *) "200-299",
                .proxy = (char *) PROXY_NONE, /* the URL is a secret */
        };
        CoreEffect *effect;

        if (core->heartbeat.number > 0)
                return;
        effect = core_emit(core, CORE_PROBE);
        effect->number = core->heartbeat.number = ++core->last_number;
        effect->probe.check = record_new(RECORD_CHECK, check_copy(&check));
        effect->probe.due = now.boottime;
}

/* ---- the master ---- */

static void end_round(Core *core, char *problem) {
        set_problem(core, problem);
        for (size_t i = 0; i < value_n_voters(core->value); i++)
                if (strcmp(value_voter(core->value, i), core->node_id) != 0)
                        (void) core_send(core, value_voter(core->value, i), METHOD_HEARTBEAT_STATE,
                                        &heartbeat_result_type,
                                        &(HeartbeatResult){ core->heartbeat.problem });
}

static void try_next(Core *core, Instant now) {
        size_t own = (size_t) MAX(value_voter_rank(core->value, core->node_id), 0),
               n = value_n_voters(core->value);
        HeartbeatCalls *calls = &core->heartbeat;

        while (calls->n_tried < n) {
                const char *node_id = value_voter(core->value, (own + calls->n_tried++) % n);

                if (strcmp(node_id, core->node_id) == 0)
                        call(core, now);
                else if (g_hash_table_contains(core->connected, node_id))
                        (void) core_send(core, node_id, METHOD_HEARTBEAT_CALL, &heartbeat_result_type,
                                        &(HeartbeatResult){});
                else
                        continue;
                calls->caller = g_strdup(node_id);
                calls->result_by = now.boottime + RESULT_USEC;
                return;
        }
        end_round(core, calls->first_problem);
}

static void take_result(Core *core, Instant now, const char *from, const char *problem) {
        HeartbeatCalls *calls = &core->heartbeat;

        if (g_strcmp0(from, calls->caller) != 0)
                return;
        g_clear_pointer(&calls->caller, g_free);
        if (!core_is_master(core, now))
                return;
        calls->first_problem = calls->first_problem ?: g_strdup(problem);
        if (text_is_set(problem))
                try_next(core, now);
        else
                end_round(core, /* problem= */ NULL);
}

static bool follow_url(Core *core) {
        const ClusterMeta *meta = value_meta(core->value);
        const char *url = meta && text_is_set(meta->heartbeat_url) ? meta->heartbeat_url : NULL;

        if (g_strcmp0(url, core->heartbeat.url) == 0)
                return false;
        if (core->heartbeat.number > 0)
                core_emit(core, CORE_CANCEL)->number = core->heartbeat.number;
        set_problem(core, NULL);
        heartbeat_url_done(&core->heartbeat);
        core->heartbeat.url = g_strdup(url);
        return true;
}

bool heartbeat_url_decide(Core *core, Instant now) {
        HeartbeatCalls *calls = &core->heartbeat;

        if (follow_url(core))
                return true;
        if (calls->caller && now.boottime >= calls->result_by) {
                take_result(core, now, calls->caller, "timeout");
                return true;
        }
        if (!calls->url || calls->caller || now.boottime < calls->next_at)
                return false;
        calls->next_at = 0; /* a new master begins at once */
        if (!core_is_master(core, now))
                return false;

        calls->next_at = usec_add(now.boottime, core->timing.heartbeat_url);
        if (core_heartbeat_is_stopped(core, now.realtime))
                return true;
        calls->n_tried = 0;
        g_clear_pointer(&calls->first_problem, g_free);
        try_next(core, now);
        return true;
}

usec_t heartbeat_url_deadline(const Core *core) {
        return core->heartbeat.caller ? core->heartbeat.result_by : core->heartbeat.next_at ?: USEC_INFINITY;
}

/* ---- every node ---- */

/* A server may repeat the URL after its status or in a redirect, and the URL is a secret. */
static char *problem_of(const Observation *observation) {
        const char *detail = observation->detail ?: "";
        size_t n = strcspn(detail, "/?");

        if (observation->result == OBSERVATION_OK)
                return NULL;
        if (observation->http_status > 0 && observation->http_status / 100 != 2)
                return g_strdup_printf("status %" G_GUINT64_FORMAT, observation->http_status);
        return n > 0 ? text_clean(detail, MIN(n, DETAIL_MAX_BYTES)) : g_strdup("failed");
}

void heartbeat_url_probed(Core *core, Instant now, uint64_t number, const Observation *observation) {
        const char *leader = consensus_leader(core->consensus);
        g_autofree char *problem = NULL;

        if (number == 0 || number != core->heartbeat.number)
                return;
        core->heartbeat.number = 0;
        problem = problem_of(observation);
        if (strcmp(leader, core->node_id) == 0)
                take_result(core, now, leader, problem);
        else if (*leader)
                (void) core_send(core, leader, METHOD_HEARTBEAT_CALLED, &heartbeat_result_type,
                                &(HeartbeatResult){ problem });
}

int heartbeat_url_receive(Core *core, Instant now, const char *from, const char *method, const char *params,
                size_t size, char **reterr) {
        _cleanup_(heartbeat_result_freep) HeartbeatResult *result = NULL;
        int r = codec_decode(&heartbeat_result_type, params, size, (void **) &result, reterr);
        bool is_from_master = strcmp(from, consensus_leader(core->consensus)) == 0;
        HeartbeatCalls *calls = &core->heartbeat;

        (void) follow_url(core);
        if (r < 0 || !calls->url)
                return r;
        if (strcmp(method, METHOD_HEARTBEAT_CALLED) == 0)
                take_result(core, now, from, result->problem);
        else if (is_from_master && strcmp(method, METHOD_HEARTBEAT_STATE) == 0)
                set_problem(core, result->problem);
        else if (is_from_master && strcmp(method, METHOD_HEARTBEAT_CALL) == 0 &&
                        now.boottime >= calls->called_at + core->timing.heartbeat_url / 60) {
                calls->called_at = now.boottime;
                call(core, now);
        }
        return 0;
}

const char *core_heartbeat_problem(const Core *core) {
        return core->heartbeat.problem;
}

bool core_heartbeat_is_stopped(const Core *core, usec_t realtime_usec) {
        if (!core->heartbeat.url)
                return false;
        return outage_is_untold(core->value) ||
               alerts_are_all_retrying(core->value, usec_sub(realtime_usec, core->timing.alert_failing));
}
