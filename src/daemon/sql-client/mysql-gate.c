/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/mysql-gate.h"

#include <mysql/plugin_auth.h>
#include <mysqld_error.h>
#include <stdlib.h>
#include <string.h>

#include "sql-client/daemon.h"
#include "sql-client/mysql-error.h"
#include "sql-client/mysql-methods.h"
#include "sql-client/mysql-tls.h"

#define METHOD_INTERFACE_VERSION 0x0100
#define SWITCH_METHOD 0xfe /* the first byte of such a packet; the name follows */

/* struct st_mysql_client_plugin_AUTHENTICATION, see MYSQL_METHOD_PLUGIN_TYPE */
typedef struct Method {
        struct st_mysql_client_plugin plugin;
        int (*authenticate_user)(MYSQL_PLUGIN_VIO *vio, MYSQL *connection);
        void *later_members[4];
} Method;

static struct {
        const char *password;
        bool was_reached, has_asked, is_granted, lacked_method;
} gate;

void mysql_gate_hold(const char *password) {
        gate.password = password;
}

void mysql_gate_ask(MYSQL *connection) {
        if (gate.has_asked)
                return;
        gate.has_asked = true;
        gate.is_granted = mysql_get_ssl_cipher(connection) ? daemon_trusts_tls(mysql_tls_session())
                                                           : daemon_trusts_plain();
}

bool mysql_gate_was_reached(void) {
        return gate.was_reached;
}

bool mysql_gate_lacked_method(MYSQL *connection) {
        return gate.lacked_method ||
               (!gate.was_reached && mysql_errno(connection) == ER_ACCESS_DENIED_ERROR);
}

/* The option must not be set before the greeting. With it, the library hides the server's first error, such
 * as "too many connections". And caching_sha2_password would take a plain connection for an encrypted one,
 * and send the password in a form that the server refuses. */
static void use_tls_if_offered(MYSQL *connection) {
        unsigned long capabilities = 0;

        (void) mariadb_get_infov(connection, MARIADB_CONNECTION_SERVER_CAPABILITIES, &capabilities);
        if (capabilities & CLIENT_SSL)
                (void) mysql_options(connection, MYSQL_OPT_SSL_ENFORCE, &(my_bool){ true });
}

static void put_in_password(MYSQL *connection) {
        char *copy = strdup(gate.password);

        if (!copy)
                abort();
        free(connection->passwd);
        connection->passwd = copy;
}

/* Without a password or without this plug-in, the library ends MariaDB's method parsec in a way that counts
 * towards the block. If the first answer is not empty, the server only denies access. */
static int decline_parsec(MYSQL_PLUGIN_VIO *vio) {
        unsigned char *denial;

        if (vio->write_packet(vio, (const unsigned char *) "-", 1) == 0)
                (void) vio->read_packet(vio, &denial);
        return CR_ERROR;
}

static int pass_gate(MYSQL_PLUGIN_VIO *vio, MYSQL *connection) {
        unsigned char *packet = NULL;
        const char *method;
        bool is_switch;

        gate.was_reached = true;
        use_tls_if_offered(connection);
        /* This starts TLS and names the user. It fails if the server switches the method. */
        if (vio->read_packet(vio, &packet) >= 0)
                return CR_OK_HANDSHAKE_COMPLETE;
        is_switch = packet && packet[0] == SWITCH_METHOD;
        if (!is_switch && mysql_error_is_of_library(mysql_errno(connection)))
                return CR_ERROR;

        /* Also if the server has refused the user, because a bad certificate outranks that. */
        mysql_gate_ask(connection);
        if (!is_switch) {
                gate.lacked_method = mysql_errno(connection) == ER_ACCESS_DENIED_ERROR;
                return CR_ERROR;
        }
        method = (const char *) packet + 1;
        gate.lacked_method = !mysql_methods_have(method);
        if (gate.is_granted && *gate.password && !gate.lacked_method)
                put_in_password(connection);
        else if (strcmp(method, "parsec") == 0)
                return decline_parsec(vio);
        return CR_ERROR; /* the library now follows the switch */
}

bool mysql_gate_install(MYSQL *connection) {
        static Method method = { .plugin = { .type = MYSQL_METHOD_PLUGIN_TYPE,
                                                 .interface_version = METHOD_INTERFACE_VERSION,
                                                 .name = "quptime" },
                .authenticate_user = pass_gate };

        return mysql_tls_watch() && mysql_client_register_plugin(connection, &method.plugin) &&
               mysql_options(connection, MYSQL_DEFAULT_AUTH, method.plugin.name) == 0;
}
