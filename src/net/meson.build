# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'address.c',
        'authorities.c',
        'curl-loop.c',
        'detail.c',
        'dial.c',
        'dns-channel.c',
        'dns-control.c',
        'dns-message.c',
        'http-head.c',
        'http-url.c',
        'key-cost.c',
        'network.c',
        'renegotiation.c',
        'resolver.c',
        'runner-call.c',
        'systemd.c',
)
