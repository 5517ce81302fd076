# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['delivery-outbox', files('test-outbox.c'), pure_dep],
        ['delivery-retry', files('test-retry.c'), pure_dep],
]
