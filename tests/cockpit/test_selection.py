#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The buttons that change many checks, with a plain daemon."""

import json
from typing import Any

from service import Service, ServicePage

import harness
from harness import Cluster, Node

PROBES = ["site-a", "site-b", "site-c"]
# The page then sees the answer of a daemon that lacks the methods for many checks.
AS_OLDER_DAEMON = """
    const send = WebSocket.prototype.send;
    WebSocket.prototype.send = function (data) {
        return send.call(this, data.replace?.(/"(Edit|Enable|Disable)Checks"/, '"Unknown"') ?? data);
    };"""


def checks(node: Node) -> dict[str, Any]:
    return {check["name"]: check for check in json.loads(node.quctl("--json=short", "check", "list").stdout)}


def version(node: Node) -> int:
    return node.status()["version"]


def select_all(page: ServicePage) -> None:
    page.until("return document.querySelectorAll('.check').length == 4")
    page.run("""document.querySelector('[aria-label="Select all"]').click()""")
    page.sees("4 selected")


def enable_an_import(node: Node, page: ServicePage) -> None:
    page.click("Enable", row="3 probes")
    page.sees("Enabled 3 checks")
    assert all(not checks(node)[name]["disabled"] and checks(node)[name]["tags"] == ["site"] for name in PROBES)


def shorten_the_interval(node: Node, page: ServicePage) -> None:
    select_all(page)
    page.click("Change the interval")
    page.sees("left alone: job", "dialog")
    page.fill(interval="30s")
    page.click("Save")
    page.sees("Stopped at the timeout of site-", "dialog")
    page.submit("Save", timeout="10")
    assert {(checks(node)[name]["interval"], checks(node)[name]["timeout"]) for name in PROBES} == {("30s", "10s")}
    page.click("Clear")


def tag_beside_a_colleague(node: Node, page: ServicePage) -> None:
    select_all(page)
    page.click("Add a tag")
    page.fill(tag="edge")
    node.quctl("check", "edit", "site-b", "--tags=site,eu")
    page.submit("Add")
    assert checks(node)["site-b"]["tags"] == ["site", "eu", "edge"] and checks(node)["job"]["tags"] == ["edge"]


def disable(node: Node, page: ServicePage) -> None:
    select_all(page)
    page.click("Disable")
    page.sees("Disabled 4 checks")
    assert all(check["disabled"] for check in checks(node).values())


def count_versions(script: str = "") -> list[int]:
    """How many versions each button makes."""
    target = harness.TcpTarget().start()
    with Cluster(1) as cluster, Service(cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        cluster.cleanup.callback(target.stop)
        node = cluster.nodes[0]
        node.quctl("check", "add", "beat", "job", "--every=1d")
        for name in PROBES:
            node.quctl("check", "add", "tcp", name, f"{target.address}:{target.port}", "--interval=1m", "--timeout=48s",
                       "--tags=site,import:1")
        node.quctl("check", "disable", *PROBES)
        page.log_in()
        page.run(script)

        counts = []
        for step in enable_an_import, shorten_the_interval, tag_beside_a_colleague, disable:
            before = version(node)
            step(node, page)
            counts.append(version(node) - before)
        assert not page.exceptions, page.exceptions
        return counts


def test_each_button_makes_one_change() -> None:
    assert count_versions() == [1, 1, 2, 1]  # one is the colleague's


def test_an_older_daemon_gets_a_change_for_each_check() -> None:
    assert count_versions(AS_OLDER_DAEMON) == [3, 3, 5, 4]


if __name__ == "__main__":
    harness.main(globals())
