# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['history-cards', files('test-cards.c'), pure_dep],
        ['history-replay', files('test-replay.c', '../../sim/history-replay.c'), pure_dep],
]
