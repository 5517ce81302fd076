/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Answers GetManagedObjects() as a long reply. sd-bus would build it in one turn of the loop. */

#include "bus/connection.h"

/* For the connection's filter. Returns 1 if the message is such a call, which is answered later. */
int listing_take(Connection *connection, sd_bus_message *message, sd_bus_error *reterr);
