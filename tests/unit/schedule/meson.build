# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['schedule-schedule', files('test-schedule.c'), pure_dep],
        ['schedule-throttle', files('test-throttle.c'), pure_dep],
]
