# SPDX-License-Identifier: LGPL-2.1-or-later
# Its suites decide in which build and in which run a test is. tools/test-parts has the rule.
#   unit, basic   in tools/test, with gcc. They may need no server and no root
#   slow          a unit test that tools/test leaves to .ci/run
#   plain         only with gcc: it measures, only computes, looks at sources, or needs the service as it is shipped.
#                 The sanitized build has all others, because it finds more
#   both          in both builds; a comment gives the reason
#   background    plain, and may take any time. It uses the processors while other tests wait
#   release       only in tools/check-release, with gcc
#   databases     with "release": in a part of its own, which also has MySQL and MongoDB
#   terraform     likewise, with Terraform
python = find_program('/usr/bin/python3')
sanitized = get_option('b_sanitize') != 'none'
build_suites = {
        'alerts-property': ['plain'], # only computes, sanitized for over two minutes
        'core-lossy-lines': ['plain', 'slow'], # only computes
        'core-verdicts': ['plain'], # only computes; ten times as long if sanitized
        'ctl-verbs': ['plain'], # compares texts, and starts quctl 1,700 times
        'http-server': ['both'], # its bound of memory holds only without sanitizers
        'node-power-loss': ['plain', 'slow'], # only computes; the sanitized build has time for a third of the crash points
        'overload': ['plain'], # measures
        'secrets': ['both'], # only a plain quctl must hide its arguments within 100 ms
        'silent_targets': ['plain'], # measures how late probes are
        'store-database': ['slow'], # opens many damaged files
        'former-layout': ['slow'], # cuts the power in each step of a conversion
        'strangers': ['both'], # its bounds of memory hold only without sanitizers
        'transport-stranger': ['both'], # the same
        'tour': ['basic', 'plain'],
}

# The tests of probes and senders with real daemons. tools/check-port runs them and the unit tests on other systems.
port_tests = ['channels', 'conditions', 'doctor', 'endpoints', 'redirects', 'relays', 'silent_targets', 'visitor', 'web']
foreach name : port_tests + ['oauth', 'tls', 'tls_groups']
        build_suites += {name: build_suites.get(name, []) + ['port']}
endforeach

# Stretches every time-out of the tests: many run at the same time, and sanitized programs are slower.
patience = sanitized ? '3' : '2'

# A finding of a sanitizer must fail the test, also if the test expects a failure (exit code 1).
test_env = sanitized ? [
        'ASAN_OPTIONS=exitcode=99:detect_stack_use_after_return=1',
        'UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1:exitcode=99',
] : []
# Plain "meson test" is for packagers, and runs the unit tests. With "--suite quptime", it can run any test.
not_unit = ['acceptance', 'bench', 'chaos', 'integration', 'lint', 'model', 'release', 'sim', 'systemd', 'tui']
add_test_setup(
        'normal',
        is_default: true,
        exe_wrapper: find_program('alone'),
        env: test_env,
        exclude_suites: not_unit + (sanitized ? ['plain'] : []),
)
add_test_setup('nicely', exe_wrapper: find_program('nicely'), timeout_multiplier: 3)

# A test must name all that it needs, because tools/test NAME builds nothing else.
programs = [quptimed, quctl, quptime_runner] + (libsoup_server.found() ? [quptime_http] : [])
installed = programs + [interfaces_manual, html_manual] + roff_manuals + page_manuals + yaml_manuals + (adwaita.found() ? [quptime_applet] : [])

inside = static_library('inside', 'inside.c', dependencies: pure_dep)

subdir('template')
# its place in the build folder is part of its promise: build/tests/template-vectors CASES.jsonl DATA.json
template_vectors = executable(
        'template-vectors',
        template_test_sources + files('template/vectors.c'),
        dependencies: pure_dep,
)
foreach cases : ['public', 'random_public']
        test(
                'template-vectors-' + cases,
                template_vectors,
                args: [template_data / cases + '.jsonl', template_data / 'data.json'],
                suite: 'unit',
                timeout: 600,
        )
endforeach
channel_vectors = executable('channel-vectors', 'channel-vectors.c', dependencies: shell_dep)
test(
        'channel-vectors',
        channel_vectors,
        args: files('data/channels/vectors.jsonl', 'data/channels/by_hand.jsonl'),
        suite: 'unit',
        timeout: 600,
)
test(
        'history-cases',
        executable('history-cases', 'history-cases.c', dependencies: [pure_dep, json_glib]),
        args: files('data/history/cases.jsonl'),
        suite: 'unit',
        timeout: 300,
)
test(
        'template-manual',
        python,
        args: ['-B', files('template/test_manual.py'), quctl, meson.project_source_root() / 'man' / 'quptime-templates.7'],
        suite: 'unit',
        protocol: 'tap',
        timeout: 300,
)
notification_scenarios = executable(
        'notification-scenarios',
        files('notifications/scenarios.c'),
        dependencies: [pure_dep, json_glib],
)
foreach cases, build : {'hand': [], 'random_public': ['plain', 'slow']}
        test(
                'notification-scenarios-' + cases,
                notification_scenarios,
                args: files('notifications' / cases + '.jsonl'),
                suite: ['unit'] + build,
                timeout: 900,
        )
endforeach
# Tests start in this order. Those that wait come first; those that compute use the processors meanwhile.
subdir('systemd')
subdir('pages')
subdir('cockpit')
subdir('chaos') # its shim also sets the clock in integration/
subdir('integration')
subdir('versions')
subdir('tui')
subdir('acceptance')
subdir('unit')
subdir('applet')
subdir('model')
subdir('sim')
subdir('judge')
subdir('fuzz')
subdir('lint')
subdir('bench') # measures, so each of its tests runs alone
