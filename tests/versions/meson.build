# SPDX-License-Identifier: LGPL-2.1-or-later
# See docs/development/compatibility.md.
next_sources = []
next_ctl_sources = []
foreach name : [
        'rules/model/alert', 'rules/model/check', 'rules/model/document', 'rules/model/kinds', 'rules/model/notice',
        'rules/cluster/record', 'api/suggestion', 'clients/ctl/short-add',
]
        renamed = custom_target(
                output: name.underscorify() + '.c',
                input: ['next.sed', '../../src' / name + '.c'],
                command: ['sed', '-E', '-f', '@INPUT@'],
                capture: true,
        )
        if name.startswith('clients/')
                next_ctl_sources += renamed
        else
                next_sources += renamed
        endif
endforeach
# The linker prefers these objects to their originals in the libraries.
quptimed_next = executable('quptimed', '../../src/quptimed.c', next_sources, dependencies: shell_dep)
quctl_next = executable('quctl', '../../src/quctl.c', next_sources, next_ctl_sources, dependencies: ctl_dep)
formats = executable('formats', 'formats.c', dependencies: shell_dep)
shared_module(
        'tap',
        'tap.c',
        name_prefix: '',
        dependencies: [gnutls, cc.find_library('dl', required: false)],
        build_by_default: false,
)

test(
        'strict-properties',
        executable('test-properties', 'test-properties.c', dependencies: shell_dep),
        args: files('properties.txt'),
        suite: 'unit',
)
test(
        'older-nodes',
        python,
        args: ['-B', files('test_older_nodes.py')],
        suite: ['clients', 'release'],
        protocol: 'tap',
        timeout: 3000,
        is_parallel: false, # older-clients builds the releases in the same folders
        depends: [quptimed, quctl],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
# older-clients needs a desktop, so ../applet/meson.build declares it.
test(
        'versions',
        python,
        args: ['-B', files('test_versions.py')],
        suite: ['integration'] + build_suites.get('versions', []),
        protocol: 'tap',
        timeout: 900,
        depends: [quptimed, quctl, quptimed_next, quctl_next, formats],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'releases',
        python,
        args: ['-B', files('test_releases.py')],
        suite: ['integration'] + build_suites.get('versions', []),
        protocol: 'tap',
        timeout: 600,
        depends: [quptimed, quctl, formats],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
