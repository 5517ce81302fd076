# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import --add, with a real daemon: an addition leaves all that exists alone."""

import json
import pathlib
import subprocess
from typing import Any

from harness import QUCTL, Cluster, Node, main
from importing import DATA, copy_of_running_kuma, folder

import yaml

URL = "http://127.0.0.1:1"
NEWEST = f"INSERT INTO monitor (name, type, url) VALUES ('newest', 'http', '{URL}/newest');"
GATUS = f"""maintenance: {{start: "23:00", duration: 1h}}
endpoints:
  - name: old
    url: {URL}/other
  - name: new
    url: {URL}
"""


def importer(node: Node, *arguments: str | pathlib.Path, status: int = 0) -> str:
    done = subprocess.run([QUCTL.with_name("quptime-import"), *arguments], env=node.env(), encoding="utf-8",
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
        assert "SKIPPED" in preview.splitlines()[0] and '"api": SKIPPED: a check or node' in preview, preview
        assert ('"web" will notify the existing alert "ops" (webhook), the existing alert "prod" (webhook) and '
                'the new alert "mail" (smtp).') in preview, preview
        assert "page public now publishes" in preview and "applies to no check" not in preview, preview
        assert "hunter" not in preview and entries(node, "checks") == before

        output = importer(node, "uptime-kuma", path, "--add")
        checks = entries(node, "checks")
        assert checks["api"] == before["api"] and all(check["disabled"] for check in checks.values())
        assert f"/beat/{checks['backup']['id']}/" in output and "enable --tags import:2" in output, output
        assert list(entries(node, "maintenance")) == ["weekly"]  # the other window is for api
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
          "checks": [{"name": name, "type": "http", "target": URL, "alert_ids": ["ops"]} for name in ("a", "node1")],
          "alerts": [{"name": name, "type": "discord", "discord_webhook": URL, "default": name == "all"}
                     for name in ("all", "ops")]}
    files = {"gatus": GATUS, "later": GATUS.replace("new", "later"), "qu": json.dumps(qu)}
    with Cluster(1) as cluster, folder(files) as place:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "old", URL)
        node.quctl("alert", "add", "webhook", "ops", "--url", URL, "--tags", "import:1")
        node.quctl("page", "add", "public", "--tags", "import:2")
        output = importer(node, "gatus", place / "gatus", "--add")
        assert '"new" will notify no alert' in output and "has the same target" in output, output
        assert entries(node, "checks")["new"]["tags"] == ["import:3"]
        importer(node, "gatus", place / "later", "--add")
        windows = {name: (window["checks"], window.get("all")) for name, window in entries(node, "maintenance").items()}
        assert windows == {"maintenance": (["new"], None), "maintenance (2)": (["later"], None)}, windows

        assert '"node1": SKIPPED' in importer(node, "qu", place / "qu", "--add")
        alerts = entries(node, "alerts")
        assert alerts["ops"]["type"] == "webhook" and not alerts["all"].get("default")
        assert entries(node, "checks")["a"]["alert_ids"] == ["ops", "all"]
        assert "127.0.0.9" not in node.quctl("config", "show").stdout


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
