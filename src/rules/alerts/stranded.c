/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/stranded.h"

#include "base/list.h"
#include "base/short-list.h"
#include "base/text.h"
#include "delivery/notices.h"
#include "model/incident.h"
#include "model/setting.h"
#include "model/warning-fields.h"
#include "wording/wording.h"

static constexpr unsigned NAMED_MAX = 20;

/* ---- the change ---- */

/* A new login leads to the same incidents. A token is only a login if a URL says where the request goes. */
static bool is_login(const Alert *alert, const char *name) {
        return g_str_equal(name, "authorization") ||
               (g_str_equal(name, "token") && alert_setting(alert, "url"));
}

static bool is_secret(const Alert *alert, const char *name) {
        const Setting *setting = alert_setting(alert, name);

        return setting && !setting->is_public;
}

/* The name of a changed setting that says where the incidents are, or NULL. The caller frees it. */
static char *find_changed_address(const Alert *old, const Alert *alert) {
        static const char *const addresses[] = { "url", "server", "key", nullptr };
        g_auto(GStrv) names = alert_changed_settings(old, alert);

        if (g_strcmp0(old->type_name, alert->type_name) != 0)
                return g_strdup("type");
        for (char **name = names; name && *name; name++)
                if (g_strv_contains(addresses, *name) || (is_secret(old, *name) && !is_login(old, *name)))
                        return g_strdup(*name);
        return nullptr;
}

/* ---- the incidents ---- */

static bool may_have_arrived(const Notice *notice) {
        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state == DELIVERY_DELIVERED || recipient->in_doubt)
                        return true;
        return false;
}

static void add_name(GHashTable *seen, GPtrArray *names, const Value *value, const Check *subject) {
        const Check *check = value_object(value, RECORD_CHECK, subject->id) ?: subject;
        char *name = check->name ?: check->id;

        if (name && g_hash_table_add(seen, name))
                g_ptr_array_add(names, name);
}

/* The IDs of the incidents whose first message the service certainly lacks. */
static GHashTable *find_unopened(const Value *value, const Alert *alert) {
        GHashTable *ids = g_hash_table_new(g_str_hash, g_str_equal);
        size_t n;
        Record *const *records = notices_of_alert(value, alert->id, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                FOREACH (const NoticeItem, item, notice->items)
                        if (item->incident && notice_event_begins(item->event) &&
                                        !text_is_set(item->thread) && !may_have_arrived(notice))
                                (void) g_hash_table_add(ids, item->incident);
        }
        return ids;
}

/* The sorted names of the checks whose incident is open in the service. They are borrowed from the value. */
static GPtrArray *find_open(const Value *value, const Alert *alert) {
        g_autoptr(GHashTable) unopened = find_unopened(value, alert);
        g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
        GPtrArray *names = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *incident = records[i]->object;
                const IncidentAlert *sent = incident_find_alert(incident, alert->id);
                const bool has_opened =
                                sent && sent->knows && !g_hash_table_contains(unopened, incident->id);

                if (has_opened || (sent && sent->moved_from))
                        add_name(seen, names, value, incident->transition->check);
        }

        records = notices_of_alert(value, alert->id, &n);
        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                FOREACH (const NoticeItem, item, notice->items)
                        if (notice_is_owed(notice) && wordings[item->event].event_class == CLASS_RECOVERED &&
                                        !g_hash_table_contains(unopened, item->incident ?: ""))
                                add_name(seen, names, value, item->transition->check);
        }
        g_ptr_array_sort(names, compare_strings_at);
        return names;
}

Diagnostic *stranded_incidents_warning(const Value *before, const Alert *old, const Alert *alert) {
        g_autofree char *address = nullptr;
        g_autoptr(GPtrArray) names = nullptr;
        GString *text;

        if (old == alert)
                return nullptr;
        address = alert ? find_changed_address(old, alert) : nullptr;
        if (alert && !address)
                return nullptr;
        names = find_open(before, old);
        if (names->len == 0)
                return nullptr;

        text = g_string_new(nullptr);
        if (address)
                g_string_printf(text, "with another %s, alert %s", address, old->name);
        else
                g_string_printf(text, "once it is removed, alert %s", old->name);
        g_string_append_printf(
                        text, " can no longer end the open incident%s of ", names->len == 1 ? "" : "s");
        short_list_append(text, names, NAMED_MAX);
        g_string_append_printf(text, "; resolve %s in the service", names->len == 1 ? "it" : "them");
        return diagnostic_new(0, 0, WARNING_FIELD_INCIDENTS, g_string_free(text, /* free_segment= */ FALSE));
}
