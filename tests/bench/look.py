# SPDX-License-Identifier: LGPL-2.1-or-later
"""What quptime-beat costs a healthy server, beside a scrape of node_exporter with its systemd collector.

The server is a booted host with the lines that "--for-server" prints. Processes and CPU time are those of the whole
host, so both sides include the answers of systemd. The node and the scraper run elsewhere.
One of ten looks sends a beat, as under the timer.
"""

import argparse
import sys
from collections.abc import Callable

import figures
from builds import ROOT

sys.path.insert(0, str(ROOT / "tests" / "systemd"))
import bed  # noqa: E402

N_RUNS = 10
FORGET_LAST_BEAT = "for state in /run/quptime-beat/????????????????; do echo never >$state; done"


def count(server: bed.Node) -> tuple[int, float]:
    """Returns the last process ID, and the milliseconds of CPU time."""
    words = server.run("cat", "/proc/sys/kernel/ns_last_pid", "/sys/fs/cgroup/cpu.stat").stdout.split()
    return int(words[0]), int(words[words.index("usage_usec") + 1]) / 1000


def cost_each(server: bed.Node, repeat: Callable[[int], object]) -> tuple[float, ...]:
    """Subtracts the cost of counting, and of entering the host."""
    first = count(server)
    repeat(0)
    second = count(server)
    repeat(N_RUNS)
    return tuple((c - b - (b - a)) / N_RUNS for a, b, c in zip(first, second, count(server)))


def loop(host: bed.Node, command: str) -> Callable[[int], object]:
    return lambda n: host.sh(f"for i in $(seq {n}); do {command} || exit; done", timeout=600)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()

    with bed.Bed(2) as hosts:
        node, server = hosts.nodes
        node.systemctl("start", "quptime.service", "quptime-http-public.socket")
        node.init()
        server.run("sh", "-s", input=node.quctl("check", "add", "beat", "web1", "--for-server").stdout)
        server.sh("systemctl stop quptime-beat.timer; systemd-run prometheus-node-exporter --collector.systemd")
        url = f"http://{server.address}:9100/metrics"
        scrape = loop(node, f"curl -fsS --compressed {url} | grep -c ^node_systemd_unit_state")
        bed.wait_for("the exporter", lambda: scrape(1))

        looks, scrapes = [], []
        for _ in range(options.rounds):
            server.sh(FORGET_LAST_BEAT)
            looks.append(cost_each(server, loop(server, "quptime-beat host")))
            scrapes.append(cost_each(server, scrape))
        hosts.all_see("web1", "up", [node])
        figures.ratio("look against node_exporter", "ms", [cpu for _, cpu in looks], [cpu for _, cpu in scrapes])
        figures.amount("processes of a look", max(n for n, _ in looks))
        for name, command in (("of a look with a beat", f"{FORGET_LAST_BEAT}; quptime-beat host"),
                              ("around a job", "quptime-beat run --url-file /etc/quptime-beat/host.url -- true")):
            figures.amount(f"processes {name}", cost_each(server, loop(server, command))[0])


if __name__ == "__main__":
    main()
