/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A workaround. No function of libmariadb returns the server's certificates. Its installed headers do show
 * where it keeps the session. If that changes, test_mysql_password_needs_trust in test_login.py fails. */

#include <mysql.h>
#include <openssl/ssl.h>

/* Of a connection that has TLS. NULL if libmariadb was not built with OpenSSL. */
const SSL *mysql_tls_session(MYSQL *connection);
