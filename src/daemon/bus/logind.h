/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports a shutdown of the host to the manager, with a delay inhibitor: see org.freedesktop.login1(5).
 * It retries until it has the inhibitor. Without logind it logs nothing. */

#include <systemd/sd-bus.h>

#include "manager/manager.h"

typedef struct Logind Logind;

Logind *logind_new(sd_bus *system_bus, Manager *manager);
Logind *logind_free(Logind *logind);

/* Asks for the inhibitor if that is due. Call it when the node may have been initialized. */
void logind_update(Logind *logind);
