/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/taken-warnings.h"

#include "alerts/precedence.h"
#include "base/list.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "model/remedy.h"

#define SHOWN_MAX 10

/* The alerts that take each warning about one check from an alert. NULL: none does. */
typedef struct Takers {
        const Alert *expiring, *unstable;
} Takers;

typedef struct Comparison {
        const Document *before, *after;
        Precedence *precedence;
        GPtrArray *changed;     /* of Alert: the new and the edited ones */
        GPtrArray *at_risk;     /* of Alert: those that can lose a warning, and were not reported yet */
        GHashTable *old_alerts; /* by ID */
        GPtrArray *diagnostics;
        unsigned n_shown;
} Comparison;

/* An alert without hours takes the warning at all times. found may be NULL. */
static bool takes_more(const Alert *taker, const Alert *found) {
        return !found || (text_is_set(found->hours) && !text_is_set(taker->hours));
}

/* others: the alerts of the check */
static Takers find_takers(
                Precedence *precedence, const Check *check, const GPtrArray *others, const Alert *alert) {
        const bool wants_unstable = !precedence_declines_unstable(precedence, alert);
        Takers takers = {};

        FOREACH (const Alert, other, others) {
                if (takes_more(other, takers.expiring) &&
                                precedence_takes_expiring(precedence, check, other, alert))
                        takers.expiring = other;
                if (wants_unstable && takes_more(other, takers.unstable) &&
                                precedence_takes_unstable(precedence, other, alert))
                        takers.unstable = other;
        }
        return takers;
}

static Diagnostic *describe(const Alert *alert, const Alert *taker, bool expiring, bool unstable) {
        const char *advice = "to keep that, give both alerts the same --after";
        const char *what = "UNSTABLE or the early EXPIRING warnings";
        g_autofree char *fact = NULL;

        if (!expiring)
                what = "UNSTABLE";
        else if (!unstable)
                what = "the early EXPIRING warnings";
        if (taker->after_usec >= alert->after_usec)
                advice = "to keep that, name UNSTABLE in its template or preset";
        fact = g_strdup_printf("alert %s no longer gets %s for the checks that it shares with alert %s%s",
                        alert->name, what, taker->name,
                        text_is_set(taker->hours) ? ", if they can be sent within that alert's hours" : "");
        return diagnostic_new_advised(
                        /* field= */ NULL, fact, advice, remedy_of(REMEDY_EDIT_ALERT, alert->name));
}

/* NULL: the alert loses nothing. */
static Diagnostic *find_loss(const Check *check, const Alert *alert, Takers was, Takers is) {
        const bool expiring = is.expiring && takes_more(is.expiring, was.expiring);
        const bool unstable =
                        check_can_be_unstable(check) && is.unstable && takes_more(is.unstable, was.unstable);

        if (!expiring && !unstable)
                return NULL;
        return describe(alert, expiring ? is.expiring : is.unstable, expiring, unstable);
}

static bool any_applies(const GPtrArray *alerts, const Check *check) {
        FOREACH (const Alert, alert, alerts)
                if (alert_applies(alert, check))
                        return true;
        return false;
}

static bool has_warnings(const Check *check) {
        return !check->disabled && check->type != CHECK_NODE && check->type != CHECK_BEAT;
}

static void compare_check(Comparison *c, const Check *old, const Check *check) {
        g_autoptr(GPtrArray) were = NULL, are = NULL;

        if (!has_warnings(old) || !has_warnings(check))
                return;
        if ((old == check && !any_applies(c->changed, check)) || !any_applies(c->at_risk, check))
                return;

        were = effective_alerts(old, c->before->alerts);
        are = effective_alerts(check, c->after->alerts);
        FOREACH (Alert, alert, are) {
                const Alert *was = g_hash_table_lookup(c->old_alerts, alert->id ?: "");
                Diagnostic *loss;

                if (c->n_shown == SHOWN_MAX || !g_ptr_array_find(c->at_risk, alert, NULL) ||
                                !alert_applies(was, old))
                        continue;
                loss = find_loss(check, alert, find_takers(c->precedence, old, were, was),
                                find_takers(c->precedence, check, are, alert));
                if (!loss)
                        continue;
                g_ptr_array_add(c->diagnostics, loss);
                (void) g_ptr_array_remove(c->at_risk, alert);
                c->n_shown++;
        }
}

void taken_warnings_report(const Document *before, const Document *after, GPtrArray *diagnostics) {
        static const Check future = {
                .type = CHECK_HTTP
        }; /* default alerts are often added before any check */
        _cleanup_(precedence_freep) Precedence *precedence = precedence_new();
        g_autoptr(GPtrArray) changed = g_ptr_array_new(), at_risk = g_ptr_array_new();
        g_autoptr(GHashTable) old_alerts = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GHashTable) old_checks = g_hash_table_new(g_str_hash, g_str_equal);
        Comparison comparison = { before, after, precedence, changed, at_risk, old_alerts, diagnostics };

        FOREACH (Alert, alert, before->alerts)
                (void) g_hash_table_insert(old_alerts, alert->id, alert);
        FOREACH (Alert, alert, after->alerts) {
                const Alert *old = g_hash_table_lookup(old_alerts, alert->id ?: "");
                const bool is_changed = old != alert && !alert_equal(old, alert);
                const bool waits_longer = old && old->after_usec < alert->after_usec;

                if (is_changed)
                        g_ptr_array_add(changed, alert);
                if ((!is_changed || waits_longer) && precedence_can_lose(precedence, alert))
                        g_ptr_array_add(at_risk, alert);
        }
        if (at_risk->len == 0)
                return;

        compare_check(&comparison, &future, &future);
        FOREACH (Check, check, before->checks)
                (void) g_hash_table_insert(old_checks, check->id, check);
        FOREACH (const Check, check, after->checks) {
                const Check *old = g_hash_table_lookup(old_checks, check->id ?: "");

                compare_check(&comparison, old ?: check, check); /* a new one may come with its alert */
        }
}
