#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the page loads at once, and what it loads later: also without a connection, and after an upgrade."""

import os
import re
import shutil

from service import TOP, Service, ServicePage

import harness
from harness import Cluster

PAGE = TOP / "src/cockpit"


def with_static_imports(script):
    found = [script]
    for path in found:
        for target in re.findall(r'^(?:import|\})[^"\n]*"(.*)";', (PAGE / path).read_text(), re.MULTILINE):
            target = os.path.normpath(os.path.join(os.path.dirname(path), target))
            if target not in found:
                found.append(target)
    return set(found)


def test_the_index_lists_exactly_what_its_scripts_import():
    listed = re.findall(r'(?:"module" src|"modulepreload" href)="(.*)"', (PAGE / "index.html").read_text())
    early = with_static_imports("start.js")
    late = with_static_imports("main.js") - early
    for wanted, part in (early, listed[:listed.index("main.js")]), (late, listed[listed.index("main.js"):]):
        assert sorted(part) == sorted(wanted), f"add {wanted - set(part)}, and remove {set(part) - wanted}"
    assert {path for path in listed if path.startswith("forms/")} == {"forms/on-demand.js", "forms/remedy.js"}


def has_fetched(page, path):
    return page.run("return performance.getEntriesByType('resource').some(({ name }) => name.endsWith(path))",
                    path=path)


def block(page, *patterns):
    page.send("Network.setBlockedURLs", urls=patterns)


def reload_by_the_button(page):
    page.run("window.isOld = true")
    page.click("Reload the page")
    page.until("return !window.isOld && !!document.querySelector('main .card')")


def load_without_a_connection(page):
    assert not has_fetched(page, "forms/form.js") and not has_fetched(page, "views/alerts.js")
    block(page, "*")
    page.click("Add check")
    page.sees("Try again when the connection is back", "#messages")
    page.go("alerts")
    page.sees("Try again when the connection is back", "main")
    block(page)
    page.sees("Add alert", "main")  # by itself, with the next reading
    page.go("checks")
    page.click("Add check")
    page.until("return scope.open")
    page.go("checks")


def lose_the_connection_in_the_middle(page):
    block(page, "*/forms/upload.js")
    page.click("Import")
    page.sees("was not loaded completely", "#messages")
    block(page)
    reload_by_the_button(page)
    page.click("Import")
    page.until("return scope.open")
    page.go("checks")


def upgrade_under_the_open_tab(page, installed):
    """As a package does on a host, where the session goes on."""
    with open(installed / "forms/check.js", "a") as script:
        print("window.isNew = true;", file=script)
    (installed / "version.txt").write_text("second")
    page.click("Add check")
    page.sees("from before an upgrade", "#messages")
    page.go("nodes")
    page.sees("from before an upgrade", "main")
    assert not has_fetched(page, "forms/check.js") and not has_fetched(page, "views/nodes.js")

    page.go("checks")
    page.sees("backup", ".checks")
    reload_by_the_button(page)
    page.click("Add check")
    page.until("return scope.open && window.isNew")


def test_forms_and_views_load_late_and_never_mix():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "beat", "backup", "--every=1d")
        installed = shutil.copytree(PAGE, cluster.base / "page")
        (installed / "version.txt").write_text("first")
        with Service(node, f"--page={installed}") as service, ServicePage(service.url, service.password) as page:
            page.log_in()
            page.sees("backup", ".checks")
            load_without_a_connection(page)
            lose_the_connection_in_the_middle(page)
            upgrade_under_the_open_tab(page, installed)
            assert not page.exceptions, page.exceptions


if __name__ == "__main__":
    harness.main(globals())
