# SPDX-License-Identifier: LGPL-2.1-or-later
"""The name of a check that has only a target. "quctl check add URL" has the same rules: api/suggestion.c.

"config apply" finds a check by its name. So a name must never depend on the position of an entry."""

import collections
import hashlib
import re

NAME_MAX_BYTES = 128  # as in base/limits.h
HASH_DIGITS = 8
TOKEN_MIN_LENGTH = 8
# The second form is a password with a slash.
SCHEME_AND_LOGIN = re.compile(r"^(\w+://)?([^/]*@|[^/:\[]*:(?!\d*([/?#]|$)).*@)?")
# Hexadecimal digits, long runs that are no words, or letters with a long number that is no year. German
# compounds with "sch" have many consonants in a row.
RANDOM = re.compile(r"(?i:[0-9a-f]{12})|[a-z]{28}|[A-Z0-9]{16}|(?=[a-z0-9]{16})[a-z]*[0-9]+[a-z]|"
                    r"(?=[a-z]{14})(?![a-z]*sch)[a-z]*[b-df-hj-np-tv-xz]{6}|[A-Za-z]{2}(?!19|20)[0-9]{4}")
PIECE = re.compile(r"[0-9]+(?:x[0-9]+)?|[A-Z]?[a-z]+|[A-Z]+(?![a-z])")


def oddness(text: str) -> int:
    """Each number or scrap of letters counts for a token, and each long word against it."""
    pieces = PIECE.findall(text)
    words = [piece for piece in pieces if len(piece) >= 3 and re.search("[aeiouyAEIOUY]", piece)]
    return len(pieces) - len(words) - sum(len(word) >= 5 for word in words)


def is_token(segment: str) -> bool:
    text = re.sub("%[0-9A-Fa-f]{2}", "-", segment)
    if len(text.encode(errors="replace")) < TOKEN_MIN_LENGTH:
        return False
    return any(RANDOM.search(run) or oddness(run) >= (3 if len(run) >= TOKEN_MIN_LENGTH else 4)
               for run in re.findall("[0-9A-Za-z]+", text))


def without_login(target: str) -> str:
    return SCHEME_AND_LOGIN.sub(r"\1", target, count=1)


def host_and_path(target: str) -> str:
    return re.sub(r"/?([?#].*)?$", "", SCHEME_AND_LOGIN.sub("", target, count=1))


def cut(name: str, n_bytes: int) -> str:
    return name.encode(errors="replace")[:n_bytes].decode(errors="ignore")


def with_hash(name: str, target: str) -> str:
    """A new password must not rename the check, so the hash omits the login."""
    digest = hashlib.sha256(without_login(target).encode(errors="replace")).hexdigest()
    return f"{cut(name, NAME_MAX_BYTES - 1 - HASH_DIGITS)}~{digest[:HASH_DIGITS]}"


def of_target(target: str) -> str:
    """Without the parts that may be secrets."""
    host, *segments = host_and_path(target).split("/")
    for index, segment in enumerate(segments):
        if is_token(segment):
            return with_hash("/".join([host, *segments[:index]]), target)
    return "/".join([host, *segments])


def plainest(targets: set[str]) -> str | None:
    """The target that a name without a query and a scheme suggests, or None if that is not clear."""
    if len(targets) == 1 or "" in targets:
        return min(targets)
    plain = [target for target in targets if not re.search(r"[?#\s]", target)]
    if len(plain) > 1:
        plain = [target for target in plain if target.startswith("https://")]
    return plain[0] if len(plain) == 1 else None


def told_apart(entries: list[tuple[str, str]]) -> list[str]:
    """entries: a name, and the target that it was derived from. After a blank, the target may have more that tells
    checks apart. It is empty if a user has chosen the name.

    If several targets give the same name, all but the plainest get their hash."""
    namesakes = collections.defaultdict(set)
    for name, target in entries:
        namesakes[cut(name, NAME_MAX_BYTES)].add(without_login(target))
    keepers = {name: plainest(targets) for name, targets in namesakes.items()}
    return [name if not target or without_login(target) == keepers[cut(name, NAME_MAX_BYTES)]
            else with_hash(name, target) for name, target in entries]
