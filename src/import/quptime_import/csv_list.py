# SPDX-License-Identifier: LGPL-2.1-or-later
"""The export of UptimeRobot, and other lists of names and URLs."""

import pathlib
import re

from . import csv_line, csv_table, hosts, names
from .fields import Entry, address, duration, expect_body, grpc_address, tag
from .notices import Rank
from .result import REDIRECTS, Result
from .source import FLAGS, Skip, Source, unsupported

# with the numbers of UptimeRobot's API
TYPES = {"http": "https?|httphttps|1", "keyword": "keyword|2", "icmp": "ping|icmp|3", "tcp": "port|tcp|4",
         "beat": "heartbeat|cron(job)?|5", "grpc": "grpc", "grpcs": "grpcs"}
KEYWORD_TYPES = {"!contains": "(alert)?(when|if)?(keyword)?exists?|1",
                 "contains": "(alert)?(when|if)?(keyword)?(doesnot|doesnt|not)exists?|2|0"}  # 0: in its files
SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400}
UNIT = r"(s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?)"
EMPTY = ("-", "–", "n/a", "#n/a", "na", "nan", "null", "none")  # what people and programs write for no value


def word_of(text: str, words: dict[str, str]) -> str | None:
    plain = re.sub(r"\.0+$|[\W_]", "", text.lower())
    return next((word for word, regex in words.items() if re.fullmatch(regex, plain)), None)


def ungrouped(number: str) -> str:
    """A spreadsheet may have separated the thousands."""
    return re.sub(r"(?<=\d)(?<!\b0)[.,' \u202f](?=\d{3}(?!\d))", "", number)


def interval_of(result: Result, text: str, heading: str) -> float:
    found = re.fullmatch(rf"(?:every )?(\d{{1,9}}(?:[.,]\d\d?)?) ?{UNIT}?\.?", ungrouped(text.lower()))
    if not found:
        if text:
            result.note("the interval is not carried over; write it as 30s or 5 min")
        return 0
    number = float(found[1].replace(",", "."))
    in_heading = re.search(rf"(?:\b|_|interval){UNIT}\b", heading.lower())
    unit = found[2] or (in_heading[1] if in_heading else "")
    if not unit:
        unit = "seconds" if number >= 30 else "minutes"
        result.note(f"the interval has no unit, and was read as {unit}")
    return number * SECONDS[unit[0]]


def port_of(row: Source) -> str:
    text = re.sub(r"[.,]00?$", "", ungrouped(row.text("port")))
    if text and not text.isdecimal():
        raise Skip("the port is not a number")
    return text.lstrip("0")


def scheme_of(target: str) -> str:
    """A target without a scheme may have a URL in its query."""
    found = re.match(r"([^/?]+)://", target)
    return found[1].lower() if found else ""


def kind_of(result: Result, row: Source, target: str, port: str) -> str:
    written, scheme = row.text("type"), scheme_of(target)
    if kind := word_of(written, TYPES):
        return kind
    if written and scheme not in ("http", "https"):
        raise unsupported("type", written)
    if written:
        result.note(f"the type {written} is not known, so the check requests the URL")
    if scheme:
        if scheme.isdigit() or not (kind := word_of(scheme, TYPES)):
            raise unsupported("protocol", scheme)
        return kind
    if not csv_line.likeness(target) and not port:
        raise Skip("the row has no URL")
    if "/" in target or "keyword" in row:
        return "http"
    if hosts.ip_address(target) and not port:
        result.note("the address has no type and no port, so the check pings it")
        return "icmp"
    return "tcp" if port or re.search(r":\d+$", target) else "http"


def http(result: Result, row: Source, kind: str, target: str, port: str) -> Entry:
    if not scheme_of(target):
        scheme = "http" if port == "80" else "https"
        result.note(f"the URL has no scheme, so the check uses {scheme}://")
        target = f"{scheme}://{target}"
    if port not in ("", "80", "443"):
        target = re.sub(r"^(\w+://(?:[^/]*@)?(?:\[.*\]|[^/:?#]+))(?=[/?#]|$)", rf"\1:{port}", target)
    if " " in target:
        result.note("the URL has a blank, which became %20; if a name was meant, write it before the URL", Rank.LOST)
    check: Entry = {"type": "http", "target": target}
    result.expect_statuses(check, set(range(200, 400)) - REDIRECTS)
    keyword, written = row.text("keyword"), row.text("keyword_type")
    if kind == "keyword" and not keyword:
        raise Skip("the keyword is missing")
    if keyword:
        operator = word_of(written, KEYWORD_TYPES) if written else "contains"
        if not operator:
            raise Skip('the keyword type is neither "exists" nor "not exists"')
        expect_body(check, operator, keyword)
        result.note_for_all('a page must contain its keyword, in the same case; with the type "exists" it must not, '
                            "as in UptimeRobot")
    return check


def grpc(result: Result, kind: str, target: str, port: str) -> Entry:
    """As in Gatus, grpcs means TLS."""
    has_tls = kind == "grpcs" or scheme_of(target) in ("grpcs", "https")
    if re.search(r"[^:/]/[^/]", target):
        result.note("the path of the URL is not carried over; to ask for the health of one service, set grpc_service")
    return {"type": "grpc", "target": grpc_address(target, port or ("443" if has_tls else "80")), "tls": has_tls}


def probe(result: Result, row: Source, interval: float) -> Entry:
    target, port = row.text("target"), port_of(row)
    kind = kind_of(result, row, target, port)
    if kind == "beat":
        if not interval:
            raise Skip('a heartbeat needs a column "Interval"')
        return {"type": "beat", "every": duration(interval)}
    if not target:
        raise Skip("the row has no URL")
    if kind in ("http", "keyword"):
        return http(result, row, kind, target, port)
    if kind in ("grpc", "grpcs"):
        return grpc(result, kind, target, port)
    if kind == "icmp":
        return {"type": "icmp", "target": hosts.host_of(target)}
    in_target = not hosts.ip_address(target) and re.search(r":(\d+)/?$", target)
    if not (port := port or (in_target[1] if in_target else "")):
        raise Skip("the port is missing")
    return {"type": "tcp", "target": address(hosts.host_of(target), port)}


def is_paused(result: Result, row: Source) -> bool:
    flags = [FLAGS.get(row.text(key, default).lower()) for key, default in (("enabled", "yes"), ("paused", "no"))]
    if None in flags:
        result.note("the check is enabled, because its column has neither yes nor no")
    return flags[0] is False or bool(flags[1]) or \
        bool(word_of(row.text("status"), {"paused": "paused|disabled|inactive|0"}))


def values_of(table: csv_table.Table, cells: list[str]) -> dict[str, str]:
    values = {key: csv_table.cell_at(cells, index) for key, index in table.columns.items()}
    if line := csv_line.parse(values["target"]):
        has_name = bool(values.get("name"))
        values |= {"target": line.target, "name": values["name"] if has_name else line.name,
                   "unread": line.unread or (line.name if has_name else "")}
    return {key: value for key, value in values.items() if key == "name" or value.lower() not in EMPTY or
            (key == "keyword" and word_of(values.get("type", ""), TYPES) == "keyword")}


def name_of(values: dict[str, str], line: int) -> tuple[str, str]:
    """For names.told_apart()."""
    name, target = " ".join(values.get("name", "").split()), values.get("target", "")
    if name and csv_line.likeness(name) < 2:
        return name, ""
    if not name and not csv_line.likeness(target):
        return f"line {line}", ""
    more = [values[key] for key in ("port", "keyword") if values.get(key)]
    kind = word_of(values.get("type", ""), TYPES)
    return names.of_target(name or target), " ".join([target, *more, *(["icmp"] if kind == "icmp" else [])])


def convert(result: Result, path: pathlib.Path) -> None:
    table = csv_table.read(result, path)
    is_robot = "type" in table.columns and any("friendly" in heading.lower() for heading in table.headings)
    interval_heading = table.headings[table.columns["interval"]] if "interval" in table.columns else ""
    all_values = [values_of(table, cells) for _, cells in table.rows]
    found = names.told_apart([name_of(values, line) for (line, _), values in zip(table.rows, all_values)])
    for (line, cells), values, name in zip(table.rows, all_values, found):
        row = Source(values)
        with result.converting(name):
            if table.headings and any(cells[len(table.headings):]):
                raise Skip(f"line {line} has more cells than the header; put a cell with a separator in quotes")
            if row.text("unread"):
                result.note("a second name or URL beside the URL is not carried over", Rank.LOST)
            interval = interval_of(result, row.text("interval"), interval_heading)
            check = {**probe(result, row, interval), "disabled": is_paused(result, row),
                     "tags": [tag(text) for text in re.split("[,;]", row.text("tags")) if text.strip()]}
            if check["type"] == "beat":
                result.add_check(name, check)
            else:
                interval = interval or 300 * is_robot
                result.add_check(name, check, interval, min(30, interval) * is_robot)
    if result.lists["checks"]:
        result.note_no_alerts("no check has an alert; add one")
        if is_robot:
            result.note_for_all("the export lacks logins, headers and other settings, so UptimeRobot's defaults apply: "
                                "5 minutes if there is no interval, a timeout of 30 seconds, and statuses below 400",
                                Rank.CHANGED)
