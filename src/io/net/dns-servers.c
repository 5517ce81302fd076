/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-servers.h"

#include <glib.h>
#include <time.h>

#include "base/limits.h"
#include "model/dns.h"
#include "net/lookup-outcome.h"

typedef struct Server {
        DnsServers *search;
        char *host;
        Resolve *resolve; /* NULL: finished */
        ResolveResult result;
        ReasonKind kind;
        const char *detail; /* literal */
        Address addresses[RESOLVERS_MAX];
        size_t n_addresses;
} Server;

struct DnsServers {
        Server servers[RESOLVERS_MAX];
        size_t n_servers;
        sd_event_source *timer;
        bool is_impatient;
        bool is_public; /* see DnsServersAnswer */
        dns_servers_done_t done;
        void *userdata;
};

/* The first address of each server comes before any second one, so that each server is asked. */
static char *join_addresses(const DnsServers *search) {
        GString *s = g_string_new(NULL);
        size_t n = 0;

        for (size_t rank = 0; rank < RESOLVERS_MAX; rank++)
                for (size_t i = 0; i < search->n_servers && n < RESOLVERS_MAX; i++) {
                        g_autofree char *address = NULL;

                        if (rank >= search->servers[i].n_addresses)
                                continue;
                        address = address_with_port(&search->servers[i].addresses[rank]);
                        g_string_append_printf(s, "%s%s", n++ > 0 ? "," : "", address);
                }
        return g_string_free(s, /* free_segment= */ FALSE);
}

/* If this node could not look one server up, that server may work. So this reason comes first. */
static const Server *decisive_failure(const DnsServers *search) {
        for (size_t i = 0; i < search->n_servers; i++)
                if (search->servers[i].result == RESOLVE_UNABLE)
                        return &search->servers[i];
        return &search->servers[0];
}

/* May free the search. */
static void conclude(DnsServers *search) {
        g_autofree char *servers = join_addresses(search), *detail = NULL;
        DnsServersAnswer answer = { RESOLVE_FOUND, servers, "", search->is_public };

        for (size_t i = 0; i < search->n_servers; i++)
                if (search->servers[i].resolve && !(search->is_impatient && *servers))
                        return;
        if (!*servers) {
                const Server *server = decisive_failure(search);

                answer.result = server->result;
                answer.kind = server->kind;
                detail = g_strdup_printf("name server %s: %s", server->host, server->detail);
                answer.detail = detail;
        }
        for (size_t i = 0; i < search->n_servers; i++)
                search->servers[i].resolve = resolve_cancel(search->servers[i].resolve);
        search->timer = sd_event_source_disable_unref(search->timer);
        search->done(search->userdata, &answer);
}

static void note_answer(Server *server, const ResolveAnswer *answer) {
        server->result = answer->result;
        server->kind = answer->kind;
        server->detail = answer->detail;
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Server *server = userdata;

        server->resolve = NULL;
        note_answer(server, answer);
        if (answer->result == RESOLVE_FOUND && !resolve_answer_is_public(answer))
                server->search->is_public = false;
        server->n_addresses = answer->result == RESOLVE_FOUND ? MIN(answer->n_addresses, RESOLVERS_MAX) : 0;
        for (size_t i = 0; i < server->n_addresses; i++)
                server->addresses[i] = answer->addresses[i];
        conclude(server->search);
}

static int on_impatient(sd_event_source *source, uint64_t usec, void *userdata) {
        DnsServers *search = userdata;

        search->is_impatient = true;
        conclude(search);
        return 0;
}

DnsServers *dns_servers_find(sd_event *event, Resolver *resolver, char *const *servers, usec_t patience_usec,
                dns_servers_done_t done, void *userdata) {
        DnsServers *search = g_new0(DnsServers, 1);

        search->done = done;
        search->is_public = true;
        search->userdata = userdata;
        for (; search->n_servers < RESOLVERS_MAX && *servers; servers++) {
                Server *server = &search->servers[search->n_servers++];
                uint16_t port = 0;

                server->search = search;
                if (resolver_split(*servers, &server->host, &port) < 0)
                        server->host = g_strdup(*servers); /* the lookup fails, with a reason */
                server->resolve = resolve_start(
                                resolver, server->host, port, patience_usec, on_resolved, server);
        }
        /* Without a timer, the search waits for all lookups. */
        (void) sd_event_add_time_relative(event, &search->timer, CLOCK_BOOTTIME, patience_usec,
                        USEC_PER_MSEC, on_impatient, search);
        return search;
}

void dns_servers_expire(DnsServers *search) {
        for (size_t i = 0; i < search->n_servers; i++) {
                Server *server = &search->servers[i];
                ResolveAnswer answer;

                if (server->resolve)
                        answer = resolve_expire(TAKE_PTR(server->resolve));
                else if (server->result == RESOLVE_FOUND) /* but there is no time left to ask it */
                        lookup_reason_answer(LOOKUP_ABSTAIN_SLOW, &answer);
                else
                        continue;
                note_answer(server, &answer);
                server->n_addresses = 0;
        }
        conclude(search);
}

DnsServers *dns_servers_free(DnsServers *search) {
        if (!search)
                return NULL;

        for (size_t i = 0; i < search->n_servers; i++) {
                (void) resolve_cancel(search->servers[i].resolve);
                g_free(search->servers[i].host);
        }
        (void) sd_event_source_disable_unref(search->timer);
        g_free(search);
        return NULL;
}
