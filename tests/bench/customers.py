# SPDX-License-Identifier: LGPL-2.1-or-later
"""The CPU time of a status page, of "quctl status" and of a DOWN with 256 pages and 200 customers' alerts, against
that with four of each.

Both nodes have the same checks, and the provider's default alert. Pages and alerts select their checks by a tag.
"""

import argparse
import contextlib
import time

import bench
import figures
import sites
from bench import harness
from page import children
from test_http import get, served

PAGES, ALERTS, FEW = 256, 200, 4
CHECK_IS_DOWN = 6  # the exit status
COPY_SECONDS = 5  # quptime-http then reads a page again


class Side:
    """A node, and its quptime-http. The checks site-0, site-1 and so on belong to the customers in turn."""

    def __init__(self, stack: contextlib.ExitStack, n_pages: int, n_alerts: int) -> None:
        self.node = stack.enter_context(harness.Cluster(1)).up().nodes[0]
        self.hook = harness.Webhook().start()
        self.targets: list[harness.TcpTarget] = []
        self.n_pages, self.n_alerts = n_pages, n_alerts
        others = children()
        self.root = stack.enter_context(served(self.node, public=True))
        self.pids = [self.node.process.pid, (children() - others).pop()]

    def fill(self, servers: list[str], n_checks: int, n_rounds: int) -> None:
        """Each round has a check of its own that fails, because a repeated outage follows other rules."""
        self.targets = [harness.TcpTarget().start() for _ in range(n_rounds)]
        failing = [sites.refused_check(n, "24h", target=f"127.0.0.1:{target.port}", tags=[f"c{n % FEW}"])
                   for n, target in enumerate(self.targets)]
        steady = [sites.refused_check(n, "24h", target=servers[n % PAGES], tags=[f"c{n % PAGES}"])
                  for n in range(n_rounds, n_checks)]
        sites.add_checks(self.node, failing + steady)
        bench.wait_until_all("up", [self.node], n_checks)

        hook = {"type": "webhook", "url": self.hook.url}
        sites.add(self.node,
                  alerts=[{"name": "ops", "default": True, **hook},
                          *({"name": f"c{n}", "customer": True, "report": "monthly", "tags": [f"c{n}"], **hook}
                            for n in range(self.n_alerts))],
                  pages=[{"name": f"c{n}", "tags": [f"c{n}"], "url": f"https://c{n}.example.org/"}
                         for n in range(self.n_pages)])
        sites.wait_until_quiet(self.node)
        self.page_msec()

    def cpu_msec(self) -> float:
        return 1000 * sum(map(bench.cpu_seconds, self.pids))

    def page_msec(self) -> float:
        """Of a visit for which the page is read from the history, and is rendered."""
        time.sleep(COPY_SECONDS + 0.1)
        before = self.cpu_msec()
        for n in range(FEW):
            status, text = get(self.root, headers={"Host": f"c{n}.example.org"})
            assert status == 200 and f"site-{PAGES + n}" in text, text[:1000]
        return (self.cpu_msec() - before) / FEW

    def count_downs(self) -> int:
        return sum(body["verb"] == "DOWN" for _, _, body, _ in list(self.hook.requests))

    def down_msec(self) -> float:
        """From the failed probe until the provider and the customer have DOWN."""
        name, n_before = f"site-{len(self.targets) - 1}", self.count_downs()
        self.targets.pop().stop()
        before = self.cpu_msec()
        bench.busctl(self.node, "call", *bench.MANAGER, "ProbeCheck", "s", name)  # quctl would also read all checks
        harness.wait_for("both messages", lambda: self.count_downs() == n_before + 2, 60)
        time.sleep(0.5)  # for the commit of the deliveries
        return self.cpu_msec() - before

    def status_msec(self) -> float:
        return sites.status_msec(self.node)

    def terminal_msec(self) -> float:
        return sites.daemon_msec(self.node, lambda: self.node.on_terminal(f"status; test $? = {CHECK_IS_DOWN}"))

    def cards_msec(self) -> float:
        """What the web interface asks during an outage."""
        return sites.daemon_msec(self.node, lambda: bench.busctl(
            self.node, "call", *bench.MANAGER, "ListIncidentCards", "a{sv}", "0"))

    def change_msec(self) -> float:
        """On a terminal, quctl says which headlines the change has altered."""
        return sites.daemon_msec(self.node, lambda: [
            self.node.on_terminal(f"check {verb} site-{PAGES}") for verb in ("disable", "enable")]) / 2


def start_servers(stack: contextlib.ExitStack) -> list[str]:
    """The address of one server for each customer."""
    thread = bench.Targets()
    stack.callback(thread.stop)
    servers = [bench.Target(thread, number) for number in range(PAGES)]
    for server in servers:
        server.answer()
    return [f"{server.address}:{server.port}" for server in servers]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=10 * PAGES, help="at least 260")
    parser.add_argument("--rounds", type=int, default=7)
    options = parser.parse_args()

    with contextlib.ExitStack() as stack:
        servers = start_servers(stack)
        sides = [Side(stack, PAGES, ALERTS), Side(stack, FEW, FEW)]
        bench.at_once(lambda side: side.fill(servers, options.checks, options.rounds), sides)
        for name, measure in ("a page", Side.page_msec), ("a DOWN", Side.down_msec):
            rounds = [bench.at_once(measure, sides) for _ in range(options.rounds)]
            figures.ratio(f"{name} against four", "ms", *zip(*rounds))
        for name, measure in (("`status`", Side.status_msec), ("`status` on a terminal", Side.terminal_msec),
                              ("outage cards", Side.cards_msec), ("a change on a terminal", Side.change_msec)):
            figures.ratio(f"{name} against four", "ms", *bench.together(measure, sides, options.rounds))


if __name__ == "__main__":
    main()
