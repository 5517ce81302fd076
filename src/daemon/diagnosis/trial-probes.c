/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagnosis/trial-probes.h"

#include <string.h>

#include "api/trial.h"
#include "base/list.h"
#include "base/names.h"
#include "cluster/paths.h"
#include "cluster/secret-tries.h"
#include "cluster/verified-server.h"
#include "config/validate.h"
#include "loop/journal.h"
#include "model/to-phrase.h"
#include "probes/probe.h"
#include "transport/transport.h"
#include "verdict/line.h"
#include "wire/codec.h"

struct TrialProbes {
        LocalNode *local;
        Prober *prober;
        GPtrArray *running; /* of TrialProbe */
};

typedef struct TrialProbe {
        TrialProbes *probes;
        Check *check;
        bool is_shortened; /* its timeout */
        ProbeContext *context;
        Probe *probe;
        Check *path;          /* it is being tested */
        Observation *failure; /* that waits for this test */
        ExplainedVote *vote;
        sd_event_source *end;

        /* The vote goes to another node, or else to the function. */
        TransportCall *call;
        trial_probed_t done;
        void *userdata;
} TrialProbe;

static void trial_probe_free(void *p) {
        TrialProbe *run = p;

        if (run->call)
                transport_call_fail(run->call, "the node is stopping");
        (void) probe_cancel(run->probe);
        probe_context_forget(run->context, run->check->id);
        probe_context_end_session(run->context, run->check->id);
        sd_event_source_disable_unref(run->end);
        (void) explained_vote_free(run->vote);
        (void) check_free(run->check);
        (void) check_free(run->path);
        (void) observation_free(run->failure);
        g_free(run);
}

/* ---- the end of a probe ---- */

static int on_end(sd_event_source *source, void *userdata) {
        TrialProbe *run = userdata;

        if (run->call) {
                g_autofree char *text = codec_encode_text(&explained_vote_type, run->vote);

                transport_call_reply(TAKE_PTR(run->call), text);
        } else
                run->done(run->userdata, run->vote);
        g_ptr_array_remove_fast(run->probes->running, run);
        return 0;
}

/* What a probe leaves behind must not be dropped from within its callback. */
static void finish(TrialProbe *run, const Observation *observation) {
        _cleanup_(reason_freep) Reason *reason =
                        observation_reason_with_excerpt(observation, observation->excerpt);
        g_autofree char *detail = reason_to_phrase(reason);

        run->vote = explained_vote_copy(&(ExplainedVote){
                        .result = (char *) observation_result_to_string(observation->result),
                        .counts = true,
                        .detail = detail,
                        .address = observation->address,
                        .name_scope = observation->name_scope,
                        .total = observation->total,
                        .resolve = observation->resolve,
                        .connect = observation->connect,
                        .tls = observation->tls,
                        .first_byte = observation->first_byte,
                        .certificate_expires = observation->certificate_end,
                        .failed_step = observation->failed_step,
        });
        run->vote->reason = *detail ? reason_for_clients(reason) : NULL;
        (void) end_of_turn(run->probes->local->event, &run->end, on_end, run);
}

static void abstain(TrialProbe *run, const char *reason) {
        finish(run, &(Observation){ .result = OBSERVATION_ABSTAINED, .detail = (char *) reason });
}

static void on_path_tested(void *userdata, Observation *test) {
        TrialProbe *run = userdata;

        run->probe = NULL;
        result_follow_test(run->failure, run->path, test);
        finish(run, run->failure);
        (void) observation_free(test);
}

/* Both probes together keep the limit of a dry run, as far as a test can then pass. */
static void test_path(TrialProbe *run, const Check *path, Observation *failure_consumed) {
        const LocalNode *local = run->probes->local;
        const usec_t rest = MAX(usec_sub(TRIAL_TIMEOUT_MAX_USEC, failure_consumed->total), USEC_PER_SEC);
        g_auto(GStrv) fence = secret_fence_of(local->value, path, local_node_id(local));

        run->failure = failure_consumed;
        run->path = check_copy(path);
        run->path->timeout = MIN(check_timeout(path), rest);
        run->probe = probe_start(
                        run->context, run->path, /* round= */ 0, now_boottime(), on_path_tested, run);
        if (fence)
                prober_set_fence(run->probes->prober, run->probe, fence);
}

static void on_probed(void *userdata, Observation *observation) {
        TrialProbe *run = userdata;
        const bool ran_out = observation->total + USEC_PER_SEC >= TRIAL_TIMEOUT_MAX_USEC;
        const Check *path = check_path(run->probes->local->value, run->check);

        run->probe = NULL; /* frees itself after this call */
        if (run->is_shortened && ran_out)
                abstain(run, "no result within 1m, the limit of a dry run");
        else if (path && result_needs_path_test(run->check, observation))
                test_path(run, path, TAKE_PTR(observation));
        else
                finish(run, observation);
        (void) observation_free(observation);
}

/* ---- the start ---- */

/* Why this node does not probe, or NULL. The check may come from another node. The caller frees. */
static char *find_obstacle(const TrialProbes *probes, const Check *check) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;

        if (!check_has_probe(check) || object_validate(&check_type, check, &diagnostic) < 0)
                return g_strdup("the check is not valid on this node");
        if (probes->running->len >= TRIALS_AT_ONCE)
                return g_strdup("too many dry runs at once");
        return NULL;
}

/* A trial reaches any target and runs plug-ins, and no change of the configuration records it. */
static void log_start(const LocalNode *local, const char *origin, const Check *check) {
        g_autofree char *target = check_target_masked(check);

        journal_event(EVENT_TRIAL, JOURNAL_FIELDS({ JOURNAL_ORIGIN, origin }, { JOURNAL_DETAIL, target }),
                        "Trying a check for node %s: %s %s", value_node_name(local->value, origin),
                        check_type_name(check), target);
}

/* The trial of an edit votes as the stored check would afterwards. */
static bool has_verified_before(const Value *value, const Check *check) {
        const Check *stored = check->id ? value_object(value, RECORD_CHECK, check->id) : NULL;

        return stored && g_strcmp0(stored->target, check->target) == 0 &&
               check_may_have_verified_server(value, stored);
}

static TrialProbe *start(TrialProbes *probes, const char *origin, const TryParams *params) {
        g_autofree char *obstacle = find_obstacle(probes, params->check);
        TrialProbe *run = g_new0(TrialProbe, 1);

        run->probes = probes;
        run->context = prober_context(probes->prober);
        run->check = check_copy(params->check);
        g_free(run->check->id); /* probes keep state by this ID */
        run->check->id = g_uuid_string_random();
        run->is_shortened = check_timeout(run->check) > TRIAL_TIMEOUT_MAX_USEC;
        if (run->is_shortened)
                run->check->timeout = TRIAL_TIMEOUT_MAX_USEC;
        g_ptr_array_add(probes->running, run);
        if (obstacle) {
                abstain(run, obstacle);
                return run;
        }

        log_start(probes->local, origin, run->check);
        run->probe = probe_start(run->context, run->check, /* round= */ 0, now_boottime(), on_probed, run);
        probe_set_trial(run->probe);
        if (params->is_lone_voter)
                probe_set_lone_voter(run->probe);
        if (params->has_fence && !strv_has(params->trusted, local_node_id(probes->local)))
                prober_set_fence(probes->prober, run->probe, params->trusted);
        if (has_verified_before(probes->local->value, params->check))
                probe_set_verified_before(run->probe);
        return run;
}

void trial_probes_start(TrialProbes *probes, const TryParams *params, trial_probed_t done, void *userdata) {
        TrialProbe *run = start(probes, local_node_id(probes->local), params);

        run->done = done;
        run->userdata = userdata;
}

void trial_probes_call(TrialProbes *probes, const char *from, const char *params, TransportCall *call) {
        _cleanup_(try_params_freep) TryParams *decoded = NULL;
        g_autofree char *error = NULL;

        if (codec_decode(&try_params_type, params, strlen(params), (void **) &decoded, &error) < 0 ||
                        !decoded->check)
                transport_call_fail(call, error ?: "no check");
        else
                start(probes, from, decoded)->call = call;
}

/* ---- lifecycle ---- */

TrialProbes *trial_probes_new(LocalNode *local, Prober *prober) {
        TrialProbes *probes = g_new0(TrialProbes, 1);

        probes->local = local;
        probes->prober = prober;
        probes->running = g_ptr_array_new_with_free_func(trial_probe_free);
        return probes;
}

TrialProbes *trial_probes_free(TrialProbes *probes) {
        if (!probes)
                return NULL;

        g_ptr_array_unref(probes->running);
        g_free(probes);
        return NULL;
}
