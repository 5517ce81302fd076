# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [['manager-adoption', files('test-adoption.c'), shell_dep]]
unit_tests += [['manager-loop', files('test-loop.c'), shell_dep]]
unit_tests += [
        ['manager-calls', files('test-calls.c'), shell_dep],
        ['manager-timing', files('test-timing.c'), shell_dep],
        ['manager-identity-files', files('test-identity-files.c'), shell_dep],
]
unit_tests += [['manager-power-loss', files('../store/recorder.c', 'test-power-loss.c'), shell_dep]]
unit_tests += [['manager-damage', files('test-damage.c'), shell_dep]]
unit_tests += [['manager-socket-activation', files('test-socket-activation.c'), shell_dep]]
unit_tests += [['manager-quota', files('test-quota.c'), shell_dep]]

bypassed_guards_dep = declare_dependency(
        dependencies: shell_dep,
        compile_args: '-DBYPASSED',
        link_args: '-Wl,--version-script=' + meson.current_source_dir() / 'hide-guards.map',
)
unit_tests += [
        ['manager-guard-check', files('test-guard-check.c'), shell_dep],
        ['manager-guard-check-bypassed', files('test-guard-check.c'), bypassed_guards_dep],
]
