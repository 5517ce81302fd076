# SPDX-License-Identifier: LGPL-2.1-or-later
# See docs/development/compatibility.md.
formats = executable('formats', 'formats.c', dependencies: shell_dep)
shared_module(
        'tap',
        'tap.c',
        name_prefix: '',
        dependencies: [gnutls, cc.find_library('dl', required: false)],
        build_by_default: false,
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
        depends: [formats],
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
