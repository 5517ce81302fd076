# SPDX-License-Identifier: LGPL-2.1-or-later
"""The compiler options for clang-tidy, and the files that have passed it.

A file need not be read again while its fingerprint is that of its last pass. The fingerprints are in
~/.cache/quptime/clang-tidy/, so they also serve a new clone.
"""

import contextlib
import functools
import hashlib
import json
import os
import re
import subprocess
from pathlib import Path

PROGRAM = "clang-tidy-22"
INCLUDE = re.compile(rb'^\s*#\s*(?:include|embed)\s*["<]([^">]+)', re.MULTILINE)
PRECOMPILED = re.compile(r" -include(-pch)? \S*libraries\.h\S*")


def read_database(build):
    """One entry of compile_commands.json for each file. The precompiled header would hide a missing #include."""
    entries = {}
    for entry in json.loads(Path(build, "compile_commands.json").read_text(encoding="utf-8")):
        path = os.path.realpath(os.path.join(entry["directory"], entry["file"]))
        entries.setdefault(path, entry | {"command": PRECOMPILED.sub("", entry["command"])})
    return entries


def digest(*parts):
    return hashlib.sha256(repr(parts).encode()).hexdigest()


@functools.cache
def content(path):
    return hashlib.sha256(Path(path).read_bytes()).hexdigest()


@functools.cache
def direct_includes(path, folders):
    """Rather too many: it ignores #if, and takes a header from each folder that has one of that name."""
    names = map(os.fsdecode, INCLUDE.findall(Path(path).read_bytes()))
    candidates = (os.path.join(folder, name) for name in names for folder in (os.path.dirname(path), *folders))
    return {os.path.normpath(candidate) for candidate in candidates if os.path.isfile(candidate)}


def with_includes(path, folders):
    found, unread = {path}, [path]
    while unread:
        new = direct_includes(unread.pop(), folders) - found
        found |= new
        unread += new
    return found


def system_headers():
    """The compiler finds these without an option. An upgrade changes their times."""
    paths = (os.path.join(folder, name) for folder, _, names in os.walk("/usr/include") for name in names)
    return sorted((path, os.lstat(path).st_mtime) for path in paths)


class Passes:
    """settings are the files that decide how clang-tidy runs."""

    def __init__(self, root, build, database, settings):
        self.root, self.build, self.database = os.path.realpath(root), build, database
        self.folder = Path(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"), "quptime/clang-tidy")
        version = subprocess.check_output([PROGRAM, "--version"], text=True)
        self.common = digest(re.findall(r"version \S+", version), list(map(content, settings)), system_headers())
        # A header has no entry, and clang-tidy borrows that of any file nearby. NAME.p is the folder of one program.
        words = {word for entry in database.values() for word in entry["command"].split()}
        self.any_options = sorted(word for word in words if re.match(r"'?-(D|I|std)", word) and not word.endswith(".p"))

    def fingerprint(self, name):
        path = os.path.join(self.root, name)
        options = self.database[path]["command"].split() if path in self.database else self.any_options
        folders = tuple(os.path.join(self.build, word[2:]) for word in options if re.match(r"-I.*(?<!\.p)$", word))
        return digest(self.common, options, content(path), sorted(map(content, with_includes(path, folders))))

    def has(self, name):
        fingerprint = self.fingerprint(name)  # also without a pass, so that add() takes the files as they are now
        with contextlib.suppress(OSError):
            return (self.folder / name).read_text(encoding="ascii") == fingerprint
        return False

    def add(self, name):
        with contextlib.suppress(OSError):  # a package build has no home
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(self.fingerprint(name), encoding="ascii")
