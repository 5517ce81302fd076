# SPDX-License-Identifier: LGPL-2.1-or-later
# The types of the daemon's data come from its tables. They are committed, so that the page needs no build.
declarations = [
        files('declarations.sh'),
        executable('declarations', 'declarations.c', dependencies: [shell_dep, ctl_dep]),
        meson.project_source_root() / 'src' / 'cockpit' / 'daemon.d.ts',
]
run_target('cockpit-declarations', command: declarations + ['renew'])
test('cockpit-declarations', find_program('/bin/sh'), args: declarations + ['compare'], suite: ['unit', 'plain'])

# Misspelled members and methods must fail the type check. Needs tsc.
test(
        'cockpit-types',
        python,
        args: ['-B', files('test_types.py')],
        suite: ['lint', 'plain'],
        timeout: 600,
)

test(
        'cockpit-tags',
        python,
        args: ['-B', files('test_tags.py')],
        suite: ['lint', 'plain'],
        timeout: 600,
)

test(
        'cockpit-advice',
        python,
        args: ['-B', files('test_advice.py')],
        suite: ['lint', 'plain'],
        timeout: 600,
)

# The page in Chromium, against real Cockpit on a booted node. Needs root.
test(
        'cockpit-page',
        python,
        args: ['-B', files('test_page.py')],
        suite: ['systemd', 'plain'],
        protocol: 'tap',
        timeout: 1800,
        depends: installed,
        env: {
                'QUPTIME_BUILD': meson.project_build_root(),
                'QUPTIME_PATIENCE': patience,
                'PYTHONPATH': '@0@/systemd:@0@/pages'.format(meson.project_source_root() / 'tests'),
        },
)

# A night with the default times, through a VPN. Needs root.
test(
        'cockpit-phone',
        python,
        args: ['-B', files('test_phone.py')],
        suite: ['systemd', 'plain', 'release'],
        protocol: 'tap',
        timeout: 1800,
        depends: installed,
        env: {
                'QUPTIME_BUILD': meson.project_build_root(),
                'QUPTIME_PATIENCE': patience,
                'PYTHONPATH': '@0@/systemd:@0@/pages'.format(meson.project_source_root() / 'tests'),
        },
)

# The page as a container serves it, and its login, with a plain daemon.
test(
        'cockpit-service',
        python,
        args: ['-B', files('test_service.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# Staying logged in to that page, and forms that outlast the connection.
test(
        'cockpit-login',
        python,
        args: ['-B', files('test_login.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 900,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The whole demo, and then its browser client.
test(
        'cockpit-demo',
        python,
        args: ['-B', files('test_demo.py')],
        suite: ['integration', 'plain', 'release'],
        protocol: 'tap',
        timeout: 900,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The lists of checks and alerts, likewise.
test(
        'cockpit-lists',
        python,
        args: ['-B', files('test_lists.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The changes of many checks, likewise.
test(
        'cockpit-selection',
        python,
        args: ['-B', files('test_selection.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# Notes and false alarms, by two users at once, likewise.
test(
        'cockpit-incidents',
        python,
        args: ['-B', files('test_incidents.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 900,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The loading of forms and views, likewise.
test(
        'cockpit-loading',
        python,
        args: ['-B', files('test_loading.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The page of a check and its chart, likewise.
test(
        'cockpit-chart',
        python,
        args: ['-B', files('test_chart.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 900,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The dialogs for jobs and servers, the first steps and the settings, likewise.
test(
        'cockpit-first-days',
        python,
        args: ['-B', files('test_first_days.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs + [html_manual],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The tokens of the HTTP API, likewise.
test(
        'cockpit-tokens',
        python,
        args: ['-B', files('test_tokens.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The form for a database, likewise.
test(
        'cockpit-databases',
        python,
        args: ['-B', files('test_databases.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The page of a check that logs in, likewise.
test(
        'cockpit-login-checks',
        python,
        args: ['-B', files('test_login_checks.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The import and its upload, likewise.
test(
        'cockpit-import',
        python,
        args: ['-B', files('test_import.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The size of the page's messages. The long form runs in Firefox.
foreach name, long : {'cockpit-sizes': '', 'cockpit-sizes-firefox': '1'}
        test(
                name,
                python,
                args: ['-B', files('test_sizes.py')],
                suite: ['integration', 'plain'] + (long == '' ? [] : ['release']),
                protocol: 'tap',
                timeout: 900,
                depends: programs,
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience, 'QUPTIME_LONG': long},
        )
endforeach

# Which headers of HTTP/2 Chromium and Firefox refuse.
test(
        'http2-headers',
        python,
        args: ['-B', files('test_http2_headers.py')],
        suite: ['integration', 'plain', 'release'],
        protocol: 'tap',
        timeout: 600,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# Late results, the effects of a change, and errors, with three plain daemons.
test(
        'cockpit-forms',
        python,
        args: ['-B', files('test_forms.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# Each form that edits or removes, while a colleague changes its subject.
test(
        'cockpit-revisions',
        python,
        args: ['-B', files('test_revisions.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 900,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# The forms for nodes and backups, with plain daemons.
test(
        'cockpit-nodes',
        python,
        args: ['-B', files('test_nodes.py')],
        suite: ['integration', 'plain'],
        protocol: 'tap',
        timeout: 600,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# Who may use those forms on a host. Needs root.
test(
        'cockpit-roles',
        python,
        args: ['-B', files('test_roles.py')],
        suite: ['systemd', 'plain', 'release'],
        protocol: 'tap',
        timeout: 1800,
        depends: installed,
        env: {
                'QUPTIME_BUILD': meson.project_build_root(),
                'QUPTIME_PATIENCE': patience,
                'PYTHONPATH': '@0@/systemd:@0@/pages'.format(meson.project_source_root() / 'tests'),
        },
)

# The public status page in Chromium, with a real daemon.
foreach t, script : {'page': 'test_public_page.py', 'logo': 'test_logo.py'}
        test(
                'public-' + t,
                python,
                args: ['-B', files(script)],
                suite: ['integration', 'plain'],
                protocol: 'tap',
                timeout: 600,
                depends: programs,
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach
