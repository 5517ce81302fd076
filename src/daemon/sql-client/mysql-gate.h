/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A workaround. The daemon must see the server's certificates before the password leaves, but libmariadb
 * starts TLS and logs in within one call. If it rejects a certificate itself, it abandons the handshake, and
 * the server blocks a host after 100 of those.
 *
 * So the login begins with a method of our own, and with an empty password. No account has that method, so
 * the server names the right one. In between, the gate asks the daemon, and puts in the password or not.
 * Either way the handshake runs to its end.
 *
 * If the library changes, test_mysql_password_needs_trust in test_login.py fails. */

#include <mysql.h>
#include <stdbool.h>

bool mysql_gate_install(MYSQL *connection);
void mysql_gate_hold(const char *password); /* borrowed */
/* Shows the server to the daemon, unless the gate has done so. A server may accept a user at once. */
void mysql_gate_ask(MYSQL *connection);
bool mysql_gate_was_reached(void); /* the library has understood the server's greeting */
/* The server has named a method that mysql-methods.h lacks, or has denied access without naming any. */
bool mysql_gate_lacked_method(MYSQL *connection);
