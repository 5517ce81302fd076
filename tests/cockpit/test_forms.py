#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The page does what it shows: selections, late results, the effects of a change, and errors. The cases share a cluster
of three nodes, which the last ones change."""

import contextlib
import json
import os
import re
import types
from collections.abc import Iterator
from typing import Any

from service import LOAD, Service, ServicePage

import harness
from harness import Cluster, Node, wait_for
from importer import preview_kuma, toggle_pages
from importing import folder
import kuma_site
from preview import previewed

FOR_A_SHELL = re.compile(r'quctl|"man |\s--[a-z]|\(\d\)|[\da-f]{8}-[\da-f]{4}-')
# The next call of this method leaves only when the test calls release().
HOLD = """
    const send = WebSocket.prototype.send;
    WebSocket.prototype.send = function (data) {
        if (!data.includes?.(`Manager","${method}"`))
            return send.call(this, data);
        WebSocket.prototype.send = send;
        window.release = () => {
            delete window.release;
            send.call(this, data);
            return true;
        };
    };"""
CALL = LOAD + """
    return (await load("host.js")).call(method, ...args).then(() => "no error", error => error.message);"""
world = types.SimpleNamespace()


@contextlib.contextmanager
def served() -> Iterator[None]:
    with Cluster(4) as cluster:
        first, *others, world.spare = cluster.nodes
        for node in cluster.nodes:
            node.start()
        first.init()
        for node in others:
            assert join(first, node, node.name).returncode == 0
        with Service(first) as service, ServicePage(service.url, service.password) as page:
            world.cluster, world.node, world.page = cluster, first, page
            page.log_in()
            yield


def join(member: Node, new: Node, name: str) -> Any:
    return new.quctl("join", invitation(member), f"--name={name}", f"--advertise={new.advertise}",
                     f"--bind={new.address}", f"--port={new.advertise.rpartition(':')[2]}", check=False)


def invitation(member: Node) -> str:
    return re.findall(r"quptime_join_\S+", member.quctl("node", "invite").stdout)[0]


@contextlib.contextmanager
def visit(*jobs: str) -> Iterator[tuple[Node, ServicePage]]:
    """Afterwards, the cluster has no check and no status page again."""
    for name in jobs:
        world.node.quctl("check", "add", "beat", name, "--every=1d")
    world.page.go("checks")
    yield world.node, world.page
    assert not world.page.exceptions, world.page.exceptions
    for page in rows("page"):
        world.node.quctl("page", "remove", page)
    if names := [name for name, check in rows("check").items() if check["type"] != "node"]:
        world.node.quctl("check", "remove", *names)


def rows(noun: str) -> dict[str, Any]:
    return {row["name"]: row for row in json.loads(world.node.quctl("--json=short", noun, "list").stdout)}


def look(name: str) -> None:
    if place := os.environ.get("QUPTIME_SCREENSHOTS"):
        world.page.screenshot(f"{place}/{name}.png")


def tick(page: ServicePage, name: str, search: str) -> None:
    page.go(f"checks?search={search}")
    page.until("scope.querySelector(`[aria-label='Select ${name}']`).click(); return true", name=name)
    page.sees(name, ".selection")


def refuses(page: ServicePage, text: str, selector: str = "dialog") -> None:
    page.sees(text, selector)
    assert not FOR_A_SHELL.search(said := page.text(selector)), said


def test_a_search_hides_no_selected_check_from_the_bar() -> None:
    with visit("cart", "login", "mail", "wiki") as (node, page):
        node.quctl("check", "edit", "cart", "--tags=import:1,shop")
        tick(page, "cart", "cart")
        tick(page, "login", "login")
        page.sees("2 selected (1 hidden by the filter): cart, login", ".selection")
        look("selection")
        page.click("Disable")
        page.sees("cart, login", "#messages")
        assert {name for name, check in rows("check").items() if check["disabled"]} == {"cart", "login"}

        tick(page, "cart", "")
        page.sees("1 selected: cart", ".selection")
        page.until("return document.querySelector('.selection').innerText.includes('Enable')")
        page.run("[...document.querySelectorAll('.selection button')].find(each => each.innerText == 'Enable').click()")
        page.sees("Enabled 1 check", "#messages")
        assert [name for name, check in rows("check").items() if check["disabled"]] == ["login"]
        assert rows("check")["cart"]["tags"] == ["shop"]


def test_a_removal_and_a_rename_show_their_effects_first() -> None:
    with visit() as (node, page):
        for words in ["shop"], ["shop-slow", "--slower-than=1s", "--depends-on=shop"]:
            node.quctl("check", "add", "tcp", words[0], "127.0.0.1:1", "--interval=1h", *words[1:])
        node.quctl("page", "add", "status", "--checks=shop")
        twin = "second check shop-slow keeps probing the target of shop"
        assert twin in node.quctl("check", "remove", "shop", "--dry-run").stderr and "shop" in rows("check")
        assert twin not in node.quctl("check", "remove", "shop", "shop-slow", "--dry-run").stderr
        page.go("checks/shop")
        page.click("Remove")
        refuses(page, twin)
        page.sees("Page status no longer shows shop", "dialog")
        look("removal")

        page.go("pages")
        page.click("Edit")
        page.fill(name="a b")
        page.sees("No preview. Name: is a part", "dialog")
        page.fill(name="state")
        page.click("Save")
        page.sees("The address /status/ of page state stops working", "dialog")
        look("rename")
        assert list(rows("page")) == ["status"]
        page.submit("Save anyway")
        assert list(rows("page")) == ["state"]


def test_two_tags_are_combined_for_a_window_and_a_page() -> None:
    with visit("cart", "sandbox") as (node, page):
        node.quctl("check", "edit", "cart", "--tags=shop,prod")
        node.quctl("check", "edit", "sandbox", "--tags=shop,staging")
        page.sees("staging")
        # A form takes its tags from the reading, which may be older than the list.
        page.until(LOAD + "return (await load('live.js')).currentCluster().summary.counts.tags.includes('staging')")
        page.go("maintenance")
        page.click("Add maintenance")
        page.fill(tags=["shop", "staging"])
        page.click("Combine as shop+staging")
        assert page.run("return document.activeElement.checked"), "the focus is on the new entry"
        assert "Combine as" not in page.text("dialog")
        look("combined-window")
        page.submit("Save")
        assert {name for name, row in rows("check").items() if "maintenance" in str(row["holds"])} == {"sandbox"}
        node.quctl("maintenance", "end", "shop+staging")

        page.go("pages")
        page.click("Add page")
        page.fill(name="public", tags=["prod", "shop"])
        page.sees("sandbox", "dialog table")
        page.click("Combine as prod+shop")
        page.sees("tag prod+shop", "dialog table")
        assert "sandbox" not in page.text("dialog table")
        previewed(page, "cart")
        look("combined-page")
        page.submit("Publish")
        assert rows("page")["public"]["tags"] == ["prod+shop"]


def test_an_edit_of_a_window_keeps_the_change_of_a_colleague() -> None:
    with visit("cart", "mail", "sandbox") as (node, page):
        node.quctl("maintenance", "add", "weekly", "cart", "--schedule=Sun 03:00 UTC", "--for=1m")
        # The form offers the names of the reading.
        page.until(LOAD + "return (await load('live.js')).currentCluster().node.ConfigVersion >= revision",
                   revision=rows("maintenance")["weekly"]["revision"])
        page.go("maintenance")
        page.click("Edit", "weekly")
        page.fill(checks=["mail"], time="")
        page.click("Save")
        page.sees("Enter a time", "#field-time-problem")

        node.quctl("maintenance", "edit", "weekly", "--checks=cart,sandbox", "--reason=disks")
        page.fill(time="04:00")
        page.click("Save")
        refuses(page, "was changed in the meantime")
        page.sees("sandbox", "#field-checks-problem")
        assert (page.value("reason"), page.value("time")) == ("disks", "04:00")
        assert rows("maintenance")["weekly"]["checks"] == ["cart", "sandbox"]
        look("window-conflict")

        page.submit("Save", checks=["sandbox"])
        saved = rows("maintenance")["weekly"]
        assert (sorted(saved["checks"]), saved["reason"], saved["schedule"]) == \
            (["cart", "mail", "sandbox"], "disks", "Sun 04:00 UTC"), saved
        node.quctl("maintenance", "remove", "weekly")


def test_a_copy_asks_for_the_hidden_key() -> None:
    url = "http://127.0.0.1:1/route?api_key=k9Zx7Qw2Lm4Np8Rt"
    with visit() as (node, page):
        node.quctl("check", "add", "http", "maps", url)
        for label in "Warn when slow", "Copy":
            page.go("checks/maps")
            page.click(label)
            page.sees("is not copied", "#field-target-help")
            page.click("Add")
            refuses(page, "Enter the key or password in place of ***", "#field-target-problem")
            if label != "Copy":
                page.click("Cancel")
        page.fill(target=url)
        page.click("Add")
        page.submit("Add anyway")
        assert node.quctl("config", "show").stdout.count(url) == 2


def test_errors_have_names_and_no_commands() -> None:
    with visit("nightly") as (node, page):
        node.quctl("check", "add", "tcp", "db", "127.0.0.1:1", "--interval=1m")
        tick(page, "db", "")
        page.click("Change the interval")
        page.fill(interval="0")
        page.click("Save")
        page.sees("0 would mean the default, 30s", "dialog")
        page.click("Cancel")
        page.click("Clear")

        page.go("checks/nightly")
        page.click("Edit")
        for schedule, cause in ("2am", "not a calendar expression"), ("02:00", "mpty one of the two"):
            page.fill(every="1d" if schedule == "02:00" else "", schedule=schedule)
            page.click("Save")
            refuses(page, cause)

        for name, label, method in ("nightly", "Remove", "RemoveCheckIfUnchanged"), ("db", "Probe now", "ProbeCheck"):
            page.go(f"checks/{name}")
            page.run(HOLD, method=method)
            page.click(label)
            if label == "Remove":
                page.sees("Remove nightly?", "dialog")
                page.click(label)
            page.until("return !!window.release")
            node.quctl("check", "remove", name)
            page.run("window.release()")
            refuses(page, f'"{name}"', "dialog" if label == "Remove" else "#messages")


def test_an_error_about_what_is_gone_has_no_command() -> None:
    with visit("job") as (_, page):
        for method, arguments, fact in (
            ("GetPage", ["gone"], 'There is no page "gone".'),
            ("AddNote", [{"text": "Again.", "thread": "0123abcd"}], "This thread no longer exists."),
            ("ListIncidents", [{"checks": ["gone"]}, "", 10], 'The history on this node has no check "gone".'),
            ("WithdrawOutage", ["gone", {"at": "2020-01-01T00:00:00Z", "reason": "typo"}], 'has no check "gone".'),
            ("WithdrawOutage", ["job", {"at": "2020-01-01T00:00:00Z", "reason": "typo"}], "that counts."),
            ("TestCheck", ["job", "down"], "No alert applies to check job."),
        ):
            said = page.run(CALL, method=method, args=arguments)
            assert said.endswith(fact) and not FOR_A_SHELL.search(said), (method, said)


def test_a_scheme_chooses_the_type() -> None:
    with visit() as (_, page):
        page.click("Add check")
        page.fill(target="tcp://127.0.0.1:5432")
        page.until("return input('type').value == 'tcp' && input('target').value == '127.0.0.1:5432'")
        page.click("Cancel")


def test_another_type_keeps_the_password() -> None:
    with visit("job") as (_, page):
        page.click("Add check")
        page.choose_kind("postgres")
        page.fill(password="hush")
        page.choose_kind("mysql")
        assert page.value("password") == "hush"


def test_an_import_brings_its_page_and_its_alert() -> None:
    alert = kuma_site.insert("notification", id=90, name="chat", active=1, config=json.dumps(
        {"type": "slack", "slackwebhookURL": kuma_site.URL})) + kuma_site.insert(
        "monitor_notification", id=90, monitor_id=1, notification_id=90)
    monitors = {key: kuma_site.MONITORS[key] for key in ("eu", "us")}
    with visit("Website") as (node, page), folder({}) as place:
        path = kuma_site.write(place, monitors, [{"slug": "main", "groups": [("All", list(monitors))]}], alert)
        preview_kuma(page, path)
        toggle_pages(page, "Import 2 checks and 1 status page?")
        page.sees('will notify the new alert "chat"', "dialog")
        look("import")
        page.click("Import")
        page.click("Close")
        assert rows("page")["main"]["groups"][0]["checks"] == ["Website (3)", "Website (2)"]
        assert rows("check")["Website (3)"]["alert_ids"] == ["chat"]

        node.quctl("check", "edit", "Website (3)", "--name=europe")
        preview_kuma(page, path)
        page.sees(f'the existing check "europe" probes {kuma_site.URL}/eu already', "dialog")
        page.sees("Nothing to import", "dialog")
        node.quctl("alert", "remove", "chat")


def test_a_dead_node_keeps_its_name_and_a_late_result_waits() -> None:
    dead, new = world.cluster.nodes[2], world.spare
    with visit("job") as (node, page):
        node.quctl("cluster", "edit", f"--cockpit-url=https://{dead.name}.example.com")
        dead.kill()
        wait_for("the loss", lambda: not rows("node")[dead.name]["live"])
        for name, cause in (node.name, "Choose another name"), (dead.name, "which is offline"):
            refusal = join(node, new, name)
            assert refusal.returncode != 0 and cause in refusal.stderr, refusal.stderr
        assert "quctl node replace" in refusal.stderr and len(rows("node")) == 3

        new.init()
        token = new.quctl("-q", "node", "token").stdout
        page.go("nodes")
        page.click("Add a node")
        page.fill(token=token, advertise=new.advertise, name=dead.name)
        page.click("Add")
        refuses(page, "remove that node first", "#field-name-problem")
        assert "continues" not in page.text("dialog")
        look("taken")
        page.click("Cancel")

        links = f"link to https://{dead.name}.example.com, which stops working without node {dead.name}"
        assert links in node.quctl("node", "remove", dead.name, "--dry-run").stderr
        page.click("Remove", row=dead.name)
        refuses(page, links)
        look("node")
        page.submit("Remove", rotate=False)

        page.run(HOLD, method="AddNodeByToken")
        page.click("Add a node")
        page.fill(token=token, advertise=new.advertise, name=dead.name)
        page.click("Add")
        page.sees("It continues if you close this form", "dialog")
        page.go("checks")
        page.click("Add check")
        page.type_into("target", "https://half.typed")
        page.until("return window.release()")
        page.until("return document.querySelectorAll('dialog').length == 2")
        page.type(".example")
        assert page.value("target") == "https://half.typed.example"
        page.press("Escape")
        page.sees(f"Added node {dead.name}", "dialog[open]")
        page.submit("Done")
        assert rows("node")[dead.name]["advertise"] == new.advertise


if __name__ == "__main__":
    if why := harness.lacking("chromium-headless-shell", "cockpit-bridge"):
        harness.main(globals(), skip=why)
    with contextlib.closing(contextlib.ExitStack()) as fixtures:  # which would take the exit for a failure
        fixtures.enter_context(served())
        harness.main(globals())
