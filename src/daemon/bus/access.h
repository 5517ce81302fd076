/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Authorizes calls without blocking. Root and the daemon's user may do everything. For other users on the
 * system bus, polkit decides. Without polkit they are denied. So are all clients of the unprivileged
 * socket. Denials are logged. */

#include "bus/connection.h"

/* In place of a polkit action. Only root, the daemon's user and the web server's user have it, also on the
 * unprivileged socket. No rule of polkit can grant it. */
#define ACCESS_WEB_SERVER "web server"

/* Call this first in a handler, before reading the arguments. action is the polkit action, or NULL if none
 * is needed. member is passed to polkit and the journal. Both must be static.
 *
 * > 0: The caller is authorized.
 * 0: Return 1. If the caller is authorized, handler is called with the same message, now or later.
 * < 0: The call is rejected, and reterr is set.
 *
 * Errors of handler are logged. It may check a further action, with another handler. */
int access_check(Connection *connection, sd_bus_message *message, const char *member, const char *action,
                sd_bus_message_handler_t handler, sd_bus_error *reterr);

/* Like access_check(), for a call that every user may make. It only finds Connection.uid. */
int access_identify(Connection *connection, sd_bus_message *message, const char *member,
                sd_bus_message_handler_t handler, sd_bus_error *reterr);
/* Change.cause for the caller that was authorized or identified last. The caller frees it. */
char *access_cause(const Connection *connection);

typedef struct AccessRequest AccessRequest;
AccessRequest *access_request_free(AccessRequest *question);
