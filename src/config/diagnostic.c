/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/diagnostic.h"

#include <assert.h>

Diagnostic *diagnostic_new(unsigned line, unsigned column, const char *field, char *text_consumed) {
        Diagnostic *diagnostic = g_new0(Diagnostic, 1);

        diagnostic->line = line;
        diagnostic->column = column;
        diagnostic->field = field && *field ? g_strdup(field) : NULL;
        diagnostic->text = text_consumed;
        if (text_consumed && !g_utf8_validate(text_consumed, -1, NULL)) {
                /* a quoted value may be truncated inside a character */
                diagnostic->text = g_utf8_make_valid(text_consumed, -1);
                g_free(text_consumed);
        }
        return diagnostic;
}

Diagnostic *diagnostic_free(Diagnostic *diagnostic) {
        if (!diagnostic)
                return NULL;
        g_free(diagnostic->field);
        g_free(diagnostic->text);
        g_free(diagnostic);
        return NULL;
}

GPtrArray *diagnostic_list_new(void) {
        return g_ptr_array_new_with_free_func(diagnostic_free_item);
}

char *diagnostic_to_string(const Diagnostic *diagnostic, const char *file) {
        g_autoptr(GString) s = g_string_new(file);

        assert(diagnostic);

        if (diagnostic->line > 0)
                g_string_append_printf(
                                s, "%s%u:%u", file ? ":" : "line ", diagnostic->line, diagnostic->column);
        if (s->len > 0)
                g_string_append(s, ": ");
        if (diagnostic->field)
                g_string_append_printf(s, "%s: ", diagnostic->field);
        g_string_append(s, diagnostic->text ?: "not valid");
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}

void diagnostic_prefix(Diagnostic *diagnostic, const char *prefix, size_t index) {
        char *field;

        assert(diagnostic);
        assert(prefix);

        field = g_strdup_printf(
                        "%s[%zu]%s%s", prefix, index, diagnostic->field ? "." : "", diagnostic->field ?: "");
        g_free(diagnostic->field);
        diagnostic->field = field;
}
