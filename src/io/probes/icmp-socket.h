/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One ICMP socket per address family, shared by all targets. Uses a datagram socket if
 * net.ipv4.ping_group_range allows it, otherwise a raw socket. The requests of one loop iteration are
 * batched with sendmmsg(2). */

#include "model/reason.h"
#include "net/network.h"

#include <systemd/sd-event.h>

#include "base/cleanup.h"
#include "base/usec.h"

typedef struct IcmpSockets IcmpSockets;
typedef struct Echo Echo; /* one target that is being asked */

IcmpSockets *icmp_sockets_new(const Network *network); /* borrowed */
IcmpSockets *icmp_sockets_free(IcmpSockets *sockets);  /* after all its echoes */
DEFINE_CLEANUP(IcmpSockets, icmp_sockets_free);

typedef enum EchoResult {
        ECHO_ANSWERED,
        ECHO_FAILED, /* an ICMP error from the path */
        ECHO_UNABLE  /* this node could not send */
} EchoResult;

/* round_trip_usec: of an answer; detail: "" for an answer. At most one call for each request. The
 * function may free the echo. */
typedef void (*echo_done_t)(void *userdata, EchoResult result, usec_t round_trip_usec, ReasonKind kind,
                const char *detail);

/* -EACCES, -EPERM: not allowed to; other -errno: no socket of that family. Sends nothing yet. */
int echo_new(IcmpSockets *sockets, const Address *to, echo_done_t done, void *userdata, Echo **ret);
/* Queues a request. -EBUSY: no free sequence number. -E2BIG: ECHO_LOSS_PACKETS were already sent. */
int echo_send(Echo *echo);
Echo *echo_free(Echo *echo); /* no call-back follows; returns NULL */
DEFINE_CLEANUP(Echo, echo_free);
