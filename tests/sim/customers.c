/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A provider with customers, who select their checks by the tags "rack" and "cloud". The operators of
 * on-call.c move checks between these tags, acknowledge outages and add dependencies. */

#include "customers.h"

static const char *tag_of(uint64_t customer) {
        return customer % CUSTOMERS_AT_FIRST == 0 ? "rack" : "cloud";
}

static void set_tag(char ***tags, const char *tag) {
        g_strfreev(*tags);
        *tags = g_strsplit(tag, ",", -1);
}

/* It has any type, delay, hours, reminders and template. */
static Alert *new_customer(Sim *sim, const char *tag) {
        Alert *alert = operators_alert(sim);

        g_free(alert->id);
        alert->id = g_strdup_printf("%s%u", CUSTOMER_ID_PREFIX, sim->next_name);
        g_free(alert->name);
        alert->name = g_strdup_printf("customer %u", sim->next_name);
        alert->customer = true;
        alert->is_default = false;
        set_tag(&alert->tags, tag);
        return alert;
}

Alert *customers_some_alert(Sim *sim) {
        if (!sim->has_customers || sim_chance(sim, 50))
                return operators_alert(sim);
        return new_customer(sim, tag_of(sim_random(sim, CUSTOMERS_AT_FIRST)));
}

void customers_furnish_check(Sim *sim, Check *check) {
        if (!sim->has_customers)
                return;
        check->description = g_strdup(INTERNAL_DESCRIPTION);
        if (!check->tags && sim_chance(sim, 70))
                set_tag(&check->tags, tag_of(1));
}

Value *customers_furnish(Sim *sim, Value *value_consumed) {
        _cleanup_(value_unrefp) Value *value = value_consumed;
        _cleanup_(delta_freep) Delta *delta = delta_new();
        ClusterMeta *meta = cluster_meta_copy(value_meta(value));
        const char *gateway = nullptr;

        meta->cockpit_url = sim_chance(sim, 50) ? g_strdup(INTERNAL_LINK) : nullptr;
        delta_put_object(delta, RECORD_META, meta);
        for (unsigned i = 0; i < CUSTOMERS_AT_FIRST; i++) {
                _cleanup_(alert_freep) Alert *alert = new_customer(sim, tag_of(i));
                Check *check = operators_check(sim);

                g_free(check->name); /* random names may be equal */
                check->name = g_strdup_printf("site %u", i);
                set_tag(&check->tags, tag_of(i));
                check->depends_on = gateway ? g_strsplit(gateway, ",", -1) : nullptr;
                check->revision = alert->revision = 1;
                check->order = alert->order = 40 + i;
                gateway = check->id;
                delta_put_object(delta, RECORD_CHECK, check);
                if (!sim->is_upgraded) /* otherwise operators can add customers once the level has risen */
                        delta_put_object(delta, RECORD_ALERT, TAKE_PTR(alert));
        }
        return value_apply(value, delta);
}
