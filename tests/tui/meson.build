# SPDX-License-Identifier: LGPL-2.1-or-later
# `quctl tui` in a real terminal, tmux(1), before real daemons; each file speaks TAP.
foreach t : ['dashboard', 'forms', 'outputs', 'problems']
        test(
                'tui-' + t,
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: 'tui',
                protocol: 'tap',
                timeout: 900,
                depends: t == 'problems' ? programs : [quptimed, quctl],
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach

# Sanitizers catch two of the signals that this case sends.
test(
        'tui-crashes',
        python,
        args: ['-B', files('test_dashboard.py'), 'test_every_way_out'],
        suite: ['tui', 'plain'],
        protocol: 'tap',
        timeout: 900,
        depends: [quptimed, quctl],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# A busy outage in the browser and the terminal. It needs the shim of chaos/, which follows cockpit/.
test(
        'under-stress',
        python,
        args: ['-B', files('../cockpit/test_stress.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs + [chaos_shim],
        env: {
                'QUPTIME_BUILD': meson.project_build_root(),
                'QUPTIME_PATIENCE': patience,
                'PYTHONPATH': meson.current_source_dir(),
        },
)
