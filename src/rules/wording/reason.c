/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/reason.h"

#include <string.h>

#include "base/text.h"
#include "model/to-phrase.h"
#include "wording/time-text.h"

#define LOG_START_BYTES 16 /* enough to find a log, also in a line that was cut */

bool item_has_reason(const NoticeItem *item, ReasonKind kind) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);

        return reasons_find(reasons, kind);
}

usec_t item_last_beat(const NoticeItem *item) {
        g_autoptr(GPtrArray) reasons = NULL;
        usec_t last = 0;

        if (!item->transition->reasons || (item->event != NOTICE_DOWN && item->event != NOTICE_REMINDER))
                return 0;
        reasons = transition_reasons(item->transition);
        FOREACH (const Reason, reason, reasons)
                last = MAX(last, reason->last_beat);
        return MIN(last, RFC3339_LAST_USEC);
}

/* "within 25 h", "for the run of Mon 02:00" */
static char *missing_beat_text(const char *start, const Reason *reason) {
        g_autofree char *limit = plain_span_text(reason->limit);

        if (text_is_set(reason->subject))
                return g_strconcat(start, "for the run of ", reason->subject, NULL);
        return g_strconcat(start, "within ", limit, NULL);
}

static char *uncounted_text(const Reason *reason) {
        return g_strdup_printf("%s %s out of service",
                        text_is_set(reason->subject) ? reason->subject : "this monitoring node",
                        reason->down > 1 ? "are" : "is");
}

/* NULL: the sentence for programs is plain enough. In a message, "this node" could be any of them. */
static char *plain_text(const Reason *reason) {
        const char *who = reason->votes > 1 ? "each" : "the node";

        if (reason->kind == REASON_NODES_UNREACHED) /* that node sends the message itself */
                return g_strconcat("this node ", reason->text, NULL);
        if (reason->kind == REASON_NO_CREDENTIAL && text_is_set(reason->subject))
                return g_strdup_printf("the credential \"%s\" is missing on %s", reason->subject, who);
        if (text_is_set(reason->text))
                return NULL;

        switch (reason->kind) {
        case REASON_JOB_LATE:
                return missing_beat_text("the job has not reported ", reason);
        case REASON_SERVER_LATE:
                return missing_beat_text("the server has not reported ", reason);
        case REASON_JOB_UNFINISHED:
                return missing_beat_text(
                                "the job has started, but has not finished; its result was due ", reason);
        case REASON_JOB_TOO_LONG:
                return missing_beat_text("the job has started, but has not finished ", reason);
        case REASON_NO_INTERNET:
                return g_strdup("no connection to the internet");
        case REASON_NO_ROUTE:
                return g_strdup("no network route to it");
        case REASON_RESOLVER_FAILS:
                return g_strdup("the local resolver fails");
        case REASON_RESOLVER_SLOW:
                return g_strdup("the local resolver is slow");
        case REASON_RESOLVER_DENIES:
                return g_strdup("the local resolver denies names that exist");
        case REASON_NO_NSS_MODULE:
                return g_strconcat(who, " cannot load an NSS module that may know the name", NULL);
        case REASON_OVERLOADED:
                return g_strconcat(who, " cannot keep up with its checks", NULL);
        case REASON_STALLED:
                return g_strconcat(who, " stalled", NULL);
        case REASON_NODE_SILENT:
                return g_strdup("this monitoring node does not respond");
        case REASON_NODE_REBOOTS:
                return g_strdup("this monitoring node reboots repeatedly");
        case REASON_NODE_UNCOUNTED:
        case REASON_DISK_FAILING:
                return uncounted_text(reason);
        case REASON_NODES_DISAGREE: /* "1 up, 1 down" would read as the states of the nodes */
                return g_strdup_printf("it may be down: it fails from %" G_GUINT64_FORMAT
                                       " and works from %" G_GUINT64_FORMAT " of the nodes",
                                reason->down, reason->up);
        default:
                return NULL;
        }
}

static char *word(const Reason *reason, const void *userdata) {
        const NoticeItem *item = userdata;
        g_autofree char *text = NULL, *sentence = NULL;
        Reason plain = *reason;

        if (reason->abstains && item->transition->check->type == CHECK_BEAT) /* no node probes a job */
                return reason_to_phrase(reason);
        text = plain_text(reason);
        plain.text = text ?: reason->text;
        sentence = reason_to_phrase(&plain);
        if (!reason->abstains)
                return TAKE_PTR(sentence);
        if (text_is_set(item->voter))
                return g_strdup_printf("the monitoring node %s cannot probe it: %s", item->voter, sentence);
        return g_strdup_printf("%" G_GUINT64_FORMAT " monitoring node%s cannot probe it: %s", reason->votes,
                        reason->votes == 1 ? "" : "s", sentence);
}

char *reason_in_plain_words(const NoticeItem *item) {
        g_autoptr(GPtrArray) reasons = transition_reasons(item->transition);

        return reasons_join(reasons, word, item);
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
