# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['base-calendar', files('test-calendar.c'), pure_dep],
        ['base-host-scope', files('test-host-scope.c'), pure_dep],
        ['base-list', files('test-list.c'), pure_dep],
        ['base-recurrence', files('test-recurrence.c'), pure_dep],
        ['base-turns', files('test-turns.c'), pure_dep],
        ['base-strtab', files('test-strtab.c'), pure_dep],
        ['base-timestamp', files('test-timestamp.c'), pure_dep],
        ['base-token-guess', files('test-token-guess.c'), pure_dep],
        ['base-url-mask', files('test-url-mask.c'), pure_dep],
        ['base-usec', files('test-usec.c'), pure_dep],
]
