/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/mysql-error.h"

#include <errmsg.h>
#include <stddef.h>

/* The names of these numbers differ between MySQL and MariaDB. Above 3000, each has its own. */
static const struct {
        unsigned code;
        LoginResult result;
} rules[] = {
        { 1021, LOGIN_DISK_FULL },
        { 1037, LOGIN_NO_RESOURCES },
        { 1040, LOGIN_FULL },
        { 1041, LOGIN_NO_RESOURCES },
        { 1042, LOGIN_HOST_DENIED }, /* it cannot look up the node's name */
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

LoginResult mysql_error_judge(unsigned code, LoginResult otherwise) {
        for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
                if (rules[i].code == code)
                        return rules[i].result;
        return otherwise;
}

bool mysql_error_is_of_library(unsigned code) {
        return (code >= CR_MIN_ERROR && code <= CR_MAX_ERROR) ||
               (code >= CER_MIN_ERROR && code <= CER_MAX_ERROR);
}
