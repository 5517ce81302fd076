#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the picture of docs/applet.md: the real applet, under Xvfb, on a real cluster of three, with checks up and down.

    screenshot.py OUT.png
"""

import sys
import tempfile
import time

import desktop
from desktop import Desktop, wait_until
from harness import Cluster, HttpTarget, TcpTarget, Webhook, free_port

FAST = ("--interval", "1s", "--timeout", "500ms")
NODES = ("127.0.0.11", "127.0.0.12", "127.0.0.13")


def main():
    reason = desktop.missing()
    if reason:
        raise SystemExit(reason)
    with Desktop("700x700") as d, Cluster(3, base=tempfile.mkdtemp(prefix="quptime-"), addresses=NODES,
                                           timing="confirm-delay=200ms,round-slack=200ms") as cluster:
        first = cluster.up().nodes[0]
        home, shop, broken = HttpTarget().start(), HttpTarget().start(), HttpTarget().start()
        mail, database = TcpTarget().start(), TcpTarget().start()
        chat = Webhook().start()
        broken.status = 503
        first.quctl("alert", "add", "discord", "chat", "--webhook", chat.url, "--default")
        for kind, name, target in (
                ("http", "homepage", home.url), ("http", "shop", shop.url), ("http", "status page", broken.url),
                ("tcp", "mail", f"127.0.0.1:{mail.port}"), ("tcp", "database", f"127.0.0.1:{database.port}"),
                ("tcp", "backup", f"127.0.0.1:{free_port()}"), ("icmp", "gateway", "127.0.0.1")):
            first.quctl("check", "add", kind, name, target, *FAST)
        for name in ("homepage", "shop", "mail", "database"):
            cluster.all_see(name, "up", nodes=[first])
        (d.base / ".config/gtk-4.0").mkdir(parents=True)
        (d.base / ".config/gtk-4.0/settings.ini").write_text("[Settings]\ngtk-font-name=Cantarell 11\n")  # as in GNOME
        d.start(f"--address={first.socket}")
        wait_until("two are down", lambda: sorted(d.names("Down")) == ["backup", "status page"])
        first.quctl("ack", "backup")
        wait_until("one is acknowledged", lambda: "acknowledged" in d.rows()[1][1] and len(d.names("Up")) == 5)
        wait_until("it is drawn", lambda: len(set(d.screen()[2])) > 200)
        time.sleep(2)  # the last frame
        d.screenshot(sys.argv[1], cut=d.geometry())
        print(d.shown())


if __name__ == "__main__":
    main()
