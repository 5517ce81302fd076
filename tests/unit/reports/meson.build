# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['reports-digest', files('test-digest.c'), shell_dep],
]
