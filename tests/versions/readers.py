# SPDX-License-Identifier: LGPL-2.1-or-later
"""Switches off one reader of src/former/ at a time, and requires that a case of test_releases.py fails.

If a mutant is not noticed, no recording has the format that its reader is for."""

import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
from typing import NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
FORMER = HERE.parents[1] / "src" / "former"
sys.path += [str(HERE.parent / folder) for folder in ("integration", "sim")]
from harness import BUILD, main  # noqa: E402
from mutants import pattern  # noqa: E402

PROGRAMS = "src/quptimed", "src/quctl", "tests/versions/formats"


class Mutant(NamedTuple):
    file: str
    text: str
    replacement: str
    case: str  # of test_releases.py, which must notice it


FORMAT_0 = "test_the_files_of_format_0"
RECORDS = "test_the_records_from_format_3_on"
PRESETS = "test_each_stored_preset_becomes_that_of_today"

# These make edits by the state of a cluster, so tests/sim/mutants.py has their mutants.
REPAIRS = {"comparisons.c"}

FUNCTIONS = {
    "notices_of_format_0": Mutant("format0.c", "convert_notices(notices, incidents, delta);", "", FORMAT_0),
    "alerts_of_format_0": Mutant("format0.c", "convert_alert(records[i], delta);", ";", FORMAT_0),
    "states_of_format_0": Mutant(
        "format0.c", "convert_status(value, records[i]->object, incidents, delta);", ";", FORMAT_0),
    "layout": Mutant(
        "layout.c", "int layout_convert(sqlite3 *db_consumed) {",
        "int layout_convert(sqlite3 *db_consumed) { sqlite3_close(db_consumed); return -1;",
        "test_the_old_layout_is_converted"),
    "mark": Mutant("mark.c", "access(old, F_OK) < 0", "true", "test_the_old_mark_reveals_a_restored_database"),
    "stale_members": Mutant("members.c", "if (g_strcmp0(stand_in, found) == 0)", "", RECORDS),
    "answers_of_senders": Mutant(
        "reasons.c", "read_recipient(recipient);", ";", "test_facts_that_only_a_sentence_has"),
    "marks_of_beats": Mutant("reasons.c", "read_beat(object);", ";", "test_a_beat_without_marks"),
    "sentences": Mutant("sentences.c", "if (strstr(answer, table->phrase))", "if (false)",
                        "test_facts_that_only_a_sentence_has"),
    "findings_in_the_history": Mutant(
        "screen-text.c", "g_str_has_prefix(text, PHRASE_SERVER_FINDINGS)", "false",
        "test_the_findings_in_a_sentence_of_the_history"),
    "presets_of_alerts": Mutant("presets.c", "if (current == alert->preset)", "", PRESETS),
}
# Each row of these tables is a reader, and its mutant lacks that row.
ROWS = {"members.c": r'\{ &(\w+)_type, "(\w+)",[^}]*\},',
        "presets.c": r'\{ "([\w-]+)", "([0-9a-f]{4})[0-9a-f]{60}" \},'}
CASES_OF_FILES = {"members.c": RECORDS, "presets.c": PRESETS}
CASES_OF_ROWS = {"alert_newer_fields": "test_the_former_values_in_the_backups", "node_config_join_key": FORMAT_0}


def mutants_of_rows():
    for file, expression in ROWS.items():
        for row in re.finditer(expression, (FORMER / file).read_text()):
            name = "_".join(row.groups())
            yield f"row_{name}", Mutant(file, row[0], "", CASES_OF_ROWS.get(name, CASES_OF_FILES[file]))


MUTANTS = FUNCTIONS | dict(mutants_of_rows())


def mutated(mutant):
    text, count = re.subn(pattern(mutant.text), lambda _: mutant.replacement, (FORMER / mutant.file).read_text())
    assert count == 1, f"{mutant.file} has this text {count} times: {mutant.text}"
    return text


def test_each_reader_has_a_mutant():
    """It needs no build."""
    cases = (HERE / "test_releases.py").read_text()
    for mutant in MUTANTS.values():
        mutated(mutant)
        assert f"def {mutant.case}(" in cases, mutant.case
    assert {mutant.file for mutant in FUNCTIONS.values()} == {path.name for path in FORMER.glob("*.c")} - REPAIRS
    for file, expression in ROWS.items():
        text = (FORMER / file).read_text()
        assert len(re.findall(expression, text)) == len(re.findall(r"(?m)^ {8}\{ ", text)) > 0, file


@functools.cache
def link_command(program):
    return shlex.split(subprocess.check_output(["ninja", "-C", BUILD, "-t", "commands", "-s", program], text=True))


def compile_in_place_of(file, text, place):
    """Returns the object, and the library that has the original."""
    entries = json.loads((BUILD / "compile_commands.json").read_text())
    entry = next(entry for entry in entries if entry["file"].endswith(f"src/former/{file}"))
    words = shlex.split(entry["command"])
    (place / file).write_text(text)
    subprocess.run([*words[:words.index("-MD")], "-w", "-c", place / file, "-o", place / "mutant.o"], cwd=BUILD,
                   check=True)
    return place / "mutant.o", entry["output"].partition(".p/")[0]


def run_case(case, file, text):
    """With programs that have this text in place of the file. The linker prefers an object to one in a library."""
    with tempfile.TemporaryDirectory(dir=BUILD) as folder:
        place = pathlib.Path(folder).resolve()
        made, library = compile_in_place_of(file, text, place)
        for program in PROGRAMS:
            (place / program).parent.mkdir(parents=True, exist_ok=True)
            link = link_command(program)
            at, objects = link.index("-o") + 1, [made] if library in link else []
            subprocess.run([*link[:at], place / program, *objects, *link[at + 1:]], cwd=BUILD, check=True)
        return subprocess.run([sys.executable, "-B", HERE / "test_releases.py", case], capture_output=True, text=True,
                              env=os.environ | {"QUPTIME_BUILD": str(place), "QUPTIME_FAST_QUCTL": ""})


@functools.cache
def assert_passes_unchanged(case, file):
    done = run_case(case, file, (FORMER / file).read_text())
    assert f"\nok 1 - {case}\n" in done.stdout, done.stderr


def assert_is_noticed(mutant):
    assert_passes_unchanged(mutant.case, mutant.file)
    done = run_case(mutant.case, mutant.file, mutated(mutant))
    assert f"\nnot ok 1 - {mutant.case}\n" in done.stdout, f"{mutant.case} passes without {mutant.text}"
    print("#", done.stderr.strip().splitlines()[-1][:160])


if __name__ == "__main__":
    main(globals() | {f"test_{name}": functools.partial(assert_is_noticed, mutant) for name, mutant in MUTANTS.items()})
