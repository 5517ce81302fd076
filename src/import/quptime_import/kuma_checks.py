# SPDX-License-Identifier: LGPL-2.1-or-later
"""Converts one monitor of Uptime Kuma."""

import json
import re
import urllib.parse

from . import databases, hosts, kuma_databases
from .fields import (GRPC_STATES, Entry, address, comparison, dns_text, duration, expect_body, grpc_address, headers,
                     host_header, json_comparison, mapped, regex_of, split, websocket)
from .kuma_data import Row
from .notices import Rank
from .result import AFTER_MAX, Result
from .source import Skip, Source, unsupported

HTTP_KINDS = ("http", "keyword", "json-query")
LOGINS = {"": "", "basic": "user=basic_auth_user password=basic_auth_pass", "bearer": "bearer=bearer_token",
          "mtls": "ca=tls_ca client_cert=tls_cert client_key=tls_key",
          "oauth2-cc": "oauth_url=oauth_token_url oauth_client=oauth_client_id oauth_secret=oauth_client_secret "
                       "oauth_scope=oauth_scopes"}
CONTENT_TYPES = {"json": "application/json", "form": "application/x-www-form-urlencoded",
                 "xml": "text/xml; charset=utf-8"}
ACCEPT = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"  # Kuma asks as a browser does
STARTTLS_PORTS = {"143": "imap", "25": "smtp", "587": "smtp"}
NTP_REQUEST = r"\x1b" + r"\x00" * 47  # a client of version 3, as Kuma is
PORT_TIMEOUT = 5
# Each row has the columns of all types. These say nothing about a monitor that is converted, or kuma.py reads them.
OTHER_COLUMNS = re.compile(
    r"(database|docker|game|grpc|kafka|mqtt|oauth|rabbitmq|radius|snmp|screenshot|save|notification|auth)\w*|id|name|"
    r"(ssh|sftp)_\w*|user_id|created_date|weight|active|force_inactive|parent|children_ids|path|path_name|tags|"
    r"maintenance|subtype|include_sensitive_data|location|protocol|manual_status|remote_browser|system_service_name|"
    r"response_max_length|dns_last_result|resend_interval")
# The converter of a type takes those of these that Kuma uses for the type.
TYPE_COLUMNS = re.compile(
    r"(accepted_statuscodes|basic_auth|dns_resolve|json_path|ntp|ping|retry|tls|ws)\w*|url|hostname|port|method|body|"
    r"headers|keyword|invert_keyword|expected_value|expected_tls_alert|ignore_tls|maxredirects|http_body_encoding|"
    r"ip_family|bearer_token|proxy_id|cache_bust|expiry_notification|smtp_security|conditions|packet_size|push_token|"
    r"timeout|interval|maxretries")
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
    result.note_lost_condition(text)


def expect_keyword(result: Result, check: Entry, monitor: Source) -> None:
    keyword, negation = monitor.required("keyword"), "!" if monitor.flag("invert_keyword") else ""
    if "/" in keyword or not keyword.isascii():
        result.note_for_all("in a JSON body, a keyword must now have the escapes that the server writes")
    if re.search(r'"[:,]|[{\[]"', keyword):  # Kuma searches a JSON body after removing its white space
        expect_body(check, f"{negation}matches",
                    re.sub(r'(?<=")(:|,|\\})|(\\[{\[])(?=")', r"\\s*\g<0>\\s*", regex_of(keyword)))
    else:
        expect_body(check, f"{negation}contains", keyword)


def compared_as_text(path: str, operator: str, value: str) -> list[str]:
    """Kuma is down for null, and turns any other value into a text. So the number 1.0 equals "1", but not "1.0"."""
    not_null = f"{path} != null"
    if operator == "contains" and not value:
        return [not_null]
    if operator in ("==", "!=") and re.fullmatch(r"null|-?\d+\.\d*0", value):
        entry = f'{path} {operator} "{value}"'
    else:
        entry = json_comparison(path, operator, value)
    passes_null = operator == "!=" or (operator == "contains" and value in "null")
    return [entry, not_null] if passes_null else [entry]


def expect_query(result: Result, check: Entry, monitor: Source) -> None:
    operator, value = monitor.text("json_path_operator", "=="), monitor.text("expected_value")
    query = monitor.text("json_path", "$").strip()
    key = r"(?:[^\W\d]\w*|`[^`]+`)"  # of JSONata
    parts = re.fullmatch(rf"(\$count\()?(?:\$\.?)?((?:{key}|\[\d+\])(?:\.{key}|\[\d+\])*)(?(1)\))", query)
    if query == "$":
        result.note_for_all("the JSON query $ now sees the quotes of a body that is a JSON string")
        check["conditions"] = [comparison("body", operator, value)]
    elif parts:
        path = re.sub("`([^`]+)`", lambda quoted: re.sub(r"[\\.\[\]=<>! ()$]", r"\\\g<0>", quoted[1]), parts[2])
        if parts[1]:
            check["json"] = [json_comparison(f"len({path})", operator, value)]
            result.note("$count() now fails if the value is missing or a number, and counts within a text or object")
        else:
            check["json"] = compared_as_text(path, operator, value)
        result.note_for_all("a JSON query now needs an index for each array on its path")
    else:
        lose_condition(result, monitor, "the JSON query is not carried over")
        return
    if operator in ("!=", "contains"):
        result.note_for_all('a JSON query with "!=" or "contains" can now pass for an array or an object')


def log_in(result: Result, monitor: Source, row: Row) -> Entry:
    # Before Kuma had a choice of methods, a user meant basic authentication.
    method = monitor.text("auth_method", "" if "auth_method" in row else "basic")
    if method not in LOGINS:
        raise Skip(f"the authentication method {method} is not supported")
    if not method and "basic_auth_user" in monitor:
        result.note("basic_auth_user is not carried over, because no authentication method is selected")
    login = mapped(monitor, LOGINS[method])
    if method == "oauth2-cc" and "oauth_audience" in monitor:
        login["oauth_params"] = ["audience=" + monitor.text("oauth_audience")]
    return login


def json_headers(source: Source, key: str) -> dict[str, str]:
    try:
        return Source({key: json.loads(source.text(key, "{}").strip() or "{}")}).text_mapping(key)
    except json.JSONDecodeError as error:
        raise Skip("the headers are not valid JSON") from error


def ignores_expiry(row: Row) -> bool:
    """Versions without the column always warned."""
    return not Source(row).flag("expiry_notification", True) or Source(row).flag("ignore_tls")


def server_name(url: str, sent: dict[str, str]) -> str:
    """Node.js asks for the certificate of the name in the Host header. Its WebSocket library does not."""
    name = hosts.host_of(host_header(sent))
    return name if url.lower().startswith("https:") and name != hosts.host_of(url) and not hosts.ip_address(name) \
        else ""


def http(result: Result, kind: str, monitor: Source, row: Row) -> Entry:
    body, redirects = monitor.text("body"), monitor.number("maxredirects", 10)
    defaults = {"Content-Type": CONTENT_TYPES[monitor.text("http_body_encoding", "json")]} if body.strip() else {}
    url, sent = monitor.required("url").strip(), json_headers(monitor, "headers")
    check: Entry = {"type": "http", "target": url, "http_server_name": server_name(url, sent),
                    "method": monitor.text("method", "GET").strip().upper(),
                    "secret_data": body.strip() and body, "ignore_expiry": ignores_expiry(row),
                    **headers(sent, {"Accept": ACCEPT, **defaults}),
                    "insecure": monitor.flag("ignore_tls"), "follow": redirects == 0 and "off",
                    "ip": {"ipv4": 4, "ipv6": 6}.get(monitor.text("ip_family")), **log_in(result, monitor, row)}
    if redirects not in (0, 10):
        result.note("the check follows up to 10 redirects, not as many as maxredirects says")
    if monitor.flag("cache_bust"):
        result.note("cache_bust is not carried over, so a cache may hide an outage", Rank.LOST)
    ranges = [text.split("-") for text in monitor.texts("accepted_statuscodes") or ["200-299"]]
    result.expect_statuses(check, (status for status in range(100, 600)
                                   if any(int(ends[0]) <= status <= int(ends[-1]) for ends in ranges)))
    if kind == "keyword":
        expect_keyword(result, check, monitor)
    elif kind == "json-query":
        expect_query(result, check, monitor)
    return check


def upgrade(result: Result, monitor: Source, row: Row) -> Entry:
    result.note("only the handshake of the WebSocket is checked, not how it closes")
    protocol = {"Sec-WebSocket-Protocol": monitor.text("ws_subprotocol")} if "ws_subprotocol" in monitor else {}
    return {**websocket(monitor.required("url"), {**protocol, **json_headers(monitor, "headers")}),
            "ignore_expiry": True, "insecure": row.get("auth_method") == "mtls" and monitor.flag("ignore_tls"),
            **log_in(result, monitor, row)}


def ping(result: Result, monitor: Source) -> Entry:
    usual = {"packet_size": [56], "ping_count": [1, 3], "ping_per_request_timeout": [2]}
    result.note_keys(key for key, values in usual.items() if monitor.number(key, values[0]) not in values)
    return {"type": "icmp", "target": monitor.required("hostname").strip()}


def port(result: Result, kind: str, monitor: Source, row: Row) -> Entry:
    number = monitor.text("port", "25") if kind == "smtp" else monitor.required("port")
    security = monitor.text("smtp_security")
    target = address(monitor.required("hostname").strip(), number)
    if monitor.text("expected_tls_alert", "none") != "none":
        raise Skip("expecting a TLS alert is not supported")
    if kind == "smtp" and not security:
        lose_condition(result, monitor,
                       "only the greeting is checked, not the certificate of a server that offers STARTTLS")
    if security not in ("secure", "starttls") or (kind == "port" and not monitor.flag("expiry_notification")):
        return {"type": "tcp", "target": target, "match": kind == "smtp" and "220"}
    protocol = "smtp" if kind == "smtp" else STARTTLS_PORTS.get(number)
    if security == "starttls" and not protocol:
        raise Skip("the protocol for STARTTLS is not known for this port")
    return {"type": "tls", "target": target, "starttls": security == "starttls" and protocol,
            "ignore_expiry": kind == "smtp" or ignores_expiry(row)}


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


def grpc(result: Result, monitor: Source) -> Entry:
    """Kuma calls any method, and searches its answer, written as JSON, for the keyword."""
    if (monitor.text("grpc_service_name").rpartition(".")[2], monitor.text("grpc_method")) != ("Health", "check"):
        raise Skip("of gRPC, only the method check of the service Health is supported")
    try:
        service = Source(json.loads(monitor.text("grpc_body", "{}"))).text("service")
    except ValueError:
        raise Skip("the body of the gRPC request is not JSON") from None
    keyword, is_inverted = monitor.text("keyword"), monitor.flag("invert_keyword")
    passing = [state for state in GRPC_STATES if (keyword in f'{{"status":"{state}"}}') != is_inverted]
    if "SERVING" not in passing:
        raise Skip("a grpc check expects SERVING, which does not pass the keyword")
    if passing != ["SERVING"]:  # the keyword SERVING is also a part of NOT_SERVING
        result.note("the check is now down unless the server reports SERVING")
    has_tls = monitor.flag("grpc_enable_tls")
    return {"type": "grpc", "target": grpc_address(monitor.required("grpc_url"), "443"),
            "grpc_service": service, "tls": has_tls, "ignore_expiry": has_tls}  # Kuma never warned of it


def retry_time(row: Row) -> float:
    """Kuma reports DOWN when the last retry has failed too."""
    settings = Source(row)
    return settings.number("maxretries") * (settings.number("retry_interval") or settings.number("interval", 60))


def push(monitor: Source, row: Row) -> Entry:
    """Kuma waits one second, and then for its retries."""
    return {"type": "beat", "every": duration(monitor.number("interval", 60)), "grace": duration(retry_time(row) or 1),
            "token": monitor.text("push_token")}


def convert_kind(result: Result, kind: str, monitor: Source, row: Row) -> Entry:
    if kind in HTTP_KINDS:
        return http(result, kind, monitor, row)
    if kind == "websocket-upgrade":
        return upgrade(result, monitor, row)
    if kind in ("port", "smtp"):
        return port(result, kind, monitor, row)
    if kind == "ping":
        return ping(result, monitor)
    if kind == "dns":
        return dns(result, monitor)
    if kind == "ntp":
        return ntp(result, monitor)
    if kind == "grpc-keyword":
        return grpc(result, monitor)
    if kind == "push":
        return push(monitor, row)
    if kind in databases.PORTS:
        return kuma_databases.convert(result, kind, monitor, row)
    if kind == "docker":
        raise Skip('the type docker is not supported; watch its server with the finder "containers" of quptime-beat(1)')
    if kind == "system-service":
        raise Skip("the node of the service is not known; add a check of the type unit")
    raise unsupported("type", kind)


def timeout_of(kind: str, check: Entry, row: Row) -> float:
    """Only some types use the column, and ping only since it has a count."""
    settings = Source(row)
    timeout = max(settings.number("timeout"), 0)
    if check["type"] == "http":
        return timeout or settings.number("interval") * 0.8
    if kind == "port" and check["type"] == "tcp":
        return PORT_TIMEOUT
    return timeout if kind == "ntp" or (kind == "ping" and "ping_count" in row) else 0


def lost_columns(monitor: Source, defaults: dict[str, str]) -> list[str]:
    """A new version of Kuma adds columns that this import cannot know. Only a value that a user has set is a loss."""
    return [key for key in monitor.rest() if not OTHER_COLUMNS.fullmatch(key) and not TYPE_COLUMNS.fullmatch(key) and
            str(monitor.values[key]).removesuffix(".0") != defaults.get(key)]


def convert(result: Result, row: Row, proxies: dict[int, Row], defaults: dict[str, str]) -> tuple[Entry, float, float]:
    """Returns the check, its interval and its timeout. A row has defaults for the columns of all types."""
    monitor = Source(row)
    kind = monitor.required("type")
    check: Entry = {**convert_kind(result, kind, monitor, row), "invert": monitor.flag("upside_down")}
    if check["type"] == "beat" and check["invert"]:
        raise Skip("upside down mode is not supported for push monitors")
    databases.note_better_type(result, check)
    # Each new monitor asks for this, but Kuma watches only public names, and none in a connection string.
    host = hosts.host_of(check.get("target", ""))
    if monitor.flag("domain_expiry_notification") and hosts.has_registered_domain(host) and \
            kind not in kuma_databases.WITH_STRING:
        with result.converting(hosts.registered_domain(host)[0]):
            result.note("domain_expiry_notification is not carried over; add a check of the type domain", Rank.LOST)
    if check["type"] != "beat" and (after := result.limited("after", max(retry_time(row), 0), 0, AFTER_MAX)):
        check["after"] = duration(after)
        result.note_for_all("maxretries is now a delay of DOWN; the history and status pages count that time as down",
                            Rank.CHANGED)
        if kind == "json-query" and row.get("retry_only_on_status_code_failure"):
            result.note("DOWN now also waits if only the JSON query fails")
    if kind in HTTP_KINDS:
        check["proxy"] = proxy_url(proxies.get(row.get("proxy_id") or 0))
    check["description"] = monitor.text("description").strip()
    result.note_keys(lost_columns(monitor, defaults))
    return check, monitor.number("interval"), timeout_of(kind, check, row)
