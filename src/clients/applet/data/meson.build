# SPDX-License-Identifier: LGPL-2.1-or-later
# What makes the applet part of a desktop: its entry, icons and description, and how the session bus starts it.
applet_resources = import('gnome').compile_resources('applet-resources', 'resources.xml')

applet_share = get_option('prefix') / get_option('datadir')
install_data('org.quptime.Applet1.desktop', install_dir: applet_share / 'applications')
install_data('org.quptime.Applet1.svg', install_dir: applet_share / 'icons' / 'hicolor' / 'scalable' / 'apps')
foreach state : ['up', 'down', 'unknown']
        install_data(
                'org.quptime.Applet1-@0@-symbolic.svg'.format(state),
                install_dir: applet_share / 'icons' / 'hicolor' / 'symbolic' / 'apps',
        )
endforeach
# AppStream 1.0 replaced this tag, and neither version accepts the other's. It came with libadwaita 1.5.
if adwaita.version().version_compare('>=1.5')
        developer = '<developer id="org.quptime"><name>The quptime authors</name></developer>'
else
        developer = '<developer_name>The quptime authors</developer_name>'
endif
configure_file(
        input: 'org.quptime.Applet1.metainfo.xml.in',
        output: 'org.quptime.Applet1.metainfo.xml',
        configuration: {'developer': developer},
        install_dir: applet_share / 'metainfo',
)
configure_file(
        input: 'org.quptime.Applet1.service.in',
        output: 'org.quptime.Applet1.service',
        configuration: {'bindir': get_option('prefix') / get_option('bindir')},
        install_dir: dbus_dirs['dbussessionservicedir'],
)
