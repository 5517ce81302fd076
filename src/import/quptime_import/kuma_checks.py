# SPDX-License-Identifier: LGPL-2.1-or-later
"""Converts one monitor of Uptime Kuma."""

import json
import re
import urllib.parse

from .fields import (WEBSOCKET_HEADERS, Entry, address, comparison, dns_text, duration, expect_body, headers,
                     json_comparison, mapped, regex_of, split)
from .kuma_data import Row
from .result import Result
from .source import Skip, Source

LOGINS = {"": "", "basic": "user=basic_auth_user password=basic_auth_pass", "bearer": "bearer=bearer_token",
          "mtls": "ca=tls_ca client_cert=tls_cert client_key=tls_key"}
CONTENT_TYPES = {"json": "application/json", "form": "application/x-www-form-urlencoded",
                 "xml": "text/xml; charset=utf-8"}
ACCEPT = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"  # Kuma asks as a browser does
STARTTLS_PORTS = {"143": "imap", "25": "smtp", "587": "smtp"}
NTP_REQUEST = r"\x1b" + r"\x00" * 47  # a client of version 3, as Kuma is
PRIVATE_SUFFIXES = "arpa corp home internal lan local localdomain localhost".split()
# The part of a record that Kuma compares, and how it compares.
DNS_PARTS = {"MX": "* {}", "SRV": "* {}", "CAA": "* issue {}", "SOA": "{} *", "TXT": '"{}"'}
DNS_OPERATORS = {"equals": "{}", "contains": "*{}*", "starts_with": "{}*", "ends_with": "*{}"}


def proxy_url(proxy: Row | None) -> str:
    if not proxy or not proxy.get("active"):
        return ""
    login = ":".join(urllib.parse.quote(proxy.get(key) or "", safe="") for key in ("username", "password"))
    scheme = {"socks": "socks5h"}.get(proxy["protocol"], proxy["protocol"])
    return f"{scheme}://{login + '@' if proxy.get('auth') else ''}{address(proxy['host'], proxy['port'])}"


def lose_condition(result: Result, monitor: Source, text: str) -> None:
    """An inverted check without its condition would be down while the monitor is up."""
    if Source(monitor.values).flag("upside_down"):
        raise Skip(f"{text}, and upside down mode depends on that")
    result.note(text)


def expect_keyword(check: Entry, monitor: Source) -> None:
    keyword, negation = monitor.required("keyword"), "!" if monitor.flag("invert_keyword") else ""
    if re.search(r'"[:,]|[{\[]"', keyword):  # Kuma searches a JSON body after removing its white space
        expect_body(check, f"{negation}matches",
                    re.sub(r'(?<=")(:|,|\\})|(\\[{\[])(?=")', r"\\s*\g<0>\\s*", regex_of(keyword)))
    else:
        expect_body(check, f"{negation}contains", keyword)


def expect_query(result: Result, check: Entry, monitor: Source) -> None:
    operator, value = monitor.text("json_path_operator", "=="), monitor.text("expected_value")
    query = monitor.text("json_path", "$").strip()
    key = r"(?:[^\W\d]\w*|`[^`]+`)"  # of JSONata
    parts = re.fullmatch(rf"(\$count\()?(?:\$\.?)?((?:{key}|\[\d+\])(?:\.{key}|\[\d+\])*)(?(1)\))", query)
    if query == "$":
        check["conditions"] = [comparison("body", operator, value)]
    elif parts:
        path = re.sub("`([^`]+)`", lambda quoted: re.sub(r"[\\.\[\]=<>! ()$]", r"\\\g<0>", quoted[1]), parts[2])
        check["json"] = [json_comparison(f"len({path})" if parts[1] else path, operator, value)]
    else:
        lose_condition(result, monitor, "the JSON query is not carried over")


def log_in(result: Result, monitor: Source, row: Row) -> Entry:
    # Before Kuma had a choice of methods, a user meant basic authentication.
    method = monitor.text("auth_method", "" if "auth_method" in row else "basic")
    if method not in LOGINS:
        raise Skip(f"the authentication method {method} is not supported")
    if not method and "basic_auth_user" in monitor:
        result.note("basic_auth_user is not carried over, because no authentication method is selected")
    return mapped(monitor, LOGINS[method])


def sent_headers(monitor: Source) -> dict[str, str]:
    try:
        return Source({"headers": json.loads(monitor.text("headers", "{}").strip() or "{}")}).text_mapping("headers")
    except json.JSONDecodeError as error:
        raise Skip("the headers are not valid JSON") from error


def http(result: Result, kind: str, monitor: Source, row: Row) -> Entry:
    body, redirects = monitor.text("body"), monitor.number("maxredirects", 10)
    defaults = {"Content-Type": CONTENT_TYPES[monitor.text("http_body_encoding", "json")]} if body.strip() else {}
    if kind == "keyword":
        defaults["Accept"] = ACCEPT
    check: Entry = {"type": "http", "target": monitor.required("url").strip(),
                    "method": monitor.text("method", "GET").strip().upper(),
                    "secret_data": body.strip() and body, **headers(sent_headers(monitor), defaults),
                    "insecure": monitor.flag("ignore_tls"), "follow": redirects == 0 and "off",
                    "ip": {"ipv4": 4, "ipv6": 6}.get(monitor.text("ip_family")), **log_in(result, monitor, row)}
    if redirects not in (0, 10):
        result.note("the check follows up to 10 redirects, not as many as maxredirects says")
    ranges = [text.split("-") for text in monitor.texts("accepted_statuscodes") or ["200-299"]]
    result.expect_statuses(check, (status for status in range(100, 600)
                                   if any(int(ends[0]) <= status <= int(ends[-1]) for ends in ranges)))
    if kind == "keyword":
        expect_keyword(check, monitor)
    elif kind == "json-query":
        expect_query(result, check, monitor)
    return check


def websocket(result: Result, monitor: Source, row: Row) -> Entry:
    result.note("only the handshake of the WebSocket is checked")
    protocol = {"Sec-WebSocket-Protocol": monitor.text("ws_subprotocol")} if "ws_subprotocol" in monitor else {}
    return {"type": "http", "target": re.sub("^ws", "http", monitor.required("url")), "expect_status": "101",
            **headers(sent_headers(monitor), {**WEBSOCKET_HEADERS, **protocol}), **log_in(result, monitor, row)}


def port(kind: str, monitor: Source) -> Entry:
    number = monitor.text("port", "25") if kind == "smtp" else monitor.required("port")
    security = monitor.text("smtp_security")
    target = address(monitor.required("hostname").strip(), number)
    if monitor.text("expected_tls_alert", "none") != "none":
        raise Skip("expecting a TLS alert is not supported")
    if security not in ("secure", "starttls") or (kind == "port" and not monitor.flag("expiry_notification")):
        return {"type": "tcp", "target": target, "match": kind == "smtp" and "220"}
    protocol = "smtp" if kind == "smtp" else STARTTLS_PORTS.get(number)
    if security == "starttls" and not protocol:
        raise Skip("the protocol for STARTTLS is not known for this port")
    return {"type": "tls", "target": target, "starttls": security == "starttls" and protocol}


def dns(result: Result, monitor: Source) -> Entry:
    number, record = monitor.text("port", "53"), monitor.text("dns_resolve_type", "A")
    check: Entry = {"type": "dns", "target": monitor.required("hostname").strip(), "dns_record": record,
                    "resolvers": [address(server, number) for server in split(monitor.text("dns_resolve_server"))]}
    conditions = monitor.values.get("conditions", [])
    conditions = json.loads(conditions) if isinstance(conditions, str) else conditions
    if len(conditions) == 1 and conditions[0].get("operator") in DNS_OPERATORS:
        pattern = DNS_OPERATORS[conditions[0]["operator"]].format(dns_text(str(conditions[0]["value"])))
        check["dns_answers"] = [DNS_PARTS.get(record, "{}").format(pattern)]
    elif conditions:
        lose_condition(result, monitor, "the conditions on the records are not carried over")
    return check


def ntp(result: Result, monitor: Source) -> Entry:
    lose_condition(result, monitor, "the limits on the stratum, offset and dispersion are not carried over")
    return {"type": "udp", "target": address(monitor.required("hostname").strip(), monitor.text("port", "123")),
            "send": NTP_REQUEST}


def push(monitor: Source, row: Row) -> Entry:
    """Kuma waits one second, and then for its retries."""
    interval = monitor.number("interval", 60)
    grace = (row.get("maxretries") or 0) * (monitor.number("retry_interval") or interval)
    monitor.ignore("timeout")
    return {"type": "beat", "every": duration(interval), "grace": duration(grace or 1),
            "token": monitor.text("push_token")}


def convert_kind(result: Result, kind: str, monitor: Source, row: Row) -> Entry:
    if kind in ("http", "keyword", "json-query"):
        return http(result, kind, monitor, row)
    if kind == "websocket-upgrade":
        return websocket(result, monitor, row)
    if kind in ("port", "smtp"):
        return port(kind, monitor)
    if kind == "ping":
        return {"type": "icmp", "target": monitor.required("hostname").strip()}
    if kind == "dns":
        return dns(result, monitor)
    if kind == "ntp":
        return ntp(result, monitor)
    if kind == "push":
        return push(monitor, row)
    raise Skip(f"the type {kind} is not supported")


def has_public_name(check: Entry) -> bool:
    """Otherwise Kuma watches no registration, although each new monitor asks for that."""
    target = check.get("target", "")
    host = urllib.parse.urlsplit(target if "://" in target else f"//{target}").hostname or ""
    suffix = re.search(r"\.([^\W\d][\w-]*)\.?$", host)
    return bool(suffix and suffix[1] not in PRIVATE_SUFFIXES)


def convert(result: Result, row: Row, proxies: dict[int, Row]) -> tuple[Entry, float, float]:
    """Returns the check, its interval and its timeout. A row has defaults for the columns of all types."""
    monitor = Source(row)
    kind = monitor.required("type")
    check: Entry = {**convert_kind(result, kind, monitor, row), "invert": monitor.flag("upside_down")}
    lost = ["description"]
    if monitor.flag("domain_expiry_notification") and has_public_name(check):
        result.note("domain_expiry_notification is not carried over; add a check of the type domain")
    if check["type"] == "beat" and check["invert"]:
        raise Skip("upside down mode is not supported for push monitors")
    if check["type"] != "beat":
        lost.append("maxretries")
    if check["type"] == "http":
        check["proxy"] = proxy_url(proxies.get(row.get("proxy_id") or 0))
        lost.append("cache_bust")
    if kind == "ping" and row.get("packet_size") not in (None, 56):
        lost.append("packet_size")
    result.note_rest(Source({key: row.get(key) for key in lost}))

    interval, timeout = monitor.number("interval"), max(monitor.number("timeout"), 0)
    if check["type"] == "http" and not timeout:
        timeout = interval * 0.8
    return check, interval, timeout
