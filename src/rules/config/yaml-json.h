/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts between YAML and JSON syntax. Only the JSON codec checks types. */

#include "config/yaml-tree.h"
#include "model/field.h"

/* Values of known fields become strings, so `name: 007` stays "007". Values of a FIELD_JSON and of unknown
 * fields keep their YAML type if JSON has it. A list may be one text, headers a mapping, and statuses a
 * list. If type is NULL, all fields are unknown. */
void tree_to_json(GString *s, const Tree *tree, const ObjectType *type);

/* Appends a valid JSON object in block style. An object with one scalar member uses flow style:
 * `{credential: NAME}`. */
void json_to_yaml(GString *s, const char *json, size_t size);
