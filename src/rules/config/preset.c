/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/preset.h"

#include <errno.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"
#include "former/presets.h"
#include "model/info.h"

#define LOWER "abcdefghijklmnopqrstuvwxyz"
#define REQUEST_KEYS "url, method, headers, basic, json, form"
#define PRESET_KEYS                                                                                         \
        "title, docs, fields, " REQUEST_KEYS ", events, limits, escape, defuse, markdown, no_previews, "    \
        "max_items, answer, results, sms, per_incident, shares_incidents, repeat"

typedef struct Reader {
        Preset *preset;
        const Tree *root;
        Diagnostic *error;
} Reader;

/* These return false after an error, so that they can be chained with &&. */

static bool refuse(Reader *reader, const Tree *at, const char *name, const char *format, ...)
                G_GNUC_PRINTF(4, 5);
static bool refuse(Reader *reader, const Tree *at, const char *name, const char *format, ...) {
        g_autofree char *shown = text_clean(name, NAME_MAX_BYTES);
        va_list args;

        va_start(args, format);
        reader->error = diagnostic_new(
                        at ? at->line : 0, at ? at->column : 0, shown, g_strdup_vprintf(format, args));
        va_end(args);
        return false;
}

static bool is_one_of(const char *list, const char *word) {
        g_auto(GStrv) words = g_strsplit(list, ", ", -1);

        return strv_has(words, word);
}

static bool is_name(const char *name, const char *characters) {
        return g_ascii_islower(*name) && !name[strspn(name, characters)] &&
               strlen(name) <= PRESET_NAME_MAX_BYTES;
}

static bool has_keys(Reader *reader, const Tree *tree, const char *name, const char *keys) {
        if (!tree || tree->kind != TREE_MAPPING)
                return refuse(reader, tree, name, "expected a mapping with the keys %s", keys);
        for (size_t i = 0; i < tree_n_pairs(tree); i++)
                if (!is_one_of(keys, tree_key(tree, i)->text))
                        return refuse(reader, tree_key(tree, i), tree_key(tree, i)->text,
                                        "no such key; use %s", keys);
        return true;
}

static bool require(Reader *reader, const Tree *parent, const char *key) {
        const Tree *tree = tree_get(parent, key);

        return (tree && (tree->kind != TREE_SCALAR || *tree->text)) ||
               refuse(reader, parent, key, "missing; this key is required");
}

static bool read_line(Reader *reader, const Tree *parent, const char *key, char **ret) {
        const Tree *tree = tree_get(parent, key);

        if (tree && (tree->kind != TREE_SCALAR || strlen(tree->text) > DETAIL_MAX_BYTES ||
                                    text_has_control(tree->text, "")))
                return refuse(reader, tree, key, "expected one line of at most %d bytes", DETAIL_MAX_BYTES);
        if (tree && ret)
                *ret = g_strdup(tree->text);
        return true;
}

static bool read_flag(Reader *reader, const Tree *parent, const char *key, const char *yes, const char *no,
                bool *ret) {
        const Tree *tree = tree_get(parent, key);
        const char *text = !tree ? no : tree->kind == TREE_SCALAR ? tree->text : "";

        *ret = g_str_equal(text, yes);
        return *ret || g_str_equal(text, no) || refuse(reader, tree, key, "use %s or %s", yes, no);
}

static bool read_pairs(Reader *reader, const Tree *parent, const char *key, size_t max,
                bool (*read)(Reader *reader, const char *name, const Tree *value)) {
        const Tree *tree = tree_get(parent, key);

        if (tree && tree->kind != TREE_MAPPING)
                return refuse(reader, tree, key, "expected a mapping");
        if (tree && tree_n_pairs(tree) > max)
                return refuse(reader, tree, key, "at most %zu entries are allowed", max);
        for (size_t i = 0; tree && i < tree_n_pairs(tree); i++)
                if (!read(reader, tree_key(tree, i)->text, tree_value(tree, i)))
                        return false;
        return true;
}

/* ---- fields ---- */

static GRegex *compile(const char *pattern) {
        g_autofree char *whole =
                        g_strdup_printf("(*LIMIT_MATCH=%d)\\A(?:%s)\\z", PRESET_PATTERN_STEPS_MAX, pattern);

        return g_regex_new(whole, 0, 0, NULL);
}

bool preset_pattern_matches(const PresetField *field, const char *value) {
        g_autoptr(GRegex) regex = text_is_set(field->pattern) ? compile(field->pattern) : NULL;

        return !regex || g_regex_match(regex, value, 0, NULL);
}

static bool is_number(const Tree *scalar) {
        char printed[32];

        if (!scalar || scalar->kind != TREE_SCALAR || !scalar->plain)
                return false;
        (void) g_snprintf(printed, sizeof printed, "%" G_GINT64_FORMAT,
                        g_ascii_strtoll(scalar->text, NULL, 10));
        return g_str_equal(printed, scalar->text);
}

bool preset_is_literal(const Tree *scalar) {
        return is_number(scalar) || (scalar->plain && is_one_of("true, false, null", scalar->text));
}

/* by the alert itself, or by an option of quctl */
static bool is_reserved(const char *name) {
        const Field *field = object_field(&alert_info_type, name);

        return (field && !(field->flags & FIELD_YIELDS)) || g_str_has_suffix(name, "_file") ||
               g_str_has_suffix(name, "_credential") ||
               is_one_of("subject, body, help, json, quiet, full, version, discord_webhook", name);
}

static bool read_field(Reader *reader, const char *name, const Tree *tree) {
        PresetField *field = preset_field_new();
        g_autoptr(GRegex) regex = NULL;

        g_ptr_array_add(reader->preset->fields, field);
        field->name = g_strdup(name);
        if (!is_name(name, LOWER "0123456789_"))
                return refuse(reader, tree, name, "invalid name; use at most %d of a-z, 0-9 and _",
                                PRESET_NAME_MAX_BYTES);
        if (is_reserved(name))
                return refuse(reader, tree, name, "this name is reserved; choose another one");
        if (!has_keys(reader, tree, name, "help, secret, pattern, default") ||
                        !require(reader, tree, "help") || !read_line(reader, tree, "help", &field->help) ||
                        !read_line(reader, tree, "pattern", &field->pattern) ||
                        !read_line(reader, tree, "default", &field->standard) ||
                        !read_flag(reader, tree, "secret", "true", "false", &field->secret))
                return false;

        field->required = !field->standard;
        field->is_number = is_number(tree_get(tree, "default"));
        if (field->pattern && !(regex = compile(field->pattern)))
                return refuse(reader, tree, name, "the pattern is not a regular expression");
        if (field->secret && text_is_set(field->standard))
                return refuse(reader, tree, name,
                                "defaults are public; use default: \"\" for an optional secret");
        if (g_str_equal(name, SETTING_TO) && (field->secret || field->standard))
                return refuse(reader, tree, name, "recipients cannot be secret or have a default");
        return true;
}

/* ---- requests ---- */

const PresetField *preset_url_base(const Preset *preset, const char *url) {
        const char *end = g_str_has_prefix(url, "{{.") ? strstr(url, "}}") : NULL;
        g_autofree char *name = end ? g_strndup(url + 3, (size_t) (end - url - 3)) : NULL;

        return name ? preset_field(preset, name) : NULL;
}

static bool read_url(Reader *reader, const Tree *url) {
        const PresetField *base = preset_url_base(reader->preset, url->text);
        const char *host = url->text;
        g_autofree char *authority = NULL;

        if (g_str_has_prefix(host, "https://") || g_str_has_prefix(host, "http://"))
                host = strchr(host, '/') + 2;
        else if (!base)
                return refuse(reader, url, "url",
                                "must begin with https://, http:// or a field such as {{.server}}");
        authority = g_strndup(host, strcspn(host, "/?"));
        FOREACH (PresetField, field, reader->preset->fields) {
                g_autofree char *variable = g_strconcat(".", field->name, NULL);

                field->is_url = field->is_url || field == base;
                field->is_address = field->is_address || strstr(authority, variable);
        }
        return true;
}

static bool read_text(Reader *reader, const char *name, const Tree *tree) {
        return tree->kind == TREE_SCALAR || refuse(reader, tree, name, "expected a text");
}

static bool read_header(Reader *reader, const char *name, const Tree *tree) {
        g_autofree char *lower = g_ascii_strdown(name, -1);

        if (!*lower || lower[strspn(lower, LOWER "0123456789-_")])
                return refuse(reader, tree, name, "invalid header name; use letters, digits, - and _");
        if (is_one_of("content-length, transfer-encoding, connection, expect", lower))
                return refuse(reader, tree, name, "quptime sets this header; remove it");
        return read_text(reader, name, tree);
}

static bool read_request(Reader *reader, const Tree *tree) {
        const Tree *url = tree_get(tree, "url"), *inherited = url ? NULL : reader->root;

        if ((tree_get(tree, "json") || tree_get(inherited, "json")) ==
                        (tree_get(tree, "form") || tree_get(inherited, "form")))
                return refuse(reader, tree, NULL, "a request needs one body; use either json or form");
        return read_line(reader, tree, "url", tree == reader->root ? &reader->preset->url : NULL) &&
               (!url || read_url(reader, url)) && read_line(reader, tree, "method", NULL) &&
               read_line(reader, tree, "basic", NULL) &&
               read_pairs(reader, tree, "headers", SIZE_MAX, read_header) &&
               read_pairs(reader, tree, "form", SIZE_MAX, read_text);
}

static bool read_event(Reader *reader, const char *name, const Tree *tree) {
        static const char events[] = "down, reminder, acknowledged, recovered, up, expiring, unstable, test";

        if (!is_one_of(events, name))
                return refuse(reader, tree, name, "no such event; use %s", events);
        return (tree->kind == TREE_SCALAR && g_str_equal(tree->text, "none")) ||
               (has_keys(reader, tree, name, REQUEST_KEYS) && read_request(reader, tree));
}

static bool read_limit(Reader *reader, const char *name, const Tree *tree) {
        return (is_number(tree) && g_ascii_strtoll(tree->text, NULL, 10) > 0) ||
               refuse(reader, tree, name, "expected a positive number");
}

static bool read_replacement(Reader *reader, const char *key, const char *name, const Tree *tree) {
        return (*name && tree->kind == TREE_SCALAR &&
                               MAX(strlen(name), strlen(tree->text)) <= PRESET_ESCAPE_MAX_BYTES) ||
               refuse(reader, tree, key, "expected a text and its replacement, of at most %d bytes each",
                               PRESET_ESCAPE_MAX_BYTES);
}

static bool read_escape(Reader *reader, const char *name, const Tree *tree) {
        return read_replacement(reader, "escape", name, tree);
}

static bool read_defuse(Reader *reader, const char *name, const Tree *tree) {
        return read_replacement(reader, "defuse", name, tree);
}

static bool read_markdown(Reader *reader, const Tree *tree) {
        return !tree || (tree->kind == TREE_SCALAR && is_one_of("backslash, card, code", tree->text)) ||
               refuse(reader, tree, "markdown", "use backslash, card or code");
}

static bool read_no_preview(Reader *reader, const char *name, const Tree *tree) {
        const Tree *json = tree_get(reader->root, "json");

        if (!json || json->kind != TREE_MAPPING || tree_get(json, name))
                return refuse(reader, tree, name,
                                "no_previews needs a mapping in json that lacks this member");
        return true;
}

/* ---- answers ---- */

static bool read_result(Reader *reader, const Tree *rule) {
        const Tree *status = tree_get(rule, "status"), *is = tree_get(rule, "is");
        g_autofree char *to = NULL;
        g_autoptr(GRegex) regex = NULL;

        if (!has_keys(reader, rule, "results", "status, text, json, to, is") ||
                        !require(reader, rule, "is") || !read_line(reader, rule, "text", NULL) ||
                        !read_line(reader, rule, "to", &to))
                return false;
        if (is->kind != TREE_SCALAR || !is_one_of("delivered, retry, blocked, failed", is->text))
                return refuse(reader, is, "is", "use delivered, retry, blocked or failed");
        if (status && !(is_number(status) &&
                                      g_ascii_string_to_unsigned(status->text, 10, 200, 599, NULL, NULL)))
                return refuse(reader, status, "status", "expected a number from 200 to 599");
        if (to && !(regex = compile(to)))
                return refuse(reader, rule, "to", "the pattern is not a regular expression");
        return status || tree_get(rule, "text") || tree_get(rule, "json") ||
               refuse(reader, rule, "results", "a rule needs status, text or json");
}

static bool read_results(Reader *reader, const Tree *rules) {
        if (!rules)
                return true;
        if (rules->kind != TREE_SEQUENCE || rules->items->len > PRESET_RESULTS_MAX)
                return refuse(reader, rules, "results", "expected a list of at most %d rules",
                                PRESET_RESULTS_MAX);
        FOREACH (const Tree, rule, rules->items)
                if (!read_result(reader, rule))
                        return false;
        return true;
}

/* ---- presets ---- */

/* The requests about a shared incident come from different checks, so only .Incident stays the same. */
static bool read_sharing(Reader *reader, const Tree *root, const char *text) {
        Preset *preset = reader->preset;

        if (!read_flag(reader, root, "shares_incidents", "true", "false", &preset->shares_incidents))
                return false;
        if (preset->shares_incidents &&
                        (!preset->per_incident || !strstr(text, ".Incident") || strstr(text, ".Opening")))
                return refuse(reader, tree_get(root, "shares_incidents"), "shares_incidents",
                                "needs per_incident: true, and requests that identify an incident by "
                                ".Incident, not by .Opening");
        if (preset->shares_incidents && !strstr(text, ".Text") && !strstr(text, ".Message"))
                return refuse(reader, tree_get(root, "shares_incidents"), "shares_incidents",
                                "needs .Text or .Message in the request, because only these name all "
                                "checks of an incident");
        return true;
}

static bool read_root(Reader *reader, const Tree *root, const char *text) {
        Preset *preset = reader->preset;

        reader->root = root;
        return has_keys(reader, root, NULL, PRESET_KEYS) && require(reader, root, "title") &&
               require(reader, root, "docs") && require(reader, root, "fields") &&
               require(reader, root, "url") && read_line(reader, root, "title", &preset->title) &&
               read_line(reader, root, "docs", &preset->docs) &&
               read_flag(reader, root, "per_incident", "true", "false", &preset->per_incident) &&
               read_sharing(reader, root, text) &&
               read_flag(reader, root, "repeat", "merged", "visible", &preset->merges_repeats) &&
               read_pairs(reader, root, "fields", PRESET_FIELDS_MAX, read_field) &&
               read_request(reader, root) && read_pairs(reader, root, "events", SIZE_MAX, read_event) &&
               read_pairs(reader, root, "limits", SIZE_MAX, read_limit) &&
               read_pairs(reader, root, "max_items", SIZE_MAX, read_limit) &&
               read_pairs(reader, root, "escape", PRESET_ESCAPES_MAX, read_escape) &&
               read_pairs(reader, root, "defuse", PRESET_ESCAPES_MAX, read_defuse) &&
               read_markdown(reader, tree_get(root, "markdown")) &&
               read_pairs(reader, root, "no_previews", SIZE_MAX, read_no_preview) &&
               read_flag(reader, root, "sms", "true", "false", &preset->is_sms) &&
               read_results(reader, tree_get(root, "results"));
}

int preset_parse(const char *name, const char *text, Preset **ret, Tree **ret_tree, Diagnostic **reterr) {
        _cleanup_(preset_freep) Preset *preset = preset_new();
        _cleanup_(tree_freep) Tree *tree = NULL;
        Reader reader = { .preset = preset };

        text = former_preset_current(text);
        preset->fields = object_list_new(&preset_field_type);
        if (!alert_type_is_preset(name) || !is_name(name, LOWER "0123456789-_"))
                (void) refuse(&reader, NULL, NULL,
                                "invalid or reserved name; use at most %d of a-z, 0-9, - and _",
                                PRESET_NAME_MAX_BYTES);
        else if (strlen(text) > PRESET_MAX_BYTES || !g_utf8_validate(text, -1, NULL) ||
                        text_has_control(text, "\n\r\t") || noncharacter_find(text, strlen(text)))
                (void) refuse(&reader, NULL, NULL, "expected at most %d bytes of UTF-8 text",
                                PRESET_MAX_BYTES);
        else if (tree_parse(text, strlen(text), &tree, &reader.error) >= 0)
                (void) read_root(&reader, tree, text);
        if (reader.error) {
                if (reterr)
                        *reterr = TAKE_PTR(reader.error);
                (void) diagnostic_free(reader.error);
                return -EINVAL;
        }

        preset->name = g_strdup(name);
        preset->text = g_strdup(text);
        preset->has_subject = strstr(text, ".Title") || strstr(text, ".Summary");
        *ret = TAKE_PTR(preset);
        if (ret_tree)
                *ret_tree = TAKE_PTR(tree);
        return 0;
}

const char *preset_built_in(const char *name) {
        for (const BuiltInPreset *p = built_in_presets; p->name; p++)
                if (g_strcmp0(p->name, name) == 0)
                        return p->text;
        return NULL;
}

static const char *stored_text(const Alert *alert) {
        return alert->preset ?: preset_built_in(alert->type_name) ?: "";
}

int preset_of_alert(const Alert *alert, Preset **ret, Tree **ret_tree, Diagnostic **reterr) {
        return preset_parse(alert->type_name, stored_text(alert), ret, ret_tree, reterr);
}

static bool preset_lets_share(const Alert *alert) {
        _cleanup_(preset_freep) Preset *preset = NULL;

        /* Parsing is slow, and most presets lack the key. */
        if (!alert_is_per_incident(alert) || !strstr(stored_text(alert), "shares_incidents"))
                return false;
        return preset_of_alert(alert, &preset, /* ret_tree= */ NULL, /* reterr= */ NULL) >= 0 &&
               preset->shares_incidents;
}

/* As for Alertmanager: the key is one of the labels that identify the incident. */
static bool has_key_among_labels(const Alert *alert) {
        return alert_is_per_incident(alert) && alert_labels_opening(alert) &&
               strstr(stored_text(alert), ".Incident");
}

bool alert_is_on_call(const Alert *alert) {
        return has_key_among_labels(alert) || preset_lets_share(alert);
}

bool alert_shares_incidents(const Alert *alert) {
        return !alert->separate && preset_lets_share(alert);
}

bool alert_labels_opening(const Alert *alert) {
        return alert->preset && strstr(alert->preset, ".Opening.Tags");
}

bool alert_is_forgetful(const Alert *alert) {
        return alert_is_per_incident(alert) && strstr(stored_text(alert), "/api/v2/alerts");
}

static int compare_names(const void *a, const void *b) {
        return strcmp((*(Preset *const *) a)->name, (*(Preset *const *) b)->name);
}

void presets_complete(GPtrArray *presets) {
        for (const BuiltInPreset *p = built_in_presets; p->name; p++) {
                Preset *preset;

                if (presets_find(presets, p->name) ||
                                preset_parse(p->name, p->text, &preset, NULL, NULL) < 0)
                        continue;
                preset->source = g_strdup(PRESET_BUILT_IN);
                g_ptr_array_add(presets, preset);
        }
        g_ptr_array_sort(presets, compare_names);
}
