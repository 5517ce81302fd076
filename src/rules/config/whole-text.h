/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Recognizes a half-written configuration. A failed generator leaves behind nothing, a comment, "---", or a
 * key without its list. All of these are valid YAML, and would remove the entries that they lack. */

#include "config/yaml-tree.h"

/* Like tree_parse(), but such a text is an error. So is an unquoted value that loses a part to an
 * anchor. Top-level keys that begin with "x-" are dropped. */
int whole_text_parse(const char *text, size_t size, Tree **ret, Diagnostic **reterr);
/* Adds a Diagnostic for each unquoted value that seems to lose a part to a comment. That is no error,
 * because such a text is valid YAML. */
void whole_text_warn(const Tree *tree, GPtrArray *warnings);
/* Whether the text lists a check, an alert or a window, or has a setting of the cluster. */
bool whole_text_has_entries(const Tree *tree);
