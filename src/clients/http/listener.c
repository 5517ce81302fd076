/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/listener.h"

#include <errno.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "base/cleanup.h"
#include "base/text.h"
#include "model/peer.h"

GSocketAddress *listener_parse(const char *text) {
        g_autofree char *host = NULL;
        uint16_t port;

        if (!g_str_is_ascii(text) || address_split(text, &host, &port) < 0)
                return NULL;
        return g_inet_socket_address_new_from_string(host, port);
}

bool listener_is_for_host_only(const char *published_on) {
        g_autofree char *with_port = NULL;
        g_autoptr(GSocketAddress) address = NULL;

        if (!text_is_set(published_on))
                return false;

        with_port = g_strconcat(published_on, ":1", NULL);
        address = listener_parse(with_port);
        if (!address)
                return true;
        return g_inet_address_get_is_loopback(
                        g_inet_socket_address_get_address(G_INET_SOCKET_ADDRESS(address)));
}

/* An IPv6 socket also serves IPv4, and has a limit for each. */
static int forbid_forwarding(int fd, sa_family_t family) {
        const int hops = 1;

        if (setsockopt(fd, IPPROTO_IP, IP_TTL, &hops, sizeof hops) < 0)
                return -errno;
        if (family == AF_INET6 && setsockopt(fd, IPPROTO_IPV6, IPV6_UNICAST_HOPS, &hops, sizeof hops) < 0)
                return -errno;
        return 0;
}

int listener_open(GSocketAddress *address, bool for_host_only) {
        const socklen_t size = (socklen_t) g_socket_address_get_native_size(address);
        const int on = 1, off = 0;
        struct sockaddr_storage native;
        _cleanup_(closep) int fd = -1;
        int r;

        if (!g_socket_address_to_native(address, &native, sizeof native, /* error= */ NULL))
                return -EINVAL;
        fd = socket(native.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (fd < 0)
                return -errno;
        (void) setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        if (native.ss_family == AF_INET6)
                (void) setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
        r = for_host_only ? forbid_forwarding(fd, native.ss_family) : 0;
        if (r < 0)
                return r;
        if (bind(fd, (const struct sockaddr *) &native, size) < 0 || listen(fd, SOMAXCONN) < 0)
                return -errno;
        return TAKE_FD(fd);
}
