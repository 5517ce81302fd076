/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/holds.h"

#include "alerts/stand-ins.h"
#include "base/text.h"
#include "cluster/hosts.h"
#include "cluster/periods.h"
#include "cluster/silent.h"
#include "config/own-host.h"
#include "model/path.h"
#include "problems/reading.h"

/* How far the clock of an earlier master may have been ahead. */
#define CLOCK_AHEAD_USEC USEC_PER_MINUTE
#define VOTES_POLL_USEC (2 * USEC_PER_SEC) /* a vote that repeats the last one causes no pass by itself */
#define VOTES_ARRIVE_USEC USEC_PER_MINUTE  /* at a new master, also from nodes that have just started */

const RuleTiming rule_timing_default = {
        .gather = 10 * USEC_PER_SEC,
        .grace = 2 * USEC_PER_MINUTE,
        .calm = INCIDENT_CALM_USEC,
        .behind = BEHIND_MAX_USEC,
        .node_silent = USEC_PER_MINUTE,
        .no_quorum = NO_QUORUM_USEC,
        .no_quorum_again = USEC_PER_DAY,
        .reboot = 10 * USEC_PER_MINUTE,
        .heartbeat_url = USEC_PER_MINUTE,
        .alert_failing = ALERT_FAILING_USEC,
        .rejected = 15 * USEC_PER_MINUTE,
        .cannot_probe = CANNOT_PROBE_USEC,
        .untried_max = BACKLOG_UNTRIED_MAX,
};

/* Either may be NULL. */
static const Period *later_of(const Period *a, const Period *b) {
        return !a || (b && b->end > a->end) ? b : a;
}

static void index_period(GHashTable *table, char **keys, const Period *period) {
        for (char **p = keys; p && *p; p++)
                (void) g_hash_table_insert(
                                table, *p, (void *) later_of(g_hash_table_lookup(table, *p), period));
}

static void index_periods(Holds *holds) {
        size_t n;
        Record *const *periods = value_slice(holds->value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++)
                if (!holds_wait_until(holds,
                                    usec_add(((const Period *) periods[i]->object)->start, holds->behind)))
                        g_ptr_array_add(holds->periods, periods[i]->object);
        FOREACH (const Period, period, holds->periods) {
                if (period->all)
                        holds->period_of_all = later_of(holds->period_of_all, period);
                index_period(holds->period_by_check, period->checks, period);
                selectors_add(holds->period_by_tag, period->tags, period);
        }
}

Holds *holds_new(const Value *value, const RuleTiming *timing, const MasterInputs *master,
                usec_t realtime_usec) {
        Holds *holds = g_new(Holds, 1);

        *holds = (Holds){
                .value = value,
                .timing = timing,
                .master = master,
                .now = realtime_usec,
                .skipped = history_skipped(value_history(value)),
                .wakeup = WAKEUP_NEVER,
                .alerts = value_in_order(value, RECORD_ALERT),
                .periods = g_ptr_array_new(),
                .period_by_check = g_hash_table_new(g_str_hash, g_str_equal),
                .period_by_tag = selectors_new(),
                .hours = hours_new(),
                .precedence = precedence_new(),
        };
        if (master) {
                holds->skipped = master->skipped;
                holds->behind = master->behind;
                holds->ahead = master->ahead;
                holds->is_disputed = master->behind > 0 || master->ahead > 0;
        }
        index_periods(holds);
        return holds;
}

Holds *holds_free(Holds *holds) {
        if (!holds)
                return NULL;

        g_ptr_array_unref(holds->alerts);
        g_clear_pointer(&holds->alerts_of_listed, g_ptr_array_unref);
        g_clear_pointer(&holds->customers_of_listed, g_ptr_array_unref);
        (void) alert_index_free(holds->alert_index);
        (void) dependency_graph_free(holds->graph);
        g_clear_pointer(&holds->stand_ins, g_ptr_array_unref);
        g_ptr_array_unref(holds->periods);
        g_hash_table_unref(holds->period_by_check);
        (void) selectors_free(holds->period_by_tag);
        (void) hours_free(holds->hours);
        (void) precedence_free(holds->precedence);
        g_free(holds);
        return NULL;
}

void holds_wake_at(Holds *holds, usec_t instant) {
        if (holds->now < instant)
                holds->wakeup.at = MIN(holds->wakeup.at, instant);
}

void holds_wake_on_round(Holds *holds) {
        holds->wakeup.on_round = true;
}

bool holds_wait_until(Holds *holds, usec_t instant) {
        holds_wake_at(holds, instant);
        return holds->now < instant;
}

bool holds_wait_by_all_clocks(Holds *holds, usec_t instant) {
        return holds_wait_until(holds, usec_sub(instant, holds->ahead));
}

bool holds_has_happened(Holds *holds, usec_t when) {
        return !holds_wait_until(holds, usec_sub(when, CLOCK_AHEAD_USEC));
}

usec_t holds_wait_end(Holds *holds, usec_t since, usec_t span) {
        return span > 0 && holds_has_happened(holds, since) ? usec_add(since, span) : 0;
}

bool holds_wait_out(Holds *holds, usec_t since, usec_t span) {
        return holds_wait_until(holds, holds_wait_end(holds, since, span));
}

bool holds_is_confirmed(Holds *holds, const Check *check, usec_t since) {
        if (verdict_is_confirmed(holds->master->verdict, check->id, since))
                return true;
        if (verdict_is_unprobed(holds->master->verdict, check->id))
                holds->wakeup.on_verdict = true;
        else
                holds_wake_at(holds, holds->now + VOTES_POLL_USEC);
        return false;
}

bool holds_lacks_verdict(Holds *holds, const Check *check) {
        usec_t wait = MIN(VOTES_ARRIVE_USEC, MAX(holds->timing->cannot_probe, 2 * check_interval(check)));
        usec_t led_for = usec_sub(holds->master->boottime, verdict_led_since(holds->master->verdict));

        return verdict_is_unprobed(holds->master->verdict, check->id) &&
               !holds_wait_until(holds, usec_add(holds->now, usec_sub(wait, led_for)));
}

static const Period *last_selecting(const Holds *holds, const Check *check) {
        const Period *last = later_of(
                        g_hash_table_lookup(holds->period_by_check, check->id), holds->period_of_all);

        for (char **p = check->tags; p && *p; p++) {
                const GPtrArray *candidates = selectors_find(holds->period_by_tag, *p);

                FOREACH (const Period, period, candidates)
                        if (period_covers(period, check->id, check->tags))
                                last = later_of(last, period);
        }
        return last;
}

/* Of the last periods of the check's hosts, the one that ends first. NULL: one of them has none. */
static const Period *last_on_all_hosts(const Holds *holds, const Check *check) {
        const uint64_t hosts = holds->periods->len > 0 ? check_hosts_of_outage(holds->value, check) : 0;
        const Period *first = NULL;

        for (size_t i = 0; hosts != 0 && i < value_n_voters(holds->value); i++) {
                const Check *node;
                const Period *last;

                if (!(hosts >> i & 1))
                        continue;
                node = check_of_node(holds->value, i);
                last = node ? last_selecting(holds, node) : NULL;
                if (!last)
                        return NULL;
                first = first && first->end <= last->end ? first : last;
        }
        return first;
}

/* period_reaches(), by the index. */
static const Period *last_reaching(const Holds *holds, const Check *check) {
        return later_of(last_selecting(holds, check), last_on_all_hosts(holds, check));
}

static const Period *unless_over(Holds *holds, const Period *last, usec_t longer) {
        return last && holds_wait_by_all_clocks(holds, usec_add(last->end, longer)) ? last : NULL;
}

const Period *holds_period(Holds *holds, const Check *check, usec_t longer) {
        return unless_over(holds, last_reaching(holds, check), longer);
}

/* An alert is on duty from the start by the fastest live clock until the end by the slowest. */
static usec_t find_hours_start(
                Holds *holds, const Alert *alert, usec_t instant, typeof(hours_at) *period_at) {
        const Occurrence present = period_at(holds->hours, alert, usec_sub(holds->now, holds->behind));

        if (!holds_wait_by_all_clocks(holds, present.start))
                holds_wake_at(holds, usec_add(present.end, holds->behind));
        return instant <= holds->now ? present.start : period_at(holds->hours, alert, instant).start;
}

usec_t holds_hours_start(Holds *holds, const Alert *alert, usec_t instant) {
        return find_hours_start(holds, alert, instant, hours_at);
}

usec_t holds_end_hours_start(Holds *holds, const Alert *alert, usec_t instant) {
        return find_hours_start(holds, alert, instant, hours_of_any_turn_at);
}

bool holds_end_awaits_hours(Holds *holds, const Alert *alert) {
        return holds_wait_by_all_clocks(holds, holds_end_hours_start(holds, alert, holds->now));
}

bool holds_is_off_duty(Holds *holds, const Alert *alert) {
        return holds_wait_by_all_clocks(holds, holds_hours_start(holds, alert, holds->now));
}

usec_t down_delay(const Check *check, const Alert *alert) {
        return MAX(check->after_usec, alert ? alert->after_usec : 0);
}

bool down_may_wait(const Check *check, const Alert *alert) {
        return down_delay(check, alert) > 0 || text_is_set(alert->hours);
}

bool alert_may_miss_end(const Alert *alert) {
        return text_is_set(alert->hours) || alert->customer;
}

const GPtrArray *holds_stand_ins(Holds *holds, const Check *check) {
        if (!check_needs_stand_in(check, holds->alerts))
                return NULL;
        if (!holds->stand_ins)
                holds->stand_ins = stand_ins_find(holds->value, holds->alerts);
        return holds->stand_ins;
}

bool holds_notifies(Holds *holds, const Alert *alert, const Check *check) {
        const GPtrArray *stand_ins;

        if (alert_applies(alert, check))
                return true;
        stand_ins = holds_stand_ins(holds, check);
        FOREACH (const Alert, stand_in, stand_ins)
                if (stand_in == alert)
                        return true;
        return false;
}

/* The caller frees the array. */
static GPtrArray *find_alerts(Holds *holds, const Check *check) {
        const GPtrArray *stand_ins = holds_stand_ins(holds, check);

        if (stand_ins)
                return g_ptr_array_ref((GPtrArray *) stand_ins);
        if (!holds->alert_index)
                holds->alert_index = alert_index_new(holds->alerts);
        return alert_index_find(holds->alert_index, check);
}

static void list_alerts(Holds *holds, const Check *check) {
        g_autoptr(GPtrArray) all = nullptr;

        if (holds->listed == check)
                return;
        holds->listed = check;
        g_clear_pointer(&holds->alerts_of_listed, g_ptr_array_unref);
        g_clear_pointer(&holds->customers_of_listed, g_ptr_array_unref);
        all = find_alerts(holds, check);
        holds->alerts_of_listed = g_ptr_array_sized_new(all->len);
        holds->customers_of_listed = g_ptr_array_new();
        FOREACH (Alert, alert, all)
                g_ptr_array_add(alert->customer ? holds->customers_of_listed : holds->alerts_of_listed,
                                alert);
}

const GPtrArray *holds_alerts_of(Holds *holds, const Check *check) {
        list_alerts(holds, check);
        return holds->alerts_of_listed;
}

const GPtrArray *holds_customers_of(Holds *holds, const Check *check) {
        list_alerts(holds, check);
        return holds->customers_of_listed;
}

bool alert_comes_before(const Check *check, const Alert *one, const Alert *other) {
        return !one->customer && !other->customer && down_delay(check, one) < down_delay(check, other);
}

bool holds_is_earlier_level(Holds *holds, const Check *check, const Alert *one, const Alert *other) {
        return alert_comes_before(check, one, other) && !holds_is_off_duty(holds, one);
}

/* ---- dependencies ---- */

/* What the cluster state says about a dependency. In a long chain, hundreds of checks ask for it. Nothing
 * here changes with the time, so the rules still set their own wake-ups. */
typedef struct Cause {
        const Check *check;
        const CheckStatus *status; /* may be NULL, like the next two */
        const Incident *incident;
        const Period *period; /* last_reaching() */
        GPtrArray *alerts;    /* holds_alerts_of() and holds_customers_of() */
        bool is_server;
        CheckStatus as_cause;
} Cause;

/* The status of a dependency as its dependents see it. A server with findings still runs, so it is down only
 * while it is silent. status may be NULL. The result borrows from it. */
static CheckStatus status_as_cause(const Value *value, const CheckStatus *status) {
        const Incident *incident;
        const Silence *silence;
        CheckStatus cause;

        if (!status)
                return (CheckStatus){ .state = CHECK_UNKNOWN };
        if (status->state == CHECK_UNKNOWN || !value_is_server(value, status->check_id))
                return *status;

        incident = value_incident(value, status->check_id);
        silence = server_silence(value, status->check_id);
        cause = *status;
        cause.state = dependency_is_down(value, status->check_id) ? CHECK_DOWN : CHECK_UP;
        cause.since = silence ? silence->since : status->since;
        cause.down_end = incident && incident->silence ? incident->silence->end : 0;
        return cause;
}

static void cause_free(void *cause) {
        g_ptr_array_unref(((Cause *) cause)->alerts);
        g_free(cause);
}

static Cause *cause_new(Holds *holds, const Check *check) {
        const CheckStatus *status = value_object(holds->value, RECORD_STATUS, check->id);
        Cause *cause = g_new(Cause, 1);

        *cause = (Cause){
                .check = check,
                .status = status,
                .incident = value_incident(holds->value, check->id),
                .period = last_reaching(holds, check),
                .alerts = find_alerts(holds, check),
                .is_server = value_is_server(holds->value, check->id),
                .as_cause = status_as_cause(holds->value, status),
        };
        return cause;
}

static const Cause *cause_of(Holds *holds, Dependency *dependency) {
        if (!dependency->userdata)
                dependency->userdata = cause_new(holds, dependency->check);
        return dependency->userdata;
}

const GPtrArray *holds_dependencies_of(Holds *holds, const Check *check) {
        if (!holds->graph)
                holds->graph = dependency_graph_new(holds->value, cause_free);
        return dependency_graph_walk(holds->graph, check);
}

/* holds_notifies() for a dependency. A made-up alert is in no list. */
static bool is_notified(Holds *holds, const Alert *alert, const Cause *cause) {
        FOREACH (const Alert, other, cause->alerts)
                if (other == alert)
                        return true;
        return !alert->id && holds_notifies(holds, alert, cause->check);
}

/* A dependency holds back the alerts that apply to it. Later levels do not overtake these. incident: of the
 * check, or NULL. */
static bool can_hold(Holds *holds, const Cause *cause, const Check *check, const Incident *incident,
                const Alert *alert) {
        const GPtrArray *others;

        if (is_notified(holds, alert, cause))
                return true;
        others = alert->after_usec > 0 && incident && incident->phase == INCIDENT_OPEN
                                 ? holds_alerts_of(holds, check)
                                 : NULL;
        FOREACH (const Alert, other, others) {
                const IncidentAlert *sent = incident_find_alert(incident, other->id);

                if (!(sent && sent->knows) && is_notified(holds, other, cause) &&
                                holds_is_earlier_level(holds, check, other, alert))
                        return true;
        }
        return false;
}

/* The provider's alerts share what they know. A customer knows only what it was sent itself. */
static bool share_knowledge(const Alert *one, const Alert *other) {
        return one == other || (!one->customer && !other->customer);
}

/* Whether one of the check's alerts was sent DOWN in the latest incident of the dependency, as far as the
 * reader knows. */
static bool is_reported(Holds *holds, const Cause *cause, const Check *check, const Alert *reader) {
        if (!cause->incident)
                return false;
        FOREACH (const IncidentAlert, sent, cause->incident->alerts) {
                const Alert *alert = sent->knows || sent->again ? value_object(holds->value, RECORD_ALERT,
                                                                                  sent->alert_id)
                                                                : NULL;

                if (alert && share_knowledge(alert, reader) && holds_notifies(holds, alert, check))
                        return true;
        }
        return false;
}

/* Whether the state of a dependency may explain an outage. has_grace: also just after its recovery.
 * is_tested: the voters have just found it working, so its rounds explain nothing. */
static bool explains(Holds *holds, const Cause *cause, bool has_grace, bool is_tested, bool *is_probing) {
        const CheckStatus *status = &cause->as_cause;

        if (status->state == CHECK_DOWN)
                return holds_wait_out(holds, status->since, holds->timing->behind);
        if (has_grace && status->down_end > 0 &&
                        holds_wait_out(holds, status->down_end, holds->timing->grace))
                return true;
        if (cause->is_server || is_tested) /* no round finds the silence of a server sooner */
                return false;
        holds_wake_on_round(holds);
        if (!holds->master || !verdict_is_deciding(holds->master->verdict, status->check_id))
                return false;
        *is_probing = true;
        return verdict_is_contradicted(holds->master->verdict, status->check_id);
}

static bool is_job_without_report(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);

        return check->type == CHECK_BEAT && (!beat || beat->number == 0);
}

/* A router and the checks behind it may be added or enabled together. Their first verdicts then come in any
 * order, so the checks wait for that of the router. A job's first beat may be a day away. */
static bool awaits_first_verdict(Holds *holds, const Check *dependency) {
        if (is_job_without_report(holds->value, dependency) || dependency->disabled)
                return false;
        holds_wake_on_round(holds);
        return holds->master && verdict_is_in_first_rounds(holds->master->verdict, dependency->id);
}

/* Whether an outage can be too short to be reported. The delay of a dependency also keeps back the DOWN of
 * each check between the two. */
static bool has_any_delay(const Check *check, const Alert *alert, const GPtrArray *dependencies) {
        FOREACH (const Dependency, dependency, dependencies) {
                const Check *other = dependency->check;

                if (other->after_usec > 0)
                        return true;
        }
        return check->after_usec > 0 || alert->after_usec > 0;
}

/* period may be NULL. status: of the dependency that it covers, or NULL. */
static void add_maintenance(Holds *holds, Hold *hold, const Period *period, const CheckStatus *status) {
        usec_t end;

        if (!period)
                return;
        end = status && status->state == CHECK_UP ? MIN(period->end, status->since) : period->end;
        hold->maintenance = hold->maintenance ?: period;
        hold->pauses_delay |= holds_wait_by_all_clocks(holds, period->end);
        hold->until = MAX(hold->until, usec_add(end, holds->timing->grace));
}

/* When a dependency that explains an outage stops to do so. */
static usec_t explains_until(const Holds *holds, const CheckStatus *status) {
        const usec_t until = usec_add(status->down_end, holds->timing->grace);

        return status->state == CHECK_UP && until > holds->now ? until : USEC_INFINITY;
}

static bool is_steady(Holds *holds, const Cause *cause) {
        const CheckStatus *status = cause->status;

        return status && status->state == CHECK_UP &&
               !holds_wait_out(holds, status->since, holds->timing->grace);
}

/* The last period of the dependency that also counts for this check, or NULL. */
static const Period *period_for_dependent(const Holds *holds, const Cause *cause, const Check *check) {
        const Period *last = NULL;

        if (!cause->period || scope_includes(cause->period->scope, check))
                return cause->period;
        FOREACH (const Period, period, holds->periods)
                if (scope_includes(period->scope, check) &&
                                period_reaches(holds->value, period, cause->check))
                        last = later_of(last, period);
        return last;
}

static bool is_in_window_of_other_scope(Holds *holds, const Check *dependency, const Check *check) {
        FOREACH (const Period, period, holds->periods)
                if (!scope_includes(period->scope, check) &&
                                unless_over(holds, period, holds->timing->grace) &&
                                period_may_affect(holds->value, period, dependency))
                        return true;
        return false;
}

/* A dependency holds a check back because people learn of its own outage. If a token has silenced that, also
 * through a further dependency, it must not hold back a check that the token does not see. */
static bool is_silenced_by_other_scope(Holds *holds, const Cause *cause, const Check *check) {
        const Incident *incident = cause->incident;

        if (incident && incident->ack_until > 0 && !scope_includes(incident->ack_scope, check))
                return true;
        return is_in_window_of_other_scope(holds, cause->check, check);
}

static Hold find_maintenance(Holds *holds, const Check *check, const GPtrArray *dependencies) {
        const usec_t grace = holds->timing->grace;
        Hold hold = {};

        if (holds->periods->len == 0)
                return hold;
        add_maintenance(holds, &hold, holds_period(holds, check, grace), /* status= */ NULL);
        FOREACH (Dependency, dependency, dependencies) {
                const Cause *cause = cause_of(holds, dependency);
                const Period *period = period_for_dependent(holds, cause, check);

                if (period && !is_steady(holds, cause))
                        add_maintenance(holds, &hold, unless_over(holds, period, grace), cause->status);
        }
        return hold;
}

/* No further dependency can make such a hold stronger or longer. */
static bool is_complete(const Hold *hold) {
        return hold->behind && hold->pauses_delay && hold->until == USEC_INFINITY;
}

/* has_votes: for the state that the message is about. Each of these has followed a test of the check's path.
 * One dead tunnel causes rounds of that path all the time, and these must not hold the message back. */
static Hold find_hold(Holds *holds, const Check *check, const Alert *alert, usec_t since, bool has_votes) {
        const GPtrArray *dependencies = holds_dependencies_of(holds, check);
        const Incident *incident = dependencies->len > 0 ? value_incident(holds->value, check->id) : NULL;
        const bool has_delay = has_any_delay(check, alert, dependencies);
        Hold hold = find_maintenance(holds, check, dependencies);

        /* The farthest dependency is the most likely cause. */
        for (unsigned i = dependencies->len; i-- > 0 && !is_complete(&hold);) {
                const Cause *cause = cause_of(holds, dependencies->pdata[i]);
                const Check *other = cause->check;
                const bool is_tested = has_votes && check_names_path(check, other);
                bool counts;

                if (!can_hold(holds, cause, check, incident, alert) ||
                                !holds_wait_out(holds, since, holds->timing->behind) ||
                                is_silenced_by_other_scope(holds, cause, check))
                        continue;
                /* An outage that was too short for the delay must not hide a longer one. */
                counts = !has_delay || (!is_steady(holds, cause) && is_reported(holds, cause, check, alert));
                if (cause->as_cause.state == CHECK_UNKNOWN)
                        hold.is_probing |= awaits_first_verdict(holds, other);
                else if (explains(holds, cause, counts, is_tested, &hold.is_probing)) {
                        if (!hold.behind)
                                hold.behind = other;
                        hold.pauses_delay |= counts && cause->as_cause.state == CHECK_DOWN;
                        hold.until = MAX(hold.until, explains_until(holds, &cause->as_cause));
                }
        }
        return hold;
}

Hold holds_find(Holds *holds, const Check *check, const Alert *alert, usec_t since) {
        return find_hold(holds, check, alert, since, /* has_votes= */ true);
}

const Check *holds_node_at_work(Holds *holds, const Check *check) {
        const Check *node = check_sole_node(holds->value, check);

        return node && holds_period(holds, node, holds->timing->grace) ? node : NULL;
}

Hold holds_find_unprobed(Holds *holds, const Check *check, const Alert *alert, usec_t since) {
        const Check *node = holds_node_at_work(holds, check);
        Hold hold = find_hold(holds, check, alert, since, /* has_votes= */ false);

        if (node)
                add_maintenance(holds, &hold, holds_period(holds, node, holds->timing->grace),
                                /* status= */ NULL);
        return hold;
}
