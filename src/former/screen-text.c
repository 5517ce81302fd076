/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/screen-text.h"

#include <string.h>

#include "former/phrases.h"
#include "model/findings.h"

static bool names_limit(const char *detail) {
        static const char *const starts[] = { PHRASE_NO_BEAT, "timeout after ", "TLS: timeout after ",
                "STARTTLS: timeout after ", "too slow: " };

        for (size_t i = 0; i < G_N_ELEMENTS(starts); i++)
                if (g_str_has_prefix(detail, starts[i]))
                        return true;
        return false;
}

char *screen_text_from_phrase(const char *detail) {
        const char *quote;
        GString *text;

        if (!detail || !names_limit(detail))
                return g_strdup(detail ?: "");
        quote = strstr(detail, PHRASE_EXCERPT) ?: strchr(detail, '\0');
        text = g_string_new_len(detail, quote - detail);
        (void) g_string_replace(text, "h0m0s", "h", /* limit= */ 0);
        (void) g_string_replace(text, "m0s", "m", /* limit= */ 0);
        return g_string_free(g_string_append(text, quote), /* free_segment= */ FALSE);
}

static void add_cause(GPtrArray *causes, const char *cause) {
        if (*cause && !g_ptr_array_find_with_equal_func(causes, cause, g_str_equal, /* index_= */ NULL))
                g_ptr_array_add(causes, g_strdup(cause));
}

/* A report has its newest finding first. */
static void add_causes(GPtrArray *causes, const char *detail) {
        g_autofree char *text = screen_text_from_phrase(detail);
        const bool lists_findings = g_str_has_prefix(text, PHRASE_SERVER_FINDINGS);
        g_autoptr(GPtrArray) findings =
                        findings_parse(lists_findings ? text + strlen(PHRASE_SERVER_FINDINGS) : nullptr);
        const bool is_cut = findings_are_cut(findings);

        if (findings->len == 0)
                add_cause(causes, text);
        for (unsigned i = findings->len - is_cut; i > 0; i--)
                add_cause(causes, ((const ListedFinding *) findings->pdata[i - 1])->text);
        if (is_cut)
                add_cause(causes, "more findings");
}

char **causes_from_phrases(const char *first, char *const *later) {
        GPtrArray *causes = g_ptr_array_new();

        add_causes(causes, first);
        for (; later && *later; later++)
                add_causes(causes, *later);
        g_ptr_array_add(causes, NULL);
        return (char **) g_ptr_array_free(causes, /* free_seg= */ FALSE);
}
