# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import --add, with a real daemon: an addition leaves all that exists alone."""

import json
import pathlib
import shlex
import shutil
import subprocess
from typing import Any

from harness import QUCTL, Cluster, Node, main
from importing import DATA, GATUS_WITH_ALERT, copy_of_running_kuma, folder

import yaml

URL = "http://127.0.0.1:1"
NEWEST = f"INSERT INTO monitor (name, type, url) VALUES ('newest', 'http', '{URL}/newest');"
GATUS = f"""maintenance: {{start: "23:00", duration: 1h}}
endpoints:
  - name: old
    url: {URL}/other
    conditions: ["[STATUS] == 200"]
  - name: new
    url: {URL}
"""


def importer(node: Node, *arguments: str | pathlib.Path, status: int = 0,
             program: pathlib.Path = QUCTL.with_name("quptime-import"), **env: str) -> str:
    done = subprocess.run([program, *arguments], env=node.env() | env, encoding="utf-8",
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == status and "Traceback" not in done.stdout, done.stdout
    return done.stdout


def entries(node: Node, kind: str) -> dict[str, Any]:
    return {entry["name"]: entry for entry in yaml.safe_load(node.quctl("config", "show").stdout).get(kind, [])}


def test_kuma_arrives_disabled_and_only_once() -> None:
    with Cluster(1) as cluster, folder({}) as place:
        node, path = cluster.up().nodes[0], copy_of_running_kuma(place, NEWEST)
        node.quctl("check", "add", "http", "api", URL, "--tags", "import:1")
        node.quctl("check", "disable", "api")
        for name, option in ("ops", "--default"), ("prod", "--tags=env:prod"), ("off", "--default"):
            node.quctl("alert", "add", "webhook", name, "--url", URL, option)
        node.quctl("alert", "disable", "off")
        node.quctl("page", "add", "public", "--tags", "env:prod")
        before = entries(node, "checks")

        preview = importer(node, "uptime-kuma", path, "--add", "--dry-run")
        assert "SKIPPED" in preview.splitlines()[0] and 'the new check is named "api (2)"' in preview, preview
        assert ('"web" will notify the existing alert "ops" (webhook), the existing alert "prod" (webhook) and '
                'the new alert "mail" (smtp).') in preview, preview
        assert "page public now publishes" in preview and "applies to no check" not in preview, preview
        assert "hunter" not in preview and entries(node, "checks") == before

        assert importer(node, "uptime-kuma", path, "--a", "--d") == preview  # abbreviations that 1.6.0 accepted
        output = importer(node, "uptime-kuma", path, "--add")
        checks = entries(node, "checks")
        assert checks["api"] == before["api"] and all(check["disabled"] for check in checks.values())
        assert f"/beat/{checks['backup']['id']}/" in output and "enable --tags import:2" in output, output
        covered = {name for window in entries(node, "maintenance").values() for name in window["checks"]}
        assert "api (2)" in covered and "api" not in covered, covered
        web = json.loads(node.quctl("--json=short", "check", "list", "web").stdout)[0]
        assert sorted(alert["name"] for alert in web["alerts"]) == ["mail", "ops", "prod"], web

        node.quctl("check", "enable", "--tags", "import:2")
        waiting = [name for name, check in entries(node, "checks").items() if check.get("disabled")]
        assert sorted(waiting) == ["api", "backup", "db"]
        version = node.status()["version"]
        assert "nothing to add" in importer(node, "uptime-kuma", path, "--add", status=1)
        assert node.status()["version"] == version


def test_windows_alerts_and_resolvers_reach_only_new_checks() -> None:
    qu = {"resolvers": ["127.0.0.9"],
          "checks": [{"name": name, "type": "http", "target": f"{URL}/{name}", "alert_ids": ["ops"]}
                     for name in ("a", "node1")],
          "alerts": [{"name": name, "type": "discord", "discord_webhook": URL, "default": name == "all"}
                     for name in ("all", "ops")]}
    later = GATUS.replace(f"new\n    url: {URL}", f"later\n    url: {URL}/later")
    files = {"gatus": GATUS, "later": later, "qu": json.dumps(qu)}
    with Cluster(1) as cluster, folder(files) as place:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "old", f"{URL}/other")
        node.quctl("check", "add", "http", "strict", URL, "--body-match", "ok")
        node.quctl("alert", "add", "webhook", "ops", "--url", URL, "--tags", "import:1")
        node.quctl("page", "add", "public", "--tags", "import:2")
        output = importer(node, "gatus", place / "gatus", "--add")
        assert '"new" will notify no alert' in output and "has the same target" in output, output
        assert entries(node, "checks")["new"]["tags"] == ["import:3"]
        importer(node, "gatus", place / "later", "--add")
        windows = {name: (window["checks"], window.get("all")) for name, window in entries(node, "maintenance").items()}
        assert windows == {"maintenance": (["new"], None), "maintenance (2)": (["later"], None)}, windows

        assert 'is named "node1 (2)"' in importer(node, "qu", place / "qu", "--add")
        alerts = entries(node, "alerts")
        assert alerts["ops"]["type"] == "webhook" and not alerts["all"].get("default")
        assert entries(node, "checks")["a"]["alert_ids"] == ["ops", "all"]
        assert "127.0.0.9" not in node.quctl("config", "show").stdout


def test_the_preview_shows_targets_without_secrets() -> None:
    shown = {"https://ann:hunter@a.test/?page=2&api_key=hunter": "https://a.test/?page=2&api_key=…",
             "https://b.test/push/hunter3dE9xQ7zK2pL8w?up=1": "https://b.test/push/…?up=1",
             "https://c.test/${KEY}/x": "https://c.test/$KEY/x", "tcp://d.test:22": "d.test:22"}
    endpoints = [{"name": f"e{i}", "url": url} for i, url in enumerate(shown)]
    with Cluster(1) as cluster, folder({"gatus": json.dumps({"endpoints": endpoints})}) as place:
        preview = importer(cluster.up().nodes[0], "gatus", place / "gatus", "--add", "--dry-run", KEY="hunter")
    assert "hunter" not in preview and all(f") {target}\n" in preview for target in shown.values()), preview


def test_a_second_import_adds_the_alert_and_offers_to_attach_it() -> None:
    with Cluster(1) as cluster, folder({"my gatus": GATUS_WITH_ALERT}) as place:
        node, source = cluster.up().nodes[0], ("gatus", place / "my gatus")
        assert "HOOK is not set" in importer(node, *source, "--add")
        node.quctl("alert", "add", "webhook", "ops", "--url", URL)
        node.quctl("check", "edit", "web", "--alerts", "ops", "--bearer", "hunter")
        before = entries(node, "checks")

        output = importer(node, *source, "--add", HOOK=URL)
        assert '"slack" notifies no one yet' in output and 'belongs to "web", "yes" and "db".' in output, output
        assert "slack" in entries(node, "alerts") and entries(node, "checks") == before
        _, *command = shlex.split(output.splitlines()[-1])
        assert importer(node, *source, "--add", status=1, HOOK=URL).endswith(output.splitlines()[-1] + "\n")
        assert "set them as for --add" in importer(node, *command, status=1)
        importer(node, *command, "--dry-run", HOOK=URL)
        assert entries(node, "checks") == before

        # A colleague edits a check between the reading and the writing of the importer.
        shutil.copy(QUCTL.with_name("quptime-import"), place)
        (place / "quptime_import").symlink_to(DATA.parents[2] / "src/import/quptime_import")
        quctl = shlex.quote(str(QUCTL.resolve()))
        (place / "quctl").write_text(f'#!/bin/sh\n[ "$2" != apply ] || {quctl} check edit $EDIT >&2\n'
                                     f'exec {quctl} "$@"\n')
        (place / "quctl").chmod(0o755)
        node.quctl("check", "edit", "db", "--suppress-alerts", "slack")
        importer(node, *command, status=1, program=place / "quptime-import", HOOK=URL, EDIT="yes --alerts ops")
        importer(node, *command, program=place / "quptime-import", HOOK=URL, EDIT="web --interval 7m")
        after = entries(node, "checks")
        assert {name: check.get("alert_ids") for name, check in after.items()} == {
            "web": ["ops", "slack"], "yes": ["ops", "slack"], "db": None, "quiet": None}, after
        assert after["web"] == before["web"] | {"alert_ids": ["ops", "slack"], "interval": "7m0s"}, after
        assert "hunter" in (node.dir / "cluster.yaml").read_text()
        assert "attach" not in importer(node, *source, "--add", status=1, HOOK=URL)


def test_another_way_to_a_target_is_another_check() -> None:
    def add(*names: str, status: int = 0) -> None:
        (place / "gatus").write_text(json.dumps({"endpoints": [
            {"name": name, "conditions": ["[CONNECTED] == true"], **endpoints[name]} for name in names]}))
        importer(node, "gatus", place / "gatus", "--add", status=status)

    endpoints: dict[str, Any] = {
        "v4": {"url": "icmp://localhost", "client": {"network": "ip4"}},
        "v6": {"url": "icmp://localhost", "client": {"network": "ip6"}},
        "direct": {"url": URL},
        "proxied": {"url": URL, "client": {"proxy-url": "http://ann:hush@127.0.0.1:2"}},
        "tls": {"url": "tls://127.0.0.1:1"},
        "starttls": {"url": "starttls://127.0.0.1:1"},
    }
    with Cluster(1) as cluster, folder({}) as place:
        node = cluster.up().nodes[0]
        add("v4", "direct", "tls")
        add("v6", "proxied", "starttls")
        assert sorted(entries(node, "checks")) == sorted(endpoints)
        add(*endpoints, status=1)


def test_a_check_is_recognized_by_what_it_probes() -> None:
    def add(text: str, status: int = 0) -> str:
        (place / "list").write_text(text)
        return importer(node, "csv", place / "list", "--add", status=status)

    def paths() -> list[str]:
        return sorted(check.get("target", "job").removeprefix(URL) for check in entries(node, "checks").values())

    with Cluster(1) as cluster, folder({}) as place:
        node = cluster.up().nodes[0]
        add(f"{URL}/u?id=1\n{URL}/u?id=2\n")
        output = add(f"{URL}/u?id=3\n{URL}/u?id=1\n{URL}/u?id=2\n")
        assert paths() == ["/u?id=1", "/u?id=2", "/u?id=3"] and f"probes {URL}/u?id=1 already" in output, output
        node.quctl("check", "remove", "--tags", "import:1,import:2")

        node.quctl("check", "add", "http", "by hand", URL)
        table = f"Name,URL,Type,Keyword,Interval\nshop,{URL}/shop,,,\nhome,{URL}/,,,\nnightly,,heartbeat,,1d\n"
        add(table)
        assert paths() == ["", "/shop", "job"]
        first_id = entries(node, "checks")["shop"]["id"]
        node.quctl("check", "edit", "nightly", "--name", "backup", "--every", "2d")
        for edit in ["--name", "store"], ["--body-match", "Cart"], ["--target", f"{URL}/store"]:
            node.quctl("check", "edit", first_id, *edit)
            output = add(table, status=1)
        assert f'its check "store" now probes {URL}/store' in output and 'exists already, as "backup"' in output, output

        others = f"Name,URL,Keyword\nstore,{URL}/elsewhere,\nby hand,{URL},Welcome\nsecond,{URL},Imprint\n"
        add(others)
        add(others, status=1)
        assert paths() == ["", "", "", "/elsewhere", "/store", "job"]
        assert entries(node, "checks")["by hand (2)"]["body_match"] == "Welcome"

        node.quctl("check", "remove", "store")
        add(table)
        assert entries(node, "checks")["shop"]["id"] != first_id


def test_names_that_look_like_other_values_are_recognized() -> None:
    names = ["007", "1e3", "1.50", "true", "null", "~", "no", "0x1F", "2027-01-10"]
    with Cluster(1) as cluster:
        node, where = cluster.up().nodes[0], cluster.base
        (where / "list.csv").write_text("name,url\n" + "".join(f"{name},{URL}/{i}\n" for i, name in enumerate(names)))
        importer(node, "csv", where / "list.csv", "--add")
        before = entries(node, "checks")
        assert set(before) >= set(names)
        second = importer(node, "csv", where / "list.csv", "--add", status=1)
        assert second.startswith(", ".join(map(json.dumps, names)) + ": SKIPPED: this check exists already\n"), second
        assert entries(node, "checks") == before


def test_a_name_that_is_taken_after_the_preview_is_refused() -> None:
    with Cluster(1) as cluster, folder({"list": f"shop {URL}/new\nblog {URL}\n"}) as place:
        node = cluster.up().nodes[0]
        (place / "existing").write_text(node.quctl("config", "show").stdout)
        plan = json.loads(importer(node, "csv", place / "list", "--json-plan", place / "existing"))
        node.quctl("check", "add", "http", "shop", URL)
        before = entries(node, "checks")
        done = node.quctl("config", "apply", "--adopt", "-", input=plan["configuration"], check=False)
        assert '"shop" is already in use' in done.stderr and entries(node, "checks") == before, done.stderr


def test_cut_and_wrong_files_name_the_cause() -> None:
    with Cluster(1) as cluster, folder({}) as place:
        node, path = cluster.up().nodes[0], copy_of_running_kuma(place, NEWEST)
        log_path = place / "kuma.db-wal"
        database, log, version = path.read_bytes(), log_path.read_bytes(), node.status()["version"]
        for kind, content, log_content, cause in [
                ("uptime-kuma", database[:-1], log, "kuma.db is cut off"),
                ("uptime-kuma", database[:17], log, "kuma.db is cut off"),
                ("uptime-kuma", database, log[:-100], "kuma.db-wal is cut off"),
                ("uptime-kuma", database, database, "not the -wal file"),
                ("uptime-kuma", log, database, "only the -wal file"),
                ("uptime-kuma", GATUS.encode(), b"", "neither a database nor"),
                ("uptime-kuma", b"data/kuma.db".ljust(512, b"\0") + database, b"", "neither a database nor"),
                ("gatus", database, b"", "is a database"),
                ("csv", b"", b"", "is empty"),
                ("csv", GATUS.encode(), b"", "is YAML"),
                ("csv", (DATA / "kuma.json").read_bytes(), b"", "is JSON")]:
            path.write_bytes(content)
            log_path.write_bytes(log_content)
            assert cause in importer(node, kind, path, "--add", status=1), cause

        log_path.unlink()
        for kind, content, doubt in [("uptime-kuma", database, "the newest monitors may be missing"),
                                     ("csv", f"a,{URL}/hea".encode(), "if the file was cut off")]:
            path.write_bytes(content)
            assert doubt in importer(node, kind, path, "--add", "--dry-run")
        assert node.status()["version"] == version


if __name__ == "__main__":
    main(globals())
