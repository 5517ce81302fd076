# SPDX-License-Identifier: LGPL-2.1-or-later
"""Runs quptime-import on small files. Every secret of the inputs contains "hunter"."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import tempfile

from harness import QUCTL

import yaml

DATA = pathlib.Path(__file__).resolve().parents[1] / "data" / "import"
NOT_REDIRECTS = "300,304-306,309-399"
GATUS_WITH_ALERT = """\
alerting: {slack: {webhook-url: "${HOOK}"}}
endpoints:
  - {name: web, url: "http://127.0.0.1:1/web", alerts: [{type: slack}]}
  - {name: "yes", url: "http://127.0.0.1:1/yes", alerts: [{type: slack}]}
  - {name: db, url: "tcp://127.0.0.1:1", alerts: [{type: slack}]}
  - {name: quiet, url: "http://127.0.0.1:1/quiet"}
"""


@contextlib.contextmanager
def folder(files):
    with tempfile.TemporaryDirectory() as name:
        for path, content in files.items():
            file = pathlib.Path(name, path)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content if isinstance(content, bytes) else content.encode())
        yield pathlib.Path(name)


def copy_of_running_kuma(place: pathlib.Path, statements: str) -> pathlib.Path:
    """Writes kuma.db with the sample. What the statements change is only in kuma.db-wal."""
    with folder({}) as live, contextlib.closing(sqlite3.connect(live / "kuma.db")) as db:
        db.executescript(f"PRAGMA synchronous = OFF; {(DATA / 'kuma.sql').read_text()}"
                         f"PRAGMA journal_mode = WAL; {statements}")
        for name in "kuma.db", "kuma.db-wal":
            shutil.copy(live / name, place)
    return place / "kuma.db"


def run(kind, path, *options, **env):
    done = subprocess.run([QUCTL.with_name("quptime-import"), kind, path, *options], capture_output=True,
                          encoding="utf-8", env={**os.environ, **env})
    assert "Traceback" not in done.stderr and "hunter" not in done.stderr, done.stderr
    return done


def convert(kind, content, **env):
    """content: that of the file, or a document"""
    with folder({"file": content if isinstance(content, str | bytes) else json.dumps(content)}) as place:
        return run(kind, place / "file", **env)


def expect(done, cases, kind="checks"):
    """cases: name -> (some fields, or None if it is skipped; a part of its notice, or None if it has none)"""
    assert done.returncode == 0, done.stderr
    entries = {entry["name"]: entry for entry in yaml.safe_load(done.stdout)[kind]}
    wrong = []
    for name, (fields, notice) in cases.items():
        notices = [line for line in done.stderr.splitlines() if re.search(f'(^|, )"{re.escape(name)}"[,:]', line)]
        found = {key: entries[name].get(key) for key in fields or ()} if name in entries else None
        if found != fields or not (any(notice in line for line in notices) if notice else not notices):
            wrong.append(f"{name}: wanted {fields} and {notice}, got {entries.get(name)} and {notices}")
    assert not wrong, "\n".join(wrong)


def numbered(cases):
    """For expect(), from a table whose rows end with the fields and the notice."""
    return {f"e{i}": case[-2:] for i, case in enumerate(cases)}


def about_the_file(done):
    return "\n".join(line for line in done.stderr.splitlines() if line.startswith("the file: "))


def pinned_names():
    """Pairs of a target and its name."""
    return [line.split() for line in (DATA / "names.txt").read_text(encoding="utf-8").splitlines() if line[0] != "#"]
