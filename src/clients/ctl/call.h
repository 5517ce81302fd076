/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Daemon calls for verbs. Each function connects if necessary, prints any error, and returns the matching
 * exit status. */

#include "ctl/context.h"
#include "ctl/options.h"

#define LOOKUP_TIMEOUT_USEC (1 * USEC_PER_SEC) /* for the names that a shell completes */

/* The "where" of the result is borrowed from the context. */
ClientOptions client_options(const Context *context);
ExitStatus daemon_connect(Context *context);

/* Like client_call(), but ret is required. With --json, prints the results of the verb's own method. */
ExitStatus daemon_call(Context *context, const char *method, const char *json, Answer **ret);
/* Like daemon_call(), but returns org.quptime1.Error.* in *reterr instead of printing it. */
ExitStatus daemon_try(
                Context *context, const char *method, const char *json, Answer **ret, ClientError *reterr);
void daemon_print_results(const Context *context, const char *method, const Answer *answer); /* as JSON */
ExitStatus daemon_node(Context *context, NodeInfo **ret); /* fails if the node is not initialized */
/* The cluster's time. Without a connection or an answer it is this host's, and nothing is printed. */
usec_t daemon_time(const Context *context);
/* method: as for client_read() */
ExitStatus daemon_list(Context *context, const char *method, GPtrArray **ret);
/* The same, but it prints no error. NULL: no answer. */
GPtrArray *daemon_list_quietly(Context *context, const char *method);
/* See client_find_checks(). */
ExitStatus daemon_find_checks(Context *context, const char *text, GPtrArray **ret);
/* tags and page: as for client_read_checks() */
ExitStatus daemon_list_checks(Context *context, char *const *tags, client_page_t page, void *userdata);

ExitStatus error_status(const ClientError *error);
ExitStatus error_print(ClientError *error); /* consumed */

/* These append members to an open JSON object. Values are strings or lists of strings, because only the
 * daemon knows the types. */
void append_name(GString *json, const char *name);
void append_field(GString *json, const char *name, const char *text);
void append_list(GString *json, const char *name, char *const *list);
void append_fields(GString *json, const Flag *flags, const Arguments *arguments); /* those that were given */
