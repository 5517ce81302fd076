# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['archive-damage', files('test-damage.c'), [cluster_dep, shell_dep]],
        ['archive-database', files('test-database.c'), shell_dep],
]
