# SPDX-License-Identifier: LGPL-2.1-or-later
# Real daemons; each file speaks TAP.
disk_shim = shared_library('disk-shim', 'disk-shim.c', override_options: ['b_sanitize=none'])
# the longest first, so that none of them runs alone at the end
foreach t : [
        'maintenance',
        'api',
        'joining',
        'invitations',
        'node_token',
        'nat',
        'uplink',
        'liar',
        'lines',
        'trials',
        'wait',
        'tokens',
        'private_checks',
        'visitor',
        'disk',
        'endpoints',
        'conditions',
        'web',
        'completion',
        'partition',
        'beginning',
        'small',
        'quctl',
        'secrets',
        'main_job',
        'tour',
        'relays',
        'tls',
        'grpc',
        'tunnels',
        'add_office',
        'late_failures',
        'oauth',
        'offices',
        'login_first',
        'sessions',
        'quote_body',
        'url_keys',
        'beat',
        'beat_tls',
        'crontab',
        'brokers',
        'channels',
        'alertmanager',
        'shared_incidents',
        'faults',
        'credentials',
        'database_clients',
        'config',
        'replace',
        'leftovers',
        'turns',
        'import',
        'import_add',
        'import_pages',
        'import_stored',
        'import_exporter',
        'verbs',
        'runner',
        'advice',
        'doctor',
        'status_page',
        'resolving',
        'feed',
        'front_ends',
        'many_checks',
        'tags',
        'customers',
        'http',
        'http_alone',
        'in_container',
        'prometheus',
        'proxy_example',
        'history',
        'response_times',
        'one_host',
        'evidence',
        'reports',
        'customer_reports',
        'many_pages',
        'restore',
        'typed',
        'hand_edit',
        'templates',
        'environment',
        'odd_hosts',
        'strangers',
        'redirects',
        'signals',
        'unstable',
        'worse',
] + (curl_tls == 'openssl' ? ['tls_groups'] : [])
        test(
                t,
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: ['integration'] + build_suites.get(t, []),
                protocol: 'tap',
                timeout: 900,
                depends: programs + [disk_shim, chaos_shim],
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach

# The importer's quick tests. They start no daemon.
foreach t : ['import_gatus', 'import_kuma', 'import_databases', 'import_lists', 'import_meanings']
        test(
                t,
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: ['integration', 'basic', 'importer'],
                protocol: 'tap',
                timeout: 900,
                depends: quctl,
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach

# PostgreSQL and MySQL: false servers, a short test of each real one, and all their failures.
foreach t, suites : {
        'login': ['basic', 'port'],
        'sql': ['port'],
        'sql_failures': ['release', 'databases'],
        'poolers': ['release', 'databases', 'port'],
        'connection_control': ['release', 'databases'],
}
        test(
                t,
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: ['integration'] + suites,
                protocol: 'tap',
                timeout: 'release' in suites ? 3000 : 900,
                depends: [quptimed, quctl, quptime_probe],
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach

foreach t : ['deployments', 'login_apps', 'unvisited_page']
        test(
                t,
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: ['integration', 'release'],
                protocol: 'tap',
                timeout: 900,
                depends: programs + [disk_shim],
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach

test(
        'broker_failures',
        python,
        args: ['-B', files('test_broker_failures.py')],
        suite: ['integration', 'release', 'databases'],
        protocol: 'tap',
        timeout: 1800,
        depends: [quptimed, quctl],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

test(
        'frozen_databases',
        python,
        args: ['-B', files('test_frozen_databases.py')],
        suite: ['integration', 'release', 'databases'],
        protocol: 'tap',
        timeout: 900,
        depends: programs,
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

test(
        'slow_site',
        python,
        args: ['-B', files('test_slow_site.py')],
        suite: ['integration', 'release'],
        protocol: 'tap',
        timeout: 3000,
        depends: [quptimed, quctl],
        env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
)

# These run alone, after all others. The first takes all processors for some seconds; the second compares delays.
foreach t : ['overload', 'silent_targets']
        test(
                t,
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: ['integration'] + build_suites[t],
                protocol: 'tap',
                is_parallel: false,
                priority: -1,
                timeout: 300,
                depends: [quptimed, quctl],
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach
