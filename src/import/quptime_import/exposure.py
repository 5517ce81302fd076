# SPDX-License-Identifier: LGPL-2.1-or-later
"""Notices of possible secrets in settings that quptime cannot hide."""

import re
from collections.abc import Iterator

from .fields import Entry
from .kuma_checks import NTP_REQUEST
from .notices import Rank
from .result import SECRETS, Result

KEY_IN_QUERY = re.compile(r"[?&][^=&?]*(key|token|secret|pass|passwd|password|pwd|auth|sig|signature)=[^&]", re.I)
VALUE_MIN_LETTERS = 4  # a shorter value occurs by chance


def letters(text: str) -> str:
    """Without what the converters escape or rewrite, and without the login of a URL, which is hidden."""
    return re.sub(r"^\w+://([^/]*@)?|%20|\W", "", text)


def suspects(kind: str, entry: Entry, variables: dict[str, str]) -> Iterator[str]:
    if entry.get("send", NTP_REQUEST) != NTP_REQUEST:
        yield "the text in send"
    if KEY_IN_QUERY.search(entry.get("target", "")):
        yield "the key in the query of the URL"
    for field in entry if variables else ():
        if field not in SECRETS[kind] and field != "type":
            text = letters(str(entry[field]))
            yield from (f"the value of ${name} in {field}" for name, value in variables.items() if value in text)


def review(result: Result) -> None:
    variables = {name: letters(value) for name, value in result.variables.items()
                 if len(letters(value)) >= VALUE_MIN_LETTERS}
    for kind in SECRETS:
        for entry in result.lists[kind]:
            with result.about_entry(entry):
                for suspect in suspects(kind, entry, variables):
                    is_sent = suspect.endswith(("the URL", "in target"))
                    result.note(f"all local users can read {suspect}, even with --secrets"
                                f"{', and each DOWN shows it' * is_sent}; if it is a secret, remove it from the result",
                                Rank.EXPOSED)
