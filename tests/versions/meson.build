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
        'upgrades',
        python,
        args: ['-B', files('test_upgrades.py')],
        suite: 'release',
        protocol: 'tap',
        timeout: 3000,
        depends: [quptimed, quctl, chaos_shim],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'former-readers',
        python,
        args: ['-B', files('readers.py')],
        suite: 'release',
        protocol: 'tap',
        timeout: 1800,
        depends: [quptimed, quctl, formats],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'former-readers-apply',
        python,
        args: ['-B', files('readers.py'), 'test_each_reader_has_a_mutant'],
        suite: ['lint', 'plain', 'basic'],
        protocol: 'tap',
)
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
        timeout: 1800,
        depends: [quptimed, quctl, formats],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

other_words = executable(
        'quptimed-other-words',
        ['other-words.c', meson.project_source_root() / 'src/quptimed.c'],
        dependencies: shell_dep,
        link_args: ['-Wl,--wrap=reason_to_phrase', '-Wl,--wrap=reasons_to_phrase'],
)
test(
        'reasons',
        python,
        args: [
                '-B',
                files('test_reasons.py'),
                'test_a_master_with_other_words',
                'test_a_follower_with_other_words',
                'test_a_record_blames_the_same_party_as_the_votes',
        ],
        suite: ['integration'] + build_suites.get('versions', []),
        protocol: 'tap',
        timeout: 300,
        depends: [quptimed, quctl, other_words],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'reasons-mixed',
        python,
        args: [
                '-B',
                files('test_reasons.py'),
                'test_a_master_of_the_last_release',
                'test_a_follower_of_the_last_release',
                'test_the_last_release_refuses_an_export_with_data',
        ],
        suite: 'release',
        protocol: 'tap',
        timeout: 1800,
        depends: [quptimed, quctl],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
