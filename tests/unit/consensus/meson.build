# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['consensus', files('test-consensus.c'), pure_dep],
        ['consensus-sightings', files('test-sightings.c'), pure_dep],
]
