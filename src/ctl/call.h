/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Calls of the daemon for verbs. Every function here connects if there is no connection yet, prints what
 * went wrong as one line, and returns the exit status that goes with it. */

#include "ctl/context.h"
#include "ctl/options.h"

#define LOOKUP_TIMEOUT_USEC (1 * USEC_PER_SEC) /* for the names that a shell completes */

/* What the options before the verb say about the connection. where: borrowed from the context. */
ClientOptions client_options(const Context *context);
ExitStatus daemon_connect(Context *context);

/* Like client_call(), but ret is required. With --json, prints the results of the verb's own method. */
ExitStatus daemon_call(Context *context, const char *method, const char *json, Answer **ret);
/* The same, but an error of the daemon's own (org.quptime1.Error.…) is not printed: it is in *reterr. */
ExitStatus daemon_try(
                Context *context, const char *method, const char *json, Answer **ret, ClientError *reterr);
ExitStatus daemon_node(Context *context, NodeInfo **ret); /* fails if the node is not initialized */
/* method: as for client_read() */
ExitStatus daemon_list(Context *context, const char *method, GPtrArray **ret);
/* page: as for client_read_checks() */
ExitStatus daemon_list_checks(Context *context, client_page_t page, void *userdata);

ExitStatus error_status(const ClientError *error);
ExitStatus error_print(ClientError *error); /* consumed */

/* Members of a JSON object, for a text that ends with "{" or a member. All values are texts or lists of
 * them: only the daemon knows types. */
void append_name(GString *json, const char *name);
void append_field(GString *json, const char *name, const char *text);
void append_list(GString *json, const char *name, char *const *list);
void append_fields(GString *json, const Flag *flags, const Arguments *arguments); /* those that were given */
