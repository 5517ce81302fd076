/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/tokens.h"

#include <string.h>

#include "base/secret.h"
#include "base/text.h"
#include "config/host.h"
#include "net/clock.h"
#include "senders/http-post.h"
#include "senders/session-protocol.h"

#define FAILURE_KEPT_USEC USEC_PER_HOUR

struct Tokens {
        Network *network;
        usec_t limit_usec;
        GQueue entries;
        GHashTable *basic_logins; /* the Entry.login of each client that needs basic authentication */
        token_keeper_t keeper;
        void *keeper_data;
};

/* Exists while it has a token, a failure or a request. */
typedef struct Entry {
        GList link;
        Tokens *tokens;
        char *key;    /* see token_client_key() */
        Alert *alert; /* NULL: of checks */
        char *login;  /* the URL and the ID */
        char *ca, *proxy, *dns_servers, *server;
        bool is_login, insecure;
        char *token_path; /* NULL: none */

        char *token; /* only of an alert */
        TokenTimes times;
        sd_event_source *expiry;

        TokenFailure failure;
        sd_event_source *failure_end;

        HttpRequest *request;
        usec_t request_began;
        bool is_needed; /* a caller has waited for the request */
        bool uses_basic;
        HttpRequest *other_request;  /* with the other method; NULL: it is not to be tried */
        Reason *first_problem;       /* once it is tried */
        TokenAnswer before_redirect; /* of a login, while its redirect is followed */
        HttpPost *post;
        GQueue waits;
} Entry;

struct TokenWait {
        GList link;
        GQueue *queue;
        token_done_t done;
        void *userdata;
};

static Entry *entry_new(Tokens *tokens, const TokenClient *client) {
        Entry *entry = g_new0(Entry, 1);

        entry->link.data = entry;
        entry->tokens = tokens;
        entry->key = token_client_key(client);
        entry->alert = client->alert ? alert_copy(client->alert) : NULL;
        entry->login = g_strjoin("\n", client->url, client->id ?: "", NULL);
        entry->ca = g_strdup(client->ca);
        entry->proxy = g_strdup(client->proxy);
        entry->dns_servers = g_strdup(client->dns_servers);
        entry->server = g_strdup(client->server);
        entry->is_login = client->is_login;
        entry->insecure = client->insecure;
        entry->token_path = text_is_set(client->token_path) ? g_strdup(client->token_path) : NULL;
        g_queue_push_tail_link(&tokens->entries, &entry->link);
        return entry;
}

static void entry_forget_token(Entry *entry) {
        entry->token = secret_free(entry->token);
        entry->expiry = sd_event_source_disable_unref(entry->expiry);
}

static void entry_forget_failure(Entry *entry) {
        (void) reason_free(entry->failure.problem);
        (void) reason_free(entry->failure.outage);
        entry->failure = (TokenFailure){};
        entry->failure_end = sd_event_source_disable_unref(entry->failure_end);
}

static void entry_end_request(Entry *entry) {
        entry->post = http_post_free(entry->post);
        entry->request = http_request_free(entry->request);
        entry->other_request = http_request_free(entry->other_request);
        entry->first_problem = reason_free(entry->first_problem);
        token_answer_clear(&entry->before_redirect);
}

static void entry_free(Entry *entry) {
        g_queue_unlink(&entry->tokens->entries, &entry->link);
        entry_forget_token(entry);
        entry_forget_failure(entry);
        entry_end_request(entry);
        g_free(entry->key);
        (void) alert_free(entry->alert);
        g_free(entry->login);
        g_free(entry->ca);
        (void) secret_free(entry->proxy);
        g_free(entry->dns_servers);
        g_free(entry->server);
        g_free(entry->token_path);
        g_free(entry);
}

static void entry_free_if_idle(Entry *entry) {
        if (!entry->token && !entry->failure.problem && !entry->post)
                entry_free(entry);
}

static bool is_same_alert(const Alert *a, const Alert *b) {
        return a && b ? alert_equal(a, b) : a == b;
}

static Entry *entry_find_by_key(const Tokens *tokens, const char *key, const Alert *alert) {
        for (const GList *link = tokens->entries.head; link; link = link->next) {
                Entry *entry = link->data;

                if (g_str_equal(entry->key, key) && is_same_alert(entry->alert, alert))
                        return entry;
        }
        return NULL;
}

static Entry *entry_find(const Tokens *tokens, const TokenClient *client) {
        g_autofree char *key = token_client_key(client);

        return entry_find_by_key(tokens, key, client->alert);
}

static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        entry_forget_token(userdata);
        entry_free_if_idle(userdata);
        return 0;
}

static void entry_keep(Entry *entry, const TokenAnswer *answer) {
        const Tokens *tokens = entry->tokens;

        entry_forget_failure(entry);
        entry_forget_token(entry);
        if (tokens->keeper)
                return tokens->keeper(tokens->keeper_data, entry->key, answer);
        if (sd_event_add_time(tokens->network->event, &entry->expiry, CLOCK_BOOTTIME, answer->times.end,
                            10 * USEC_PER_MSEC, on_expired, entry) < 0)
                return;
        entry->token = g_strdup(answer->token);
        entry->times = answer->times;
}

static int on_failure_end(sd_event_source *source, uint64_t usec, void *userdata) {
        entry_forget_failure(userdata);
        entry_free_if_idle(userdata);
        return 0;
}

/* A request within the pause only confirms the failure, so it does not double the pause. */
static void entry_note_failure(Entry *entry, const TokenAnswer *answer) {
        const usec_t now = now_boottime();
        const bool was_paused = entry->request_began < entry->failure.pause_end;
        const usec_t previous = was_paused ? entry->failure.pause / 2 : entry->failure.pause;
        const usec_t pause = token_pause_after(answer, previous, entry->is_login);
        const usec_t outage_since = entry->failure.outage_since ?: entry->is_needed ? now : 0;

        entry_forget_failure(entry);
        if (sd_event_add_time(entry->tokens->network->event, &entry->failure_end, CLOCK_BOOTTIME,
                            now + FAILURE_KEPT_USEC, USEC_PER_SEC, on_failure_end, entry) < 0)
                return;
        entry->failure = (TokenFailure){
                .problem = reason_copy(answer->problem),
                .outage = answer->outage ? reason_copy(answer->outage) : NULL,
                .is_temporary = answer->result != ATTEMPT_NEEDS_EDIT,
                .is_refusal = token_answer_is_refusal(answer) && !answer->is_missing,
                .is_missing = answer->is_missing,
                .pause = pause,
                .pause_end = now + pause,
                .request = entry->request_began,
                .ended = now,
                .outage_since = answer->outage ? outage_since : 0,
        };
}

static Reason *problem_without_answer(const Entry *entry, const Reason *cause) {
        g_autofree char *details = g_strconcat(": ", cause->text, cause->addition, NULL);
        const bool may_be_mistyped = cause->kind == REASON_NO_SUCH_HOST ||
                                     cause->kind == REASON_LOOKUP_FAILED ||
                                     cause->kind == REASON_CONNECTION_REFUSED;
        const Fault fault = cause->kind == REASON_NO_SUCH_HOST ? FAULT_SETTINGS : cause->fault;
        char *url_field = entry->is_login ? "login_url" : "oauth_url";

        return reason_copy(&(Reason){ REASON_NO_TOKEN, fault,
                        .text = entry->is_login ? SESSION_PROBLEM : TOKEN_PROBLEM, .addition = details,
                        .quote = cause->quote, .hint = cause->hint,
                        .field = may_be_mistyped ? url_field : cause->field });
}

/* The same failures as those for which a target is down. The reason has none of the server's words, because
 * these often contain the ID of a request, and votes are grouped by their reasons. */
static Reason *outage_of(const Entry *entry, const HttpPostOutcome *outcome, bool is_missing) {
        const Reason *cause = outcome->reason;
        g_autofree char *host = NULL, *details = NULL;
        Reason outage = { .text = SESSION_PROBLEM };

        (void) text_split_url(entry->request->url, NULL, &host, &(const char *){ NULL });
        if (outcome->head) {
                if (outcome->head->status < 500 && !is_missing)
                        return NULL;
                outage.kind = REASON_NO_TOKEN;
                outage.status = outcome->head->status;
                details = g_strdup_printf(": status %u from %s", outcome->head->status, host ?: "");
        } else {
                if (outcome->is_challenged || reason_fault(cause) == FAULT_NODE ||
                                g_strcmp0(cause->field, "proxy") == 0)
                        return NULL;
                outage.kind = cause->kind == REASON_BAD_CERTIFICATE ? cause->kind : REASON_NO_TOKEN;
                details = g_strdup_printf(": %s (%s)", cause->text ?: "no answer", host ?: "");
        }
        outage.addition = details;
        return reason_copy(&outage);
}

static TokenAnswer answer_of(const Entry *entry, const HttpPostOutcome *outcome) {
        const usec_t now_realtime = (usec_t) g_get_real_time();

        if (!outcome->head) /* whatever became of the request, no mail was sent */
                return (TokenAnswer){ .result = ATTEMPT_UNREACHED,
                        .problem = problem_without_answer(entry, outcome->reason) };
        if (!entry->is_login)
                return token_judge(entry->request, outcome->head, outcome->body->str, outcome->body->len,
                                now_realtime);
        return session_judge(&(SessionReply){ .url = entry->request->url,
                                             .token_path = entry->token_path,
                                             .head = outcome->head,
                                             .body = outcome->body->str,
                                             .size = outcome->body->len,
                                             .cookies = outcome->cookies },
                        now_realtime);
}

static void entry_answer(Entry *entry, const TokenAnswer *answer) {
        GQueue waits = entry->waits; /* a call-back may begin the next request */

        g_queue_init(&entry->waits);
        for (const GList *link = waits.head; link; link = link->next)
                ((TokenWait *) link->data)->queue = &waits;
        entry_end_request(entry);
        if (answer->token)
                entry_keep(entry, answer);
        else if (!entry->alert)
                entry_note_failure(entry, answer);
        entry_free_if_idle(entry);

        while (waits.head) {
                g_autofree TokenWait *wait = g_queue_pop_head_link(&waits)->data;

                wait->done(wait->userdata, answer);
        }
}

static void on_posted(void *userdata, const HttpPostOutcome *outcome);

static int entry_post(Entry *entry) {
        return http_post_new(&(HttpPostOptions){ .network = entry->tokens->network,
                                             .ca = entry->ca,
                                             .proxy = entry->proxy,
                                             .dns_servers = entry->dns_servers,
                                             .server = entry->server,
                                             .insecure = entry->insecure,
                                             .keeps_cookies = entry->is_login && !entry->token_path,
                                             .request = entry->request,
                                             .limit_usec = entry->tokens->limit_usec,
                                             .done = on_posted,
                                             .userdata = entry },
                        &entry->post);
}

static int entry_try_other_method(Entry *entry, const Reason *problem) {
        HttpRequest *other = TAKE_PTR(entry->other_request);

        entry_end_request(entry);
        entry->request = other;
        entry->uses_basic = !entry->uses_basic;
        entry->first_problem = reason_copy(problem);
        return entry_post(entry);
}

/* Either answer may be the one that names the cause, such as an expired secret. */
static void add_first_problem(const Entry *entry, TokenAnswer *answer) {
        const Reason *first = entry->first_problem;
        _cleanup_(reason_freep) Reason *second = NULL;
        g_autofree char *details = NULL;
        Reason both;

        if (!first || reason_equal(first, answer->problem))
                return;
        second = TAKE_PTR(answer->problem);
        details = g_strdup_printf("%s%s%s; with the secret in %s%s", first->addition,
                        first->quote ? ": " : "", first->quote ?: "",
                        entry->uses_basic ? "basic authentication" : "the form", second->addition);
        both = first->field ? *first : *second;
        both.addition = details;
        both.quote = second->quote;
        both.hint = second->hint;
        answer->problem = reason_copy(&both);
}

/* A lifetime of 0 would cost a token for each probe. If it is true, the target refuses the token. */
static TokenTimes times_of(const Entry *entry, const TokenAnswer *answer) {
        const bool needs_default = answer->lifetime == 0 && !entry->alert;

        return token_times(now_boottime(), needs_default ? TOKEN_LIFETIME_DEFAULT_USEC : answer->lifetime);
}

/* Returns whether the request continues. It then has taken the answer. */
static bool entry_follow_redirect(Entry *entry, const HttpPostOutcome *outcome, TokenAnswer *answer) {
        const bool lacks_cookie =
                        answer->token && !*answer->token && !answer->is_refused && !entry->token_path;
        HttpRequest *next = lacks_cookie ? session_redirect_new(entry->request, outcome->head) : NULL;

        if (!next)
                return false;
        entry_end_request(entry);
        entry->request = next;
        if (entry_post(entry) < 0)
                return false;
        entry->before_redirect = *answer;
        *answer = (TokenAnswer){};
        return true;
}

static void entry_end_redirect(Entry *entry, TokenAnswer *answer) {
        if (text_is_set(answer->token))
                return;
        session_judge_redirect(&entry->before_redirect, answer);
        token_answer_clear(answer);
        *answer = entry->before_redirect;
        entry->before_redirect = (TokenAnswer){};
}

static void on_posted(void *userdata, const HttpPostOutcome *outcome) {
        Entry *entry = userdata;
        _cleanup_(token_answer_clear) TokenAnswer answer = answer_of(entry, outcome);

        if (entry->before_redirect.token)
                entry_end_redirect(entry, &answer);
        else if (entry_follow_redirect(entry, outcome, &answer))
                return;
        if (answer.rejects_client && entry->other_request &&
                        entry_try_other_method(entry, answer.problem) >= 0)
                return;
        if (!answer.token) {
                add_first_problem(entry, &answer);
                answer.outage = outage_of(entry, outcome, answer.is_missing);
        } else if (entry->uses_basic)
                g_hash_table_add(entry->tokens->basic_logins, g_strdup(entry->login));
        else
                g_hash_table_remove(entry->tokens->basic_logins, entry->login);
        answer.times = times_of(entry, &answer);
        answer.request = entry->request_began;
        entry_answer(entry, &answer);
}

static int entry_begin_request(Entry *entry, const TokenClient *client) {
        int r;

        entry->request_began = now_boottime();
        entry->is_needed = false;
        entry->uses_basic = g_hash_table_contains(entry->tokens->basic_logins, entry->login);
        entry->request = client->is_login ? session_request_new(client)
                                          : token_http_request_new(client, entry->uses_basic);
        if (!entry->alert && !client->is_login)
                entry->other_request = token_http_request_new(client, !entry->uses_basic);
        r = entry_post(entry);
        if (r < 0) {
                entry_end_request(entry);
                entry_free_if_idle(entry);
        }
        return r;
}

Tokens *tokens_new(Network *network, usec_t limit_usec) {
        Tokens *tokens = g_new0(Tokens, 1);

        tokens->network = network;
        tokens->limit_usec = limit_usec;
        tokens->basic_logins = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return tokens;
}

Tokens *tokens_free(Tokens *tokens) {
        if (!tokens)
                return NULL;
        while (tokens->entries.head)
                entry_free(tokens->entries.head->data);
        g_hash_table_unref(tokens->basic_logins);
        g_free(tokens);
        return NULL;
}

void tokens_set_keeper(Tokens *tokens, token_keeper_t keeper, void *userdata) {
        tokens->keeper = keeper;
        tokens->keeper_data = userdata;
}

const TokenFailure *tokens_failure(const Tokens *tokens, const char *key) {
        const Entry *entry = entry_find_by_key(tokens, key, /* alert= */ NULL);

        return entry && entry->failure.problem ? &entry->failure : NULL;
}

usec_t tokens_unanswered(const Tokens *tokens, const char *key) {
        const Entry *entry = entry_find_by_key(tokens, key, /* alert= */ NULL);

        return entry && entry->post && http_post_is_connected(entry->post) ? entry->request_began : 0;
}

void tokens_end_pause(Tokens *tokens, const char *key) {
        Entry *entry = entry_find_by_key(tokens, key, /* alert= */ NULL);

        if (!entry)
                return;
        entry_forget_failure(entry);
        entry_free_if_idle(entry);
}

void tokens_retry(Tokens *tokens, const TokenClient *client) {
        Entry *entry = entry_find(tokens, client);

        if (entry && !entry->post && now_boottime() >= entry->failure.pause_end)
                (void) entry_begin_request(entry, client); /* the next caller tries again */
}

const char *tokens_find(const Tokens *tokens, const TokenClient *client) {
        const Entry *entry = entry_find(tokens, client);

        return entry && now_boottime() < entry->times.renewal ? entry->token : NULL;
}

void tokens_drop(Tokens *tokens, const TokenClient *client, const char *token) {
        Entry *entry = entry_find(tokens, client);

        if (!entry || g_strcmp0(entry->token, token) != 0)
                return;
        entry_forget_token(entry);
        entry_free_if_idle(entry);
}

int tokens_fetch(Tokens *tokens, const TokenClient *client, token_done_t done, void *userdata,
                TokenWait **ret) {
        Entry *entry = entry_find(tokens, client) ?: entry_new(tokens, client);
        const int r = entry->post ? 0 : entry_begin_request(entry, client);
        TokenWait *wait;

        if (r < 0)
                return r;
        entry->is_needed = true;
        wait = g_new0(TokenWait, 1);
        *wait = (TokenWait){ .link.data = wait, .queue = &entry->waits, .done = done, .userdata = userdata };
        g_queue_push_tail_link(wait->queue, &wait->link);
        *ret = wait;
        return 0;
}

TokenWait *token_wait_cancel(TokenWait *wait) {
        if (wait)
                g_queue_unlink(wait->queue, &wait->link);
        g_free(wait);
        return NULL;
}
