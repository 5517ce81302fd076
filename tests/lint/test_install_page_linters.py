#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""When the page's linters are installed. The tools run in a copy of the tree, with mocks of node and npm."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
INSTALL = "tools/lib/install-page-linters"
LOCK = "tests/lint/page/package-lock.json"
NPM = "rm -rf node_modules; mkdir node_modules; echo >>../../../npm-calls"


class Install(unittest.TestCase):
    def setUp(self) -> None:
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["cp", "--parents", INSTALL, LOCK, "tools/test", "tools/lib/progress", self.tree],
                       cwd=TOP, check=True)
        (self.tree / "bin").mkdir()
        self.mock("bin/node", "echo v26.0.0")
        self.mock("bin/npm", NPM)
        for name in "setup", "test-named", "test-parts":
            self.mock(f"tools/{name}", "")

    def mock(self, name: str, script: str) -> None:
        (self.tree / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.tree / name).chmod(0o755)

    def call(self, *command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.tree, capture_output=True, text=True,
                              env={**os.environ, "PATH": f"{self.tree}/bin:{os.environ['PATH']}"})

    def n_installs(self) -> int:
        calls = self.tree / "npm-calls"
        return len(calls.read_text()) if calls.exists() else 0

    def test_only_a_changed_lock_file_installs_again(self) -> None:
        for expected in 1, 2:
            self.assertIn(f"Run {INSTALL}", self.call(INSTALL, "--check").stderr)
            for command in [INSTALL], [INSTALL], [INSTALL, "--check"]:
                self.assertEqual((self.call(*command).returncode, self.n_installs()), (0, expected))
            (self.tree / LOCK).write_text("{}")

    def test_a_failed_installation_does_not_count(self) -> None:
        self.mock("bin/npm", f"{NPM}; exit 1")
        self.assertEqual((self.call(INSTALL).returncode, self.call(INSTALL, "--check").returncode), (1, 1))

    def test_an_old_or_broken_node_is_refused_also_after_an_installation(self) -> None:
        self.call(INSTALL)
        for script, reason in ("echo v25.9.0", "is v25.9.0"), ("echo v8.1.0", "is v8.1.0"), ("false", "does not run"):
            self.mock("bin/node", script)
            done = self.call(INSTALL)
            self.assertEqual(done.returncode, 1)
            self.assertRegex(done.stderr, f"need Node.js 26, but .*{reason}")
        self.assertEqual(self.call("tools/test", "--here").returncode, 0, "the other tests must still run")

    def test_only_a_run_with_these_linters_installs_them(self) -> None:
        with_linters = ["lint", "store-file lint-tsc", "src/cockpit", "src/cockpit/views/alerts.js", "--here",
                        "--here --part rest", "--here --part basic --part lint", "--fast --suite lint"]
        without = ["store-file", "lint-words", "src/import", "--quick", "--list", "--no-setup --all", "--no-setup lint",
                   "--here --part booted", "--fast --suite unit"]
        for arguments in with_linters + without:
            with self.subTest(arguments):
                shutil.rmtree(self.tree / "tests/lint/page/node_modules", ignore_errors=True)
                before = self.n_installs()
                self.assertEqual(self.call("tools/test", *arguments.split()).returncode, 0)
                self.assertEqual(self.n_installs() - before, int(arguments in with_linters))


if __name__ == "__main__":
    unittest.main()
