#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Texts for users contain no word that docs/development/writing.md rules out.

    words.py ROOT [PREFIX…]     with prefixes, only the files whose paths start with one of them

Texts for users are the files of TEXTS. Of code, they are only the string literals that contain a space, and outside C
also a label of one word, such as "Told". Names such as register.db or QUPTIME_NOTIFICATION are not words. Exceptions
are listed in tests/lint/words-exceptions.txt.
"""

import fnmatch
import os
import re
import sys

import literals
from rooms import report, walk

EXCEPTIONS = "tests/lint/words-exceptions.txt"
# Each pattern must match a file, so that a part cannot move out of sight.
TEXTS = [
    r"README\.md|docs/[^/]+\.md",
    r"(man|dbus|units|polkit|src/clients/applet/data)/.+(?<!\.py)",
    r"src/.+\.[ch]",
    r"src/cockpit/(.+\.(js|py|html|css)|manifest\.json)",
    r"src/import/(.+\.py|quptime-import)",
    r"src/beat/(.+\.sh|finders/.+)",  # quptime-beat is joined from them
    r"packaging/container/quptime-cockpit",
]
NOT_TEXTS = r".*(meson\.build|\.svg|\.png)"

PRONOUNS = "whoever|whom|somebody|someone|nobody|anybody|everybody"
GIVE = "(gives?|gave|given|giving)"
TAKE = "(takes?|took|taken|taking)"
OBJECT = r"( it| them| itself| (a|the|this) \w+)?"

# a pattern, and what to write instead
WORDS = {
    PRONOUNS: "the node, user or client that is meant",
    "for want of|save (for|that|where|when)": '"if", "without" or "except"',
    "stands?(?! for)|stood": '"is", "remains" or "is listed"',
    "(go|goes|went|gone|going) on": '"continue" or "resume"',
    "(comes?|came) (about|of it)": '"happen"',
    f"puts?{OBJECT} right|mends?|mended": '"fix"',
    "tells?|telling|told": '"notify", "report" or "show"',
    "(speaks?|spoke) for": '"report"',
    "hears?|heard|hearing": '"is notified", "applies to" or "reach"',
    "owes?|owed|owing": '"pending"',
    "(?<!warning, )notices?": '"notification" or "detect"',  # except in the list of log levels
    "for good": '"permanently"',
    f"{GIVE}{OBJECT} up": '"expire", "stop" or "reset"',
    "relays?": '"mail server" or "webhook"',
    "registers?|(replicated|committed|agreed) value": '"cluster state"',
    "documents?": '"cluster configuration"',
    f"{TAKE}{OBJECT} (in|out)": '"add" or "remove"',
    "aside": '"moved to"',
    "anew|afresh": '"again"',
    "strangers?": '"unauthenticated client"',
    "turn(s|ed)? away": '"reject"',
    "flip(s|ped|ping)?": '"change state"',
    "what it was": '"previous state"',
    "words|word too many": '"arguments" or "text"',
    "leaders?|leadership|the lead": '"master"',
    "ladders?": '"escalation"',
    "(first|later) levels?": '"the alerts with the shortest delay" or "with a longer delay"',
    "(on|off) duty": '"within its hours" or "outside its hours"',
    "keeps? incidents": '"opens and resolves incidents"',
    "all-clear": '"RECOVERED" or "recovery message"',
    "the hands|court|desk|news|errands?|trials?": "what the thing does",
}
PATTERNS = {
    re.compile(r"(?<![\w./@$=-])(%s)(?![\w/=]|[.-]\w)" % pattern.replace(", ", r",\s").replace(" ", r"\s+"), re.I): advice
    for pattern, advice in WORDS.items()
}

STRING = r'"(?:[^"\\\n]|\\.)*"'
C_TOKEN = re.compile(rf"/\*.*?\*/|//[^\n]*|'(?:[^'\\]|\\.)+'|(?P<strings>{STRING}(?:[\s\\]*{STRING})*)", re.S)
SQL = re.compile(r"(SELECT|INSERT|UPDATE|DELETE|CREATE|PRAGMA) ")
HTML_TEXT = re.compile(r'<!--.*?-->|(?<=>)(?P<text>[^<]+)'
                       r'|(?:aria-label|title|alt|placeholder)="(?P<label>[^"]*)"', re.S)


def sentences_of_c(source):
    """Yields (line, text). Adjacent literals are joined, as the compiler joins them."""
    for token in C_TOKEN.finditer(source):
        text = "".join(part[1:-1] for part in re.findall(STRING, token["strings"] or ""))
        if " " in text and not SQL.match(text):
            yield source.count("\n", 0, token.start()) + 1, re.sub(r"\\[nt]|%[-.*\d]*s", " ", text)


def is_for_users(literal):
    """One word in lower case is a name, such as the tone "notice". A pronoun is not, as in `names || "nobody"`."""
    if SQL.match(literal.text) or literal.before.endswith(" class :"):
        return False
    return " " in literal.text or bool(re.fullmatch(rf"[A-Z][a-z]+\W*|{PRONOUNS}", literal.text))


def sentences_of(found):
    return [(literal.line, re.sub(rf"\\[nt]|%s|{literals.HOLE}", " ", literal.text))
            for literal in found if is_for_users(literal)]


def sentences_of_html(source):
    for found in HTML_TEXT.finditer(source):
        yield literals.line_at(source, found.start()), found["text"] or found["label"] or ""


def without_roff(source):
    """Removes comments, macro names and escapes. Line numbers do not change."""
    return re.sub(r'(?m)^\.\\".*|^\.[A-Za-z]+|\\f[BIRP]|\\\(..|\\[&%:]', "", source).replace("\\-", "-")


def texts_of(root, path):
    with open(os.path.join(root, path), encoding="utf-8") as f:
        source = f.read()
    if path.endswith((".c", ".h", ".css")):
        return sentences_of_c(source)
    if path.endswith(".html"):
        return sentences_of_html(source)
    if path.endswith((".js", ".json")):
        return sentences_of(literals.of_javascript(source))
    if path.endswith(".py") or source.startswith("#!/usr/bin/python3"):
        return sentences_of(literals.of_python(source))
    if path.startswith("src/beat/"):
        return sentences_of(literals.of_shell(source))
    return [(1, without_roff(source) if path.startswith("man/") else source)]


def read_exceptions(root):
    """Returns {line: (files, pattern)}, and complaints about malformed lines."""
    exceptions, complaints = {}, []
    with open(os.path.join(root, EXCEPTIONS), encoding="utf-8") as f:
        for number, line in enumerate(f, 1):
            if not line.strip() or line.startswith("#"):
                continue
            cells = [cell.strip() for cell in line.split("|")]
            if len(cells) == 3 and all(cells):
                exceptions[number] = cells[0], re.compile(r"\s+".join(map(re.escape, cells[1].split())))
            else:
                complaints.append(f"{EXCEPTIONS}:{number}: expected FILES | PHRASE | REASON")
    return exceptions, complaints


def exceptions_for(path, word, exceptions):
    """The lines of the exceptions whose phrase surrounds this match."""
    return {
        number
        for number, (files, phrase) in exceptions.items()
        if fnmatch.fnmatch(path, files)
        and any(found.start() <= word.start() and word.end() <= found.end() for found in phrase.finditer(word.string))
    }


def words_in(root, path):
    """(line, match, advice) for each word of the list in a file, by line."""
    found = [
        (line + text.count("\n", 0, word.start()), word, advice)
        for line, text in texts_of(root, path)
        for pattern, advice in PATTERNS.items()
        for word in pattern.finditer(text)
    ]
    return sorted(found, key=lambda one: one[0])


def main():
    root, prefixes = sys.argv[1], tuple(sys.argv[2:])
    exceptions, complaints = read_exceptions(root)
    files = [path for path in walk(root, []) if not re.fullmatch(NOT_TEXTS, path)]
    paths = []
    for pattern in TEXTS:
        matching = [path for path in files if re.fullmatch(pattern, path)]
        complaints += [] if matching else [f"{pattern}: found no file to read"]
        paths += [path for path in matching if path.startswith(prefixes or "")]
    unused = set() if prefixes else set(exceptions)
    for path in paths:
        for line, word, advice in words_in(root, path):
            matching = exceptions_for(path, word, exceptions)
            unused -= matching
            if not matching:
                complaints.append(f'{path}:{line}: "{" ".join(word[0].split())}": write {advice}')
    complaints += [f"{EXCEPTIONS}:{number}: unused exception" for number in sorted(unused)]
    return report(complaints, f"words in {len(paths)} files", len(paths))


if __name__ == "__main__":
    sys.exit(main())
