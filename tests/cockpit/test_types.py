#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The type check rejects misspelled data. This puts mistakes into a copy of the page, and runs tsc on it once."""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lint"))
import page_linters  # noqa: E402

PAGE = Path(__file__).resolve().parents[2] / "src" / "cockpit"
SKIP = 77

# A file, a text in it, the mistake that replaces the text, and a word of the complaint about it.
MISTAKES = [
    ("views/alerts.js", "alert.disabled", "alert.reminders", "reminders"),
    ("views/maintenance.js", "period.announce", "period.anounce", "anounce"),
    ("forms/maintenance.js", 'list("ListWindows")', 'list("ListWindow")', "ListWindow"),
    ("forms/maintenance.js", '"ExtendWindow", name, duration', '"ExtendWindow", name', "arguments"),
    ("forms/false-alarm.js", "{ at: choice ?? row.start }", "{ time: choice ?? row.start }", "time"),
    ("views/incidents.js", 'incident.kind === "unstable"', 'incident.kind === "instable"', "instable"),
    ("views/check-past.js", "explanation.certificate_expires", "explanation.expires", "expires"),
    ("live.js", "node.Initialized", "node.initialized", "initialized"),
]


def make_mistake(path: Path, text: str, mistake: str) -> int:
    """Returns the number of its line."""
    before, found, after = path.read_text(encoding="utf-8").partition(text)
    assert found, f"{path.name} no longer has {text}. Choose another place for this mistake."
    path.write_text(before + mistake + after, encoding="utf-8")
    return before.count("\n") + 1


def main() -> int:
    if missing := page_linters.what_is_missing():
        print(missing)
        return SKIP

    with tempfile.TemporaryDirectory() as folder:
        page = shutil.copytree(PAGE, Path(folder, "cockpit"))
        lines = [make_mistake(page / name, text, mistake) for name, text, mistake, _ in MISTAKES]
        done = subprocess.run([*page_linters.TSC, "--project", "."], cwd=page, stdout=subprocess.PIPE, text=True)

    print(done.stdout)
    for (name, _, mistake, word), line in zip(MISTAKES, lines):
        assert re.search(rf"(?m)^{re.escape(name)}\({line},.*\b{word}\b", done.stdout), f"tsc accepts {mistake}"
    return 0


if __name__ == "__main__":
    sys.exit(main())
