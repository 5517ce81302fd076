#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the picture of the page, with local targets and an invented history. Needs root.

    PYTHONPATH=tests/systemd:tests/pages:tests/tui tests/cockpit/picture.py docs/cockpit.png
"""

import sys

import bed
import harness
from screenshot import import_history
from test_page import booted

COMMANDS = """
    echo 192.0.2.254 www.example.com api.example.com gw.example.com mail.example.com >>/etc/hosts
    echo 127.0.0.1 shop.example.com >>/etc/hosts
    systemctl start quptime
    quctl init --name alpha --advertise 192.0.2.1:9901
    quctl alert add smtp ops --default --host mail.example.com --port 25 --starttls=false \
        --from quptime@example.com --to ops@example.com
    quctl check add http homepage http://www.example.com/ --tags web
    quctl check add http shop http://shop.example.com/ --tags web
    quctl check add http api http://api.example.com/health --tags web
    quctl check add tcp mail mail.example.com:25
    quctl check add icmp gateway gw.example.com --tags network
    quctl check add beat backup --every 1d
    quctl beat backup
"""
OUTAGES = [("shop", 200, 12, "status 503"), ("api", 410, 4, "status 502"), ("mail", 100, 70, "connection refused")]


def arrange(world):
    harness.HttpTarget(bed.WORLD, 80, world.hosts.world).start().delay = 0.04
    world.node.run("sh", "-ec", COMMANDS)
    world.hosts.all_see("backup", "up", [world.node])
    import_history(world.node, OUTAGES, days=90)
    world.page.log_in("ann")
    world.page.resize(1280, 690)
    world.page.sees("Acknowledge")
    world.page.until("return document.querySelectorAll('.bars').length == 6")


if __name__ == "__main__":
    with booted() as booted_world:
        arrange(booted_world)
        booted_world.page.screenshot(sys.argv[1])
