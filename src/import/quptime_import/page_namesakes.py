# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds the check that stands for a service of an imported page. It may exist from an earlier import.

An existing check may differ from its monitor. If an import has added it, a user has corrected it, for example a host
name of Docker. The preview then names it before the page publishes it. Any other such check stays private."""

from .addition import is_imported
from .fields import Entry
from .notices import Subject
from .page_draft import Service
from .recognition import hides_key_of, probe_of
from .result import Result
from .source import Skip


class Namesakes:
    def __init__(self, result: Result) -> None:
        self.result = result
        self.new = {id(check) for check in result.lists["checks"]}
        self.guessed: dict[str, Entry] = {}  # by name: the existing checks that differ from their monitors

    def check_of(self, service: Service) -> str:
        """Returns the name of the check, or raises Skip."""
        check = service.check
        if service.why_lost:
            raise Skip(service.why_lost)
        if check and id(check) in self.new:
            return str(check["name"])
        existing = self.result.recognized.get(id(check))
        if not check or not existing:
            raise Skip("the import skipped the monitor")

        if probe_of(existing) != probe_of(check):
            if not is_imported(existing) and not hides_key_of(existing, check):
                raise Skip("the existing check of that name watches something else; if it is the right one, add it to "
                           "the page")
            self.guessed[existing["name"]] = existing
        elif existing["name"] != self.result.subjects[id(check)].name:
            self.result.note(f"for {Subject(service.label)}, the status page shows the existing check "
                             f"{Subject(existing['name'])}, which watches the same")
        return str(existing["name"])
