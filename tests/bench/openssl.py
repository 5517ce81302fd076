# SPDX-License-Identifier: LGPL-2.1-or-later
"""The CPU time of an HTTPS probe if libcurl uses OpenSSL, against GnuTLS.

Two daemons of one build probe the same targets at the same time. They differ only in the libcurl that they link.
OpenSSL has its defaults: a host's openssl.cnf may ask for a costlier key exchange than GnuTLS makes.
"""

import argparse
import os
import time

import bench
import figures
from bench import harness
from fleet import Fleet

INTERVAL = 5  # seconds


def reading(node: harness.Node) -> tuple[float, int]:
    return bench.cpu_seconds(node.process.pid), bench.counters(node)["probes_ok"]


def one_round(nodes: list[harness.Node], seconds: float) -> list[float]:
    """The microseconds of each daemon for one probe."""
    before = [reading(node) for node in nodes]
    time.sleep(seconds)
    after = [reading(node) for node in nodes]
    return [(now[0] - then[0]) / (now[1] - then[1]) * 1e6 for now, then in zip(after, before)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rate", type=int, default=50, help="probes a second")
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()

    with Fleet(["https"]) as fleet, fleet.cluster(1) as with_openssl, fleet.cluster(1) as with_gnutls:
        os.environ["OPENSSL_CONF"] = os.devnull
        with_openssl.nodes[0].programs = fleet.folder
        (fleet.folder / "quptimed").symlink_to(bench.HELPERS / "bench" / "quptimed-openssl")
        (fleet.folder / "quctl").symlink_to(harness.QUCTL)
        nodes, count = [cluster.up().nodes[0] for cluster in (with_openssl, with_gnutls)], options.rate * INTERVAL
        for node in nodes:
            fleet.add_checks(node, count, INTERVAL)
        bench.wait_until_all("up", nodes, count)
        rounds = [one_round(nodes, INTERVAL) for _ in range(options.rounds)]
        figures.ratio("OpenSSL against GnuTLS", "µs", *zip(*rounds))
        figures.amount("failed probes", sum(bench.counters(node)["probes_failed"] for node in nodes))


if __name__ == "__main__":
    main()
