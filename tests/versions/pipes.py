# SPDX-License-Identifier: LGPL-2.1-or-later
"""What quctl prints into a pipe keeps its columns, keys and order. Values may differ, and lines may be added."""

import re

from tour import tour

# The groups of the first pattern that matches a line are promised.
PROMISED = (
    r"hint ",
    r"(exit \d+)$",
    r"(?:ok|warn|fail)  +(daemon|cluster|history|checks|open note|alert \w+|window \w+)  ",
    r"(?:ok|warn|fail)  ",  # the other findings of doctor depend on the host
    r"([a-z_]+(?:,[a-z_]+)+)$",  # CSV
    r"(\w+),\S+$",
    r"(\w+ \w+ )(?:.*(id=)[0-9a-f-]{36})?.*(— cluster version) \d+$",
    r"(added note|  quctl join|last beat) ",
    r"  (?:.*; do )?(curl) ",
    r"(\w+(?: \w+)?)  ",  # a key and its value
    r"( *(?:- )?\w+:)(?: |$)",  # YAML
    r"(sha256:)[0-9a-f]{64}$",
)
# The columns that this release appends to the heading of a command. All others keep their place.
APPENDED = {"quctl report": r"(?m)(  +RESPONSE|,response_ms)$"}
# A terminal may shorten these in a table, but a pipe may not.
LONG_VALUES = {"ID": r"[0-9a-f-]{36}", "TIME": r"\d{4}-\d\d-\d\dT[\d:]{8}Z", "KEY": r"sha256:[0-9a-f]{64}"}


def transcript(programs):
    results, _ = tour(programs)
    return "".join(f"$ quctl {command}\n{done.stdout}" + ("" if command == "doctor" else f"exit {done.returncode}\n")
                   for command, done in results.items())


def outputs(text):
    return dict(part.split("\n", 1) for part in re.split(r"^\$ ", text, flags=re.M)[1:])


def row(line, columns):
    """The cells that name the row, and the columns that have a long value."""
    for title, start in columns.items():
        cell = line[start:].partition("  ")[0]
        if title in ("NAME", "CHECK", "NODE", "TYPE"):
            yield f"{title}={cell}"
        yield from (f"{title}=<{kind}>" for kind, pattern in LONG_VALUES.items() if re.fullmatch(pattern, cell))


def shape(text):
    columns = {}
    for line in text.splitlines():
        if re.fullmatch(r"(   )?([A-Z][A-Z_/ ]+)?", line):
            columns = {found[0]: found.start() for found in re.finditer(r"\S+( \S+)*", line)}
            yield " | ".join(columns)
        elif len(columns) > 1 and "  " in line:
            yield " ".join(row(line, columns))
        elif found := next(filter(None, (re.match(pattern, line) for pattern in PROMISED)), None):
            yield "".join(found.groups(""))


def differences(recorded, today):
    now = outputs(today)
    for command, text in outputs(recorded).items():
        appended = APPENDED.get(" ".join(command.split()[:2]))
        rest = shape(re.sub(appended, "", now[command]) if appended else now[command])
        for part in filter(None, shape(text)):
            if part not in rest:  # which consumes all parts up to this one
                yield f"{command}: {part!r} is missing or has moved:\n{now[command]}"
                break
