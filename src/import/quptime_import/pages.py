# SPDX-License-Identifier: LGPL-2.1-or-later
"""Builds status pages from what the old monitor's pages showed, once it is known which checks the cluster will have.

A page is public at once. So it names each of its checks and selects no tag, and it gets no URL, which could put it at
the root of a host. Each service that it cannot show is reported, because the page stays green when that one is down."""

import collections
import re
import uuid

from .addition import Existing
from .exposure import without_secrets
from .fields import Entry
from .names import NAME_MAX_BYTES, cut
from .notices import Rank, Subject, listed, quoted
from .page_draft import PageDraft, Service
from .page_namesakes import Namesakes
from .recognition import PAGE_TAG
from .result import Result
from .source import Skip
from .validation import as_line, find_problems, find_quctl

# as in base/limits.h
PAGES_MAX = 256
SERVICES_MAX = 200
GROUPS_MAX = 64
TITLE_MAX_BYTES = 256

RESERVED_NAMES = ("beat", "metrics", "probe")  # as in config/validate-page.c
UNNAMED_GROUP = "Services"


def one_line(text: str, n_bytes: int = NAME_MAX_BYTES) -> str:
    """As a browser shows the text."""
    return cut(re.sub(r"[\s\0-\x1f\x7f-\x9f]+", " ", text).strip(), n_bytes).strip()


def name_of(draft: PageDraft) -> str:
    return f"{draft.name}-page" if draft.name in RESERVED_NAMES else draft.name


class Layout:
    """The groups and labels of one page."""

    def __init__(self, result: Result) -> None:
        self.result = result
        self.groups: list[Entry] = []
        self.labels: dict[str, str] = {}  # name of a check -> its public name
        self.losses: dict[str, list[str]] = collections.defaultdict(list)  # why -> services
        self.weakened: list[str] = []  # the services whose checks have lost a condition

    def free_group_name(self, wanted: str) -> str:
        name = base = one_line(wanted) or UNNAMED_GROUP
        for number in range(2, len(self.groups) + 2):
            if any(group["name"] == name for group in self.groups):
                name = f"{cut(base, NAME_MAX_BYTES - len(f' ({number})'))} ({number})"
        if name != " ".join(wanted.split()):
            self.result.note(f"on the status page, the group {Subject(wanted)} is named {Subject(name)}", Rank.MINOR)
        return name

    def place(self, service: Service, check: str) -> bool:
        """Returns whether the check is new on the page."""
        if check in self.labels:
            self.result.note(f"the status page shows {Subject(service.label)} only in its first place", Rank.MINOR)
            return False
        if len(self.labels) >= SERVICES_MAX or len(self.groups) >= GROUPS_MAX:
            raise Skip(f"a page has at most {SERVICES_MAX} services in {GROUPS_MAX} groups")
        self.labels[check] = one_line(service.label) or check
        if self.result.subjects[id(service.check)].has_lost_condition:
            self.weakened.append(str(Subject(service.label)))
        return True

    def add_group(self, name: str, services: list[Service], namesakes: Namesakes) -> None:
        checks = []
        for service in services:
            try:
                check = namesakes.check_of(service)
                if self.place(service, check):
                    checks.append(check)
            except Skip as why:
                self.losses[str(why)].append(str(Subject(service.label)))
        if checks:
            self.groups.append({"name": self.free_group_name(name), "checks": checks})


def loss_text(labels: list[str]) -> str:
    return f"loses {listed(labels)}, and stays green during {'their outages' if labels[1:] else 'its outage'}"


def page_of(result: Result, draft: PageDraft, layout: Layout) -> Entry:
    if not layout.groups:
        causes = [f"it loses {listed(labels)}: {why}" for why, labels in layout.losses.items()]
        raise Skip("; ".join(["the status page would show no service", *causes]))
    for why, labels in layout.losses.items():
        result.note(f"the status page {loss_text(labels)}: {why}", Rank.LOST)
    if layout.weakened:
        result.note(f"the status page shows {listed(layout.weakened)} as operational if only a lost condition, query "
                    "or login fails", Rank.LOST)
    if name_of(draft) != draft.name:
        result.note(f'the status page is named "{name_of(draft)}", because quptime-http uses its path', Rank.MINOR)

    page = {"name": name_of(draft), "title": one_line(draft.title, TITLE_MAX_BYTES), "description": draft.description,
            "noindex": draft.was_unlisted, "time_zone": draft.time_zone, "groups": layout.groups,
            "labels": [{"check": check, "label": label} for check, label in layout.labels.items() if label != check]}
    return {key: value for key, value in page.items() if value}


def validate(result: Result, page: Entry) -> None:
    """A page is useful without its description and its time zone."""
    quctl = find_quctl()
    while quctl and "field" in (problem := find_problems(quctl, [as_line("pages", page)])[0]):
        field = problem["field"].removeprefix("pages[0].")
        if field not in ("description", "time_zone") or not page.pop(field, None):
            raise Skip(f"{field}: {problem['text']}")
        result.note(f"the {field} of the status page was removed: {problem['text']}")


def obstacle(result: Result, draft: PageDraft, existing: Existing | None) -> str:
    taken = {page["name"] for page in result.pages} | (existing.names("pages") if existing else set())
    if name_of(draft) in taken:
        return "a status page of this name exists already"
    return draft.why_private


def mark_checks(result: Result, drafts: list[PageDraft]) -> None:
    """A later import of the pages then finds these checks, even if users have enabled and corrected them."""
    shown = {id(service.check) for draft in drafts for _, services in draft.groups for service in services
             if not service.why_lost}
    for check in result.lists["checks"]:
        if id(check) in shown:
            check["tags"] = [*check.get("tags", []), PAGE_TAG]


def offer(result: Result, existing: Existing | None) -> None:
    offered = [draft for draft in result.page_drafts if not obstacle(result, draft, existing)]
    result.offered_pages = list(map(name_of, offered))
    if existing:
        mark_checks(result, offered)
    if result.page_drafts:
        result.note_keys(["each status page"], Rank.SERVER)


def offer_text(names: list[str]) -> str:
    """For the shell. The page for Cockpit has a box instead."""
    return (f"To import the status page{'s' if names[1:] else ''} {listed([str(Subject(name)) for name in names])} "
            "too, add --with-pages. An imported page is public at once.")


def guess_text(label: str, check: Entry) -> str:
    target = without_secrets(check.get("target", ""), {})
    return (f"For {quoted(label)}, it shows the existing check {quoted(check['name'])}{target and f' ({target})'}, "
            "which was imported earlier but differs from the monitor.")


def published_text(result: Result, page: Entry, layout: Layout, namesakes: Namesakes) -> str:
    name, shown = page["name"], layout.labels.keys()
    n_existing = len(shown - {check["name"] for check in result.lists["checks"]})
    sentences = [f'The status page "{name}" is public at once, at /{name}/.',
                 f"It shows {len(shown)} service{'s' if len(shown) > 1 else ''}."]
    if page.get("noindex"):
        sentences.append('Its setting "noindex" keeps it hidden from search engines.')
    if lost := [label for labels in layout.losses.values() for label in labels]:
        sentences.append(f"It {loss_text(lost)}.")
    sentences += [guess_text(label, namesakes.guessed[check]) for check, label in layout.labels.items()
                  if check in namesakes.guessed]
    if n_existing > 0:
        sentences.append(f"Checks that exist already, {n_existing} in all, bring their history.")
    if n_existing < len(shown):
        sentences.append('New checks show as "Paused" until you enable them.')
    return " ".join(sentences)


def add(result: Result, existing: Existing | None) -> None:
    namesakes = Namesakes(result)
    room = PAGES_MAX - (len(existing.entries("pages")) if existing else 0)
    for draft in result.page_drafts:
        with result.converting(draft.name):
            if why := obstacle(result, draft, existing):
                raise Skip(why)
            if len(result.pages) >= room:
                raise Skip(f"a cluster has at most {PAGES_MAX} status pages")
            layout = Layout(result)
            for name, services in draft.groups:
                layout.add_group(name, services, namesakes)
            page = page_of(result, draft, layout)
            validate(result, page)
            for text in draft.differences:
                result.note(text)
            result.pages.append({**page, "id": str(uuid.uuid4())} if existing else page)
            result.published.append(published_text(result, page, layout, namesakes))
    if result.pages and not existing:
        result.note('the status pages are public once you apply the file, and "quctl config apply --replace" removes '
                    "the pages that the cluster has", Rank.LOST)
