# SPDX-License-Identifier: LGPL-2.1-or-later
# The browser loads these files as they are.
install_subdir(
        meson.current_source_dir(),
        install_dir: get_option('datadir') / 'cockpit' / 'quptime',
        strip_directory: true,
        exclude_files: ['.eslintrc.json', 'README.md', 'daemon.d.ts', 'meson.build', 'tsconfig.json', 'types.d.ts'],
)
