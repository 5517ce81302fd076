# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the daemon stores of an import: the same with --add as from a converted file."""

import contextlib
import json
import pathlib
import sqlite3
from typing import Any

import kuma_site
from harness import Cluster, HttpTarget, Node, main, wait_for
from importing import DATA, copy_of_running_kuma, folder, run
from test_import_add import URL, entries, importer
from test_import_kuma import KUMA_2, MONITORS, NEW

import yaml


def samples(place: pathlib.Path) -> list[list[str | pathlib.Path]]:
    """The arguments for each sample of each format."""
    for name in "2", "site":
        (place / name).mkdir()
    monitors = [{**NEW, "id": i + 1, "name": f"e{i}", **case[0]} for i, case in enumerate(MONITORS)]
    (place / "backup").write_text(json.dumps({"monitorList": monitors}))
    (place / "upptime").write_text(f"sites: [{{name: a, url: '{URL}', maxResponseTime: 900, "
                                   "__dangerous__body_down: Error}]")
    (place / "csv").write_text(f"Name,URL,Type,Interval,Keyword\na,{URL},Keyword,5 min,ok\nb,,Heartbeat,1d,\n")
    files = {"qu": "qu.yaml", "gatus": "gatus*.yaml", "blackbox": "blackbox.yml", "uptime-kuma": "kuma.json"}
    return [*([kind, path] for kind, pattern in files.items() for path in sorted(DATA.glob(pattern))),
            ["upptime", place / "upptime"], ["csv", place / "csv"], ["uptime-kuma", place / "backup"],
            ["uptime-kuma", copy_of_running_kuma(place / "2", KUMA_2)],
            ["uptime-kuma", kuma_site.write(place / "site", kuma_site.MONITORS, kuma_site.PAGES[1:]), "--with-pages"]]


def take_stored(node: Node) -> dict[str, Any]:
    """Empties the cluster. Returns what it had, with the secrets, but without what the daemon makes up."""
    version = node.status()["version"]
    wait_for("cluster.yaml", lambda: f"\nversion: {version}\n" in (node.dir / "cluster.yaml").read_text())
    document = yaml.safe_load((node.dir / "cluster.yaml").read_text())
    node.quctl("config", "apply", "--yes", "-", input=json.dumps(
        {"version": version, "peers": document["peers"], "checks": [], "alerts": [], "maintenance": [], "pages": []},
        default=str))
    return {kind: [{key: value for key, value in entry.items() if key not in ("id", "badges", "origin")}
                   for entry in document.get(kind) or []] for kind in ("checks", "alerts", "maintenance", "pages")}


def apply_purposes_of_add(applied: dict[str, Any], added: dict[str, Any]) -> None:
    """Changes what a file has stored in the ways in which --add differs on purpose."""
    defaults = [alert["name"] for alert in applied["alerts"] if alert.pop("default", False)]
    for check, twin in zip(applied["checks"], added["checks"]):
        named = check.get("alert_ids", []) + check.get("suppress_alert_ids", [])
        if further := [name for name in defaults if name not in named]:
            check["alert_ids"] = check.get("alert_ids", []) + further
        if not check.get("disabled"):
            tag = "import:job" if check["type"] == "beat" else "import:1"
            check.update(disabled=True, tags=[*check.get("tags", []), tag])
        if check["type"] == "beat":
            check.setdefault("token", twin["token"])
    for window in applied["maintenance"]:
        if window.pop("all", False):
            window["checks"] = [check["name"] for check in applied["checks"]]


def test_each_sample_is_stored_alike_in_both_ways() -> None:
    env = {"HOOK": f"{URL}/hunter", "TARGET": URL}
    with Cluster(1) as cluster, folder({}) as place:
        node = cluster.up().nodes[0]
        for arguments in samples(place):
            node.quctl("config", "apply", "--replace", "-", input=run(*arguments, **env).stdout, check=False)
            applied = take_stored(node)
            importer(node, *arguments, "--add", **env)
            added = take_stored(node)
            apply_purposes_of_add(applied, added)
            assert applied["checks"], arguments
            for kind in applied:
                for pair in zip(applied[kind], added[kind], strict=True):
                    assert pair[0] == pair[1], (arguments, *pair)


def test_an_imported_check_has_no_past() -> None:
    """For a check from a backup, the daemon also stores since when its state is unknown."""
    with Cluster(1) as cluster, folder({"list": f"imported {URL}\n"}) as place:
        node = cluster.up().nodes[0]
        importer(node, "csv", place / "list", "--add")
        node.quctl("config", "apply", "--adopt", "-",
                   input=f"checks: [{{name: restored, type: http, target: '{URL}', disabled: true}}]\n")
        ids = {name: check["id"] for name, check in entries(node, "checks").items()}
        node.stop()
        with contextlib.closing(sqlite3.connect(node.dir / "state" / "register.db")) as db:
            kinds = {name: sorted(kind for kind, in db.execute("SELECT kind FROM accepted WHERE id = ?", [ids[name]]))
                     for name in ids}
    assert kinds == {"imported": ["check"], "restored": ["check", "status"]}, kinds


def test_a_file_adds_the_entry_of_a_node() -> None:
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("config", "apply", "--add", "-", input=f"checks: [{{name: {node.name}, type: node, tags: [a]}}]\n")
        assert entries(node, "checks")[node.name]["tags"] == ["a"]


def test_a_comparison_in_an_old_backup_compares() -> None:
    target = HttpTarget().start()
    target.body = b'{"state": "it\'s ok", "a.b": 3, "c": 1}'
    check = {"name": "my api", "type": "http", "target": target.url, "interval": "1s",
             "json": ["c=1", "state == it's ok", 'c != ""', r"a\.b <= 5"], "json_comparisons": ["c < 2"]}
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("config", "apply", "--adopt", "-", input=json.dumps({"checks": [check]}))  # as imports once did
        cluster.all_see("my api", "up")
        stored = entries(node, "checks")["my api"]
        assert stored["json"] == ["c=1"]
        assert stored["json_comparisons"] == ["c < 2", "state == it's ok", 'c != ""', r"a\.b <= 5"]


if __name__ == "__main__":
    main(globals())
