/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A customer listens, but takes no part.
 *
 * - It reads no internal text, and no name from outside its selection.
 * - The provider's alerts get what they would get without customers.
 *
 * Two plays, with and without customers, would differ by chance after their first message. So after each
 * commit, this oracle removes the customers from the cluster state, and asks the product's own rules about
 * both states. The other oracles leave the customers out of their model of the escalation. */

#include <string.h>

#include "alerts/alerts.h"
#include "alerts/due.h"
#include "alerts/incidents.h"
#include "alerts/instability.h"
#include "alerts/rules.h"
#include "alerts/untold.h"
#include "customers.h"
#include "oracle.h"
#include "wire/codec.h"

/* ---- what a customer reads ---- */

bool customers_may_get(const NoticeItem *item) {
        if (item->event == NOTICE_UP || item->event == NOTICE_ACKNOWLEDGED)
                return false;
        if (item->transition->check->type == CHECK_NODE)
                return false;
        return !strstr(item->incident, "-certificate-") && !strstr(item->incident, "-failing-") &&
               !strstr(item->incident, "-unstable-");
}

/* "check 3" is no part of "check 31", and "ann" is none of "cannot". */
static bool has_word(const char *text, const char *word) {
        for (const char *p = text; word && (p = strstr(p, word)); p++)
                if ((p == text || !g_ascii_isalnum(p[-1])) && !g_ascii_isalnum(p[strlen(word)]))
                        return true;
        return false;
}

/* NULL: the text has none. */
static const char *find_internal_word(const Sim *sim, const char *text) {
        static const char *const words[] = { INTERNAL_DESCRIPTION, INTERNAL_LINK, "quctl", "rack", "cloud",
                "ann", "acknowledged", "acknowledgement", "host-0", "host-1", "host-2" };

        for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
                if (has_word(text, words[i]))
                        return words[i];
        for (unsigned i = 0; i < sim->n_nodes; i++)
                if (has_word(text, sim->nodes[i].id))
                        return sim->nodes[i].id;
        return nullptr;
}

/* Sorts the IDs and names of all checks and alerts that have ever existed. A check that the alert has once
 * selected stays its own, because each DOWN gets its end. */
static void sort_names(const Sim *sim, const char *alert_id, GHashTable *own, GHashTable *all) {
        g_autoptr(GPtrArray) checks = g_ptr_array_new();

        FOREACH (const Era, era, sim->oracle->eras) {
                const Alert *reader = value_object(era->value, RECORD_ALERT, alert_id);
                g_autoptr(GPtrArray) alerts = value_in_order(era->value, RECORD_ALERT);
                g_autoptr(GPtrArray) of_era = value_in_order(era->value, RECORD_CHECK);

                FOREACH (Alert, alert, alerts) {
                        (void) g_hash_table_add(alert == reader ? own : all, alert->id);
                        (void) g_hash_table_add(alert == reader ? own : all, alert->name);
                }
                FOREACH (Check, check, of_era) {
                        g_ptr_array_add(checks, check);
                        (void) g_hash_table_add(all, check->id);
                        if (reader && oracle_applies(era->value, reader, check))
                                (void) g_hash_table_add(own, check->id);
                }
        }
        FOREACH (Check, check, checks)
                (void) g_hash_table_add(g_hash_table_contains(own, check->id) ? own : all, check->name);
}

/* NULL: the text has none. */
static const char *find_foreign_name(const Sim *sim, const char *alert_id, const char *text) {
        g_autoptr(GHashTable) own = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GHashTable) all = g_hash_table_new(g_str_hash, g_str_equal);
        g_autofree const char **names = nullptr;
        unsigned n;

        sort_names(sim, alert_id, own, all);
        names = (const char **) g_hash_table_get_keys_as_array(all, &n);
        for (unsigned i = 0; i < n; i++) {
                if (g_hash_table_contains(own, names[i]))
                        continue;
                (void) finding(FOUND_FOREIGN_CHECK, g_str_has_prefix(names[i], "site"));
                if (has_word(text, names[i]))
                        return names[i];
        }
        return nullptr;
}

/* A template or a preset can show each stored fact, so these count like the bytes that were sent. */
void customers_accept(Sim *sim, const SimAttempt *attempt) {
        const NoticeEvent event = notice_first(attempt->notice)->event;
        g_autofree char *facts = nullptr;
        g_autofree char *text = nullptr;
        const char *leak;

        if (!sim->has_customers)
                return;
        if (!finding(FOUND_CUSTOMER_MESSAGE, is_customer_id(attempt->alert_id))) {
                (void) finding(FOUND_INTERNAL_TEXT, has_word(attempt->bytes, INTERNAL_DESCRIPTION));
                return;
        }
        if (event == NOTICE_NO_QUORUM || event == NOTICE_QUORUM)
                sim_fail(sim, "%s goes to a customer", attempt->name);

        facts = codec_encode_text(&notice_type, attempt->notice);
        text = g_strjoin("\n", attempt->bytes, facts, attempt->request, nullptr);
        leak = find_internal_word(sim, text) ?: find_foreign_name(sim, attempt->alert_id, text);
        if (leak)
                sim_fail(sim, "%s tells a customer \"%s\"", attempt->name, leak);
}

/* ---- the same state without customers ---- */

static Incident *without_entries(const Incident *incident) {
        Incident *copy = incident_copy(incident);

        for (unsigned i = list_length(copy->alerts); i-- > 0;)
                if (is_customer_id(((const IncidentAlert *) copy->alerts->pdata[i])->alert_id))
                        (void) incident_alert_free(g_ptr_array_remove_index(copy->alerts, i));
        return copy;
}

static bool is_about_customer(const Incident *incident) {
        return incident->kind == INCIDENT_ALERT && is_customer_id(incident->transition->check->id);
}

static Value *without_customers(const Value *value) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        size_t n;
        Record *const *records = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++)
                if (is_customer_id(records[i]->id))
                        delta_delete(delta, RECORD_ALERT, records[i]->id);
        records = value_slice(value, RECORD_NOTICE, &n);
        for (size_t i = 0; i < n; i++)
                if (is_customer_id(((const Notice *) records[i]->object)->alert_id))
                        delta_delete(delta, RECORD_NOTICE, records[i]->id);
        records = value_slice(value, RECORD_INCIDENT, &n);
        for (size_t i = 0; i < n; i++)
                if (is_about_customer(records[i]->object))
                        delta_delete(delta, RECORD_INCIDENT, records[i]->id);
                else
                        delta_put_object(delta, RECORD_INCIDENT, without_entries(records[i]->object));
        return value_apply(value, delta);
}

/* What the rules plan about the incident, for each alert of the provider and for a desktop. */
static char *describe_plans(Holds *holds, const char *incident_id) {
        const Incident *incident = value_object(holds->value, RECORD_INCIDENT, incident_id);
        const Check *check = value_object(holds->value, RECORD_CHECK, incident->transition->check->id);
        _cleanup_(outage_info_freep) OutageInfo *due = check ? due_describe(holds, check) : nullptr;
        GString *text = g_string_new(due && due->is_behind ? "behind" : "");

        g_string_append_printf(text, " due at %" G_GUINT64_FORMAT, due ? due->due_at : 0);
        FOREACH (const Alert, alert, holds->alerts) {
                RuleResult plan;

                if (alert->customer)
                        continue;
                g_string_append_printf(text, "; %s:", alert->id);
                if (incident->kind == INCIDENT_UNSTABLE) { /* its other rules read the votes */
                        g_string_append_printf(
                                        text, " %d", check && instability_is_for(holds, check, alert));
                        continue;
                }
                plan = rules_forecast(
                                holds, incident, check, alert, incident_find_alert(incident, alert->id));
                g_string_append_printf(text, " %s %d at %" G_GUINT64_FORMAT " after %" G_GUINT64_FORMAT,
                                plan.outcome.name, plan.reason, plan.at, plan.wait.delay);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* The incident that the check would have if it went down again now. */
static char *describe_relapse(const Holds *holds, const char *check_id) {
        const Check *check = value_object(holds->value, RECORD_CHECK, check_id);
        Transition down = {
                .check = (Check *) check, .from = CHECK_UP, .to = CHECK_DOWN, .when = holds->now
        };
        _cleanup_(delta_freep) Delta *delta = incidents_on_transitions(
                        holds->value, (Transition *[]){ &down }, 1, holds->timing, /* ret_n= */ nullptr);
        _cleanup_(value_unrefp) Value *next = value_apply(holds->value, delta);
        _cleanup_(incident_freep) Incident *incident = without_entries(value_incident(next, check_id));

        return codec_encode_text(&incident_type, incident);
}

/* Consumes both texts. */
static void require_same(Sim *sim, const char *subject, char *with, char *without) {
        if (!g_str_equal(with, without))
                sim_fail(sim, "customers change %s: %s instead of %s", subject, with, without);
        g_free(with);
        g_free(without);
}

static bool may_relapse(const Value *value, const Incident *incident) {
        const char *check_id = incident->transition->check->id;

        return incident->phase == INCIDENT_UP && value_incident(value, check_id) == incident &&
               value_find(value, RECORD_CHECK, check_id);
}

static char *describe_heartbeat(const Holds *holds) {
        return g_strdup_printf("untold %d, all retry %d", outage_is_untold(holds->value),
                        alerts_are_all_retrying(holds->value, holds->now));
}

static void compare_states(Sim *sim, const Value *value, const Value *bare) {
        const usec_t now = WALL_USEC + sim->now;
        _cleanup_(holds_freep) Holds *with = holds_new(value, &sim->rules, /* master= */ nullptr, now);
        _cleanup_(holds_freep) Holds *without = holds_new(bare, &sim->rules, /* master= */ nullptr, now);
        size_t n;
        Record *const *records = value_slice(bare, RECORD_INCIDENT, &n);

        require_same(sim, "the heartbeat", describe_heartbeat(with), describe_heartbeat(without));
        for (size_t i = 0; i < n; i++) {
                const Incident *incident = value_object(value, RECORD_INCIDENT, records[i]->id);
                const char *check_id = incident->transition->check->id;
                const bool is_known = incident_is_known(incident) && !incident_is_known(records[i]->object);

                (void) finding(FOUND_CUSTOMER_ENTRY, is_known);
                require_same(sim, incident->id, describe_plans(with, incident->id),
                                describe_plans(without, incident->id));
                if (finding(FOUND_RELAPSE, may_relapse(value, incident)))
                        require_same(sim, "a relapse", describe_relapse(with, check_id),
                                        describe_relapse(without, check_id));
        }
}

void customers_compare(Sim *sim, const Value *value) {
        _cleanup_(value_unrefp) Value *bare = sim->has_customers ? without_customers(value) : nullptr;

        if (bare)
                compare_states(sim, value, bare);
}
