#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The buttons that change many checks, with a plain daemon."""

import json
from typing import Any

from service import Service, ServicePage

import harness
from harness import Cluster, Node

PROBES = ["site-a", "site-b", "site-c"]
FAIL_ONE_REMOVAL = """
    const send = WebSocket.prototype.send;
    WebSocket.prototype.send = function (data) {
        if (!data.includes?.('"RemoveChecks"'))
            return send.call(this, data);
        WebSocket.prototype.send = send;
        return send.call(this, data.replace("RemoveChecks", "Broken"));
    };"""


def checks(node: Node) -> dict[str, Any]:
    return {check["name"]: check for check in json.loads(node.quctl("--json=short", "check", "list").stdout)}


def version(node: Node) -> int:
    return node.status()["version"]


def select_all(page: ServicePage) -> None:
    # Until the bar of the previous step is gone, the box would clear that selection.
    page.until("return document.querySelectorAll('.check').length == 4 && !document.querySelector('.selection')")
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


def remove_beside_a_colleague(node: Node, page: ServicePage) -> None:
    select_all(page)
    page.click("Remove")
    page.sees("Remove 4 checks?", "dialog")
    node.quctl("check", "remove", "site-b")
    page.submit("Remove")
    page.sees("Removed 3 checks", "#messages")
    assert not checks(node)


def count_versions() -> list[int]:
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

        counts = []
        for step in enable_an_import, shorten_the_interval, tag_beside_a_colleague, disable, remove_beside_a_colleague:
            before = version(node)
            step(node, page)
            counts.append(version(node) - before)
        assert not page.exceptions, page.exceptions
        return counts


def test_each_button_makes_one_change() -> None:
    assert count_versions() == [1, 1, 2, 1, 2]  # a second one is the colleague's


def tick_on_two_pages(page: ServicePage, *names: str) -> None:
    """All but the last are on the first page."""
    for path, some in ("checks?sort=name", names[:-1]), ("checks?sort=name&page=2", names[-1:]):
        page.go(path)
        for name in some:
            page.until("scope.querySelector(`[aria-label='Select ${name}']`).click(); return true", name=name)
    page.sees(f"{len(names)} selected")


def test_a_form_changes_the_checks_that_it_names_or_fails() -> None:
    with Cluster(1) as cluster, Service(node := cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        jobs = [{"name": f"c{n}", "type": "beat", "every": "1d"} for n in range(110)]
        jobs[2]["owner"] = "ci"
        (cluster.base / "jobs.yaml").write_text(json.dumps({"checks": jobs}))
        node.quctl("config", "apply", "--adopt", "--yes", cluster.base / "jobs.yaml")
        page.log_in()
        tick_on_two_pages(page, "c1", "c2", "c3", "c4", "c105")
        page.click("Add a tag")
        page.sees("A pipeline manages c2", "dialog")
        page.fill(tag="pager")
        node.quctl("check", "remove", "c1")
        page.sees("4 selected", "main")
        page.click("Add")
        page.sees("No check was changed, because c1 no longer exists.", "dialog")
        assert not any(check["tags"] for check in checks(node).values())
        page.click("Cancel")

        page.click("Remove")
        page.sees("c2, c3, c4, c105", "dialog")
        node.quctl("check", "remove", "c3")
        page.run(FAIL_ONE_REMOVAL)
        page.click("Remove")
        page.sees("Broken", "dialog")
        assert {"c2", "c4", "c105"} <= checks(node).keys()
        page.submit("Remove")
        page.sees("Removed 3 checks.", "#messages")
        assert len(checks(node)) == 105 and not page.exceptions, page.exceptions


if __name__ == "__main__":
    harness.main(globals())
