# SPDX-License-Identifier: LGPL-2.1-or-later
"""One line of a list that a person has typed: a target, perhaps with a name and a comment.

    https://shop.example.com            Shop https://shop.example.com/cart      shop=https://shop.example.com/?a=1
    https://shop.example.com/ Shop      https://shop.example.com/cart # new

A URL may itself contain a blank, as in "https://example.com/my file.pdf". So text after a URL is its name only if
the URL is clearly complete: it ends with its host, or with a slash."""

import dataclasses
import re

from . import hosts
from .names import without_login

URL = re.compile(r"[a-z][a-z0-9]*://\S.*", re.I)
HOST = re.compile(r"(([\w-]+\.)+[^\W\d][\w-]+\.?|\d+(\.\d+){3}|localhost|\[[\da-f:]+\])(:\d+)?(/\S*)?", re.I)
# A password may contain what otherwise ends a URL: a blank, a number sign or a separator. Cut there, its rest would
# become a name. Digits after the colon are a port, as in "https://example.com:8443 ann@example.com".
LOGIN = r"(?:[^\s/:@\[,;|]+:(?!\d*[\s/?#,;|\"])[^/@\t]*@)?"
SCHEME = re.compile(rf"(?<![a-z0-9])[a-z][a-z0-9]*://(?=\S){LOGIN}", re.I)
FIRST_WORD = re.compile(rf"((?:\w+://{LOGIN})?\S*)(.*)", re.S)
COMPLETE = re.compile(rf"(\w+://{LOGIN})?[^/?#]+|.*/")
# A host with one of these is hardly the end of a sentence, unlike the one in "Sites of example.com".
SERVER = re.compile(r"www\..*|.*[:/].*|[\d.]+", re.I)
ADDRESS = re.compile(r"[\d.]+|.*:\d+")  # no title has one
BULLET = re.compile(r"[-*+•–>]|\d+[.)]")
SEPARATOR = re.compile("[\t,;|]")
# A separator can be a part of a path or a query, but not of a host, and is hardly their last character.
WHOLE_URL = re.compile(rf"\w+://{LOGIN}[^/\s,;|]+(/(\S*[^\s,;|])?)?( [^,;|]*)?")
COMMENT = re.compile(r"[^\S\t]#|\t#(?!\d)")
COMMENT_AFTER_CELLS = re.compile(r"\s#\s\D")
QUOTES = {'"': '"', "'": "'", "<": ">", "(": ")", "“": "”", "`": "`"}
LABELED_SECRET = re.compile(r"\b(pass(word|wd)?|pwd?|token|secret)\s*[:=]", re.I)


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


def split_first_word(text: str) -> tuple[str, str]:
    found = FIRST_WORD.fullmatch(text)
    assert found
    return found[1], found[2]


def without_comment(text: str) -> str:
    """text: begins with the target, because a name before it may be "Shop #2"."""
    target, rest = split_first_word(text)
    return target + re.split(r"\s#", rest, maxsplit=1)[0].rstrip()


def unquoted(text: str) -> str:
    return text[1:-1] if text[1:] and QUOTES.get(text[0]) == text[-1] else text


def split_at_url(text: str) -> tuple[str, str] | None:
    """What precedes the first URL, and the rest."""
    found = SCHEME.search(text)
    if not found or is_host(without_login(text.split()[0])) and found.start() < len(text.split()[0]):
        return None
    before, rest = text[:found.start()], text[found.start():]
    if closing := QUOTES.get(before[-1:]):
        rest = re.sub(rf"^(\S+){re.escape(closing)}[,;.]?(?!\S)", r"\1", rest)
        link = re.fullmatch(rf"(?:(?:{BULLET.pattern})\s+)?\[(.*)\]\(", before)  # of Markdown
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
    if not words or not is_host(words[-1]):
        return None
    before = " ".join(words[:-1])
    is_set_off = before.endswith(":") or BULLET.fullmatch(before)
    return (before, words[-1]) if is_set_off or SERVER.fullmatch(words[-1]) else None


def name_before(text: str) -> str:
    name = re.sub("[:=]$", "", text.strip()).strip()
    return "" if BULLET.fullmatch(name) else name


def parse(text: str) -> Line | None:
    """None: the text has no target."""
    parts = split_at_url(text) or split_at_host(text)
    if not parts:
        return None
    name, rest = name_before(parts[0]), without_comment(parts[1])
    target, after = map(str.strip, split_first_word(rest))
    is_domain = is_host(target) and not ADDRESS.fullmatch(target)
    is_host_in_words = is_domain and bool(after or name) and not parts[0].endswith("=")

    if is_host(target) and after.isdecimal():  # a port, rather than a name
        return None
    if any(likeness(word) >= likeness(target) > 0 for word in after.split()):
        return Line(name, target, unread=after, may_be_title=is_host_in_words)
    if not after:
        return Line(name, target, may_be_title=is_host_in_words)
    if not COMPLETE.fullmatch(target):
        return Line(name, rest, may_be_title=is_host_in_words or (bool(name) and " " in after))
    if name or LABELED_SECRET.search(after):
        return Line(name, target, unread=after, may_be_title=bool(name))
    return Line(unquoted(re.sub(r"^[-–—:=]+\s+", "", after)), target.removesuffix(":"), may_be_title=is_host_in_words)


def comment_after_host(text: str) -> re.Match[str] | None:
    """The comment may have a URL, as in "example.com # see https://wiki.example.com"."""
    sign = COMMENT_AFTER_CELLS.search(text)
    before = text[:sign.start()].strip() if sign else ""
    return sign if not SCHEME.search(before) and split_at_host(before) else None


def comment_after_url(text: str) -> re.Match[str] | None:
    """A further cell may be a name with a number sign, as in "https://example.com,Shop #2". So a comment after a
    separator needs a blank after its sign too."""
    url = SCHEME.search(text)
    sign = COMMENT.search(text, url.end()) if url else None
    if url and sign and SEPARATOR.search(text[url.end():sign.start()].rstrip()):
        return COMMENT_AFTER_CELLS.search(text, url.end())
    return sign


def without_end_comment(text: str) -> str:
    """Before the line is cut into cells, because a comment may contain a separator."""
    if text.lstrip().startswith("#"):
        return text
    sign = comment_after_host(text) or comment_after_url(text)
    before = text[:sign.start()].rstrip() if sign else text
    is_in_quotes = before.count('"') % 2 == 1
    return text if is_in_quotes else before


def is_one_cell(text: str) -> bool:
    """Whether a comma is a part of a name beside the URL, as in "Smith, Inc. https://…", or of its login."""
    line = None if '"' in text or "\t" in text else parse(text)
    if not line or not WHOLE_URL.fullmatch(line.target):
        return False
    if not line.name:
        scheme_and_login = SCHEME.match(line.target)
        return bool(scheme_and_login and SEPARATOR.search(scheme_and_login[0]))
    pieces = [piece.strip() for piece in SEPARATOR.split(line.name)]
    is_row = not all(pieces) or (len(pieces) > 1 and any(map(likeness, pieces))) or \
        SEPARATOR.search(line.unread) or re.search(r"[,;|]\w+://", line.target)
    return not is_row
