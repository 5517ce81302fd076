/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "loop/socket-activation.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <systemd/sd-login.h>

#include "base/cleanup.h"
#include "base/names.h"
#include "model/peer.h"
#include "net/address.h"
#include "store/error.h"

static bool address_of(int fd, Address *ret) {
        Address address = { .length = sizeof address.in6 };

        if (getsockname(fd, &address.sa, &address.length) < 0 ||
                        (address.sa.sa_family != AF_INET && address.sa.sa_family != AF_INET6))
                return false;
        *ret = address;
        return true;
}

static bool is_wildcard(const char *host) {
        return !*host || strcmp(host, "0.0.0.0") == 0 || strcmp(host, "::") == 0 ||
               strcmp(host, "[::]") == 0;
}

static bool takes_all(const Address *address) {
        if (address->sa.sa_family == AF_INET)
                return address->in.sin_addr.s_addr == INADDR_ANY;
        return IN6_IS_ADDR_UNSPECIFIED(&address->in6.sin6_addr);
}

uint16_t activation_port(const int *fds, size_t n_fds) {
        Address address;

        return n_fds > 0 && address_of(fds[0], &address) ? address_port(&address) : 0;
}

static char *remedy(const char *bind, uint16_t port) {
        g_autofree char *unit = NULL, *listen = NULL;
        const char *systemctl = sd_pid_get_user_unit(0, &unit) >= 0 ? "systemctl --user" : "systemctl";

        listen = is_wildcard(bind) ? g_strdup_printf("%u", (unsigned) port) : address_join(bind, port);
        return g_strdup_printf(
                        /* quctl keeps a line break only before an indented line */
                        "To change the socket, run \"%s edit quptime.socket\" and enter:\n    [Socket]\n    "
                        "ListenStream=\n    ListenStream=%s\n    Then run \"%s stop quptime.socket "
                        "quptime.service\" and \"%s start quptime.service\".",
                        systemctl, listen, systemctl, systemctl);
}

static int differs(const char *what, const char *bind, uint16_t port, const char *directory,
                char **reterr_text) {
        g_autofree char *how = remedy(bind, port);

        return FAIL(-EADDRNOTAVAIL, reterr_text,
                        "%s, but this node is configured for address %s, port %u (%s/" FILE_NODE "). %s",
                        what, is_wildcard(bind) ? "any" : bind, (unsigned) port, directory, how);
}

int activation_check(const int *fds, size_t n_fds, const char *bind, uint16_t port, const char *directory,
                char **reterr_text) {
        bool has_port = false;

        assert(bind);
        assert(reterr_text);

        for (size_t i = 0; i < n_fds; i++) {
                Address address;
                g_autofree char *text = NULL, *what = NULL;

                if (!address_of(fds[i], &address))
                        continue;
                has_port = has_port || address_port(&address) == port;
                if (!takes_all(&address) || is_wildcard(bind))
                        continue;
                text = address_with_port(&address);
                what = g_strdup_printf("quptime.socket listens on all addresses (%s)", text);
                return differs(what, bind, port, directory, reterr_text);
        }
        if (n_fds > 0 && !has_port) {
                g_autofree char *what = g_strdup_printf(
                                "quptime.socket listens on port %u", (unsigned) activation_port(fds, n_fds));

                return differs(what, bind, port, directory, reterr_text);
        }
        return 0;
}

static int on_connection(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        (void) close_fd(accept4(fd, NULL, NULL, SOCK_CLOEXEC));
        return 0;
}

static void unref_source(void *source) {
        (void) sd_event_source_disable_unref(source);
}

GPtrArray *activation_reject_all(sd_event *event, const int *fds, size_t n_fds) {
        GPtrArray *sources = g_ptr_array_new_with_free_func(unref_source);

        for (size_t i = 0; i < n_fds; i++) {
                sd_event_source *source;
                int flags = fcntl(fds[i], F_GETFL);

                (void) fcntl(fds[i], F_SETFL,
                                flags | O_NONBLOCK); /* the client may disconnect before accept() */
                if (sd_event_add_io(event, &source, fds[i], EPOLLIN, on_connection, NULL) >= 0)
                        g_ptr_array_add(sources, source);
        }
        return sources;
}
