# SPDX-License-Identifier: LGPL-2.1-or-later
"""The resident memory of three calm nodes, once each check has been probed.

A quarter each of the checks are http, https, tcp and icmp. They are daily, so no probe is under way at the end.
One build runs after the other: on an overloaded machine probes pile up, and would decide the result.
"""

import argparse
import time

import bench
import figures
from fleet import Fleet


def resident_mib(build, options):
    """Of the master, and of the larger follower."""
    with Fleet() as fleet, bench.clusters(lambda: fleet.cluster(3), [build]) as (cluster,):
        nodes = cluster.with_real_elections().up().nodes
        fleet.add_checks(nodes[0], options.checks, interval=86400)
        bench.wait_until_all("up", nodes[:1], options.checks)
        time.sleep(options.rest)
        master, *followers = (bench.memory_mib(node.process.pid, "VmRSS") for node in nodes)
        return master, max(followers)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--rest", type=float, default=65, help="in seconds")
    options = parser.parse_args()

    masters, followers = zip(*(resident_mib(build, options) for build in bench.BUILDS))
    figures.ratio("master", "MiB", *([mib] for mib in masters))
    figures.ratio("follower", "MiB", *([mib] for mib in followers))


if __name__ == "__main__":
    main()
