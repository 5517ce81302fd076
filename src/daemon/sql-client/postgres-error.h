/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What an error of PostgreSQL or of a pooler means.
 *
 * A workaround. libpq has the fields of an error only after the login, and PQping() calls a full server
 * healthy. So the SQLSTATE is taken from the verbose form of the message. test_postgres_causes in
 * test_login.py fails if that form changes. */

#include <libpq-fe.h>
#include <stdbool.h>

#include "probes/login-protocol.h"

typedef struct PostgresError {
        char state[LOGIN_CODE_BYTES + 1];
        const char *words; /* borrowed from the message, up to its end */
} PostgresError;

void postgres_error_prepare(PGconn *connection); /* before the first PQconnectPoll() */
/* message: of PQerrorMessage(). False if it has no error of the server. */
bool postgres_error_parse(const char *message, PostgresError *ret);
LoginResult postgres_error_judge(const PostgresError *error, LoginResult otherwise);
/* Whether libpq has given up because of the login method that the server demands. */
bool postgres_error_is_of_method(const char *message);
