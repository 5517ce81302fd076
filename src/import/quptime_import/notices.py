# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the import changed or left out. Equal texts share a line, and the most harmful lines come first."""

import contextlib
import dataclasses
import enum
import json
from collections.abc import Iterable, Iterator
from typing import Any

from .source import Skip

MALFORMED = (AttributeError, KeyError, IndexError, TypeError, ValueError, OverflowError)


class Rank(enum.IntEnum):
    SKIPPED = enum.auto()
    EXPOSED = enum.auto()  # a secret may be in a public setting
    LOST = enum.auto()  # something will not be watched or notified
    CHANGED = enum.auto()  # a verdict or a notification can differ
    GENERAL = enum.auto()  # likewise, but for all checks, or only with an unusual target
    MINOR = enum.auto()  # names and looks
    SERVER = enum.auto()  # settings of the old monitor itself


@dataclasses.dataclass(eq=False)
class Subject:
    """A check, alert or window. It gets its final name only after most of its notices."""

    name: str | None  # None: the whole file
    is_added: bool = False
    is_skipped: bool = False
    has_lost_condition: bool = False  # the check can be up while the monitor is down

    def __str__(self) -> str:
        return "the file" if self.name is None else json.dumps(self.name, ensure_ascii=False)


def listed(words: list[str]) -> str:
    return " and ".join(filter(None, (", ".join(words[:-1]), words[-1])))


def quoted(name: str) -> str:
    return "".join(filter(str.isprintable, str(Subject(name))))


class Notices:
    def __init__(self) -> None:
        self.subject = self.whole_file = Subject(None)
        # The text is a sentence, or a key that is not carried over.
        self.notes: dict[tuple[Rank, str, bool], dict[Subject, None]] = {}

    def note(self, text: str, rank: Rank = Rank.CHANGED) -> None:
        self.notes.setdefault((rank, text, False), {})[self.subject] = None

    def note_for_all(self, text: str, rank: Rank = Rank.GENERAL) -> None:
        self.notes.setdefault((rank, text, False), {})[self.whole_file] = None

    def note_keys(self, keys: Iterable[str], rank: Rank = Rank.CHANGED) -> None:
        subject = self.whole_file if rank == Rank.SERVER else self.subject
        for key in keys:
            self.notes.setdefault((rank, key, True), {})[subject] = None

    def note_lost_condition(self, text: str) -> None:
        self.note(text, Rank.LOST)
        self.subject.has_lost_condition = True

    def note_skipped(self, why: object) -> None:
        self.note(str(why), Rank.SKIPPED)

    @contextlib.contextmanager
    def about(self, subject: Subject) -> Iterator[None]:
        """Notices within the block are about this object, and an error skips only the block."""
        outer, self.subject = self.subject, subject
        try:
            yield
        except (Skip, *MALFORMED) as why:
            self.note_skipped(why if isinstance(why, Skip) else "a setting is missing or malformed")
            subject.is_skipped |= not subject.is_added
        finally:
            self.subject = outer

    def converting(self, name: Any) -> contextlib.AbstractContextManager[None]:
        return self.about(Subject(str(name) if isinstance(name, str | int) else ""))

    def ranked_lines(self, skip_mark: str = "SKIPPED: ") -> list[tuple[Rank, str]]:
        lines = []
        keys: dict[tuple[Rank, str], list[str]] = {}
        for (rank, text, is_key), subjects in self.notes.items():
            names = ", ".join(dict.fromkeys(str(subject) for subject in subjects
                                            if rank == Rank.SKIPPED or not subject.is_skipped))
            if names and is_key:
                keys.setdefault((rank, names), []).append(text)
            elif names:
                lines.append((rank, f"{names}: {skip_mark if rank == Rank.SKIPPED else ''}{text}"))
        lines += [(rank, f"{names}: {listed(texts)} {'are' if texts[1:] else 'is'} not carried over")
                  for (rank, names), texts in keys.items()]
        return [(rank, "".join(filter(str.isprintable, line)))
                for rank, line in sorted(lines, key=lambda line: line[0])]
