#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""No form acts on the past. This presses each button of each view, so it finds a new form by itself. A form either
names its subject, which a colleague then changes, or it is known to overwrite nothing."""

import itertools
import json
import os
import re

from service import LOAD, Service, ServicePage

import harness
from harness import Cluster, wait_for

CONFLICT = "was changed in the meantime, so nothing is done yet"
FOR_A_SHELL = re.compile(r"quctl|\s--[a-z]|\b[a-z]+_[a-z]+\b|\dm0s")
# The titles of forms that add something, or only show it.
OVERWRITES_NOTHING = re.compile(
    r"(Add|Copy|Import|Invite|Watch|Warn|Download|Write|The URL of|Restore|Join|Acknowledge) |Maintenance$")
# These compare the notes themselves: test_incidents.py.
HAS_OWN_RULE = ("Resolve", "Correct this note")
OPENS_NO_FORM = "^(Disable|Enable|Probe now|Send a test|Test|Run again|Clear|Details|Examine|Show |Download [Ct])"
PRESS_THE_NEXT = """
    const keyOf = button => `${button.innerText} ${button.closest("[data-key]")?.dataset.key}`;
    const next = [...document.querySelectorAll("main button:not(.chip, .opener)")].find(button =>
        button.checkVisibility() && !button.innerText.match(skipped) && !pressed.includes(keyOf(button)));
    next?.click();
    return next && keyOf(next);"""
counter = itertools.count(1)


def set_up(node):
    node.quctl("check", "add", "beat", "job", "--every=1d", "--tags=acme")
    node.quctl("check", "add", "tcp", "line", node.advertise, "--interval=1h")
    node.quctl("check", "add", "tcp", "printer", node.advertise, "--interval=1h", "--via=line", "--tags=acme")
    node.quctl("alert", "add", "webhook", "acme", "--url=http://127.0.0.1:1/", "--customer", "--tags=acme",
               "--hours=09:00 UTC", "--hours-for=8h", "--turn=1/2")
    node.quctl("page", "add", "public", "--tags=acme")
    node.quctl("maintenance", "add", "weekly", "job", "--schedule=Sun 03:00 UTC", "--for=1m")
    node.quctl("maintenance", "start", "line", "--for=2h", "--name=disks")
    node.quctl("note", "add", "Work is planned.", "job", "--impact=none")
    node.quctl("token", "add", "ci", "--all")


def change_from_elsewhere(node, subject):
    """Returns what the form must then say."""
    n = next(counter)
    noun, _, name = subject.removeprefix("the ").partition(" ")
    if subject == "a selected check":
        node.quctl("check", "edit", "printer", f"--description=colleague {n}")
        return "printer: changed"
    if subject == "a setting of the cluster":
        node.quctl("cluster", "edit", f"--cockpit-url=https://uptime{n}.example.com")
        return ""
    if noun == "token":
        node.quctl("token", "remove", name)
        node.quctl("token", "add", name, f"--tags=colleague{n}")
        return f"colleague{n}"
    if noun == "note":
        note = json.loads(node.quctl("--json=short", "note", "list").stdout)[0]
        node.quctl("note", "edit", note["id"], f"--text=colleague {n}")
        return f"colleague {n}"
    if noun == "node":
        node.quctl("node", "edit", name, f"--name=renamed{n}")
        return f"→ renamed{n}"
    option = {"check": "description", "alert": "subject-template", "maintenance": "reason", "page": "description"}[noun]
    node.quctl(noun, "edit", name, f"--{option}=colleague {n}")
    return f"→ colleague {n}"


def configuration(node):
    return [node.quctl(*words).stdout for words in (("config", "show"), ("token", "list"), ("note", "list"))]


def try_form(node, page, subject):
    typed = page.run("""
        const boxes = [...scope.querySelectorAll("input:not([type]), input[type=text]")];
        return boxes.find(box => box.checkVisibility())?.name;""")
    if typed:
        page.run("input(name).focus(); input(name).select()", name=typed)
        page.type("5m")
    said = change_from_elsewhere(node, subject)
    changed = configuration(node)
    page.click(page.run("return scope.querySelector('button.primary').innerText"))
    page.sees(CONFLICT, "dialog .outcome")
    page.sees(said, "dialog .outcome")
    assert not FOR_A_SHELL.search(text := page.text("dialog .outcome")), text
    assert not typed or page.value(typed) == "5m", (subject, typed)
    assert configuration(node) == changed, subject
    assert page.run("return scope.scrollWidth <= scope.clientWidth && scope.offsetWidth <= window.innerWidth"), subject


def wait_for_the_reading(node, page):
    version = int(re.search(r"(?m)^version: (\d+)", node.quctl("config", "show").stdout)[1])
    page.until(LOAD + "return (await load('live.js')).currentCluster().node.ConfigVersion >= version", version=version)


def press_each_button(node, page, open_view):
    """Returns the titles of the forms that had a subject."""
    titles, pressed = [], []
    while True:
        page.go("history")
        wait_for_the_reading(node, page)
        open_view()
        if not (button := page.run(PRESS_THE_NEXT, pressed=pressed, skipped=OPENS_NO_FORM)):
            return titles
        pressed.append(button)
        title, subject = page.until("return scope.open && [scope.ariaLabel, scope.dataset.subject]", after=button)
        if subject:
            try_form(node, page, subject)
            titles.append(title)
            if folder := os.environ.get("QUPTIME_SCREENSHOTS"):
                page.screenshot(f"{folder}/conflict-{page.run('return window.innerWidth')}-{title}.png")
        else:
            assert OVERWRITES_NOTHING.match(title) or title in HAS_OWN_RULE, f'"{title}" names no subject'


def walk(width, height):
    with Cluster(2) as cluster:
        node = cluster.up().nodes[0]
        set_up(node)
        with Service(node) as service, ServicePage(service.url, service.password) as page:
            def select():
                page.go("checks")
                page.until("""
                    const box = scope.querySelector("[aria-label='Select printer']");
                    return box.checked || box.click();""")
                page.sees("printer", ".selection")

            page.log_in()
            page.resize(width, height)
            tabs = page.run("return [...document.querySelectorAll('nav a')].map(link => link.hash.slice(2))")
            paths = [tab for tab in tabs if tab != "history"] + ["checks/job", "checks/printer"]
            titles = [title for path in paths for title in press_each_button(node, page, lambda: page.go(path))]
            titles += press_each_button(node, page, select)
            assert len(titles) >= 20, titles
            assert not page.exceptions, page.exceptions


def test_each_form_on_a_desktop():
    walk(1280, 800)


def test_each_form_on_a_phone():
    walk(360, 640)


def test_a_form_follows_what_it_has_stated():
    def press(label):
        page.click(label)
        page.until("return scope.open")

    def confirm():
        page.run("scope.querySelector('button.primary').click()")

    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "tcp", "web", node.advertise, "--interval=1h")
        node.quctl("alert", "add", "webhook", "spare", "--url=http://127.0.0.1:1/")
        with Service(node) as service, ServicePage(service.url, service.password) as page:
            page.log_in()
            page.go("alerts")
            press("Remove")
            node.quctl("check", "edit", "web", "--alerts=spare")
            confirm()
            page.sees("The effects have changed", "dialog")
            assert "web" in page.text("dialog") and "spare" in node.quctl("alert", "list").stdout
            confirm()
            page.sees("Removed spare.", "#messages")

            page.go("settings")
            press("Set the address")
            proposed = page.value("cockpit_url")
            node.quctl("cluster", "edit", "--heartbeat-url=http://127.0.0.1:1/")
            confirm()
            page.sees(CONFLICT, "dialog")
            assert proposed and page.value("cockpit_url") == proposed


def test_the_daemon_refuses_an_old_revision():
    def call(method, *arguments):
        return page.run(LOAD + """
            return (await load("host.js")).call(method, ...args).then(() => "done", error => error.name);""",
                        method=method, args=arguments)

    def rows(noun):
        return json.loads(node.quctl("--json=short", noun, "list").stdout)

    with Cluster(3) as cluster:
        node, _, other = cluster.up().nodes
        set_up(node)
        conflict = "org.quptime1.Error.Conflict"
        with Service(node) as service, ServicePage(service.url, service.password) as page:
            page.log_in()
            node.quctl("cluster", "edit", "--cockpit-url=https://uptime.example.com")
            assert call("EditCluster", {"cockpit_url": "", "revision": 1}) == conflict
            assert call("EditNode", other.name, {"name": "new", "revision": 1}) == conflict
            for noun, words, name in (("Page", "page", "public"), ("Window", "maintenance", "weekly"),
                                      ("Alert", "alert", "acme"), ("Check", "check", "job"),
                                      ("Node", "node", other.name)):
                [revision] = [row["revision"] for row in rows(words) if row["name"] == name]
                assert call(f"Remove{noun}IfUnchanged", name, revision - 1) == conflict, noun
                assert call(f"Remove{noun}IfUnchanged", name, revision) == "done", noun
                wait_for("the removal", lambda: name not in [row["name"] for row in rows(words)])


if __name__ == "__main__":
    harness.main(globals())
