# SPDX-License-Identifier: LGPL-2.1-or-later
"""How long a user waits for tags, waits, tokens, lines, customers and the history, among 10,000 checks and among 50.

Two clusters of three nodes take turns. Each step runs on a follower, through quctl, the HTTP API, quptime-http or
the page in Chromium. quctl makes the calls of D-Bus, so its times stand for those too.

Half of the checks have the tag "shop" and the others "prod". Only 25 have both, so neither tag alone narrows a search.
Ten further checks have both tags and are down. They share an incident of a service that never answers.
"""

import argparse
import contextlib
import json
import shlex
import subprocess
import sys
import time
from collections.abc import Callable

import bench
import builds
import figures
from api import Api
from bench import harness
from fleet import Fleet, apply_checks, check_entry
from test_http import get, served

# In front, because this folder has a page.py too.
sys.path[:0] = [str(builds.ROOT / "tests" / name) for name in ("cockpit", "pages")]

from service import Service, ServicePage  # noqa: E402

FEW = 50
N_COMBINED = 25
N_BROKEN = 10

Step = Callable[["Site"], object]


class Site:
    def __init__(self, stack: contextlib.ExitStack, fleet: Fleet, count: int):
        def tags(number: int) -> str:
            return "shop, prod" if number % (count // N_COMBINED) == 0 else "shop" if number % 2 else "prod"

        self.api = Api(stack, fleet, count, tags)
        self.node = self.api.node
        self.url = fleet.target("http", 0)
        self.break_checks()
        self.node.quctl("page", "add", "public", "--tags=shop+prod")
        added = self.node.quctl("token", "add", "deploy", "--tags=shop+prod", "--allow=on-call,test")
        self.token = added.stdout.strip()
        self.metrics = stack.enter_context(served(self.node))
        self.private = stack.enter_context(served(self.node, private=True))
        service = stack.enter_context(Service(self.node))
        self.page = stack.enter_context(ServicePage(service.url, service.password))
        self.page.log_in()
        self.page.go("alerts")
        self.monitors = self.api.cluster.base / "monitors.csv"
        self.monitors.write_text("name,url\n" + "".join(f"new-{i},{self.url}/{i}\n" for i in range(FEW)))

    def is_calm(self) -> bool:
        """What the nodes do after a step, such as writing cluster.yaml, must not count for the next one."""
        def cpu_seconds() -> float:
            return sum(bench.cpu_seconds(node.process.pid) for node in self.api.cluster.nodes)

        before = cpu_seconds()
        time.sleep(0.1)
        return cpu_seconds() - before < 0.01

    def break_checks(self) -> None:
        closed = f"127.0.0.1:{harness.free_port()}"
        self.node.quctl("alert", "add", "pagerduty", "pager", "--tags=shop+prod", "--key", "k" * 32,
                        f"--server=http://{closed}")
        apply_checks(self.node, [check_entry(f"broken-{i}", "tcp", closed, 60) + "    tags: [shop, prod]\n"
                                 for i in range(N_BROKEN)])
        bench.wait_until_all("down", [self.node], N_BROKEN)
        self.outage = harness.wait_for("the history", lambda: json.loads(
            self.node.quctl("--json=short", "history", "broken-0").stdout), 60)[0]["start"]
        self.node.quctl("check", "disable", "broken-0")  # only an outage that has ended can be withdrawn


def quctl(line: str, status: int = 0) -> Step:
    def run(site: Site) -> None:
        done = site.node.quctl(*shlex.split(line.format(site=site)), check=False)
        assert done.returncode == status, done
    return run


def call(verb: str, path: str, body: dict | None = None) -> Step:
    return lambda site: site.api.call(site.token, verb, path, body and json.dumps(body))


def visit(address: str) -> Step:
    def run(site: Site) -> None:
        assert get(address.format(site=site))[0] == 200
    return run


def show(path: str, text: str) -> Step:
    def run(site: Site) -> None:
        site.page.go(path)
        site.page.sees(text, "main")
    return run


def leave_the_view(site: Site) -> None:
    """An open view would be refreshed during the other steps."""
    show("alerts", "pager")(site)


def try_an_import(site: Site) -> None:
    bench.wait_for_cpu_seconds(subprocess.Popen(
        [harness.QUCTL.with_name("quptime-import"), "csv", site.monitors, "--add", "--dry-run"], env=site.node.env(),
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))


# The result of these steps is the same in both clusters. A round leaves the configuration as it found it.
SAME_RESULT: dict[str, Step] = {
    "`why`": quctl("why broken-1"),
    "`status --tags` as on a terminal": quctl("status --tags=shop+prod --summary --limit=200", status=6),
    "`history --tags --timeline`": quctl("history --tags=shop+prod --timeline"),
    "`report --tags`": quctl("report --tags=shop+prod"),
    "`check wait`": quctl("check wait fleet-0"),
    "`ack --tags`": quctl("ack --tags=shop+prod"),
    "`unack --tags`": quctl("unack --tags=shop+prod"),
    "`maintenance start --tags`": quctl("maintenance start --tags=shop+prod --name=work"),
    "`maintenance remove`": quctl("maintenance remove work"),
    "`note add`": quctl("note add Working broken-1"),
    "`page show`": quctl("page show public"),
    "`history withdraw`": quctl("history withdraw broken-0 --outage={site.outage} --reason=test"),
    "`history reinstate`": quctl("history reinstate broken-0 --outage={site.outage}"),
    "`token add`": quctl("token add other --tags=shop+prod"),
    "`token list`": quctl("token list"),
    "`token remove`": quctl("token remove other"),
    "`check add grpc`": quctl("check add grpc rpc 127.0.0.1:1 --interval=24h"),
    "`check add --login-url`": quctl("check add http orders {site.url} --login-url={site.url} --login-data=a=b "
                                     "--login-token=token --interval=24h"),
    "`check remove` of two": quctl("check remove rpc orders"),
    "`check add --via --proxy`": quctl("check add tcp printer 127.0.0.1:9100 --via=fleet-0 --interval=24h "
                                       "--proxy=socks5://127.0.0.1:1"),
    "`check show` behind a line": quctl("check show printer"),
    "`check remove` behind a line": quctl("check remove printer"),
    "API: status": call("GET", "status"),
    "API: wait": call("POST", "wait", {"checks": ["fleet-0"]}),
    "API: acknowledge": call("POST", "acknowledge", {"tags": ["shop+prod"]}),
    "API: unacknowledge": call("POST", "unacknowledge", {"tags": ["shop+prod"]}),
    "API: start a window": call("PUT", "maintenance/job", {"tags": ["shop+prod"], "duration": "15m"}),
    "API: remove the window": call("DELETE", "maintenance/job"),
    "page: a check with its voters": show("checks/broken-1", "refused"),
    "page: the tokens": show("settings", "deploy"),
    "page: the alerts": leave_the_view,
}
OF_TAG: dict[str, Step] = {
    "`status --tags` in a script": quctl("status --tags=shop+prod", status=6),
    "`status --tags --json`": quctl("--json=short status --tags=shop+prod", status=6),
    "`check list --tags`": quctl("check list --tags=shop+prod"),
}
# These read or list every check. The change of an alert looks for checks that are left without one.
ALL_CHECKS: dict[str, Step] = {
    "`history --timeline`": quctl("history --timeline"),
    "page: History": show("history", "broken-"),
    "page: the alerts again": leave_the_view,
    "`check private`": quctl("check private"),
    "`/metrics`": visit("{site.metrics}"),
    "`alert add --customer`": quctl("alert add webhook client --url={site.url} --tags=shop+prod --customer"),
    "`alert remove` of a customer": quctl("alert remove client --yes"),
    "`alert add --turn`": quctl("alert add webhook duty --url={site.url} --tags=shop+prod --turn=1/2 "
                                "--hours='09:00 UTC' --hours-for=8h"),
    "`alert remove` of a turn": quctl("alert remove duty --yes"),
}
FIGURES: dict[str, dict[str, Step]] = {
    "same result": SAME_RESULT,
    "list of a tag": OF_TAG,
    "private view of a tag": {"private view of a tag": visit("{site.private}/?tag=shop%2Bprod")},
    "import": {"an import of 50 monitors": try_an_import},
    "all checks": ALL_CHECKS,
}


def measure(steps: dict[str, Step], sites: list[Site], rounds: int) -> dict[str, list[list[float]]]:
    waits: dict[str, list[list[float]]] = {title: [[] for _ in sites] for title in steps}
    for _ in range(rounds):
        for title, step in steps.items():
            for site, of_site in zip(sites, waits[title]):
                start = time.monotonic()
                step(site)
                of_site.append(1000 * (time.monotonic() - start))
                harness.wait_for("calm nodes", site.is_calm, every=0)
    return waits


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()

    with Fleet(["tcp"]) as fleet, contextlib.ExitStack() as stack:
        sites = [Site(stack, fleet, options.checks), Site(stack, fleet, FEW)]
        for name, steps in FIGURES.items():
            figures.worst_ratio(f"{name} against 50 checks", "ms", measure(steps, sites, options.rounds))


if __name__ == "__main__":
    main()
