# SPDX-License-Identifier: LGPL-2.1-or-later
"""cluster.yaml of qu, the predecessor of quptime."""

import ipaddress
import pathlib
import re

from . import files
from .fields import Entry, dns_text
from .notices import Rank
from .result import Result
from .source import Skip, Source

ALERT_TEXTS = {"smtp": "smtp_host smtp_port smtp_user smtp_password smtp_from", "discord": ""}
DEFAULT_STATUS = 200  # qu accepts no other 2xx


def convert_alert(source: Source) -> Entry:
    kind = source.required("type")
    if kind not in ALERT_TEXTS:
        raise Skip(f"the type {kind} is not supported")
    alert: Entry = {"type": kind, "default": source.flag("default"), "disabled": source.flag("disabled")}
    alert.update({field: source.text(field) for field in f"{ALERT_TEXTS[kind]} subject_template body_template".split()})
    if kind == "discord":
        return {**alert, "url": source.text("discord_webhook")}
    if "smtp_starttls" in source:  # otherwise the default of a file applies
        alert["smtp_starttls"] = source.flag("smtp_starttls")
    return {**alert, "smtp_to": ",".join(source.texts("smtp_to")),
            "smtp_port": alert["smtp_port"] != "0" and alert["smtp_port"]}


def convert_check(result: Result, source: Source) -> Entry:
    kind, target = source.required("type"), source.text("target")
    check: Entry = {"type": kind, "target": target, "disabled": source.flag("disabled"),
                    "resolvers": [server for server in source.texts("resolvers") if server]}
    if kind == "http":
        status = int(source.number("expect_status")) or DEFAULT_STATUS
        if status not in range(100, 600):
            result.note(f"expect_status is not an HTTP status and was set to {DEFAULT_STATUS}")
            status = DEFAULT_STATUS
        check.update(expect_status=status, body_match=source.text("body_match"))
    elif kind == "tls":
        target = re.sub(r"^https://([^/]*).*", r"\1", target)
        check.update(target=target if re.search(r":\d+$", target) else f"{target}:443",
                     server_name=source.text("tls_server_name"))
    elif kind == "dns":
        record, expected, server = (source.text(key) for key in ("dns_record", "dns_expect", "dns_resolver"))
        if record.upper() != "TXT":  # quptime writes names without their last dot
            expected = expected.removesuffix(".")
        check.update(dns_record=record.upper(), dns_answers=expected and [f"*{dns_text(expected)}*"],
                     resolvers=[server] if server else check["resolvers"])
    elif kind not in ("tcp", "icmp"):
        raise Skip(f"the type {kind} is not supported")
    return check


def convert_resolvers(result: Result, servers: list[str]) -> None:
    for server in filter(None, servers):
        try:
            ipaddress.ip_address(re.sub(r"^\[(.*)\](?::\d+)?$|^([^:]*):\d+$", r"\1\2", server))
            result.resolvers.append(server)
        except ValueError:
            result.note("a resolver of the cluster is not an IP address and was removed")


def convert(result: Result, path: pathlib.Path) -> None:
    top = Source(files.top_mapping(files.read_yaml(path), path, "checks alerts", "qu"),
                 "version updated_at updated_by peers")
    names: dict[str, str] = {}
    for entry in result.each(top.entries("alerts")):
        with result.converting(entry.get("name")):
            source = Source(entry)
            name = source.text("name")
            names[source.text("id")] = added = result.add_alert(name, convert_alert(source))
            names.setdefault(name, added)
            result.note_keys(source.rest())
    for entry in result.each(top.entries("checks")):
        with result.converting(entry.get("name")):
            source = Source(entry, "id")
            check = convert_check(result, source)
            for field in "alert_ids", "suppress_alert_ids":
                check[field] = [names.get(reference) for reference in source.texts(field)]
            result.add_check(source.text("name"), check, source.seconds("interval"), source.seconds("timeout"))
            result.note_keys(source.rest())
    convert_resolvers(result, top.texts("resolvers"))
    result.note_keys(top.rest(), Rank.SERVER)
