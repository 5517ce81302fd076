/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Serves the manager as org.quptime1, on the private socket and on the system or session bus. A missing bus
 * never stops the daemon, which reconnects with increasing delays. */

#include <systemd/sd-event.h>

#include "manager/manager.h"

typedef struct Bus Bus;

typedef enum BusKind {
        BUS_NONE, /* only the private socket */
        BUS_SYSTEM,
        BUS_SESSION
} BusKind;

typedef struct BusOptions {
        int control_fd;                /* the private socket from systemd, consumed; or -1 */
        const char *socket_path;       /* used without control_fd; may be NULL */
        const char *unprivileged_path; /* of a second socket; may be NULL or empty */
        BusKind kind;
        usec_t retry_usec; /* first pause before the bus is tried again; 0: one second */
        /* for a silent bus; 0: five seconds */
        usec_t start_timeout_usec;
        void (*ready)(void *userdata); /* called once, from the loop: the moment for READY=1; may be NULL */
        void *userdata;
} BusOptions;

/* lifecycle; the bus becomes the manager's observer */

/* -EADDRINUSE: another daemon is listening on the socket. The manager and the loop must outlive the bus. */
int bus_new(sd_event *event, Manager *manager, const BusOptions *options, Bus **ret, char **reterr_text);
Bus *bus_free(Bus *bus);
DEFINE_CLEANUP(Bus, bus_free);
