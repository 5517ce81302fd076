#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The lists of checks and alerts, by keyboard, with a plain daemon."""

import json

from service import LOAD, Service, ServicePage

import harness
from harness import Cluster, Node

PHONE = (390, 844)
LINES = r"[...scope.querySelectorAll('.tag-heading, .check .name a')].map(one => one.innerText.replace(/\n+/g, ' '))"
TAB = "[document.title, document.querySelector('link[rel=icon]').href]"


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


def add_jobs(node: Node, tags: dict[str, list[str]]) -> None:
    """tags: for each name"""
    checks = [{"name": name, "type": "beat", "every": "1d", "tags": own} for name, own in tags.items()]
    (path := node.dir.with_name("jobs.yaml")).write_text(json.dumps({"checks": checks}))
    node.quctl("config", "apply", "--adopt", "--yes", path)


def lists(page: ServicePage, *lines: str) -> None:
    """The list begins with these headings and checks."""
    page.until(f"return {LINES}.slice(0, lines.length).join() == lines", lines=lines)


def fit_a_phone(node: Node, page: ServicePage) -> None:
    """At the address of a phone, First steps also takes a part of the screen."""
    page.log_in(page.url.replace("127.0.0.1", "nas.test"), size=PHONE, stay=True)
    page.sees("Use this address")
    page.until("""const rows = [...scope.querySelectorAll(".check")];
        return rows.filter(row => row.getBoundingClientRect().bottom <= innerHeight).length >= 10""")
    page.sees("up for", ".check.calm")  # for a screen reader, which skips the icon
    node.quctl("check", "edit", "shop-2", "--suppress-alerts=ops")
    page.sees("No enabled alert applies to shop-2", ".check:not(.calm)")
    node.quctl("check", "edit", "shop-2", "--suppress-alerts=")
    page.go("settings")
    page.until("return scope.querySelector('nav [aria-current]').getBoundingClientRect().right <= innerWidth")
    page.resize(1280, 800)


def keep_a_probe_that_did_not_pass(node: Node, page: ServicePage, target: harness.HttpTarget) -> None:
    """The check is still up, and has no problem yet."""
    node.quctl("check", "add", "http", "api", target.url, "--interval=1h", "--bearer-credential=api")
    page.go("checks?search=api")
    page.sees("api", ".check.calm")
    (node.credentials_dir / "api").unlink()
    node.quctl("check", "probe", "api", check=False)
    page.sees("cannot probe", ".check:not(.calm):has(.icon.good)")
    node.quctl("check", "remove", "api")


def fold_across_pages(node: Node, page: ServicePage) -> None:
    page.go("checks")
    page.tab_to("scope.querySelector('[aria-label=Order]')")
    for _ in range(3):
        page.press("ArrowDown")
    page.sees("1–100 of 133")
    lists(page, "backups 120 waiting", "backup-0")
    page.click("Next")
    lists(page, "backups continued · 120 waiting", "backup-100")
    page.activate("backups")
    lists(page, "backups 120 waiting", "shop 12 up", "shop-0")
    assert "Next" not in page.text("main")

    page.activate("shop")
    page.activate("Without a tag")
    node.quctl("beat", "shop-7", "--fail")
    node.quctl("check", "disable", "shop-8")
    folded = "backups 120 waiting", "shop 1 down, 10 up, 1 disabled 1 needs attention", "Without a tag 1 waiting"
    lists(page, *folded)
    page.go("checks?search=shop-3")
    lists(page, folded[1], "shop-3")
    page.go("checks")
    page.follow(page.evaluate("location.href"))
    lists(page, *folded)
    assert page.run("return scope.querySelectorAll('.check').length") == 0


def say_an_outage_once(page: ServicePage) -> None:
    def font_size(selector: str) -> float:
        return float(page.until("return parseFloat(getComputedStyle(scope.querySelector(own)).fontSize)", own=selector))

    for path in "checks", "checks/shop-7":
        page.go(path)
        page.sees_card("shop-7 is down")
        assert page.text("h1") == "shop-7 is down" and "is down" not in page.text(".incident")
    assert font_size("h1") > font_size(".overview h2")
    page.go("checks/shop-1")
    page.sees("shop-1", ".overview h2")
    assert font_size("h1") < font_size(".overview h2")


def show_the_state_in_the_tab(node: Node, service: Service, page: ServicePage) -> None:
    def icon_with(title: str) -> str:
        return str(page.until(f"const [title, icon] = {TAB}; return title == wanted && icon",
                              wanted=f"{title} — quptime"))

    node.quctl("beat", "shop-6", "--fail")
    icons = [icon_with("⚠ 2 of 133 checks are down")]
    for name in "shop-6", "shop-7":
        node.quctl("beat", name)
    icons.append(icon_with("11 checks are up"))
    node.quctl("check", "add", "http", "lost", service.url, "--interval=1s", "--bearer-credential=missing")
    icons.append(icon_with("⚠ 1 check is without a current state"))
    node.stop()
    assert icon_with("⚠ Status unknown: quptime is not running") == icons[2]
    service.stop()
    assert icon_with("⚠ Status unknown") == icons[2] and len(set(icons)) == 3, icons
    for icon in icons[0], icons[2]:  # also without a connection
        page.run("const image = new Image(); image.src = icon; await image.decode()", icon=icon)


def test_many_checks_at_a_glance() -> None:
    hook, target = harness.Webhook().start(), harness.HttpTarget().start()
    with Cluster(1, timing="confirm-delay=200ms,stale-min=2s") as cluster:
        (node := cluster.nodes[0]).set_credentials(api="secret")
        cluster.up()
        service = cluster.cleanup.enter_context(Service(node))
        page = cluster.cleanup.enter_context(ServicePage(service.url, service.password))
        cluster.cleanup.callback(hook.stop)
        cluster.cleanup.callback(target.stop)
        node.quctl("alert", "add", "webhook", "ops", "--url", hook.url, "--default")
        add_jobs(node, shops := {f"shop-{n}": ["shop", "eu"] for n in range(12)})
        for name in shops:
            node.quctl("beat", name)
        fit_a_phone(node, page)
        keep_a_probe_that_did_not_pass(node, page, target)
        add_jobs(node, {f"backup-{n}": ["backups"] for n in range(120)} | {"other": []})
        fold_across_pages(node, page)
        say_an_outage_once(page)
        show_the_state_in_the_tab(node, service, page)
        assert not page.exceptions, page.exceptions


def test_a_view_that_is_not_shown_moves_no_row() -> None:
    """The page drops a view that a later one has overtaken. Its order must not be the one that the focus keeps."""
    with Cluster(1) as cluster, Service(node := cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        add_jobs(node, {"backup": [], "cleanup": [], "export": []})
        page.log_in()
        lists(page, "backup", "cleanup", "export")
        page.run(LOAD + "window.older = (await load('live.js')).currentCluster()")
        node.quctl("beat", "export", "--fail")
        lists(page, "export", "backup", "cleanup")

        page.run(LOAD + """
            await (await load("views/checks.js")).checksView(window.older);
            scope.querySelector(".check a").focus({ focusVisible: true });""")
        node.quctl("beat", "cleanup", "--fail")
        page.until("return scope.querySelectorAll('.check [data-key=Acknowledge]').length == 2")
        assert page.run(f"return {LINES}") == ["export", "backup", "cleanup"]
        page.run("document.activeElement.blur()")
        lists(page, "cleanup", "export", "backup")


def test_the_list_of_alerts_shows_turns_and_customers() -> None:
    with Cluster(1) as cluster, Service(node := cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        add = "alert", "add", "webhook", "--url", "http://127.0.0.1:1/"
        hours = "--hours", f"{harness.weekday_in(3)[:3]} 08:00 UTC", "--hours-for=7d"
        node.quctl(*add, "ann", *hours, "--turn=1/2")
        node.quctl(*add, "ben", *hours, "--turn=2/2")
        node.quctl(*add, "acme", "--tags=acme", "--customer")
        page.log_in()
        page.go("alerts")
        page.sees("turn 2/2")
        text = page.run("return scope.innerText ?? scope.body.innerText")
        assert [text.count(words) for words in ("Current period: ", "Next period: ", "customer")] == [1, 2, 1], text
        assert not page.exceptions, page.exceptions


if __name__ == "__main__":
    harness.main(globals())
