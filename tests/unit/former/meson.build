# SPDX-License-Identifier: LGPL-2.1-or-later
releases_dep = declare_dependency(
        compile_args: '-DVERSIONS_FOLDER="@0@"'.format(meson.project_source_root() / 'tests' / 'versions'),
        dependencies: shell_dep,
)

unit_tests += [
        ['former-format0', files('../store/recorder.c', 'test-format0.c'), releases_dep],
        ['former-layout', files('../store/recorder.c', 'test-layout.c'), releases_dep],
        ['former-mark', files('test-mark.c'), shell_dep],
        ['former-members', files('test-members.c'), pure_dep],
        ['former-presets', files('test-presets.c'), pure_dep],
        ['former-reasons', files('test-reasons.c'), pure_dep],
]
