# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes values in the forms that the fields of quptime take."""

import json
import re
from collections.abc import Iterable
from typing import Any

from .source import Skip, Source

Entry = dict[str, Any]  # a check, alert or window

PUBLIC_HEADERS = set("accept accept-encoding accept-language cache-control connection content-type host origin pragma "
                     "sec-websocket-version upgrade user-agent x-forwarded-proto x-requested-with".split())
GRPC_STATES = "UNKNOWN SERVING NOT_SERVING SERVICE_UNKNOWN".split()  # of the standard health call
# RFC 6455 section 4.1. The key is no secret, and any will do.
WEBSOCKET_HEADERS = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
                     "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA=="}


def duration(seconds: float) -> str:
    ms = round(seconds * 1000)
    return next(f"{ms // size}{unit}" for unit, size in (("h", 3600000), ("m", 60000), ("s", 1000), ("ms", 1))
                if ms % size == 0)


def time_zone(name: str) -> str:
    """Programs read EST and MST as fixed offsets. quptime refuses both names, because people often do not."""
    return {"EST": "Etc/GMT+5", "MST": "Etc/GMT+7"}.get(name.upper(), name)


def address(host: str, port: str) -> str:
    return f"[{host.strip('[]')}]:{port}" if ":" in host else f"{host}:{port}"


def grpc_address(target: str, default_port: str) -> str:
    """target: a URL, HOST:PORT or a host. A path has no meaning for the health call."""
    host = re.sub(r"^\w+:///?", "", target.strip()).partition("/")[0]
    if "@" in host:
        raise Skip("a login in the URL is not supported for gRPC")
    has_port = re.fullmatch(r"(\[.*\]|[^:]*):\d+", host)
    return host if has_port else address(host, default_port)


def split(text: str) -> list[str]:
    return [part.strip() for part in text.split(",") if part.strip()]


def tag(text: str) -> str:
    return re.sub(r"[\s,]+", "-", text.strip())


def escaped(text: str) -> str:
    """For send and match."""
    return "".join(chr(byte) if 32 <= byte < 127 and byte != ord("\\") else f"\\x{byte:02x}" for byte in text.encode())


def regex_of(text: str) -> str:
    """Unlike re.escape(), leaves spaces readable and writes no control character."""
    text = re.sub(r"[\\.^$*+?()\[\]{}|]", r"\\\g<0>", text)
    return re.sub(r"[\0-\x1f\x7f]", lambda control: f"\\x{ord(control[0]):02x}", text)


def comparison(subject: str, operator: str, value: str) -> str:
    """An entry of conditions or json. A value in quotes equals only a string, so numbers stay bare."""
    if re.fullmatch(r"[^\s\"'](.*\S)?", value) and value.isprintable() and \
            not re.search(r" (&&|\|\||and|or) ", value):
        return f"{subject} {operator} {value}"
    return f"{subject} {operator} {json.dumps(value, ensure_ascii=False)}"


def json_comparison(path: str, operator: str, value: str) -> str:
    if operator == "==" and re.fullmatch(r"\w[\w.:/-]*", value) and not path.startswith("len("):
        return f"{path}={value}"  # nodes of every version know this form
    return comparison(path, operator, value)


def expect_body(check: Entry, operator: str, value: str) -> None:
    """operator: contains or matches, perhaps with "!".  Uses the simple fields first."""
    field = {"contains": "body_match", "matches": "body_regex"}.get(operator)
    if field and not check.get(field):
        check[field] = value
    else:
        check.setdefault("conditions", []).append(comparison("body", operator, value))


def headers(mapping: dict[str, str], defaults: dict[str, str], method: str = "GET", body: str = "") -> Entry:
    """Any header but the common ones may be a key. With method and body, quptime adds no Content-Type of its own."""
    untyped = {"Content-Type": ""} if body or method in ("POST", "PUT", "PATCH") else {}
    by_name = {name.lower(): f"{name}: {value}".strip() for name, value in {**untyped, **defaults, **mapping}.items()}
    by_name.pop("content-length", None)
    if by_name.get("host", "").lower() == "host:":
        del by_name["host"]  # elsewhere, an empty one means that of the URL; here it means none
    return {"headers": [line for name, line in by_name.items() if name in PUBLIC_HEADERS],
            "secret_headers": "\n".join(line for name, line in by_name.items() if name not in PUBLIC_HEADERS)}


def host_header(sent: dict[str, str]) -> str:
    """Without the port."""
    return re.sub(r":\d+$", "", next((value.strip() for name, value in sent.items() if name.lower() == "host"), ""))


def websocket(url: str, sent: dict[str, str]) -> Entry:
    return {"type": "http", "target": re.sub("^ws", "http", url), "expect_status": "101", "follow": "off",
            **headers(sent, WEBSOCKET_HEADERS)}


def status_ranges(statuses: Iterable[int]) -> str:
    known = set(statuses)
    starts = sorted(status for status in known if status - 1 not in known)
    ends = sorted(status for status in known if status + 1 not in known)
    return ",".join(str(start) if start == end else f"{start}-{end}" for start, end in zip(starts, ends))


def dns_text(text: str) -> str:
    """A part of an answer that matches only this text."""
    return re.sub(r'[\\"*]', r"\\\g<0>", text)


def without_authorization(sent: dict[str, str]) -> dict[str, str]:
    """In Go, an OAuth token replaces that header. In a check, the header would replace the token."""
    return {name: value for name, value in sent.items() if name.lower() != "authorization"}


def mapped(source: Source, fields: str) -> Entry:
    """fields: "ours=theirs …" """
    entry: Entry = {ours: source.text(theirs) for ours, theirs in (pair.split("=") for pair in fields.split())}
    if "to" in entry:
        entry["to"] = split(entry["to"])
    if "server" in entry:
        entry["server"] = entry["server"].rstrip("/")
    return entry
