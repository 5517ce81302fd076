# SPDX-License-Identifier: LGPL-2.1-or-later
"""The commands of the page's linters, which tools/lib/install-page-linters puts into page/node_modules."""

import subprocess
from pathlib import Path

FOLDER = Path(__file__).resolve().parent / "page"
INSTALL = FOLDER.parents[2] / "tools/lib/install-page-linters"
ESLINT = [f"{FOLDER}/node_modules/.bin/eslint", f"--config={FOLDER}/eslint.config.js",
          f"--format={FOLDER}/eslint-format.js", "--max-warnings=0"]
TSC = [f"{FOLDER}/node_modules/.bin/tsc", "--pretty", "false"]


def what_is_missing() -> str:
    """A sentence, or "" if the linters can run."""
    done = subprocess.run([INSTALL, "--check"], stderr=subprocess.PIPE, text=True)
    return done.stderr.strip() if done.returncode else ""
