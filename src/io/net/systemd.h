/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A connection to the service manager on the system bus: org.freedesktop.systemd1(5). It is opened by the
 * first call, and again after it was lost. */

#include <stdbool.h>
#include <systemd/sd-bus.h>

#include "base/cleanup.h"

typedef struct Systemd Systemd;

typedef struct SystemdCallbacks {
        /* Signals may have been missed: the connection was lost, or systemd has reloaded. */
        void (*outdated)(void *userdata);
        void (*changed)(void *userdata, const char *unit, sd_bus_message *properties); /* at its a{sv} */
} SystemdCallbacks;

Systemd *systemd_new(sd_event *event, const SystemdCallbacks *callbacks, void *userdata); /* borrowed */
Systemd *systemd_free(Systemd *systemd);
DEFINE_CLEANUP(Systemd, systemd_free);

/* error: NULL on success. May make the next call. */
typedef void (*systemd_reply_t)(void *userdata, sd_bus_message *reply, const sd_bus_error *error);

/* Calls a method of the manager or, with a unit, of the unit's properties. "Get" without a unit reads a
 * property of the manager. One call at a time, because the bus limits pending calls. */
int systemd_call(Systemd *systemd, const char *unit, const char *member, systemd_reply_t reply,
                const char *types, ...);
bool systemd_is_busy(const Systemd *systemd);
