/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads a preset and checks its structure. wording/request.h checks and runs its templates. The text may
 * come from another node, so every part has a limit. */

#include "config/yaml-tree.h"
#include "model/preset.h"

/* The build generates these two from src/presets/. */
typedef struct BuiltInPreset {
        const char *name, *text;
} BuiltInPreset;
extern const BuiltInPreset built_in_presets[]; /* ends with an empty entry */
extern const char preset_directory[];          /* where they are installed */

const char *preset_built_in(const char *name); /* its text, or NULL */
/* Adds the built-in presets whose names are missing, and sorts the list. The list frees its elements. */
void presets_complete(GPtrArray *presets);

/* A former text of a built-in preset is read as today's. -EINVAL: invalid. ret_tree and reterr may be
 * NULL. */
int preset_parse(const char *name, const char *text, Preset **ret, Tree **ret_tree, Diagnostic **reterr);
/* The preset that is stored with the alert, or else the built-in one. */
int preset_of_alert(const Alert *alert, Preset **ret, Tree **ret_tree, Diagnostic **reterr);

/* Whether its service calls a person for a new key, and for no update. */
bool alert_is_on_call(const Alert *alert);
/* Whether its preset lets checks share an incident, and the alert does not decline that. */
bool alert_shares_incidents(const Alert *alert);
/* Whether its preset has .Opening.Tags. */
bool alert_labels_opening(const Alert *alert);
/* Whether it posts to the API of Alertmanager, which keeps its alerts only in memory. */
bool alert_is_forgetful(const Alert *alert);

bool preset_pattern_matches(const PresetField *field, const char *value);
bool preset_is_literal(const Tree *scalar); /* a number, true, false or null in JSON */
/* The field with which a URL template begins, or NULL. */
const PresetField *preset_url_base(const Preset *preset, const char *url);
