# SPDX-License-Identifier: LGPL-2.1-or-later
# The same for `systemctl --user`.
userunitdir = unit_dirs['systemduserunitdir']

configure_file(
        input: 'quptime.service.in',
        output: 'quptime.service',
        configuration: daemon_words,
        install_dir: userunitdir,
)
install_data('../preset', rename: '80-quptime.preset', install_dir: userunitdir + '-preset')
install_data('quptime.socket', 'quptime-control.socket', '../quptime-running.target', install_dir: userunitdir)
if adwaita.found()
        configure_file(
                input: 'quptime-applet.service.in',
                output: 'quptime-applet.service',
                configuration: unit_words,
                install_dir: userunitdir,
        )
endif
