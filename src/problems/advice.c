/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/advice.h"

#include <string.h>

#include "model/phrases.h"
#include "model/remedy.h"

static bool names_option(const char *clause) {
        const char *dashes = strstr(clause, " --");

        return dashes && g_ascii_islower(dashes[strlen(" --")]);
}

/* Semicolons separate the facts and the advice. The first clause is always a fact, so an option in it only
 * loses its dashes. */
char *text_without_advice(const char *text) {
        g_auto(GStrv) clauses = g_strsplit(text ?: "", "; ", -1);
        GString *facts = g_string_new(NULL);

        for (char **clause = clauses; *clause; clause++) {
                char *reference = strstr(*clause, PHRASE_SEE "\"");

                if (reference)
                        *reference = '\0';
                if (phrase_names_command(*clause) || strstr(*clause, "quctl(1)") ||
                                (clause > clauses && names_option(*clause)))
                        continue;
                g_string_append_printf(facts, "%s%s", facts->len > 0 ? "; " : "", *clause);
                if (names_option(*clause))
                        (void) g_string_replace(facts, " --", " ", /* limit= */ 0);
        }
        return g_string_free(facts, /* free_segment= */ FALSE);
}

char *problem_advice(const Problem *problem) {
        g_autofree char *command = remedy_to_command(problem->remedy), *test = NULL;

        if (!command)
                return NULL;
        if (problem->remedy->action == REMEDY_PREVIEW_CONFIG)
                return g_strdup_printf("run \"%s\", use \"quctl config apply\" if you want the edit, and "
                                       "delete the file",
                                command);
        if (problem->remedy->action != REMEDY_EDIT_ALERT)
                return g_strdup_printf("run \"%s\"", command);

        test = remedy_to_command(
                        &(Remedy){ .action = REMEDY_TEST_ALERT, .subject = problem->remedy->subject });
        return g_strdup_printf("run \"%s\", then \"%s\"", command, test);
}
