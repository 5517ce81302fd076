# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the result an addition to a cluster: it changes nothing that exists, and notifies no one by itself.

Each entry gets a new ID, by which the caller finds it afterwards. The daemon refuses the whole addition if one of its
names is taken in the meantime."""

import itertools
import pathlib
import secrets
import uuid

from . import files
from .databases import family_of, have_same_type
from .fields import Entry
from .notices import Rank
from .result import Result
from .validation import drop_dangling_references

# These mark the checks that were active in the old monitor. isImportTag() in cockpit/checks.js knows them too.
PROBES_TAG = "import:{}"
JOBS_TAG = "import:job"
# The web interface removes those two when it enables a check. This one stays until the check's page is imported.
PAGE_TAG = "import:page"
TOKEN_BYTES = 16


class Existing:
    """What the cluster has, from the output of "quctl config show". Each value is a text."""

    def __init__(self, text: str, path: pathlib.Path) -> None:
        self.text = text
        self.document = files.top_mapping(files.parse_yaml(text, path), path, "peers", "quptime")

    def entries(self, *kinds: str) -> list[Entry]:
        return [entry for kind in kinds for entry in self.document.get(kind) or []]

    def names(self, *kinds: str) -> set[str]:
        """With the IDs, because a reference may be either."""
        return {entry[key] for entry in self.entries(*kinds) for key in ("name", "id", "node_id") if key in entry}

    def unused_tag(self) -> str:
        """The tag must bring along no check of an earlier import, and nothing that was set up for one."""
        groups = [group for page in self.entries("pages") for group in page.get("groups") or []]
        tagged = self.entries("checks", "alerts", "maintenance", "pages") + groups
        used = {tag for entry in tagged for tag in entry.get("tags") or []}
        return next(tag for tag in map(PROBES_TAG.format, itertools.count(1)) if tag not in used)


def is_imported(check: Entry) -> bool:
    return any(tag.startswith(PROBES_TAG.format("")) for tag in check.get("tags") or [])


def skip_taken(result: Result, kind: str, taken: set[str], why: str) -> None:
    for entry in result.lists[kind]:
        if entry["name"] in taken:
            with result.about_entry(entry):
                result.note_skipped(why)
                result.subject.is_skipped = True
    result.lists[kind] = [entry for entry in result.lists[kind] if entry["name"] not in taken]


def note_same_targets(result: Result, existing: Existing) -> None:
    targets = {(family_of(check), check["target"]) for check in existing.entries("checks") if check.get("target")}
    for check in result.lists["checks"]:
        if (family_of(check), check.get("target")) in targets:
            with result.about_entry(check):
                result.note("an existing check with another name has the same target")


def confine_default_alerts(result: Result) -> None:
    for alert in result.lists["alerts"]:
        if not alert.pop("default", False):
            continue
        with result.about_entry(alert):
            result.note("the alert is no longer a default alert; it applies to the imported checks", Rank.LOST)
        for check in result.lists["checks"]:
            named = check.get("alert_ids", [])
            if alert["name"] not in named + check.get("suppress_alert_ids", []):
                check["alert_ids"] = [*named, alert["name"]]


def confine_windows(result: Result, existing: Existing) -> None:
    """Adds each window again, for the new checks only, and under a name that is free."""
    windows, result.lists["maintenance"] = result.lists["maintenance"], []
    result.names["maintenance"] = dict.fromkeys(existing.names("maintenance"), 1)
    new = dict.fromkeys(check["name"] for check in result.lists["checks"])
    for window in windows:
        covered = [name for name in window.get("checks", new) if name in new]
        times = {key: value for key, value in window.items() if key not in ("name", "checks", "all")}
        with result.about_entry(window):
            if not covered:
                result.note_skipped("the window applies to no new check")
                continue
            if covered != window.get("checks"):
                result.note("the window covers only the new checks")
            result.add_window(window["name"], times, covered)


def disable(check: Entry, probes_tag: str) -> None:
    is_job = check["type"] == "beat"
    if not check.get("disabled"):
        check.update(disabled=True, tags=[*check.get("tags", []), JOBS_TAG if is_job else probes_tag])
    if is_job:
        check.setdefault("token", secrets.token_hex(TOKEN_BYTES))


def confine(result: Result, existing: Existing) -> None:
    confine_default_alerts(result)
    by_name = {check["name"]: check for check in existing.entries("checks")}
    result.namesakes = [check for check in result.lists["checks"]
                        if check["name"] in by_name and have_same_type(check, by_name[check["name"]])]
    skip_taken(result, "checks", existing.names("checks", "peers"), "a check or node of this name exists already")
    note_same_targets(result, existing)
    confine_windows(result, existing)
    drop_dangling_references(result)
    skip_taken(result, "alerts", existing.names("alerts"),
               "an alert of this name exists already, and new checks use that alert instead")
    if not result.lists["checks"] and not result.namesakes:
        result.lists["alerts"] = []
    if result.resolvers:
        result.resolvers = []
        result.note("the resolvers are not carried over, because they would apply to the existing checks too")

    probes_tag = existing.unused_tag()
    for check in result.lists["checks"]:
        disable(check, probes_tag)
    for entry in itertools.chain(*result.lists.values()):
        entry["id"] = str(uuid.uuid4())
