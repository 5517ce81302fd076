# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a node costs in clusters of 3, 9 and 15 with --probes 3, and whether 15 nodes report each outage once.

In the largest cluster, the master and two other nodes are killed. Then all targets fail, before any takeover.
"""

import argparse
import collections
import json
import statistics
import subprocess
import sys
import time

import bench
from bench import harness
from fleet import Fleet

N_KILLED = 3

Cost = collections.namedtuple("Cost", "probes busiest follower_cpu master_cpu")


def count_probes(node):
    reply = subprocess.check_output(["busctl", f"--address=unix:path={node.socket}", "--json=short", "call",
                                     "org.quptime1", "/org/quptime1", "org.quptime1.Manager", "GetCounters"])
    counters = json.loads(reply)["data"][0]
    return sum(counters[name]["data"] for name in ("probes_ok", "probes_failed", "probes_abstained")
               if name in counters)


def await_state(node, state, count):
    def reached():
        return sum(check["state"] == state for check in node.status()["checks"] if check["type"] == "tcp") == count
    harness.wait_for(f"all checks are {state}", reached, seconds=120, every=1)


def measure(cluster, seconds):
    """Probes a second, and CPU time in percent of a core."""
    def sample():
        return [(time.monotonic(), count_probes(node), bench.cpu_seconds(node.process.pid)) for node in cluster.nodes]

    before = sample()
    time.sleep(seconds)
    probes, cpu = zip(*(((b[1] - a[1]) / (b[0] - a[0]), 100 * (b[2] - a[2]) / (b[0] - a[0]))
                        for a, b in zip(before, sample())))
    master = cluster.nodes.index(cluster.settled())
    return Cost(statistics.mean(probes), max(probes), statistics.mean(cpu[:master] + cpu[master + 1:]), cpu[master])


def survive(fleet, cluster, count):
    """Returns whether each check went down once and came up once, and nothing else happened to it."""
    witness = cluster.nodes[-1]
    watch = bench.Watch(witness)
    master = cluster.settled()
    for node in [master, *(node for node in cluster.nodes if node is not master)][:N_KILLED]:
        node.kill()
    fleet.stop()
    began = time.monotonic()
    await_state(witness, "down", count)
    lasted = max(at for at, name, *_ in watch.events if name.startswith("fleet-")) - began
    fleet.start()
    await_state(witness, "up", count)

    def changes():
        found = collections.defaultdict(list)
        for _, name, _, state in list(watch.events):
            found[name].append(state)
        return [found[f"fleet-{i}"] for i in range(count)]

    harness.wait_for("the last signal arrives", lambda: all(states[-1:] == ["up"] for states in changes()))
    watch.stop()
    n_wrong = sum(states != ["down", "up"] for states in changes())
    print(f"\n{N_KILLED} of {len(cluster.nodes)} nodes killed, then all targets failed: the last check was down after "
          f"{lasted:.0f} s. {n_wrong} of {count} checks did not change exactly to down and back.")
    return n_wrong == 0


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=1500)
    parser.add_argument("--interval", type=int, default=10, help="in seconds")
    options = parser.parse_args()

    costs = {}
    with Fleet(["tcp"]) as fleet:
        for size in (3, 9, 15):
            with fleet.cluster(size) as cluster:
                first = cluster.up().nodes[0]
                first.quctl("cluster", "edit", "--probes", "3")
                fleet.add_checks(first, options.checks, options.interval)
                await_state(first, "up", options.checks)
                time.sleep(options.interval)  # the first probes are not spread over the interval
                costs[size] = measure(cluster, 3 * options.interval)
                is_true = size < 15 or survive(fleet, cluster, options.checks)

    bench.table(f"{options.checks} TCP checks at {options.interval} s with --probes 3 ({bench.machine()})",
                ["nodes", "probes a second, mean", "busiest node", "CPU of a follower, %", "CPU of the master, %"],
                [[size, *cost] for size, cost in costs.items()])
    ratio = costs[9].probes / costs[3].probes
    bench.aim("probes of one node, nine nodes against three", f"{ratio:.2f} with `--probes 3`", "a third")
    return 0 if is_true and ratio < 0.36 else 1


if __name__ == "__main__":
    sys.exit(main())
