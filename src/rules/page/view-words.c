/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Fills in the phrases of languages/en.txt, or their translations. */

#include <assert.h>
#include <string.h>

#include "model/page-words.h"
#include "page/view.h"

void view_translate(View *view) {
        assert(!view->words);
        view->words = page_words_new(view->data->language, view->data->words);
}

const char *view_form(View *view, const char *name, unsigned index) {
        char **forms;

        view->words = view->words ?: page_words_new(/* language= */ NULL, /* own= */ NULL);
        forms = g_hash_table_lookup(view->words, name);
        assert(forms);
        return forms[MIN(index, g_strv_length(forms) - 1)];
}

static const char *value_of(const char *placeholder, const char *const *values) {
        for (; *values; values += 2)
                if (g_str_equal(values[0], placeholder))
                        return values[1] ?: "";
        return NULL;
}

/* A value is never searched for placeholders, so a service may be named "{count}". */
const char *view_fill(View *view, const char *name, uint64_t count, const char *const *values) {
        const char *rest = view_form(view, name, count == 1 ? 0 : 1), *brace;
        g_autoptr(GString) text = g_string_new(NULL);

        while ((brace = strchr(rest, '{'))) {
                g_autofree char *placeholder = g_strndup(brace + 1, strcspn(brace + 1, "}"));
                const char *value = g_str_equal(placeholder, "count") ? view_number(view, count)
                                                                      : value_of(placeholder, values);

                assert(value);
                g_string_append_len(text, rest, brace - rest);
                g_string_append(text, value);
                rest = brace + strlen(placeholder) + strlen("{}");
        }
        return view_text(view, "%s%s", text->str, rest);
}

const char *view_number(View *view, uint64_t number) {
        return view_text(view, "%u", (unsigned) number);
}

const char *view_join(View *view, const char *name, const char *first, const char *second) {
        return SAY(view, name, "first", first, "second", second);
}

const char *view_percent(View *view, const char *number) {
        return SAY(view, "percent", "number", view_decimal(view, number));
}

const char *view_decimal(View *view, const char *number) {
        const char *point = strchr(number, '.');

        if (!point)
                return number;
        return SAY(view, "decimal", "whole", view_text(view, "%.*s", (int) (point - number), number),
                        "fraction", point + 1);
}
