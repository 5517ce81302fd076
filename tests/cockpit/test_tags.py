#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The page's forms select the checks of data/tags.txt as the C code does."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SKIP = 77


def list_of(word):
    return [] if word == "-" else word.split(",")


def main():
    if not shutil.which("node"):
        print("needs Node.js 26")
        return SKIP

    lines = (ROOT / "tests/data/tags.txt").read_text(encoding="utf-8").splitlines()
    cases = [line.split() for line in lines if line and not line.startswith("#")]
    arguments = json.dumps([[list_of(entries), list_of(tags)] for _, entries, tags in cases])
    script = (ROOT / "src/cockpit/tags.js").read_text(encoding="utf-8")
    script += f'for (const pair of {arguments}) console.log(selectingEntry(...pair) ? "yes" : "no");'
    answers = subprocess.run(["node", "--input-type=module"], input=script, text=True, check=True,
                             stdout=subprocess.PIPE).stdout.split()
    wrong = [case for case, answer in zip(cases, answers, strict=True) if answer != case[0]]
    assert cases and not wrong, wrong
    return 0


if __name__ == "__main__":
    sys.exit(main())
