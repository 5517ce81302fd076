/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/poller.h"

#include <errno.h>
#include <glib.h>

#include "net/clock.h"

#define BATCH 64
#define TURN_USEC (1 * USEC_PER_MSEC) /* then the rest of a batch waits for other sources */

typedef struct Watch {
        poller_ready_t ready; /* NULL: none */
        void *userdata;
        uint32_t serial; /* tells this watch from earlier ones of the descriptor, which a batch may name */
} Watch;

struct Poller {
        int fd;
        sd_event_source *io;
        sd_event_source *rest; /* of the batch */
        GArray *watches;       /* of Watch, by descriptor */
        struct epoll_event batch[BATCH];
        int n_polled;
        int n_served;
};

static Watch *watch_of(Poller *poller, int fd) {
        if ((unsigned) fd >= poller->watches->len)
                (void) g_array_set_size(poller->watches, (unsigned) fd + 1);
        return &g_array_index(poller->watches, Watch, fd);
}

static void serve(Poller *poller, const struct epoll_event *event) {
        const int fd = (int) (event->data.u64 & UINT32_MAX);
        const Watch *watch = watch_of(poller, fd);

        if (!watch->ready) /* forgotten, but possibly still open */
                (void) epoll_ctl(poller->fd, EPOLL_CTL_DEL, fd, NULL);
        else if (watch->serial == event->data.u64 >> 32)
                watch->ready(watch->userdata, fd, event->events);
}

static int on_rest(sd_event_source *source, void *userdata) {
        Poller *poller = userdata;
        const usec_t end = now_boottime() + TURN_USEC;

        while (poller->n_served < poller->n_polled) {
                serve(poller, poller->batch + poller->n_served++);
                if (now_boottime() >= end)
                        return sd_event_source_set_enabled(poller->rest, SD_EVENT_ONESHOT);
        }
        return 0;
}

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Poller *poller = userdata;

        if (poller->n_served >= poller->n_polled) {
                poller->n_served = 0;
                poller->n_polled = epoll_wait(fd, poller->batch, BATCH, /* timeout= */ 0);
        }
        return on_rest(poller->rest, poller);
}

int poller_new(sd_event *event, Poller **ret) {
        _cleanup_(poller_freep) Poller *poller = g_new0(Poller, 1);
        int r;

        poller->watches = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ TRUE, sizeof(Watch));
        poller->fd = epoll_create1(EPOLL_CLOEXEC);
        if (poller->fd < 0)
                return -errno;

        r = sd_event_add_io(event, &poller->io, poller->fd, EPOLLIN, on_ready, poller);
        if (r >= 0)
                r = sd_event_add_defer(event, &poller->rest, on_rest, poller);
        if (r >= 0)
                r = sd_event_source_set_enabled(poller->rest, SD_EVENT_OFF);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(poller);
        return 0;
}

Poller *poller_free(Poller *poller) {
        if (!poller)
                return NULL;

        (void) sd_event_source_disable_unref(poller->io);
        (void) sd_event_source_disable_unref(poller->rest);
        (void) close_fd(poller->fd);
        g_array_unref(poller->watches);
        g_free(poller);
        return NULL;
}

static int control(Poller *poller, int operation, int fd, uint32_t events, poller_ready_t ready,
                void *userdata) {
        Watch *watch = watch_of(poller, fd);
        const Watch next = { ready, userdata, watch->serial + 1 };
        struct epoll_event event = { .events = events,
                .data.u64 = (uint64_t) next.serial << 32 | (uint32_t) fd };

        if (epoll_ctl(poller->fd, operation, fd, &event) < 0)
                return -errno;
        *watch = next;
        return 0;
}

int poller_add(Poller *poller, int fd, uint32_t events, poller_ready_t ready, void *userdata) {
        return control(poller, EPOLL_CTL_ADD, fd, events, ready, userdata);
}

int poller_change(Poller *poller, int fd, uint32_t events, poller_ready_t ready, void *userdata) {
        const int r = control(poller, EPOLL_CTL_MOD, fd, events, ready, userdata);

        return r == -ENOENT ? poller_add(poller, fd, events, ready, userdata) : r;
}

void poller_forget(Poller *poller, int fd) {
        if (fd >= 0)
                watch_of(poller, fd)->ready = NULL;
}
