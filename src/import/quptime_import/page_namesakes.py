# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds the check that stands for a service of an imported page. It may exist from an earlier import.

A name alone proves nothing: the cluster's check "db" may watch another server, and "Website (2)" is another monitor
once the first "Website" was deleted. So an existing check must also watch the same thing.

The last choice is a namesake that an import has added. Users correct such checks, for example a host name of Docker.
But it may also come from another file, so the preview must name it before the page publishes it."""

import collections

from .addition import is_imported
from .databases import family_of, have_same_type
from .fields import Entry
from .names import without_login
from .notices import Subject
from .page_draft import Service
from .result import Result
from .source import Skip, parse_duration

WATCHED = "invert method body_match body_regex conditions dns_record dns_answers database http_server_name".split()
# With another name, these must be equal too. Otherwise "shop-slow" could stand for "shop".
DETAILS = "expect_status headers follow slower_than send match".split()


def values_of(check: Entry, fields: list[str]) -> tuple[str, ...]:
    """The cluster's values are all texts, so True must equal "true"."""
    return tuple("true" if check.get(field) is True else str(check.get(field) or "") for field in fields)


def watched_by(check: Entry) -> tuple[object, ...]:
    """A job has no target, so its times must do."""
    times = [parse_duration(check.get(field, "")) for field in ("every", "grace")]
    # The daemon keeps comparisons apart, and the repair of one changes its blanks.
    json = frozenset(entry.replace(" ", "") for field in ("json", "json_comparisons") for entry in check.get(field, []))
    return family_of(check), without_login(check.get("target", "")), *times, json, *values_of(check, WATCHED)


class Namesakes:
    def __init__(self, result: Result, existing: list[Entry]) -> None:
        self.result = result
        self.new = {id(check) for check in result.lists["checks"]}
        self.by_name = {check["name"]: check for check in existing}
        self.renamed = collections.defaultdict(list)  # the existing checks whose names the input does not have
        for check in existing:
            if check["name"] not in result.names["checks"] and check.get("target"):
                self.renamed[watched_by(check), values_of(check, DETAILS)].append(check["name"])
        self.owners: dict[str, int] = {}  # name of a renamed check -> id() of the converted check that it stands for
        # An existing check that watches one of these belongs to another monitor of the input, whatever its name.
        self.unmatched = {watched_by(check) for check in result.lists["checks"] + result.namesakes
                          if check["name"] not in self.by_name or
                          watched_by(check) != watched_by(self.by_name[check["name"]])}
        self.guessed: dict[str, Entry] = {}  # by name: the existing checks that were the last choice

    def is_corrected(self, namesake: Entry, check: Entry) -> bool:
        return have_same_type(check, namesake) and is_imported(namesake) and watched_by(namesake) not in self.unmatched

    def check_of(self, service: Service) -> str:
        """Returns the name of the check, or raises Skip."""
        check = service.check
        if service.why_lost:
            raise Skip(service.why_lost)
        if not check:
            raise Skip("the import skipped the monitor")

        namesake = self.by_name.get(check["name"])
        if namesake and watched_by(namesake) == watched_by(check):
            return str(namesake["name"])
        renamed = self.renamed.get((watched_by(check), values_of(check, DETAILS)), [])
        if len(renamed) == 1 and self.owners.setdefault(renamed[0], id(check)) == id(check):
            self.result.note(f"for {Subject(service.label)}, the status page shows the existing check "
                             f"{Subject(renamed[0])}, which watches the same")
            return str(renamed[0])
        if id(check) in self.new:
            return str(check["name"])
        if namesake and self.is_corrected(namesake, check):
            self.guessed[namesake["name"]] = namesake
            return str(namesake["name"])
        if namesake:
            raise Skip("the existing check of that name watches something else; if it is the right one, add it to the "
                       "page")
        raise Skip("the import skipped the monitor")
