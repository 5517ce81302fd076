# SPDX-License-Identifier: LGPL-2.1-or-later
"""The tables of this version against those of the last release."""

import contextlib
import json
import pathlib
import re
import sqlite3
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "integration"))
from harness import BUILD, main

FORMATS = BUILD / "tests" / "versions" / "formats"
ADVICE = "see docs/development/compatibility.md"
# The last release works without these members, and this one skips them.
DROPPED = re.compile(r"\S*/corrected ")
# The upgrade notes have these defaults, which have changed on purpose, such as "check/grace default=".
CHANGED_DEFAULTS = ()
# These lists have at most one entry for each page of the cluster. The planner allows a 17th page only from level 13,
# as /cluster/pages/most-pages shows. Delete this when LEVEL_MIN is 13.
LISTS_OF_PAGES = re.compile(r"(?m)(?<=/pages )(list|strings) max=256$")


def formats():
    """Today's lines, and those of the last release."""
    printed = subprocess.run([FORMATS], check=True, capture_output=True, text=True).stdout
    now = LISTS_OF_PAGES.sub(r"\1 max=16", printed).splitlines()
    released = (HERE / "formats.txt").read_text().splitlines()
    assert now and released
    return [[line for line in lines if not line.startswith(CHANGED_DEFAULTS)] for lines in (now, released)]


def test_this_version_reads_what_the_last_release_writes():
    now, released = formats()
    lost = [line for line in released if line not in now and not DROPPED.match(line)]
    assert not lost, f"{ADVICE}: {lost}"


def test_the_last_release_reads_what_this_version_writes_at_its_level():
    """It ignores a whole message that it does not know, and takes any name where it "knows" some."""
    def name(line):
        return re.split("[/ ]", line)[0]

    now, released = formats()
    known = {name(line) for line in released}
    new = [line for line in now if line not in released and " knows " not in line]
    unreadable = [line for line in new if name(line) in known or "." not in name(line)]
    assert not unreadable, f"these need .since or .value_since, {ADVICE}: {unreadable}"


def test_the_formats_have_every_message():
    def find(pattern, files):
        return {name for path in HERE.parents[1].glob(files) for name in re.findall(pattern, path.read_text())}

    methods = find(r'#define ((?:CONSENSUS_)?METHOD_\w+) +"', "src/**/*.[ch]")
    types = find(r"const ObjectType (\w+) =", "src/*/*/messages.c") - find(r"\.object = &(\w+)", "src/*/*/messages.c")
    assert methods and types
    missing = (methods | types) - find(r"\w+", "tests/message-types*.h")
    assert not missing, f"add {missing} to tests/message-types.h"


def with_todays_preset(body):
    record = json.loads(body)
    if "preset" in record:
        record["preset"] = (HERE.parents[1] / "src" / "presets" / f"{record['type']}.yaml").read_text()
    return json.dumps(record)


def with_recovered_facts(body):
    """What src/former/reasons.c adds to these records."""
    record = json.loads(body)
    if "check_id" in record and "number" in record:
        record["details_number"] = record["number"]
    for recipient in record.get("recipients", []):
        if recipient.get("answer", "").startswith("connection refused"):
            recipient["reason"] = {"kind": "connection-refused", "fault": "service"}
    return json.dumps(record)


def test_a_database_of_format_1():
    def canonical(bodies):
        return sorted(json.dumps(json.loads(body), sort_keys=True) for body in bodies)

    with tempfile.TemporaryDirectory() as directory:
        path = f"{directory}/old.db"
        with contextlib.closing(sqlite3.connect(path)) as db:
            db.executescript((HERE / "all-records.sql").read_text())
            stored = [with_recovered_facts(with_todays_preset(body))
                      for body, in db.execute("SELECT body FROM accepted")]
        loaded = subprocess.run([FORMATS, path], check=True, stdout=subprocess.PIPE).stdout.splitlines()
    assert canonical(loaded) == canonical(stored) != []


if __name__ == "__main__":
    main(globals())
