/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Moves a probe through the queues of its context, and ends it. All kinds call this file, so it names none
 * of them. */

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "config/condition.h"
#include "model/kinds.h"
#include "model/phrases.h"
#include "net/clock.h"
#include "net/detail.h"
#include "probes/context.h"

/* ---- the queues ---- */

Probe *probe_context_next(const ProbeContext *context) {
        const GList *first = context->asked.head ?: context->waiting.head;

        return first ? first->data : NULL;
}

void probe_move(Probe *probe, GQueue *to) {
        ProbeContext *context = probe->context;

        assert(context);

        if (probe->queue == &context->young)
                context->young_cost -= probe->cost;
        if (probe->queue == &context->young || probe->queue == &context->running)
                context->cost -= probe->cost;
        if (probe->queue)
                g_queue_unlink(probe->queue, &probe->link);

        probe->queue = to;
        if (to == &context->young)
                context->young_cost += probe->cost;
        if (to == &context->young || to == &context->running)
                context->cost += probe->cost;
        if (to)
                g_queue_push_tail_link(to, &probe->link);
        if (probe_context_next(context))
                (void) sd_event_source_set_enabled(context->begin, SD_EVENT_ONESHOT);
}

void probe_context_hasten(ProbeContext *context, const char *check_id) {
        if (context->hasten)
                context->hasten(context->userdata, check_id);
}

/* ---- the end ---- */

void probe_release(Probe *probe) {
        probe->timer = sd_event_source_disable_unref(probe->timer);
        probe->search = dns_servers_free(probe->search);
        probe->vtable->cancel(probe);
        probe->resolver = resolver_release(probe->resolver);
}

/* Why this node may have caused the failure, or NULL. A delay on this node can use up the timeout, or make a
 * server give up the connection. It cannot cause a status 503, a refusal or an expired certificate. */
static const char *probe_doubt(const Probe *probe) {
        const ProbeContext *context = probe->context;

        if (probe->is_answer)
                return NULL;
        if (probe->late)
                return "probe started late";
        if (context->loop_stalled(context->userdata) >= probe->began_usec)
                return "this node stalled";
        if (now_boottime() >= probe->deadline_usec && probe->own_delay > probe->timeout / 4 * 3)
                return RESOLVER_IS_SLOW;
        return NULL;
}

static char *slowness(usec_t took_usec, usec_t limit_usec) {
        g_autofree char *took = usec_to_duration((took_usec / USEC_PER_MSEC + 1) * USEC_PER_MSEC);
        g_autofree char *limit = usec_to_duration(limit_usec);

        return g_strdup_printf("too slow: took %s, the limit is %s", took, limit);
}

/* Why the certificate or registration fails a condition, or NULL. */
static char *expiry_failure(const Probe *probe) {
        const usec_t end = probe->observation->certificate_end;

        if (!check_has_condition(probe->check, SUBJECT_EXPIRY))
                return NULL;
        if (end == 0)
                return g_strdup("expiry is unknown, because the target used no certificate");
        return conditions_failure(probe->check, SUBJECT_EXPIRY, usec_sub(end, (usec_t) g_get_real_time()));
}

/* An abstention says nothing about the target, so it stays. */
static void invert(Observation *observation, CheckKind kind) {
        const bool passed = observation->result == OBSERVATION_OK;

        observation->certificate_end = 0;
        if (observation->result == OBSERVATION_ABSTAINED)
                return;
        observation->result = passed ? OBSERVATION_FAILED : OBSERVATION_OK;
        g_free(observation->detail);
        observation->detail = passed ? g_strdup_printf("%s, but the check expects a failure",
                                                       check_kinds[kind].example.up)
                                     : g_strdup("");
}

static void deliver(Probe *probe) {
        probe->uplink = uplink_control_free(probe->uplink);
        if (probe->check->invert)
                invert(probe->observation, probe->check->type);
        probe_move(probe, &probe->context->finished);
        (void) sd_event_source_set_enabled(probe->context->deliver, SD_EVENT_ONESHOT);
}

static void on_uplink_judged(void *userdata, bool is_dead) {
        Probe *probe = userdata;
        Observation *observation = probe->observation;

        if (is_dead) {
                g_autofree char *failure = observation->detail;

                observation->result = OBSERVATION_ABSTAINED;
                observation->detail = detail_clean_printf(PHRASE_NO_INTERNET ": %s", failure);
        }
        deliver(probe);
}

void probe_finish(Probe *probe, ObservationResult result, const char *detail) {
        ProbeContext *context = probe->context;
        Observation *observation = probe->observation;
        const usec_t limit = probe->check->slower_than;
        g_autofree char *slow = NULL, *ending = NULL;
        const char *doubt;

        assert(!probe->finished);
        assert(detail);

        if (result == OBSERVATION_OK && probe->answered_usec > 0)
                observation->total = probe->answered_usec - probe->began_usec;
        observation->total = observation->total ?: now_boottime() - probe->began_usec;
        if (result == OBSERVATION_OK && (ending = expiry_failure(probe))) {
                result = OBSERVATION_FAILED;
                detail = ending;
                probe->is_answer = true;
        }
        if (result == OBSERVATION_OK && limit > 0 && observation->total > limit) {
                result = OBSERVATION_FAILED;
                detail = slow = slowness(observation->total, limit);
                probe->is_answer = false;
        }
        doubt = result == OBSERVATION_FAILED ? probe_doubt(probe) : NULL;
        if (slow && observation->total - probe->own_delay <= limit)
                doubt = RESOLVER_IS_SLOW;
        observation->result = doubt ? OBSERVATION_ABSTAINED : result;
        observation->detail = doubt                 ? detail_clean_printf("%s: %s", doubt, detail)
                              : text_is_set(detail) ? detail_clean(detail, strlen(detail))
                                                    : g_strdup("");
        observation->keeps_pace =
                        (result == OBSERVATION_ABSTAINED && probe->has_reached) || probe->spares_target;

        if (result == OBSERVATION_OK)
                probe->uplink = uplink_control_answered(probe->uplink);
        context->n_late += probe->late;
        probe_release(probe);
        probe->finished = true;
        if (probe->uplink && observation->result == OBSERVATION_FAILED)
                uplink_control_judge(probe->uplink, on_uplink_judged, probe);
        else
                deliver(probe);
}
