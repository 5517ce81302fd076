/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-query.h"

#include <arpa/nameser.h>
#include <errno.h>
#include <glib.h>
#include <gnutls/crypto.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>

#define DATAGRAM_MAX_BYTES 4096 /* some servers exceed the size that a query allows */

/* The connection to one server. */
typedef struct Link {
        DnsQuery *query;
        Address address;
        sd_event_source *io; /* owns the socket; NULL: closed */
        GByteArray *stream;  /* what has come over TCP; NULL: UDP */
        bool has_failed;
        bool lacks_edns;
} Link;

struct DnsQuery {
        const DnsClient *client;
        uint8_t packet[DNS_QUERY_MAX_BYTES];
        size_t size;
        DnsQueryFlags flags;
        dns_query_done_t done;
        void *userdata;

        Link links[RESOLVERS_MAX];
        size_t n_links;
        unsigned generation; /* of the configuration that named them */
        unsigned n_attempts;
        Link *awaited; /* NULL: no attempt is left */
        sd_event_source *timer;
        bool has_sent;
        DnsProgress progress;
};

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata);

/* ---- one server ---- */

int dns_client_connect(const DnsClient *client, const Address *server, int type) {
        _cleanup_(closep) int fd =
                        client->make_socket(server->sa.sa_family, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        struct rlimit limit;

        if (fd < 0 || (connect(fd, &server->sa, server->length) < 0 && errno != EINPROGRESS))
                return -errno;
        /* The kernel hands out the lowest free number. A quarter stays for peers, files and other probes. */
        if (getrlimit(RLIMIT_NOFILE, &limit) >= 0 && (rlim_t) fd > limit.rlim_cur / 4 * 3)
                return -EMFILE;
        return TAKE_FD(fd);
}

static void link_close(Link *link) {
        link->io = sd_event_source_disable_unref(link->io);
        g_clear_pointer(&link->stream, g_byte_array_unref);
}

static int link_open(Link *link, int type) {
        const DnsClient *client = link->query->client;
        _cleanup_(closep) int fd = -1;
        int r;

        link_close(link);
        fd = dns_client_connect(client, &link->address, type);
        if (fd < 0)
                return fd;
        r = sd_event_add_io(client->event, &link->io, fd, type == SOCK_STREAM ? EPOLLOUT : EPOLLIN, on_ready,
                        link);
        if (r < 0)
                return r;
        (void) sd_event_source_set_io_fd_own(link->io, true);
        if (type == SOCK_STREAM)
                link->stream = g_byte_array_new();
        else
                family_memory_watch(client->families, &link->address, fd);
        (void) TAKE_FD(fd);
        return 0;
}

/* Over TCP, the length comes first (RFC 1035 section 4.2.2). A new socket has room for all of it. */
static int link_write(Link *link) {
        DnsQuery *query = link->query;
        uint8_t bytes[NS_INT16SZ + DNS_QUERY_MAX_BYTES + DNS_EDNS_BYTES], *packet = bytes + NS_INT16SZ;
        size_t size = query->size;

        memcpy(packet, query->packet, size);
        if (query->flags & DNS_QUERY_EDNS && !link->lacks_edns)
                size = dns_query_add_edns(packet, size);
        bytes[0] = (uint8_t) (size >> 8);
        bytes[1] = (uint8_t) size;
        if (send(sd_event_source_get_io_fd(link->io), link->stream ? bytes : packet,
                            link->stream ? NS_INT16SZ + size : size, MSG_NOSIGNAL) < 0)
                return -errno;
        query->has_sent = true;
        query->progress.send_error = 0;
        return 0;
}

static int link_ask(Link *link) {
        int r;

        if (link->stream) /* TCP repeats by itself */
                return 0;
        r = link->io ? 0 : link_open(link, SOCK_DGRAM);
        return r < 0 ? r : link_write(link);
}

/* ---- the order of the servers ---- */

static void close_links(DnsQuery *query) {
        for (size_t i = 0; i < query->n_links; i++)
                link_close(&query->links[i]);
}

static void take_servers(DnsQuery *query) {
        const DnsConfig *config = query->client->config;

        close_links(query);
        for (size_t i = 0; i < config->n_servers; i++)
                query->links[i] = (Link){ .query = query, .address = config->servers[i] };
        query->n_links = config->n_servers;
        query->generation = config->generation;
        query->n_attempts = 0;
}

static usec_t attempt_usec(const DnsQuery *query) {
        const size_t round = (query->n_attempts - 1) / query->n_links;

        return RESOLVER_TRY_USEC << (query->flags & DNS_QUERY_PATIENT ? RESOLVER_ROUNDS - 1 : round);
}

static void await(DnsQuery *query, Link *link, usec_t usec) {
        query->awaited = link;
        (void) sd_event_source_set_time_relative(query->timer, usec);
        (void) sd_event_source_set_enabled(query->timer, SD_EVENT_ONESHOT);
}

/* A server that has failed gets another attempt only if it is the only one. */
static void ask_next(DnsQuery *query) {
        while (query->n_attempts < query->n_links * RESOLVER_ROUNDS) {
                Link *link = &query->links[query->n_attempts++ % query->n_links];
                int r;

                if (link->has_failed && query->n_links > 1)
                        continue;
                r = link_ask(link);
                if (r >= 0)
                        return await(query, link, attempt_usec(query));
                link->has_failed = true;
                if (!query->has_sent)
                        query->progress.send_error = -r;
        }
        await(query, /* link= */ NULL, 0);
}

static void link_fail(Link *link) {
        link_close(link);
        link->has_failed = true;
        if (link->query->awaited == link)
                ask_next(link->query);
}

/* May free the query. */
static void finish(DnsQuery *query, const uint8_t *packet, size_t size) {
        close_links(query);
        query->timer = sd_event_source_disable_unref(query->timer);
        query->done(query->userdata, packet, size);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        DnsQuery *query = userdata;

        if (!query->awaited) {
                finish(query, NULL, 0);
                return 0;
        }
        dns_config_refresh(query->client->config);
        if (query->generation != query->client->config->generation)
                take_servers(query);
        ask_next(query);
        return 0;
}

/* ---- replies ---- */

/* Repeats the question over TCP, or without EDNS. The server has replied, so it gets the whole time of an
 * attempt again before the next server is asked. */
static void link_ask_again(Link *link, int type) {
        if (link_open(link, type) < 0 || link_ask(link) < 0)
                return link_fail(link);
        await(link->query, link, attempt_usec(link->query));
}

/* May free the query. */
static void link_take(Link *link, const uint8_t *packet, size_t size, bool is_cut_off) {
        DnsQuery *query = link->query;
        const bool is_lame = query->flags & DNS_QUERY_OF_HOST && dns_reply_is_lame(packet);
        const unsigned rcode = is_lame ? ns_r_refused : dns_reply_rcode(packet);

        query->progress.last_server = link->address;
        if (rcode == ns_r_formerr && query->flags & DNS_QUERY_EDNS && !link->lacks_edns) {
                link->lacks_edns = true; /* RFC 6891 section 7 */
                return link_ask_again(link, SOCK_DGRAM);
        }
        if (!link->stream && (is_cut_off || dns_reply_is_truncated(packet)))
                return link_ask_again(link, SOCK_STREAM);
        if (query->flags & DNS_QUERY_ANY_RCODE ||
                        (rcode != ns_r_servfail && rcode != ns_r_notimpl && rcode != ns_r_refused)) {
                for (const Link *earlier = query->links; earlier < link; earlier++)
                        query->progress.has_overtaken |= !earlier->has_failed;
                return finish(query, packet, size);
        }

        if (query->progress.rcode != DNS_SERVFAIL)
                query->progress.rcode = rcode;
        link_fail(link);
}

static void read_datagram(Link *link, int fd) {
        uint8_t packet[DATAGRAM_MAX_BYTES];
        const ssize_t n = recv(fd, packet, sizeof(packet), MSG_TRUNC);
        const int error = n < 0 ? errno : 0;
        const size_t size = MIN((size_t) n, sizeof(packet));

        if (error == EAGAIN)
                return;
        family_memory_note(link->query->client->families, &link->address, error);
        if (n < 0)
                link_fail(link);
        else if (n > 0 && dns_reply_is_for(packet, size, link->query->packet, link->query->size))
                link_take(link, packet, size, /* is_cut_off= */ size < (size_t) n);
}

static void read_stream(Link *link, int fd) {
        g_autoptr(GByteArray) stream = g_byte_array_ref(link->stream); /* outlives the link */
        uint8_t bytes[DATAGRAM_MAX_BYTES];
        const ssize_t n = recv(fd, bytes, sizeof(bytes), 0);
        size_t size;

        if (n < 0 && errno == EAGAIN)
                return;
        if (n <= 0)
                return link_fail(link);
        g_byte_array_append(stream, bytes, (unsigned) n);
        if (stream->len < NS_INT16SZ)
                return;
        size = (size_t) stream->data[0] << 8 | stream->data[1];
        if (stream->len < NS_INT16SZ + size)
                return;
        if (!dns_reply_is_for(stream->data + NS_INT16SZ, size, link->query->packet, link->query->size))
                return link_fail(link);
        link_take(link, stream->data + NS_INT16SZ, size, /* is_cut_off= */ false);
}

/* Reads once, so that no server can hold the loop. */
static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Link *link = userdata;

        if (!link->stream)
                read_datagram(link, fd);
        else if (!(events & EPOLLOUT))
                read_stream(link, fd);
        else if (link_write(link) < 0 || sd_event_source_set_io_events(source, EPOLLIN) < 0)
                link_fail(link);
        return 0;
}

/* ---- lifecycle ---- */

int dns_query_start(const DnsClient *client, const char *name, unsigned type, DnsQueryFlags flags,
                dns_query_done_t done, void *userdata, DnsQuery **ret) {
        _cleanup_(dns_query_freep) DnsQuery *query = g_new0(DnsQuery, 1);
        uint16_t id;
        int r;

        *query = (DnsQuery){ .client = client, .flags = flags, .done = done, .userdata = userdata };
        if (gnutls_rnd(GNUTLS_RND_NONCE, &id, sizeof(id)) < 0) /* RFC 5452 section 9.2 */
                return -EIO;
        r = dns_query_build(name, type, id, query->packet);
        if (r < 0)
                return r;
        query->size = (size_t) r;
        r = sd_event_add_time(client->event, &query->timer, CLOCK_BOOTTIME, UINT64_MAX, USEC_PER_MSEC,
                        on_timer, query);
        if (r < 0)
                return r;

        take_servers(query);
        ask_next(query);
        *ret = TAKE_PTR(query);
        return 0;
}

DnsQuery *dns_query_free(DnsQuery *query) {
        if (!query)
                return NULL;

        close_links(query);
        (void) sd_event_source_disable_unref(query->timer);
        g_free(query);
        return NULL;
}

const DnsProgress *dns_query_progress(const DnsQuery *query) {
        return &query->progress;
}
