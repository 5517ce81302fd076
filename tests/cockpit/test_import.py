# SPDX-License-Identifier: LGPL-2.1-or-later
"""The import and its upload in Chromium, with a plain daemon. test_roles.py has the rights on a host."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import types
from collections.abc import Iterator
from typing import Any

from service import TOP, Service, ServicePage
import harness
import kuma_site
from importer import CARD, choose_file, import_monitors, preview_kuma, toggle_pages
from importing import GATUS_WITH_ALERT, copy_of_running_kuma, folder

MARKUP = "<img src=x><u>&amp;"
URL = "http://127.0.0.1:1"
world = types.SimpleNamespace()


@contextlib.contextmanager
def served() -> Iterator[None]:
    with harness.Cluster(1) as cluster, Service(cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        world.node, world.spool, world.page = cluster.nodes[0], service.spool, page
        world.node.quctl("check", "add", "beat", "api", "--every", "1d")
        page.log_in()
        yield


@contextlib.contextmanager
def visit() -> Iterator[tuple[ServicePage, pathlib.Path]]:
    world.page.go("checks")
    with folder({}) as place:
        yield world.page, place
    harness.wait_for("the removal of the upload", lambda: not list(world.spool.glob("quptime-upload-*")))
    assert not world.page.exceptions, world.page.exceptions


def checks() -> dict[str, Any]:
    return {check["name"]: check for check in json.loads(world.node.quctl("--json=short", "check", "list").stdout)}


def shows_markup_as_text(page: ServicePage, selector: str) -> None:
    page.sees(MARKUP, selector)
    assert not page.run("return !!scope.querySelector('u, img[src=x]')")


def test_kuma_by_keyboard() -> None:
    with visit() as (page, place):
        path = copy_of_running_kuma(place, f"INSERT INTO monitor (name, type) VALUES ('{MARKUP}', 'push');")
        page.activate("Import")
        for name, file in ("uptime-kuma", path), ("wal", place / "kuma.db-wal"):
            page.tab_to("input(name)", name=name)
            choose_file(page, name, file)
        page.activate("Preview")
        page.sees('the new check is named "api (2)"', "dialog")
        page.sees('"web" will notify the new alert "mail"', "dialog")
        shows_markup_as_text(page, "dialog")
        assert "hunter" not in page.run("return scope.textContent") and "web" not in checks()

        page.activate("Import")
        page.sees("/beat/", "dialog")
        page.sees(json.loads(world.node.quctl("--json=short", "check", "urls", "backup").stdout)["token"], "dialog")
        shows_markup_as_text(page, "dialog")
        page.activate("Close")
        shows_markup_as_text(page, CARD)
        assert checks()["web"]["disabled"]
        page.activate("Enable", "4 probes")
        page.sees("Enabled 4 checks")
        page.activate("Enable", "backup")
        page.sees("Enabled backup")
        assert {name for name, check in checks().items() if check["disabled"]} == {"db", MARKUP}
        assert checks()["web"]["tags"] == ["My-shop", "env:prod"]

        page.until("return document.querySelectorAll(`${card} .item`).length == 1", card=CARD)
        page.activate("Keep disabled")
        page.activate("Keep disabled")
        page.until("return !scope.open && !document.querySelector(card)", card=CARD)
        assert checks()[MARKUP]["disabled"]
        preview_kuma(page, path)
        page.sees("nothing to add", "dialog")


def test_a_wrong_file_and_the_environment() -> None:
    with visit() as (page, place):
        path = place / "-my $(file).yaml"
        path.write_text(f"endpoints:\n  - name: home\n    url: {URL}/${{HOME}}\n")
        page.click("Import")
        page.click("Preview")
        page.sees("Choose a file", "dialog")
        for source, text in ("csv", f"{path.name} is YAML"), ("gatus", "the environment variable HOME is not set"):
            page.fill(source=source)
            choose_file(page, source, path)
            page.click("Preview")
            page.sees(text, "dialog")


def test_the_example_of_the_form() -> None:
    with visit() as (page, _):
        page.click("Import")
        page.fill(source="urls")
        example = page.run("return input('urls').placeholder")
        page.fill(urls=example)
        page.click("Preview")
        page.sees("Import 2 checks?", "dialog")
        page.sees("Shop (http) https://shop.example.com", "dialog")
        page.click("Import")  # they arrive disabled
        page.click("Close")
        imported = {check["target"]: name for name, check in checks().items() if ".example.com" in check["target"]}
        assert set(imported) == {line.split()[-1] for line in example.splitlines()}, imported
        world.node.quctl("check", "remove", *imported.values())


def test_a_colleague_imports_the_same_meanwhile() -> None:
    with visit() as (page, _):
        page.click("Import")
        page.fill(source="urls")
        page.fill(urls=f"first {URL}/first\nsecond {URL}/second")
        page.click("Preview")
        page.sees("Import 2 checks?", "dialog")
        world.node.quctl("check", "add", "http", "first", f"{URL}/first")
        page.click("Import")
        page.sees("another user has changed the checks meanwhile", "dialog")
        page.sees("Import 1 check?", "dialog")
        assert "second" not in checks()

        world.node.quctl("check", "edit", "api", "--description=no reason to ask again")
        page.click("Import")
        page.click("Close")
        assert [name for name, check in checks().items() if check["target"].endswith(("/first", "/second"))] == [
            "first", "second"]
        world.node.quctl("check", "remove", "first", "second")


def test_a_check_with_a_hidden_key_is_not_doubled() -> None:
    def preview(*lines: str) -> None:
        page.click("Import")
        page.fill(source="urls")
        page.fill(urls="\n".join(lines))
        page.click("Preview")

    maps = f"{URL}/route?api_key=k9Zx7Qw2Lm4Np8Rt"
    shops = [f"{URL}/shop/{digit}c9e6679-7425-40de-944b-e07fc1f90ae7/health" for digit in "78"]
    with visit() as (page, _):
        world.node.quctl("check", "add", "http", "maps", maps)
        preview(f"maps {maps}", f"acme {shops[0]}")
        page.sees("Import 1 check?", "dialog")
        page.sees("the key in its URL is hidden here, and was not compared", "dialog")
        page.click("Import")
        page.click("Close")

        # Another key is another target, although both look the same in the browser.
        preview(f"maps {maps}", f"acme {shops[0]}", f"zeta {shops[1]}", f"again {shops[1]}")
        page.sees("Import 2 checks?", "dialog")
        page.sees('the new check "zeta" probes the same', "dialog")
        assert "now probes" not in page.text("dialog")
        page.click("Cancel")

        preview(f"routes {maps}")
        page.sees('the existing check "maps" may probe the same', "dialog")
        page.click("Cancel")
        world.node.quctl("check", "remove", "maps", "acme")


def test_a_second_import_offers_to_attach_its_alert() -> None:
    def preview(text: str) -> None:
        (place / "config.yaml").write_text(text.replace("name: ", "name: g-").replace('g-"yes"', "g-yes"))
        page.click("Import")
        page.fill(source="gatus")
        choose_file(page, "gatus", place / "config.yaml")
        page.click("Preview")

    def alerts() -> list[list[str]]:
        return [checks()[name]["alert_ids"] for name in ("g-web", "g-yes", "g-quiet")]

    with visit() as (page, place):
        preview(GATUS_WITH_ALERT)
        page.click("Import")
        page.click("Close")
        preview(GATUS_WITH_ALERT.replace("${HOOK}", URL))
        page.sees('"slack" notifies no one yet', "dialog")
        page.click("Import")
        page.sees("Attach slack to 3 existing checks?", "dialog")
        page.click("Not now")
        assert alerts() == [[], [], []]

        preview(GATUS_WITH_ALERT.replace("${HOOK}", URL))
        page.click("Attach the alerts…")
        world.node.quctl("alert", "add", "webhook", "theirs", "--url", URL)
        world.node.quctl("check", "edit", "g-web", "--alerts", "theirs")
        world.node.quctl("check", "remove", "g-db")
        page.click("Attach")
        page.sees("Attached slack to 2 checks")
        assert alerts() == [["theirs", "slack"], ["slack"], []]
        world.node.quctl("check", "remove", "g-web", "g-yes", "g-quiet")


def importers() -> list[int]:
    """Those that work on an upload of this test."""
    found = []
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            is_ours = (process / "cwd").readlink().is_relative_to(world.spool.resolve())
            if is_ours and (process / "comm").read_text() == "quptime-import\n":
                found.append(int(process.name))
    return found


def test_a_killed_importer_says_why() -> None:
    with visit() as (page, place):
        (place / "list").write_text(f"{URL}\n" * 200000)
        page.click("Import")
        page.fill(source="csv")
        choose_file(page, "csv", place / "list")
        for number, text in (signal.SIGKILL, "memory limit"), (signal.SIGTERM, "killed by signal TERM"):
            page.click("Preview")
            os.kill(harness.wait_for("the importer", importers)[0], number)
            page.sees(text, "dialog")


def test_an_upload_is_refused_or_cancelled() -> None:
    with visit() as (page, place):
        free = shutil.disk_usage(world.spool).free
        page.click("Import")
        for size, text in (2 * free, "can spare only"), (min(free // 4, 1 << 30), "Uploading"):
            path = place / str(size)
            path.touch()
            os.truncate(path, size)
            choose_file(page, "uptime-kuma", path)
            page.click("Preview")
            page.sees(text, "dialog")
        page.until("return scope.querySelector('progress').value > 0")
        assert [each.stat().st_mode & 0o777 for each in world.spool.glob("quptime-upload-*")] == [0o700]
        page.click("Cancel")


def test_the_next_upload_removes_only_a_killed_one() -> None:
    with folder({}) as place, contextlib.ExitStack() as stack:
        def start() -> tuple[subprocess.Popen[str], pathlib.Path]:
            process = stack.enter_context(subprocess.Popen(
                [sys.executable, "-I", TOP / "src/cockpit/forms/upload.py", '[["a", 0]]'], env={"TMPDIR": str(place)},
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
            assert process.stdout
            directory = pathlib.Path(process.stdout.readline().strip())
            assert process.stdout.readline() == "done\n"
            return process, directory

        (_, running), (killed, _) = start(), start()
        killed.kill()
        killed.wait()
        _, newest = start()
        assert set(place.iterdir()) == {running, newest}


def test_all_probes_are_enabled_at_once() -> None:
    with visit() as (page, _):
        import_monitors(page, URL, 12)
        assert sum(name.startswith("site-") and not check["disabled"] for name, check in checks().items()) == 12


def test_pages_come_only_by_the_box() -> None:
    def page_names() -> list[str]:
        return [each["name"] for each in json.loads(world.node.quctl("--json=short", "page", "list").stdout)]

    with visit() as (page, place):
        monitors = {key: kuma_site.MONITORS[key] for key in ("group", "eu", "postgres")}
        path = kuma_site.write(place, monitors, [{"slug": "main", "groups": [("All", list(monitors))]}])
        preview_kuma(page, path)
        page.sees("is set to insecure", "dialog")
        toggle_pages(page, "Import 2 checks and 1 status page?")
        page.sees('"main" is public at once', "dialog")
        page.sees('loses "Backend"', "dialog")
        toggle_pages(page, "Import 2 checks?")
        page.click("Import")
        page.click("Enable 2 probes")
        page.sees("Enabled 2 checks")
        assert "main" not in page_names() and "import:page" in checks()["Website"]["tags"]
        world.node.quctl("check", "edit", "Website", "--target", f"{URL}/corrected")

        preview_kuma(page, path)
        toggle_pages(page, "Import 1 status page?")
        page.sees("It shows 2 services", "dialog")
        page.sees(f'the existing check "Website" ({URL}/corrected)', "dialog")
        page.click("Import")
        page.sees("Added the status page main")
        assert "main" in page_names() and not any("import:page" in check["tags"] for check in checks().values())
        world.node.quctl("page", "remove", "main")


def test_a_json_query_arrives_as_a_comparison() -> None:
    query = {"name": "backlog", "type": "json-query", "url": URL, "json_path": "n", "json_path_operator": "<",
             "expected_value": "100"}
    with visit() as (page, place):
        (place / "backup").write_text(json.dumps({"monitorList": [{"id": 1, **query}]}))
        preview_kuma(page, place / "backup")
        page.click("Import")
        page.sees("Imported 1 check", "dialog h2")
        page.click("Close")
        assert checks()["backlog"]["json_comparisons"] == ["n < 100"]
        world.node.quctl("check", "remove", "backlog")


def paste(page: ServicePage, rows: str) -> None:
    page.activate("Import")
    page.fill(source="urls", urls=f"Name,URL,Type,Interval,Tags\n{rows}")
    page.activate("Preview")
    page.sees("The import adds", "dialog")
    page.activate("Import")
    page.sees("monitor nothing", "dialog")


def test_enabling_keeps_the_urls_the_alerts_and_earlier_imports() -> None:
    with visit() as (page, _):
        world.node.quctl("page", "add", "public", "--tags", "shown")
        paste(page, f"shop,{URL},,,shown\nnightly,,heartbeat,1d,")
        world.node.quctl("alert", "add", "webhook", "by-tag", "--url", URL, "--tags", checks()["shop"]["tags"][-1])
        page.sees("Visitors of page public will read", "dialog")
        page.activate("Enable 1 probe")
        page.sees("Enabled 1 probe", "dialog")
        page.sees("/beat/", "dialog")
        page.activate("Close")
        assert [alert["name"] for alert in checks()["shop"]["alerts"]] == ["by-tag"]

        world.node.quctl("check", "disable", "shop")
        paste(page, f"blog,{URL}/blog,,,\nwiki,{URL}/wiki,,,")
        page.activate("Close")
        page.sees("blog", CARD)
        page.activate("Enable", "2 probes")
        page.sees("Enabled 2 checks")
        assert checks()["shop"]["disabled"]


if __name__ == "__main__":
    if why := harness.lacking("chromium-headless-shell", "cockpit-bridge"):
        harness.main(globals(), skip=why)
    with contextlib.closing(contextlib.ExitStack()) as fixtures:  # which would take the exit for a failure
        fixtures.enter_context(served())
        harness.main(globals())
