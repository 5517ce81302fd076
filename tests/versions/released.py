# SPDX-License-Identifier: LGPL-2.1-or-later
"""The real programs of the last two releases. They are built from the Git history, unless $QUPTIME_RELEASES names a
folder with ready builds, such as 2.0.0/build/."""

import functools
import os
import pathlib
import sys

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / folder) for folder in ("integration", "bench")]

import builds  # noqa: E402

LAST, TOO_OLD = "2.0.0", "1.8.0"
COMMITS = {LAST: "789bfee7", TOO_OLD: "8534159c"}
PROGRAMS = {LAST: [*builds.PROGRAMS, "src/clients/http/quptime-http"], TOO_OLD: builds.PROGRAMS}


@functools.cache
def programs(version):
    """The folder src/ of its build."""
    ready = os.environ.get("QUPTIME_RELEASES")
    if ready:
        return pathlib.Path(ready).resolve() / version / "build/src"
    return builds.release(COMMITS[version], PROGRAMS[version], level="0") / "src"
