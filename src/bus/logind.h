/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports a shutdown of the host to the manager, with a delay inhibitor: see org.freedesktop.login1(5).
 * Without logind it does nothing. */

#include <systemd/sd-bus.h>

#include "manager/manager.h"

typedef struct Logind Logind;

Logind *logind_new(sd_bus *system_bus, Manager *manager);
Logind *logind_free(Logind *logind);
