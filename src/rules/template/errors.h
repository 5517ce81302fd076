/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Creates errors with line, column and excerpt from a byte offset. */

#include "template/template.h"
#include "template/tree.h"

/* The n bytes at start are the offending token. */
TemplateError *error_new(
                const Template *template, TemplateFault fault, size_t start, size_t n, char *text_consumed);
