# SPDX-License-Identifier: LGPL-2.1-or-later
quptime_sim = executable(
        'quptime-sim',
        files(
                'archives.c',
                'blind-spots.c',
                'callers.c',
                'clocks.c',
                'customers.c',
                'disk.c',
                'editors.c',
                'faults.c',
                'findings.c',
                'gateways.c',
                'history-file.c',
                'history-replay.c',
                'homes.c',
                'own-hosts.c',
                'hurt.c',
                'jobs.c',
                'liars.c',
                'lines.c',
                'long-faults.c',
                'main.c',
                'network.c',
                'node.c',
                'offices.c',
                'on-call.c',
                'operators.c',
                'oracle-blindness.c',
                'oracle-clocks.c',
                'oracle-customers.c',
                'oracle-end.c',
                'oracle-episodes.c',
                'oracle-failures.c',
                'oracle-history.c',
                'oracle-holds.c',
                'oracle-inboxes.c',
                'oracle-level.c',
                'oracle-marks.c',
                'oracle-notices.c',
                'oracle-outputs.c',
                'oracle-pagers.c',
                'oracle-protocol.c',
                'oracle-reach.c',
                'oracle-recoveries.c',
                'oracle-rests.c',
                'oracle-retries.c',
                'oracle-rules.c',
                'oracle-sharing.c',
                'oracle-silence.c',
                'oracle-verdicts.c',
                'oracle-voters.c',
                'oracle-waits.c',
                'oracle-work.c',
                'oracle.c',
                'pagers.c',
                'play.c',
                'plots.c',
                'recurring.c',
                'rejections.c',
                'relays.c',
                'removals.c',
                'resolvers.c',
                'scene.c',
                'scripts.c',
                'self-watch.c',
                'stage.c',
                'takeovers.c',
                'targets.c',
                'unstable.c',
                'upgrades.c',
                'waits.c',
        ),
        link_with: inside,
        dependencies: pure_dep,
        # For oracle-rests.c and upgrades.c.
        link_args: ['-Wl,--wrap=rests_awake', '-Wl,--wrap=rests_note', '-Wl,--wrap=level_decide'],
)
# In both builds: the gcc build plays many seeds, the sanitized build looks at the memory of a few.
test(
        'sim',
        quptime_sim,
        suite: ['sim', 'both', 'basic'],
        args: ['--seeds', sanitized ? '1..15' : '1..50'],
        timeout: 1800,
)
# Seeds that have once failed.
foreach seed : ['352', '403', '31370802', '31370985', '41001049', '41002167', '270108056']
        test('sim-' + seed, quptime_sim, suite: ['sim', 'plain'], args: ['--seeds', seed], timeout: 300)
endforeach
# These all have on-call services that share incidents.
test('sim-pagers', quptime_sim, suite: ['sim', 'plain'], args: ['--seeds', '2001..2050'], timeout: 1800)
# These all have pipelines that read and wait.
test('sim-turns', quptime_sim, suite: ['sim', 'plain'], args: ['--seeds', '2901..2950'], timeout: 1800)
test('sim-callers', quptime_sim, suite: ['sim', 'plain'], args: ['--seeds', '2351..2400'], timeout: 1800)
# These all have customers.
test('sim-customers', quptime_sim, suite: ['sim', 'plain'], args: ['--seeds', '2601..2650'], timeout: 1800)
test('sim-more', quptime_sim, suite: ['sim', 'release'], args: ['--seeds', '51..2000'], timeout: 3600)
test(
        'sim-scenes',
        python,
        args: ['-B', files('test_scenes.py')],
        suite: ['sim', 'release'],
        protocol: 'tap',
        timeout: 900,
        depends: quptime_sim,
        env: {'QUPTIME_BUILD': meson.project_build_root()},
)
test(
        'sim-replay',
        python,
        args: ['-B', files('test_replay.py'), quptime_sim],
        suite: ['sim', 'plain'],
        protocol: 'tap',
        timeout: 300,
)

test(
        'sim-month',
        executable(
                'quptime-month',
                files('month.c', 'history-file.c', 'history-replay.c', '../unit/core/archives.c', '../unit/core/cluster.c'),
                link_with: inside,
                dependencies: pure_dep,
                link_args: cluster_link_args,
        ),
        suite: ['sim', 'plain'],
        protocol: 'tap',
        args: ['--tap'],
        timeout: 300,
)

# With QUPTIME_LONG=1, and in tools/bench, it has 50 nodes and 20,000 checks.
test(
        'sim-large',
        executable('quptime-large', files('crowd.c', 'large.c'), link_with: inside, dependencies: pure_dep),
        suite: ['sim', 'plain'],
        timeout: 1800,
)

test(
        'sim-mutants',
        python,
        args: ['-B', files('mutants.py'), '--check', meson.project_source_root()],
        suite: ['sim', 'plain', 'basic'],
        timeout: 300,
)

# What a page is worth (docs/development/truth.md): here some weeks; the year is run by hand, tools/sim --truth.
quptime_truth = executable(
        'quptime-truth',
        files(
                'truth-cluster.c',
                'truth-inbox.c',
                'truth-lead.c',
                'truth-partial.c',
                'truth-rules.c',
                'truth-score.c',
                'truth-world.c',
                'truth.c',
        ),
        dependencies: pure_dep,
)
test('truth', quptime_truth, suite: ['sim', 'plain'], args: ['--assert', '--checks', '10', '--days', '40'], timeout: 300)
