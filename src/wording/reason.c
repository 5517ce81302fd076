/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/reason.h"

#include <string.h>

#include "base/text.h"
#include "model/phrases.h"
#include "model/to-phrase.h"
#include "wording/time-text.h"

#define PART_END "; "
#define LOG_START_BYTES 16 /* enough to find a log, also in a line that was cut */

bool item_has_reason(const NoticeItem *item, ReasonKind kind) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);

        return reasons_find(reasons, kind);
}

/* "within 25 h", "for the run of Mon 02:00" */
static char *missing_beat_text(const char *start, const Reason *reason) {
        g_autofree char *limit = plain_span_text(reason->limit);

        if (text_is_set(reason->subject))
                return g_strconcat(start, "for the run of ", reason->subject, NULL);
        return g_strconcat(start, "within ", limit, NULL);
}

/* NULL: the released sentence is plain enough. */
static char *plain_text(const Reason *reason) {
        switch (reason->kind) {
        case REASON_JOB_LATE:
                return missing_beat_text("the job has not reported ", reason);
        case REASON_JOB_UNFINISHED:
                return missing_beat_text(
                                "the job has started, but has not finished; its result was due ", reason);
        case REASON_JOB_TOO_LONG:
                return missing_beat_text("the job has started, but has not finished ", reason);
        default:
                return NULL;
        }
}

static char *word_of_job(const Reason *reason, const void *unused) {
        g_autofree char *text = plain_text(reason);
        Reason plain = *reason;

        plain.text = text ?: reason->text;
        return reason_to_phrase(&plain);
}

const char *reason_find_cut_log(const NoticeItem *item, const char *text) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);
        const Reason *failure = reasons_find(reasons, REASON_JOB_FAILED);
        g_autofree char *start = NULL;
        const char *found;

        if (!failure || !g_str_has_prefix(failure->quote ?: "", "…"))
                return NULL;
        start = text_clean(failure->quote, LOG_START_BYTES);
        found = strstr(text, start);
        return found ? found + strlen("…") : NULL;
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
        const char *reason = phrase_after_abstentions(part);

        if (g_str_has_prefix(part, PHRASE_DISAGREE))
                return disagreement_text(part);
        if (reason)
                return abstention_text(g_ascii_strtoull(part, /* endptr= */ NULL, 10), reason, voter);
        return transition->check->type == CHECK_NODE ? node_text(part) : g_strdup(part);
}

char *reason_in_plain_words(const NoticeItem *item, const char *voter) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);
        const char *detail = item->transition->detail ?: "";
        g_auto(GStrv) parts = NULL;

        if (item->event == NOTICE_NO_QUORUM)
                return lost_quorum_text(detail);
        if (item->transition->check->type == CHECK_BEAT)
                return reasons_join(reasons, word_of_job, /* userdata= */ NULL);
        parts = g_strsplit(detail, PART_END, -1);
        for (char **p = parts; *p; p++) {
                g_autofree char *stored = *p;

                *p = plain_part(item->transition, stored, voter);
        }
        return g_strjoinv(PART_END, parts);
}
