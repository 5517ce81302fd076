/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/given-socket.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <sys/socket.h>
#include <unistd.h>

#include "probes/login-protocol.h"

static bool is_offered;

void given_socket_offer(void) {
        is_offered = true;
}

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the C library's names are reserved */

int socket(int family, int type, int protocol) {
        if (!is_offered || family != AF_INET) {
                errno = EAFNOSUPPORT;
                return -1;
        }
        is_offered = false;
        return dup(LOGIN_SERVER_FD); /* the library closes it */
}

int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t size) {
        return 0;
}

/* The libraries get the real name, because they may pass it on to servers that route by it. Debian 12's
 * libmariadb does not. No packet goes to this address. */
int getaddrinfo(const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **ret) {
        static struct sockaddr_in address = { .sin_family = AF_INET };
        static struct addrinfo info = { .ai_family = AF_INET,
                .ai_socktype = SOCK_STREAM,
                .ai_addrlen = sizeof address,
                .ai_addr = (struct sockaddr *) &address };

        *ret = &info;
        return 0;
}

void freeaddrinfo(struct addrinfo *info) {
}

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
