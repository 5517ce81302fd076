/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/reason.h"

#include <string.h>

#include "model/phrases.h"
#include "wording/time-text.h"

#define WITHIN "within "
#define PART_END "; "

/* rest: "within 25h0m0s", perhaps with more after it, or "for the run of …" */
static char *missing_beat_text(const char *rest) {
        const char *limit = g_str_has_prefix(rest, WITHIN) ? rest + strlen(WITHIN) : "";
        g_autofree char *duration = g_strndup(limit, strcspn(limit, " ,")), *span = NULL;
        usec_t usec;

        if (usec_from_duration(duration, &usec) < 0)
                return g_strconcat("the job has not reported ", rest, NULL);
        span = plain_span_text(usec);
        return g_strconcat("the job has not reported " WITHIN, span, limit + strlen(duration), NULL);
}

static char *plain_part(const Transition *transition, const char *part) {
        const bool is_job = transition->check->type == CHECK_BEAT;
        const char *reason = phrase_after_abstentions(part);
        const uint64_t n = g_ascii_strtoull(part, /* endptr= */ NULL, 10);

        if (is_job && g_str_has_prefix(part, PHRASE_NO_BEAT))
                return missing_beat_text(part + strlen(PHRASE_NO_BEAT));
        if (!reason)
                return g_strdup(part);
        if (is_job || transition->total == 1)
                return g_strdup(reason);
        return g_strdup_printf(
                        "%" G_GUINT64_FORMAT " node%s cannot probe it: %s", n, n == 1 ? "" : "s", reason);
}

char *reason_in_plain_words(const NoticeItem *item, const char *detail) {
        g_auto(GStrv) parts = NULL;

        if (g_str_has_prefix(detail, PHRASE_JOB_FAILED)) /* the rest is the job's own text */
                return g_strdup(detail);
        parts = g_strsplit(detail, PART_END, -1);
        for (char **p = parts; *p; p++) {
                g_autofree char *stored = *p;

                *p = plain_part(item->transition, stored);
        }
        return g_strjoinv(PART_END, parts);
}
