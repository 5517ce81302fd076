# SPDX-License-Identifier: LGPL-2.1-or-later
# The commands of the README and of docs/*.md, run as they are written. page.py describes the format.
foreach t, suite : {'setup': 'systemd', 'operations': 'systemd', 'problems': 'systemd', 'web': 'systemd', 'api': 'systemd', 'maintenance': 'integration', 'nodes': 'integration', 'growing': 'integration', 'customers': 'integration', 'subscribers': ['integration', 'release'], 'text': ['lint', 'basic'], 'manual': ['lint', 'basic']}
        test(
                'pages-' + t,
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: [suite, 'plain'],
                protocol: 'tap',
                timeout: 1800,
                depends: installed,
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach

foreach t : ['readme', 'address', 'job_window', 'sign_on', 'sites']
        test(
                'pages-' + t.replace('_', '-'),
                python,
                args: ['-B', files('test_' + t + '.py')],
                suite: ['systemd', 'release'],
                protocol: 'tap',
                timeout: t == 'sites' ? 3000 : 1800,
                depends: installed,
                env: {'QUPTIME_BUILD': meson.project_build_root(), 'QUPTIME_PATIENCE': patience},
        )
endforeach
