# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the result an addition to a cluster: it changes nothing that exists, and notifies no one by itself.

Each entry gets a new ID, by which the caller finds it afterwards. The daemon refuses the whole addition if one of its
names is taken in the meantime."""

import collections
import itertools
import json
import pathlib
import secrets
import uuid
from collections.abc import Hashable

from . import files
from .databases import family_of
from .exposure import without_secrets
from .fields import Entry
from .notices import Rank, quoted
from .recognition import MASK, hides_key_of, mark_in_id, new_id, probe_of, recognize, target_of
from .result import Result
from .validation import REFERENCES, drop_dangling_references

# These mark the checks that were active in the old monitor. isImportTag() in cockpit/checks.js knows them too.
PROBES_TAG = "import:{}"
JOBS_TAG = "import:job"
TOKEN_BYTES = 16


def flags_as_text(entry: Entry) -> Entry:
    return {key: json.dumps(value) if isinstance(value, bool) else value for key, value in entry.items()}


class Existing:
    """What the cluster has, from the output of "quctl config show". Each value is a text."""

    def __init__(self, document: Entry, text: str = "") -> None:
        self.document = document
        self.text = text  # the YAML

    @classmethod
    def of_yaml(cls, text: str, path: pathlib.Path) -> "Existing":
        return cls(files.top_mapping(files.parse_yaml(text, path), path, "peers", "quptime"), text)

    @classmethod
    def of_json(cls, text: str) -> "Existing":
        """With thousands of checks, this is several times as fast."""
        return cls(json.loads(text, parse_int=str, parse_float=str, object_hook=flags_as_text))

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
    return bool(mark_in_id(check)) or any(tag.startswith(PROBES_TAG.format("")) for tag in check.get("tags") or [])


def skip_taken_alerts(result: Result, taken: set[str]) -> None:
    for alert in result.lists["alerts"]:
        if alert["name"] in taken:
            with result.about_entry(alert):
                result.note_skipped("an alert of this name exists already, and new checks use that alert instead")
                result.subject.is_skipped = True
    result.lists["alerts"] = [alert for alert in result.lists["alerts"] if alert["name"] not in taken]


def why_recognized(monitor: Entry, check: Entry, variables: dict[str, str]) -> str:
    """Equal texts share a line, so the usual case names nothing."""
    name = quoted(check["name"])
    wanted, present = (without_secrets(entry.get("target", ""), variables) for entry in (monitor, check))
    if hides_key_of(check, monitor):
        return f"this check exists already, as {name}; the key in its URL is hidden here, and was not compared"
    if target_of(monitor) != target_of(check):
        return f"{wanted} was imported earlier; its check {name} now probes {present}"
    if monitor["name"] == check["name"]:
        return f"this check exists already{'' if probe_of(monitor) == probe_of(check) else ', with other settings'}"
    return f"the existing check {name} probes {wanted} already" if wanted else f"this job exists already, as {name}"


def skip_recognized(result: Result, existing: Existing) -> None:
    monitors = result.lists["checks"]
    result.recognized = recognize(monitors, existing.entries("checks"))
    result.namesakes = [monitor for monitor in monitors if id(monitor) in result.recognized]
    result.lists["checks"] = [monitor for monitor in monitors if id(monitor) not in result.recognized]
    for monitor in result.namesakes:
        check = result.recognized[id(monitor)]
        with result.about_entry(monitor):
            result.note_skipped(why_recognized(monitor, check, result.variables))
            result.subject.is_skipped = True
        monitor["name"] = check["name"]


def rename_taken(result: Result, taken: set[str]) -> None:
    """A new check whose name is taken gets a number, also where other entries of the file refer to it."""
    result.names["checks"] |= dict.fromkeys(taken, 1)
    new_names = {}
    for check in result.lists["checks"]:
        if check["name"] in taken:
            name = new_names[check["name"]] = result.take_free_name("checks", check["name"])
            with result.about_entry(check):
                result.note(f"another check or a node has this name, so the new check is named {quoted(name)}",
                            Rank.LOST)
            check["name"] = name
    for kind, field, referred in REFERENCES:
        for entry in result.lists[kind]:
            if referred == "checks" and field in entry:
                entry[field] = [new_names.get(name, name) for name in entry[field]]


def outline_of(check: Entry) -> str:
    """No mask changes the scheme and the host, so only checks with the same ones are compared."""
    return "/".join(target_of(check).split("/")[:3])


def note_same_targets(result: Result, existing: Existing) -> None:
    """A check that stands for another monitor of the file is no surprise."""
    paired = set(map(id, result.recognized.values()))
    single = [check for check in existing.entries("checks") if check.get("target") and id(check) not in paired]
    targets = {(family_of(check), target_of(check)) for check in single}
    masked = collections.defaultdict(list)
    for check in single:
        if MASK in check["target"]:
            masked[outline_of(check)].append(check)
    for check in result.lists["checks"]:
        if (family_of(check), target_of(check)) in targets:
            with result.about_entry(check):
                result.note("an existing check has the same target, but expects something else", Rank.LOST)
        elif alike := next((other for other in masked[outline_of(check)] if hides_key_of(other, check)), None):
            with result.about_entry(check):
                result.note(f"the existing check {quoted(alike['name'])} may probe the same; the key in its URL is "
                            "hidden here", Rank.LOST)


def note_doubles(result: Result) -> None:
    """Both are added, because they may have other alerts or intervals."""
    first_of: dict[Hashable, Entry] = {}
    for check in result.lists["checks"]:
        first = first_of.setdefault(probe_of(check), check)
        if check.get("target") and first is not check:
            with result.about_entry(check):
                result.note(f"the new check {quoted(first['name'])} probes the same", Rank.LOST)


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
    skip_recognized(result, existing)
    for check in result.lists["checks"]:
        check["id"] = new_id(check)
    rename_taken(result, existing.names("checks", "peers"))
    note_same_targets(result, existing)
    note_doubles(result)
    confine_windows(result, existing)
    drop_dangling_references(result)
    skip_taken_alerts(result, existing.names("alerts"))
    if not result.lists["checks"] and not result.namesakes:
        result.lists["alerts"] = []
    if result.resolvers:
        result.resolvers = []
        result.note("the resolvers are not carried over, because they would apply to the existing checks too")

    probes_tag = existing.unused_tag()
    for check in result.lists["checks"]:
        disable(check, probes_tag)
    for entry in result.lists["alerts"] + result.lists["maintenance"]:
        entry["id"] = str(uuid.uuid4())
