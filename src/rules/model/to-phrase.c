/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/to-phrase.h"

#include <string.h>

#include "base/limits.h"
#include "base/span.h"
#include "base/text.h"

/* ---- reasons ---- */

const char *reason_kind_to_phrase(ReasonKind kind) {
        static const char *const phrases[_REASON_KIND_MAX] = {
                [REASON_SERVER_FINDINGS] = "the server reports",
                [REASON_RUN_UNKNOWN] = "the last run is unknown",
                [REASON_NO_INTERNET] = "this node cannot reach the internet",
                [REASON_NO_ROUTE] = "no route from this node",
                [REASON_RESOLVER_FAILS] = "this node's resolver fails",
                [REASON_RESOLVER_SILENT] = "no answer from any resolver",
                [REASON_RESOLVER_SLOW] = "this node's resolver is slow",
                [REASON_RESOLVER_DENIES] = "this node's resolver denies names that exist",
                [REASON_NO_NSS_MODULE] = "this node cannot load an NSS module that may know the name",
                [REASON_OVERLOADED] = "this node cannot keep up with its checks",
                [REASON_STALLED] = "this node stalled",
                [REASON_NODE_SILENT] = "node does not respond",
                [REASON_NODE_REBOOTS] = "node reboots repeatedly",
        };

        return phrases[kind];
}

const char *bad_disk_to_phrase(void) {
        return "disk full or failing";
}

char *http_status_to_phrase(unsigned status, const char *words) {
        return g_strchomp(g_strdup_printf("status %u %s", status, words));
}

char *redirect_to_phrase(const char *origin) {
        return g_strconcat("redirected to ", origin, NULL);
}

char *exit_status_to_phrase(int64_t status) {
        return g_strdup_printf("exit status %" G_GINT64_FORMAT, status);
}

static char *failed_job(const Reason *reason) {
        g_autofree char *exit = reason->status != 0 ? exit_status_to_phrase((int64_t) reason->status) : NULL;

        return g_strjoin(": ", "the job failed", exit, NULL);
}

static char *missing_beat(const Reason *reason, const char *end) {
        g_autofree char *limit = usec_to_duration(reason->limit);

        if (text_is_set(reason->subject))
                return g_strconcat("no beat for the run of ", reason->subject, end, NULL);
        return g_strconcat("no beat within ", limit, end, NULL);
}

/* Without a subject, it is about the node of the check. */
static char *uncounted(const Reason *reason) {
        return g_strdup_printf("%s %s not count", text_is_set(reason->subject) ? reason->subject : "node",
                        reason->down > 1 ? "do" : "does");
}

static const char *path_of(const Reason *reason) {
        return text_is_set(reason->subject) ? reason->subject : "the line";
}

static char *sentence_from_values(const Reason *reason) {
        switch (reason->kind) {
        case REASON_REDIRECTED:
                return g_strconcat("redirected to ", reason->subject ?: "", ", where any page passes", NULL);
        case REASON_JOB_FAILED:
                return failed_job(reason);
        case REASON_JOB_LATE:
        case REASON_SERVER_LATE:
                return missing_beat(reason, "");
        case REASON_JOB_UNFINISHED:
                return missing_beat(reason, "; the job has started, but has not finished");
        case REASON_JOB_TOO_LONG:
                return missing_beat(reason, " after the start");
        case REASON_NODE_UNCOUNTED:
        case REASON_DISK_FAILING:
                return uncounted(reason);
        case REASON_PATH_FAILS:
                return g_strconcat(path_of(reason), " does not answer", NULL);
        case REASON_PATH_POOR:
                return g_strconcat("no good answer, but ", path_of(reason), " may be losing packets", NULL);
        case REASON_NODES_DISAGREE:
                return g_strdup_printf("too few nodes agree: %" G_GUINT64_FORMAT " up, %" G_GUINT64_FORMAT
                                       " down",
                                reason->up, reason->down);
        default:
                return g_strdup(reason_kind_to_phrase(reason->kind) ?: reason->newer_kind ?: "");
        }
}

static void append_quote(GString *sentence, const Reason *reason) {
        if (!reason->quotes_body)
                g_string_append_printf(sentence, "%s%s", sentence->len > 0 ? ": " : "", reason->quote);
        else if (text_is_set(reason->body_age))
                g_string_append_printf(sentence, "; body %s ago: %s", reason->body_age, reason->quote);
        else if (sentence->len + strlen("; body: ") < DETAIL_MAX_BYTES)
                g_string_append_printf(sentence, "; body: %s", reason->quote);
}

char *reason_to_phrase(const Reason *reason) {
        g_autoptr(GString) sentence = NULL;
        g_autofree char *made = NULL;

        if (!reason)
                return g_strdup("");
        made = text_is_set(reason->text) ? NULL : sentence_from_values(reason);
        sentence = g_string_new(made ?: reason->text);
        g_string_append(sentence, reason->addition ?: "");
        if (text_is_set(reason->quote))
                append_quote(sentence, reason);
        if (text_is_set(reason->hint))
                g_string_append_printf(
                                sentence, "%s%s", strchr(".,:", *reason->hint) ? "" : "; ", reason->hint);
        return text_clean(sentence->str, DETAIL_MAX_BYTES);
}

Reason *reason_for_clients(const Reason *reason) {
        Reason *shown = reason_copy(reason);
        char *text;

        if (!shown)
                return NULL;
        g_clear_pointer(&shown->hint, g_free);
        text = reason_to_phrase(shown);
        g_clear_pointer(&shown->addition, g_free);
        g_clear_pointer(&shown->quote, g_free);
        g_free(shown->text);
        shown->text = text;
        shown->fault = reason_fault(reason);
        return shown;
}

ReasonKind reason_kind_in_property(ReasonKind kind) {
        const bool is_later = kind == REASON_PASSWORD_WITHHELD || kind == REASON_HOST_BLOCKED ||
                              kind == REASON_ONLY_FROM;

        return is_later ? REASON_OTHER : kind;
}

char *vote_to_phrase(const Reason *reason) {
        g_autofree char *sentence = reason_to_phrase(reason);

        if (!reason->abstains)
                return TAKE_PTR(sentence);
        return g_strdup_printf("%" G_GUINT64_FORMAT " abstain%s%s%s", reason->votes,
                        reason->votes == 1 ? "s" : "", *sentence ? ": " : "", sentence);
}

static char *word(const Reason *reason, const void *unused) {
        return vote_to_phrase(reason);
}

char *reasons_to_phrase(const GPtrArray *reasons) {
        return reasons_join(reasons, word, /* userdata= */ NULL);
}

/* ---- notes ---- */

/* Consumes the value. */
static char *around(const char *start, char *value_consumed, const char *end) {
        g_autofree char *value = value_consumed;

        return g_strconcat(start, value, end, NULL);
}

static char *failing_here(const char *checks, uint64_t n_unseen) {
        g_autofree char *unseen = g_strdup_printf("; %" G_GUINT64_FORMAT " %s not probed here", n_unseen,
                        n_unseen == 1 ? "check is" : "checks are");

        return g_strconcat("failing here, unconfirmed: ", checks, n_unseen > 0 ? unseen : "", NULL);
}

/* Without a default, the compiler demands a case for each flag. */
char *note_flag_to_phrase(const NoticeItem *item, NoteFlag flag) {
        const ItemNote *note = item->noted;
        const char *subject = note->subject ?: "";

        switch (flag) {
        case NOTED_AGAIN:
                return g_strdup("again");
        case NOTED_DOWN_IN_TOTAL:
                return around("", full_span_text(note->span), " down in total");
        case NOTED_DUE_AFTER:
                return around("due after ", plain_span_text(note->span), "");
        case NOTED_OFF_HOURS:
                return g_strdup("held back outside the alert's hours");
        case NOTED_ACK_ENDED:
                return g_strdup("no longer acknowledged");
        case NOTED_MAINTENANCE:
                return g_strdup("held back by maintenance");
        case NOTED_BEHIND:
                return g_strconcat("held back behind ", subject, NULL);
        case NOTED_ACKNOWLEDGED:
                return g_strconcat("acknowledged by ", item->by, NULL);
        case NOTED_THEN_UP:
                return g_strdup("then up again");
        case NOTED_THEN_CLOSED:
                return g_strdup("then no longer watched");
        case NOTED_LONG_QUEUE:
                return g_strdup("delayed by a long queue");
        case NOTED_UNCONFIRMED:
                return g_strdup("not confirmed: the check is not observed now");
        case NOTED_CLOCKS_DISAGREE:
                return g_strdup("the clocks of the nodes disagree");
        case NOTED_STILL_UNSTABLE:
                return g_strdup("still counts as unstable");
        case NOTED_PLANNED:
                return around("a further ", full_span_text(note->span), " were planned maintenance");
        case NOTED_OPEN_NOTE:
                return g_strdup(subject);
        case NOTED_UP_SINCE_CLOSED:
                return g_strdup("it has been enabled since, and is up");
        case NOTED_CERTIFICATE_CLOSED:
                return g_strdup("the expiring certificate is no longer watched");
        case NOTED_REGISTRATION_CLOSED:
                return g_strdup("the expiring registration is no longer watched");
        case NOTED_UNPROBED_CLOSED:
                return g_strdup("its state was unknown when the check was changed, disabled or removed");
        case NOTED_UNSTABLE_CLOSED:
                return g_strdup("was unstable when the check was changed, disabled or removed");
        case NOTED_ALERT_CHANGED:
                return g_strdup("the failing alert was changed; no delivery has shown that it works");
        case NOTED_ALERT_DISABLED:
                return g_strdup("the failing alert was disabled");
        case NOTED_ALERT_REMOVED:
                return g_strdup("the failing alert was removed");
        case NOTED_NO_RESULT:
                return g_strdup("has no result yet");
        case NOTED_NOW_DOWN:
                return g_strdup("now counts as down");
        case NOTED_STILL_DOWN:
                return g_strdup("still counts as down");
        case NOTED_CA_CERTIFICATE:
                if (note->flags & NOTED(NOTED_REDIRECT_TARGET))
                        return NULL;
                return g_strdup_printf("CA certificate \"%s\"", subject);
        case NOTED_REDIRECT_TARGET:
                return g_strdup(subject);
        case NOTED_CONFIRMED_BY:
                return g_strconcat("confirmed by ", subject, NULL);
        case NOTED_NONE_FAILING:
                return g_strdup("no failing checks to report");
        case NOTED_FAILING_HERE:
                return failing_here(subject, note->count);
        case NOTED_UNSEEN:
                return g_strconcat("not probed here, state unknown: ", subject, NULL);
        case NOTED_FURTHER_FAILURE:
                return g_strdup("there is a further failure since the last message");
        case NOTED_REPORTS_AGAIN:
                return g_strdup("the server is reporting again");
        case NOTED_JOB_FAILED:
                return g_strconcat("a run failed in between", *subject ? ": " : "", subject, NULL);
        case NOTED_CHECK_REMOVED:
        case NOTED_CHECK_DISABLED:
        case NOTED_ANONYMOUS:
        case NOTED_FOR_CUSTOMER:
        case _NOTE_FLAG_MAX:
                break;
        }
        return NULL;
}

/* ---- IDs and errors ---- */

const char *incident_kind_to_phrase(IncidentKind kind) {
        static const char *const phrases[] = {
                [INCIDENT_OUTAGE] = "",
                [INCIDENT_CERTIFICATE] = "-certificate",
                [INCIDENT_ALERT] = "-failing",
                [INCIDENT_UNPROBED] = "-unprobed",
                [INCIDENT_UNSTABLE] = "-unstable",
        };

        return (size_t) kind < G_N_ELEMENTS(phrases) ? phrases[kind] : NULL;
}

const char *skipped_to_phrase(void) {
        return "not sent: the service does not take this event";
}
