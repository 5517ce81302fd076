/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/diagnostic.h"

#include <assert.h>

#include "config/error-text.h"

Diagnostic *diagnostic_new(unsigned line, unsigned column, const char *field, char *text_consumed) {
        Diagnostic *diagnostic = g_new0(Diagnostic, 1);

        diagnostic->line = line;
        diagnostic->column = column;
        diagnostic->field = field && *field ? g_strdup(field) : NULL;
        if (text_consumed) {
                /* a quoted value may be truncated inside a character */
                g_autofree char *valid = g_utf8_make_valid(text_consumed, -1);
                g_autofree char *masked = error_text_masked(valid);

                diagnostic_set_text(diagnostic, masked);
                g_free(text_consumed);
        }
        return diagnostic;
}

Diagnostic *diagnostic_new_advised(
                const char *field, const char *fact, const char *advice, struct Remedy *remedy_consumed) {
        Diagnostic *diagnostic =
                        diagnostic_new(0, 0, field, g_strdup_printf("%s" SHELL_ONLY("; %s"), fact, advice));

        diagnostic->remedy = remedy_consumed;
        return diagnostic;
}

Diagnostic *diagnostic_new_unknown(const ObjectType *type, const char *key, const char *advice) {
        Diagnostic *diagnostic =
                        diagnostic_new(0, 0, /* field= */ NULL, diagnostic_unknown_text(type, key, advice));

        diagnostic->key = g_strdup(key);
        return diagnostic;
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
