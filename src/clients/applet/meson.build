# SPDX-License-Identifier: LGPL-2.1-or-later
# The parts that need no display are a library, so that unit tests can use them.
libquptime_applet = static_library(
        'quptime-applet-model',
        'board.c',
        'due.c',
        'feed.c',
        'grouped.c',
        'hosts.c',
        'notifications.c',
        'requests.c',
        'row.c',
        'settings.c',
        'slots.c',
        'summary.c',
        'text.c',
        include_directories: src_inc,
        dependencies: [ctl_dep, gio],
)
applet_dep = declare_dependency(
        link_with: libquptime_applet,
        include_directories: src_inc,
        dependencies: [ctl_dep, gio],
)

adwaita = dependency('libadwaita-1', version: '>=1.2', required: get_option('applet'))
if adwaita.found()
        subdir('data')
        quptime_applet = executable(
                'quptime-applet',
                'application.c',
                'check-list.c',
                'details.c',
                'dialogs.c',
                'options.c',
                'panel-menu.c',
                'panel.c',
                'tips.c',
                'unit.c',
                'wake.c',
                'widgets.c',
                'window.c',
                '../../quptime-applet.c',
                applet_resources,
                dependencies: [applet_dep, adwaita],
                # Use exactly the API of Debian 12, without deprecation warnings from newer versions.
                c_args: [
                        '-DGDK_VERSION_MIN_REQUIRED=GDK_VERSION_4_8',
                        '-DGDK_VERSION_MAX_ALLOWED=GDK_VERSION_4_8',
                        '-DADW_VERSION_MIN_REQUIRED=ADW_VERSION_1_2',
                        '-DADW_VERSION_MAX_ALLOWED=ADW_VERSION_1_2',
                ],
                install: true,
        )
endif
