/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/from-phrase.h"

#include <string.h>

#include "base/text.h"
#include "model/findings.h"
#include "model/phrases.h"
#include "model/to-phrase.h"

static const char *after(const char *text, const char *prefix) {
        return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* ---- reasons ---- */

static ReasonKind kind_of_node(const char *detail) {
        if (strstr(detail, PHRASE_BAD_DISK))
                return REASON_DISK_FAILING;
        if (strstr(detail, PHRASE_NODE_UNCOUNTED))
                return REASON_NODE_UNCOUNTED;
        if (strstr(detail, PHRASE_NODE_REBOOTS))
                return REASON_NODE_REBOOTS;
        return strstr(detail, PHRASE_NODE_SILENT) ? REASON_NODE_SILENT : REASON_OTHER;
}

static ReasonKind kind_of_job(const char *detail) {
        if (after(detail, PHRASE_JOB_FAILED))
                return REASON_JOB_FAILED;
        return strstr(detail, PHRASE_RUN_UNKNOWN) ? REASON_RUN_UNKNOWN : REASON_OTHER;
}

static ReasonKind kind_of_probe(const char *detail, CheckKind kind) {
        static const ReasonKind own_trouble[] = { REASON_NO_INTERNET, REASON_NO_ROUTE, REASON_RESOLVER_FAILS,
                REASON_RESOLVER_SLOW, REASON_RESOLVER_DENIES, REASON_OVERLOADED, REASON_STALLED };

        if (kind == CHECK_HTTP && after(detail, PHRASE_HTTP_STATUS))
                return REASON_HTTP_STATUS;
        for (size_t i = 0; i < G_N_ELEMENTS(own_trouble); i++)
                if (after(detail, reason_kind_to_phrase(own_trouble[i])))
                        return own_trouble[i];
        return REASON_OTHER;
}

/* "no result from b arrives at …; too few nodes agree: 1 up, 1 down; timeout" */
static bool tells_of_disagreement(const char *detail) {
        return after(detail, PHRASE_DISAGREE) || strstr(detail, "; " PHRASE_DISAGREE);
}

static ReasonKind kind_of(const char *detail, CheckKind kind) {
        const ReasonKind found = kind == CHECK_NODE   ? kind_of_node(detail)
                                 : kind == CHECK_BEAT ? kind_of_job(detail)
                                                      : kind_of_probe(detail, kind);

        return found == REASON_OTHER && tells_of_disagreement(detail) ? REASON_NODES_DISAGREE : found;
}

/* "redirected to https://login.example.org, where any page passes" */
static void read_redirect(Reason *reason) {
        const char *origin = after(reason->text, PHRASE_REDIRECTED);
        const char *end = origin ? strstr(origin, PHRASE_ANY_PAGE) : NULL;

        if (!end)
                return;
        reason->kind = REASON_REDIRECTED;
        reason->subject = g_strndup(origin, (size_t) (end - origin));
}

/* Moves what follows the separator from the text to the quote. */
static bool read_quote(Reason *reason, const char *separator) {
        char *mark = strstr(reason->text, separator);

        if (!mark || !mark[strlen(separator)])
                return false;
        reason->quote = g_strdup(mark + strlen(separator));
        *mark = '\0';
        return true;
}

Reason *reason_from_phrase(const char *detail, CheckKind kind) {
        Reason *reason = reason_new();

        reason->text = g_strdup(detail ?: "");
        if (kind == CHECK_HTTP)
                reason->quotes_body = read_quote(reason, PHRASE_EXCERPT);
        reason->kind = kind_of(reason->text, kind);
        if (reason->kind == REASON_JOB_FAILED)
                (void) read_quote(reason, ": ");
        if (kind == CHECK_HTTP)
                read_redirect(reason);
        return reason;
}

/* "3 abstain: REASON" gives REASON, and any other text NULL. */
static const char *after_abstentions(const char *detail, uint64_t *ret_n) {
        char *end;

        *ret_n = *detail >= '1' && *detail <= '9' ? g_ascii_strtoull(detail, &end, 10) : 0;
        if (*ret_n == 0)
                return NULL;
        return after(end, *ret_n == 1 ? PHRASE_ABSTAIN "s: " : PHRASE_ABSTAIN ": ");
}

GPtrArray *reasons_from_phrase(const char *detail, CheckKind kind) {
        GPtrArray *reasons;
        const char *rest;
        Reason *reason;
        uint64_t n;

        if (!text_is_set(detail))
                return NULL;
        rest = after_abstentions(detail, &n);
        reason = reason_from_phrase(rest ?: detail, kind);
        reason->abstains = rest;
        reason->votes = rest ? n : 0;
        reasons = reasons_new();
        g_ptr_array_add(reasons, reason);
        return reasons;
}

GPtrArray *reasons_of_detail(const GPtrArray *reasons, const char *detail, CheckKind kind) {
        g_autofree char *made = reasons_to_phrase(reasons);

        return g_str_equal(made, detail ?: "") ? reasons_copy(reasons) : reasons_from_phrase(detail, kind);
}

/* ---- for screens ---- */

static bool names_limit(const char *detail) {
        static const char *const starts[] = { PHRASE_NO_BEAT, "timeout after ", "TLS: timeout after ",
                "STARTTLS: timeout after ", "too slow: " };

        for (size_t i = 0; i < G_N_ELEMENTS(starts); i++)
                if (after(detail, starts[i]))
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
        g_autofree char *start = g_strconcat(reason_kind_to_phrase(REASON_SERVER_FINDINGS), ": ", NULL);
        g_autoptr(GPtrArray) findings = findings_parse(after(text, start));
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

/* ---- answers of senders ---- */

typedef struct AnswerPhrase {
        const char *phrase;
        Reason reason;
} AnswerPhrase;

/* In each table, the first phrase that an answer contains counts. */
static const AnswerPhrase mail_answers[] = {
        { "--smtp-implicit-tls", { .fault = FAULT_SERVICE, .field = "smtp_implicit_tls" } },
        { "--smtp-starttls=false", { REASON_NO_STARTTLS, .field = "smtp_port" } },
        { "--smtp-port", { .fault = FAULT_SETTINGS, .field = "smtp_port" } },
        { "--oauth-secret", { REASON_TOKEN_REFUSED, .field = "oauth_secret" } },
        { "--oauth-url", { REASON_TOKEN_REFUSED, .field = "oauth_url" } },
        { "no OAuth token", { REASON_OTHER } }, /* what follows is not about the mail server */
        { "OAuth token", { REASON_LOGIN_REFUSED, .field = "oauth_scope" } },
        { "authentication failed: 535", { REASON_LOGIN_REFUSED, .field = "smtp_password" } },
        { "530 ", { REASON_LOGIN_REFUSED, .field = "smtp_user" } },
        {},
};

static const AnswerPhrase webhook_answers[] = {
        { "status 401", { REASON_HTTP_STATUS, FAULT_SETTINGS, .status = 401 } },
        { "status 403", { REASON_HTTP_STATUS, FAULT_SETTINGS, .status = 403 } },
        { "status 404", { REASON_HTTP_STATUS, FAULT_SETTINGS, .status = 404 } },
        { "redirects are not followed", { REASON_REDIRECTED } },
        {},
};

static const AnswerPhrase connection_answers[] = {
        { "no such host", { REASON_NO_SUCH_HOST } },
        { "is not valid for", { REASON_BAD_CERTIFICATE, .subject = "the host" } },
        { "issuer is not trusted", { REASON_BAD_CERTIFICATE, FAULT_SETTINGS, .field = "ca" } },
        { "connection refused", { REASON_CONNECTION_REFUSED, FAULT_SERVICE } },
        {},
};

static const Reason *find_answer(const AnswerPhrase *table, const char *answer) {
        for (; table->phrase; table++)
                if (strstr(answer, table->phrase))
                        return &table->reason;
        return NULL;
}

Reason *reason_from_answer(const char *answer, bool is_mail) {
        const Reason *found = find_answer(is_mail ? mail_answers : webhook_answers, answer)
                                              ?: find_answer(connection_answers, answer);

        if (after(answer, "proxy ")) /* what follows is not about the server */
                return reason_copy(&(Reason){ .fault = FAULT_SERVICE, .field = "proxy" });
        return found ? reason_copy(found) : reason_new();
}

/* ---- notes ---- */

uint64_t note_flags_from_phrase(const NoticeItem *item) {
        const char *note = item->note;

        if (!text_is_set(note))
                return 0;
        if (item->event == NOTICE_EXPIRING)
                return NOTED(NOTED_CA_CERTIFICATE);
        if (g_str_equal(note, "now" PHRASE_COUNTS_AS_DOWN))
                return NOTED(NOTED_NOW_DOWN);
        if (g_str_equal(note, "still" PHRASE_COUNTS_AS_DOWN))
                return NOTED(NOTED_STILL_DOWN);
        if (after(note, PHRASE_UP_SINCE_CLOSED))
                return NOTED(NOTED_UP_SINCE_CLOSED);
        return (after(note, PHRASE_AGAIN) ? NOTED(NOTED_AGAIN) : 0) |
               (strstr(note, PHRASE_UNCONFIRMED) ? NOTED(NOTED_UNCONFIRMED) : 0);
}

/* ---- IDs ---- */

IncidentKind incident_kind_from_phrase(const char *incident_id) {
        const char *number = strrchr(incident_id, '-') ?: incident_id;
        g_autofree char *stem = g_strndup(incident_id, (size_t) (number - incident_id));

        for (IncidentKind kind = INCIDENT_OUTAGE + 1; incident_kind_to_phrase(kind); kind++)
                if (g_str_has_suffix(stem, incident_kind_to_phrase(kind)))
                        return kind;
        return INCIDENT_OUTAGE;
}
