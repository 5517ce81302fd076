# SPDX-License-Identifier: LGPL-2.1-or-later
# Where polkitd looks for actions: its own place, not the prefix's; without its .pc file, beside the bus's.
polkit = dependency('polkit-gobject-1', required: false)
polkit_actions = get_option('polkitactiondir')
if polkit_actions == ''
        polkit_actions = polkit.found() ? polkit.get_variable(pkgconfig: 'actiondir') : dbus_share / 'polkit-1' / 'actions'
endif

install_data('org.quptime1.policy', install_dir: polkit_actions)
install_data('50-quptime-targets.rules', install_dir: import('fs').parent(polkit_actions) / 'rules.d')
install_data('50-quptime-operators.rules', install_dir: get_option('datadir') / 'doc' / 'quptime' / 'examples')
