#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Only the two files at the door use the released phrases, no phrase is added, and the manual has each kind of reason.

    phrases.py ROOT
"""

import os
import re
import sys

from rooms import report, walk

HEADER = "src/rules/model/phrases.h"
DOOR = ("src/rules/model/from-phrase.c", "src/rules/model/to-phrase.c")
# Remove a name together with its phrase. Never add one.
RELEASED = """
    HTTP_STATUS JOB_FAILED NO_BEAT JOB_RUNS NODE_SILENT NODE_UNCOUNTED NODE_REBOOTS BAD_DISK EXCERPT DISAGREE
    ABSTAIN REDIRECTED ANY_PAGE RUN_UNKNOWN NO_INTERNET NO_ROUTE RESOLVER_FAILS RESOLVER_SILENT AGAIN UNCONFIRMED
    COUNTS_AS_DOWN UP_SINCE_CLOSED NO_QUORUM NO_SUCH_METHOD SKIPPED
""".split()


def read(root, path):
    with open(os.path.join(root, path), encoding="utf-8") as f:
        return f.read()


def find_users(root, paths):
    for path in paths:
        for number, line in enumerate(read(root, path).splitlines(), 1):
            if re.search(r'#\s*include.*\bphrases\.h|\bPHRASE_[A-Z]', line):
                yield f"{path}:{number}: only {' and '.join(DOOR)} may use phrases"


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
    paths = [path for path in walk(root, [".c", ".h"]) if path.startswith("src/") and path not in (HEADER, *DOOR)]
    complaints = [*find_users(root, paths), *find_new_phrases(root), *find_undocumented_kinds(root)]
    return report(complaints, f"phrases in {len(paths)} files", len(paths))


if __name__ == "__main__":
    sys.exit(main())
