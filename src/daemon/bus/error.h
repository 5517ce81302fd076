/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <systemd/sd-bus.h>

/* Like sd_bus_error_setf(), but repairs invalid UTF-8, which truncating a client's text can cause. A bus
 * daemon disconnects a sender of invalid UTF-8. */
int bus_error_setf(sd_bus_error *reterr, const char *name, const char *format, ...)
                __attribute__((format(printf, 3, 4)));
