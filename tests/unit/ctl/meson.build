# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['ctl-beat-job', files('test-beat-job.c'), ctl_dep],
        ['ctl-options', files('test-options.c'), ctl_dep],
        ['ctl-shell', files('test-shell.c'), ctl_dep],
]

# The real quctl, as a process of its own, against a daemon that says what the test wants.
fake_daemon = executable('ctl-fake-daemon', 'fake-daemon.c', dependencies: ctl_dep)
test(
        'ctl-quctl',
        find_program('test-quctl.py'),
        args: [quctl, fake_daemon],
        suite: 'unit',
        timeout: 900,
)

# help, manual and completions against the one table
test(
        'ctl-verbs',
        find_program('test-verbs.py'),
        args: [quctl, files('../../../man/quctl.1')],
        suite: ['unit'] + build_suites['ctl-verbs'],
        timeout: 900,
)
