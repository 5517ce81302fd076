/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "template/template.h"
#include "template/tree.h"

/* "2:14: function "upper" not defined"; caller frees with g_free() */
static inline char *template_error_to_string(const TemplateError *error) {
        return g_strdup_printf("%u:%u: %s", error->line, error->column, error->text);
}

static inline size_t template_size(const Template *template) {
        return arena_size(template->arena);
}

/* Whether Go would reject the template. */
static inline bool template_used_superset(const Template *template) {
        return template->used_superset;
}
