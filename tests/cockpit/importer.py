# SPDX-License-Identifier: LGPL-2.1-or-later
"""The import, as a user operates it on a host or in a container."""

import pathlib

from cockpit import CockpitPage
from importing import copy_of_running_kuma, folder


def choose_file(page: CockpitPage, name: str, path: pathlib.Path) -> None:
    page.until("top.picker = input(name); return top.picker.checkVisibility()", name=name)
    picker = page.send("Runtime.evaluate", expression="top.picker")["result"]["objectId"]
    page.send("DOM.setFileInputFiles", files=[str(path)], objectId=picker)


def preview_kuma(page: CockpitPage, path: pathlib.Path) -> None:
    page.click("Import")
    choose_file(page, "uptime-kuma", path)
    choose_file(page, "wal", path.with_name("kuma.db-wal"))
    page.click("Preview")
    page.until("return scope.open && !input('source')")


def import_monitors(page: CockpitPage, url: str, n: int = 50) -> None:
    """Imports and enables the checks site-00, site-01 and so on. They bring no alert."""
    rows = ", ".join(f"('site-{i:02}', 'http', '{url}')" for i in range(n))
    statements = ("DELETE FROM monitor; DELETE FROM monitor_notification; DELETE FROM maintenance;"
                  f"INSERT INTO monitor (name, type, url) VALUES {rows};")
    page.go("checks")
    with folder({}) as place:
        preview_kuma(page, copy_of_running_kuma(place, statements))
    page.click("Import")
    page.click(f"Enable {n} probes")
    page.until("return !scope.open")
