#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a new user does after the first website, by keyboard, with a plain daemon."""

import datetime
import json
import re
import subprocess
import urllib.parse
import zoneinfo

from service import Service, ServicePage

import harness
from harness import Cluster, wait_for
from test_http import served
from upkeep import finish, send

BERLIN = "Europe/Berlin"


def printed(node, *command):
    return json.loads(node.quctl("--json=short", *command).stdout)


def schedule_of(node, name):
    return printed(node, "check", "list", name)[0]["schedule"]


def copyable_texts(page):
    return page.run("""return [...scope.querySelectorAll("pre")].filter(each => each.checkVisibility())
        .map(each => each.innerText)""")


def move_to_berlin(page):
    page.send("Emulation.setTimezoneOverride", timezoneId=BERLIN)
    page.follow(page.url)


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
    page.sees("This way is unencrypted", "dialog")
    page.sees(f"on a host with the time zone {BERLIN}", "dialog")
    due = wait_for("the next run", lambda: printed(node, "why", "Nightly backup")["next_beat"])
    assert datetime.datetime.fromisoformat(due).astimezone(zoneinfo.ZoneInfo(BERLIN)).strftime("%H:%M") == "03:00"

    url, line = copyable_texts(page)
    assert url.startswith(f"{root}/beat/") and line.startswith("0 3 * * * PROGRAM; curl ") and url in line, line
    for program, state in ("false", "down"), ("true", "up"):
        subprocess.run(["sh", "-c", line.removeprefix("0 3 * * * ").replace("PROGRAM", program)], check=True)
        wait_for(state, lambda state=state: node.check_state("Nightly backup")["state"] == state)

    page.activate("Encrypted, with the job's output")
    _, _, install, save, run = copyable_texts(page)
    assert install.startswith("docker cp quptime:") and "An older one does not encrypt" in save
    assert re.search(r"--url-file /etc/nightly-backup-\w{6}\.url ", run), run
    finish(page, "Done")


def keep_stored_zones(node, page):
    for stored, zone, typed, expected in (("03:00", "UTC", "04:00", "04:00 UTC"),
                                          ("0 2 * * mon-fri", "UTC", "0 3 * * sun", "0 3 * * sun UTC"),
                                          ("Sun 02:00 Japan", "Japan", "Sat 02:00", "Sat 02:00 Japan"),
                                          ("CRON_TZ=Asia/Tokyo @daily", "Asia/Tokyo", "05:00 UTC", "05:00 UTC")):
        node.quctl("check", "edit", "Nightly backup", "--schedule", stored)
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
    node.quctl("check", "add", "beat", "dump", "--every=1d")
    nouns = {row["name"]: row["noun"] for row in printed(node, "status", "--summary")["checks"]}
    assert nouns == {"Nightly backup": "job", "dump": "job", "nas": "server"}, nouns
    page.go("checks/nas")
    page.click("Show URLs")
    page.sees("Watch nas", "dialog h2")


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
        assert not page.exceptions, page.exceptions


if __name__ == "__main__":
    harness.main(globals())
