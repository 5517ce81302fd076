# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['net-authorities', files('test-authorities.c'), shell_dep],
        ['net-detail', files('test-detail.c'), shell_dep],
        ['net-dns-config', files('test-dns-config.c'), shell_dep],
        ['net-dns-query', files('test-dns-query.c'), shell_dep],
        ['net-lookup-outcomes', files('test-lookup-outcomes.c'), shell_dep],
        ['net-poller', files('test-poller.c'), shell_dep],
        ['net-resolver', files('test-resolver.c'), shell_dep],
]
