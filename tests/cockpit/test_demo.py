#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The browser client of the running demo, in Chromium."""

import contextlib
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from service import TOP, ServicePage

import harness


def processes_that_use(folder):
    found = []
    for path in pathlib.Path("/proc").glob("[0-9]*/environ"):
        with contextlib.suppress(OSError):
            if folder.encode() in path.read_bytes():
                found.append(path)
    return found


def test_the_demo_is_managed_in_a_browser():
    def quickstart(*words, status=0):
        done = subprocess.run([sys.executable, "-B", TOP / "tools/lib/quickstart.py", *words], stdin=subprocess.DEVNULL,
                              env=os.environ | {"TMPDIR": folder}, capture_output=True, text=True)
        assert done.returncode == status, done
        return done.stdout + done.stderr

    harness.need("cockpit-bridge")
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        assert "The demo is not running" in quickstart("browser", status=1)
        stack.callback(quickstart, "stop")
        assert "again. To manage them in a browser, run:\n    tools/quickstart browser\n" in quickstart()
        said = quickstart("browser")
        assert quickstart("browser") == said
        url, port, password = re.search(r"(http://\w{16}\.localhost:(\d+))/.*Password: +(\w{24})", said, re.S).groups()
        listener, = subprocess.check_output(["ss", "-Hltn", f"sport = {port}"], text=True).splitlines()
        assert f" 127.0.0.1:{port} " in listener, listener

        page = stack.enter_context(ServicePage(url, password))
        page.log_in(link=f"{url}/#/checks/web1")
        page.click("Show URLs")
        page.sees("The address 127.0.0.1 works only on", "dialog .callout")
        page.go("pages")
        page.sees("This host serves the pages at http://127.0.0.1:")

        assert processes_that_use(folder)
        quickstart("stop")
        harness.wait_for("the end of all processes", lambda: not processes_that_use(folder))
        assert not os.listdir(folder)


if __name__ == "__main__":
    harness.main(globals())
