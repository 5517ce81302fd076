# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['archive-database', files('test-database.c'), shell_dep],
]
