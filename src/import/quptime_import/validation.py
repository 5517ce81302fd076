# SPDX-License-Identifier: LGPL-2.1-or-later
"""Repairs or removes what quptime would reject. Only quctl knows the rules."""

import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Sequence

from .fields import Entry
from .notices import Rank
from .result import Result
from .source import Skip, Unreadable

# If quctl rejects one of these fields, the object is still useful without it.
DISPENSABLE = {"subject_template", "body_template", "tags", "token", "slower_than", "smtp_port", "priority",
               "remind", "description", "time_zone"}
REFERENCES = (("checks", "alert_ids", "alerts"), ("checks", "suppress_alert_ids", "alerts"),
              ("checks", "depends_on", "checks"), ("maintenance", "checks", "checks"))
BATCH_CHARACTERS = 2 * 1024 * 1024  # so that a batch stays below what quctl reads


def find_quctl() -> str | None:
    beside = pathlib.Path(sys.argv[0]).resolve().parent
    return shutil.which("quctl", path=os.pathsep.join([str(beside), os.environ.get("PATH", os.defpath)]))


def run(quctl: str, text: str, *options: str, pass_fds: Sequence[int] = ()) -> subprocess.CompletedProcess[str]:
    return subprocess.run([quctl, "config", "check", *options, "-"], input=text, capture_output=True,
                          encoding="utf-8", errors="replace", check=False, pass_fds=pass_fds)


def reason_of(done: subprocess.CompletedProcess[str]) -> str:
    """Why quctl has failed. If it was killed, it could not say that itself."""
    if done.returncode == -signal.SIGKILL:
        return "quctl was killed with SIGKILL, most likely at the memory limit."
    return f"quctl was killed: {signal.strsignal(-done.returncode)}." if done.returncode < 0 else done.stderr.strip()


def as_line(kind: str, entry: Entry) -> str:
    """A configuration with only this entry, and so without references."""
    references = {field for _, field, _ in REFERENCES}
    alone = {key: value for key, value in entry.items() if key not in references}
    line = json.dumps({kind: [{**alone, "all": True} if kind == "maintenance" else alone]}, ensure_ascii=False)
    return re.sub(r"[\x7f-\x9f\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]",
                  lambda unprintable: f"\\u{ord(unprintable[0]):04x}", line) + "\n"


def find_problems(quctl: str, lines: list[str]) -> list[dict[str, str]]:
    """For each line its first problem, a warning, or an empty mapping."""
    problems: list[dict[str, str]] = []
    while len(problems) < len(lines):
        first, end, size = len(problems), len(problems), 0
        while end < len(lines) and size < BATCH_CHARACTERS:
            size, end = size + len(lines[end]), end + 1
        done = run(quctl, "".join(lines[first:end]), "--lines")
        problems += map(json.loads, done.stdout.split("\n")[:-1])
        if len(problems) != end:
            raise Unreadable(f"Cannot validate the result. {reason_of(done)}")
    return problems


def repair(result: Result, entry: Entry, problem: dict[str, str]) -> bool:
    """Returns whether the entry stays."""
    field = re.sub(r"^\w+\[0\]\.?(\w*).*", r"\1", problem["field"])
    with result.about_entry(entry):
        if field not in DISPENSABLE or not entry.pop(field, None):
            result.subject.is_skipped = True
            raise Skip(f"{field}: {problem['text']}" if field else problem["text"])
        result.note(f"{field} was removed: {problem['text']}")
        return True
    return False


def validate_entries(result: Result, quctl: str) -> None:
    """Each round takes a field from every entry that it repeats, so there are few rounds."""
    pending = [(kind, entry) for kind, entries in result.lists.items() for entry in entries]
    skipped = set()
    while pending:
        problems = find_problems(quctl, [as_line(kind, entry) for kind, entry in pending])
        rejected, pending = [(*pair, problem) for pair, problem in zip(pending, problems) if problem], []
        for kind, entry, problem in rejected:
            if "warning" in problem:
                with result.about_entry(entry):
                    result.note(problem["warning"], Rank.LOST)
            elif repair(result, entry, problem):
                pending.append((kind, entry))
            else:
                skipped.add(id(entry))
    for entries in result.lists.values():
        entries[:] = [entry for entry in entries if id(entry) not in skipped]


def note_dangling(result: Result, entry: Entry, field: str) -> None:
    if field == "checks" and not entry[field]:
        raise Skip("the window applies to no check that was converted")
    if field != "alert_ids":
        result.note(f"{field} lost an entry that is missing or was skipped")
    elif entry[field] or result.is_addition or any(alert.get("default") for alert in result.lists["alerts"]):
        result.note("one of its alerts is missing or was skipped", Rank.LOST)
    else:
        result.note("the check now has no alert, because its alerts are missing or were skipped", Rank.LOST)


def drop_dangling_references(result: Result) -> None:
    for kind, field, target in REFERENCES:
        names = {entry["name"] for entry in result.lists[target]}
        for entry in result.lists[kind]:
            if not names.issuperset(entry.get(field, [])):
                entry[field] = [name for name in entry[field] if name in names]
                with result.about_entry(entry):
                    note_dangling(result, entry, field)
    result.lists["maintenance"] = [window for window in result.lists["maintenance"] if window.get("checks", True)]


def validate(result: Result) -> None:
    quctl = find_quctl()
    if not quctl:
        drop_dangling_references(result)
        result.note("not validated, because quctl is not installed")
        return
    validate_entries(result, quctl)
    drop_dangling_references(result)
    if any(result.lists.values()) and (done := run(quctl, result.text())).returncode != 0:
        raise Unreadable(f"The result is not valid. {reason_of(done)}")


def find_alerts(result: Result, existing: list[Entry]) -> dict[str, list[str]]:
    """For the name of each new check, the names of the new and existing alerts that apply. Empty without quctl."""
    quctl, n_new = find_quctl(), len(result.lists["checks"])
    if not quctl or n_new == 0:
        return {}
    # Pass only the fields that select an alert, because quctl could reject an invalid value in any other field.
    alerts = [{key: alert[key] for key in ("id", "name", "type", "tags") if alert.get(key)} |
              {flag: alert.get(flag) == "true" for flag in ("default", "disabled")} for alert in existing]
    # The file has no name, and is in memory, because a container may have no place to write to.
    with open(os.memfd_create("existing"), "w", encoding="utf-8") as file:
        print(json.dumps({"alerts": alerts}, ensure_ascii=False), file=file, flush=True)
        done = run(quctl, result.text(), "--alerts", f"/dev/fd/{file.fileno()}", pass_fds=[file.fileno()])
    if done.returncode != 0:
        raise Unreadable(f"Cannot find the alerts of the new checks. {reason_of(done)}")
    return {check["name"]: check["alerts"] for check in json.loads(done.stdout)[-n_new:]}
