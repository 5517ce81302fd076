/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Who may do what. A client of the private socket may do everything. On a shared bus the caller is looked up
 * without waiting: root and the daemon's own user are let through; polkit is asked about others (on the
 * system bus, with the caller's interactive flag), and without polkit they may not. Refusals are entries of
 * the journal. */

#include "bus/connection.h"

/* To be asked first in a gated handler, before its arguments are read. action: polkit's, NULL if everyone
 * may; member: what the caller wants, for polkit's rules and the journal. Both must be static. > 0: go on;
 * 0: asked, the handler is called again with the same message if the answer is yes (or was already), so
 * return 1 now; negative: refused, reterr is set. Whatever fails in the handler that was called again is an
 * entry of the journal. It may ask for another action, with another handler. */
int access_check(Connection *connection, sd_bus_message *message, const char *member, const char *action,
                sd_bus_message_handler_t handler, sd_bus_error *reterr);

typedef struct AccessRequest AccessRequest;
AccessRequest *access_request_free(AccessRequest *question);
