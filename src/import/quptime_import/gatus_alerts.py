# SPDX-License-Identifier: LGPL-2.1-or-later
"""The providers of Gatus. Each override, reminder and longer delay needs an alert of its own."""

import json
import re
from typing import Any

from . import alerts
from .fields import Entry, duration, mapped
from .notices import Rank
from .result import AFTER_MAX, Result
from .source import Skip, Source

PROVIDERS = {
    "email": ("smtp", "smtp_host=host smtp_port=port smtp_user=username smtp_password=password smtp_from=from "
                      "smtp_to=to"),
    "gotify": ("gotify", "server=server-url token=token priority=priority"),
    "incident-io": ("incidentio", "url=url token=auth-token"),
    "matrix": ("matrix", "server=server-url token=access-token room=internal-room-id"),
    "ntfy": ("ntfy", "server=url topic=topic token=token priority=priority"),
    "opsgenie": ("opsgenie", "key=api-key priority=priority"),
    "pagerduty": ("pagerduty", "key=integration-key"),
    "pushover": ("pushover", "token=application-token user=user-key priority=priority"),
    "signal": ("signal", "server=api-url from=number"),
    "telegram": ("telegram", "token=token to=id topic=topic-id"),
    "twilio": ("twilio", "account=sid token=token from=from to=to"),
    "vonage": ("vonage", "key=api-key secret=api-secret from=from"),
    "zulip": ("zulip", "server=domain email=bot-email key=bot-api-key to=channel-id"),
    **{name: ("teams", "url=webhook-url") for name in ("teams", "teams-workflows")},
    **{name: (name, "url=webhook-url") for name in ("discord", "googlechat", "slack")},
    **{name: (name, "url=webhook-url channel=channel") for name in ("mattermost", "rocketchat")},
}
PRIORITIES = {"gotify": "5", "ntfy": "3", "pushover": "0"}  # the defaults that differ from those of quptime
THRESHOLD_DEFAULT = 3
HANDLED = ("type enabled failure-threshold success-threshold send-on-resolved provider-override description "
           "minimum-reminder-interval")  # of an alert


def custom(result: Result, source: Source) -> Entry:
    url, method = source.required("url"), source.text("method", "GET").upper()
    if placeholder := re.search(r"\[(ALERT|ENDPOINT|RESULT)_\w+\]", url):
        if "?" not in url[:placeholder.start()]:  # the path may decide between an outage and a recovery
            raise Skip("the path of the URL has a placeholder; write a preset as quptime-presets(7) describes")
        result.note("the placeholders in the URL are now sent as they are written", Rank.LOST)
    source.ignore("body placeholders")
    return alerts.webhook(result, url, method, source.text_mapping("headers"))


def convert_provider(result: Result, provider: str, source: Source) -> Entry:
    proxy = source.section("client").text("proxy-url")
    if provider == "custom":
        return {**custom(result, source), "proxy": proxy}
    if provider not in PROVIDERS:
        raise alerts.unconverted(provider)
    kind, fields = PROVIDERS[provider]
    alert: Entry = {"type": kind, **mapped(source, fields), "proxy": proxy}
    if provider in PRIORITIES and alert["priority"] in ("", "0"):
        alert["priority"] = PRIORITIES[provider]
    if provider == "email":
        alert.update(smtp_starttls=alerts.requires_starttls(alert, source), proxy="",
                     smtp_user=alert["smtp_password"] and (alert["smtp_user"] or alert["smtp_from"]))
    elif provider == "matrix":
        alert["server"] = alert["server"] or "https://matrix-client.matrix.org"
    elif provider == "signal":
        alert.update(server=alert["server"].removesuffix("/v2/send"), to=source.texts("recipients"))
    elif provider == "pushover":
        alert["priority"] = alerts.pushover_priority(result, alert["priority"])
    elif provider == "telegram":
        alerts.require_telegram(source.text("api-url"))
    elif provider == "vonage":
        alert["to"] = [number.removeprefix("+") for number in source.texts("to")]
    elif provider == "zulip":
        alert["server"] = alert["server"] and f"https://{alert['server']}"
    return alert


def reminder_of(alert: Source) -> Entry:
    reminder = alert.seconds("minimum-reminder-interval")
    return {"remind": reminder and [duration(reminder)]}


def description_of(result: Result, alert: Source) -> str:
    try:
        return alert.text("description").strip()
    except Skip as why:  # not worth the check
        result.note(f"the description of an alert is not carried over: {why}", Rank.MINOR)
        return ""


def delay(result: Result, alert: Source, interval: float) -> float:
    """Gatus alerts at the last of failure-threshold failures, which are one interval apart. 0: it is not known."""
    try:
        threshold = alert.number("failure-threshold")
    except Skip as why:  # not worth the check
        result.note(f"DOWN is sent at once: {why}")
        return 0
    if not interval and threshold != 1:
        result.note("DOWN is now sent at the first failed or missed beat, not at failure-threshold; to wait, set after")
    return result.limited("after", ((threshold if threshold >= 1 else THRESHOLD_DEFAULT) - 1) * interval, 0, AFTER_MAX)


def flat(value: Any) -> list[str]:
    """The texts in a value, without descending: aliases can nest it without end."""
    parts = value if isinstance(value, list) else value.values() if isinstance(value, dict) else [value]
    return [part for part in parts if isinstance(part, str)]


class Alerts:
    def __init__(self, result: Result, providers: dict[str, Any]) -> None:
        self.result = result
        self.providers = {name: settings for name, settings in providers.items() if settings}
        self.names: dict[str, str | None] = {}  # provider with its overrides -> alert; None: skipped
        for provider in self.providers:
            self.name_of(provider, provider, {})

    def name_of(self, provider: str, wanted: str, overrides: dict[str, Any]) -> str | None:
        key = json.dumps([provider, {name: flat(value) for name, value in overrides.items()}])
        if key not in self.names:
            self.names[key] = None
            with self.result.converting(wanted):
                source = Source({**Source(self.providers[provider]).values, **overrides}, "overrides")
                alert, default = convert_provider(self.result, provider, source), source.section("default-alert")
                alert.update(reminder_of(default))
                self.names[key] = self.result.add_alert(wanted, alert)
                default.ignore(HANDLED)
                alerts.note_rest(self.result, source)
        return self.names[key]

    def of_endpoint(self, entries: list[Any], name: str, group: str, interval: float) -> Entry:
        """Returns fields of the check. It gets the shortest delay, and a slower alert gets its own."""
        found: list[tuple[str | None, Entry, float]] = []
        descriptions = []
        for entry in entries:
            own = Source(entry)
            provider = own.required("type")
            if not isinstance(self.providers.get(provider), dict):
                self.result.note(f"the alert {provider} is not configured, so Gatus ignores it", Rank.LOST)
                continue
            settings = Source(self.providers[provider])
            if not Source(entry).seconds("minimum-reminder-interval"):  # 0 means the default
                own.ignore("minimum-reminder-interval")
            if own.values.get("failure-threshold") in (0, "0"):
                own.ignore("failure-threshold")
            alert = Source({**settings.section("default-alert").values, **own.values}, "type")
            if not alert.flag("enabled", True):
                continue
            overrides = [override for override in settings.entries("overrides") if override.get("group") == group]
            of_group = Source(overrides[0], "group").values if overrides else {}
            of_alert = Source(alert.mapping("provider-override")).values
            suffix = f" ({name})" if of_alert else f" ({group})" if of_group else ""
            base = self.name_of(provider, provider + suffix, {**of_group, **of_alert})
            fields = reminder_of(alert) if base else {}
            descriptions.append(description_of(self.result, alert))
            found.append((base, fields, delay(self.result, alert, interval)))
            self.note_losses(alert, own)
        least = min((after for base, _, after in found if base), default=0)
        names = [base and self.variant(base, name, fields, after if after > least else 0)
                 for base, fields, after in found]
        return {"alert_ids": list(dict.fromkeys(names)), "after": least and duration(least),
                "description": "\n".join(dict.fromkeys(filter(None, descriptions)))}

    def variant(self, base: str, endpoint: str, fields: Entry, after: float) -> str:
        suffix = "own text" if base.endswith(f" ({endpoint})") else endpoint  # "config apply" matches by name
        if after:
            suffix, fields = f"after {duration(after)}", {**fields, "after": duration(after)}
        return self.result.alert_variant(base, suffix, fields)

    def note_losses(self, alert: Source, own: Source) -> None:
        """own: the part of the alert that is not the provider's default"""
        self.result.note_for_all("failure-threshold is now a delay, and outages in quick succession add up to it; "
                                 "success-threshold is not carried over", Rank.CHANGED)
        if not alert.flag("send-on-resolved"):
            self.result.note_for_all("each alert now also reports the recovery, as with send-on-resolved", Rank.CHANGED)
        own.ignore(HANDLED)
        for key in own.rest():
            self.result.note(f"the {key} of an alert has no effect in Gatus, and is not carried over", Rank.MINOR)
