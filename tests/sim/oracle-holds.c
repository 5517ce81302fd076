/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What holds a DOWN back. It shares no code with alerts/holds.c. */

#include "model/path.h"
#include "oracle.h"

static bool names(char **references, const Alert *alert) {
        return strv_has(references, alert->id) || strv_has(references, alert->name);
}

static bool is_chosen(const Alert *alert, const Check *check) {
        if (alert->disabled || names(check->suppress_alert_ids, alert))
                return false;
        if (alert->customer && check->type == CHECK_NODE)
                return false;
        return alert->is_default || names(check->alert_ids, alert) || strv_overlap(alert->tags, check->tags);
}

static size_t count_enabled_checks(const Value *value, const Alert *alert) {
        size_t n, n_chosen = 0;
        Record *const *checks = value_slice(value, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = checks[i]->object;

                n_chosen += !check->disabled && !alert->customer && is_chosen(alert, check);
        }
        return n_chosen;
}

/* For a node without an alert, if no other alert has more checks. */
static bool stands_in(const Value *value, const Alert *alert, const Check *check) {
        size_t n, n_own;
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n);

        if (check->type != CHECK_NODE || (check->suppress_alert_ids && *check->suppress_alert_ids))
                return false;
        for (size_t i = 0; i < n; i++)
                if (is_chosen(alerts[i]->object, check))
                        return false;
        n_own = count_enabled_checks(value, alert);
        for (size_t i = 0; i < n; i++)
                if (count_enabled_checks(value, alerts[i]->object) > n_own)
                        return false;
        return n_own > 0;
}

bool oracle_applies(const Value *value, const Alert *alert, const Check *check) {
        return is_chosen(alert, check) || stands_in(value, alert, check);
}

bool oracle_may_be_held(const Value *value, const Check *check) {
        size_t n_periods, n_windows;

        (void) value_slice(value, RECORD_PERIOD, &n_periods);
        (void) value_slice(value, RECORD_WINDOW, &n_windows);
        return n_periods + n_windows > 0 || check_has_dependencies(check);
}

Moment moment_now(const Sim *sim, const SimNode *master) {
        const SimTime *time = &master->clock.used;

        return (Moment){ sim->oracle->newest, &sim->rules, WALL_USEC + sim->now + (usec_t) time->error,
                .behind = time->behind, .ahead = time->ahead };
}

bool moment_is_within(const Moment *at, usec_t since, usec_t span) {
        return at->now + at->slack < since + span;
}

bool moment_in_window(const Moment *at, const Check *check, usec_t longer) {
        size_t n;
        Record *const *records = value_slice(at->value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++) {
                const Period *period = records[i]->object;

                if (period->start + at->behind <= at->now && at->now + at->ahead < period->end + longer &&
                                (period->all || strv_has(period->checks, check->id) ||
                                                strv_overlap(period->tags, check->tags)))
                        return true;
        }
        /* A window counts even if its period is missing. */
        records = value_slice(at->value, RECORD_WINDOW, &n);
        for (size_t i = 0; i < n; i++) {
                const Maintenance *window = records[i]->object;

                if (window->start + at->behind <= at->now &&
                                moment_is_within(at, usec_sub(window->start, at->ahead),
                                                window->duration + longer) &&
                                (window->all || strv_has(window->checks, check->id) ||
                                                strv_overlap(window->tags, check->tags)))
                        return true;
        }
        return false;
}

/* To one of the alerts of the check that waits behind it. The messages of a customer count only for itself,
 * and no others do. */
static bool was_reported(
                const Moment *at, const CheckStatus *status, const Check *check, const Alert *reader) {
        const Incident *incident = value_object(at->value, RECORD_INCIDENT, status->incident);
        size_t n;
        Record *const *alerts = value_slice(at->value, RECORD_ALERT, &n);

        for (size_t i = 0; incident && i < n; i++) {
                const IncidentAlert *sent = incident_find_alert(incident, alerts[i]->id);
                const Alert *alert = alerts[i]->object;

                if ((alert->customer || reader->customer) && alert != reader)
                        continue;
                if (sent && (sent->knows || sent->again) && oracle_applies(at->value, alert, check))
                        return true;
        }
        return false;
}

static bool chain_has_delay(const Moment *at, const Check *check, const Alert *alert) {
        for (unsigned i = 0; check_dependency_at(check, i); i++) {
                const Check *other = value_check(at->value, check_dependency_at(check, i));

                if (other && chain_has_delay(at, other, alert))
                        return true;
        }
        return delay_of(check, alert) > 0;
}

/* With a delay anywhere in the chain, an outage that was not reported holds only while it lasts, and pauses
 * no delay. */
static bool is_in_the_way(
                const Moment *at, const CheckStatus *status, const Check *held, const Alert *alert) {
        const bool counts = !chain_has_delay(at, held, alert) || was_reported(at, status, held, alert);

        if (at->pauses_only && (!counts || status->state != CHECK_DOWN))
                return false;
        if (status->state == CHECK_DOWN)
                return moment_is_within(at, status->since, at->rules->behind);
        return status->state == CHECK_UP &&
               ((counts && moment_is_within(at, status->down_end, at->rules->grace)) ||
                               (at->verdict && verdict_is_deciding(at->verdict, status->check_id)));
}

/* Its first rounds. A job has none until it has reported. */
static bool may_get_first_state(const Moment *at, const Check *check, const CheckStatus *status) {
        const Beat *beat = value_object(at->value, RECORD_BEAT, check->id);

        if (at->pauses_only || (status && status->state != CHECK_UNKNOWN))
                return false;
        if (check->type == CHECK_BEAT && (!beat || beat->number == 0))
                return false;
        return at->verdict && verdict_is_in_first_rounds(at->verdict, check->id);
}

/* For so long a window still holds. The delays run meanwhile. */
static usec_t after_window(const Moment *at) {
        return at->pauses_only ? at->excused_for : at->rules->grace;
}

/* check: `held`, or one of its dependencies. Validation rejects cycles. */
static const char *hold_of_dependencies(
                const Moment *at, const Check *held, const Check *check, const Alert *alert, usec_t since) {
        const usec_t until_steady = MAX(at->rules->grace, at->excused_for);
        const char *hold = NULL;

        for (unsigned i = 0; check_dependency_at(check, i) && !hold; i++) {
                const Check *other = value_check(at->value, check_dependency_at(check, i));
                const CheckStatus *status = other ? value_object(at->value, RECORD_STATUS, other->id) : NULL;

                if (!other)
                        continue;
                if (moment_in_window(at, other, after_window(at)) &&
                                (!status || status->state != CHECK_UP ||
                                                moment_is_within(at, status->since, until_steady)))
                        return "a window covers a dependency";
                if ((oracle_applies(at->value, alert, other) ||
                                    (at->verdict && moment_has_earlier_level(at, held, alert, other))) &&
                                moment_is_within(at, since, at->rules->behind) &&
                                (may_get_first_state(at, other, status) ||
                                                (status && is_in_the_way(at, status, held, alert))))
                        return "a dependency holds it back";
                hold = hold_of_dependencies(at, held, other, alert, since);
        }
        return hold;
}

const char *moment_hold(const Moment *at, const Check *check, const Alert *alert, usec_t since) {
        if (!check || !oracle_applies(at->value, alert, check))
                return "the alert does not apply to the check";
        if (moment_in_window(at, check, after_window(at)))
                return "a window covers the check";
        if (at->verdict && verdict_is_deciding(at->verdict, check->id))
                return "a round may be confirming it";
        return hold_of_dependencies(at, check, check, alert, since);
}

bool moment_pauses(const Moment *at, const Check *check, const Alert *alert, usec_t since) {
        Moment narrow = *at;

        narrow.pauses_only = true;
        return moment_hold(&narrow, check, alert, since);
}
