/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs one lookup of the real resolver in simulated time. It replaces the clock, the sockets to the name
 * servers and net/nss.c. No packet passes the network stack, so each run takes the same course. */

#include <errno.h>
#include <glib/gstdio.h>
#include <sys/resource.h>

#include "net/nss.h"
#include "net/resolver.h"
#include "support.h"

#define TICK_USEC (10 * USEC_PER_MSEC)
#define RECORD_A_BYTES 16

/* Its names are those of fake_dns_answer(). */
typedef struct NameServer {
        bool exists; /* the first one always does */
        FakeDnsFault fault;
        bool is_silent;
        unsigned lost_type; /* questions for it get no reply */
        unsigned delay_ms;
        unsigned n_lost;     /* so many of the first questions get no reply */
        unsigned n_answered; /* it dies after so many questions; 0: never */
        unsigned n_copies;   /* of the last IPv4 address, added to the reply */
} NameServer;

typedef struct CLibrary {
        const char *address; /* NULL: it finds none */
        unsigned delay_ms;
        bool hangs, is_starved, lacks_mdns, lacks_module;
} CLibrary;

typedef struct Scene {
        const char *host;
        int family;
        const char *search; /* NULL: none */
        unsigned ndots;     /* 0: the default */
        NameServer first, second;
        CLibrary nss;
        bool lacks_sockets, lacks_files;
        bool without_control, wants_all;
        unsigned deadline_ms; /* 0: none */
        bool expires_last;    /* the deadline comes between the end of the lookup and its delivery */
} Scene;

typedef struct World {
        const Scene *scene;
        sd_event *event;
        usec_t now_usec;
        int newest_end;        /* the server's end of the socket that was made last, or -1 */
        unsigned n_asked[2];   /* by server */
        unsigned n_dispatched; /* events */
        char *outcome;
} World;

static World world;

/* ---- the clock ---- */

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): its names are reserved */
int clock_gettime(clockid_t clock, struct timespec *ret) {
        const usec_t usec = 10000 * USEC_PER_DAY + world.now_usec; /* so no timer of the kernel fires */

        *ret = (struct timespec){ (time_t) (usec / USEC_PER_SEC), (long) (usec % USEC_PER_SEC * 1000) };
        return 0;
}

/* ---- name servers ---- */

typedef struct Reply {
        int fd;
        uint8_t packet[1024];
        size_t size;
} Reply;

static inline int on_reply_due(sd_event_source *source, uint64_t usec, void *userdata) {
        const Reply *reply = userdata;

        (void) send(reply->fd, reply->packet, reply->size, MSG_NOSIGNAL); /* the resolver may have left */
        return 0;
}

/* The event loop owns the source from now on. */
static inline void leave_to_loop(sd_event_source *source) {
        g_assert_cmpint(sd_event_source_set_floating(source, true), >=, 0);
        (void) sd_event_source_unref(source);
}

static inline void add_copies(Reply *reply, unsigned n) {
        uint8_t *n_answers = &reply->packet[7];

        for (; n > 0 && *n_answers > 0; n--, (*n_answers)++, reply->size += RECORD_A_BYTES) {
                uint8_t *end = reply->packet + reply->size;

                memcpy(end, end - RECORD_A_BYTES, RECORD_A_BYTES);
        }
}

static inline int on_question(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        const NameServer *server = userdata;
        const unsigned n_asked = ++world.n_asked[server == &world.scene->second];
        const bool is_dead = server->is_silent || (server->n_answered > 0 && n_asked > server->n_answered);
        FakeDns dns = { .fault = server->fault, .lost_type = server->lost_type };
        g_autofree Reply *reply = g_new0(Reply, 1);
        const ssize_t n = recv(fd, reply->packet, DNS_QUERY_MAX_BYTES, 0);
        sd_event_source *timer;

        g_assert_cmpint(n, >, 0);
        reply->fd = fd;
        reply->size = fake_dns_answer(&dns, reply->packet, (size_t) n);
        if (reply->size == 0 || is_dead || n_asked <= server->n_lost)
                return 0;
        add_copies(reply, server->n_copies);
        g_assert_cmpint(sd_event_add_time_relative(world.event, &timer, CLOCK_BOOTTIME,
                                        server->delay_ms * USEC_PER_MSEC, 1, on_reply_due, reply),
                        >=, 0);
        g_assert_cmpint(sd_event_source_set_destroy_callback(timer, g_free), >=, 0);
        (void) TAKE_PTR(reply);
        leave_to_loop(timer);
        return 0;
}

static inline int make_socket(int family, int type, int protocol) {
        int fds[2];

        if (world.scene->lacks_sockets) {
                errno = EMFILE;
                return -1;
        }
        g_assert_cmpint(socketpair(AF_UNIX, type, 0, fds), ==, 0);
        world.newest_end = fds[1];
        return fds[0];
}

/* The port is the number of the server. Other sockets only ask for a route, and each address has one. */
/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): its names are reserved */
int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t length) {
        const NameServer *server = ntohs(address.__sockaddr_in__->sin_port) == 1 ? &world.scene->first
                                                                                 : &world.scene->second;
        sd_event_source *io;

        if (world.newest_end < 0)
                return 0;
        g_assert_cmpint(sd_event_add_io(world.event, &io, TAKE_FD(world.newest_end), EPOLLIN, on_question,
                                        (void *) server),
                        >=, 0);
        g_assert_cmpint(sd_event_source_set_io_fd_own(io, true), >=, 0);
        leave_to_loop(io);
        return 0;
}

/* ---- the C library ---- */

struct NssLookup {
        sd_event_source *timer;
        nss_done_t done;
        void *userdata;
};

static inline int on_nss_due(sd_event_source *source, uint64_t usec, void *userdata) {
        const CLibrary *nss = &world.scene->nss;
        const NssLookup *lookup = userdata;
        NssAnswer answer = { .lacks_mdns = nss->lacks_mdns, .lacks_module = nss->lacks_module };

        if (nss->address)
                g_assert_cmpint(address_from_string(nss->address, &answer.addresses[answer.n_addresses++]),
                                ==, 0);
        lookup->done(lookup->userdata, &answer);
        return 0;
}

Nss *nss_new(sd_event *event) {
        return NULL;
}

Nss *nss_free(Nss *nss) {
        return NULL;
}

NssLookup *nss_lookup_new(Nss *nss, const char *host, int family, nss_done_t done, void *userdata) {
        const CLibrary *library = &world.scene->nss;
        NssLookup *lookup = g_new(NssLookup, 1);

        *lookup = (NssLookup){ .done = done, .userdata = userdata };
        if (!library->hangs && !library->is_starved)
                g_assert_cmpint(sd_event_add_time_relative(world.event, &lookup->timer, CLOCK_BOOTTIME,
                                                library->delay_ms * USEC_PER_MSEC, 1, on_nss_due, lookup),
                                >=, 0);
        return lookup;
}

NssLookup *nss_lookup_free(NssLookup *lookup) {
        if (lookup)
                (void) sd_event_source_disable_unref(lookup->timer);
        g_free(lookup);
        return NULL;
}

bool nss_lookup_is_starved(const NssLookup *lookup) {
        return world.scene->nss.is_starved;
}

/* ---- the lookup ---- */

static inline GString *describe_result(ResolveResult result, const char *detail) {
        static const char *const words[] = {
                [RESOLVE_FOUND] = "found", [RESOLVE_FAILED] = "DOWN ", [RESOLVE_UNABLE] = "abstain "
        };

        return g_string_append(g_string_new(words[result]), detail);
}

static inline void on_resolved(void *userdata, const ResolveAnswer *answer) {
        GString *text = describe_result(answer->result, answer->detail);

        if (answer->n_addresses > 0)
                g_string_append_printf(text, " %zu", answer->n_addresses);
        g_string_append(text, answer->is_literal ? ", literal" : "");
        g_string_append(text, answer->is_blocked ? ", blocked" : "");
        g_string_append(text, answer->has_more ? ", more" : "");
        g_string_append(text, answer->lacks_family ? ", one family" : "");
        if (answer->own_delay > 0)
                g_string_append_printf(
                                text, ", own delay %u ms", (unsigned) (answer->own_delay / USEC_PER_MSEC));
        g_assert_null(world.outcome);
        world.outcome = g_string_free(text, /* free_segment= */ FALSE);
}

static inline Resolver *make_resolver(const Scene *scene, const char *path) {
        const ResolverOptions options = {
                .resolv_conf = path, .hosts = "/dev/null", .make_socket = make_socket
        };
        FILE *file = fopen(path, "we");
        Resolver *resolver;

        g_assert_nonnull(file);
        (void) fprintf(file, "nameserver 127.0.0.1:1\n%ssearch %s\noptions ndots:%u\n",
                        scene->second.exists ? "nameserver 127.0.0.1:2\n" : "", scene->search ?: ".",
                        scene->ndots ?: 1);
        g_assert_cmpint(fclose(file), ==, 0);
        g_assert_cmpint(resolver_new(world.event, &options, &resolver), ==, 0);
        return resolver;
}

static inline Resolve *start_lookup(const Scene *scene, Resolver *resolver) {
        struct rlimit limit;
        Resolve *resolve;

        g_assert_cmpint(getrlimit(RLIMIT_NOFILE, &limit), ==, 0);
        if (scene->lacks_files)
                g_assert_cmpint(setrlimit(RLIMIT_NOFILE, &(struct rlimit){ 0, limit.rlim_max }), ==, 0);
        resolve = resolve_start_in(resolver, scene->family, scene->host, 0,
                        scene->without_control ? 0 : 300 * USEC_PER_MSEC, on_resolved, NULL);
        g_assert_cmpint(setrlimit(RLIMIT_NOFILE, &limit), ==, 0);
        if (scene->wants_all)
                resolve_want_all(resolve);
        return resolve;
}

/* The lookup expires at the deadline of the scene, or after n_events. Time passes only while all wait. */
static inline char *play_until(const Scene *scene, unsigned n_events) {
        const usec_t deadline_usec =
                        scene->deadline_ms > 0 ? scene->deadline_ms * USEC_PER_MSEC : USEC_INFINITY;
        g_autofree char *path = NULL;
        _cleanup_(closep) int fd = g_file_open_tmp(NULL, &path, NULL);
        Resolver *resolver;
        Resolve *resolve;

        world = (World){ .scene = scene, .newest_end = -1 };
        g_assert_cmpint(fd, >=, 0);
        g_assert_cmpint(sd_event_new(&world.event), >=, 0);
        resolver = make_resolver(scene, path);
        resolve = start_lookup(scene, resolver);
        while (!world.outcome && world.now_usec < deadline_usec && world.n_dispatched < n_events) {
                const int r = sd_event_run(world.event, 0);

                g_assert_cmpint(r, >=, 0);
                g_assert_cmpuint(world.now_usec, <, 5 * USEC_PER_MINUTE);
                if (r > 0)
                        world.n_dispatched++;
                else
                        world.now_usec += TICK_USEC;
        }
        if (!world.outcome) {
                const ResolveAnswer answer = resolve_expire(resolve);

                world.outcome = g_string_free(
                                describe_result(answer.result, answer.detail), /* free_segment= */ FALSE);
        }
        (void) resolver_free(resolver);
        world.event = sd_event_unref(world.event);
        (void) g_unlink(path);
        return TAKE_PTR(world.outcome);
}

/* Returns the outcome in words, such as "found 2" or "DOWN resolve: no such host". The caller frees. */
static inline char *play(const Scene *scene) {
        char *outcome = play_until(scene, UINT_MAX);

        if (!scene->expires_last)
                return outcome;
        g_free(outcome);
        return play_until(scene, world.n_dispatched - 1); /* the last event was the delivery */
}
