#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a new user does after the first website, by keyboard, with a plain daemon."""

import datetime
import json
import os
import re
import shutil
import ssl
import subprocess
import urllib.parse
import zoneinfo

from service import TOP, Service, ServicePage

import harness
from harness import Cluster, wait_for
from test_http import served
from upkeep import finish, send

BERLIN = "Europe/Berlin"
STEPS = "[data-key='First steps']"


def printed(node, *command):
    return json.loads(node.quctl("--json=short", *command).stdout)


def schedule_of(node, name):
    return printed(node, "check", "list", name)[0]["schedule"]


def copyable_texts(page):
    return page.run("""return [...scope.querySelectorAll("pre")].filter(each => each.checkVisibility())
        .map(each => each.innerText)""")


def move_to_berlin(page):
    page.send("Emulation.setTimezoneOverride", timezoneId=BERLIN)
    page.evaluate("window.isOld = true")
    page.send("Page.reload")
    page.until("return !window.isOld && !!document.querySelector('nav a')")


def keep_a_url_a_url(page):
    page.activate("Add a check")
    for target in "127.0.0.1:8123", "nas:5001", "[::1]:8123":
        page.type_into("target", target)
        page.until("return input('name').value == target", target=target)
        page.sees(f"This means https://{target}", "dialog")
        assert page.value("type") == "http"
    finish(page, "Cancel")


def add_a_nightly_job(node, page, root):
    page.activate("Add a check")
    page.choose_kind("beat")
    assert page.value("zone") == BERLIN
    send(page, "Add", name="Nightly backup", schedule="03:00")
    page.sees(f"on a host with the time zone {BERLIN}", "dialog")
    due = wait_for("the next run", lambda: printed(node, "why", "Nightly backup")["next_beat"])
    assert datetime.datetime.fromisoformat(due).astimezone(zoneinfo.ZoneInfo(BERLIN)).strftime("%H:%M") == "03:00"

    url, line = copyable_texts(page)
    assert url.startswith(f"{root}/beat/") and line.startswith("0 3 * * * PROGRAM; "), line
    assert url.replace("http:", "https:") in line and "--pinnedpubkey" in line, line
    for program, state in ("false", "down"), ("true", "up"):
        subprocess.run(["sh", "-c", line.removeprefix("0 3 * * * ").replace("PROGRAM", program)], check=True)
        wait_for(state, lambda state=state: node.check_state("Nightly backup")["state"] == state)

    page.activate("With the output of a failed job")
    _, _, install, save, run = copyable_texts(page)
    assert install.startswith("docker cp quptime:") and "An older one does not encrypt" in save
    assert re.search(r"--url-file /etc/nightly-backup-\w{6}\.url ", run), run
    finish(page, "Done")
    page.sees("Added Nightly backup", "#messages")  # only now has the page gone to the list


def keep_stored_zones(node, page):
    for stored, zone, typed, expected in (("03:00", "UTC", "04:00", "04:00 UTC"),
                                          ("0 2 * * mon-fri", "UTC", "0 3 * * sun", "0 3 * * sun UTC"),
                                          ("Sun 02:00 Japan", "Japan", "Sat 02:00", "Sat 02:00 Japan"),
                                          ("CRON_TZ=Asia/Tokyo @daily", "Asia/Tokyo", "05:00 UTC", "05:00 UTC")):
        job = {"name": "Nightly backup", "type": "beat", "schedule": stored}  # only a backup may lack the zone
        node.quctl("config", "apply", "--adopt", "-", input=json.dumps({"checks": [job]}))
        for values, schedule in ({"description": stored}, stored), ({"schedule": typed}, expected):
            page.go("checks/Nightly%20backup")
            page.click("Edit")
            page.until("return input('zone').value == zone", zone=zone)
            page.save_despite_warnings("Save", **values)
            assert schedule_of(node, "Nightly backup") == schedule


def watch_a_server(node, page):
    page.go("checks")
    page.activate("Watch a server")
    send(page, "Add", name="nas")
    page.sees("quptime-beat host --test", "dialog")
    assert "install the package" not in page.text("dialog") and copyable_texts(page)[0].startswith("docker cp ")
    finish(page, "Done")
    page.sees("Added nas", "#messages")
    node.quctl("check", "add", "beat", "dump", "--every=1d")
    nouns = {row["name"]: row["noun"] for row in printed(node, "status", "--summary")["checks"]}
    assert nouns == {"Nightly backup": "job", "dump": "job", "nas": "server"}, nouns
    page.go("checks/nas")
    page.click("Show URLs")
    page.sees("Watch nas", "dialog h2")
    finish(page, "Done")


def read_a_finding_once(node, page):
    subprocess.run(["busctl", f"--address=unix:path={node.socket}", "call", "org.quptime1", "/org/quptime1",
                    *"org.quptime1.Manager Beat sa{sv} nas 3 fail b true findings b true message s".split(),
                    "a.service: failed; /var is full"], check=True, capture_output=True)
    page.sees("a.service: failed", ".incident")
    page.sees("Examine or ignore the findings")
    assert "(since " not in page.text("main")
    page.click("Examine or ignore the findings")
    page.sees("/var is full (since ", ".findings.report")


def test_a_job_and_a_server():
    with Cluster(1) as cluster, served(node := cluster.up().nodes[0], public=True) as root, \
            Service(node, f"--public-port={urllib.parse.urlsplit(root).port}") as service, \
            ServicePage(service.url, service.password) as page:
        page.log_in()
        move_to_berlin(page)
        keep_a_url_a_url(page)
        add_a_nightly_job(node, page, root)
        keep_stored_zones(node, page)
        watch_a_server(node, page)
        read_a_finding_once(node, page)
        assert not page.exceptions, page.exceptions


def accept_a_self_signed_certificate(cluster, page):
    key, certificate = cluster.base / "nas.key", cluster.base / "nas.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=nas", "-days", "90",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
                   check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    nas = harness.HttpTarget(context=context).start()
    cluster.cleanup.callback(nas.stop)

    page.activate("Add a check")
    send(page, "Add", target=f"127.0.0.1:{nas.port}", name="nas")
    page.sees('choose "Accept any certificate"', ".outcome")
    page.activate('Show "Trusted CAs"')
    page.until("return document.activeElement.name == 'ca'")
    page.fill(ca=certificate.read_text())
    finish(page, "Add")


def add_an_alert(cluster, page):
    hook = harness.Webhook().start()
    cluster.cleanup.callback(hook.stop)
    page.activate("Add an alert")
    page.choose_kind("webhook")
    assert page.run("return scope.querySelectorAll('.secret').length > 0 && !scope.querySelector('.secret select')")
    finish(page, "Add", name="ops", url=hook.url)


def be_warned_of_loopback(page):
    page.sees(f"A phone cannot open {page.url}", STEPS)
    page.activate("Set the address")
    finish(page, "Save")
    page.sees("loopback address", "#warnings")
    page.sees("A phone cannot open", STEPS)


def continue_at_a_further_address(node, page):
    """For a browser, plain HTTP is insecure there."""
    page.url = page.url.replace("127.0.0.1", "nas.test")
    page.log_in(size=(390, 800))
    assert not page.evaluate("isSecureContext")
    page.activate("Use this address")
    page.until("return !document.querySelector(steps)", steps=STEPS)
    assert printed(node, "config", "show")["cockpit_url"] == page.url

    page.activate("More")
    page.activate("Watch a server")
    send(page, "Add", name="web1")
    page.activate("Copy")
    page.sees("Copied", "dialog")
    shown = copyable_texts(page)[0]
    finish(page, "Done")
    page.tab_to("scope.querySelector('[type=search]')")
    page.send("Input.dispatchKeyEvent", type="keyDown", commands=["paste"])
    page.until("return document.activeElement.value.trim() == text", text=" ".join(shown.split()))


def read_the_manual(page):
    """tests/pages/test_manual.py checks its text and its links."""
    page.go("settings")
    page.sees("This node runs quptime ")
    page.send("Page.navigate", url=page.run("return document.querySelector('main a[target]').href"))
    page.until("return document.title == 'quptime manual' && document.readyState == 'complete'")
    assert page.run("return getComputedStyle(document.querySelector('header')).position") == "sticky"
    assert page.run("return document.images.length > 5 && [...document.images].every(each => each.naturalWidth > 0)")
    page.run("document.querySelector('nav a[href=\\'#jobs\\']').click()")
    page.until("return document.elementFromPoint(innerWidth / 2, 20).closest('header')?.innerText == 'Contents › Jobs'")
    page.resize(360, 640)
    assert page.run("return document.documentElement.scrollWidth") == 360


def test_from_a_first_check_to_the_phone():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        installed = shutil.copytree(TOP / "src/cockpit", cluster.base / "page", copy_function=os.symlink)
        shutil.copy(os.path.join(harness.BUILD, "man/manual.html"), installed)
        with Service(node, f"--page={installed}") as service, \
                ServicePage(service.url, service.password) as page:
            page.log_in()
            accept_a_self_signed_certificate(cluster, page)
            add_an_alert(cluster, page)
            be_warned_of_loopback(page)
            continue_at_a_further_address(node, page)
            assert not page.exceptions, page.exceptions
            read_the_manual(page)


if __name__ == "__main__":
    harness.main(globals())
