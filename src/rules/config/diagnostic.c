/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/diagnostic.h"

#include <assert.h>
#include <string.h>

#include "config/error-text.h"
#include "model/form-words.h"
#include "model/remedy.h"

static char *safe_text(const char *text) {
        /* a quoted value may be truncated inside a character */
        g_autofree char *valid = g_utf8_make_valid(text, -1);

        return error_text_masked(valid);
}

Diagnostic *diagnostic_new(unsigned line, unsigned column, const char *field, char *text_consumed) {
        Diagnostic *diagnostic = g_new0(Diagnostic, 1);

        diagnostic->line = line;
        diagnostic->column = column;
        diagnostic->field = field && *field ? g_strdup(field) : NULL;
        diagnostic->text = text_consumed ? safe_text(text_consumed) : NULL;
        g_free(text_consumed);
        return diagnostic;
}

Diagnostic *diagnostic_new_worded(const char *field, const char *text, const char *fact) {
        Diagnostic *diagnostic = diagnostic_new(0, 0, field, g_strdup(text));

        if (!g_str_equal(text, fact))
                diagnostic->fact = safe_text(fact);
        return diagnostic;
}

Diagnostic *diagnostic_new_advised(
                const char *field, const char *fact, const char *advice, struct Remedy *remedy_consumed) {
        g_autofree char *text = g_strconcat(fact, "; ", advice, NULL);
        Diagnostic *diagnostic = diagnostic_new_worded(field, text, fact);

        diagnostic->remedy = remedy_consumed;
        return diagnostic;
}

/* The formats of a sentence that names fields, for both readers. */
typedef struct Naming {
        GString *text, *fact;
        Remedy *remedy;
} Naming;

/* mention: "key", "key=" or "key=value" */
static void naming_add_field(Naming *naming, const ObjectType *type, const char *mention) {
        g_auto(GStrv) parts = g_strsplit(mention, "=", 2);
        const char *key = parts[0], *value = parts[1];
        g_autofree char *label = form_label(type, key), *option = NULL;

        assert(object_field(type, key));

        g_string_append(naming->text, key);
        g_string_append_printf(naming->fact, "\"%s\"", label);
        if (!value)
                return;

        assert(!naming->remedy);
        naming->remedy = remedy_of_edit(
                        remedy_action_to_edit(type->name), /* subject= */ NULL, key, *value ? value : NULL);
        option = remedy_to_option(naming->remedy);
        g_string_append_printf(naming->text, " (%s%s%s)", option, *value ? " " : "", value);
}

static Naming naming_of(const ObjectType *type, const char *format) {
        Naming naming = { .text = g_string_new(NULL), .fact = g_string_new(NULL) };

        for (const char *p = format; *p; p++)
                if (*p == '{') {
                        g_autofree char *mention = g_strndup(p + 1, strcspn(p + 1, "}"));

                        naming_add_field(&naming, type, mention);
                        p += 1 + strlen(mention);
                        assert(*p == '}');
                } else {
                        g_string_append_c(naming.text, *p);
                        g_string_append_c(naming.fact, *p);
                }
        return naming;
}

Diagnostic *diagnostic_new_naming(const ObjectType *type, const char *field, const char *format, ...) {
        const Naming naming = naming_of(type, format);
        g_autoptr(GString) text_format = naming.text, fact_format = naming.fact;
        g_autofree char *text = NULL, *fact = NULL;
        Diagnostic *diagnostic;
        va_list args;

        /* Both have the conversions of the format, which the compiler has checked. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
        va_start(args, format);
        text = g_strdup_vprintf(text_format->str, args);
        va_end(args);
        va_start(args, format);
        fact = g_strdup_vprintf(fact_format->str, args);
        va_end(args);
#pragma GCC diagnostic pop

        diagnostic = diagnostic_new_worded(field, text, fact);
        diagnostic->remedy = naming.remedy;
        return diagnostic;
}

Diagnostic *diagnostic_add_shell_hint(Diagnostic *diagnostic, const char *hint) {
        g_autofree char *before = diagnostic->text, *safe = safe_text(hint);

        diagnostic->text = g_strconcat(before, safe, NULL);
        if (!diagnostic->fact)
                diagnostic->fact = TAKE_PTR(before);
        return diagnostic;
}

Diagnostic *diagnostic_new_unknown(const ObjectType *type, const char *key, const char *advice) {
        g_autofree char *text = diagnostic_unknown_text(type, key, advice);
        g_autofree char *fact = diagnostic_unknown_text(type, key, /* advice= */ NULL);
        Diagnostic *diagnostic = diagnostic_new_worded(/* field= */ NULL, text, fact);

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
