/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/registries.h"

#include "base/limits.h"
#include "model/proxy.h"
#include "net/clock.h"
#include "probes/expectations.h"

#define UNUSED_USEC (2 * INTERVAL_MAX_USEC) /* then no check needs the answer any more */
#define URGENT_USEC (30 * USEC_PER_DAY)     /* before the end of a registration */

struct Registries {
        ProbeContext *context;
        GHashTable *queries; /* key_of() -> Query */
        GHashTable *pauses;  /* URL of a server -> the end of its Retry-After, a usec_t */
        GHashTable *waiting; /* Probe -> Query */
        usec_t swept_usec;
};

typedef struct Query {
        Registries *registries;
        RdapDocument document;
        char *server;
        rdap_answered_t answered;
        RdapPace pace;
        usec_t used_usec;
        RdapAnswer answer;
        Probe *fetch;   /* in flight; the context owns it */
        Check *request; /* of that probe */
        HttpReply reply;
        GQueue waiting; /* of Probe */
} Query;

static void reply_clear(HttpReply *reply) {
        g_free(reply->retry_after);
        if (reply->body)
                (void) g_string_free(reply->body, /* free_segment= */ TRUE);
        *reply = (HttpReply){};
}

static void query_free(void *p) {
        Query *query = p;

        reply_clear(&query->reply);
        if (query->answer.servers)
                g_hash_table_unref(query->answer.servers);
        g_free(query->answer.problem);
        (void) check_free(query->request);
        g_free(query->server);
        g_free(query);
}

Registries *registries_new(ProbeContext *context) {
        Registries *registries = g_new0(Registries, 1);

        registries->context = context;
        registries->queries = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, query_free);
        registries->pauses = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        registries->waiting = g_hash_table_new(NULL, NULL);
        return registries;
}

Registries *registries_free(Registries *registries) {
        if (!registries)
                return NULL;
        g_hash_table_unref(registries->queries);
        g_hash_table_unref(registries->pauses);
        g_hash_table_unref(registries->waiting);
        g_free(registries);
        return NULL;
}

/* ---- the reply ---- */

static RdapOutcome fail(Query *query, const char *problem) {
        g_free(query->answer.problem);
        query->answer.problem = g_strdup_printf("%s %s: %s",
                        query->document == RDAP_DOMAIN ? "RDAP server" : "list of RDAP servers",
                        query->server, problem);
        return query->reply.was_reached ? RDAP_FAILED : RDAP_UNREACHED;
}

static RdapOutcome take_bootstrap(Query *query, const GString *body) {
        GHashTable *servers = rdap_read_bootstrap(body->str, body->len);

        if (!servers)
                return fail(query, "the reply is not a bootstrap file");
        if (query->answer.servers)
                g_hash_table_unref(query->answer.servers);
        query->answer.servers = servers;
        return RDAP_SETTLED;
}

static RdapOutcome take_domain(Query *query, const GString *body) {
        Registration *registration = &query->answer.registration;

        if (!rdap_read_domain(body->str, body->len, registration))
                return fail(query, "the reply is not an RDAP record of a domain");
        return registration->is_ending || registration->end < (usec_t) g_get_real_time() + URGENT_USEC
                               ? RDAP_URGENT
                               : RDAP_SETTLED;
}

static RdapOutcome take_reply(Query *query, const Observation *observation) {
        const HttpReply *reply = &query->reply;

        g_clear_pointer(&query->answer.problem, g_free);
        query->answer.is_unknown = query->document == RDAP_DOMAIN && reply->status == 404; /* RFC 7480 5.3 */
        if (query->answer.is_unknown)
                return RDAP_URGENT;
        if (observation->result != OBSERVATION_OK || !reply->body)
                return fail(query, observation->detail);
        if (reply->body->len > RDAP_DOCUMENT_MAX_BYTES)
                return fail(query, "the reply is larger than 512 KiB");
        return query->document == RDAP_DOMAIN ? take_domain(query, reply->body)
                                              : take_bootstrap(query, reply->body);
}

static usec_t pause_of(const Query *query) {
        const usec_t *end = g_hash_table_lookup(query->registries->pauses, query->server);

        return end ? *end : 0;
}

/* A server limits the rate of a client, so its pause holds for all domains. */
static void take_retry_after(const Query *query) {
        const char *value = query->reply.retry_after;
        const usec_t end = now_boottime() + rdap_retry_after(value, (usec_t) g_get_real_time());

        if (value && query->reply.status >= 400 && end > pause_of(query))
                g_hash_table_insert(query->registries->pauses, g_strdup(query->server),
                                g_memdup2(&end, sizeof end));
}

static void on_fetched(void *userdata, Observation *observation) {
        Query *query = userdata;
        Probe *probe;

        query->fetch = NULL;
        rdap_pace_note(&query->pace, take_reply(query, observation), now_boottime());
        (void) observation_free(observation);
        query->request = check_free(query->request);
        take_retry_after(query);
        reply_clear(&query->reply);
        while ((probe = g_queue_pop_head(&query->waiting))) {
                (void) g_hash_table_remove(query->registries->waiting, probe);
                query->answered(probe, &query->answer);
        }
}

/* ---- asking ---- */

static void fetch(Query *query, const Check *domain, char *url) {
        const Check request = {
                .id = domain->id,
                .type = CHECK_HTTP,
                .target = url,
                .interval = check_interval(domain),
                .timeout = check_timeout(domain),
                .headers = (char *[]){ (char *) "Accept: application/rdap+json, application/json", NULL },
                .conditions = (char *[]){ (char *) "len(body) > 0", NULL },
                .resolvers = domain->resolvers,
                .ca = domain->ca,
                .proxy = (char *) PROXY_NONE,
        };

        query->request = check_copy(&request);
        query->fetch = probe_start(query->registries->context, query->request, /* round= */ 0,
                        now_boottime(), on_fetched, query);
        query->fetch->reply = &query->reply;
}

static gboolean is_unused(void *key, void *value, void *now_usec) {
        const Query *query = value;

        return !query->fetch && query->used_usec + UNUSED_USEC < *(const usec_t *) now_usec;
}

static gboolean is_over(void *key, void *end_usec, void *now_usec) {
        return *(const usec_t *) end_usec < *(const usec_t *) now_usec;
}

static void sweep(Registries *registries, usec_t now_usec) {
        if (now_usec < registries->swept_usec + USEC_PER_HOUR)
                return;
        registries->swept_usec = now_usec;
        (void) g_hash_table_foreach_remove(registries->queries, is_unused, &now_usec);
        (void) g_hash_table_foreach_remove(registries->pauses, is_over, &now_usec);
}

/* A check with other settings for the connection must not get, or spoil, the answer. */
static char *key_of(const Check *check, const char *url) {
        g_autofree char *resolvers = check->resolvers ? g_strjoinv(",", check->resolvers) : NULL;

        return g_strjoin("\n", url, resolvers ?: "", check->ca ?: "", NULL);
}

void registries_ask(Registries *registries, Probe *probe, RdapDocument document, const char *server,
                const char *path, rdap_answered_t answered) {
        g_autofree char *url = g_strconcat(server, path, NULL), *key = key_of(probe->check, url);
        const usec_t now = now_boottime();
        Query *query = g_hash_table_lookup(registries->queries, key);

        if (!query) {
                query = g_new(Query, 1);
                *query = (Query){ registries, document, g_strdup(server), answered };
                (void) fail(query, "has asked this node to wait (Retry-After)"); /* if there is a pause */
                g_hash_table_insert(registries->queries, TAKE_PTR(key), query);
        }
        query->used_usec = now;
        sweep(registries, now);

        if (!query->fetch && now >= query->pace.next_usec && now >= pause_of(query))
                fetch(query, probe->check, url);
        if (!query->fetch)
                return answered(probe, &query->answer);
        g_queue_push_tail(&query->waiting, probe);
        g_hash_table_insert(registries->waiting, probe, query);
}

void registries_cancel(Registries *registries, Probe *probe) {
        Query *query = g_hash_table_lookup(registries->waiting, probe);

        if (!query)
                return;
        (void) g_queue_remove(&query->waiting, probe);
        (void) g_hash_table_remove(registries->waiting, probe);
}
