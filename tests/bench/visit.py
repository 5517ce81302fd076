# SPDX-License-Identifier: LGPL-2.1-or-later
"""How long a browser that is logged in waits for the list of checks, on loopback and over a line of 100 ms.

Each build serves its own page, as its container does. The browser keeps its cache, but not its connections.
"""

import argparse
import base64
import contextlib
import pathlib
import sys
import urllib.parse

import bench
import builds
import figures
from bench import harness
from fleet import Fleet
from line import Line

# In front, because this folder has a page.py too.
sys.path[:0] = [str(builds.ROOT / "tests" / name) for name in ("cockpit", "pages")]

from service import Service, ServicePage  # noqa: E402

ROUND_TRIP_SECONDS = 0.1
# The browser takes the time itself, so that no polling competes with the page.
STOPWATCH = """
    window.shown = new Promise(resolve => new MutationObserver(() => {
        if (document.querySelector(".checks .check, main dl")) {
            const sizes = performance.getEntries().flatMap(entry => entry.transferSize || []);
            resolve({ msec: performance.now(), sizes });
        }
    }).observe(document, { childList: true, subtree: true }));"""


class Side:
    """A daemon, the page of the same build, and a browser."""

    def __init__(self, stack: contextlib.ExitStack, node: harness.Node, build: pathlib.Path) -> None:
        source = builds.introspect(build, "meson-info")["directories"]["source"]
        service = Service(node, f"--page={source}/src/cockpit")
        service.command[0] = f"{source}/packaging/container/quptime-cockpit"
        service.env["PATH"] = f"{build}/src:{service.env['PATH']}"
        stack.enter_context(service)
        self.line = stack.enter_context(Line(urllib.parse.urlsplit(service.url).port, ROUND_TRIP_SECONDS))
        self.near, self.far = service.url, f"http://127.0.0.1:{self.line.port}"
        self.page = stack.enter_context(ServicePage(service.url, service.password))
        self.page.open(f"{self.near}/ping")
        self.page.send("Network.disable")
        self.page.send("Page.enable")
        self.page.send("Page.addScriptToEvaluateOnNewDocument", source=STOPWATCH)

    def log_in(self) -> None:
        """A session ends soon after its last connection. The cookie is valid for both ports."""
        login = base64.b64encode(f"admin:{self.page.password}".encode()).decode()
        self.page.until("return location.pathname == '/ping' && (await fetch('/cockpit/login', { headers })).ok",
                        headers={"Authorization": f"Basic {login}"})

    def visit(self, url: str) -> dict:
        self.log_in()
        self.line.hang_up()
        self.page.send("Page.navigate", url=url)
        shown = self.page.until("return location.pathname == '/' && window.shown")
        self.page.send("Page.navigate", url=f"{self.near}/ping")  # an open page would load the machine
        return shown


def alternate(sides: list[Side], url_of, rounds: int) -> list[list[dict]]:
    """For each side, its visits. The sides take turns in going first."""
    visits: dict[Side, list[dict]] = {side: [] for side in sides}
    for number in range(rounds):
        for side in reversed(sides) if number % 2 else sides:
            visits[side].append(side.visit(url_of(side)))
    return list(visits.values())


def record_time(name: str, visits: list[list[dict]]) -> None:
    figures.ratio(name, "ms", *([visit["msec"] for visit in each] for each in visits))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=50)
    parser.add_argument("--rounds", type=int, default=7)
    options = parser.parse_args()

    with Fleet(["tcp"]) as fleet, bench.clusters(lambda: fleet.cluster(1)) as clusters, contextlib.ExitStack() as stack:
        nodes = [cluster.up().nodes[0] for cluster in clusters]
        bench.at_once(lambda node: fleet.add_daily_checks(node, options.checks), nodes)
        check = nodes[0].status()["checks"][0]["name"]
        sides = [Side(stack, node, build) for node, build in zip(nodes, bench.BUILDS)]
        alternate(sides, lambda side: side.far, 1)  # fills the caches

        record_time("list on loopback", alternate(sides, lambda side: side.near, options.rounds))
        far = alternate(sides, lambda side: side.far, options.rounds)
        record_time("list over 100 ms", far)
        figures.ratio("files", "", *([len(visit["sizes"]) for visit in each] for each in far))
        figures.ratio("size", "kB", *([sum(visit["sizes"]) / 1000 for visit in each] for each in far))
        record_time("link to a check over 100 ms",
                    alternate(sides, lambda side: f"{side.far}/#/check/{check}", options.rounds))


if __name__ == "__main__":
    main()
