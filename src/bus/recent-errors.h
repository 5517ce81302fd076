/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A D-Bus error has only a name and a text: GDBus, for one, discards the text of an error that has further
 * arguments. So the daemon keeps the parts of its last errors, and a client asks for them by the text. The
 * parts say nothing that the text does not, so any user may ask. */

#include "bus/request.h"
#include "model/error-parts.h"

/* text: the message of the error, as it is sent. Both are copied. */
void recent_errors_add(Bus *bus, const char *text, const ErrorParts *parts);
void recent_errors_clear(Bus *bus);

/* These set the error Invalid, and keep its parts. */
int bus_error_of_field(Bus *bus, sd_bus_error *reterr, const char *field, const char *fact);
/* text: what the codec said about the JSON */
int bus_error_undecodable(
                Bus *bus, sd_bus_error *reterr, const char *text, const ObjectType *type, const char *json);

request_handler_t explain_error;
