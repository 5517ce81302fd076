/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/preset-cache.h"

#include <string.h>

static void parsed_preset_clear(void *data) {
        ParsedPreset *parsed = data;

        g_hash_table_unref(parsed->templates);
        g_hash_table_unref(parsed->checked);
        (void) tree_free(parsed->tree);
        (void) preset_free(parsed->preset);
}

ParsedPreset *parsed_preset_unref(ParsedPreset *parsed) {
        if (parsed)
                g_rc_box_release_full(parsed, parsed_preset_clear);
        return NULL;
}

const Template *parsed_preset_template(ParsedPreset *parsed, const char *source, TemplateError **reterr) {
        Template *template = g_hash_table_lookup(parsed->templates, source);

        if (template)
                return template;
        if (template_parse("preset", source, strlen(source), &template, reterr) < 0)
                return NULL;
        (void) g_hash_table_insert(parsed->templates, (char *) source, template);
        return template;
}

static int parse(const Alert *alert, ParsedPreset **ret, Diagnostic **reterr) {
        ParsedPreset parsed = {};
        const int r = preset_of_alert(alert, &parsed.preset, &parsed.tree, reterr);

        if (r < 0)
                return r;
        parsed.templates = g_hash_table_new_full(NULL, NULL, NULL, template_free_item);
        parsed.checked = g_hash_table_new(NULL, NULL);
        *ret = g_rc_box_dup(sizeof parsed, &parsed);
        return 0;
}

GHashTable *preset_cache_new(void) {
        return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, parsed_preset_unref_item);
}

int preset_cache_get(GHashTable *cache, const Alert *alert, ParsedPreset **ret, Diagnostic **reterr) {
        g_autofree char *key = NULL;
        ParsedPreset *parsed;

        if (!cache)
                return parse(alert, ret, reterr);

        key = g_strconcat(alert->type_name, alert->preset ? "\n" : "", alert->preset, NULL);
        parsed = g_hash_table_lookup(cache, key);
        if (!parsed) {
                const int r = parse(alert, &parsed, reterr);

                if (r < 0)
                        return r;
                (void) g_hash_table_insert(cache, TAKE_PTR(key), parsed);
        }
        *ret = g_rc_box_acquire(parsed);
        return 0;
}
