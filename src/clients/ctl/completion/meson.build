# SPDX-License-Identifier: LGPL-2.1-or-later
# Where each shell looks below $XDG_DATA_DIRS. Debian's zsh has a folder of its own for what lives in /usr.
install_data('quctl.bash', rename: 'quctl', install_dir: get_option('datadir') / 'bash-completion' / 'completions')
install_data(
        '_quctl',
        install_dir: get_option('datadir') / 'zsh' / (get_option('prefix') == '/usr' ? 'vendor-completions' : 'site-functions'),
)
install_data('quctl.fish', install_dir: get_option('datadir') / 'fish' / 'vendor_completions.d')
