#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The usual linters find nothing in new files. A file is new unless tests/lint/old-files.txt names it.

    new_files.py ROOT list               every entry of old-files.txt exists, and the list has not grown
    new_files.py ROOT clang-tidy BUILD   C, by .clang-tidy, with the compiler options of the build folder
    new_files.py ROOT flake8             Python, by .flake8
    new_files.py ROOT mypy               Python outside tests/, by .mypy.ini
    new_files.py ROOT shellcheck         shell
    new_files.py ROOT eslint             JavaScript, by page/eslint.config.js
    new_files.py ROOT tsc                JavaScript outside tests/, by src/cockpit/tsconfig.json

Each linter except clang-tidy also takes paths from ROOT, and then reads only these files or folders. tsc still reads
all files, and mypy a whole package, because a changed type breaks the files that use it.

clang-tidy takes minutes for all files, so it skips those that are unchanged since their last pass (tidy.py). With
QUPTIME_LINT_CHANGED=1, it also skips those that are as in the last commit. Skipped (77) where the linter is not
installed.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import page_linters
import tidy
from rooms import OLD_FILES, include_folders, read_old_files, report, walk

PROJECT = os.path.normpath(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", ".."))
MOST = re.compile(r"^# At most (\d+) entries", re.MULTILINE)
SKIP = 77
SUFFIXES = {".c": "C", ".h": "C", ".py": "Python", ".sh": "shell", ".bash": "shell",
            ".js": "JavaScript", ".mjs": "JavaScript", ".cjs": "JavaScript"}
LANGUAGES = {"clang-tidy": "C", "flake8": "Python", "mypy": "Python", "shellcheck": "shell",
             "eslint": "JavaScript", "tsc": "JavaScript"}
COCKPIT = f"{PROJECT}/src/cockpit"


def language_of(root, path):
    """By the suffix or else by the first line; None for what no linter reads."""
    suffix = os.path.splitext(path)[1]
    if suffix in SUFFIXES:
        return SUFFIXES[suffix]
    if not os.path.isfile(os.path.join(root, path)):
        return None
    with open(os.path.join(root, path), "rb") as f:
        first_line = f.readline(200)
    if re.match(rb"#!.*\bpython", first_line):
        return "Python"
    if re.match(rb"#!.*\b(ba|da)?sh\b", first_line):
        return "shell"
    return None


def check_list(root):
    old = read_old_files(root)
    complaints = [
        f"{OLD_FILES}:{number}: {path} does not exist; write its new path, or remove the line if it was deleted"
        for path, number in old.items()
        if not os.path.isfile(os.path.join(root, path))
    ]
    most = MOST.search(Path(root, OLD_FILES).read_text(encoding="utf-8"))
    if not most or len(old) > int(most[1]):
        complaints.append(f"{OLD_FILES}: {len(old)} entries are more than its head allows; a new file is never exempt")
    return report(complaints, f"list of {len(old)} old files", len(old))


def only_changed(root, files):
    """All files if root is no Git checkout."""
    if not os.path.exists(os.path.join(root, ".git")) or not shutil.which("git"):
        return files
    status = subprocess.check_output(
        ["git", "status", "--porcelain", "-z", "--no-renames", "--untracked-files=all"], cwd=root, text=True
    )
    changed = {entry[len("XY "):] for entry in status.split("\0")}
    return [path for path in files if path in changed]


def new_files(root, linter):
    old = read_old_files(root)
    # The source package has a copy of packaging/debian/ at its top.
    files = [path for path in walk(root, [], hidden=True) if path not in old and not path.startswith("debian/")]
    files = [path for path in files if language_of(root, path) == LANGUAGES[linter]]
    if linter in ("mypy", "tsc"):
        return [path for path in files if not path.startswith("tests/")]
    if linter == "clang-tidy" and os.environ.get("QUPTIME_LINT_CHANGED") == "1":
        return only_changed(root, files)
    return files


def commands(root, linter, files):
    if linter == "mypy":
        # One by one, because mypy takes two scripts without a suffix for the same module. A package is one run.
        packages = {folder for folder in map(os.path.dirname, files) if Path(root, folder, "__init__.py").exists()}
        units = sorted(packages) + [path for path in files if os.path.dirname(path) not in packages]
        return [[linter, f"--config-file={PROJECT}/.mypy.ini", path] for path in units]
    if linter == "flake8":
        return [[linter, f"--config={PROJECT}/.flake8", *files]] if files else []
    if linter == "eslint":
        return [[*page_linters.ESLINT, *files]] if files else []
    return [[linter, "--norc", "--external-sources", "--format=gcc", *files]] if files else []


def complaint_of(root, command):
    """None if the command passes."""
    done = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          errors="replace")
    return None if done.returncode == 0 else done.stdout.strip() or f"{' '.join(command)}: exit {done.returncode}"


def complaints_of(function, items):
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(filter(None, pool.map(function, items)))


def tidy_groups(root, files):
    """The start is a third of the time for a file. But after its first file, the analyzer misjudges va_start()."""
    single = [path for path in files if "va_list" in Path(root, path).read_text(encoding="utf-8")]
    others = [path for path in files if path not in single]
    return [[path] for path in single] + [others[i:i + 10] for i in range(0, len(others), 10)]


def run_clang_tidy(root, files, build):
    database = tidy.read_database(build)
    passes = tidy.Passes(root, build, database, settings=[f"{PROJECT}/.clang-tidy", __file__, tidy.__file__])
    includes = [f"--extra-arg=-I{folder}" for folder in include_folders(os.path.abspath(f"{root}/src"))]
    unchecked = [path for path in files if not passes.has(path)]

    def check(group):
        # A header is checked as a file of its own, and never through a file that includes it: old ones stay exempt.
        # Compiler warnings are the matter of the build. The options that a header borrows may lack src/.
        complaint = complaint_of(root, [tidy.PROGRAM, f"--config-file={PROJECT}/.clang-tidy", "-p", folder, "--quiet",
                                        "--extra-arg=-w", *includes, *group])
        if not complaint:
            for path in group:
                passes.add(path)
        return complaint

    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "compile_commands.json").write_text(json.dumps(list(database.values())), encoding="utf-8")
        complaints = complaints_of(check, tidy_groups(root, unchecked))
    return report(complaints, f"clang-tidy on {len(unchecked)} of {len(files)} new files", len(files))


def run_tsc(root, files):
    """tsc takes either settings or files as arguments, so temporary settings name the files."""
    paths = [os.path.abspath(os.path.join(root, path)) for path in files + walk(root, [".d.ts"])]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "tsconfig.json").write_text(json.dumps({"extends": f"{COCKPIT}/tsconfig.json", "files": paths}))
        complaint = complaint_of(root, [*page_linters.TSC, "--project", folder])
    return report([complaint] if complaint else [], f"tsc on {len(files)} new files", len(files))


def what_is_missing(linter):
    if LANGUAGES[linter] == "JavaScript":
        return page_linters.what_is_missing()
    program = tidy.PROGRAM if linter == "clang-tidy" else linter
    return "" if shutil.which(program) else f"needs {program}; run tools/setup --linters"


def run_linter(root, linter, build=None, chosen=()):
    if missing := what_is_missing(linter):
        print(missing)
        return SKIP
    files = new_files(root, linter)
    if linter == "clang-tidy":
        return run_clang_tidy(root, files, build)
    if linter == "tsc":
        return run_tsc(root, files)
    if chosen:
        files = [path for path in files if any(map(Path(path).is_relative_to, chosen))]
    complaints = complaints_of(lambda command: complaint_of(root, command), commands(root, linter, files))
    return report(complaints, f"{linter} on {len(files)} new files", len(files))


def main():
    match sys.argv[1:]:
        case [root, "list"]:
            return check_list(root)
        case [root, "clang-tidy", build]:
            return run_linter(root, "clang-tidy", os.path.abspath(build))
        case [root, "flake8" | "mypy" | "shellcheck" | "eslint" | "tsc" as linter, *chosen]:
            return run_linter(root, linter, chosen=chosen)
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
