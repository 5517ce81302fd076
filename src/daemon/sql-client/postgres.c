/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/postgres.h"

#include <libpq-fe.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>

#include "sql-client/given-socket.h"
#include "sql-client/postgres-error.h"

#define CLOSE_WAIT_MSEC 100

typedef struct Attempt {
        PGconn *connection;
        bool must_ask;       /* the daemon has not seen the server yet */
        int first_byte;      /* of the server; 0: none has come */
        ConnStatusType step; /* before the last call of libpq */
} Attempt;

typedef enum Progress { PROGRESS_LOGGED_IN, PROGRESS_FAILED, PROGRESS_WITHHELD } Progress;

static PGconn *start(const Request *request, const char *password, const char *sslmode) {
        const char *const keys[] = { "host", "user", "password", "dbname", "sslmode", "gssencmode",
                "application_name", NULL };
        const char *const values[] = { request->host, request->user, password,
                *request->database ? request->database : "postgres", sslmode, "disable", "quptime", NULL };
        PGconn *connection;

        given_socket_offer();
        connection = PQconnectStartParams(keys, values, /* expand_dbname= */ 0);
        postgres_error_prepare(connection);
        return connection;
}

/* libpq pauses when TLS is settled, before it names the user. If a later version does not pause there, it
 * still does so before it reads the server's request for a password. */
static bool is_time_to_ask(const Attempt *attempt) {
        const ConnStatusType next = PQstatus(attempt->connection);

        return attempt->must_ask &&
               (next == CONNECTION_AWAITING_RESPONSE ||
                               (next == CONNECTION_MADE && attempt->step == CONNECTION_SSL_STARTUP));
}

static bool daemon_trusts(PGconn *connection) {
        return PQsslInUse(connection) ? daemon_trusts_tls(PQsslStruct(connection, "OpenSSL"))
                                      : daemon_trusts_plain();
}

static void wait_for_server(Attempt *attempt, PostgresPollingStatusType need) {
        unsigned char byte;

        (void) poll(&(struct pollfd){ LOGIN_SERVER_FD, need == PGRES_POLLING_READING ? POLLIN : POLLOUT }, 1,
                        /* timeout= */ -1);
        if (attempt->first_byte == 0 && recv(LOGIN_SERVER_FD, &byte, 1, MSG_PEEK | MSG_DONTWAIT) == 1)
                attempt->first_byte = byte ?: '?';
}

static Progress log_in(Attempt *attempt) {
        PostgresPollingStatusType need = PGRES_POLLING_WRITING;

        while (need == PGRES_POLLING_READING || need == PGRES_POLLING_WRITING) {
                if (is_time_to_ask(attempt)) {
                        attempt->must_ask = false;
                        if (!daemon_trusts(attempt->connection))
                                return PROGRESS_WITHHELD;
                }
                wait_for_server(attempt, need);
                attempt->step = PQstatus(attempt->connection);
                need = PQconnectPoll(attempt->connection);
        }
        return need == PGRES_POLLING_OK ? PROGRESS_LOGGED_IN : PROGRESS_FAILED;
}

/* With TLS, the server announces the end a moment before it closes. */
static bool has_server_closed(void) {
        return poll(&(struct pollfd){ LOGIN_SERVER_FD, POLLRDHUP }, 1, CLOSE_WAIT_MSEC) > 0;
}

/* The login has failed, but libpq has no error of the server. */
static LoginResult judge_breakdown(const Attempt *attempt) {
        if (attempt->step == CONNECTION_NEEDED || attempt->step == CONNECTION_BAD)
                return LOGIN_UNABLE;
        if (attempt->first_byte == 0)
                return LOGIN_CLOSED;
        /* The answer to the request for TLS is S or N, or an error if the server cannot fork. */
        if (attempt->first_byte == 'E')
                return LOGIN_NO_RESOURCES;
        if (attempt->first_byte != 'S' && attempt->first_byte != 'N')
                return LOGIN_OTHER_PROTOCOL;
        if (attempt->step == CONNECTION_SSL_STARTUP)
                return attempt->first_byte == 'S' ? LOGIN_TLS_FAILED : LOGIN_OTHER_PROTOCOL;
        if (postgres_error_is_of_method(PQerrorMessage(attempt->connection)))
                return LOGIN_UNKNOWN_METHOD;
        return has_server_closed() ? LOGIN_CLOSED : LOGIN_OTHER_PROTOCOL;
}

static void tell_failed_login(const Attempt *attempt) {
        const char *message = PQerrorMessage(attempt->connection);
        PostgresError error;
        LoginResult result;

        if (PQconnectionNeedsPassword(attempt->connection))
                return daemon_tell_result(LOGIN_REFUSED, "", "");
        if (postgres_error_parse(message, &error))
                return daemon_tell_result(
                                postgres_error_judge(&error, LOGIN_REFUSED), error.state, error.words);
        result = judge_breakdown(attempt);
        daemon_tell_result(result, "", result == LOGIN_UNABLE ? message : "");
}

/* A pooler accepts a login by itself, so only a query shows that its server works. */
static void query(PGconn *connection) {
        PGresult *result;
        PostgresError error;

        daemon_tell(LOGIN_ACCEPTED);
        result = PQexec(connection, "SELECT 1");
        if (PQresultStatus(result) == PGRES_TUPLES_OK)
                daemon_tell_result(LOGIN_SERVES, "", "");
        else if (postgres_error_parse(PQerrorMessage(connection), &error))
                daemon_tell_result(
                                postgres_error_judge(&error, LOGIN_SERVER_ERROR), error.state, error.words);
        else
                daemon_tell_result(has_server_closed() ? LOGIN_CLOSED : LOGIN_OTHER_PROTOCOL, "", "");
        PQclear(result);
}

void postgres_probe(const Request *request) {
        Attempt attempt = { .connection = start(request, request->password, "prefer"), .must_ask = true };
        Progress progress = log_in(&attempt);

        /* A server tells even a client without a password that it is full or starting. libpq cannot forget
         * a password, but it has sent nothing since the server declined TLS. So it can begin again. */
        if (progress == PROGRESS_WITHHELD && PQstatus(attempt.connection) == CONNECTION_MADE &&
                        !PQsslInUse(attempt.connection)) {
                PQfinish(attempt.connection);
                attempt.connection = start(request, /* password= */ "", "disable");
                progress = log_in(&attempt);
        }

        if (progress == PROGRESS_LOGGED_IN)
                query(attempt.connection);
        else if (progress == PROGRESS_FAILED)
                tell_failed_login(&attempt);
        else
                daemon_tell_result(LOGIN_REFUSED, "", "");
        PQfinish(attempt.connection);
}
