# SPDX-License-Identifier: LGPL-2.1-or-later
# One folder per room; each adds a line `[name, sources, dependency]` per test program to unit_tests.
unit_tests = []
# For each program with core/cluster.c, where a host may run the last release.
cluster_link_args = ['-Wl,--wrap=level_decide', '-Wl,--wrap=level_catch_up']
# For tests whose own code is not optimized, see below.
cluster_dep = declare_dependency(
        link_with: static_library(
                'cluster',
                files('core/cluster.c', 'core/archives.c', '../sim/history-file.c', '../sim/history-replay.c'),
                dependencies: pure_dep,
                override_options: ['optimization=0'],
        ),
        link_args: cluster_link_args,
        dependencies: pure_dep,
)
foreach room : rules_rooms + ['api'] + io_rooms + ['former'] + daemon_rooms + clients_rooms + clients_programs
        if import('fs').is_dir(room) # manager/ is tested by real daemons
                subdir(room)
        endif
endforeach
subdir('sql-client')

unit_programs = {}
foreach t : unit_tests
        # Optimizing a test's own code takes longer than running it, except for those that mostly compute.
        options = t[0] in build_suites ? [] : ['optimization=0']
        unit_programs += {t[0]: executable('test-' + t[0], t[1], dependencies: t[2], link_with: inside, override_options: options)}
        test(
                t[0],
                unit_programs[t[0]],
                suite: ['unit'] + build_suites.get(t[0], []),
                protocol: 'tap',
                args: ['--tap'],
                timeout: 900, # a multiple of what any takes, because other tests run beside it
                env: {
                        'G_DEBUG': 'fatal-warnings',
                        'G_ENABLE_DIAGNOSTIC': '0',
                        'HOST_CASES': meson.project_source_root() / 'tests' / 'data' / 'hosts.txt',
                        'QUCTL_MAN_PAGE': meson.project_source_root() / 'man' / 'quctl.1',
                        'TAG_CASES': meson.project_source_root() / 'tests' / 'data' / 'tags.txt',
                },
        )
endforeach

test(
        'quickstart-mails',
        find_program('/usr/bin/python3'),
        args: ['-B', files('test_quickstart.py')],
        suite: 'unit',
        protocol: 'tap',
        timeout: 300,
)
test(
        'host-scope-twins',
        python,
        args: ['-B', files('test_host_scope.py')],
        suite: ['unit', 'plain'],
        protocol: 'tap',
        timeout: 300,
        env: {'QUPTIME_BUILD': meson.project_build_root()},
)
test(
        'beat-disks',
        python,
        args: ['-B', files('beat/test_disks.py')],
        suite: ['unit', 'plain', 'slow'],
        protocol: 'tap',
        timeout: 900,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'beat-finders',
        python,
        args: ['-B', files('beat/test_finders.py')],
        suite: ['unit', 'plain', 'slow'],
        protocol: 'tap',
        timeout: 900,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'beat-jobs',
        python,
        args: ['-B', files('beat/test_jobs.py')],
        suite: ['unit', 'plain', 'slow'],
        protocol: 'tap',
        timeout: 900,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'beat-nodes',
        python,
        args: ['-B', files('beat/test_nodes.py')],
        suite: ['unit', 'plain', 'slow'],
        protocol: 'tap',
        timeout: 900,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'beat-script',
        python,
        args: ['-B', files('beat/test_script.py')],
        suite: ['unit', 'plain', 'slow'],
        protocol: 'tap',
        timeout: 900,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'compiler',
        python,
        args: ['-B', files('test_compiler.py')],
        suite: ['unit', 'plain'],
        protocol: 'tap',
        timeout: 300,
        env: {'QUPTIME_BUILD': meson.project_build_root()},
)
test(
        'test-tools',
        python,
        args: ['-B', files('test_tools.py')],
        suite: ['unit', 'plain'],
        protocol: 'tap',
        timeout: 300,
        depends: unit_programs['store-file'],
        env: {'QUPTIME_BUILD': meson.project_build_root()},
)
