#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Only src/former/ parses a sentence, it gains no phrase, and the manual has each kind of reason.

    phrases.py ROOT
"""

import os
import re
import sys

from rooms import report, walk

FORMER = "src/former/"
HEADER = FORMER + "phrases.h"
# Remove a name together with its phrase. Never add one.
RELEASED = """
    HTTP_STATUS JOB_FAILED NO_BEAT SERVER_FINDINGS NODE_SILENT NODE_UNCOUNTED NODE_REBOOTS BAD_DISK EXCERPT DISAGREE
    ABSTAIN RUN_UNKNOWN NO_INTERNET NO_ROUTE RESOLVER_FAILS RESOLVER_SLOW RESOLVER_DENIES OVERLOADED STALLED AGAIN
    UNCONFIRMED COUNTS_AS_DOWN UP_SINCE_CLOSED
""".split()
PARSER = re.compile(r'#\s*include.*\b(?:phrases|sentences)\.h|\bPHRASE_[A-Z]')
# A search in a variable or member that has one of quptime's sentences. A stranger's words have other names.
SEARCH = re.compile(
    r"\b(?:strstr|strcasestr|strncmp|sscanf|g_strrstr|g_strstr_len|g_str_has_prefix|g_str_has_suffix)\(\s*[^,()]*"
    r"(?:\b(?:\w+_)?(?:detail|cause)|(?:->|\.)(?:note|answer)|reason(?:->|\.)text)\b[^,()]*,")


def read(root, path):
    with open(os.path.join(root, path), encoding="utf-8") as f:
        return f.read()


def find_users(root, paths):
    for path in paths:
        text = read(root, path)
        for found in (*PARSER.finditer(text), *SEARCH.finditer(text)):
            number = text.count("\n", 0, found.start()) + 1
            yield f"{path}:{number}: only {FORMER} may parse a sentence; give the fact a field"


def find_new_phrases(root):
    for name in re.findall(r"(?m)^#\s*define\s+(\w+)", read(root, HEADER)):
        if name.removeprefix("PHRASE_") not in RELEASED:
            yield f"{HEADER}: {name} is new; give the fact a field, or a kind in model/reason.h"


def find_undocumented_kinds(root):
    section = read(root, "man/quctl-json.7").partition(".SH REASONS")[2].replace("\\-", "-")
    documented = re.findall(r"[a-z-]+", " ".join(re.findall(r"(?m)^\.TP\n(.*)", section)))
    for name in re.findall(r'X\(REASON_\w+, "([^"]+)"', read(root, "src/rules/model/reason.h")):
        if name not in documented:
            yield f"man/quctl-json.7: REASONS lacks the kind {name}"


def main():
    root = sys.argv[1]
    paths = [path for path in walk(root, [".c", ".h"]) if path.startswith("src/") and not path.startswith(FORMER)]
    complaints = [*find_users(root, paths), *find_new_phrases(root), *find_undocumented_kinds(root)]
    return report(complaints, f"phrases in {len(paths)} files", len(paths))


if __name__ == "__main__":
    sys.exit(main())
