# SPDX-License-Identifier: LGPL-2.1-or-later
# Short forms of some parts of tools/bench. They judge the bounds that need no other release.
bus_client = executable(
        'bus-client',
        'bus-client.c',
        include_directories: src_inc,
        dependencies: libsystemd,
)
bus_stall = executable(
        'bus-stall',
        'bus-stall.c',
        include_directories: src_inc,
        dependencies: [libsystemd, threads],
)
render = executable('render', 'render.c', dependencies: pure_dep)

short_forms = {
        'detection': ['--checks', '15', '--cycles', '1'],
        'lists': ['--checks', '2500', '--rounds', '1'],
        'apply': ['--checks', '2500', '--rounds', '3', '--election', '3s'],
        'render': [],
}
foreach part, options : short_forms
        test(
                'bench-' + part,
                python,
                args: ['-B', files('run.py'), '--suite', part, options],
                suite: ['bench', 'plain'],
                is_parallel: false,
                timeout: 300,
                depends: [quptimed, quctl, bus_client, bus_stall, render],
                env: {'QUPTIME_BUILD': meson.project_build_root()},
        )
endforeach

test(
        'bench-medians',
        python,
        args: ['-B', files('test_rest.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        env: {'QUPTIME_BUILD': meson.project_build_root()},
)
