# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds the table of targets in a file that a spreadsheet or a person has saved."""

import csv
import dataclasses
import io
import pathlib
import re

from . import csv_line, files
from .csv_line import Line, likeness
from .notices import Notices, Rank, listed
from .source import Unreadable

SEPARATORS = "\t;,|"
NO_SEPARATOR = "\x1f"
HEADER_ROWS_MAX = 100
HEADING_MAX = 100  # characters
NAME_FIRST = re.compile(r"[^/,;|#]+[,;|] *\w+://")
URL_WITH_QUERY = re.compile(r"\w+://[^\s?,;|]+\?\S*[^\s,;|]")
NAME_AFTER_SLASH = re.compile(r"/,[^/=]+$")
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
    # as in "url=https://example.com", but not in "URL (such as https://example.com)"
    has_url = any(re.search(r"://\w", re.sub(r"\([^()]*\)", "", cell)) for cell in cells)
    if "target" not in meanings or (has_url and len(meanings) == 1):
        return 0
    return len(meanings) + (len(cells) > 1)


def typed_rows(notices: Notices, text: str, path: pathlib.Path) -> list[Row]:
    """For a file without a header of several columns. Each of its lines may have another form."""
    lines = dict(enumerate(map(csv_line.without_end_comment, text.split("\n")), 1))
    has_cell_of_several_lines = any(line.count('"') % 2 for line in lines.values())
    has_names_first = any(map(NAME_FIRST.match, lines.values()))

    def is_whole(line: str) -> bool:
        """Beside "Shop,https://example.com", the line "https://example.org/?ids=1,2" has no name."""
        return csv_line.is_one_cell(line) or bool(has_names_first and URL_WITH_QUERY.fullmatch(line))

    whole = {number: [clean(line)] for number, line in lines.items()
             if not has_cell_of_several_lines and is_whole(clean(line))}
    others = "\n".join("" if number in whole else line for number, line in lines.items())
    return sorted([*whole.items(), *split_rows(others, guess_separator(notices, others), path)])


def guess_separator(notices: Notices, text: str) -> str:
    """A URL may itself contain a comma or a semicolon."""
    lines = [line.strip() for line in re.sub(r'"[^"\n]*"', "x.x", text).split("\n")
             if re.search(r"\w\.\w|://", line) and not line.startswith("#")]
    urls = [line for line in lines if "://" in line] or lines
    # A name after a slash is only a guess, and must not cut a URL such as "https://example.com/?ids=1,2".
    has_comma_in_query = any("," in line and URL_WITH_QUERY.fullmatch(line) for line in urls)
    for separator in sorted(SEPARATORS, key=lambda separator: -sum(separator in line for line in lines)):
        sign = re.escape(separator)
        is_everywhere = bool(lines) and all(re.match(rf"[^?]*{sign}", line) for line in lines)
        follows_slash = separator == "," and not has_comma_in_query and any(map(NAME_AFTER_SLASH.search, urls))
        is_outside_of_url = any(separator in line and not re.fullmatch(rf"\w+://[^/{sign}]+/\S*[^\s{sign}]", line)
                                for line in urls)
        if is_everywhere or follows_slash or is_outside_of_url:
            return separator
    if any(re.search("[,;|]", line) for line in urls):
        notices.note("each line was read as one URL, also if it has a comma or semicolon; otherwise add a header")
    return NO_SEPARATOR


def best_column(rows: list[Row], indexes: list[int]) -> int:
    """A cell with a URL among other words only breaks a tie."""
    def score(index: int) -> tuple[int, int]:
        column = [cell_at(cells, index) for _, cells in rows]
        return sum(map(likeness, column)), sum("://" in cell for cell in column)

    return max(indexes, key=score)


def note_guessed_names(notices: Notices, column: str) -> None:
    notices.note(f'{column} gives the names, which messages and pages show; if it has secrets, name it "Password"',
                 Rank.MINOR)


def lone_url_at(index: int, cells: list[str]) -> list[str]:
    """A line that was typed below a table may lack the separators before its URL."""
    is_lone_url = not any(cells[1:]) and "://" in cells[0] and is_certain(cells)
    return [""] * index + cells[:1] if is_lone_url else cells


def with_header(notices: Notices, rows: list[Row], at: int) -> Table:
    headings = rows[at][1]
    if above := [str(line) for line, cells in rows[:at]
                 if any(likeness(cell) == 2 for cell in cells) or (not headings[1:] and is_certain(cells))]:
        notices.note_skipped(f"line {listed(above)} has a URL, but is above the header")
    rows = [row for row in rows[at + 1:] if row[1] != headings]
    meanings = [meaning(heading) for heading in headings]
    columns = {key: meanings.index(key) for key in meanings if key}
    candidates = [index for index, key in enumerate(meanings) if key == "target"]
    columns["target"] = best_column(rows, candidates)
    if len(headings) == 2:  # below a wider table, such a line is rather a footer
        rows = [(line, lone_url_at(columns["target"], cells)) for line, cells in rows]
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


def parsed(cells: list[str]) -> Line | None:
    """For a row that has only one cell, or only one with a URL and else empty ones."""
    filled = [cell for cell in cells if cell]
    return csv_line.parse(filled[0]) if len(filled) == 1 and (len(cells) == 1 or "://" in filled[0]) else None


def is_certain(cells: list[str]) -> bool:
    """Whether the row has a target, and is no title."""
    line = parsed(cells)
    return any(map(likeness, cells)) or bool(line and not line.may_be_title)


def without_title(notices: Notices, rows: list[Row], path: pathlib.Path) -> list[Row]:
    certain = next((at for at, (_, cells) in enumerate(rows) if is_certain(cells)), None)
    doubtful = [at for at, (_, cells) in enumerate(rows[:certain]) if any(map(csv_line.parse, cells))]
    if certain is None and not doubtful:
        raise Unreadable(f'{path} has no URLs, and no column with the heading "URL". See quptime-import(1).')
    first = doubtful[0] if certain is None else certain
    if first:
        notices.note(f"the text above line {rows[first][0]} was read as a title", Rank.MINOR)
    if lost := [str(rows[at][0]) for at in doubtful if at < first]:
        notices.note(f"line {listed(lost)} is not imported; if it is no title, write it as NAME=URL", Rank.LOST)
    return rows[first:]


def filled_columns(rows: list[Row]) -> list[int]:
    return sorted({index for _, cells in rows for index, cell in enumerate(cells) if cell})


def aligned(rows: list[Row]) -> list[Row]:
    """If each row is at most a name and a URL, their order and their columns may differ from row to row."""
    filled = [[cell for cell in cells if cell] for _, cells in rows]
    places = {index for _, cells in rows for index, cell in enumerate(cells) if likeness(cell) == 2}
    if len(places) < 2 or any(cells[2:] or [*map(likeness, cells)] == [2, 2] for cells in filled):
        return rows
    return [(line, sorted([*cells, ""][:2], key=likeness)) for (line, _), cells in zip(rows, filled)]


def without_numbering(cells: dict[int, str]) -> dict[int, str]:
    """As in "1 https://example.com". Like a column of numbers, these are no names."""
    numbered = {line: found[1] for line, cell in cells.items() if (found := re.fullmatch(r"\d+:?\s+(\w+://.*)", cell))}
    return numbered if len(numbered) == len(cells) else cells


def without_header(notices: Notices, rows: list[Row], path: pathlib.Path) -> Table:
    """A row of one cell has no say in the choice of the column of the targets. Its cell moves to that column."""
    rows = without_title(notices, rows, path)
    lone = {line: "".join(cells) for line, cells in rows if parsed(cells)}
    table = aligned([row for row in rows if row[0] not in lone])
    if any(csv_line.parse(cell) for _, cells in table for cell in cells):
        target = best_column(table, filled_columns(table))
    else:
        target = 0
    if not table:
        lone = without_numbering(lone)
    rows = sorted(table + [(line, [""] * target + [cell]) for line, cell in lone.items()])

    columns = {"target": target}
    others = [index for index in filled_columns(rows) if index != target]
    names = [index for index in others if not all(cell_at(cells, index).isdigit() for _, cells in rows) and
             not any(likeness(cell_at(cells, index)) == 2 for _, cells in rows)]
    if names:
        columns["name"] = names[0]
        if names[0] > target:
            note_guessed_names(notices, f"column {names[0] + 1}")
    if unread := [f"column {index + 1}" for index in others if index not in columns.values()]:
        notices.note_keys(unread, Rank.LOST)
    return Table(rows, columns, [])


def read_text(path: pathlib.Path) -> str:
    data = files.read_bytes(path)
    if data.startswith((b"PK\3\4", b"\xd0\xcf\x11\xe0")):
        raise Unreadable(f"{path} is a workbook. Save it as CSV.")
    text = files.decode(data, path)
    if "\0" in text:
        raise Unreadable(f"{path} is not a text. Save it as CSV in UTF-8.")
    return re.sub(r"\A\"?sep=.\"?$", "", re.sub(r"\r+\n?", "\n", text).rstrip("\x1a"), flags=re.M)


def header_index(rows: list[Row]) -> int | None:
    """Below a target, a word such as "Servers" only begins the next section of a list."""
    scores = [header_score(cells) for _, cells in rows[:HEADER_ROWS_MAX]]
    if not any(scores):
        return None
    at = scores.index(max(scores))
    word, *others = rows[at][1]
    is_section = not others and word.lower() != "url" and any(is_certain(cells) for _, cells in rows[:at])
    return None if is_section else at


def read(notices: Notices, path: pathlib.Path) -> Table:
    text = read_text(path)
    start = "\n".join(text.split("\n", HEADER_ROWS_MAX)[:HEADER_ROWS_MAX])
    scores = {separator: max((header_score(cells) for _, cells in split_rows(start, separator, path)), default=0)
              for separator in SEPARATORS}
    separator = max(scores, key=scores.__getitem__)
    rows = split_rows(text, separator, path) if scores[separator] > 1 else typed_rows(notices, text, path)
    for line, cells in rows:
        if any(re.search(r"\n.*://", cell, re.S) for cell in cells):
            raise Unreadable(f"{path}:{line}: a cell has a URL in a further line. Close the quote above this line, or "
                             "give each URL a row.")
    rows = without_comments(notices, rows)
    at = header_index(rows)
    return without_header(notices, rows, path) if at is None else with_header(notices, rows, at)
