# SPDX-License-Identifier: LGPL-2.1-or-later
quptime_judge = executable(
        'quptime-judge',
        files('main.c', 'flaky.c', 'known.c', 'laws.c', 'mails.c', 'nights.c'),
        files('report.c', 'script.c', 'servers.c', 'spoil.c', 'stories.c', 'truth.c'),
        files('noise.c', 'steps.c', 'twins.c', 'worse.c'),
        files('everyday.c', 'everyday-outputs.c', '../sim/history-file.c', '../sim/history-replay.c'),
        files('../unit/core/archives.c', '../unit/core/cluster.c', '../../src/daemon/archive/rows.c'),
        files('../../src/daemon/reports/digest.c', '../../src/daemon/reports/text.c'),
        c_args: '-DKNOWN_FAILURES="@0@"'.format(meson.current_source_dir() / 'known-failures.txt'),
        link_with: [libquptime_api, inside],
        link_args: cluster_link_args,
        dependencies: [pure_dep, libsystemd],
)
# A day of three nodes takes thirty times as long as a day of one. With QUPTIME_LONG=1, each test plays all of its days.
foreach t : [
        ['judge', ['both', 'basic'], ['--every', sanitized ? '769' : '101']],
        ['judge-alone', ['plain'], ['three+ladder/*/alone']],
        ['judge-poor-lines', ['plain'], ['three/poor-lines/early/acked-gateway', 'three/reboot/early/choked-lines']],
        ['judge-one-node', ['plain'], ['--every', '3', 'one*']],
        ['judge-stories', ['plain'], ['story/one/*', 'story/three/*/1']],
        ['judge-twins', ['plain'], ['twin/one/*trifle*/*database', 'twin/one/trifle/acked/*', 'twin/one/*outage*/refusal']],
        ['judge-overloaded-host', ['plain'], ['twin/one/overloaded-host/*']],
        ['judge-noise', ['plain'], ['noise/one/*-20', 'noise/one/*data*', 'noise/one/*five*', 'noise/one/*ceph*']],
        ['judge-nights', ['plain'], ['--every', '7', 'night/one/*']],
]
        test(t[0], quptime_judge, suite: ['sim'] + t[1], args: t[2], timeout: 900)
endforeach
foreach part : ['1', '2', '3', '4']
        test(
                'judge-all-' + part,
                quptime_judge,
                suite: ['sim', 'release', 'days'],
                args: ['--part', part + '/4', '*'],
                timeout: 3600,
        )
endforeach
test('judge-spoiled', quptime_judge, suite: ['sim', 'release', 'days'], args: '--spoil', timeout: 900)
test('judge-known', quptime_judge, suite: ['sim', 'release', 'days'], args: '--known', timeout: 900)
