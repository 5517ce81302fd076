/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/tokens.h"

#include "base/secret.h"
#include "net/clock.h"
#include "senders/http-post.h"

struct Tokens {
        Network *network;
        usec_t limit_usec;
        GQueue entries;
};

/* Exists while it has a token or a request. */
typedef struct Entry {
        GList link;
        Tokens *tokens;
        char *key;    /* see key_of() */
        Alert *alert; /* NULL: of checks */
        char *ca;

        char *token;
        sd_event_source *expiry;

        HttpRequest *request;
        HttpPost *post;
        GQueue waits;
} Entry;

struct TokenWait {
        GList link;
        GQueue *queue;
        token_done_t done;
        void *userdata;
};

/* Only the last part can contain a line break. */
static char *key_of(const TokenClient *client) {
        return g_strjoin("\n", client->url, client->id ?: "", client->scope ?: "", client->secret ?: "",
                        client->proxy ?: "", client->dns_servers ?: "", client->ca ?: "", NULL);
}

static Entry *entry_new(Tokens *tokens, const TokenClient *client) {
        Entry *entry = g_new0(Entry, 1);

        entry->link.data = entry;
        entry->tokens = tokens;
        entry->key = key_of(client);
        entry->alert = client->alert ? alert_copy(client->alert) : NULL;
        entry->ca = g_strdup(client->ca);
        g_queue_push_tail_link(&tokens->entries, &entry->link);
        return entry;
}

static void entry_forget_token(Entry *entry) {
        entry->token = secret_free(entry->token);
        entry->expiry = sd_event_source_disable_unref(entry->expiry);
}

static void entry_end_request(Entry *entry) {
        entry->post = http_post_free(entry->post);
        entry->request = http_request_free(entry->request);
}

static void entry_free(Entry *entry) {
        g_queue_unlink(&entry->tokens->entries, &entry->link);
        entry_forget_token(entry);
        entry_end_request(entry);
        (void) secret_free(entry->key);
        (void) alert_free(entry->alert);
        g_free(entry->ca);
        g_free(entry);
}

static void entry_free_if_idle(Entry *entry) {
        if (!entry->token && !entry->post)
                entry_free(entry);
}

static bool is_same_alert(const Alert *a, const Alert *b) {
        return a && b ? alert_equal(a, b) : a == b;
}

static Entry *entry_find(const Tokens *tokens, const TokenClient *client) {
        _cleanup_(secret_freep) char *key = key_of(client);

        for (const GList *link = tokens->entries.head; link; link = link->next) {
                Entry *entry = link->data;

                if (g_str_equal(entry->key, key) && is_same_alert(entry->alert, client->alert))
                        return entry;
        }
        return NULL;
}

static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        entry_forget_token(userdata);
        entry_free_if_idle(userdata);
        return 0;
}

static void entry_keep(Entry *entry, const TokenAnswer *answer) {
        entry_forget_token(entry);
        if (sd_event_add_time(entry->tokens->network->event, &entry->expiry, CLOCK_BOOTTIME,
                            now_boottime() + answer->kept_usec, 10 * USEC_PER_MSEC, on_expired, entry) >= 0)
                entry->token = g_strdup(answer->token);
}

static TokenAnswer answer_of(const Entry *entry, const HttpPostOutcome *outcome) {
        if (!outcome->head) /* whatever became of the request, no mail was sent */
                return (TokenAnswer){ .result = ATTEMPT_UNREACHED,
                        .problem = g_strconcat(TOKEN_PROBLEM, outcome->text, NULL) };
        return token_judge(entry->request, outcome->head, outcome->body->str, outcome->body->len,
                        (usec_t) g_get_real_time());
}

static void on_posted(void *userdata, const HttpPostOutcome *outcome) {
        Entry *entry = userdata;
        _cleanup_(token_answer_clear) TokenAnswer answer = answer_of(entry, outcome);
        GQueue waits = entry->waits; /* a call-back may begin the next request */

        g_queue_init(&entry->waits);
        for (const GList *link = waits.head; link; link = link->next)
                ((TokenWait *) link->data)->queue = &waits;
        entry_end_request(entry);
        if (answer.token)
                entry_keep(entry, &answer);
        entry_free_if_idle(entry);

        while (waits.head) {
                g_autofree TokenWait *wait = g_queue_pop_head_link(&waits)->data;

                wait->done(wait->userdata, &answer);
        }
}

static int entry_begin_request(Entry *entry, const TokenClient *client) {
        int r;

        entry->request = token_request_new(client);
        r = http_post_new(&(HttpPostOptions){ .network = entry->tokens->network,
                                          .ca = entry->ca,
                                          .proxy = client->proxy,
                                          .dns_servers = client->dns_servers,
                                          .request = entry->request,
                                          .limit_usec = entry->tokens->limit_usec,
                                          .done = on_posted,
                                          .userdata = entry },
                        &entry->post);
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
        return tokens;
}

Tokens *tokens_free(Tokens *tokens) {
        if (!tokens)
                return NULL;
        while (tokens->entries.head)
                entry_free(tokens->entries.head->data);
        g_free(tokens);
        return NULL;
}

const char *tokens_find(const Tokens *tokens, const TokenClient *client) {
        const Entry *entry = entry_find(tokens, client);

        return entry ? entry->token : NULL;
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
