# SPDX-License-Identifier: LGPL-2.1-or-later
"""The import, as a user operates it on a host or in a container."""

import pathlib
import re
from typing import Any

from cockpit import CockpitPage
from harness import wait_for
from importing import copy_of_running_kuma, folder

CARD = "[data-key^=Imported]"


def choose_file(page: CockpitPage, name: str, path: pathlib.Path) -> None:
    page.until("top.picker = input(name); return top.picker.checkVisibility()", name=name)
    page.set_file("top.picker", path)


def preview_kuma(page: CockpitPage, path: pathlib.Path) -> None:
    page.click("Import")
    choose_file(page, "uptime-kuma", path)
    if path.with_name("kuma.db-wal").exists():
        choose_file(page, "wal", path.with_name("kuma.db-wal"))
    page.click("Preview")
    page.until("return scope.open && !input('source')")


def toggle_pages(page: CockpitPage, title: str) -> None:
    page.until("scope.querySelector('#with-pages').focus(); return true")
    page.press(" ")
    page.sees(title, "dialog h2")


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


def import_long_list(page: CockpitPage, n: int) -> list[str]:
    """Returns the names. The configuration is too large for one message to Cockpit from about 500 checks."""
    names = [f"客户的网站和商店 {i}" for i in range(n)]
    page.click("Import")
    page.fill(source="urls", urls="\n".join(f"{name} http://127.0.0.1:1/{i}" for i, name in enumerate(names)))
    page.click("Preview")
    page.sees(f"The import adds {n} checks", "dialog")
    page.click("Import")
    page.sees("Imported", "dialog h2")
    page.click("Close")
    return names


def check_rights(page: CockpitPage, node: Any, url: str) -> None:
    """On a booted host, where the operator is logged in. The reader is logged in afterwards."""
    def count_imports() -> int:
        return node.log(200, f"QUPTIME_CALLER_UID={node.sh('id -u ann')}").count("called ApplyDocument")

    before = count_imports()
    page.click("Import")
    page.fill(source="urls", urls=f"Name,URL,Type,Interval\npasted,{url},,\npasted-job,,heartbeat,1d")
    page.click("Preview")
    page.click("Import")
    page.sees("/beat/", "dialog")
    token = page.text("dialog pre").rpartition("/")[2]
    assert f"/{token}" in node.quctl("check", "urls", "pasted-job").stdout
    page.click("Enable 1 probe")
    page.sees("Enabled 1 probe", "dialog")
    page.click("Close")
    page.sees("New URL", CARD)
    assert count_imports() == before + 1
    wait_for("the removal of the upload", lambda: "quptime-upload-" not in node.sh("ls /var/tmp /tmp"))

    names = import_long_list(page, 700)
    assert count_imports() == before + 2
    node.quctl("check", "remove", *names)

    page.log_in("reader1")
    page.sees("pasted-job", CARD)
    assert page.buttons() == []
    adopt, enable = {"adopt": {"t": "b", "v": True}}, {"disabled": {"t": "b", "v": False}}
    for call in [("CheckDocument", "checks: []", adopt), ("ApplyDocument", "checks: []", adopt),
                 ("EditCheck", "pasted-job", enable)]:
        assert re.search("AccessDenied|AuthorizationRequired", page.call(*call)), call
    node.quctl("check", "remove", "pasted", "pasted-job")
