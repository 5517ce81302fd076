# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'address.c',
        'address-order.c',
        'anchor.c',
        'authorities.c',
        'chain.c',
        'chain-limits.c',
        'curl-' + curl_tls + '.c',
        'curl-loop.c',
        'detail.c',
        'dial.c',
        'dns-config.c',
        'dns-control.c',
        'dns-memory.c',
        'dns-message.c',
        'dns-name.c',
        'dns-query.c',
        'dns-servers.c',
        'dns-stub.c',
        'family-memory.c',
        'hosts.c',
        'http-head.c',
        'http-url.c',
        'key-cost.c',
        'lookup-outcome.c',
        'network.c',
        'nss.c',
        'nss-modules.c',
        'poller.c',
        'resolver.c',
        'route.c',
        'runner-call.c',
        'systemd.c',
        'tls-fault.c',
        'tls-session.c',
        'trust-cache.c',
        'tunnel.c',
)

# The functions of libraries that this folder replaces; see guards.h.
guard_functions = []
replaced_functions = []
if curl_tls == 'gnutls'
        guard_functions = ['gnutls_handshake', 'gnutls_record_recv']
        replaced_functions = guard_functions + ['gnutls_init']
endif
