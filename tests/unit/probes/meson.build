# SPDX-License-Identifier: LGPL-2.1-or-later
http_test_dep = declare_dependency(
        dependencies: shell_dep,
        compile_args: '-DSERVER="@0@"'.format(meson.current_source_dir() / 'http-server.py'),
)

unit_tests += [
        ['probes-dialogue', files('test-dialogue.c'), shell_dep],
        ['probes-dns', files('test-dns.c'), shell_dep],
        ['probes-domain', files('test-domain.c'), shell_dep],
        ['probes-expectations', files('test-expectations.c'), shell_dep],
        ['probes-login-answers', files('test-login-answers.c'), shell_dep],
        ['probes-grpc-call', files('test-grpc-call.c'), shell_dep],
        ['probes-grpc-health', files('test-grpc-health.c'), shell_dep],
        ['probes-unit-state', files('test-unit-state.c'), shell_dep],
        ['probes-rdap', files('test-rdap.c'), shell_dep],
        ['probes-udp', files('test-udp.c'), shell_dep],
        ['probes-resolvers', files('test-resolvers.c'), shell_dep],
        ['probes-http-body', files('test-http-body.c'), shell_dep],
        ['probes-http-response', files('test-http-response.c'), shell_dep],
        ['probes-http', files('test-http.c'), http_test_dep],
        ['probes-icmp', files('test-icmp.c'), shell_dep],
        ['probes-late-logins', files('test-late-logins.c'), shell_dep],
        ['probes-login-packet', files('test-login-packet.c'), shell_dep],
        ['probes-odd-tls', files('test-odd-tls.c'), shell_dep],
        ['probes-probe', files('test-probe.c'), shell_dep],
        ['probes-target-dial', files('test-target-dial.c'), shell_dep],
        ['probes-tcp', files('test-tcp.c'), shell_dep],
        ['probes-tls', files('test-tls.c'), shell_dep],
]
