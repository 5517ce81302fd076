/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parsing a preset costs more than building a request from it. So a burst of messages shares the result. */

#include "config/preset.h"
#include "template/template.h"

typedef struct ParsedPreset {
        Preset *preset;
        Tree *tree;
        GHashTable *templates; /* a text of the tree, or a default text -> Template */
        GHashTable *checked;   /* the set of those texts of the tree whose variables all exist */
} ParsedPreset;
ParsedPreset *parsed_preset_unref(ParsedPreset *parsed);
DEFINE_CLEANUP(ParsedPreset, parsed_preset_unref);

/* source must be a part of parsed->tree. Returns NULL if it is invalid. */
const Template *parsed_preset_template(ParsedPreset *parsed, const char *source, TemplateError **reterr);

/* It grows until the caller empties it. */
GHashTable *preset_cache_new(void);

/* cache may be NULL. */
int preset_cache_get(GHashTable *cache, const Alert *alert, ParsedPreset **ret, Diagnostic **reterr);
