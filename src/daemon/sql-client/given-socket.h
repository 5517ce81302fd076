/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A workaround. The daemon resolves and connects, so that its rules of blame hold. But neither libpq nor
 * libmariadb takes a connected socket. So the program defines socket(), connect() and getaddrinfo() itself,
 * and the libraries get LOGIN_SERVER_FD from them.
 *
 * If a library finds another way to connect, the confinement stops it, and each case of test_login.py
 * fails. */

/* The next socket() returns the connection. Later calls fail, so libpq cannot try again without TLS. */
void given_socket_offer(void);
