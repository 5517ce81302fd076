/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/listener.h"

#include <errno.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "base/cleanup.h"
#include "model/peer.h"

GSocketAddress *listener_parse(const char *text) {
        g_autofree char *host = NULL;
        uint16_t port;

        if (!g_str_is_ascii(text) || address_split(text, &host, &port) < 0)
                return NULL;
        return g_inet_socket_address_new_from_string(host, port);
}

int listener_open(GSocketAddress *address) {
        const socklen_t size = (socklen_t) g_socket_address_get_native_size(address);
        const int on = 1, off = 0;
        struct sockaddr_storage native;
        _cleanup_(closep) int fd = -1;

        if (!g_socket_address_to_native(address, &native, sizeof native, /* error= */ NULL))
                return -EINVAL;
        fd = socket(native.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (fd < 0)
                return -errno;
        (void) setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        if (native.ss_family == AF_INET6)
                (void) setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
        if (bind(fd, (const struct sockaddr *) &native, size) < 0 || listen(fd, SOMAXCONN) < 0)
                return -errno;
        return TAKE_FD(fd);
}
