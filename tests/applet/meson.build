# SPDX-License-Identifier: LGPL-2.1-or-later
# The real applet under Xvfb. Where there is no GTK, or no X server, each test says so and counts as skipped.
fake_portal = executable('applet-fake-portal', 'fake-portal.c', dependencies: gio)
fake_shell = executable('applet-fake-shell', 'fake-shell.c', dependencies: gio)
test(
        'applet-metadata',
        python,
        args: ['-B', files('test_metadata.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 120,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
test(
        'applet-window',
        python,
        args: ['-B', files('test_applet.py')],
        suite: 'integration',
        protocol: 'tap',
        timeout: 900,
        depends: [quptimed, quctl, fake_daemon, fake_portal, fake_shell] + (adwaita.found() ? [quptime_applet] : []),
        env: {
                'QUPTIME_BUILD': meson.project_build_root(),
                'QUPTIME_PATIENCE': patience,
                'QUPTIME_FAKE_DAEMON': fake_daemon.full_path(),
                'QUPTIME_FAKE_PORTAL': fake_portal.full_path(),
        },
)
test(
        'incident',
        python,
        args: ['-B', files('test_incident.py')],
        suite: 'integration',
        protocol: 'tap',
        timeout: 900,
        depends: [quptimed, quctl, fake_shell] + (adwaita.found() ? [quptime_applet] : []),
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)
# One night in quctl, the bus, the dashboard, the applet, the private view and Cockpit. Needs root.
test(
        'all-clients',
        python,
        args: ['-B', files('../cockpit/test_clients.py')],
        suite: ['systemd', 'plain', 'release'],
        protocol: 'tap',
        timeout: 1800,
        depends: [installed, fake_shell],
        env: {
                'QUPTIME_BUILD': meson.project_build_root(),
                'QUPTIME_PATIENCE': patience,
                'PYTHONPATH': '@0@/systemd:@0@/pages:@0@/applet:@0@/tui'.format(meson.project_source_root() / 'tests'),
        },
)
