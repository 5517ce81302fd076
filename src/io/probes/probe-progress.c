/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Moves a probe through the queues of its context, and ends it. All kinds call this file, so it names none
 * of them. */

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "base/url-mask.h"
#include "config/condition.h"
#include "model/kinds.h"
#include "model/to-phrase.h"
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

/* ---- the places for programs ---- */

/* The wait is neither the target's time nor a sign of a busy node, so the probe's times move by it. */
static void fill_places(ProbeContext *context) {
        ProgramTicket *ticket;

        while ((ticket = program_queue_take(context->programs))) {
                Probe *probe = ticket->owner;
                const usec_t waited = now_boottime() - ticket->since;

                probe->due_usec += waited;
                probe->began_usec += waited;
                probe_move(probe, &context->asked);
        }
}

/* The probe does no work, and ends without an observation. */
static void drop(Probe *probe) {
        ProbeContext *context = probe->context;

        probe->finished = true;
        probe->observation = observation_free(probe->observation);
        probe_move(probe, &context->finished);
        (void) sd_event_source_set_enabled(context->deliver, SD_EVENT_ONESHOT);
}

void probe_wait_for_place(Probe *probe) {
        ProbeContext *context = probe->context;
        const ProgramTicket *needless;

        probe->ticket = (ProgramTicket){ .owner = probe,
                .check = probe->check,
                .since = now_boottime(),
                .is_for_round = probe->observation->round != 0 };
        probe_move(probe, &context->without_place);
        needless = program_queue_add(context->programs, &probe->ticket);
        if (needless)
                drop(needless->owner);
        fill_places(context);
}

/* ---- the end ---- */

void probe_release(Probe *probe) {
        probe->timer = sd_event_source_disable_unref(probe->timer);
        probe->search = dns_servers_free(probe->search);
        probe->fence = secret_fence_free(probe->fence);
        probe->vtable->cancel(probe);
        probe->resolver = resolver_release(probe->resolver);
        program_queue_leave(probe->context->programs, &probe->ticket);
        fill_places(probe->context);
}

void probe_abandon(Probe *probe) {
        probe_release(probe);
        drop(probe);
}

static const Reason started_late = { .kind = REASON_OVERLOADED, .text = (char *) "probe started late" };
static const Reason stalled = { .kind = REASON_STALLED };
static const Reason slow_resolver = { .kind = REASON_RESOLVER_SLOW };
static const Reason no_internet = { .kind = REASON_NO_INTERNET };

/* Why this node may have caused the failure, or NULL. A delay on this node can use up the timeout, or make a
 * server give up the connection. It cannot cause a status 503, a refusal or an expired certificate. */
static const Reason *probe_doubt(const Probe *probe) {
        const ProbeContext *context = probe->context;

        if (probe->is_answer)
                return NULL;
        if (probe->late)
                return &started_late;
        if (context->loop_stalled(context->userdata) >= probe->began_usec)
                return &stalled;
        if (now_boottime() >= probe->deadline_usec && probe->own_delay > probe->timeout / 4 * 3)
                return &slow_resolver;
        return NULL;
}

/* The failure becomes a circumstance of this node's own trouble: "this node stalled: timeout". */
static void abstain_for(Observation *observation, const Reason *trouble) {
        g_autofree char *failure = detail_clean_printf(": %s", observation->detail);
        Reason reason = *trouble;

        reason.addition = failure;
        observation->result = OBSERVATION_ABSTAINED;
        observation_set_reason(observation, &reason);
}

/* A server may repeat the URL that it was asked for, or name another one with a key. */
static char *without_keys(const Check *check, const char *text) {
        g_auto(GStrv) keys = check_keys(check);
        g_autofree char *without_echoes = text_mask_echoes(text, keys);

        return text_mask_keys(without_echoes);
}

static char *clean_part(const Check *check, const char *text) {
        g_autofree char *masked = text_is_set(text) ? without_keys(check, text) : NULL;

        return masked ? detail_clean(masked, strlen(masked)) : NULL;
}

/* What is kept of a failed probe, beside its reason. */
static void mask_evidence(const Check *check, Observation *observation) {
        g_auto(GStrv) keys = check_keys(check);
        g_autofree char *excerpt = observation->excerpt ? without_keys(check, observation->excerpt) : NULL;

        g_free(observation->excerpt);
        observation->excerpt = excerpt ? text_clean(excerpt, EXCERPT_MAX_BYTES) : NULL;
        for (char **header = observation->facts ? observation->facts->headers : NULL; header && *header;
                        header++) {
                g_autofree char *raw = *header;

                *header = text_mask_echoes(raw, keys);
        }
}

static void set_result(const Check *check, Observation *observation, ObservationResult result,
                const Reason *given) {
        const bool is_text_of_kind = g_strcmp0(given->text, reason_kind_to_phrase(given->kind)) == 0;
        g_autofree char *text = is_text_of_kind ? NULL : clean_part(check, given->text);
        g_autofree char *addition = clean_part(check, given->addition),
                        *quote = clean_part(check, given->quote);
        Reason reason = *given;

        reason.text = text;
        reason.addition = addition;
        reason.quote = quote;
        if (reason.kind == REASON_NO_NSS_MODULE) /* a lookup has only a kind and a sentence */
                reason.hint = "run \"quctl doctor\" there";
        if (result == OBSERVATION_FAILED && reason_fault(&reason) != FAULT_TARGET)
                reason.fault = FAULT_TARGET;
        observation->result = result;
        if (result == OBSERVATION_OK && reason.kind == REASON_OTHER && !text) /* most probes */
                observation_set_reason(observation, /* reason= */ NULL);
        else
                observation_set_reason(observation, &reason);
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
static void invert(const Check *check, Observation *observation) {
        g_autofree char *text = g_strdup_printf(
                        "%s, but the check expects a failure", check_kinds[check->type].example.up);

        observation->certificate_end = 0;
        if (observation->result == OBSERVATION_OK)
                set_result(check, observation, OBSERVATION_FAILED,
                                &(Reason){ .kind = REASON_WRONG_ANSWER, .text = text });
        else if (observation->result == OBSERVATION_FAILED)
                set_result(check, observation, OBSERVATION_OK, &(Reason){});
}

static void deliver(Probe *probe) {
        probe->uplink = uplink_control_free(probe->uplink);
        if (probe->check->invert)
                invert(probe->check, probe->observation);
        if (probe->observation->result == OBSERVATION_OK && !probe->is_trial) /* a good vote stays small */
                probe->observation->reason = reason_free(probe->observation->reason);
        probe_move(probe, &probe->context->finished);
        (void) sd_event_source_set_enabled(probe->context->deliver, SD_EVENT_ONESHOT);
}

static void on_uplink_judged(void *userdata, bool is_dead) {
        Probe *probe = userdata;

        if (is_dead)
                abstain_for(probe->observation, &no_internet);
        deliver(probe);
}

/* With all_addresses, the target has accepted the token only if each address has. */
static void end_login(Probe *probe, ObservationResult result) {
        if (check_logs_in_first(probe->check) && !probe->parent)
                sessions_end_probe(probe->context->sessions, probe->check->id, result == OBSERVATION_OK);
}

void probe_finish_with(Probe *probe, ObservationResult result, const Reason *reason) {
        ProbeContext *context = probe->context;
        Observation *observation = probe->observation;
        const usec_t limit = probe->check->slower_than;
        g_autofree char *slow = NULL, *ending = NULL;
        const Reason *doubt;
        Reason found;

        assert(!probe->finished);
        assert(reason);

        end_login(probe, result);
        if (probe->has_tried_login && !(result == OBSERVATION_FAILED && probe_doubt(probe)))
                last_logins_note(context->last_logins, probe->check->id, result, reason);
        found = *reason;
        if (result == OBSERVATION_OK && probe->answered_usec > 0)
                observation->total = probe->answered_usec - probe->began_usec;
        observation->total = observation->total ?: now_boottime() - probe->began_usec;
        if (result == OBSERVATION_OK && (ending = expiry_failure(probe))) {
                result = OBSERVATION_FAILED;
                found = (Reason){ .kind = REASON_WRONG_ANSWER, .text = ending };
                probe->is_answer = true;
        }
        if (result == OBSERVATION_OK && limit > 0 && observation->total > limit) {
                result = OBSERVATION_FAILED;
                slow = slowness(observation->total, limit);
                found = (Reason){ .kind = REASON_TOO_SLOW, .text = slow };
                probe->is_answer = false;
        }
        doubt = result == OBSERVATION_FAILED ? probe_doubt(probe) : NULL;
        if (slow && observation->total - probe->own_delay <= limit)
                doubt = &slow_resolver;
        set_result(probe->check, observation, result, &found);
        if (result != OBSERVATION_OK)
                mask_evidence(probe->check, observation);
        if (doubt)
                abstain_for(observation, doubt);
        observation->keeps_pace =
                        (result == OBSERVATION_ABSTAINED && probe->has_reached && !probe->doubts_clock) ||
                        probe->spares_target;

        if (result == OBSERVATION_OK)
                probe->uplink = uplink_control_answered(probe->uplink);
        context->n_late += probe->late;
        if (probe->ticket.state == TICKET_HAS_PLACE)
                program_queue_note_duration(context->programs, probe->check, observation->total);
        probe_release(probe);
        probe->finished = true;
        if (probe->uplink && observation->result == OBSERVATION_FAILED)
                uplink_control_judge(probe->uplink, on_uplink_judged, probe);
        else
                deliver(probe);
}

void probe_finish_as(Probe *probe, ObservationResult result, ReasonKind kind, const char *text) {
        probe_finish_with(probe, result, &(Reason){ .kind = kind, .text = (char *) text });
}

void probe_finish(Probe *probe, ObservationResult result, const char *text) {
        assert(text);
        probe_finish_as(probe, result, REASON_OTHER, text);
}
