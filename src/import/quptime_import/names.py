# SPDX-License-Identifier: LGPL-2.1-or-later
"""The name of a check that has only a target. "quctl check add URL" has the same rules: api/suggestion.c.

"config apply" finds a check by its name. So an entry that is appended must never take the name of another."""

import hashlib
import re

from .token_guess import looks_like_token

NAME_MAX_BYTES = 128  # as in base/limits.h
HASH_DIGITS = 8
# The second form is a password with a slash.
SCHEME_AND_LOGIN = re.compile(r"^(\w+://)?([^/]*@|[^/:\[]*:(?!\d*([/?#]|$)).*@)?")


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
        if looks_like_token(segment):
            return with_hash("/".join([host, *segments[:index]]), target)
    return "/".join([host, *segments])


def told_apart(entries: list[tuple[str, str]]) -> list[str]:
    """entries: a name, and the target that it was derived from. After a blank, the target may have more that tells
    checks apart. It is empty if a user has chosen the name.

    If several targets give the same name, all but the first get their hash."""
    keepers: dict[str, str] = {}
    for name, target in entries:
        keepers.setdefault(cut(name, NAME_MAX_BYTES), without_login(target))
    return [name if not target or without_login(target) == keepers[cut(name, NAME_MAX_BYTES)]
            else with_hash(name, target) for name, target in entries]
