#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Real browsers refuse the headers for which test_web.py expects DOWN, and open the others. It needs no daemon."""

import contextlib
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "integration"))

import harness  # noqa: E402
import header_sites  # noqa: E402
from browser import Browser  # noqa: E402
from firefox import Firefox  # noqa: E402
from tls_servers import Servers  # noqa: E402


class Chromium(Browser):
    def launch(self, namespace: str | None) -> None:
        harness.need("chromium-headless-shell")
        super().launch(namespace)
        self.send("Security.setIgnoreCertificateErrors", ignore=True)


def refused_by(kind: type[Browser]) -> set[str]:
    with Servers() as servers, contextlib.closing(kind(None)) as browser:
        header_sites.serve(servers)
        browser.open(f"https://127.0.0.1:{servers.port('h2')}/")
        harness.wait_until("the first page", lambda: browser.evaluate("document.body?.innerText") == "Home")
        fetch = "fetch('{}').then(response => response.text()).catch(() => 'refused')"
        return {header for header in header_sites.HEADERS
                if browser.evaluate(fetch.format(header_sites.path_of(header))) != "Welcome"}


def test_chromium() -> None:
    assert (refused := refused_by(Chromium)) == set(header_sites.REFUSED), refused ^ set(header_sites.REFUSED)


def test_firefox() -> None:
    """It is more lenient in two cases."""
    expected = set(header_sites.REFUSED) - {'X-Policy "a\x01b"', "Transfer-Encoding identity"}
    assert (refused := refused_by(Firefox)) == expected, refused ^ expected


if __name__ == "__main__":
    harness.main(globals())
