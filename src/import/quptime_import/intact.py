# SPDX-License-Identifier: LGPL-2.1-or-later
"""Before an addition: finds a file that is cut off or of another format, but would still give some checks."""

import pathlib
import re

from .notices import Notices, Rank
from .source import Unreadable

HEAD_BYTES = 1024 * 1024
# https://www.sqlite.org/fileformat2.html
DATABASE_START = b"SQLite format 3\0"
DATABASE_HEADER_BYTES = 100
LOG_STARTS = (b"\x37\x7f\x06\x82", b"\x37\x7f\x06\x83")
LOG_HEADER_BYTES = 32
FRAME_HEADER_BYTES = 24
COPY_AGAIN = "Stop Kuma, and copy its files again."
# A list needs no header, so any text with URLs would pass for one.
NO_LISTS = {"YAML": rb"(?m)^ *- +[\w-]+: .*\n +[\w-]+:\s", "JSON": rb'\A\s*(\[\s*)?\{\s*"',
            "HTML or XML": rb"(?i)\A\s*<(!doctype|html|\?xml)"}


def head_of(path: pathlib.Path) -> bytes:
    with open(path, "rb") as file:
        return file.read(HEAD_BYTES)


def is_dump(head: bytes) -> bool:
    """kuma_data.py has advice for a dump. An archive of a database has the same words, but is no text."""
    return b"CREATE TABLE" in head and b"\0" not in head


def check_log(log: pathlib.Path, page_bytes: int) -> None:
    """SQLite ignores what it cannot read of a log, and so loses the newest monitors."""
    head = head_of(log)
    if not head:
        return
    if not head.startswith(LOG_STARTS) or int.from_bytes(head[8:12]) != page_bytes:
        raise Unreadable(f"{log} is not the -wal file of this database. {COPY_AGAIN}")
    if (log.stat().st_size - LOG_HEADER_BYTES) % (FRAME_HEADER_BYTES + page_bytes):
        raise Unreadable(f"{log} is cut off. {COPY_AGAIN}")


def check_database(notices: Notices, path: pathlib.Path, head: bytes) -> None:
    page_bytes = int.from_bytes(head[16:18])
    page_bytes = 65536 if page_bytes == 1 else page_bytes
    size, whole = path.stat().st_size, max(int.from_bytes(head[28:32]) * page_bytes, DATABASE_HEADER_BYTES)
    if size < whole:
        raise Unreadable(f"{path} is cut off: it has {size} of {whole} bytes. {COPY_AGAIN}")

    log, uses_log = path.with_name(f"{path.name}-wal"), head[18] == 2
    if log.exists():
        check_log(log, page_bytes)
    elif uses_log:
        notices.note(f"if Kuma's directory has {log.name}, import it too, or the newest monitors may be missing",
                     Rank.LOST)


def note_open_end(notices: Notices, path: pathlib.Path) -> None:
    """A text has no mark at its end, and some editors omit the last line break. So this is only a guess."""
    with open(path, "rb") as file:
        file.seek(max(path.stat().st_size - 2, 0))
        if not re.search(rb"[\r\n]", file.read()):
            notices.note("the last line has no line break; if the file was cut off, its last check may be wrong, "
                         "and others are missing", Rank.LOST)


def check(notices: Notices, kind: str, path: pathlib.Path) -> None:
    is_kuma = kind == "uptime-kuma"
    if is_kuma and path.is_dir():
        path /= "kuma.db"
    if not path.is_file():  # a pipe can be read only once
        return

    head = head_of(path)
    if not head:
        raise Unreadable(f"{path} is empty.")
    if head.startswith(LOG_STARTS):
        raise Unreadable(f"{path} is only the -wal file of a database. Import kuma.db together with it.")
    if head.startswith(DATABASE_START):
        if not is_kuma:
            raise Unreadable(f"{path} is a database. If it is from Uptime Kuma, choose that format.")
        check_database(notices, path, head)
    elif not is_kuma:
        note_open_end(notices, path)
    elif not re.match(rb"\W*\{", head) and not is_dump(head):
        raise Unreadable(f"{path} is neither a database nor a JSON backup of Uptime Kuma.")
    for name, regex in NO_LISTS.items():
        if kind == "csv" and re.search(regex, head):
            raise Unreadable(f"{path} is {name}, not a table or a list of URLs. Choose another format or file.")
