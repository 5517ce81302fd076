/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "store/presets.h"

#include <errno.h>

#include "base/limits.h"
#include "base/text.h"
#include "store/file.h"
#include "wording/request.h"

#define SUFFIX ".yaml"

/* NULL: the same as the built-in one */
static Preset *load_file(const char *name, const char *path) {
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        g_autofree char *text = NULL, *problem = NULL;
        Preset *preset = NULL;
        size_t size;
        int r;

        r = file_read(path, PRESET_MAX_BYTES, &text, &size);
        if (r < 0)
                problem = g_strdup_printf("%s: %s; the daemon's user must be able to read it, and the limit "
                                          "is %d bytes",
                                path, g_strerror(-r), PRESET_MAX_BYTES);
        else if (g_strcmp0(text, preset_built_in(name)) == 0)
                return NULL;
        else if (preset_parse(name, text, &preset, /* ret_tree= */ NULL, &fault) < 0 ||
                        preset_try(preset, &fault) < 0)
                problem = diagnostic_to_string(fault, path);
        if (problem) {
                (void) preset_free(preset);
                preset = preset_new();
                preset->name = g_strdup(name);
                preset->problem = text_clean(problem, DETAIL_MAX_BYTES);
        }
        preset->source = text_clean(path, DETAIL_MAX_BYTES);
        return preset;
}

static void load_directory(GPtrArray *presets, const char *directory) {
        g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL);
        const char *file;

        while (dir && presets->len < PRESETS_MAX && (file = g_dir_read_name(dir))) {
                g_autofree char *name = NULL, *path = NULL;
                Preset *preset;

                if (*file == '.' || !g_str_has_suffix(file, SUFFIX) || !g_str_is_ascii(file))
                        continue;
                name = text_clean(file, strlen(file) - strlen(SUFFIX));
                path = g_build_filename(directory, file, NULL);
                preset = presets_find(presets, name) ? NULL : load_file(name, path);
                if (preset)
                        g_ptr_array_add(presets, preset);
        }
}

GPtrArray *presets_load(const Paths *paths, const Value *value) {
        GPtrArray *presets = g_ptr_array_new_with_free_func(preset_free_item);
        g_autofree char *own = paths_config(paths, "channels");
        size_t n = 0;
        Record *const *alerts = value ? value_slice(value, RECORD_ALERT, &n) : NULL;

        load_directory(presets, own);
        load_directory(presets, preset_directory);
        for (size_t i = 0, tries = presets->len; i < n && tries < PRESETS_MAX; i++) {
                const Alert *alert = alerts[i]->object;
                Preset *preset;

                if (!alert->preset || preset_built_in(alert->type_name) ||
                                presets_find(presets, alert->type_name))
                        continue;
                tries++;
                if (preset_of_alert(alert, &preset, NULL, NULL) < 0)
                        continue;
                preset->source = g_strdup(PRESET_OF_CLUSTER);
                g_ptr_array_add(presets, preset);
        }
        return presets;
}
