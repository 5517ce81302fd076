/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Estimates the size of a message, which sd-bus does not expose. */

#include <systemd/sd-bus.h>

#include "model/field.h"

/* The bytes of a field as an entry of an a{sv}: never too few, and hardly too many. */
size_t message_entry_size(const Field *field, const void *object);

/* The memory that a received message occupies. Rewinds the message. -E2BIG: it has more values. */
int message_measure(sd_bus_message *message, unsigned parts_max, size_t *ret);
