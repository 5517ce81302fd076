/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Watches sockets that live for one probe or one request, with an epoll of its own inside sd-event.
 *
 * sd-event polls again for each event that it dispatches, and needs two or three calls of epoll_ctl() for
 * each owner of a socket. Here one poll serves many sockets, and a socket stays registered when it passes to
 * its next owner. Closing the socket unregisters it, so it must have no duplicate. */

#include <stdint.h>
#include <sys/epoll.h>
#include <systemd/sd-event.h>

#include "base/cleanup.h"

typedef struct Poller Poller;

/* May call all functions below but poller_free(). */
typedef void (*poller_ready_t)(void *userdata, int fd, uint32_t events);

int poller_new(sd_event *event, Poller **ret);
Poller *poller_free(Poller *poller);
DEFINE_CLEANUP(Poller, poller_free);

/* For a socket that has never been watched. events: of epoll_ctl(2). */
int poller_add(Poller *poller, int fd, uint32_t events, poller_ready_t ready, void *userdata);
/* For any socket. It is cheapest if the socket has been watched. */
int poller_change(Poller *poller, int fd, uint32_t events, poller_ready_t ready, void *userdata);
/* No call-back follows. A negative fd is ignored. */
void poller_forget(Poller *poller, int fd);
