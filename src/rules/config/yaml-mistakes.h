/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Explains a syntax error by the usual mistakes of people who write YAML. */

#include <stddef.h>
#include <yaml.h>

/* The message for the error of the parser at that mark. It quotes nothing. The caller frees it. */
char *yaml_explain_error(
                const yaml_parser_t *parser, const yaml_mark_t *mark, const char *text, size_t size);
