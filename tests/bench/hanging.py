# SPDX-License-Identifier: LGPL-2.1-or-later
"""The peak memory of a node whose HTTPS targets accept each connection and then stay silent.

Both builds probe the same targets at the same time. Each probe waits for its whole timeout.
"""

import argparse
import contextlib
import socket

import bench
import figures
from bench import harness
from fleet import ADDRESSES, apply_checks, check_entry

BACKLOG = 4096  # the kernel completes this many connections for a listener that never accepts


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--interval", type=int, default=60, help="in seconds")
    options = parser.parse_args()

    with contextlib.ExitStack() as stack:
        listeners = [stack.enter_context(socket.create_server((address, 0), backlog=BACKLOG))
                     for address in ADDRESSES for _ in range(8)]
        urls = ["https://{}:{}".format(*listener.getsockname()) for listener in listeners]
        entries = [check_entry(f"silent-{i}", "https", f"{urls[i % len(urls)]}/{i}", options.interval)
                   for i in range(options.checks)]
        nodes = [cluster.up().nodes[0] for cluster in stack.enter_context(bench.clusters(lambda: harness.Cluster(1)))]
        bench.at_once(lambda node: apply_checks(node, entries), nodes)
        bench.wait_until_all("down", nodes, options.checks)
        figures.ratio("peak memory", "MiB", *([bench.memory_mib(node.process.pid)] for node in nodes))


if __name__ == "__main__":
    main()
