# SPDX-License-Identifier: LGPL-2.1-or-later

bypassed_guards_dep = declare_dependency(
        dependencies: shell_dep,
        compile_args: '-DBYPASSED=@0@'.format(guard_functions.length()),
        link_args: '-Wl,--version-script=' + meson.current_source_dir() / 'hide-guards.map',
)
unit_tests += [
        ['diagnosis-guard-check', files('test-guard-check.c'), shell_dep],
        ['diagnosis-guard-check-bypassed', files('test-guard-check.c'), bypassed_guards_dep],
]
