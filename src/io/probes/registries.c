/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/registries.h"

#include "base/limits.h"
#include "config/host.h"
#include "model/proxy.h"
#include "net/clock.h"
#include "probes/expectations.h"

#define UNUSED_USEC (2 * INTERVAL_MAX_USEC) /* then no check needs the answer any more */
#define URGENT_USEC (30 * USEC_PER_DAY)     /* before the end of a registration */
#define KNOWN_USEC (7 * USEC_PER_DAY)       /* for which an answer outlasts errors */
#define SPACING_USEC USEC_PER_SEC           /* between two queries to one server */

struct Registries {
        ProbeContext *context;
        GHashTable *queries; /* key_of() -> Query */
        GHashTable *servers; /* URL -> Server */
        GHashTable *waiting; /* Probe -> Query */
        usec_t swept_usec;
};

/* A server limits the rate of a client, whatever the domains are. */
typedef struct Server {
        Registries *registries;
        GQueue due;         /* of Query */
        usec_t next_usec;   /* the earliest time of the next query */
        usec_t pause_usec;  /* the end of the pause that it has asked for */
        unsigned n_limited; /* replies with the status 429 in a row */
        sd_event_source *timer;
} Server;

typedef struct Query {
        Registries *registries;
        RdapDocument document;
        char *server;
        void (*resume)(Probe *probe);
        RdapPace pace;
        usec_t used_usec;
        RdapAnswer answer;
        Check *request; /* while it is due or in flight */
        HttpReply reply;
        GQueue waiting; /* of Probe */
} Query;

static void reply_clear(HttpReply *reply) {
        g_free(reply->retry_after);
        g_free(reply->content_type);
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

static void server_free(void *p) {
        Server *server = p;

        (void) sd_event_source_disable_unref(server->timer);
        g_queue_clear(&server->due);
        g_free(server);
}

static Server *server_of(const Query *query) {
        Server *server = g_hash_table_lookup(query->registries->servers, query->server);

        if (!server) {
                server = g_new0(Server, 1);
                server->registries = query->registries;
                g_hash_table_insert(query->registries->servers, g_strdup(query->server), server);
        }
        return server;
}

Registries *registries_new(ProbeContext *context) {
        Registries *registries = g_new0(Registries, 1);

        registries->context = context;
        registries->queries = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, query_free);
        registries->servers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, server_free);
        registries->waiting = g_hash_table_new(NULL, NULL);
        return registries;
}

Registries *registries_free(Registries *registries) {
        if (!registries)
                return NULL;
        g_hash_table_unref(registries->queries);
        g_hash_table_unref(registries->servers);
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
        return query->reply.was_reached && query->reply.status != 429 ? RDAP_FAILED : RDAP_UNREACHED;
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

static RdapOutcome take_registration(Query *query, const Registration *registration) {
        const usec_t realtime = (usec_t) g_get_real_time();
        g_autofree char *failure = rdap_failure(registration, realtime);
        RdapAnswer *answer = &query->answer;

        answer->n_records = MIN(answer->n_records + 1, RDAP_RECORDS_KEPT);
        for (size_t i = answer->n_records - 1; i > 0; i--)
                answer->records[i] = answer->records[i - 1];
        answer->records[0] = (RdapRecord){ *registration, now_boottime(), realtime };
        if (failure)
                return RDAP_LOST;
        return registration->end < realtime + URGENT_USEC ? RDAP_URGENT : RDAP_SETTLED;
}

static RdapOutcome take_not_found(Query *query) {
        const HttpReply *reply = &query->reply;

        if (query->document != RDAP_DOMAIN)
                return fail(query, "status 404");
        if (!reply->body || !rdap_is_error(reply->content_type, reply->body->str, reply->body->len))
                return fail(query, "status 404, but the reply is not RDAP");
        return take_registration(query, &(Registration){ .is_unknown = true });
}

static RdapOutcome take_reply(Query *query, const Observation *observation) {
        const HttpReply *reply = &query->reply;
        Registration registration;

        g_clear_pointer(&query->answer.problem, g_free);
        if (reply->status == 404)
                return take_not_found(query);
        if (observation->result != OBSERVATION_OK || !reply->body)
                return fail(query, observation->detail);
        if (reply->body->len > RDAP_DOCUMENT_MAX_BYTES)
                return fail(query, "the reply is larger than 512 KiB");
        if (query->document == RDAP_BOOTSTRAP)
                return take_bootstrap(query, reply->body);
        if (!rdap_read_domain(reply->body->str, reply->body->len, &registration))
                return fail(query, "the reply is not an RDAP record of a domain");
        return take_registration(query, &registration);
}

/* RFC 7480 section 5.5: a client slows down after the status 429, also without Retry-After. */
static void take_pause(Server *server, const HttpReply *reply) {
        usec_t pause = reply->status >= 400
                                       ? rdap_retry_after(reply->retry_after, (usec_t) g_get_real_time())
                                       : 0;

        server->n_limited = reply->status == 429 ? server->n_limited + 1 : 0;
        if (pause == 0 && reply->status == 429)
                pause = rdap_back_off(USEC_PER_MINUTE, server->n_limited);
        server->pause_usec = MAX(server->pause_usec, now_boottime() + pause);
}

static void on_fetched(void *userdata, Observation *observation) {
        Query *query = userdata;
        const bool was_known = query->answer.servers || query->answer.n_records > 0;
        Probe *probe;

        rdap_pace_note(&query->pace, take_reply(query, observation), now_boottime());
        (void) observation_free(observation);
        /* The probe has given up, and the next one may be a day away. */
        if (!was_known && !query->answer.problem && g_queue_is_empty(&query->waiting))
                probe_context_hasten(query->registries->context, query->request->id);
        query->request = check_free(query->request);
        take_pause(server_of(query), &query->reply);
        reply_clear(&query->reply);
        while ((probe = g_queue_pop_head(&query->waiting))) {
                (void) g_hash_table_remove(query->registries->waiting, probe);
                query->resume(probe);
        }
}

/* ---- asking ---- */

static void server_step(Server *server);

static int on_turn(sd_event_source *source, uint64_t usec, void *userdata) {
        server_step(userdata);
        return 0;
}

/* Sends the first query if it is its turn, and waits for the next turn. */
static void server_step(Server *server) {
        ProbeContext *context = server->registries->context;
        const usec_t now = now_boottime();

        if (!g_queue_is_empty(&server->due) && now >= MAX(server->next_usec, server->pause_usec)) {
                Query *query = g_queue_pop_head(&server->due);
                Probe *fetch = probe_start(context, query->request, /* round= */ 0, now, on_fetched, query);

                fetch->reply = &query->reply;
                server->next_usec = now + SPACING_USEC;
        }
        server->timer = sd_event_source_disable_unref(server->timer);
        if (!g_queue_is_empty(&server->due)) /* without the timer, the next probe makes the step */
                (void) sd_event_add_time(context->network->event, &server->timer, CLOCK_BOOTTIME,
                                MAX(server->next_usec, server->pause_usec), 10 * USEC_PER_MSEC, on_turn,
                                server);
}

static Check *request_new(const Check *domain, char *url) {
        const Check request = {
                .id = domain->id,
                .type = CHECK_HTTP,
                .target = url,
                .interval = check_interval(domain),
                .timeout = check_timeout(domain),
                .expect_status = (char *) "200,404",
                .headers = (char *[]){ (char *) "Accept: application/rdap+json, application/json", NULL },
                .conditions = (char *[]){ (char *) "len(body) > 0", NULL },
                .resolvers = domain->resolvers,
                .ca = domain->ca,
                .proxy = (char *) PROXY_NONE,
        };

        return check_copy(&request);
}

static gboolean is_unused(void *key, void *value, void *now_usec) {
        const Query *query = value;

        return !query->request && query->used_usec + UNUSED_USEC < *(const usec_t *) now_usec;
}

static gboolean is_idle(void *key, void *value, void *now_usec) {
        const Server *server = value;

        return server->due.length == 0 &&
               MAX(server->next_usec, server->pause_usec) + USEC_PER_DAY < *(const usec_t *) now_usec;
}

static void sweep(Registries *registries, usec_t now_usec) {
        if (now_usec < registries->swept_usec + USEC_PER_HOUR)
                return;
        registries->swept_usec = now_usec;
        (void) g_hash_table_foreach_remove(registries->queries, is_unused, &now_usec);
        (void) g_hash_table_foreach_remove(registries->servers, is_idle, &now_usec);
}

/* A check with other settings for the connection must not get, or spoil, the answer. */
static char *key_of(const Check *check, const char *url) {
        g_autofree char *resolvers = check->resolvers ? g_strjoinv(",", check->resolvers) : NULL;

        return g_strjoin("\n", url, resolvers ?: "", check->ca ?: "", NULL);
}

const RdapAnswer *registries_ask(Registries *registries, Probe *probe, const RdapQuestion *question) {
        g_autofree char *url = g_strconcat(question->server, question->path, NULL),
                        *key = key_of(probe->check, url);
        const usec_t now = now_boottime();
        Query *query = g_hash_table_lookup(registries->queries, key);
        Server *server;

        if (!query) {
                query = g_new(Query, 1);
                *query = (Query){ registries, question->document, g_strdup(question->server) };
                g_hash_table_insert(registries->queries, TAKE_PTR(key), query);
        }
        query->used_usec = now;
        if (now > query->answer.records[0].received_usec + KNOWN_USEC)
                query->answer.n_records = 0;
        sweep(registries, now);

        server = server_of(query);
        if (!query->request &&
                        (now >= query->pace.next_usec || (question->insists && !query->answer.problem))) {
                query->request = request_new(probe->check, url);
                /* A confirmation is of use only while its probe waits. */
                (question->insists ? g_queue_push_head : g_queue_push_tail)(&server->due, query);
        }
        server_step(server);
        if (query->request && now < server->pause_usec && !query->answer.problem)
                (void) fail(query, "has asked this node to wait (status 429 or Retry-After)");
        if (!query->request || !question->resume || now < server->pause_usec)
                return &query->answer;
        query->resume = question->resume;
        g_queue_push_tail(&query->waiting, probe);
        g_hash_table_insert(registries->waiting, probe, query);
        return NULL;
}

void registries_outdate(Registries *registries, const Check *check) {
        g_autofree char *name = domain_to_ascii(check->target);
        g_autofree char *path = g_strconcat("/domain/", name, NULL), *ending = key_of(check, path);
        GHashTableIter iter;
        void *key, *query;

        g_hash_table_iter_init(&iter, registries->queries);
        while (g_hash_table_iter_next(&iter, &key, &query))
                if (g_str_has_suffix(key, ending)) /* at the registry, and at the registrar */
                        ((Query *) query)->pace.next_usec = 0;
}

void registries_cancel(Registries *registries, Probe *probe) {
        Query *query = g_hash_table_lookup(registries->waiting, probe);

        if (!query)
                return;
        (void) g_queue_remove(&query->waiting, probe);
        (void) g_hash_table_remove(registries->waiting, probe);
}
