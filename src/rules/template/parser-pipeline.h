/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parses pipelines, with their declarations, commands and operands. */

#include "template/parser-state.h"

/* context: names the enclosing construct in errors. end: the token that closes the pipeline. */
int parse_pipeline(Parser *parser, const char *context, TokenKind end, Node **ret);
