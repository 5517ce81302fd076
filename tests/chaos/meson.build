# SPDX-License-Identifier: LGPL-2.1-or-later
# Real faults (tools/chaos). The shim goes under programs that know nothing of sanitizers too.
chaos_shim = shared_module(
        'chaos-shim',
        'shim.c',
        name_prefix: '',
        dependencies: [cc.find_library('dl', required: false)],
        override_options: ['b_sanitize=none', 'b_coverage=false'],
)
chaos_client = executable('chaos-client', 'client.c', include_directories: src_inc, dependencies: libsystemd)

test(
        'chaos-checker',
        python,
        args: ['-B', files('test_checker.py')],
        suite: 'chaos',
        protocol: 'tap',
        timeout: 60,
        env: {'QUPTIME_BUILD': meson.project_build_root()},
)
test(
        'chaos',
        python,
        args: ['-B', files('test_chaos.py')],
        suite: 'chaos',
        protocol: 'tap',
        is_parallel: false,
        priority: 1, # later, it would wait for the tests before it, beside idle processors
        timeout: 1200,
        depends: [quptimed, quctl, chaos_shim, chaos_client],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
