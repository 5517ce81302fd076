/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/attempt-result.h"

#include <assert.h>

#include "base/limits.h"
#include "delivery/notices.h"
#include "delivery/retry.h"

#define MET(result) (UINT64_C(1) << (result))
#define REDIRECTED_ATTEMPTS_MAX 3
#define SERIES_VALUES_MAX 16 /* bounds the time of one call */

/* The pause that an early attempt interrupts has not passed. */
static bool is_late(const Recipient *recipient, const AttemptOutcome *outcome) {
        return retry_is_late(recipient->pauses - (outcome->is_early && recipient->pauses > 0));
}

/* pause: which one of the plan. After an early attempt the interrupted pause continues. So any number of
 * them neither uses up the plan nor stops it. */
static void plan_retry(const Notice *notice, Recipient *recipient, const AttemptOutcome *outcome,
                uint64_t pause, usec_t realtime_usec) {
        uint64_t seed = retry_seed(notice->id, recipient->address, recipient->attempts);
        usec_t delay = retry_delay(pause, outcome->retry_after_usec, seed);
        usec_t end = usec_add(notice->created, GIVE_UP_USEC);
        usec_t left = MAX(usec_sub(recipient->pause_end, realtime_usec), RETRY_SOONEST_USEC);
        bool is_binding = outcome->retry_after_usec > 0 || recipient_needs_edit(recipient);

        recipient->pauses += !outcome->is_early;
        if (!outcome->is_early && retry_gives_up(notice->created, realtime_usec, recipient->pauses)) {
                recipient->state = DELIVERY_GAVE_UP;
                return;
        }
        if (outcome->is_early && !is_binding)
                delay = MIN(delay, left);
        recipient->retry_at = usec_add(realtime_usec, delay);
        /* Make the last attempt at the time of expiry, not minutes later. */
        if (end > realtime_usec)
                recipient->retry_at = MIN(recipient->retry_at, MAX(end, realtime_usec + USEC_PER_SEC));
        recipient->pause_end = is_binding ? 0 : recipient->retry_at;
}

static void add_tried(Recipient *recipient, const AttemptOutcome *outcome) {
        if (!recipient->tried || !*recipient->tried)
                recipient->met = 0;
        retry_note_node(&recipient->tried, outcome->node_id);
        if (outcome->result == ATTEMPT_REFUSED)
                retry_note_node(&recipient->refused, outcome->node_id);
        else if (outcome->result == ATTEMPT_NEEDS_EDIT) /* never final */
                g_clear_pointer(&recipient->refused, g_strfreev);
        recipient->met |= MET(outcome->result);
}

bool recipient_needs_edit(const Recipient *recipient) {
        return recipient->met & MET(ATTEMPT_NEEDS_EDIT);
}

/* Disconnected nodes might succeed. Wait for them for about 35 minutes. */
static bool may_be_final(const Recipient *recipient, const AttemptOutcome *outcome) {
        return !outcome->has_others || is_late(recipient, outcome);
}

/* Whether every node that can send was refused. Earlier passes count too, because a refusing server may also
 * be busy at times. */
static bool all_refused(const Recipient *recipient, const AttemptOutcome *outcome) {
        return outcome->result == ATTEMPT_REFUSED && may_be_final(recipient, outcome) &&
               !retry_node(outcome->able, /* master= */ NULL, recipient->refused, /* master_last= */ false);
}

/* Called once all nodes have tried. A node without an answer for 35 minutes counts as unable to send. */
static bool refused_or_no_answer(const Recipient *recipient, const AttemptOutcome *outcome) {
        const uint64_t no_answer = MET(ATTEMPT_UNREACHED) | MET(ATTEMPT_UNKNOWN);

        return (recipient->met & ~no_answer) == MET(ATTEMPT_REFUSED) && is_late(recipient, outcome);
}

/* Nothing was delivered, for certain, and the server is not busy: the next node tries at once. */
static bool skips_pause(AttemptResult result) {
        return result == ATTEMPT_REFUSED || result == ATTEMPT_UNREACHED || result == ATTEMPT_NEEDS_EDIT;
}

/* A refusal begins the pause before a DOWN is retried. */
static void mark_refused(Recipient *recipient) {
        recipient->state = DELIVERY_REFUSED;
        recipient->pauses++;
}

static void recipient_refuse(Recipient *recipient) {
        mark_refused(recipient);
        g_clear_pointer(&recipient->tried, g_strfreev);
}

/* After status 302, either a proxy shows its maintenance page, or the receiver has done its work. The first
 * needs retries, and the second must not get the message for 72 hours. */
static bool is_redirected_too_often(const Recipient *recipient) {
        return recipient->redirects >= REDIRECTED_ATTEMPTS_MAX;
}

bool recipient_is_rejected(const Recipient *recipient) {
        return recipient->state == DELIVERY_REFUSED && !is_redirected_too_often(recipient);
}

/* The retry of a rejected DOWN never pauses while it is pending, because later messages about its check
 * would wait for it. If a busy server ends it early, the next retry begins with the next node. */
static void recipient_fail_again(Recipient *recipient, const AttemptOutcome *outcome) {
        if (!retry_node(outcome->able, /* master= */ NULL, recipient->tried, /* master_last= */ false))
                recipient_refuse(recipient);
        else if (!skips_pause(outcome->result) || outcome->may_have_arrived)
                mark_refused(recipient);
}

static void recipient_fail(const Notice *notice, Recipient *recipient, const AttemptOutcome *outcome,
                usec_t realtime_usec) {
        uint64_t pause = recipient->pauses + !outcome->is_early;

        add_tried(recipient, outcome);
        if (recipient->was_rejected)
                return recipient_fail_again(recipient, outcome);
        if (is_redirected_too_often(recipient))
                return recipient_refuse(recipient);
        if (outcome->may_have_arrived) /* the next node would repeat the work at once */
                return plan_retry(notice, recipient, outcome, RETRY_RARELY, realtime_usec);
        if (all_refused(recipient, outcome))
                return recipient_refuse(recipient);
        if (retry_node(outcome->able, /* master= */ NULL, recipient->tried, /* master_last= */ false)) {
                if (!skips_pause(outcome->result))
                        plan_retry(notice, recipient, outcome, pause, realtime_usec);
                return;
        }
        if (refused_or_no_answer(recipient, outcome))
                mark_refused(recipient);
        else /* A server may ban clients that repeat a wrong password. */
                plan_retry(notice, recipient, outcome,
                                recipient_needs_edit(recipient) ? RETRY_RARELY : pause, realtime_usec);
        g_clear_pointer(&recipient->tried, g_strfreev);
}

bool recipient_begin_again(Recipient *recipient) {
        const bool pauses_retry = recipient_is_rejected(recipient) && recipient->pauses > 0;
        const bool is_pending = recipient->state == DELIVERY_OWED;

        if (is_pending ? recipient->attempts == 0 : recipient->met == 0 && !pauses_retry)
                return false;
        g_clear_pointer(&recipient->tried, g_strfreev);
        g_clear_pointer(&recipient->refused, g_strfreev);
        recipient->met = 0;
        recipient->pauses = 0;
        if (is_pending) /* otherwise they say why it must not be retried */
                recipient->redirects = 0;
        recipient->pause_end = 0;
        recipient->retry_at = 0;
        return true;
}

/* The part of a result that is the same for both outboxes. Returns whether the message was delivered. What a
 * failure means depends on whether another node can try. */
static bool recipient_take_result(Recipient *recipient, const AttemptOutcome *outcome) {
        recipient_set_answer(recipient, outcome->answer, outcome->reason);
        recipient->attempts++;
        recipient->redirects += outcome->may_have_arrived;
        if (outcome->result != ATTEMPT_DELIVERED)
                return false;
        recipient->state = DELIVERY_DELIVERED;
        g_clear_pointer(&recipient->tried, g_strfreev);
        return true;
}

void recipient_settle_alone(const Notice *notice, Recipient *recipient, const AttemptOutcome *outcome,
                usec_t realtime_usec) {
        assert(notice);
        assert(recipient);
        assert(outcome);

        if (recipient_take_result(recipient, outcome))
                return;
        if (outcome->result == ATTEMPT_UNKNOWN || outcome->may_have_arrived)
                recipient->in_doubt = true;
        if (outcome->result == ATTEMPT_REFUSED || is_redirected_too_often(recipient))
                recipient_refuse(recipient);
        else if (retry_gives_up(notice->created, realtime_usec, /* pauses= */ recipient->attempts))
                recipient->state = DELIVERY_GAVE_UP;
}

static void recipient_settle(const Notice *notice, Recipient *recipient, const AttemptOutcome *outcome,
                const Alert *alert, usec_t realtime_usec) {
        bool is_edited = alert && outcome->revision > 0 && outcome->revision != alert->revision;

        recipient->at = realtime_usec;
        recipient->retry_at = 0;
        if (recipient_take_result(recipient, outcome))
                return;
        if (is_edited && skips_pause(outcome->result))
                (void) recipient_begin_again(recipient);
        else
                recipient_fail(notice, recipient, outcome, realtime_usec);
}

/* A delivery or refusal counts however late it is reported. A temporary failure is obsolete after a later
 * attempt. A delivery overrides another master's refusal. */
static bool is_new(const Recipient *recipient, const AttemptOutcome *outcome) {
        switch (outcome->result) {
        case ATTEMPT_DELIVERED:
                return recipient->state != DELIVERY_DELIVERED;
        case ATTEMPT_REFUSED:
                return recipient->state == DELIVERY_OWED;
        case ATTEMPT_RETRY:
        case ATTEMPT_UNREACHED:
        case ATTEMPT_NEEDS_EDIT:
        case ATTEMPT_UNKNOWN:
                return recipient->state == DELIVERY_OWED &&
                       (outcome->attempt == 0 || outcome->attempt > recipient->attempts);
        case ATTEMPT_BROKEN_OFF:
                return false;
        }
        return false;
}

/* Whether the message may have arrived without confirmation. If the term has changed, a master may have died
 * between sending and reporting. */
static bool casts_doubt(const Notice *notice, const AttemptOutcome *outcome) {
        return outcome->result == ATTEMPT_UNKNOWN || outcome->result == ATTEMPT_BROKEN_OFF ||
               outcome->may_have_arrived || outcome->term != notice->term;
}

/* whether it changed anything */
static bool recipient_learn(const Notice *notice, Recipient *recipient, const AttemptOutcome *outcome,
                const Alert *alert, usec_t realtime_usec) {
        bool was_in_doubt = recipient->in_doubt, is_update = is_new(recipient, outcome);

        if (is_update)
                recipient_settle(notice, recipient, outcome, alert, realtime_usec);
        if (recipient->state == DELIVERY_DELIVERED)
                recipient->in_doubt = false;
        else if (casts_doubt(notice, outcome))
                recipient->in_doubt = true;
        return is_update || recipient->in_doubt != was_in_doubt;
}

/* Outcomes are planned against one value for as long as they do not depend on each other. A new value for
 * each would cost time for every pending notification. */
typedef struct Series {
        Value *value;
        Delta *delta;        /* not applied yet */
        GHashTable *touched; /* the IDs in that delta, borrowed */
        GHashTable *working; /* recipients whose failures were cleared since the last new failure */
        unsigned n_values;
} Series;

static void series_done(Series *series) {
        (void) value_unref(series->value);
        (void) delta_free(series->delta);
        g_hash_table_unref(series->touched);
        g_hash_table_unref(series->working);
}

static void series_apply(Series *series) {
        _cleanup_(value_unrefp) Value *before = series->value;

        series->value = value_apply(before, series->delta);
        g_hash_table_remove_all(series->touched);
        g_ptr_array_set_size(series->delta->ops, 0);
        series->n_values++;
}

/* Whether a delivery to this recipient may clear a failure. If so, the caller must clear it. */
static bool series_note_working(Series *series, const Notice *notice, const char *address) {
        return g_hash_table_add(series->working, g_strdup_printf("%" G_GUINT64_FORMAT " %s\n%s",
                                                                 notice->term, notice->alert_id, address));
}

static void series_add(Series *series, const FinishedAttempt *attempt, usec_t realtime_usec) {
        _cleanup_(notice_freep) Notice *notice = NULL;
        const Alert *alert;
        Recipient *settled;
        bool had_failed, has_failed;

        if (g_hash_table_contains(series->touched, attempt->notice_id))
                series_apply(series);
        notice = notice_copy(value_object(series->value, RECORD_NOTICE, attempt->notice_id));
        settled = notice ? notice_recipient(notice, attempt->recipient) : NULL;
        alert = notice ? value_object(series->value, RECORD_ALERT, notice->alert_id) : NULL;
        had_failed = notice && notice_has_failed(notice);
        if (!settled || !recipient_learn(notice, settled, &attempt->outcome, alert, realtime_usec))
                return;

        has_failed = notice_has_failed(notice);
        if (settled->state == DELIVERY_DELIVERED && !has_failed && !attempt->outcome.skipped &&
                        series_note_working(series, notice, attempt->recipient)) {
                unsigned n_ops = series->delta->ops->len;

                notices_works_again(series->value, series->delta, notice, attempt->recipient);
                if (series->delta->ops->len > n_ops)
                        series_apply(series);
        }
        notices_settle(series->value, series->delta, TAKE_PTR(notice));
        (void) g_hash_table_add(series->touched, attempt->notice_id);
        /* Other outcomes read and change the notifications that have failed. */
        if (had_failed || has_failed) {
                series_apply(series);
                g_hash_table_remove_all(series->working);
        }
}

Delta *alerts_on_outcomes(const Value *value, FinishedAttempt *const *attempts, size_t n,
                usec_t realtime_usec, size_t *ret_n) {
        _cleanup_(series_done) Series series = {
                .value = value_ref((Value *) value),
                .delta = delta_new(),
                .touched = g_hash_table_new(g_str_hash, g_str_equal),
                .working = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        };
        Delta *delta;
        size_t i;

        assert(ret_n);

        for (i = 0; i < n && series.n_values < SERIES_VALUES_MAX; i++)
                series_add(&series, attempts[i], realtime_usec);
        series_apply(&series);
        delta = delta_between(value, series.value);
        notices_sweep_templates(value, delta);
        *ret_n = i;
        return delta;
}
