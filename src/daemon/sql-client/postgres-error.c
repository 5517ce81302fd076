/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/postgres-error.h"

#include <string.h>

#define AFTER_SEVERITY ":  "

/* The first row that matches counts. The SQLSTATE decides between up and down, because a server may speak
 * any language, and its words only refine the cause. Poolers are the exception: they have one SQLSTATE for
 * all errors, and speak only English. */
static const struct {
        const char *state; /* its beginning */
        const char *words; /* a part of them */
        LoginResult result;
} rules[] = {
        /* The name of the server's function, which follows the words, is the same in each language. */
        { "53300", "InitializeSessionUserId", LOGIN_ACCOUNT_LIMIT },
        { "53300", "for role \"", LOGIN_ACCOUNT_LIMIT }, /* PgBouncer omits the function */
        { "53300", "", LOGIN_FULL },
        { "53100", "", LOGIN_DISK_FULL },
        { "53", "", LOGIN_NO_RESOURCES },
        { "57P01", "", LOGIN_SHUTTING_DOWN },
        { "57P03", "shutting down", LOGIN_SHUTTING_DOWN },
        { "57P03", "starting up", LOGIN_STARTING },
        { "57P03", "recovery", LOGIN_STARTING },
        { "57", "", LOGIN_NOT_READY },
        { "55", "", LOGIN_NOT_READY },
        { "28P01", "", LOGIN_WRONG_PASSWORD },
        { "28", "pg_hba.conf", LOGIN_HOST_DENIED },
        { "28", "", LOGIN_REFUSED },
        { "3D", "", LOGIN_UNKNOWN_DATABASE },
        { "42", "", LOGIN_DATABASE_DENIED },

        /* PgBouncer. After "server login has been failing", it may quote its server, so the causes come
         * before that row. PostgreSQL's refusals name the account, unlike its failures. */
        { "08P01", "authentication failed", LOGIN_WRONG_PASSWORD },
        { "08P01", "too many connections for role", LOGIN_ACCOUNT_LIMIT },
        { "08P01", "max_user_client_connections", LOGIN_ACCOUNT_LIMIT },
        { "08P01", "pg_hba.conf", LOGIN_HOST_DENIED },
        { "08P01", "user \"", LOGIN_REFUSED },
        { "08P01", "role \"", LOGIN_REFUSED },
        { "08P01", "permission denied for", LOGIN_DATABASE_DENIED },
        { "08P01", "no such database", LOGIN_UNKNOWN_DATABASE },
        { "08P01", "\" does not exist", LOGIN_UNKNOWN_DATABASE },
        { "08P01", "no more connections allowed", LOGIN_FULL },
        { "08P01", "max_db_client_connections", LOGIN_FULL },
        { "08P01", "too many c", LOGIN_FULL }, /* clients or connections */
        { "08P01", "connection slots", LOGIN_FULL },
        { "08P01", " memory", LOGIN_NO_RESOURCES },
        { "08P01", "resources exhaustion", LOGIN_NO_RESOURCES },
        { "08P01", "cannot connect to server", LOGIN_POOLER_CUT_OFF },
        { "08P01", "server login has been failing", LOGIN_POOLER_CUT_OFF },
        { "08P01", "server down", LOGIN_POOLER_CUT_OFF },
        { "08P01", "server conn crashed", LOGIN_POOLER_CUT_OFF },
        { "08P01", "query_wait_timeout", LOGIN_POOLER_CUT_OFF },
        { "08P01", "shutting down", LOGIN_SHUTTING_DOWN },
        { "08P01", "is disabled", LOGIN_NOT_READY },
        { "08P01", "does not allow connections", LOGIN_NOT_READY },

        /* Supavisor reports refusals and a dead server alike as internal errors. The first rows are about
         * its own connection, and may quote a refusal of its own account. That locks out all its clients. */
        { "XX", "(ECIRCUITBREAKER)", LOGIN_PAUSED },
        { "XX", "Circuit breaker open", LOGIN_PAUSED }, /* before its errors had codes */
        { "XX", "auth_query connection failed", LOGIN_POOLER_CUT_OFF },
        { "XX", "connection to database not available", LOGIN_POOLER_CUT_OFF },
        { "XX", "(ECHECKOUTTIMEOUT)", LOGIN_POOLER_CUT_OFF },
        { "XX", "authentication query failed", LOGIN_SERVER_ERROR },
        { "XX", "(EMAXCONN", LOGIN_FULL }, /* or EMAXCONNSESSION */
        { "XX", "Max client connections reached", LOGIN_FULL },
        { "XX", "MaxClientsInSessionMode", LOGIN_FULL },
        { "XX", "(EMAXPOOLSREACHED)", LOGIN_FULL },
        { "XX", "no tenant identifier", LOGIN_PROJECT_MISSING },
        { "XX", "tenant/user", LOGIN_UNKNOWN_PROJECT },
        { "XX", "Tenant or user not found", LOGIN_UNKNOWN_PROJECT },
        { "XX", "user not found", LOGIN_UNKNOWN_USER },
        { "XX", "invalid secret format", LOGIN_ACCOUNT_UNUSABLE }, /* an expired account has no secret */
        { "XX", "MD5 secrets are not supported", LOGIN_UNUSABLE_SECRET },
        { "XX", "failed to parse SCRAM secret", LOGIN_UNUSABLE_SECRET },
        { "XX", "Invalid format for user", LOGIN_INVALID_NAME },
        { "XX", "(EMULTIPLEUSERS)", LOGIN_REFUSED },
        { "XX", "SSL connection is required", LOGIN_REFUSED },
        { "XX", "allow_list", LOGIN_HOST_DENIED },

        /* So does Pgpool-II. Only a text that cannot mean an outage has a row. */
        { "XX", "authentication failed", LOGIN_WRONG_PASSWORD },
        { "XX", "failed to authenticate", LOGIN_WRONG_PASSWORD },

        { "", "No space left on device", LOGIN_DISK_FULL },
        { "XX", "could not write init file", LOGIN_DISK_FULL }, /* which has no translation and no cause */
        { "080", "", LOGIN_POOLER_CUT_OFF },
        { "58", "", LOGIN_SERVER_ERROR },
        { "XX", "", LOGIN_SERVER_ERROR },
};

void postgres_error_prepare(PGconn *connection) {
        (void) PQsetErrorVerbosity(connection, PQERRORS_VERBOSE);
}

/* connection to server at "db" (0.0.0.0), port 5432 failed: FATAL:  53300: sorry, too many clients already
 * LOCATION:  InitProcess, proc.c:359 */
bool postgres_error_parse(const char *message, PostgresError *ret) {
        const char *state = strstr(message, AFTER_SEVERITY);

        if (!state)
                return false;
        state += strlen(AFTER_SEVERITY);
        if (strspn(state, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") != LOGIN_CODE_BYTES ||
                        strncmp(state + LOGIN_CODE_BYTES, ": ", 2) != 0)
                return false;

        *ret = (PostgresError){ .words = state + LOGIN_CODE_BYTES + 2 };
        memcpy(ret->state, state, LOGIN_CODE_BYTES);
        return true;
}

LoginResult postgres_error_judge(const PostgresError *error, LoginResult otherwise) {
        for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
                if (strncmp(error->state, rules[i].state, strlen(rules[i].state)) == 0 &&
                                strstr(error->words, rules[i].words))
                        return rules[i].result;
        return otherwise;
}

/* The program sets no locale, so libpq speaks English. */
bool postgres_error_is_of_method(const char *message) {
        return strstr(message, "not supported") || strstr(message, "are supported") ||
               strstr(message, "GSSAPI");
}
