/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A workaround. No function of libmariadb returns the server's certificates, and the header that shows its
 * session does not compile on Debian 13. But OpenSSL reports each new session, and a login has only one. If
 * that changes, test_mysql_password_needs_trust in test_login.py fails. */

#include <openssl/ssl.h>
#include <stdbool.h>

bool mysql_tls_watch(void); /* call it before the login */
/* Of a connection that has TLS. NULL if libmariadb was not built with OpenSSL. */
const SSL *mysql_tls_session(void);
