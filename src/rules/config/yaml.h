/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts between YAML text and objects, by way of JSON and CODEC_PEOPLE (wire/codec.h). yaml_parse() reads
 * the output of yaml_emit() back exactly. */

#include "config/diagnostic.h"
#include "config/yaml-tree.h"
#include "model/field.h"

/* for writing */
typedef enum YamlFlags {
        YAML_END_MARK = 1 << 0, /* the last line is "..." */
        /* secrets as `{kept: true}`, a target's user and password as *** */
        YAML_MASK_SECRETS = 1 << 1,
        YAML_BLANK_SECRETS = 1 << 2, /* as CODEC_BLANK_SECRETS */
        /* as CODEC_WITH_ZONES, so that another cluster accepts a stored schedule */
        YAML_WITH_ZONES = 1 << 3
} YamlFlags;

/* Checks syntax and types only; see config/validate.h. Returns -EBADMSG and the first error. An empty text
 * is an empty object. */
int yaml_parse(const ObjectType *type, const char *text, size_t size, void **ret, Diagnostic **reterr);
/* The second half of yaml_parse(). size: of the text; reterr is required. */
int yaml_decode(const ObjectType *type, const Tree *tree, size_t size, void **ret, Diagnostic **reterr);

/* Adds the line and column of the field, or of its nearest parent, to diagnostics that have none. */
void yaml_locate(GPtrArray *diagnostics, const char *text, size_t size);
void yaml_locate_one(Diagnostic *diagnostic, const char *text, size_t size);

/* Block style, fields in the order of the table. comment: lines for the top, without
 * the "#", or NULL. The caller frees. */
char *yaml_emit(const ObjectType *type, const void *object, const char *comment, unsigned flags);
