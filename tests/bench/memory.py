# SPDX-License-Identifier: LGPL-2.1-or-later
"""The memory of three nodes: its peak while checks are added, what stays resident, and its peak in a further apply.

A quarter each of the checks are http, https, tcp and icmp. By default they are daily, so no probe is under way
at the end.
One build runs after the other: on an overloaded machine probes pile up, and would decide the result.
"""

import argparse
import time

import bench
import figures
from fleet import Fleet, apply_checks, check_entry


def peak_mib(nodes):
    return max(bench.memory_mib(node.process.pid) for node in nodes)


def measure(build, options):
    """In MiB, by the name of the figure."""
    with Fleet() as fleet, bench.clusters(lambda: fleet.cluster(3), [build]) as (cluster,):
        nodes = cluster.with_real_elections().up().nodes
        fleet.add_checks(nodes[0], options.checks, options.interval)
        bench.wait_until_all("up", nodes[:1], options.checks)
        time.sleep(options.rest)
        master, *followers = (bench.memory_mib(node.process.pid, "VmRSS") for node in nodes)
        found = {"master": master, "follower": max(followers), "peak": peak_mib(nodes)}
        apply_checks(nodes[0], [check_entry("further", "tcp", fleet.target("tcp", 0), 86400)])
        return {**found, "peak of a further apply": peak_mib(nodes)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--rest", type=float, default=65, help="in seconds")
    parser.add_argument("--interval", type=int, default=86400, help="in seconds")
    options = parser.parse_args()

    sides = [measure(build, options) for build in bench.BUILDS]
    for name in sides[0]:
        figures.ratio(name, "MiB", *([side[name]] for side in sides))
    figures.amount("promised peak", sides[0]["peak"], "MiB")


if __name__ == "__main__":
    main()
