# SPDX-License-Identifier: LGPL-2.1-or-later
"""The validators of the desktop entry and of the AppStream metadata find nothing."""

import pathlib
import re
import subprocess

from desktop import ID, harness

DATA = pathlib.Path(__file__).resolve().parents[2] / "src/clients/applet/data"


def findings(*command):
    done = subprocess.run(command, capture_output=True, text=True, timeout=harness.HANG_SECONDS)
    assert done.returncode == 0, done
    return done.stdout + done.stderr


def test_desktop_entry():
    said = findings("desktop-file-validate", DATA / f"{ID}.desktop")
    assert said == "", said
    return None


def test_appstream():
    metadata = harness.BUILD / f"src/clients/applet/data/{ID}.metainfo.xml"
    if not metadata.exists():
        return "needs the package libadwaita-1-dev"
    said = findings("appstreamcli", "validate", "--no-net", "--no-color", metadata)
    assert not re.search(r"^\s*[EWI]: ", said, re.M), said
    return None


if __name__ == "__main__":
    harness.main(globals())
