# SPDX-License-Identifier: LGPL-2.1-or-later
"""Gives existing checks the alerts that they have in the file. An addition only offers that, because it changes
nothing that exists. cockpit/forms/import-alerts.js takes the same step in a browser."""

import dataclasses

import yaml  # type: ignore[import]

from .addition import Existing
from .fields import Entry
from .notices import listed, quoted
from .result import Result
from .source import parse_duration


@dataclasses.dataclass
class Offer:
    alert: str
    checks: list[dict[str, str]]  # the id and the name of each
    text: str


def checks_without(alert: Entry, result: Result, existing: Existing) -> list[Entry]:
    """The existing checks that have the alert only in the file. A user may have suppressed it on purpose."""
    wanting = {check["name"] for check in result.namesakes if alert["name"] in check.get("alert_ids", [])}
    return [check for check in existing.entries("checks") if check["name"] in wanting and not is_named(alert, check)]


def is_named(alert: Entry, check: Entry) -> bool:
    named = (check.get("alert_ids") or []) + (check.get("suppress_alert_ids") or [])
    return alert["name"] in named or alert["id"] in named


def is_idle(alert: Entry, checks: list[Entry]) -> bool:
    return alert.get("default") != "true" and not alert.get("tags") and \
        not any(is_named(alert, check) for check in checks)


def delay_remark(checks: list[Entry], result: Result) -> str:
    """Gatus keeps the delay with the alert, so a check that arrived without its alert lacks the delay too."""
    delays = {check["name"]: parse_duration(check.get("after", "")) or 0 for check in result.namesakes}
    if all(delays[check["name"]] == (parse_duration(check.get("after", "")) or 0) for check in checks):
        return ""
    return ' The checks keep their present delay before DOWN ("after"), although the file has another one.'


def offers(result: Result, existing: Existing) -> list[Offer]:
    """An alert of an earlier import is offered again, as long as no check has it."""
    wanted = {name for check in result.namesakes for name in check.get("alert_ids", [])}
    idle = [alert for alert in existing.entries("alerts")
            if alert["name"] in wanted and is_idle(alert, existing.entries("checks"))]
    found = []
    for alert in result.lists["alerts"] + idle:
        if checks := checks_without(alert, result, existing):
            effect = "notifies no one yet" if is_idle(alert, result.lists["checks"]) else "applies only to new checks"
            text = (f"The alert {quoted(alert['name'])} {effect}, because an import changes no existing check. "
                    f"In the file, it belongs to {listed([quoted(check['name']) for check in checks])}.")
            found.append(Offer(alert["name"], [{key: check[key] for key in ("id", "name")} for check in checks],
                               text + delay_remark(checks, result)))
    return found


def member(mapping: yaml.MappingNode, key: str) -> yaml.Node:
    return next((value for name, value in mapping.value if name.value == key), None)


def with_alerts(text: str, alerts: dict[str, list[str]]) -> str:
    """text: the output of "quctl config show"; alerts: the names to append, by the ID of a check.

    The result keeps the version of the text. So the daemon applies only this difference, and keeps later edits."""
    def scalar(value: str) -> yaml.ScalarNode:
        return yaml.ScalarNode("tag:yaml.org,2002:str", value)

    document = yaml.compose(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    for check in member(document, "checks").value:
        if names := alerts.get(member(check, "id").value):
            if not member(check, "alert_ids"):
                check.value.append((scalar("alert_ids"), yaml.SequenceNode("tag:yaml.org,2002:seq", [])))
            member(check, "alert_ids").value += map(scalar, names)
    return str(yaml.serialize(document, Dumper=getattr(yaml, "CSafeDumper", yaml.SafeDumper), allow_unicode=True,
                              width=2 ** 30))
