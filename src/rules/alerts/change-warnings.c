/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/change-warnings.h"

#include "alerts/alerts.h"
#include "alerts/stranded.h"
#include "alerts/taken-warnings.h"
#include "base/limits.h"
#include "base/list.h"
#include "cluster/warning-scope.h"
#include "config/warnings.h"
#include "delivery/notices.h"
#include "model/remedy.h"
#include "wording/template-trial.h"

Document configuration_borrow(const Value *value) {
        const ClusterMeta *meta = value_meta(value);

        return (Document){
                .election_timeout = meta ? meta->election_timeout : 0,
                .probes = meta ? meta->probes : NULL,
                .private_url = meta ? meta->private_url : NULL,
                .cockpit_url = meta ? meta->cockpit_url : NULL,
                .peers = value_in_order(value, RECORD_PEER),
                .checks = value_in_order(value, RECORD_CHECK),
                .alerts = value_in_order(value, RECORD_ALERT),
                .maintenance = value_in_order(value, RECORD_WINDOW),
                .pages = value_in_order(value, RECORD_PAGE),
        };
}

void configuration_done(Document *document) {
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                g_clear_pointer(document_list_at(&document_lists[i], document), g_ptr_array_unref);
}

/* alert: NULL if it is removed */
static bool loses_recipient(const Notice *notice, const Alert *alert) {
        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state == DELIVERY_OWED &&
                                !(alert && alert_has_recipient(alert, recipient->address)))
                        return true;
        return false;
}

size_t change_n_dropped(const Value *before, const Document *after, const char *alert_id) {
        size_t n, n_dropped = 0;
        Record *const *notices = notices_of_alert(before, alert_id, &n);
        const Alert *alert = n > 0 ? document_alert(after, alert_id) : NULL;

        for (size_t i = 0; i < n; i++)
                n_dropped += loses_recipient(notices[i]->object, alert);
        return n_dropped;
}

static char *dropped_text(const Alert *old, const Alert *alert, size_t n) {
        const char *plural = n == 1 ? "" : "s";

        if (alert && !alert->disabled)
                return g_strdup_printf(
                                "changing the recipients of alert %s drops %zu pending notification%s "
                                "to the previous ones",
                                old->name, n, plural);
        return g_strdup_printf("%s alert %s drops %zu pending notification%s",
                        alert ? "disabling" : "removing", old->name, n, plural);
}

static void warn_of_election_timeout(usec_t before, usec_t after, GPtrArray *warnings) {
        g_autofree char *was = usec_to_duration(before);
        g_autofree char *advice = g_strdup_printf("to keep it, set \"election_timeout: %s\"", was);

        if (before <= ELECTION_DEFAULT_USEC || after > 0)
                return;
        g_ptr_array_add(warnings, diagnostic_new_advised(/* field= */ NULL,
                                                  "election_timeout falls back to 1s, which suits only a "
                                                  "local network",
                                                  advice,
                                                  remedy_of_edit(REMEDY_EDIT_CLUSTER, /* subject= */ NULL,
                                                                  "election_timeout", was)));
}

static void warn_of_losses(
                const Value *before, const Document *old, const Document *after, GPtrArray *warnings) {
        FOREACH (const Alert, alert, old->alerts) {
                const size_t n = change_n_dropped(before, after, alert->id);
                Diagnostic *stranded = alert_is_per_incident(alert)
                                                       ? stranded_incidents_warning(before, alert,
                                                                         document_alert(after, alert->id))
                                                       : NULL;

                if (stranded)
                        g_ptr_array_add(warnings, stranded);
                if (n > 0)
                        g_ptr_array_add(warnings,
                                        diagnostic_new(0, 0, /* field= */ NULL,
                                                        dropped_text(alert, document_alert(after, alert->id),
                                                                        n)));
        }
        taken_warnings_report(old, after, warnings);
        warn_of_election_timeout(old->election_timeout, after->election_timeout, warnings);
}

void change_warn(const Value *before, const Document *after, usec_t now, GPtrArray *warnings) {
        _cleanup_(configuration_done) Document old = configuration_borrow(before);
        g_autoptr(GPtrArray) none = g_ptr_array_new();
        Document whole = *after;

        whole.checks = whole.checks ?: none;
        whole.alerts = whole.alerts ?: none;
        warn_of_losses(before, &old, after, warnings);
        warnings_append(&whole, &old, now, warnings);
        templates_try(after, &old, /* with_field= */ false, warnings);
}

void change_warn_committed(Value *before, Value *after, usec_t now, GPtrArray *warnings) {
        _cleanup_(value_unrefp) Value *few_before = NULL, *few_after = NULL;
        _cleanup_(configuration_done) Document old = {}, document = {};
        g_autoptr(GPtrArray) found = NULL;

        warning_scope_reduce(before, after, now, &few_before, &few_after);
        old = configuration_borrow(few_before);
        document = configuration_borrow(few_after);
        warn_of_losses(few_before, &old, &document, warnings);
        found = warnings_find(&document, &old, now);
        FOREACH (const ConfigWarning, warning, found)
                g_ptr_array_add(warnings, warning_to_diagnostic(warning, warning->field));
        templates_try(&document, &old, /* with_field= */ true, warnings);
}
