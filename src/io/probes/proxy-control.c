/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/proxy-control.h"

#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>

/* RFC 9110 section 9.3.7. An error is an answer, too. */
#define HTTP_REQUEST                                                                                        \
        "OPTIONS * HTTP/1.1\r\nHost: proxy.invalid\r\nMax-Forwards: 0\r\nConnection: close\r\n\r\n"
#define SOCKS_REQUEST "\5\2\0\2" /* RFC 1928 section 3 */

struct ProxyControl {
        Network *network;
        const Proxy *proxy;
        usec_t deadline_usec;
        sd_event_source *timer;
        Dial *dial;
        int fd;
        sd_event_source *io;
        bool is_answered;
};

static int on_readable(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        ProxyControl *control = userdata;

        control->is_answered = true;
        control->io = sd_event_source_disable_unref(control->io);
        control->fd = close_fd(control->fd);
        return 0;
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        ProxyControl *control = userdata;
        const bool is_socks = control->proxy->is_socks;
        const size_t size = (is_socks ? sizeof(SOCKS_REQUEST) : sizeof(HTTP_REQUEST)) - 1;

        control->dial = NULL;
        if (outcome->result != DIAL_CONNECTED)
                return;
        control->fd = TAKE_FD(*outcome->fd);
        if (send(control->fd, is_socks ? SOCKS_REQUEST : HTTP_REQUEST, size, MSG_NOSIGNAL) > 0)
                (void) sd_event_add_io(control->network->event, &control->io, control->fd, EPOLLIN,
                                on_readable, control);
}

static int on_time(sd_event_source *source, uint64_t usec, void *userdata) {
        ProxyControl *control = userdata;

        control->dial = dial_start(&control->network->dial, control->proxy->host, control->proxy->port,
                        control->deadline_usec, /* patience_usec= */ 0, on_dialled, control);
        return 0;
}

ProxyControl *proxy_control_new(
                Network *network, const Proxy *proxy, usec_t begin_usec, usec_t deadline_usec) {
        ProxyControl *control = g_new(ProxyControl, 1);

        *control = (ProxyControl){
                .network = network, .proxy = proxy, .deadline_usec = deadline_usec, .fd = -EBADF
        };
        /* Without the timer nothing is answered, and the probe abstains. */
        (void) sd_event_add_time(network->event, &control->timer, CLOCK_BOOTTIME, begin_usec,
                        10 * USEC_PER_MSEC, on_time, control);
        return control;
}

ProxyControl *proxy_control_free(ProxyControl *control) {
        if (!control)
                return NULL;
        (void) sd_event_source_disable_unref(control->timer);
        (void) dial_cancel(control->dial);
        (void) sd_event_source_disable_unref(control->io);
        (void) close_fd(control->fd);
        g_free(control);
        return NULL;
}

bool proxy_control_is_answered(const ProxyControl *control) {
        return control->is_answered;
}
