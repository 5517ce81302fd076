/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probe/mysql.h"

#include <errmsg.h>
#include <mysql.h>
#include <stdio.h>

#include "probe/given-socket.h"
#include "probe/mysql-gate.h"
#include "probe/mysql-methods.h"

/* The names of these numbers differ between MySQL and MariaDB. Above 3000, each has its own. */
static const struct {
        unsigned code;
        LoginResult result;
} rules[] = {
        { 1021, LOGIN_DISK_FULL },
        { 1037, LOGIN_NO_RESOURCES },
        { 1040, LOGIN_FULL },
        { 1041, LOGIN_NO_RESOURCES },
        { 1044, LOGIN_DATABASE_DENIED },
        { 1045, LOGIN_WRONG_PASSWORD },
        { 1047, LOGIN_NOT_READY }, /* a node of Galera that is cut off */
        { 1049, LOGIN_UNKNOWN_DATABASE },
        { 1053, LOGIN_SHUTTING_DOWN },
        { 1129, LOGIN_HOST_BLOCKED },
        { 1130, LOGIN_HOST_DENIED },
        { 1135, LOGIN_NO_RESOURCES }, /* no thread */
        { 1203, LOGIN_ACCOUNT_LIMIT },
        { 1226, LOGIN_ACCOUNT_LIMIT },
        { 1251, LOGIN_UNKNOWN_METHOD },
        { 1698, LOGIN_WRONG_PASSWORD },
        { 1820, LOGIN_ACCOUNT_UNUSABLE }, /* expired */
        { 1862, LOGIN_ACCOUNT_UNUSABLE }, /* expired */
        { 3032, LOGIN_OFFLINE },
        { 3118, LOGIN_ACCOUNT_UNUSABLE }, /* locked in MySQL */
        { 3955, LOGIN_ACCOUNT_UNUSABLE }, /* by wrong passwords */
        { 4150, LOGIN_ACCOUNT_UNUSABLE }, /* likewise in MariaDB */
        { 4151, LOGIN_ACCOUNT_UNUSABLE }, /* locked in MariaDB */

        /* of the library */
        { CR_SERVER_GONE_ERROR, LOGIN_CLOSED },
        { CR_SERVER_LOST, LOGIN_CLOSED },
        { CR_SSL_CONNECTION_ERROR, LOGIN_TLS_FAILED },
        { CR_VERSION_ERROR, LOGIN_OTHER_PROTOCOL },
        { CR_SERVER_HANDSHAKE_ERR, LOGIN_OTHER_PROTOCOL },
        { CR_MALFORMED_PACKET, LOGIN_OTHER_PROTOCOL },
        { CR_NET_PACKET_TOO_LARGE, LOGIN_OTHER_PROTOCOL },
};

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

static LoginResult judge(unsigned code, LoginResult otherwise) {
        for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
                if (rules[i].code == code)
                        return rules[i].result;
        return otherwise;
}

static bool is_of_library(unsigned code) {
        return (code >= CR_MIN_ERROR && code <= CR_MAX_ERROR) ||
               (code >= CER_MIN_ERROR && code <= CER_MAX_ERROR);
}

static void tell_error(LoginResult otherwise) {
        const unsigned code = mysql_errno(connection);
        LoginResult result = judge(code, is_of_library(code) ? LOGIN_UNABLE : otherwise);
        char number[LOGIN_CODE_BYTES + 1] = "";

        if (result == LOGIN_UNABLE)
                return daemon_tell_result(result, "", mysql_error(connection));
        if (is_of_library(code))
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
        else if (mysql_errno(connection) == CR_SERVER_LOST && !mysql_gate_was_reached())
                daemon_tell_result(LOGIN_OTHER_PROTOCOL, "", ""); /* the daemon has seen bytes arrive */
        else
                tell_error(LOGIN_REFUSED);
        mysql_close(connection);
}
