# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['store-credential', files('test-credential.c'), shell_dep],
        ['store-database', files('fault-vfs.c', 'test-database.c'), shell_dep],
        ['store-file', files('test-file.c'), shell_dep],
        ['store-mark', files('test-mark.c'), shell_dep],
        ['store-nodefile', files('test-nodefile.c'), shell_dep],
        ['store-store', files('fault-vfs.c', 'test-store.c'), shell_dep],
        ['store-watch', files('test-watch.c'), shell_dep],
]
