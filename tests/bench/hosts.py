# SPDX-License-Identifier: LGPL-2.1-or-later
"""What hosts that run `quptime-beat host` cost three nodes: writes and traffic.

A healthy host sends one request with curl every ten minutes, to the first node that answers. Here that is a follower.
The hosts are spread evenly over that period, so no two beats share a commit. A second cluster without hosts runs at
the same time. Both are measured as in rest.py.
"""

import argparse
import json
import re
import time

import bench
import figures
import netns
from bench import harness
from rest import UNITS, Side, rates
from test_http import served


def add_host(node: harness.Node, root: str, number: int) -> str:
    """Returns the URL of its beats."""
    name = f"host-{number}"
    added = node.quctl("--json=short", "check", "add", "beat", name, "--for-server")
    return f"{root}/beat/{node.check_state(name)['id']}/{json.loads(added.stdout)['token']}"


def send_beats(urls: list[str], seconds: float) -> None:
    began = time.monotonic()
    for i, url in enumerate(urls, 1):
        netns.run("curl", "-q", "-fsS", "--noproxy", "*", "--max-time", "10", f"{url}/0?findings=1")
        time.sleep(max(0, began + seconds * i / len(urls) - time.monotonic()))


def count_requests(root: str) -> None:
    port = root.rpartition(":")[2]
    netns.run("nft", "-f", "-", input=f"""
        table ip requests {{
            chain output {{
                type filter hook output priority 0;
                tcp dport {port} counter
                tcp sport {port} counter
            }}
        }}""")


def bytes_of_requests() -> int:
    return sum(map(int, re.findall(r"bytes (\d+)", netns.run("nft", "list", "table", "ip", "requests"))))


def measure(busy: Side, idle: Side, root: str, options: argparse.Namespace) -> None:
    urls = [add_host(busy.follower, root, number) for number in range(options.hosts)]
    send_beats(urls, seconds=0)
    bench.wait_until_all("up", busy.cluster.nodes, options.hosts)
    # The first beats have changed the states of their checks, and so have caused further commits.
    send_beats(urls, options.period / 10)

    def sample(side: Side) -> dict[str, list[float]]:
        for disk in side.disks:
            disk.sync()
        return side.counters()

    count_requests(root)
    before = {side: sample(side) for side in (busy, idle)}
    send_beats(urls, options.period)
    samples = {side: [before[side], sample(side)] for side in (busy, idle)}
    assert busy.is_up(options.hosts), "the cluster was not calm"

    for name in ("disk", "traffic"):
        figures.amount(name, rates(samples[busy], name)[0], UNITS[name][0])
        figures.amount(f"{name} without hosts", rates(samples[idle], name)[0], UNITS[name][0])
    unit, factor = UNITS["traffic"]
    figures.amount("traffic from and to the hosts", factor * bytes_of_requests() / options.period, unit)
    figures.amount("new terms", bench.term_of(busy.cluster) - busy.first_term)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=100)
    parser.add_argument("--period", type=float, default=600, help="seconds between two beats of a host")
    options = parser.parse_args()

    with harness.Cluster(3) as with_hosts, harness.Cluster(3) as without_hosts:
        busy, idle = Side(with_hosts), Side(without_hosts)
        with served(busy.follower, public=True) as root:
            measure(busy, idle, root, options)


if __name__ == "__main__":
    main()
