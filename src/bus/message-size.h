/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Estimates the memory that a message occupies. sd-bus does not expose the size, so this walks the
 * arguments. MESSAGE_PARTS_MAX bounds the time. */

#include <systemd/sd-bus.h>

/* Stores the size in bytes, and rewinds the message. -E2BIG: too many parts. */
int message_measure(sd_bus_message *message, size_t *ret);
