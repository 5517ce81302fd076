/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/smtp-slots.h"

#include <assert.h>
#include <glib.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/cleanup.h"
#include "base/limits.h"
#include "net/clock.h"

struct SmtpSlots {
        sd_event *event; /* borrowed */
        GQueue all;      /* in the order of the requests */
        sd_event_source *dispatch;
};

struct SmtpSlot {
        GList link;
        SmtpSlots *slots;
        char *server;
        smtp_slot_ready_t ready; /* NULL: was called */
        void *userdata;
        Reason *problem;
        bool is_taken;
        bool is_for_customer;

        /* after the release */
        int fd;
        sd_event_source *closed;
        sd_event_source *timer;
};

static void dispatch_soon(SmtpSlots *slots) {
        (void) sd_event_source_set_enabled(slots->dispatch, SD_EVENT_ONESHOT);
}

static void smtp_slot_free(SmtpSlot *slot) {
        dispatch_soon(slot->slots);
        g_queue_unlink(&slot->slots->all, &slot->link);
        (void) sd_event_source_disable_unref(slot->closed);
        (void) sd_event_source_disable_unref(slot->timer);
        (void) close_fd(slot->fd);
        g_free(slot->server);
        (void) reason_free(slot->problem);
        g_free(slot);
}

static bool is_same_server(const SmtpSlot *a, const SmtpSlot *b) {
        return g_ascii_strcasecmp(a->server, b->server) == 0;
}

static bool has_room(const SmtpSlot *slot) {
        const unsigned most = slot->is_for_customer ? MAIL_CONNECTIONS_MAX - 1 : MAIL_CONNECTIONS_MAX;
        unsigned n = 0;

        for (const GList *link = slot->slots->all.head; link && n < most; link = link->next) {
                const SmtpSlot *other = link->data;

                n += other->is_taken && is_same_server(slot, other);
        }
        return n < most;
}

/* One slot in each turn, because its call-back may change the queue. */
static int on_dispatch(sd_event_source *source, void *userdata) {
        SmtpSlots *slots = userdata;

        for (const GList *link = slots->all.head; link; link = link->next) {
                SmtpSlot *slot = link->data;
                smtp_slot_ready_t ready = slot->ready;
                _cleanup_(reason_freep) Reason *problem = NULL;

                if (!ready || (!slot->problem && !has_room(slot)))
                        continue;
                problem = TAKE_PTR(slot->problem);
                slot->is_taken = !problem;
                slot->ready = NULL;
                dispatch_soon(slots);
                ready(slot->userdata, problem);
                break;
        }
        return 0;
}

int smtp_slots_new(sd_event *event, SmtpSlots **ret) {
        g_autofree SmtpSlots *slots = g_new0(SmtpSlots, 1);
        int r;

        assert(event);
        assert(ret);

        slots->event = event;
        r = sd_event_add_defer(event, &slots->dispatch, on_dispatch, slots);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(slots);
        return 0;
}

SmtpSlots *smtp_slots_free(SmtpSlots *slots) {
        if (!slots)
                return NULL;

        for (GList *link = slots->all.head, *next; link; link = next) {
                next = link->next;
                smtp_slot_free(link->data);
        }
        (void) sd_event_source_disable_unref(slots->dispatch);
        g_free(slots);
        return NULL;
}

/* ---- one slot ---- */

SmtpSlot *smtp_slot_request(SmtpSlots *slots, const char *server, bool is_for_customer,
                smtp_slot_ready_t ready, void *userdata) {
        SmtpSlot *slot = g_new0(SmtpSlot, 1);

        assert(slots);
        assert(server);
        assert(ready);

        slot->link.data = slot;
        slot->slots = slots;
        slot->server = g_strdup(server);
        slot->is_for_customer = is_for_customer;
        slot->ready = ready;
        slot->userdata = userdata;
        slot->fd = -1;
        g_queue_push_tail_link(&slots->all, &slot->link);
        dispatch_soon(slots);
        return slot;
}

void smtp_slot_dismiss_waiting(SmtpSlot *slot, const Reason *problem) {
        assert(slot);
        assert(problem);

        for (const GList *link = slot->slots->all.head; link; link = link->next) {
                SmtpSlot *other = link->data;

                if (other->ready && !other->problem && is_same_server(slot, other))
                        other->problem = reason_copy(problem);
        }
        dispatch_soon(slot->slots);
}

static int on_closed(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        smtp_slot_free(userdata);
        return 0;
}

static int on_not_closed(sd_event_source *source, uint64_t usec, void *userdata) {
        smtp_slot_free(userdata);
        return 0;
}

static int await_close(SmtpSlot *slot) {
        sd_event *event = slot->slots->event;
        int r;

        (void) shutdown(slot->fd, SHUT_WR);
        r = sd_event_add_io(event, &slot->closed, slot->fd, EPOLLRDHUP, on_closed, slot);
        if (r < 0)
                return r;
        return sd_event_add_time(event, &slot->timer, CLOCK_BOOTTIME, now_boottime() + MAIL_CLOSE_USEC,
                        10 * USEC_PER_MSEC, on_not_closed, slot);
}

SmtpSlot *smtp_slot_release(SmtpSlot *slot, int fd) {
        assert(slot || fd < 0);

        if (!slot)
                return NULL;

        slot->fd = fd;
        if (fd < 0 || await_close(slot) < 0)
                smtp_slot_free(slot);
        return NULL;
}
