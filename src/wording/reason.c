/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/reason.h"

#include <string.h>

#include "model/phrases.h"
#include "wording/time-text.h"

#define WITHIN "within "
#define PART_END "; "
#define AFTER_START " after the start" /* the end of beat_overrun_text() */

/* rest: "within 25h0m0s", perhaps with more after it, or "for the run of …" */
static char *missing_beat_text(const char *start, const char *rest) {
        const char *limit = g_str_has_prefix(rest, WITHIN) ? rest + strlen(WITHIN) : "";
        g_autofree char *duration = g_strndup(limit, strcspn(limit, " ,")), *span = NULL;
        usec_t usec;

        if (usec_from_duration(duration, &usec) < 0)
                return g_strconcat(start, rest, NULL);
        span = plain_span_text(usec);
        return g_strconcat(start, WITHIN, span, limit + strlen(duration), NULL);
}

static char *late_job_text(const char *rest) {
        g_autoptr(GString) limit = g_string_new(rest);
        const bool is_overrun = g_string_replace(limit, AFTER_START, "", 1) > 0;

        return missing_beat_text(is_overrun ? "the job has started, but has not finished "
                                            : "the job has not reported ",
                        limit->str);
}

static char *running_job_text(const char *detail) {
        g_autofree char *missing = g_strndup(detail, strlen(detail) - strlen(PHRASE_JOB_RUNS));

        return missing_beat_text("the job has started, but has not finished; its result was due ",
                        missing + strlen(PHRASE_NO_BEAT));
}

/* In a message, "this node" could be any of them. */
static char *abstention_text(uint64_t n, const char *reason, const char *voter) {
        g_autoptr(GString) why = g_string_new(reason);

        (void) g_string_replace(why, PHRASE_NO_ROUTE, "no network route to it", 1);
        (void) g_string_replace(why, PHRASE_NO_INTERNET, "no connection to the internet", 1);
        (void) g_string_replace(why, "this node's", "the local", 1);
        (void) g_string_replace(why, "this node", n == 1 ? "the node" : "each", 1);
        if (*voter)
                return g_strdup_printf("the monitoring node %s cannot probe it: %s", voter, why->str);
        return g_strdup_printf("%" G_GUINT64_FORMAT " monitoring node%s cannot probe it: %s", n,
                        n == 1 ? "" : "s", why->str);
}

static char *node_text(const char *part) {
        if (g_str_has_prefix(part, PHRASE_NODE_UNCOUNTED))
                return g_strconcat("this monitoring node is out of service: ",
                                part + strlen(PHRASE_NODE_UNCOUNTED), NULL);
        if (g_str_has_prefix(part, PHRASE_NODE_SILENT) || g_str_has_prefix(part, PHRASE_NODE_REBOOTS))
                return g_strconcat("this monitoring ", part, NULL);
        return g_strdup(part);
}

/* "reaches a and b; a and b do not count: disk full or failing" */
static char *lost_quorum_text(const char *detail) {
        GString *text = g_string_new(detail);

        if (g_str_has_prefix(detail, "reaches ") || g_str_has_prefix(detail, "cannot reach "))
                g_string_prepend(text, "this node ");
        (void) g_string_replace(text, " does not count: ", " is out of service: ", 0);
        (void) g_string_replace(text, " do not count: ", " are out of service: ", 0);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* "1 up, 1 down" reads as the states of the nodes. */
static char *disagreement_text(const char *part) {
        g_autoptr(GRegex) tally = g_regex_new("^" PHRASE_DISAGREE "(\\d+) up, (\\d+) down$", 0, 0, NULL);

        return g_regex_replace(tally, part, -1, 0,
                        "it may be down: it fails from \\2 and works from \\1 of the nodes", 0, NULL);
}

static char *plain_part(const Transition *transition, const char *part, const char *voter) {
        const bool is_job = transition->check->type == CHECK_BEAT;
        const char *reason = phrase_after_abstentions(part);

        if (is_job && g_str_has_prefix(part, PHRASE_NO_BEAT))
                return late_job_text(part + strlen(PHRASE_NO_BEAT));
        if (g_str_has_prefix(part, PHRASE_DISAGREE))
                return disagreement_text(part);
        if (reason && is_job)
                return g_strdup(reason);
        if (reason)
                return abstention_text(g_ascii_strtoull(part, /* endptr= */ NULL, 10), reason, voter);
        return transition->check->type == CHECK_NODE ? node_text(part) : g_strdup(part);
}

char *reason_in_plain_words(const NoticeItem *item, const char *detail, const char *voter) {
        g_auto(GStrv) parts = NULL;

        if (item->event == NOTICE_NO_QUORUM)
                return lost_quorum_text(detail);
        if (g_str_has_prefix(detail, PHRASE_JOB_FAILED)) /* the rest is the job's own text */
                return g_strdup(detail);
        if (g_str_has_prefix(detail, PHRASE_NO_BEAT) && g_str_has_suffix(detail, PHRASE_JOB_RUNS))
                return running_job_text(detail);
        parts = g_strsplit(detail, PART_END, -1);
        for (char **p = parts; *p; p++) {
                g_autofree char *stored = *p;

                *p = plain_part(item->transition, stored, voter);
        }
        return g_strjoinv(PART_END, parts);
}
