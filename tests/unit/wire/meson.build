# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['wire-codec', files('test-codec.c'), pure_dep],
        ['wire-frame', files('test-frame.c'), pure_dep],
        ['wire-guard', files('test-guard.c'), pure_dep],
        ['wire-json-writer', files('test-json-writer.c'), pure_dep],
]
