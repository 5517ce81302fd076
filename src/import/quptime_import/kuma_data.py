# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads the data of Uptime Kuma: kuma.db of versions 1 and 2, or a JSON backup of version 1."""

import collections
import contextlib
import dataclasses
import json
import pathlib
import re
import sqlite3
from typing import Any

from . import files
from .source import Unreadable

Row = dict[str, Any]
MARIADB = "{} is of a MariaDB database, which quptime-import cannot read. It reads only SQLite's kuma.db."


@dataclasses.dataclass
class Data:
    """Columns have the names of the database. A monitor also has "notifications", "tags" and "accepted_statuscodes"."""

    monitors: list[Row]
    notifications: list[Row]
    proxies: list[Row]
    windows: list[Row] | None = None  # each with "monitors"; None: a backup, which has none
    pages: list[Row] = dataclasses.field(default_factory=list)  # see read_pages()
    time_zone: str = ""  # of the server; empty: not stored
    allows_indexing: bool = False  # by search engines
    defaults: dict[str, str] = dataclasses.field(default_factory=dict)  # of the columns of a monitor


def snake_case(row: Row) -> Row:
    return {re.sub("(?<=[a-z])(?=[A-Z])", "_", key).lower(): value for key, value in row.items()}


def read_backup(path: pathlib.Path) -> Data:
    text = files.read_text(path)
    if not text.lstrip().startswith("{") and re.search("CREATE TABLE|INSERT INTO", text):
        if re.search(r"(MariaDB|MySQL) dump|ENGINE=|/\*M?!", text):
            raise Unreadable(MARIADB.format(path))
        raise Unreadable(f'{path} is an SQL dump. Load it with "sqlite3 kuma.db <{path}", and import kuma.db.')
    backup = files.top_mapping(files.parse_json(text, path), path, "monitorList", "Uptime Kuma")
    monitors = [snake_case(row) for row in backup["monitorList"]]
    for monitor in monitors:
        monitor["notifications"] = [key for key, used in (monitor.get("notification_idlist") or {}).items() if used]
    return Data(monitors, backup.get("notificationList") or [], backup.get("proxyList") or [])


def read_tables(path: pathlib.Path) -> dict[str, list[Row]]:
    # Without a log, SQLite must not create one: the directory may be read-only.
    mode = "mode=ro" if path.with_name(f"{path.name}-wal").exists() else "immutable=1"
    wanted = ("monitor notification proxy tag setting status_page maintenance monitor_notification monitor_tag "
              "monitor_maintenance group monitor_group status_page_cname incident maintenance_status_page").split()
    try:
        with contextlib.closing(sqlite3.connect(f"{path.resolve().as_uri()}?{mode}", uri=True)) as db:
            db.row_factory = sqlite3.Row
            present = {row["name"] for row in db.execute("SELECT name FROM sqlite_master WHERE type = 'table'")}
            if "monitor" not in present:
                raise Unreadable(f'{path} has no table "monitor", so it is not a database of Uptime Kuma.')
            tables = {table: [dict(row) for row in db.execute(f"SELECT * FROM `{table}`")] if table in present else []
                      for table in wanted}
            return {**tables, "monitor columns": [dict(row) for row in db.execute("PRAGMA table_info(monitor)")]}
    except sqlite3.Error as error:
        raise Unreadable(f"Cannot read {path}: {error}.") from error


def grouped(rows: list[Row], column: str) -> dict[Any, list[Row]]:
    groups = collections.defaultdict(list)
    for row in rows:
        groups[row.get(column)].append(row)
    return groups


def by_weight(rows: list[Row]) -> list[Row]:
    return sorted(rows, key=lambda row: row.get("weight") or 0)


def read_pages(tables: dict[str, list[Row]]) -> list[Row]:
    """A page also gets "domains", "has_incident", "has_windows", and its public "groups" with their "entries"."""
    groups, domains, incidents, windows = (grouped(tables[table], "status_page_id") for table in (
        "group", "status_page_cname", "incident", "maintenance_status_page"))
    entries = grouped(tables["monitor_group"], "group_id")
    return [{**page,
             "groups": [{**group, "entries": by_weight(entries[group["id"]])}
                        for group in by_weight(groups[page["id"]]) if group.get("public") == 1],
             "domains": [str(row["domain"]) for row in domains[page["id"]]],
             "has_incident": any(row.get("pin") and row.get("active") for row in incidents[page["id"]]),
             "has_windows": bool(windows[page["id"]])} for page in tables["status_page"]]


def setting(tables: dict[str, list[Row]], key: str) -> Any:
    return next((json.loads(row["value"] or "null") for row in tables["setting"] if row["key"] == key), None)


def defaults_of(columns: list[Row]) -> dict[str, str]:
    """SQLite has them as they were written, such as 'password', 1.0 or true."""
    written = {column["name"]: column["dflt_value"] for column in columns if column["dflt_value"]}
    return {name: "1" if text.lower() == "true" else text.strip("'\"").removesuffix(".0")
            for name, text in written.items()}


def read_database(path: pathlib.Path) -> Data:
    tables = read_tables(path)
    notifications = grouped(tables["monitor_notification"], "monitor_id")
    tags, tag_names = grouped(tables["monitor_tag"], "monitor_id"), {row["id"]: row["name"] for row in tables["tag"]}
    members = grouped(tables["monitor_maintenance"], "maintenance_id")
    zone = str(setting(tables, "serverTimezone") or "")
    for monitor in tables["monitor"]:
        monitor["accepted_statuscodes"] = json.loads(monitor.get("accepted_statuscodes_json") or "null")
        monitor["notifications"] = [str(row["notification_id"]) for row in notifications[monitor["id"]]]
        monitor["tags"] = [{"name": tag_names[row["tag_id"]], "value": row["value"]}
                           for row in tags[monitor["id"]] if row["tag_id"] in tag_names]
    for window in tables["maintenance"]:
        window["monitors"] = [row["monitor_id"] for row in members[window["id"]]]
        if window.get("timezone") in (None, "", "SAME_AS_SERVER"):
            window["timezone"] = zone
    return Data(tables["monitor"], tables["notification"], tables["proxy"], tables["maintenance"], read_pages(tables),
                zone, allows_indexing=bool(setting(tables, "searchEngineIndex")),  # Kuma ignores the page's own column
                defaults=defaults_of(tables["monitor columns"]))


def read(path: pathlib.Path) -> Data:
    if path.is_dir():
        settings = path / "db-config.json"
        if settings.exists() and "mariadb" in files.parse_json(files.read_text(settings), settings).get("type", ""):
            raise Unreadable(MARIADB.format(path))
        path /= "kuma.db"
    if not path.is_file():  # a pipe can be read only once
        return read_backup(path)
    with open(path, "rb") as file:
        is_database = file.read(15) == b"SQLite format 3"
    return read_database(path) if is_database else read_backup(path)
