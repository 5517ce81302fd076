/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/mysql.h"

#include <mysql.h>
#include <stdio.h>

#include "sql-client/given-socket.h"
#include "sql-client/mysql-error.h"
#include "sql-client/mysql-gate.h"
#include "sql-client/mysql-methods.h"

static MYSQL *connection;

bool mysql_probe_prepare(void) {
        connection = mysql_init(NULL);
        if (!connection)
                return false;
        mysql_methods_load(connection);
        return mysql_gate_install(connection) &&
               mysql_options(connection, MYSQL_OPT_PROTOCOL, &(unsigned){ MYSQL_PROTOCOL_TCP }) == 0 &&
               mysql_options(connection, MYSQL_OPT_LOCAL_INFILE, &(unsigned){ 0 }) == 0 &&
               mysql_options(connection, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &(my_bool){ false }) == 0;
}

static void tell_error(LoginResult otherwise) {
        const unsigned code = mysql_errno(connection);
        LoginResult result =
                        mysql_error_judge(code, mysql_error_is_of_library(code) ? LOGIN_UNABLE : otherwise);
        char number[LOGIN_CODE_BYTES + 1] = "";

        if (result == LOGIN_UNABLE)
                return daemon_tell_result(result, "", mysql_error(connection));
        if (mysql_error_is_of_library(code))
                return daemon_tell_result(result, "", "");
        (void) snprintf(number, sizeof number, "%hu", (unsigned short) code);
        daemon_tell_result(result, number, mysql_error(connection));
}

/* Unlike "SELECT 1", this fails on a node of Galera that is cut off, and has no result to store. */
static void query(void) {
        daemon_tell(LOGIN_ACCEPTED);
        if (mysql_query(connection, "DO 1") == 0)
                daemon_tell_result(LOGIN_SERVES, "", "");
        else
                tell_error(LOGIN_SERVER_ERROR);
}

void mysql_probe(const Request *request) {
        bool is_accepted;

        mysql_gate_hold(request->password);
        given_socket_offer();
        is_accepted = mysql_real_connect(connection, request->host, request->user, /* passwd= */ "",
                        *request->database ? request->database : NULL, /* port= */ 0,
                        /* unix_socket= */ NULL,
                        /* clientflag= */ 0);
        if (is_accepted) {
                mysql_gate_ask(connection);
                query();
        } else if (mysql_gate_lacked_method(connection))
                daemon_tell_result(LOGIN_UNKNOWN_METHOD, "", "");
        else if (mysql_gate_was_reached())
                tell_error(LOGIN_REFUSED);
        else /* An error in place of the greeting comes before the user is named, so all clients get it. */
                tell_error(LOGIN_SERVER_ERROR);
        mysql_close(connection);
}
