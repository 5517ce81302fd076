# SPDX-License-Identifier: LGPL-2.1-or-later
"""Translates the regular expressions of Go.

Go matches characters, its anchors mean the whole text, and only LF ends a line. In quptime, the anchors mean each
line, and CR also ends one. The translation also works on bytes, which a node matches if the expression names a
byte outside ASCII.
"""

import re

from .notices import Notices

CODE = r"\\x(?:\{[0-9A-Fa-f]{1,5}\}|[0-9A-Fa-f]{2})"
MEMBER = rf"{CODE}|\[:\^?\w+:\]|\\.|[^\]\\]"
COUNT = r"\{\d+(?:,\d*)?\}"
TOKEN = re.compile(rf"\[\^?\]?(?:{MEMBER})*+\]|{CODE}|\\.|\(\?[-imsU]*[:)]|{COUNT}|.", re.S)
REST_OF_CHARACTER = r"[\x80-\xbf]*+"
RANGE_MAX = 64  # characters outside ASCII, which become alternatives


def decoded(token: str) -> str:
    code = int(token[2:].strip("{}"), 16) if re.fullmatch(CODE, token) else 0
    return chr(code) if code > 127 else token


def either(parts: list[str]) -> str:
    return f"(?:{'|'.join(dict.fromkeys(parts))})"


def cases(character: str, flags: set[str]) -> list[str]:
    others = [character.lower(), character.upper()] if "i" in flags else []
    return [character, *(other for other in others if len(other) == 1 and other != character)]


def wide_class(token: str, flags: set[str]) -> str | None:
    """For a class with members outside ASCII. None: it has no translation."""
    narrow, wide = "", []
    for found in re.finditer(rf"({MEMBER})(?:-({MEMBER}))?", token[1:-1], re.S):
        first, last = decoded(found[1]), decoded(found[2] or found[1])
        if last.isascii():
            narrow += r"\-" if found[0] == "-" else found[0]
        elif first.isascii() or ord(last) - ord(first) > RANGE_MAX:
            return None
        else:
            wide += [case for code in range(ord(first), ord(last) + 1) for case in cases(chr(code), flags)]
    return None if narrow.startswith("^") else either(([f"[{narrow}]"] if narrow else []) + wide)


def translate(token: str, following: str, flags: set[str]) -> str | None:
    is_repeated = bool(re.fullmatch(rf"[?*+]|{COUNT}", following))
    if token == "^" and "m" in flags:  # Go also has a line after the last LF
        return "^" if following.isalnum() else r"(?:^|(?<=\n)\z)"
    if token in "^$" and "m" not in flags:
        return r"\A" if token == "^" else r"\z"
    if re.match(r"(?:\\[^pP]|[^\\])*\\[pP]", token):
        return None
    if token[0] == "[" and not all(decoded(member).isascii() for member in re.findall(MEMBER, token, re.S)):
        return wide_class(token, flags)
    if re.fullmatch(r"\.|\\[DSW]|\[\^.*|\[.*\\[DSW].*", token, re.S) and following not in ("*", "+"):
        return either([token + REST_OF_CHARACTER]) if is_repeated else token + REST_OF_CHARACTER
    if not (character := decoded(token)).isascii():
        choices = cases(character[-1], flags)
        return either(choices) if is_repeated or choices[1:] else character[-1]
    return {r"\v": r"\x0b", "{": r"\{"}.get(token, token)


def from_go(notices: Notices, regex: str) -> str:
    regex = re.sub(r"\\Q(.*?)(?:\\E|\Z)|\\.", lambda found: found[0] if found[1] is None else re.escape(found[1]),
                   regex, flags=re.S)
    tokens = TOKEN.findall(regex)
    groups: list[set[str]] = [set()]  # the flags of each open group
    text, sees_lines, has_wide_class = "", False, False
    for token, following in zip(tokens, [*tokens[1:], ""]):
        if switches := re.fullmatch(r"\((?:\?(\w*)-?(\w*)([:)]))?", token):
            flags = (groups[-1] | set(switches[1] or "")) - set(switches[2] or "")
            groups[len(groups) - (switches[3] == ")"):] = [flags]
        elif token == ")" and groups[1:]:
            groups.pop()
        part = translate(token, following, groups[-1])
        has_wide_class |= part is None
        text += part or token
        sees_lines |= token == "." or (token in "^$" and "m" in groups[-1])
    if has_wide_class and any(not decoded(escape).isascii() for escape in re.findall(rf"{CODE}|\\.", text)):
        notices.note("a class of a regular expression now matches single bytes, and so only ASCII characters")
    text = re.sub(r"\\?([\0-\x1f\x7f])|\\.", lambda found: f"\\x{ord(found[1]):02x}" if found[1] else found[0], text)
    return "(*LF)" + text if sees_lines else text or r"\A"
