/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/advice.h"

#include "model/remedy.h"

char *problem_advice(const Problem *problem) {
        g_autofree char *command = remedy_to_command(problem->remedy), *test = NULL;

        if (!command)
                return NULL;
        if (problem->remedy->action == REMEDY_PREVIEW_CONFIG)
                return g_strdup_printf("run \"%s\", use \"quctl config apply\" if you want the edit, and "
                                       "delete the file",
                                command);
        if (problem->remedy->action == REMEDY_SHOW_LOG)
                return g_strdup_printf("run \"%s\" on the node that has tried", command);
        if (problem->remedy->action != REMEDY_EDIT_ALERT)
                return g_strdup_printf("run \"%s\"", command);

        test = remedy_to_command(
                        &(Remedy){ .action = REMEDY_TEST_ALERT, .subject = problem->remedy->subject });
        return g_strdup_printf("run \"%s\", then \"%s\"", command, test);
}

char *problem_advice_with_retry(const Problem *problem, const char *when) {
        g_autofree char *advice = problem_advice(problem);

        return advice && when ? g_strdup_printf("retrying at %s; to try now, %s", when, advice)
                              : TAKE_PTR(advice);
}
