#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Takes all pictures of the documentation, in about eight minutes.

    ninja -C build all tests/unit/page/render-page tests/applet/applet-fake-shell && tests/pictures/take.py docs

Needs root, what the tests of Cockpit and the applet need, pngquant, fonts-inter and fonts-cantarell.
The checkout must be on the root file system.
"""

import base64
import contextlib
import os
import pathlib
import subprocess
import sys
import time
import types

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[1:1] = [str(TESTS / name) for name in ("integration", "systemd", "pages", "cockpit", "applet", "tui")]
import company  # noqa: E402
import first_tasks  # noqa: E402
import status_page  # noqa: E402
import terminal_svg  # noqa: E402
from cockpit import CockpitPage  # noqa: E402
from desktop import Desktop  # noqa: E402
from harness import BUILD, wait_until  # noqa: E402
from tmux import Terminal  # noqa: E402

TERMINAL_SIZE = (124, 19)
SOCKET = "/run/quptime/quptime.sock"


def take_cockpit(node, path):
    with contextlib.closing(CockpitPage(node)) as page:
        page.log_in("ann")
        page.resize(1280, 1064)  # in a narrower window, a check takes several rows
        page.sees("Acknowledge")
        page.until("return document.querySelectorAll('.bars').length == n", n=len(node.status()["checks"]))
        page.screenshot(path)


def take_dashboard(path):
    with Terminal(types.SimpleNamespace(env=lambda: os.environ), *TERMINAL_SIZE) as terminal:
        terminal.wait("Checks")
        terminal.keys("2").wait("website", "503", "▄█")
        path.write_text(terminal_svg.render(terminal.screen("-e", "-N"), *TERMINAL_SIZE))


def take_applet(path):
    with Desktop("700x700") as desktop:
        settings = desktop.base / ".config/gtk-4.0/settings.ini"
        settings.parent.mkdir(parents=True)
        settings.write_text("[Settings]\ngtk-font-name=Cantarell 11\n")  # as in GNOME
        desktop.start(f"--address={SOCKET}")
        wait_until("checkout is down", lambda: desktop.names("Down") == ["checkout"])
        wait_until("it is drawn", lambda: len(set(desktop.screen()[2])) > 200)
        time.sleep(2)  # the last frame
        desktop.screenshot(path, cut=desktop.geometry())


ON_THE_NODE = {"dashboard.svg": take_dashboard, "applet.png": take_applet}


def take_on(node, path):
    """Runs this script on the node, which sees the root file system of this machine."""
    there = f"/root/{path.name}"
    node.run("env", f"QUPTIME_BUILD={BUILD.resolve()}", sys.executable, "-B", TESTS / "pictures/take.py", there,
             timeout=300)
    path.write_bytes(base64.b64decode(node.run("base64", there).stdout))


def take_all(folder):
    status_page.take(folder / "status-page.png", 1120, 1024)
    with company.bad_day() as node:
        take_cockpit(node, folder / "cockpit.png")
        for name in ON_THE_NODE:
            take_on(node, folder / name)
    first_tasks.take(folder)  # last, because it leaves the network of this host
    for name in ("status-page.png", "cockpit.png", "applet.png", *first_tasks.NAMES):
        subprocess.run(["pngquant", "--force", "--strip", "--nofs", "--ext", ".png", "128", folder / name], check=True)


if __name__ == "__main__":
    target = pathlib.Path(sys.argv[1]).resolve()
    ON_THE_NODE.get(target.name, take_all)(target)
