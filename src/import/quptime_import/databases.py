# SPDX-License-Identifier: LGPL-2.1-or-later
"""The types of checks for databases and brokers, whichever monitor a check comes from."""

from .fields import Entry
from .result import Result

PORTS = {"postgres": "5432", "mysql": "3306", "redis": "6379", "mqtt": "1883", "mongodb": "27017"}  # model/kinds.c
TCP_ONLY = ("invert", "send", "match", "all_addresses")  # the fields that a mysql check lacks


def is_port_check_of_mysql(check: Entry) -> bool:
    """As in "quctl check add HOST:PORT"."""
    return check["type"] == "tcp" and check.get("target", "").endswith(f":{PORTS['mysql']}") and \
        not any(map(check.get, TCP_ONLY))


def choose_mysql(result: Result) -> None:
    for check in filter(is_port_check_of_mysql, result.lists["checks"]):
        check["type"] = "mysql"
        with result.about_entry(check):
            result.note("the port check is now of the type mysql, because MySQL blocks a host that only opens its "
                        "port; give the check a user and a password, or each probe is a refused login")


def family_of(check: Entry) -> str:
    """At one address, a tcp check and a mysql check watch the same."""
    return "tcp" if check["type"] == "mysql" else str(check["type"])


def have_same_type(converted: Entry, existing: Entry) -> bool:
    """An earlier import may have made a tcp check of the monitor, and users correct hosts and replace checks."""
    if converted["type"] == existing["type"] or (converted["type"] == "mysql" and is_port_check_of_mysql(existing)):
        return True
    is_inverted = converted.get("invert") or existing.get("invert")
    return family_of(converted) == family_of(existing) and converted.get("target") == existing.get("target") and \
        not is_inverted


def note_better_type(result: Result, check: Entry) -> None:
    """A port check does the other servers no harm. It stays one, because any service may listen on such a port."""
    if check["type"] != "tcp" or check.get("invert") or check.get("send") or is_port_check_of_mysql(check):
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
