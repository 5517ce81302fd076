/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Linked into a daemon with --wrap, this words a failed job as a later release might. Only some
 * linkers also wrap the calls within model/to-phrase.c, so the texts of the property Reasons may have either
 * words. */

#include "model/to-phrase.h"

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker has chosen these names */
char *__real_reason_to_phrase(const Reason *reason);
char *__wrap_reason_to_phrase(const Reason *reason);
char *__real_reasons_to_phrase(const GPtrArray *reasons);
char *__wrap_reasons_to_phrase(const GPtrArray *reasons);

static char *reword(char *sentence_consumed) {
        GString *text = g_string_new(sentence_consumed);

        g_free(sentence_consumed);
        (void) g_string_replace(
                        text, "the job failed: exit status", "the run ended with code", /* limit= */ 1);
        return g_string_free(text, /* free_segment= */ FALSE);
}

char *__wrap_reason_to_phrase(const Reason *reason) {
        return reword(__real_reason_to_phrase(reason));
}

char *__wrap_reasons_to_phrase(const GPtrArray *reasons) {
        return reword(__real_reasons_to_phrase(reasons));
}
/* NOLINTEND(bugprone-reserved-identifier) */
