# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds the table of targets in a file that a spreadsheet or a person has saved."""

import csv
import dataclasses
import io
import pathlib
import re

from . import files, hosts
from .notices import Notices, Rank, listed
from .source import Unreadable

SEPARATORS = "\t;,|"
NO_SEPARATOR = "\x1f"
HEADER_ROWS_MAX = 100
HEADING_MAX = 100  # characters
URL = re.compile(r"[a-z][a-z0-9]*://\S.*", re.I)
NAME_AND_URL = re.compile(r"(.*?[^\s:]):?\s++(\w+://\S+)")
HOST = re.compile(r"(([\w-]+\.)+[^\W\d][\w-]+\.?|\d+(\.\d+){3}|localhost|\[[\da-f:]+\])(:\d+)?(/\S*)?", re.I)
# What a column means, by its heading in lower case, without spaces, signs and a part in parentheses.
HEADINGS = {
    "keyword_type": "keywordtype|alertwhen",
    "keyword": "keyword(value)?",
    "target": r".*(url|uri|link)s?|url.*|(ip|web)?add?ress(es?)?|ip|(host|domain)(name)?s?|(target|endpoint)s?|"
              "(web)?sites?|server",
    "name": "(?!user|.*username).*name|title|label|monitor|service",
    "type": "(monitor|check)?type",
    "port": "port",
    "interval": "(monitor|monitoring|check)?interval(in)?(s|secs?|seconds|mins?|minutes)?",
    "status": "status|state",
    "enabled": "enabled|active",
    "paused": "paused|disabled",
    "tags": "tags?|group",
    "id": "(monitor)?id|no|nr",
}

# Names and tags are public, so such a column is never read.
SECRET_HEADING = re.compile(r"pass(?!enger|port)|\bpwd?\b|secret|token|key(?!\W?(word|account))|credential|"
                            r"\bauth(?!ors?\b|ority)|login(?!\W?(page|portal))|bearer|cookie|\bpin\b|"
                            "kennwort|contraseña|senha|wachtwoord", re.I)
# Neither is the user of a login. The second kind of heading means a user only beside a secret.
USER_HEADING = re.compile(r"(user|\busr|\buid|benutzer|usu[aá]rio|utilisateur|utente|gebruiker)s?\W?"
                          r"(name|naam|id)?s?\W*(\(.*\))?$", re.I)
ACCOUNT_HEADING = re.compile(r"account|e?\W?mail", re.I)
Row = tuple[int, list[str]]  # the number of its last line, and its cells


@dataclasses.dataclass
class Table:
    rows: list[Row]
    columns: dict[str, int]  # a key of HEADINGS -> index
    headings: list[str]  # empty: the file has no header


def meaning(heading: str) -> str | None:
    text = re.sub(r"\(.*\)|\[.*\]|[\W_]", "", heading[:HEADING_MAX].lower())
    found = next((key for key, regex in HEADINGS.items() if re.fullmatch(regex, text)), None)
    return None if found == "name" and is_login(heading, []) else found


def is_secret(heading: str) -> bool:
    return bool(SECRET_HEADING.search(heading[:HEADING_MAX].replace("_", " ")))


def is_login(heading: str, headings: list[str]) -> bool:
    return is_secret(heading) or bool(USER_HEADING.search(heading[:HEADING_MAX].replace("_", " "))) or \
        (bool(ACCOUNT_HEADING.fullmatch(heading)) and any(map(is_secret, headings)))


def likeness(cell: str) -> int:
    """How much the cell looks like a target."""
    return 2 if URL.fullmatch(cell) else 1 if HOST.fullmatch(cell) or (":" in cell and hosts.ip_address(cell)) else 0


def cell_at(cells: list[str], index: int) -> str:
    return cells[index] if index < len(cells) else ""


def clean(cell: str) -> str:
    """Spreadsheets write ="text" to keep a text as it is."""
    text = re.sub("[\u200b\ufeff]", "", cell).replace("\xa0", " ").strip()
    return re.sub(r"""^(?:="(.*)"|'(.*)'|<(\S+://\S+)>)$""", r"\1\2\3", text)


def split_rows(text: str, separator: str, path: pathlib.Path) -> list[Row]:
    """Without empty rows, and without the rules of a table in Markdown."""
    reader = csv.reader(io.StringIO(text), delimiter=separator, skipinitialspace=True)
    try:
        rows = [(reader.line_num, [clean(cell) for cell in cells]) for cells in reader]
    except csv.Error as error:
        raise Unreadable(f"{path}:{reader.line_num}: not valid CSV: {error}.") from error
    return [(line, cells) for line, cells in rows if re.search(r"\w", "".join(cells))]


def without_comments(notices: Notices, rows: list[Row]) -> list[Row]:
    """A header may also begin with #, and so may a number."""
    comments = {line: cells for line, cells in rows if re.match(r"#(?!\d)", cells[0]) and header_score(cells) < 2}
    if with_url := [str(line) for line, cells in comments.items() if "://" in "".join(cells)]:
        notices.note_skipped(f"line {listed(with_url)} has a URL, but begins with #")
    return [row for row in rows if row[0] not in comments]


def header_score(cells: list[str]) -> int:
    if any(map(likeness, cells)):
        return 0
    meanings = set(filter(None, map(meaning, cells)))
    return len(meanings) + (len(cells) > 1) if "target" in meanings else 0


def guess_separator(notices: Notices, text: str) -> str:
    """For a file without a header of several columns. A URL may itself contain a comma or a semicolon."""
    lines = [line.strip() for line in re.sub(r'"[^"\n]*"', "x.x", text).split("\n")
             if re.search(r"\w\.\w|://", line) and not line.startswith("#")]
    urls = [line for line in lines if "://" in line] or lines
    for separator in sorted(SEPARATORS, key=lambda separator: -sum(separator in line for line in lines)):
        sign = re.escape(separator)
        is_everywhere = all(re.match(rf"[^?]*{sign}", line) for line in lines)
        if is_everywhere or any(separator in line and not re.fullmatch(rf"\w+://[^/{sign}]+/\S*[^\s{sign}]", line)
                                for line in urls):
            return separator
    if any(re.search("[,;|]", line) for line in urls):
        notices.note("each line was read as one URL, also if it has a comma or semicolon; otherwise add a header")
    return NO_SEPARATOR


def best_column(rows: list[Row], indexes: list[int]) -> int:
    return max(indexes, key=lambda index: sum(likeness(cell_at(cells, index)) for _, cells in rows))


def note_guessed_names(notices: Notices, column: str) -> None:
    notices.note(f'{column} gives the names, which messages and pages show; if it has secrets, name it "Password"',
                 Rank.MINOR)


def with_header(notices: Notices, rows: list[Row], at: int) -> Table:
    headings = rows[at][1]
    if above := [str(line) for line, cells in rows[:at] if any(likeness(cell) == 2 for cell in cells)]:
        notices.note_skipped(f"line {listed(above)} has a URL, but is above the header")
    rows = [row for row in rows[at + 1:] if row[1] != headings]
    meanings = [meaning(heading) for heading in headings]
    columns = {key: meanings.index(key) for key in meanings if key}
    candidates = [index for index, key in enumerate(meanings) if key == "target"]
    columns["target"] = best_column(rows, candidates)
    # as in "Site, URL" or "Customer, URL"
    others = [index for index in candidates + [index for index, key in enumerate(meanings) if not key]
              if index != columns["target"] and headings[index] and
              not any(likeness(cell_at(cells, index)) == 2 for _, cells in rows)]
    name = next((index for index in others if not is_login(headings[index], headings)), None)
    if name is not None and "name" not in columns and \
            (name in candidates or name < columns["target"] or len(others) == 1):
        columns["name"] = name
        if name not in candidates:
            note_guessed_names(notices, f'the column "{headings[name]}"')
    for index, heading in enumerate(headings):
        if index not in columns.values() and (values := [cell for _, cells in rows if (cell := cell_at(cells, index))]):
            notices.note_keys([f'the column "{heading}"' if heading else f"column {index + 1}"],
                              Rank.LOST if any(likeness(cell) == 2 for cell in values) else Rank.CHANGED)
    return Table(rows, columns, headings)


def without_header(notices: Notices, rows: list[Row], path: pathlib.Path) -> Table:
    rows = [(line, list(found.groups()) if not cells[1:] and (found := NAME_AND_URL.fullmatch(cells[0])) else cells)
            for line, cells in rows]
    first = next((at for at, (_, cells) in enumerate(rows) if any(map(likeness, cells))), None)
    if first is None:
        raise Unreadable(f'{path} has no URLs, and no column with the heading "URL". See quptime-import(1).')
    if first:
        notices.note(f"the text above line {rows[first][0]} was read as a title", Rank.MINOR)
    rows = rows[first:]
    indexes = sorted({index for _, cells in rows for index, cell in enumerate(cells) if cell})
    columns = {"target": best_column(rows, indexes)}
    others = [index for index in indexes if index != columns["target"]]
    names = [index for index in others if not all(cell_at(cells, index).isdigit() for _, cells in rows) and
             not any(likeness(cell_at(cells, index)) == 2 for _, cells in rows)]
    if names:
        columns["name"] = names[0]
        if names[0] > columns["target"]:
            note_guessed_names(notices, f"column {names[0] + 1}")
    if unread := [f"column {index + 1}" for index in others if index not in columns.values()]:
        notices.note_keys(unread, Rank.LOST)
    return Table(rows, columns, [])


def read_text(notices: Notices, path: pathlib.Path) -> str:
    data = files.read_bytes(path)
    if data.startswith((b"PK\3\4", b"\xd0\xcf\x11\xe0")):
        raise Unreadable(f"{path} is a workbook. Save it as CSV.")
    try:
        text = files.decode(data, path)
    except Unreadable:
        notices.note("the text is not UTF-8 and was read as Windows-1252; review the names and keywords")
        text = data.decode("cp1252", errors="replace")
    if "\0" in text:
        raise Unreadable(f"{path} is not a text. Save it as CSV in UTF-8.")
    return re.sub(r"\A\"?sep=.\"?$", "", re.sub(r"\r+\n?", "\n", text).rstrip("\x1a"), flags=re.M)


def read(notices: Notices, path: pathlib.Path) -> Table:
    text = read_text(notices, path)
    start = "\n".join(text.split("\n", HEADER_ROWS_MAX)[:HEADER_ROWS_MAX])
    scores = {separator: max((header_score(cells) for _, cells in split_rows(start, separator, path)), default=0)
              for separator in SEPARATORS}
    separator = max(scores, key=scores.__getitem__)
    rows = split_rows(text, separator if scores[separator] > 1 else guess_separator(notices, text), path)
    for line, cells in rows:
        if any(re.search(r"\n.*://", cell, re.S) for cell in cells):
            raise Unreadable(f"{path}:{line}: a cell has a URL in a further line. Close the quote above this line, or "
                             "give each URL a row.")
    rows = without_comments(notices, rows)
    row_scores = [header_score(cells) for _, cells in rows[:HEADER_ROWS_MAX]]
    if any(row_scores):
        return with_header(notices, rows, row_scores.index(max(row_scores)))
    return without_header(notices, rows, path)
