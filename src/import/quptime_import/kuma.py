# SPDX-License-Identifier: LGPL-2.1-or-later
"""Uptime Kuma."""

import collections
import datetime
import json
import pathlib
import time
import zoneinfo
from typing import Any

from . import alerts, databases, kuma_checks, kuma_data, kuma_pages
from .fields import Entry, duration, mapped, tag, time_zone
from .kuma_data import Row
from .notices import Rank
from .result import Result
from .source import Skip, Source

ALERTS = {
    "smtp": ("smtp", "smtp_host=smtpHost smtp_port=smtpPort smtp_user=smtpUsername smtp_password=smtpPassword "
                     "smtp_from=smtpFrom"),
    "discord": ("discord", "url=discordWebhookUrl"),
    "GoogleChat": ("googlechat", "url=googleChatWebhookURL"),
    "gotify": ("gotify", "server=gotifyserverurl token=gotifyapplicationToken priority=gotifyPriority"),
    "GrafanaOncall": ("grafana-oncall", "url=GrafanaOncallURL"),
    "HomeAssistant": ("homeassistant", "server=homeAssistantUrl token=longLivedAccessToken "
                                       "service=notificationService"),
    "matrix": ("matrix", "server=homeserverUrl token=accessToken room=internalRoomId"),
    "mattermost": ("mattermost", "url=mattermostWebhookUrl channel=mattermostchannel"),
    "ntfy": ("ntfy", "server=ntfyserverurl topic=ntfytopic token=ntfyaccesstoken priority=ntfyPriority"),
    "Opsgenie": ("opsgenie", "key=opsgenieApiKey"),
    "PagerDuty": ("pagerduty", "key=pagerdutyIntegrationKey severity=pagerdutyPriority"),
    "pushover": ("pushover", "token=pushoverapptoken user=pushoveruserkey priority=pushoverpriority"),
    "rocket.chat": ("rocketchat", "url=rocketwebhookURL channel=rocketchannel"),
    "SevenIO": ("seven", "key=sevenioApiKey from=sevenioSender to=sevenioReceiver"),
    "signal": ("signal", "server=signalURL from=signalNumber to=signalRecipients"),
    "slack": ("slack", "url=slackwebhookURL"),
    "Splunk": ("splunk", "url=splunkRestURL"),
    "teams": ("teams", "url=webhookUrl"),
    "telegram": ("telegram", "token=telegramBotToken to=telegramChatID topic=telegramMessageThreadID"),
    "twilio": ("twilio", "account=twilioAccountSID token=twilioAuthToken from=twilioFromNumber to=twilioToNumber"),
}
# The name of a setting begins with its type, except for these.
UNPREFIXED = {"smtp": ("customSubject", "customBody", "htmlBody"), "discord": ("disableUrl",)}
# What Kuma's form writes by itself.
FORM_DEFAULTS = {"discordMessageFormat": "normal", "googleChatMaxRetries": 1, "slackIncludeGroupName": True}


def discord(alert: Entry, source: Source) -> Entry:
    channel, thread = source.text("discordChannelType"), source.text("threadId")
    if channel == "createNewForumPost":
        raise Skip("a new post in a forum of Discord is not supported; post to a thread")
    if channel != "postToThread":
        return {}
    return {"url": f"{alert['url']}{'&' if '?' in alert['url'] else '?'}thread_id={thread}"}


def ntfy(alert: Entry, source: Source) -> Entry:
    method = source.text("ntfyAuthenticationMethod")
    login = {"type": "ntfy-password", **mapped(source, "user=ntfyusername password=ntfypassword")}
    return {"priority": source.text("ntfyPriorityDown", str(min(int(alert["priority"] or 4) + 1, 5))),
            "token": method == "accessToken" and alert["token"], **(login if method == "usernamePassword" else {})}


def pagerduty(result: Result, alert: Entry, source: Source) -> Entry:
    if source.text("pagerdutyAutoResolve") != "resolve":
        result.note("a recovery now resolves the incident")
    return {"severity": alert["severity"] or "warning",
            "server": source.text("pagerdutyIntegrationUrl").removesuffix("/v2/enqueue")}


def smtp(alert: Entry, source: Source) -> Entry:
    """Each recipient gets a mail of its own, so those of smtpBCC stay hidden."""
    is_secure = source.flag("smtpSecure")
    port = alert["smtp_port"] or ("465" if is_secure else "587")
    ignores_starttls = source.flag("smtpIgnoreSTARTTLS")
    return {"smtp_to": ",".join(filter(None, map(source.text, ("smtpTo", "smtpCC", "smtpBCC")))), "smtp_port": port,
            "smtp_starttls": is_secure or (not ignores_starttls and alerts.requires_starttls(alert, source)),
            "smtp_implicit_tls": is_secure and port != "465"}  # port 465 implies it


def derived_fields(result: Result, alert: Entry, source: Source) -> Entry:
    """Also the defaults of Kuma that differ from those of quptime."""
    match alert["type"]:
        case "discord":
            return discord(alert, source)
        case "gotify" if alert["priority"] == "0":
            return {"priority": "8"}
        case "homeassistant":
            return {"service": alert["service"] or "notify"}
        case "ntfy":
            return ntfy(alert, source)
        case "opsgenie":
            return {"server": source.text("opsgenieRegion") == "eu" and "https://api.eu.opsgenie.com",
                    "priority": "P" + source.text("opsgeniePriority", "3")}
        case "pagerduty":
            return pagerduty(result, alert, source)
        case "pushover":
            return {"priority": alerts.pushover_priority(result, alert["priority"] or "0")}
        case "signal":
            return {"server": alert["server"].removesuffix("/v2/send")}
        case "smtp":
            return smtp(alert, source)
        case "splunk" if source.text("splunkAutoResolve") != "RECOVERY":
            result.note("a recovery now resolves the incident")
        case "telegram":
            alerts.require_telegram(source.text("telegramServerUrl"))
        case "twilio" if "twilioApiKey" in source:
            raise Skip("an API key of Twilio needs a preset of your own; see quptime-presets(7)")
    return {}


def chosen_settings(kind: str, source: Source) -> Source:
    """A notification keeps the settings of each type that its form has shown, and the form begins with Telegram."""
    prefix = kind.partition(".")[0].lower()
    return Source({key: value for key, value in source.values.items() if value != FORM_DEFAULTS.get(key) and
                   (key.lower().startswith(prefix) or key in UNPREFIXED.get(kind, ()))})


def convert_alert(result: Result, row: Row) -> Entry:
    # In Kuma, "default" only preselects the notification for new monitors.
    source = Source(json.loads(row["config"]), "id name active userId isDefault applyExisting")
    theirs = source.required("type")
    if theirs == "webhook":
        source.ignore("webhookContentType webhookCustomBody")
        alert = alerts.webhook(result, source.required("webhookURL"), source.text("httpMethod", "post").upper(),
                               kuma_checks.json_headers(source, "webhookAdditionalHeaders"))
    elif theirs in ALERTS:
        alert = {"type": ALERTS[theirs][0], **mapped(source, ALERTS[theirs][1])}
        alert.update(derived_fields(result, alert, source))
    else:
        raise alerts.unconverted(theirs)
    alerts.note_rest(result, chosen_settings(theirs, source))
    return {**alert, "disabled": not row.get("active", True)}


def schedules(window: Row, zone: str) -> list[str]:
    fields = (window.get("cron") or "").split()
    if window["strategy"] == "recurring-interval":
        if window.get("interval_day") != 1:
            raise Skip("a window that recurs after several days is not supported")
        return [f"{window['start_time']} {zone}"]
    if len(fields) != 5:
        raise Skip("the schedule is not a cron line of five fields")
    minute, hour, days = fields[0], fields[1], fields[2].split(",")
    if "L" not in days or fields[3:] != ["*", "*"]:
        return [" ".join([*fields, zone])]
    last_day, others = f"*-*~01 {hour}:{minute:0>2} {zone}", ",".join(day for day in days if day != "L")
    return [f"{minute} {hour} {others} * * {zone}", last_day] if others else [last_day]


def window_times(result: Result, window: Row) -> list[Entry]:
    if not window["active"]:
        raise Skip("the window is paused")
    if window["strategy"] == "manual":
        raise Skip("the window has no times; start maintenance when you need it")
    if not window["timezone"]:
        result.note("the time zone of Kuma's server is not stored, so UTC is used")
    zone = time_zone(window["timezone"] or "UTC")
    start, end = (window.get(key) and datetime.datetime.fromisoformat(window[key]).replace(
        tzinfo=zoneinfo.ZoneInfo(zone)) for key in ("start_date", "end_date"))
    if end and end.timestamp() < time.time():
        raise Skip("the window has ended")
    if window["strategy"] == "single":
        if not start or not end:
            raise Skip("the window has no start or no end")
        return [{"start": start.isoformat(), "duration": duration(end.timestamp() - start.timestamp())}]
    if end or (start and start.timestamp() > time.time()):
        result.note("the date range is not carried over")
    return [{"schedule": schedule, "duration": duration(window["duration"])} for schedule in schedules(window, zone)]


def family_of(monitor: Row, monitors: dict[int, Row]) -> list[Row]:
    """The monitor and the groups above it."""
    family = {monitor["id"]: monitor}
    while (monitor := monitors.get(monitor.get("parent") or 0, {})) and monitor["id"] not in family:
        family[monitor["id"]] = monitor
    return list(family.values())


def alerts_of(result: Result, monitor: Row, alert_names: dict[str, str]) -> list[str | None]:
    """Kuma repeats its notifications after resend_interval failed probes. None: the alert was skipped."""
    names = [alert_names.get(key) for key in monitor["notifications"]]
    settings = Source(monitor)
    seconds = settings.number("resend_interval") * settings.number("interval", 60)
    if seconds <= 0:
        return names
    every = duration(seconds)
    return [name and result.alert_variant(name, f"every {every}", {"remind": [every]}) for name in names]


def from_family(result: Result, family: list[Row], alert_names: dict[str, str]) -> Entry:
    """Groups become tags, and their notifications apply to their members. A list groups checks by their first tag."""
    tags = [group["name"] for group in family[1:] if group.get("name")]
    tags += [own["name"] + (f":{own['value']}" if own.get("value") else "") for own in family[0].get("tags") or []]
    return {"tags": list(dict.fromkeys(map(tag, tags))),
            "alert_ids": list(dict.fromkeys(name for member in family
                                            for name in alerts_of(result, member, alert_names))),
            "disabled": not all(member.get("active", True) for member in family)}


def list_containers(result: Result, monitors: dict[Any, Row]) -> None:
    """A monitor that is paused or upside down names no container that must run."""
    by_host = collections.defaultdict(set)
    for row in (row for row in monitors.values() if row.get("type") == "docker"):
        with result.converting(row.get("name")):
            is_active = all(Source(member).flag("active", True) for member in family_of(row, monitors))
            monitor = Source(row)
            if is_active and not monitor.flag("upside_down") and "docker_container" in monitor:
                by_host[monitor.text("docker_host")].add(monitor.text("docker_container").strip("/ "))
    for host, containers in by_host.items():
        server = f"Kuma's Docker host {host}" if len(by_host) > 1 else "the Docker host"
        result.note(f"on {server}, write this to /etc/quptime-beat/containers: {' '.join(sorted(containers))}",
                    Rank.LOST)


def convert(result: Result, path: pathlib.Path) -> None:
    data = kuma_data.read(path)
    monitors, proxies = ({row["id"]: row for row in rows} for rows in (data.monitors, data.proxies))
    alert_names: dict[str, str] = {}
    checks_below = collections.defaultdict(list)  # ID of a monitor or group -> names
    checks: dict[int, Entry] = {}  # by the ID of the monitor
    zone = "" if data.time_zone == "UTC" else time_zone(data.time_zone)  # the default
    for row in data.notifications:
        with result.converting(row.get("name")):
            alert = {**convert_alert(result, row), "time_zone": zone}
            alert_names[str(row["id"])] = result.add_alert(row["name"], alert)
    if alert_names and not data.time_zone:
        result.note("the time zone of Kuma's server is not stored, so messages show times in UTC", Rank.MINOR)
    # Releases that skipped databases gave a shared name to the other monitor. A second import must find it there.
    for row in sorted(data.monitors, key=lambda row: str(row.get("type")) in databases.PORTS):
        with result.converting(row.get("name")):
            if row.get("type") == "group":
                result.note_keys(Source({key: row.get(key) for key in ("upside_down", "maxretries")}).rest())
                continue
            family = family_of(row, monitors)
            check, interval, timeout = kuma_checks.convert(result, row, proxies, data.defaults)
            check.update(from_family(result, family, alert_names))
            name = result.add_check(row.get("name") or "", check, interval, timeout)
            checks[row["id"]] = result.lists["checks"][-1]
            for member in family:
                checks_below[member["id"]].append(name)
    list_containers(result, monitors)
    for window in data.windows or []:
        with result.converting(window.get("title")):
            covered = dict.fromkeys(name for member in window["monitors"] for name in checks_below[member])
            for times in window_times(result, window):
                result.add_window(window["title"], times, list(covered))
    if data.windows is None:
        result.note("a backup has no maintenance windows; import kuma.db to get them")
        result.note("a backup has no status pages; import kuma.db to get them", Rank.MINOR)
    for page in data.pages:
        with result.converting(page.get("slug")):
            draft = kuma_pages.draft_of(page, monitors, checks)
            draft.time_zone, draft.was_unlisted = zone, not data.allows_indexing
            result.page_drafts.append(draft)
