/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/sentences.h"

#include <string.h>

#include "base/text.h"
#include "former/phrases.h"
#include "model/item-note.h"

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
        static const char *const own_trouble[] = {
                [REASON_NO_INTERNET] = PHRASE_NO_INTERNET,
                [REASON_NO_ROUTE] = PHRASE_NO_ROUTE,
                [REASON_RESOLVER_FAILS] = PHRASE_RESOLVER_FAILS,
                [REASON_RESOLVER_SLOW] = PHRASE_RESOLVER_SLOW,
                [REASON_RESOLVER_DENIES] = PHRASE_RESOLVER_DENIES,
                [REASON_OVERLOADED] = PHRASE_OVERLOADED,
                [REASON_STALLED] = PHRASE_STALLED,
        };

        if (kind == CHECK_HTTP && after(detail, PHRASE_HTTP_STATUS))
                return REASON_HTTP_STATUS;
        for (size_t i = 0; i < G_N_ELEMENTS(own_trouble); i++)
                if (own_trouble[i] && after(detail, own_trouble[i]))
                        return (ReasonKind) i;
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

CheckKind check_kind_from_phrase(const char *detail) {
        const char *status = after(detail, PHRASE_HTTP_STATUS);

        if (after(detail, PHRASE_JOB_FAILED))
                return CHECK_BEAT;
        if (after(detail, PHRASE_NODE_SILENT) || after(detail, PHRASE_NODE_UNCOUNTED) ||
                        after(detail, PHRASE_NODE_REBOOTS))
                return CHECK_NODE;
        return (status && g_ascii_isdigit(*status)) || strstr(detail, PHRASE_EXCERPT) ? CHECK_HTTP
                                                                                      : CHECK_TCP;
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

bool answer_is_of_webhook(const char *answer) {
        return after(answer, PHRASE_HTTP_STATUS);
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
