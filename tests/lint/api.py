#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The files of the HTTP API paste no JSON, and recognize no method by its name.

    api.py ROOT
"""

import os
import re
import sys

from rooms import report, walk

FILES = re.compile(r"src/(api/|daemon/bus/token-|clients/http/(api|openapi))")
METHODS = "src/api/methods.c"

TOKEN = re.compile(r"""/\*.*?\*/|(?P<literal>"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')"""
                   r"""|(?P<name>\w+)\s*\(|[()]""", re.S)
BUILDS_TEXT = re.compile(r"g_string_\w+|g_strconcat|g_strdup|g_strdup_printf|g_strjoinv?|g_snprintf|snprintf")
COMPARES_TEXT = re.compile(r"g_str_equal|g_strcmp0|strcmp")
# Only punctuation of JSON, a quoted name with its colon, or a text that opens an object or an array.
PASTED = re.compile(r"""^.[][{},:]+.$|\\":|^"(%s)?[{[]""")


def read(root, path):
    with open(os.path.join(root, path), encoding="utf-8") as f:
        return f.read()


def find_arguments(source):
    """Yields the line, the innermost function and the text of each literal that is part of a call."""
    calls = []
    for token in TOKEN.finditer(source):
        if token["literal"]:
            function = next((name for name in reversed(calls) if name), "")
            yield source.count("\n", 0, token.start()) + 1, function, token["literal"]
        elif token["name"] or token[0] == "(":
            calls.append(token["name"])
        elif token[0] == ")":
            calls.pop()


def find_faults(root, path, methods):
    for line, function, literal in find_arguments(read(root, path)):
        if BUILDS_TEXT.fullmatch(function) and PASTED.search(literal):
            yield f"{path}:{line}: pastes JSON; use codec_encode() or wire/json-writer.h"
        if COMPARES_TEXT.fullmatch(function) and literal in methods:
            yield f"{path}:{line}: compares the name {literal}; give the method a flag in {METHODS}"


def main():
    root = sys.argv[1]
    methods = set(re.findall(r'(?m)^\s*\{ ("\w+"),', read(root, METHODS)))
    paths = [path for path in walk(root, [".c"]) if FILES.match(path)]
    complaints = [fault for path in paths for fault in find_faults(root, path, methods)]
    return report(complaints, f"the API in {len(paths)} files", len(paths))


if __name__ == "__main__":
    sys.exit(main())
