/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probe/mysql-tls.h"

#include <string.h>

/* ma_pvio.h declares the session only with these two. */
#define HAVE_TLS
typedef unsigned char uchar;
#include <ma_pvio.h>

const SSL *mysql_tls_session(MYSQL *connection) {
        const char *library = "";

        (void) mariadb_get_infov(connection, MARIADB_TLS_LIBRARY, &library);
        if (strncmp(library, "OpenSSL", strlen("OpenSSL")) != 0)
                return NULL;
        return connection->net.pvio->ctls->ssl;
}
