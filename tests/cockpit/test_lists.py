#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The lists of checks and alerts, by keyboard, with a plain daemon."""

import json

from service import Service, ServicePage

import harness
from harness import Cluster, Node


def group_by_tag(node: Node, page: ServicePage) -> None:
    for name, tags in ("blog", ""), ("cart", "shop,eu"), ("db", "backend"), ("pay", "shop"):
        node.quctl("check", "add", "beat", name, "--every=1d", f"--tags={tags}")
        node.quctl("beat", name, *["--fail"] * (name == "pay"))
    page.sees("pay", ".checks")
    page.tab_to("scope.querySelector('[aria-label=Order]')")
    for _ in range(3):
        page.press("ArrowDown")
    page.until("return [...scope.querySelectorAll('.checks h2, .check .name a')].map(one => one.innerText) == order",
               order="backend,db,shop,pay,cart,Without a tag,blog")


def copy_an_alert(node: Node, page: ServicePage) -> None:
    first, second = harness.Webhook().start(), harness.Webhook().start()
    node.quctl("alert", "add", "webhook", "ops", "--url", first.url, "--tags=backend", "--remind=1h",
               "--subject={{.Verb}}!", "--time-zone=Europe/Berlin")
    page.go("alerts")
    page.activate("Copy", row="ops")
    page.type_into("after", "10m")
    page.activate("Add")
    page.sees("A secret is not copied", "dialog")
    page.type_into("url", second.url)
    page.activate("Add")
    page.sees("Added ops-copy. Its test was delivered.")
    original, copy = json.loads(node.quctl("--json=short", "alert", "list").stdout)
    for key in "type", "tags", "remind", "subject_template", "time_zone", "default":
        assert copy[key] == original[key], key
    assert copy["after"] != original["after"] and second.requests[0][2]["title"] == "DOWN!"


def shorten_an_acknowledgement(node: Node, page: ServicePage) -> None:
    """A colleague acknowledges while the form is open."""
    page.go("checks/pay")
    page.click("Acknowledge")
    page.until("return scope.open")
    node.quctl("ack", "pay", "--for=30d")
    page.submit("Acknowledge")
    page.sees("shortens the acknowledgement of pay", "#messages")


def test_grouping_copying_and_a_warning() -> None:
    with Cluster(1) as cluster, Service(node := cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        page.log_in()
        group_by_tag(node, page)
        copy_an_alert(node, page)
        shorten_an_acknowledgement(node, page)


if __name__ == "__main__":
    harness.main(globals())
