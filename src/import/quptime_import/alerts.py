# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the alerts of Gatus and Uptime Kuma have in common."""

import re

from . import hosts
from .fields import Entry
from .notices import Notices, Rank
from .source import Skip, Source

TELEGRAM = "https://api.telegram.org"
# A generic webhook often leads to one of these, which would reject the JSON of quptime.
SERVICES = {"discord": r"(\w+\.)?discord(app)?\.com/api/webhooks/\d+/[\w-]+(\?.*)?",
            "slack": r"hooks\.slack\.com/services/.*", "googlechat": r"chat\.googleapis\.com/.*"}
LOOKS = re.compile("title|icon|username|template|subject|body|click|button|sound|format|rich|text-|postname", re.I)
UNVERIFIED = ("client.insecure", "smtpIgnoreTLSError")
# quptime reaches these services through another API, which needs other credentials or settings.
OTHER_APIS = {"homeassistant": "homeassistant", "JiraServiceManagement": "jsm", "nextcloudtalk": "nextcloud-talk",
              "webex": "webex"}


def unconverted(theirs: str) -> Skip:
    if theirs in OTHER_APIS:
        return Skip(f"quptime needs other settings for this service; add an alert of the type {OTHER_APIS[theirs]}")
    return Skip(f"the type {theirs} is not supported")


def webhook(notices: Notices, url: str, method: str, headers: dict[str, str]) -> Entry:
    if kind := next((kind for kind, regex in SERVICES.items() if re.fullmatch(f"https://{regex}", url)), None):
        notices.note(f"the alert now has the type {kind}, and sends the text of quptime")
        return {"type": kind, "url": url}
    notices.note("the webhook now gets the JSON of quptime; adapt the receiver, or write a preset as "
                 "quptime-presets(7) describes", Rank.LOST)
    if method not in ("POST", "PUT"):
        notices.note(f"the webhook now uses POST instead of {method}", Rank.LOST)
    by_name = {name.lower(): value for name, value in headers.items()}
    notices.note_keys((f"the header {name}" for name in headers
                       if name.lower() not in ("authorization", "content-type", "accept", "user-agent")), Rank.LOST)
    return {"type": "webhook", "url": url, "method": method == "PUT" and method,
            "authorization": by_name.get("authorization")}


def requires_starttls(alert: Entry, source: Source) -> bool:
    """The other monitors also send without TLS. A local Postfix has no certificate for "localhost"."""
    if hosts.is_loopback(alert["smtp_host"]):
        source.ignore("smtpIgnoreTLSError")
        source.section("client").ignore("insecure")
        return False
    return True


def pushover_priority(notices: Notices, priority: str) -> str:
    if priority.startswith("-"):
        notices.note("the priority is now 0, which is the lowest for DOWN")
        return "0"
    return priority


def require_telegram(server: str) -> None:
    if server.rstrip("/") not in ("", TELEGRAM):
        raise Skip("another server than that of Telegram is not supported")


def note_rest(notices: Notices, source: Source) -> None:
    for key in source.rest():
        if key in UNVERIFIED:
            notices.note(f"{key} is not carried over, so the server now needs a valid certificate; for a private CA, "
                         "set ca", Rank.LOST)
        else:
            notices.note_keys([key], Rank.MINOR if LOOKS.search(key) else Rank.CHANGED)
