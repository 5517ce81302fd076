/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/precedence.h"

#include "alerts/anonymous.h"
#include "config/report-fit.h"
#include "config/unstable-fit.h"

#define NO_ESCALATION_USEC USEC_PER_MINUTE

typedef struct Traits {
        UnstableFit fit;
        bool escalates; /* its delay can make it a later level for warnings */
} Traits;

struct Precedence {
        GHashTable *traits; /* Alert -> Traits */
};

Precedence *precedence_new(void) {
        Precedence *precedence = g_new(Precedence, 1);

        precedence->traits = g_hash_table_new_full(NULL, NULL, NULL, g_free);
        return precedence;
}

Precedence *precedence_free(Precedence *precedence) {
        if (!precedence)
                return NULL;

        g_hash_table_unref(precedence->traits);
        g_free(precedence);
        return NULL;
}

static bool escalates(const Alert *alert) {
        if (alert->after_usec > NO_ESCALATION_USEC)
                return true;
        return alert->after_usec > 0 && !alert_takes_reports(alert); /* it is an on-call or SMS alert */
}

/* Finding them may parse a preset, and a pass asks for each check and each pair of alerts. */
static const Traits *traits_of(Precedence *precedence, const Alert *alert) {
        Traits *traits = g_hash_table_lookup(precedence->traits, alert);

        if (!traits) {
                traits = g_new(Traits, 1);
                *traits = (Traits){ .fit = alert_unstable_fit(alert), .escalates = escalates(alert) };
                (void) g_hash_table_insert(precedence->traits, (void *) alert, traits);
        }
        return traits;
}

static bool is_earlier(Precedence *precedence, const Alert *one, const Alert *other) {
        return one->after_usec < other->after_usec && traits_of(precedence, other)->escalates;
}

/* An alert with tags may belong to a customer, who cannot repair what the warning is about. */
static bool may_take(const Alert *one, const Alert *other) {
        if (one->customer || other->customer)
                return false;
        return !alert_is_for_tags(one) || !other->is_default;
}

/* As for DOWN, a longer delay of the check makes both alerts one level. */
bool precedence_takes_expiring(
                Precedence *precedence, const Check *check, const Alert *one, const Alert *other) {
        return may_take(one, other) && check->after_usec < other->after_usec &&
               is_earlier(precedence, one, other);
}

/* Alerts that might misread UNSTABLE are passed over, so they come last. Otherwise only the alerts' own
 * delays count. A long delay of the check must not make this warning reach more people. */
bool precedence_takes_unstable(Precedence *precedence, const Alert *one, const Alert *other) {
        const bool one_fits = traits_of(precedence, one)->fit == UNSTABLE_FITS;
        const bool other_fits = traits_of(precedence, other)->fit == UNSTABLE_FITS;

        if (!may_take(one, other) || precedence_declines_unstable(precedence, one))
                return false;
        if (one_fits != other_fits)
                return one_fits;
        return is_earlier(precedence, one, other);
}

bool precedence_declines_unstable(Precedence *precedence, const Alert *alert) {
        return traits_of(precedence, alert)->fit == UNSTABLE_DECLINED;
}

bool precedence_can_lose(Precedence *precedence, const Alert *alert) {
        const Traits *traits = traits_of(precedence, alert);

        return traits->escalates || traits->fit != UNSTABLE_FITS;
}
