/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/settings.h"

#include <errno.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/url-login.h"
#include "config/host.h"
#include "config/normalize.h"
#include "config/secrets.h"
#include "config/validate.h"
#include "model/credential.h"
#include "model/proxy.h"
#include "wire/codec.h"

#define SHADOWED_TEXT                                                                                       \
        "the preset has a field of this name, which takes one text; to use the setting of the alert, "      \
        "rename "                                                                                           \
        "that field"

static int refuse(Diagnostic **reterr, int error, const char *name, char *text_consumed) {
        *reterr = diagnostic_new(0, 0, name, text_consumed);
        return error;
}

/* ---- values ---- */

/* "https://host:port" without user and password; NULL if it is not a URL. */
static char *origin_of(const char *url) {
        const UrlParts parts = url_split(url, LOGIN_STRICT);

        if (!parts.has_scheme)
                return NULL;
        return g_strdup_printf("%.*s%.*s", (int) (parts.authority - url), url,
                        (int) (parts.path - parts.host), parts.host);
}

/* These return an error that the caller frees, or NULL. The value may be secret, so it is never quoted. */

static char *url_problem(const Preset *preset, const PresetField *field, const char *url) {
        g_autofree char *host = NULL;
        const char *phrase = NULL;
        char *problem = NULL;
        bool tls;

        if (text_split_url(url, &tls, &host, &phrase) < 0)
                return g_strdup_printf("the URL %s", phrase);
        if (strpbrk(url, " #"))
                return g_strdup("the URL contains a space or #; percent-encode it");
        if (!field->secret && url_split(url, LOGIN_STRICT).login_end)
                return g_strdup("this URL is not secret, so it cannot contain a user and password");
        /* Other services may run in a private network. "quctl doctor" warns about those. */
        if (g_str_equal(preset->name, "discord"))
                (void) webhook_validate(url, &problem);
        return problem;
}

static char *value_problem(const Preset *preset, const PresetField *field, const char *value) {
        if (credential_of(value) || secret_is_mark(value))
                return field->secret ? NULL : g_strdup("not a secret; enter the value itself");
        if (strlen(value) > SECRET_FIELD_MAX_BYTES)
                return g_strdup_printf("longer than %d bytes", SECRET_FIELD_MAX_BYTES);
        if (strpbrk(value, "\r\n"))
                return g_strdup(LINE_BREAK_TEXT);
        if (text_has_control(value, ""))
                return g_strdup("contains a control character; remove it");
        if (!preset_pattern_matches(field, value))
                return g_strdup_printf("does not match %s (%s)", field->pattern, field->help);
        if (field->is_number && !g_ascii_string_to_signed(value, 10, INT64_MIN, INT64_MAX, NULL, NULL))
                return g_strdup("not a whole number");
        return field->is_url ? url_problem(preset, field, value) : NULL;
}

static char *setting_problem(const Preset *preset, const PresetField *field, const Setting *setting) {
        char *problem = NULL;

        if (!setting)
                return field->required ? g_strdup_printf("missing (%s)", field->help) : NULL;
        for (char **p = setting->list; p && *p && !problem; p++)
                if (!**p || strlen(*p) > PRESET_RECIPIENT_MAX_BYTES || strv_has(p + 1, *p))
                        problem = g_strdup_printf("entries must be unique and have 1 to %d bytes",
                                        PRESET_RECIPIENT_MAX_BYTES);
                else
                        problem = value_problem(preset, field, *p);
        return setting->list ? problem : value_problem(preset, field, setting->value ?: "");
}

static Diagnostic *unknown_field(const Preset *preset, const char *name) {
        _cleanup_(preset_table_freep) PresetTable *table = preset_table_new(preset);
        g_autofree char *advice =
                        g_strdup_printf("\"quctl alert add %s -h\" lists the fields", preset->name);

        return diagnostic_new_unknown(&table->type, name, advice);
}

static int validate(const Alert *alert, const Preset *preset, Diagnostic **reterr) {
        FOREACH (const Setting, setting, alert->settings)
                if (!preset_field(preset, setting->name)) {
                        *reterr = unknown_field(preset, setting->name);
                        return -ENOENT;
                }
        FOREACH (const PresetField, field, preset->fields) {
                const Field *own = object_field(&alert_type, field->name);
                char *problem = own && !object_field_is_empty(own, alert)
                                                ? g_strdup(SHADOWED_TEXT)
                                                : setting_problem(preset, field,
                                                                  alert_setting(alert, field->name));

                if (problem)
                        return refuse(reterr, -EINVAL, field->name, problem);
        }
        return 0;
}

/* ---- binding ---- */

static int find_preset(const char *name, const char *stored, const GPtrArray *presets, Preset **ret,
                Diagnostic **reterr) {
        const Preset *listed = stored ? NULL : presets_find(presets, name);
        const char *text = listed ? listed->text : stored ?: preset_built_in(name);
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;

        if (listed && text_is_set(listed->problem))
                return refuse(reterr, -EINVAL, "type", text_clean(listed->problem, DETAIL_MAX_BYTES));
        if (listed && !text) { /* a client knows only the fields */
                *ret = preset_copy(listed);
                return 0;
        }
        if (!text)
                return validate_refuse(
                                reterr, diagnostic_new_worded("type",
                                                        "unknown; \"quctl alert types\" lists the types",
                                                        "unknown"));
        if (preset_parse(name, text, ret, /* ret_tree= */ NULL, &fault) < 0)
                return refuse(reterr, -EINVAL, "type", diagnostic_to_string(fault, "the preset"));
        return 0;
}

static void store_preset(Alert *alert, const Preset *preset) {
        const char *url = preset->url ?: "";
        const PresetField *base = preset_url_base(preset, url);

        g_free(alert->preset);
        alert->preset = g_strdup(preset->text);
        g_free(alert->preset_origin);
        alert->preset_origin = origin_of(base ? preset_value(base, alert) : url);
        alert->per_incident = preset->per_incident;
        FOREACH (Setting, setting, alert->settings) {
                const PresetField *field = preset_field(preset, setting->name);

                setting->is_public = field && !field->secret;
        }
}

int alert_bind(Alert *alert, const Alert *before, const GPtrArray *presets, Diagnostic **reterr) {
        static const char *const bound[] = { "settings", "preset", "preset_origin", "per_incident" };
        _cleanup_(preset_freep) Preset *preset = NULL;
        const char *stored = NULL;
        int r;

        alert_split_sender(alert);
        if (alert_kind(alert) != ALERT_PRESET)
                return 0;
        if (before && g_strcmp0(before->type_name, alert->type_name) == 0)
                stored = before->preset;
        /* as most alerts of a configuration */
        if (stored && alert_same_settings(alert, before) && (!alert->tags || before->tags)) {
                for (size_t i = 0; i < G_N_ELEMENTS(bound); i++)
                        object_copy_field(object_field(&alert_type, bound[i]), alert, before);
                return 0;
        }

        r = find_preset(alert->type_name, stored, presets, &preset, reterr);
        if (r < 0)
                return r;
        store_preset(alert, preset);
        return validate(alert, preset, reterr);
}

/* ---- names that both a preset and the alert may have ---- */

/* A mail alert has no settings, so it reads the value as its own. */
static int move_to_field(Alert *alert, const Field *field, Diagnostic **reterr) {
        g_autoptr(GPtrArray) one = g_ptr_array_new();
        _cleanup_(alert_freep) Alert *mail = NULL;
        _cleanup_(secret_freep) char *text = NULL;
        GString *json = g_string_new("{\"type\":\"smtp\"");
        int r;

        g_ptr_array_add(one, alert_setting(alert, field->name));
        codec_append_settings(json, one);
        text = g_string_free(g_string_append_c(json, '}'), /* free_segment= */ FALSE);
        r = codec_decode_input(&alert_type, text, strlen(text), /* flags= */ 0, (void **) &mail, reterr,
                        /* reterr_text= */ NULL);
        if (r < 0)
                return r;
        object_copy_field(field, alert, mail);
        alert_put_setting(alert, field->name, NULL);
        return 0;
}

/* YAML allows `tags: web, prod`. */
static void move_to_list(Alert *alert, const Field *field) {
        g_auto(GStrv) parts = g_strsplit(alert_setting(alert, field->name)->value, ",", -1);
        g_autoptr(GStrvBuilder) list = g_strv_builder_new();

        for (char **part = parts; *part; part++)
                if (*g_strstrip(*part))
                        g_strv_builder_add(list, *part);
        object_clear_field(field, alert);
        *FIELD_AT(char **, field, alert) = g_strv_builder_end(list);
        alert_put_setting(alert, field->name, NULL);
}

/* Parsing a preset is slow, so this asks it last. */
static bool is_own(const Field *field, const char *type_name, const Alert *before, const char *stored,
                const GPtrArray *presets) {
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        _cleanup_(preset_freep) Preset *preset = NULL;

        if (before && alert_setting(before, field->name))
                return false;
        if (stored && !object_field_is_empty(field, before))
                return true;
        return find_preset(type_name, stored, presets, &preset, &ignored) < 0 ||
               !preset_field(preset, field->name);
}

int settings_take_own(Alert *alert, const Alert *before, const GPtrArray *presets, unsigned flags,
                Diagnostic **reterr) {
        const Alert *old = before && g_strcmp0(before->type_name, alert->type_name) == 0 ? before : NULL;
        const char *stored = old && !(flags & SETTINGS_RELOAD_PRESET) ? old->preset : NULL;

        for (const Field *field = alert_type.fields; field < alert_type.fields + alert_type.n_fields;
                        field++) {
                if (!alert_field_is_shadowed(alert, field) ||
                                !is_own(field, alert->type_name, old, stored, presets))
                        continue;
                if (field->type == FIELD_STRV && flags & SETTINGS_FROM_YAML)
                        move_to_list(alert, field);
                else if (move_to_field(alert, field, reterr) < 0)
                        return -EINVAL;
        }
        alert_normalize_times(alert);
        return 0;
}

/* ---- documents ---- */

typedef int (*alert_step_t)(
                Alert *alert, const Alert *before, const GPtrArray *presets, Diagnostic **reterr);

static int take_own(Alert *alert, const Alert *before, const GPtrArray *presets, Diagnostic **reterr) {
        return settings_take_own(alert, before, presets, SETTINGS_FROM_YAML, reterr);
}

static int take_own_and_bind(
                Alert *alert, const Alert *before, const GPtrArray *presets, Diagnostic **reterr) {
        const int r = take_own(alert, before, presets, reterr);

        return r < 0 ? r : alert_bind(alert, before, presets, reterr);
}

static int for_each_alert(Document *document, const Document *before, const GPtrArray *presets,
                alert_step_t step, Diagnostic **reterr) {
        int r = 0;

        for (unsigned i = 0; i < list_length(document->alerts); i++) {
                _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
                Alert *alert = document->alerts->pdata[i];

                if (step(alert, before ? document_alert(before, alert->id ?: "") : NULL, presets,
                                    &diagnostic) >= 0 ||
                                r < 0)
                        continue;
                r = -EINVAL;
                diagnostic_prefix(diagnostic, "alerts", i);
                if (reterr)
                        *reterr = TAKE_PTR(diagnostic);
        }
        return r;
}

int document_take_own(
                Document *document, const Document *before, const GPtrArray *presets, Diagnostic **reterr) {
        return for_each_alert(document, before, presets, take_own, reterr);
}

int document_bind(
                Document *document, const Document *before, const GPtrArray *presets, Diagnostic **reterr) {
        return for_each_alert(document, before, presets, take_own_and_bind, reterr);
}

/* ---- secrets ---- */

const char *alert_route_change(const Alert *base, const Alert *edited) {
        if (proxy_differs(base->proxy, edited->proxy))
                return "proxy";
        return g_str_equal(base->ca ?: "", edited->ca ?: "") ? NULL : "CA";
}

bool settings_are_redirected(const Alert *base, const Alert *edited) {
        g_auto(GStrv) changed = alert_changed_settings(base, edited);
        _cleanup_(preset_freep) Preset *preset = NULL;

        if (g_strcmp0(base->type_name, edited->type_name) != 0 || alert_route_change(base, edited))
                return true;
        for (char **name = changed; *name; name++) {
                const Setting *setting = alert_setting(edited, *name);
                const PresetField *field;

                if (setting && secret_is_mark(setting->value))
                        continue;
                if (!preset && preset_of_alert(base, &preset, NULL, NULL) < 0)
                        return true;
                field = preset_field(preset, *name);
                if (field && field->is_address)
                        return true;
        }
        return false;
}

bool setting_is_stored_secret(const Setting *setting) {
        return !setting->is_public && setting->value && !credential_of(setting->value) &&
               !secret_is_mark(setting->value);
}

int settings_resolve(Alert *alert, const Alert *base, Diagnostic **reterr) {
        const bool redirected = base && settings_are_redirected(base, alert);

        FOREACH (Setting, setting, alert->settings) {
                const Setting *old = base ? alert_setting(base, setting->name) : NULL;

                if (!secret_is_mark(setting->value))
                        continue;
                if (!old)
                        return refuse(reterr, -ENOKEY, setting->name,
                                        g_strdup("there is no value to keep; enter the secret"));
                if (redirected && setting_is_stored_secret(old))
                        return refuse(reterr, -ENOKEY, setting->name,
                                        g_strdup_printf("the %s has changed; enter this secret again",
                                                        alert_route_change(base, alert) ?: "server"));
                object_copy_field(setting_field(setting), setting, old);
        }
        return 0;
}
