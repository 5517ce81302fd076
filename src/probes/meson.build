# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'dns-reply.c',
        'dns.c',
        'exec.c',
        'http-response.c',
        'http.c',
        'icmp-packet.c',
        'icmp-socket.c',
        'icmp.c',
        'probe-request.c',
        'probe.c',
        'starttls.c',
        'stream-search.c',
        'tcp.c',
        'tls.c',
        'unit-state.c',
        'unit.c',
)
