# SPDX-License-Identifier: LGPL-2.1-or-later
"""The types of checks for databases and brokers, whichever monitor a check comes from."""

from .fields import Entry
from .result import Result

PORTS = {"postgres": "5432", "mysql": "3306", "redis": "6379", "mqtt": "1883", "mongodb": "27017"}  # model/kinds.c


def note_better_type(result: Result, check: Entry) -> None:
    """A port check stays one, because any service may listen on such a port."""
    if check["type"] != "tcp" or check.get("invert") or check.get("send"):
        return
    for kind, port in PORTS.items():
        if check["target"].endswith(f":{port}"):
            result.note("this stays a port check, which misses a server that is frozen or out of connections; "
                        f"a check of the type {kind} finds both")


def checks_of(result: Result) -> list[Entry]:
    return [check for check in result.lists["checks"] if check["type"] in PORTS]


def skip_all(result: Result) -> None:
    for check in checks_of(result):
        with result.about_entry(check):
            result.note_skipped("--without-databases leaves out the checks of databases and brokers")
            result.subject.is_skipped = True
    result.lists["checks"] = [check for check in result.lists["checks"] if check["type"] not in PORTS]
