/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/nss.h"

#include <errno.h>
#include <glib.h>
#include <netdb.h>
#include <pthread.h>
#include <string.h>
#include <sys/epoll.h>

#include "base/cleanup.h"
#include "net/clock.h"
#include "net/dns-name.h"
#include "net/nss-modules.h"

#define THREADS_FOR_FOUND 64 /* many, since a power cut makes many devices vanish at once */
#define THREADS_FOR_OTHERS 4
#define STACK_BYTES ((size_t) 1 << 20)
#define NAMES_KEPT 32768

typedef struct Lane {
        GQueue waiting;  /* of Name; first the one that was asked longest ago */
        unsigned n_free; /* threads */
} Lane;

struct Nss {
        sd_event *event;
        GHashTable *names; /* by family and host */
        Lane found, others;
};

/* With lookups and without a call, it waits in its lane. */
typedef struct Name {
        Nss *nss;
        Lane *lane;
        char *host;
        int family;
        GQueue lookups;
        sd_event_source *call;
        usec_t called_usec;
} Name;

struct NssLookup {
        Name *name;
        usec_t began_usec;
        nss_done_t done;
        void *userdata;
};

/* ---- a thread, which shares no memory with the loop ---- */

typedef struct Call {
        char *host;
        int family;
        int fd; /* for the NssAnswer */
} Call;

static void call_free(Call *call) {
        (void) close_fd(call->fd);
        g_free(call->host);
        g_free(call);
}

static bool file_matches(const char *path, const char *pattern) {
        g_autofree char *text = NULL;

        return g_file_get_contents(path, &text, NULL, NULL) &&
               g_regex_match_simple(pattern, text, G_REGEX_MULTILINE | G_REGEX_RAW, 0);
}

/* Avahi needs its module. systemd-resolved opens port 5353 only if its mDNS is on. */
static bool host_has_mdns(void) {
        if (access("/run/avahi-daemon/socket", F_OK) >= 0)
                return file_matches(NSSWITCH_CONF, "^hosts:[^#\n]*mdns");
        return access("/run/systemd/resolve", F_OK) >= 0 && file_matches("/proc/self/net/udp", ":14E9 ");
}

static void *call_run(void *userdata) {
        Call *call = userdata;
        const struct addrinfo hints = { .ai_family = call->family, .ai_socktype = SOCK_STREAM };
        struct addrinfo *list;
        NssAnswer answer = {};

        if (getaddrinfo(call->host, NULL, &hints, &list) == 0) {
                for (const struct addrinfo *p = list; p && answer.n_addresses < ADDRESSES_MAX;
                                p = p->ai_next) {
                        Address *address = &answer.addresses[answer.n_addresses++];

                        address->length = MIN(p->ai_addrlen, (socklen_t) sizeof address->in6);
                        memcpy(&address->in6, p->ai_addr, address->length);
                }
                freeaddrinfo(list);
        } else {
                g_autofree char *problem = nss_modules_problem(NSSWITCH_CONF, "hosts");

                answer.lacks_module = problem != NULL;
                answer.lacks_mdns = dns_name_is_of_mdns(call->host) && !host_has_mdns();
        }
        (void) send(call->fd, &answer, sizeof answer, MSG_NOSIGNAL);
        call_free(call);
        return NULL;
}

/* Returns the socket on which the answer arrives, or -errno. */
static int call_start(const Name *name) {
        pthread_attr_t attributes;
        pthread_t thread;
        int fds[2], error;
        Call *call;

        if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, fds) < 0)
                return -errno;
        call = g_new(Call, 1);
        *call = (Call){ .host = g_strdup(name->host), .family = name->family, .fd = fds[1] };
        (void) pthread_attr_init(&attributes);
        (void) pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
        (void) pthread_attr_setstacksize(&attributes, STACK_BYTES);
        error = pthread_create(&thread, &attributes, call_run, call);
        (void) pthread_attr_destroy(&attributes);
        if (error == 0)
                return fds[0];
        call_free(call);
        (void) close_fd(fds[0]);
        return -error;
}

/* ---- the lanes ---- */

static int on_answer(sd_event_source *source, int fd, uint32_t events, void *userdata);

/* If the host has no thread or descriptor left, the names wait on. */
static void lane_advance(Lane *lane) {
        while (lane->n_free > 0 && lane->waiting.head) {
                Name *name = lane->waiting.head->data;
                _cleanup_(closep) int fd = call_start(name);

                if (fd < 0 || sd_event_add_io(name->nss->event, &name->call, fd, EPOLLIN, on_answer, name) <
                                                0)
                        return;
                (void) sd_event_source_set_io_fd_own(name->call, true);
                (void) TAKE_FD(fd);
                (void) g_queue_pop_head(&lane->waiting);
                name->called_usec = now_boottime();
                lane->n_free--;
        }
}

static int on_answer(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Name *name = userdata;
        Lane *lane = name->lane;
        NssAnswer answer = {};

        (void) recv(fd, &answer, sizeof answer, 0);
        while (name->lookups.head) {
                const NssLookup *lookup = name->lookups.head->data;

                lookup->done(lookup->userdata, &answer);
        }
        name->call = sd_event_source_disable_unref(name->call);
        name->lane = answer.n_addresses > 0 ? &name->nss->found : &name->nss->others;
        lane->n_free++;
        lane_advance(lane);
        return 0;
}

static int compare_turns(const void *waiting, const void *added, void *userdata) {
        return ((const Name *) waiting)->called_usec <= ((const Name *) added)->called_usec ? -1 : 1;
}

/* ---- lifecycle ---- */

static gboolean name_is_idle(void *key, void *item, void *userdata) {
        const Name *name = item;

        return !name->call && !name->lookups.head;
}

static void name_free_item(void *item) {
        Name *name = item;

        (void) sd_event_source_disable_unref(name->call);
        g_free(name->host);
        g_free(name);
}

static Name *name_get(Nss *nss, const char *host, int family) {
        g_autofree char *key = g_strdup_printf("%d %s", family, host);
        Name *name = g_hash_table_lookup(nss->names, key);

        if (name)
                return name;
        if (g_hash_table_size(nss->names) >= NAMES_KEPT)
                (void) g_hash_table_foreach_remove(nss->names, name_is_idle, NULL);
        name = g_new(Name, 1);
        *name = (Name){ .nss = nss, .lane = &nss->others, .host = g_strdup(host), .family = family };
        (void) g_hash_table_insert(nss->names, TAKE_PTR(key), name);
        return name;
}

Nss *nss_new(sd_event *event) {
        Nss *nss = g_new(Nss, 1);

        *nss = (Nss){
                .event = event, .found.n_free = THREADS_FOR_FOUND, .others.n_free = THREADS_FOR_OTHERS
        };
        nss->names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, name_free_item);
        return nss;
}

Nss *nss_free(Nss *nss) {
        if (nss)
                g_hash_table_unref(nss->names);
        g_free(nss);
        return NULL;
}

NssLookup *nss_lookup_new(Nss *nss, const char *host, int family, nss_done_t done, void *userdata) {
        NssLookup *lookup = g_new(NssLookup, 1);
        Name *name = name_get(nss, host, family);

        *lookup = (NssLookup){
                .name = name, .began_usec = now_boottime(), .done = done, .userdata = userdata
        };
        if (name_is_idle(NULL, name, NULL))
                g_queue_insert_sorted(&name->lane->waiting, name, compare_turns, NULL);
        g_queue_push_tail(&name->lookups, lookup);
        lane_advance(name->lane);
        return lookup;
}

NssLookup *nss_lookup_free(NssLookup *lookup) {
        if (!lookup)
                return NULL;
        (void) g_queue_remove(&lookup->name->lookups, lookup);
        if (name_is_idle(NULL, lookup->name, NULL))
                (void) g_queue_remove(&lookup->name->lane->waiting, lookup->name);
        g_free(lookup);
        return NULL;
}

bool nss_lookup_is_starved(const NssLookup *lookup) {
        const Name *name = lookup->name;

        return !name->call ||
               usec_sub(name->called_usec, lookup->began_usec) > now_boottime() - name->called_usec;
}
