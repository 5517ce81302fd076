/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/of-checks.h"

#include "base/text.h"
#include "model/document.h"
#include "model/path.h"
#include "model/remedy.h"
#include "problems/groups.h"
#include "problems/outage-words.h"
#include "problems/reasons.h"

typedef struct Subject {
        const CheckInfo *check;
        const char *name;
        const ClusterReading *reading;
        GHashTable *causes;
        GPtrArray *problems;
} Subject;

static bool is_in_maintenance(const CheckInfo *check) {
        return check_find_hold(check, HOLD_MAINTENANCE) || check_find_hold(check, HOLD_AFTER_MAINTENANCE);
}

static Problem *add(const Subject *subject, ProblemKind kind, Severity severity, char *fact_consumed) {
        return problem_add(subject->problems, kind, severity, subject->name, subject->check->check.id,
                        fact_consumed);
}

static void set_episode_by_time(Problem *problem, usec_t time) {
        g_autofree char *episode = g_strdup_printf("%" G_GUINT64_FORMAT, time / USEC_PER_SEC);

        problem_set_episode(problem, episode);
}

/* better_consumed may be NULL. */
static void prefer_remedy(Problem *problem, Remedy *better_consumed) {
        if (!better_consumed)
                return;
        (void) remedy_free(problem->remedy);
        problem->remedy = better_consumed;
}

/* ---- outages ---- */

static bool has_outage_info(const CheckInfo *check) {
        return check->outage && text_is_set(check->outage->id);
}

GHashTable *checks_find_causes(const ClusterReading *reading) {
        GHashTable *causes = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const CheckInfo, check, reading->checks)
                if (check_is(check, CHECK_DOWN) && !has_outage_info(check) && check->check.id &&
                                check->check.name && usec_sub(reading->at, check->since) < BEHIND_MAX_USEC) {
                        (void) g_hash_table_add(causes, check->check.id);
                        (void) g_hash_table_add(causes, check->check.name);
                }
        return causes;
}

static bool is_behind(const CheckInfo *check, GHashTable *causes) {
        if (has_outage_info(check))
                return check->outage->is_behind;
        if (check_find_hold(check, HOLD_BEHIND))
                return true;
        if (!causes || !check_find_hold(check, HOLD_NO_ALERT) ||
                        !g_hash_table_contains(causes, check->check.id ?: ""))
                return false;
        for (unsigned i = 0; check_dependency_at(&check->check, i); i++)
                if (g_hash_table_contains(causes, check_dependency_at(&check->check, i)))
                        return true;
        return false;
}

/* OutageInfo.due_at, as far as the holds show it. A frugal live copy has no OutageInfo. */
static usec_t guess_due_at(const CheckInfo *check, GHashTable *causes) {
        const HoldInfo *waiting = check_find_hold(check, HOLD_WAITING);

        if (is_in_maintenance(check) || is_behind(check, causes) ||
                        check_find_hold(check, HOLD_ACKNOWLEDGED))
                return 0;
        return waiting && !waiting->only_hours ? waiting->until : MAX(check->since, 1);
}

/* An acknowledged outage stays critical: a person looks after it, but the target is still down. */
void problem_follow_outage(Problem *problem, const CheckInfo *check, GHashTable *causes) {
        if (is_in_maintenance(check))
                problem->severity = SEVERITY_INFO;
        else if (is_behind(check, causes))
                problem->severity = SEVERITY_WARNING;
        if (!check_is(check, CHECK_DOWN))
                return;

        problem->since = check->since;
        if (has_outage_info(check)) {
                problem_set_episode(problem, check->outage->id);
                problem->due_at = check->outage->due_at;
        } else {
                set_episode_by_time(problem, check->since);
                problem->due_at = guess_due_at(check, causes);
        }
}

static bool is_down(const Subject *subject) {
        return check_is(subject->check, CHECK_DOWN);
}

static void add_outage(const Subject *subject) {
        const CheckInfo *check = subject->check;
        char *claim = g_strconcat(subject->name, " ", outage_released_predicate(outage_kind(check)), NULL);
        Problem *problem = add(subject, PROBLEM_CHECK_DOWN, SEVERITY_CRITICAL, claim);
        g_autofree char *reason = check_votes_summary(check);

        problem_add_reason(problem, reason);
        problem_follow_outage(problem, check, subject->causes);
        problem->remedy = remedy_of(
                        problem->due_at > 0 ? REMEDY_ACKNOWLEDGE : REMEDY_EXPLAIN_CHECK, subject->name);
}

/* ---- checks that are not down ---- */

/* Maintenance holds back every notification about a check. */
static Problem *add_warning(const Subject *subject, ProblemKind kind, char *fact_consumed, usec_t since) {
        const bool is_planned = is_in_maintenance(subject->check);
        Problem *problem = add(subject, kind, is_planned ? SEVERITY_INFO : SEVERITY_WARNING, fact_consumed);

        problem->since = since;
        problem->due_at = since;
        problem->remedy = remedy_of(REMEDY_EXPLAIN_CHECK, subject->name);
        return problem;
}

/* If this node has no master or lags, all checks are stale. That is one problem, and not one for each. */
static bool is_stale(const Subject *subject) {
        const int doubt = doubt_from_string(subject->check->stale_reason ?: "");

        return check_group(subject->check) == GROUP_STALE && doubt != DOUBT_NO_MASTER &&
               doubt != DOUBT_LAGGING;
}

bool check_awaits_cannot_probe(const CheckInfo *check) {
        return is_stale(&(Subject){ .check = check }) && !is_in_maintenance(check) &&
               !check_find_hold(check, HOLD_BEHIND);
}

usec_t cannot_probe_due_at(usec_t stale_since, usec_t interval, usec_t delay) {
        return usec_add(stale_since, MAX(delay ?: CANNOT_PROBE_USEC, 2 * interval));
}

static void add_stale(const Subject *subject) {
        const CheckInfo *check = subject->check;
        g_autofree char *reason = check_reasons_text(check);
        char *claim = g_strconcat(subject->name, " is without a current state", NULL);
        Problem *problem = add_warning(subject, PROBLEM_CHECK_STALE, claim, check->stale_since);

        problem->due_at = cannot_probe_due_at(check->stale_since, check_interval(&check->check),
                        subject->reading->delays.cannot_probe);
        problem_add_reason(problem, *reason ? reason : check_info_stale_words(check));
        if (!check_awaits_cannot_probe(check))
                problem->severity = SEVERITY_INFO;
        prefer_remedy(problem, check_setting_remedy(check));
}

static bool is_unstable(const Subject *subject) {
        return check_is_unstable(subject->check);
}

/* A fact is the same on every client, so it has no local time. */
static char *utc_text(usec_t instant) {
        g_autoptr(GDateTime) time = g_date_time_new_from_unix_utc((int64_t) (instant / USEC_PER_SEC));

        return time ? g_date_time_format(time, "%F %R UTC") : NULL;
}

static void add_unstable(const Subject *subject) {
        const CheckInfo *check = subject->check;
        g_autofree char *last_failure = check->unstable_until > 0 ? utc_text(check->unstable_until) : NULL;
        g_autofree char *reason =
                        instability_reason(check->instability, check->unstable_detail, last_failure);
        char *fact = g_strconcat(subject->name, " is up, but unstable", NULL);
        Problem *problem = add_warning(subject, PROBLEM_CHECK_UNSTABLE, fact, check->unstable_since);

        problem_add_reason(problem, reason);
        set_episode_by_time(problem, check->unstable_since);
        if (check_find_hold(check, HOLD_RECOVERING)) /* DOWN and RECOVERED speak about the check */
                problem->due_at = 0;
}

static bool is_expiring(const Subject *subject) {
        return subject->check->certificate_expires > 0 &&
               subject->check->certificate_warning <= subject->reading->at;
}

static char *describe_end(usec_t left) {
        const unsigned days = (unsigned) (left / USEC_PER_DAY);

        if (left == 0)
                return g_strdup("has expired");
        if (days == 0)
                return g_strdup("expires in less than a day");
        return g_strdup_printf("expires in %u day%s", days, days == 1 ? "" : "s");
}

static char *describe_expiry(const Subject *subject) {
        const CheckInfo *check = subject->check;
        g_autofree char *end = describe_end(usec_sub(check->certificate_expires, subject->reading->at));

        if (text_is_set(check->certificate_host))
                return g_strdup_printf("%s redirects to %s, whose certificate %s", subject->name,
                                check->certificate_host, end);
        return g_strdup_printf("The %s of %s %s",
                        check->check.type == CHECK_DOMAIN ? "registration" : "certificate", subject->name,
                        end);
}

static void add_expiring(const Subject *subject) {
        const CheckInfo *check = subject->check;
        char *fact = describe_expiry(subject);
        Problem *problem = add_warning(subject, PROBLEM_CHECK_EXPIRING, fact, check->certificate_warning);

        problem->has_expired = check->certificate_expires <= subject->reading->at;
        set_episode_by_time(problem, check->certificate_expires);
}

static bool is_disputed(const Subject *subject) {
        const CheckInfo *check = subject->check;
        const bool lacks_a_vote = check->ok > 0 && check->ok < check->total && text_is_set(check->detail);

        return check_group(check) == GROUP_UP && (check_dissent(check) || lacks_a_vote);
}

/* One failed probe is common, so only a node that keeps failing causes a warning. Even that is never due:
 * the nodes vote so that a minority wakes no one. */
static void add_disputed(const Subject *subject) {
        const CheckInfo *check = subject->check;
        const char *dissent = check_dissent(check);
        char *claim = dissent ? g_strconcat(subject->name, " is up, but fails on some nodes", NULL)
                              : g_strdup_printf("%s is up, but only %u of %u nodes confirm it",
                                                subject->name, (unsigned) check->ok,
                                                (unsigned) check->total);
        g_autofree char *reason = dissent ? g_strdup(dissent) : check_reasons_text(check);
        Problem *problem = add_warning(subject, PROBLEM_CHECK_DISPUTED, claim,
                        /* since= */ 0);

        problem_add_reason(problem, reason);
        if (!dissent)
                problem->severity = SEVERITY_INFO;
}

/* A cluster without alerts may only feed metrics. If all are disabled, that is one problem of the alerts. */
static bool lacks_alert(const Subject *subject) {
        bool has_enabled = false;

        FOREACH (const Alert, alert, subject->reading->alerts) {
                if (!alert->customer && alert_applies(alert, &subject->check->check))
                        return false;
                has_enabled |= !alert->disabled;
        }
        return has_enabled && subject->check->check.type != CHECK_NODE;
}

static Remedy *find_alert_remedy(const Subject *subject) {
        const char *usable = NULL;

        FOREACH (const Alert, alert, subject->reading->alerts) {
                Alert enabled = *alert;

                if (alert->customer)
                        continue;
                enabled.disabled = false;
                if (alert_applies(&enabled, &subject->check->check))
                        return remedy_of(REMEDY_ENABLE_ALERT, alert->name);
                if (!usable && !alert->disabled && !alert_is_suppressed(alert, &subject->check->check))
                        usable = alert->name;
        }
        return remedy_of_edit(REMEDY_EDIT_CHECK, subject->name, "alert_ids", usable);
}

static bool has_customer(const Subject *subject) {
        FOREACH (const Alert, alert, subject->reading->alerts)
                if (alert->customer && alert_applies(alert, &subject->check->check))
                        return true;
        return false;
}

static void add_no_alert(const Subject *subject) {
        char *const *suppressed = subject->check->check.suppress_alert_ids;
        const bool is_intended = (suppressed && *suppressed) || subject->check->check.no_default_alerts;
        Problem *problem = add(subject, PROBLEM_NO_ALERT, is_intended ? SEVERITY_INFO : SEVERITY_WARNING,
                        g_strconcat("No enabled alert applies to ", subject->name, NULL));

        problem->due_at = subject->reading->at;
        problem->remedy = find_alert_remedy(subject);
        if (has_customer(subject))
                problem_add_reason(problem, "a customer's alert does not count");
}

/* ---- all ---- */

static const struct {
        bool (*applies)(const Subject *subject);
        void (*add)(const Subject *subject);
} rules[] = {
        { is_down, add_outage },
        { is_stale, add_stale },
        { is_unstable, add_unstable },
        { is_expiring, add_expiring },
        { is_disputed, add_disputed },
        { lacks_alert, add_no_alert },
};

bool check_has_problem(const CheckInfo *check, const ClusterReading *reading) {
        const Subject subject = { .check = check, .reading = reading };

        for (size_t i = 0; i < G_N_ELEMENTS(rules) && !check->check.disabled; i++)
                if (rules[i].applies(&subject))
                        return true;
        return false;
}

void problems_of_check(const CheckInfo *check, const ClusterReading *reading, GHashTable *causes,
                GPtrArray *problems) {
        const Subject subject = { check, check->check.name ?: "", reading, causes, problems };

        for (size_t i = 0; i < G_N_ELEMENTS(rules) && !check->check.disabled; i++)
                if (rules[i].applies(&subject))
                        rules[i].add(&subject);
}
