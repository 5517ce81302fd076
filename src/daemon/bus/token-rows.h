/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a token reads of a check or a window, as one JSON object. The rows of the bus would not do: they have
 * headers, the queries of URLs and the names of alerts, and they fill in defaults. */

#include "bus/connection.h"
#include "model/wait.h"

typedef void token_row_t(GString *json, Bus *bus, const ApiToken *token, const void *object);

token_row_t token_append_status; /* of a Check that the token sees */
token_row_t token_append_check;  /* of a Check that it owns */
token_row_t token_append_window; /* of a Maintenance that it owns */

void token_append_not_up(GString *json, const NotUp *row);
