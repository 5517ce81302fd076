# SPDX-License-Identifier: LGPL-2.1-or-later
"""One line of a list that a person has typed: a target, perhaps with a name and a comment.

    https://shop.example.com            Shop https://shop.example.com/cart      shop=https://shop.example.com/?a=1
    https://shop.example.com/ Shop      https://shop.example.com/cart # new

A URL may itself contain a blank, as in "https://example.com/my file.pdf". So text after a URL is its name only if
the URL is clearly complete: it ends with its host, or with a slash."""

import dataclasses
import re

from . import hosts

URL = re.compile(r"[a-z][a-z0-9]*://\S.*", re.I)
HOST = re.compile(r"(([\w-]+\.)+[^\W\d][\w-]+\.?|\d+(\.\d+){3}|localhost|\[[\da-f:]+\])(:\d+)?(/\S*)?", re.I)
SCHEME = re.compile(r"(?<![a-z0-9])[a-z][a-z0-9]*://(?=\S)", re.I)
COMPLETE = re.compile(r"(\w+://)?[^/?#]+|.*/")
# A host with one of these is hardly the end of a sentence, unlike the one in "Sites of example.com".
SERVER = re.compile(r"www\..*|.*[:/].*|[\d.]+", re.I)
BULLET = re.compile(r"[-*+•–>]|\d+[.)]")
SEPARATOR = re.compile("[\t,;|]")
# A separator can be a part of a path or a query, but not of a host, and is hardly their last character.
WHOLE_URL = re.compile(r"\w+://[^/\s,;|]+(/(\S*[^\s,;|])?)?( [^,;|]*)?")
COMMENT = re.compile(r"[^\S\t]#|\t#(?!\d)")
COMMENT_AFTER_CELLS = re.compile(r"\s#\s\D")
QUOTES = {'"': '"', "'": "'", "<": ">", "(": ")", "“": "”"}


@dataclasses.dataclass
class Line:
    name: str
    target: str
    unread: str = ""  # a second name, or a second URL
    may_be_title: bool = False  # as in "See https://example.com/ for details"


def likeness(cell: str) -> int:
    """How much the cell looks like a target."""
    return 2 if URL.fullmatch(cell) else 1 if HOST.fullmatch(cell) or (":" in cell and hosts.ip_address(cell)) else 0


def is_host(word: str) -> bool:
    """Also if it has a path, and another URL in its query."""
    return likeness(word) == 1


def without_comment(text: str) -> str:
    """text: begins with the target, because a name before it may be "Shop #2"."""
    return re.split(r"\s#", text, maxsplit=1)[0].rstrip()


def unquoted(text: str) -> str:
    return text[1:-1] if text[1:] and QUOTES.get(text[0]) == text[-1] else text


def split_at_url(text: str) -> tuple[str, str] | None:
    """What precedes the first URL, and the rest."""
    found = SCHEME.search(text)
    if not found or is_host(text.split()[0]) and found.start() < len(text.split()[0]):
        return None
    before, rest = text[:found.start()], text[found.start():]
    if closing := QUOTES.get(before[-1:]):
        rest = re.sub(rf"^(\S+){re.escape(closing)}(?!\S)", r"\1", rest)
        link = re.fullmatch(r"(?:[-*] )?\[(.*)\]\(", before)  # of Markdown
        return link[1] if link else before[:-1], rest
    return (before, rest) if not before or before[-1].isspace() or before[-1] in "=:" else None


def split_at_host(text: str) -> tuple[str, str] | None:
    """Likewise, for a target without a scheme."""
    words = without_comment(text).split()
    if words and is_host(words[0]):
        return "", text
    name, _, rest = without_comment(text).partition("=")
    if rest.strip() and is_host(rest.split()[0]):
        return f"{name}=", rest.strip()
    if words and is_host(words[-1]) and SERVER.fullmatch(words[-1]):
        return " ".join(words[:-1]), words[-1]
    return None


def name_before(text: str) -> str:
    name = re.sub("[:=]$", "", text.strip()).strip()
    return "" if BULLET.fullmatch(name) else name


def parse(text: str) -> Line | None:
    """None: the text has no target."""
    parts = split_at_url(text) or split_at_host(text)
    if not parts:
        return None
    name, rest = name_before(parts[0]), without_comment(parts[1])
    target, after = (*rest.split(maxsplit=1), "")[:2]
    is_host_in_words = is_host(target) and bool(after or name) and not parts[0].endswith("=")

    if is_host(target) and after.isdecimal():  # a port, rather than a name
        return None
    if any(likeness(word) >= likeness(target) > 0 for word in after.split()):
        return Line(name, target, unread=after, may_be_title=is_host_in_words)
    if not after:
        return Line(name, target, may_be_title=is_host_in_words)
    if not COMPLETE.fullmatch(target):
        return Line(name, rest, may_be_title=is_host_in_words or (bool(name) and " " in after))
    if name:
        return Line(name, target, unread=after, may_be_title=True)
    return Line(unquoted(re.sub(r"^[-–—:=]+\s+", "", after)), target.removesuffix(":"), may_be_title=is_host_in_words)


def without_end_comment(text: str) -> str:
    """Before the line is cut into cells, because a comment may contain a separator.

    A further cell may be a name with a number sign, as in "https://example.com,Shop #2". So a comment after a
    separator needs a blank after its sign too."""
    url = SCHEME.search(text)
    if not url or text.lstrip().startswith("#"):
        return text
    sign = COMMENT.search(text, url.end())
    if sign and SEPARATOR.search(text[url.end():sign.start()].rstrip()):
        sign = COMMENT_AFTER_CELLS.search(text, url.end())
    before = text[:sign.start()].rstrip() if sign else text
    is_in_quotes = before.count('"') % 2 == 1
    return text if is_in_quotes else before


def is_one_cell(text: str) -> bool:
    """Whether the line has a name beside its URL, so that a comma is a part of either: "Smith, Inc. https://…"."""
    line = None if '"' in text or "\t" in text else parse(text)
    if not line or not line.name or not WHOLE_URL.fullmatch(line.target):
        return False
    pieces = [piece.strip() for piece in SEPARATOR.split(line.name)]
    is_row = not all(pieces) or (len(pieces) > 1 and any(map(likeness, pieces))) or \
        SEPARATOR.search(line.unread) or re.search(r"[,;|]\w+://", line.target)
    return not is_row
