/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/setting.h"

#include "base/limits.h"
#include "base/list.h"

static const Field setting_fields[] = {
        FIELD(Setting, name, FIELD_STRING, .max = PRESET_NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Setting, value, FIELD_STRING, .max = SECRET_FIELD_MAX_BYTES,
                        .flags = FIELD_SECRET | FIELD_CREDENTIAL),
        FIELD(Setting, list, FIELD_STRV, .max = RECIPIENTS_MAX),
        FIELD(Setting, is_public, FIELD_BOOL),
};
const ObjectType setting_type = OBJECT_TYPE(Setting, "setting", setting_fields);

const Field *setting_field(const Setting *setting) {
        return object_field(&setting_type, g_str_equal(setting->name, SETTING_TO) ? "list" : "value");
}

bool setting_same_value(const Setting *a, const Setting *b) {
        return a && b ? object_field_equal(setting_field(a), a, b) : a == b;
}

Setting *alert_setting(const Alert *alert, const char *name) {
        FOREACH (Setting, setting, alert->settings)
                if (g_str_equal(setting->name, name))
                        return setting;
        return NULL;
}

void alert_put_setting(Alert *alert, const char *name, const Setting *setting) {
        _cleanup_(setting_freep) Setting *old = alert_setting(alert, name);
        int at = 0;

        if (old)
                (void) g_ptr_array_remove(alert->settings, old);
        if (!setting || object_field_is_empty(setting_field(setting), setting))
                return;
        if (!alert->settings)
                alert->settings = object_list_new(&setting_type);
        FOREACH (const Setting, other, alert->settings)
                at += strcmp(other->name, name) < 0;
        g_ptr_array_insert(alert->settings, at, setting_copy(setting));
}

void alert_set(Alert *alert, const char *name, const char *value) {
        alert_put_setting(alert, name, &(Setting){ .name = (char *) name, .value = (char *) value });
}

bool alert_field_is_shadowed(const Alert *alert, const Field *field) {
        return field->flags & FIELD_YIELDS && alert_setting(alert, field->name);
}

char **alert_changed_settings(const Alert *a, const Alert *b) {
        g_autoptr(GStrvBuilder) names = g_strv_builder_new();

        FOREACH (const Setting, setting, a->settings)
                if (!setting_same_value(setting, alert_setting(b, setting->name)))
                        g_strv_builder_add(names, setting->name);
        FOREACH (const Setting, setting, b->settings)
                if (!alert_setting(a, setting->name))
                        g_strv_builder_add(names, setting->name);
        return g_strv_builder_end(names);
}

bool alert_same_settings(const Alert *a, const Alert *b) {
        g_auto(GStrv) changed = alert_changed_settings(a, b);

        return !*changed;
}
