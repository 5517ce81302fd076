# SPDX-License-Identifier: LGPL-2.1-or-later
"""The rooms of src/ in their order, as src/meson.build lists them, and what the lints share."""

import os
import re

GROUPS = ["rules", "io", "daemon", "clients"]
FORMER = "former"  # the readers of former formats; the room that decodes a format calls its reader
OLD_FILES = "tests/lint/old-files.txt"


def read_rooms(meson_build):
    """The path of each room below src/, such as "rules/base", in order."""
    with open(meson_build, encoding="utf-8") as f:
        text = f.read()

    def rooms_in(group):
        lists = re.findall(rf"^{group}_(?:rooms|programs) = \[([^]]*)\]", text, re.MULTILINE)
        if not lists:
            raise SystemExit(f"{meson_build}: no list {group}_rooms")
        return [f"{group}/{name}" for name in re.findall(r"'([^']+)'", "".join(lists))]

    return [*rooms_in("rules"), "api", *rooms_in("io"), FORMER, *rooms_in("daemon"), *rooms_in("clients")]


def group_of(path):
    """Of a path below src/. None if it is in no group, as api/ is."""
    first = path.split("/")[0]
    return first if first in GROUPS else None


def room_of(path):
    """Of a file below src/: "rules/base" for rules/base/text.c, and None for quctl.c."""
    return "/".join(path.split("/")[:-1][: 2 if group_of(path) else 1]) or None


def include_folders(source):
    """Where the compiler looks for a header."""
    return [source, *(os.path.join(source, group) for group in GROUPS)]


def find_included(source, name):
    """The path below src/ that `#include "name"` means, or None. A name has a room, but no group."""
    if group_of(name) or ".." in name:
        return None
    paths = (os.path.join(folder, name) for folder in include_folders(source))
    return next((os.path.relpath(path, source) for path in paths if os.path.exists(path)), None)


def holds_sources(root, path, hidden):
    """False for build folders, the bad examples, and what Git, Python and npm keep in a checkout."""
    name = os.path.basename(path)
    if path.startswith("build") or path == "tests/lint/bad" or name in (".git", "__pycache__", "node_modules"):
        return False
    if any(os.path.exists(os.path.join(root, path, mark)) for mark in ("meson-private", "pyvenv.cfg")):
        return False
    return hidden or not name.startswith(".") or name in (".ci", ".github")


def walk(root, suffixes, hidden=False):
    """Paths below root with one of the suffixes, relative to it, sorted. hidden: also in unknown hidden folders."""
    found = []
    for folder, folders, files in os.walk(root):
        relative = os.path.relpath(folder, root)
        folders[:] = [
            name for name in folders if holds_sources(root, os.path.normpath(os.path.join(relative, name)), hidden)
        ]
        found += [
            os.path.normpath(os.path.join(relative, name))
            for name in files
            if not suffixes or name.endswith(tuple(suffixes))
        ]
    return sorted(found)


def read_old_files(root):
    """Maps each entry to the number of its line."""
    with open(os.path.join(root, OLD_FILES), encoding="utf-8") as f:
        lines = f.read().splitlines()
    return {line: number for number, line in enumerate(lines, 1) if line and not line.startswith("#")}


def report(complaints, what, n_read):
    """Prints complaints and returns the exit code. A lint that has read nothing fails, because it guards nothing."""
    if n_read == 0:
        complaints = [*complaints, "found no file to read"]
    for complaint in complaints:
        print(complaint)
    print(f"{what}: {len(complaints)} complaints")
    return 1 if complaints else 0
