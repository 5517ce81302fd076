/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The plays with shared incidents: a rack of checks that fail together and recover one target at a time,
 * alerts for an on-call service, and operators who turn sharing off and on, and change tags. */

#include "model/setting.h"
#include "oracle.h"

#define RACK_CHECKS_MIN 8
#define RACK_INTERVAL_USEC (3 * USEC_PER_SEC)
#define RACK_REPAIR_SEC 25 /* on average; twice the calm time, so that some checks stay down and move */

static void make_pager(Alert *alert, unsigned relay) {
        g_autofree char *url = g_strdup_printf("https://relay-%u.example/hook", relay);

        alert->type_name = g_strdup(PAGER_TYPE);
        alert->per_incident = true;
        alert_set(alert, "url", url);
}

/* The other alerts may have delays, hours and tags. */
static Alert *first_level(Sim *sim) {
        Alert *alert = alert_new();

        alert->id = g_strdup("pager");
        alert->name = g_strdup("pager");
        alert->is_default = true;
        alert->remind = sim_chance(sim, 50) ? g_strsplit("1m", ",", -1) : NULL;
        alert->revision = 1;
        alert->order = 20;
        make_pager(alert, /* relay= */ 0);
        return alert;
}

void pagers_furnish(Sim *sim, Delta *delta) {
        const unsigned n = RACK_CHECKS_MIN + (unsigned) sim_random(sim, 4);

        delta_put_object(delta, RECORD_ALERT, first_level(sim));
        for (unsigned i = 0; i < n; i++) {
                Check *check = operators_check(sim);

                g_free(check->name);
                check->name = g_strdup_printf("shelf %u", i);
                g_free(check->target);
                check->target = target_address(sim, i % sim->n_targets);
                check->interval = RACK_INTERVAL_USEC;
                check->timeout = USEC_PER_SEC;
                if (sim_chance(sim, 70))
                        check->after_usec = 0;
                g_strfreev(check->tags); /* two sets, until operators edit them */
                check->tags = g_strsplit(i % 3 == 0 ? "cloud" : "rack", ",", -1);
                check->revision = 1;
                check->order = 20 + i;
                delta_put_object(delta, RECORD_CHECK, check);
        }
}

bool pagers_furnish_alert(Sim *sim, Alert *alert, unsigned relay) {
        if (!sim->has_pagers || sim_chance(sim, 25))
                return false;
        make_pager(alert, relay);
        return true;
}

usec_t pagers_target_flaps(Sim *sim) {
        return (RACK_REPAIR_SEC / 2 + sim_random(sim, RACK_REPAIR_SEC)) * USEC_PER_SEC;
}

static const char *some_edit(Sim *sim, const Alert *alert) {
        if (alert->separate)
                return "{\"separate\":false}";
        return sim_chance(sim, 30) ? "{\"separate\":true}" : "{\"remind\":[\"1m\"]}";
}

/* Its incident must keep the tags with which it was opened. */
static void retag_down_check(Sim *sim) {
        SimNode *node = operators_someone(sim);
        const Check *check = node ? operators_some_object(sim, node, RECORD_CHECK) : nullptr;
        const CheckStatus *status =
                        check ? value_object(sim->oracle->newest, RECORD_STATUS, check->id) : nullptr;
        Change *change;

        if (!status || status->state != CHECK_DOWN || !g_str_has_prefix(check->name, "shelf"))
                return;
        change = operators_change(sim, CHANGE_EDIT, "check");
        change->target = g_strdup(check->id);
        change->body = g_strdup_printf(
                        "{\"tags\":[\"%s\"]}", strv_has(check->tags, "rack") ? "cloud" : "rack");
        sim_say(sim, node, "has an operator who wants %s", change->body);
        operators_submit(sim, node, change);
}

static void edit_pager(Sim *sim) {
        SimNode *node = sim_chance(sim, 15) ? operators_someone(sim) : NULL;
        const Alert *alert = node ? operators_some_object(sim, node, RECORD_ALERT) : NULL;
        Change *change;

        if (!alert || !alert_is_pager(alert))
                return;
        change = operators_change(sim, CHANGE_EDIT, "alert");
        change->target = g_strdup(alert->id);
        change->body = g_strdup(some_edit(sim, alert));
        sim_say(sim, node, "has an operator who wants %s", change->body);
        operators_submit(sim, node, change);
}

void pagers_edit(Sim *sim) {
        edit_pager(sim);
        retag_down_check(sim);
}
