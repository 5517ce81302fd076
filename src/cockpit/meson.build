# SPDX-License-Identifier: LGPL-2.1-or-later
# The browser loads these files as they are.
install_subdir(
        meson.current_source_dir(),
        install_dir: get_option('datadir') / 'cockpit' / 'quptime',
        strip_directory: true,
        exclude_files: ['README.md', 'daemon.d.ts', 'meson.build', 'tsconfig.json', 'types.d.ts'],
)

# load.js notices an upgrade by this checksum of the page.
configure_file(
        output: 'version.txt',
        command: [
                'sh', '-c', 'cd "$0" && find . -type f | LC_ALL=C sort | xargs cat | sha256sum',
                meson.current_source_dir(),
        ],
        capture: true,
        install_dir: get_option('datadir') / 'cockpit' / 'quptime',
)
