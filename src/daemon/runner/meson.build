# SPDX-License-Identifier: LGPL-2.1-or-later
quptime_runner = executable(
        'quptime-runner',
        files('../../quptime-runner.c', 'process.c', 'program.c', 'worker.c'),
        dependencies: [pure_dep, libsystemd],
        install: true,
        install_dir: get_option('libexecdir'),
)
install_data('../../../docs/examples/apprise-alert', install_dir: get_option('datadir') / 'doc' / 'quptime' / 'examples')
