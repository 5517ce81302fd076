# SPDX-License-Identifier: LGPL-2.1-or-later
# without a display; the window itself is tests/applet/
applet_test_dep = declare_dependency(
        compile_args: ['-DDBUS_XML_FOLDER="@0@"'.format(meson.project_source_root() / 'dbus')],
        dependencies: applet_dep,
)
unit_tests += [
        ['applet-board', files('test-board.c'), applet_test_dep],
        ['applet-feed', files('test-feed.c'), applet_test_dep],
        ['applet-notifications', files('test-notifications.c'), applet_test_dep],
]
if libsoup_server.found()
        unit_tests += [['front-ends', files('test-front-ends.c'), declare_dependency(dependencies: [applet_dep, http_dep])]]
endif
