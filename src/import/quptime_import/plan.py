# SPDX-License-Identifier: LGPL-2.1-or-later
"""What an addition would do, in the words that both the shell and the page for Cockpit show."""

import collections
import copy
import dataclasses

from .addition import JOBS_TAG, Existing
from .attachment import Offer, offers
from .exposure import without_secrets
from .fields import Entry
from .notices import Rank, listed, quoted
from .result import Result
from .validation import find_alerts

NOUNS = {"checks": "check", "alerts": "alert", "maintenance": "maintenance window", "pages": "status page"}
NAMES_SHOWN = 5


@dataclasses.dataclass
class Plan:
    """quptime-import(1) describes the members."""

    skipped: list[str]
    warnings: list[str]
    notes: list[str]
    summary: str
    notified: list[str]
    checks: list[dict[str, str]]
    tag: str
    configuration: str
    enabled_configuration: str
    pages: list[str]
    published: list[str]
    offered_pages: list[str]
    skipped_without_mark: list[str]
    alerts: list[str]
    unattached: list[Offer]


def counted(n: int, noun: str) -> str:
    return f"{n} {noun}{'' if n == 1 else 's'}"


def notified_lines(result: Result, existing: Existing) -> list[str]:
    alerts = {f"the {age} alert {quoted(alert['name'])} ({alert['type']})": alert
              for age, entries in (("existing", existing.entries("alerts")), ("new", result.lists["alerts"]))
              for alert in entries}
    groups = collections.defaultdict(list)
    for check, applying in find_alerts(result, existing.entries("alerts")).items():
        recipients = [words for words, alert in alerts.items() if alert["name"] in applying]
        groups[listed(recipients or ["no alert"])].append(quoted(check))

    lines = []
    for words, names in groups.items():
        rest = [f"{len(names) - NAMES_SHOWN} more"] if len(names) > NAMES_SHOWN else []
        lines.append(f"{listed(names[:NAMES_SHOWN] + rest)} will notify {words}.")
    if result.lists["alerts"]:
        lines.append("No new alert applies to an existing check, or to the failure of a node.")
    return lines


def summary_of(result: Result) -> str:
    added = {**result.lists, "pages": result.pages}
    if counts := [counted(len(entries), NOUNS[kind]) for kind, entries in added.items() if entries]:
        return f"The import adds {listed(counts)}.{' The checks arrive disabled.' if added['checks'] else ''}"
    has_skipped = any(rank == Rank.SKIPPED for rank, _ in result.ranked_lines())
    return f"There is nothing to add, because {'each check was skipped' if has_skipped else 'the file has no check'}."


def role_of(check: Entry, probes_tag: str) -> str:
    tags = check.get("tags", [])
    return "job" if JOBS_TAG in tags else "probe" if probes_tag in tags else "paused"


def enabled_text(result: Result, probes_tag: str) -> str:
    """For the daemon's warnings. While the checks are disabled, it would call each alert and window useless."""
    enabled = copy.copy(result)
    enabled.lists = {**result.lists, "checks": [{**check, "disabled": role_of(check, probes_tag) == "paused"}
                                                for check in result.lists["checks"]]}
    return enabled.text()


def plan_of(result: Result, existing: Existing) -> Plan:
    lines, tag = result.ranked_lines(), existing.unused_tag()
    checks = [{"id": check["id"], "name": check["name"], "type": check["type"], "role": role_of(check, tag),
               "target": without_secrets(check.get("target", ""), result.variables)}
              for check in result.lists["checks"]]
    return Plan(skipped=[line for rank, line in lines if rank == Rank.SKIPPED],
                warnings=[line for rank, line in lines if rank in (Rank.EXPOSED, Rank.LOST)],
                notes=[line for rank, line in lines if rank > Rank.LOST],
                summary=summary_of(result), notified=notified_lines(result, existing),
                checks=checks, tag=tag, configuration=result.text(),
                enabled_configuration=enabled_text(result, tag),
                pages=[page["name"] for page in result.pages], published=result.published,
                offered_pages=result.offered_pages,
                skipped_without_mark=[line for rank, line in result.ranked_lines("") if rank == Rank.SKIPPED],
                alerts=[alert["name"] for alert in result.lists["alerts"]], unattached=offers(result, existing))
