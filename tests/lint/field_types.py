#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""FIELD() and FIELD_AS() compile only if the member has the C type of its FieldType. This tries each pair.

    field_types.py ROOT CC…
"""

import re
import shlex
import subprocess
import sys
from pathlib import Path

from rooms import include_folders, report

# Each member with the field types that it may have.
MEMBERS: dict[str, list[str]] = {
    "char *text": ["STRING", "JSON"],
    "bool flag": ["BOOL"],
    "uint64_t count": ["UINT", "DURATION", "USEC", "TIME"],
    "usec_t span": ["UINT", "DURATION", "USEC", "TIME"],
    "int64_t difference": ["INT"],
    "int number": ["ENUM"],
    "enum { RED } colour": ["ENUM"],
    "enum { BELOW = -1 } sign": ["ENUM"],
    "char **texts": ["STRV"],
    "struct Other *other": ["OBJECT"],
    "GPtrArray *list": ["LIST"],
    "enum : uint8_t { SMALL } narrow": [],
    "uint16_t port": [],
    "double ratio": [],
    "char buffer[sizeof(void *)]": [],
    "const char *borrowed": [],
    "struct { void *inner; } embedded": [],
}
MACROS = ["FIELD(", 'FIELD_AS("outside", ']

Pair = tuple[str, str]  # the names of a member and of a field type


def name_of(member: str) -> str:
    return re.findall(r"\w+", member.partition("[")[0])[-1]


def read_field_types(root: str) -> list[str]:
    header = Path(root, "src/rules/model/field.h").read_text(encoding="utf-8")
    return re.findall(r"^ +FIELD_(\w+)", header.partition("enum FieldType {")[2].partition("}")[0], re.MULTILINE)


def compile_rows(compiler: list[str], macro: str, pairs: list[Pair]) -> subprocess.CompletedProcess[str]:
    lines = ['#include "model/field.h"', f"typedef struct {{ {'; '.join(MEMBERS)}; }} Sample;"]
    lines += [f"const Field {name}_{kind} = {macro}Sample, {name}, FIELD_{kind});" for name, kind in pairs]
    return subprocess.run([*compiler, "-std=gnu23", "-D_GNU_SOURCE", "-fsyntax-only", "-Wall", "-Werror", "-xc", "-"],
                          input="\n".join(lines) + "\n", stderr=subprocess.PIPE, text=True)


def main(root: str, *cc: str) -> int:
    compiler = [*cc, *(f"-I{folder}" for folder in include_folders(f"{root}/src"))]
    compiler += shlex.split(subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True))
    if "clang" in subprocess.check_output([*cc, "--version"], text=True):
        compiler.append("-ferror-limit=0")

    kinds = read_field_types(root)
    right = [(name_of(member), kind) for member, allowed in MEMBERS.items() for kind in allowed]
    wrong = [(name, kind) for name in map(name_of, MEMBERS) for kind in kinds if (name, kind) not in right]
    complaints = [f"no member is a FIELD_{kind}" for kind in set(kinds) - {kind for _, kind in right}]
    for macro in MACROS:
        if (done := compile_rows(compiler, macro, right)).returncode:
            complaints.append(done.stderr)
        errors = compile_rows(compiler, macro, wrong).stderr
        complaints += [f"{macro}Sample, {name}, FIELD_{kind}) compiles" for name, kind in wrong
                       if f"Sample.{name} does not have the C type of FIELD_{kind}" not in errors]
    return report(sorted(complaints), f"{len(right)} right and {len(wrong)} wrong fields", len(wrong))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
