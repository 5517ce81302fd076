# SPDX-License-Identifier: LGPL-2.1-or-later
"""Upptime."""

import os
import pathlib
import re
from typing import Any

from . import files, hosts, names
from .fields import Entry, address, duration, expect_body, headers, tag, websocket
from .notices import Rank
from .result import TIMEOUT_DEFAULT, Result
from .source import Skip, Source

STATUSES = [*range(200, 209), 226, *range(300, 309)]
INTERVAL = 300
RANDOM = {"DYNAMIC_RANDOM_NUMBER": "1", "DYNAMIC_ALPHANUMERIC_STRING": "quptime"}
BODY_TEXTS = {"down_if_text_missing": "contains", "degraded_if_text_missing": "contains", "down": "!contains",
              "degraded": "!contains"}
PAGE_KEYS = "assignees icon slug".split()  # of a site
DEGRADED = "the check now goes down where Upptime showed it as degraded"


def expand(result: Result, text: str, is_public: bool = True) -> str:
    """$NAME is a secret of the repository. Those have capital letters, unlike $filter in a query."""
    def variable(found: re.Match[str]) -> str:
        if found[1] in RANDOM:
            result.note(f"{found[0]} is now a fixed text")
            return RANDOM[found[1]]
        if not os.environ.get(found[1]):
            raise Skip(f"the environment variable {found[1]} is not set")
        if is_public:
            result.note("a secret of the repository is now in a setting that all local users can read, and that "
                        "notifications may show", Rank.EXPOSED)
        return os.environ[found[1]]

    return re.sub(r"\$([A-Z_][A-Z0-9_]+)(?![a-z])", variable, text)


def request(result: Result, site: Source) -> Entry:
    method, body = site.text("method", "GET").upper(), expand(result, site.text("body"), is_public=False)
    lines = [expand(result, line, is_public=False).partition(":") for line in site.texts("headers")]
    if not all(colon for _, colon, _ in lines):
        result.note("a line of headers without a colon is not carried over", Rank.MINOR)
    sent = {name.strip(): value.strip() for name, colon, value in lines if colon}
    defaults = {"Content-Type": "application/x-www-form-urlencoded"} if body else {}  # as libcurl does
    return {"method": method, "secret_data": body, **headers(sent, defaults, method, body)}


def http(result: Result, site: Source, url: str) -> Entry:
    redirects = site.number("maxRedirects", 3)
    unverified = [site.flag(f"__dangerous__{key}") for key in ("insecure", "disable_verify_peer",
                                                               "disable_verify_host")]
    check = {"type": "http", "target": url, **request(result, site), "follow": not redirects and "off",
             "insecure": any(unverified)}
    if unverified[1] != unverified[2] and not unverified[0]:
        result.note("the check now verifies neither the issuer nor the name of the certificate")
    if redirects not in (0, 10):
        result.note_for_all("a check follows up to 10 redirects, not 3 or maxRedirects")
    result.expect_statuses(check, map(int, site.texts("expectedStatusCodes") or STATUSES))
    for key, operator in BODY_TEXTS.items():
        if text := site.text(f"__dangerous__body_{key}"):
            expect_body(check, operator, expand(result, text))
            result.note_for_all("a text is now searched only in the body, not also in the headers")
            if key.startswith("degraded"):
                result.note(DEGRADED)
    return check


def probe(result: Result, site: Source) -> Entry:
    url, kind = expand(result, site.required("url")).strip(), site.text("check", "http")
    port, family = expand(result, site.text("port")), 6 if site.flag("ipv6") else 4
    host = hosts.host_of(url)
    ip = not hosts.ip_address(host) and family
    if is_remote := site.text("type") == "globalping":
        result.note("the nodes probe instead of Globalping, so location is not carried over")
        site.ignore("location")
    if kind == "tcp-ping" and is_remote:
        return {"type": "icmp", "target": host, "ip": ip}
    if kind == "tcp-ping":
        return {"type": "tcp", "target": address(host, port or "80"), "ip": ip}
    if kind == "ssl":  # Upptime looks only at the date
        return {"type": "tls", "target": address(host, port or "443"), "insecure": True,
                "conditions": ["expiry >= 168h"]}
    if kind == "ws":  # Upptime sends the body, but waits for no reply
        return websocket(url, {})
    if kind != "http":
        result.note(f"Upptime knows no check {kind}, and requests the URL; so does quptime")
    if port and is_remote:
        result.note_keys(["port"])
    url = url if "://" in url else ("https://" if is_remote else "http://") + url
    return {**http(result, site, url), "ip": is_remote and ip}


def derived_name(site: dict[str, Any]) -> tuple[str, str]:
    """For names.told_apart()."""
    if name := site.get("name") or site.get("slug"):
        return str(name), ""
    url = str(site.get("url", ""))
    return names.of_target(url), " ".join([url, *(str(site[key]) for key in ("check", "port") if site.get(key))])


def second_check(name: str, check: Entry, limit: str) -> Entry:
    """As in "Slow, but working" of docs/checks.md."""
    stricter: Entry = {"conditions": [f"rtt <= {limit}"]} if check["type"] == "icmp" else {"slower_than": limit}
    return {**check, **stricter, "tags": [], "depends_on": [name], "after": "8m",
            "ignore_expiry": check["type"] == "http"}


def convert_site(result: Result, site: Source, name: str, interval: float) -> None:
    name = site.text("name") or site.text("slug") or name
    check: Entry = {**probe(result, site), "tags": [tag(text) for text in site.texts("tags")]}
    limit_ms = site.number("maxResponseTime")
    has_time = check["type"] != "tls" and check.get("expect_status") != "101"
    timeout = (site.number("requestTimeout") or 60) if has_time and check["type"] == "http" else 0
    timeout = timeout or (5 if check["type"] == "tcp" else 0)
    name = result.add_check(name, check, interval, timeout)
    if has_time and 0 < limit_ms < min(timeout or TIMEOUT_DEFAULT, interval) * 1000:
        result.add_check(f"{name}-slow", second_check(name, check, duration(limit_ms / 1000)), interval, timeout)
        result.note("maxResponseTime is now a second check, NAME-slow; to show it on a page, use --degraded-by")
    result.note_keys((key for key in PAGE_KEYS if site.values.pop(key, None)), Rank.SERVER)
    result.note_keys(key for key in ("connectTimeout", "maxRetries") if site.values.pop(key, None))
    site.ignore("verbose")
    for key in site.rest():
        result.note(f"{key} has no effect in Upptime, and is not carried over", Rank.MINOR)


def interval_of(result: Result, cron: str) -> float:
    found = re.fullmatch(r"(?:\*(?:/(\d+))? \*|\d+ (?:\*(?:/(\d+))?|(\d+))) \* \* \*", " ".join(cron.split()))
    if not found:
        result.note("workflowSchedule.uptime is no simple interval, so the checks run every 5 minutes")
        return INTERVAL
    if found[0].startswith("*"):
        return max(int(found[1] or 1) * 60, INTERVAL)  # GitHub runs no workflow more often
    return 86400 if found[3] else int(found[2] or 1) * 3600


def convert(result: Result, path: pathlib.Path) -> None:
    path = path / ".upptimerc.yml" if path.is_dir() else path
    top = Source(files.top_mapping(files.read_yaml(path), path, "sites", "Upptime"), "notifications")
    interval = interval_of(result, Source(top.mapping("workflowSchedule")).text("uptime", "*/5 * * * *"))
    sites = list(result.each(top.entries("sites")))
    for entry, name in zip(sites, names.told_apart([derived_name(site) for site in sites])):
        with result.converting(entry.get("name")):
            convert_site(result, Source(entry), name, interval)
    if result.lists["checks"]:
        result.note_no_alerts("no check has an alert, because Upptime keeps its notifications in secrets; add an alert")
        result.note_for_all("the nodes confirm a failure by voting, not by retries")
        result.note_keys(top.rest(), Rank.SERVER)
