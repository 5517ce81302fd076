# SPDX-License-Identifier: LGPL-2.1-or-later
configure_file(
        input: 'quptime-beat',
        output: 'quptime-beat',
        copy: true,
        install_dir: get_option('bindir'),
        install_mode: 'rwxr-xr-x',
)
install_data(
        'finders/containers',
        install_dir: get_option('datadir') / 'quptime-beat' / 'finders',
        install_mode: 'rwxr-xr-x',
)
