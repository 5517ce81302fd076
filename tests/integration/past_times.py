# SPDX-License-Identifier: LGPL-2.1-or-later
"""Gives a stopped node the response times of a long past. src/daemon/archive/response-block.h has the format."""

import contextlib
import sqlite3

HOUR, DAY = 3600, 86400
HOURS_KEPT, BLOCK_SUBJECTS = 336, 32


def leb128(number):
    return bytes([number]) if number < 128 else bytes([number % 128 + 128]) + leb128(number // 128)


def days_of(hours):
    by_day = {}
    for start, row in hours.items():
        by_day.setdefault(start - start % DAY, []).append(row)
    return {start: (sum(counts), sum(sums), min(minima), max(maxima))
            for start, rows in by_day.items() for counts, sums, minima, maxima in [zip(*rows)]}


def replace(node, check_id, hours):
    """hours: count, sum, minimum and maximum in microseconds, by the start in seconds. Other checks lose theirs."""
    with contextlib.closing(sqlite3.connect(next(node.dir.rglob("history.db")))) as db, db:
        [subject] = db.execute("SELECT id FROM subject WHERE check_id = ?", (check_id,)).fetchone()
        block, place = divmod(subject, BLOCK_SUBJECTS)
        db.execute("DELETE FROM response")
        db.execute("DELETE FROM period")
        for length, rows in (DAY, sorted(days_of(hours).items())), (HOUR, sorted(hours.items())[-HOURS_KEPT:]):
            for start, row in rows:
                period = db.execute("INSERT INTO period (length, start) VALUES (?, ?)",
                                    (length * 10**6, start * 10**6)).lastrowid
                times = bytes(place) + b"".join(map(leb128, row)) + bytes(BLOCK_SUBJECTS - place - 1)
                db.execute("INSERT INTO response VALUES (?, ?, ?)", (period, block, times))
