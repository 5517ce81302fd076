# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['display-chart', files('test-chart.c'), ctl_dep],
        ['display-table', files('test-table.c'), ctl_dep],
        ['display-why', files('test-why.c'), ctl_dep],
        ['display-words', files('test-words.c'), ctl_dep],
]
