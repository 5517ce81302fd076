#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the page of a check says if its login, or the request after it, has failed."""

import re

from service import Service, ServicePage

import harness
from test_login_first import Monitor
from test_sessions import Site, watch


def test_the_failed_step_and_the_next_login():
    with Monitor() as monitor, Service(monitor.node) as service, ServicePage(service.url, service.password) as page:
        refusing, broken = Site(monitor), Site(monitor)
        refusing.password = "another"
        monitor.add("refused", refusing.options)
        watch(monitor, "broken", broken.options)
        broken.show = lambda _: (503, "")
        page.log_in()
        for name, step in ("broken", "The request after the login"), ("refused", "The login"):
            page.go(f"checks/{name}")
            page.sees(f"{step} has failed.")
            assert re.search(r"The next login is in \d+m", page.text("main")), page.text("main")
        assert "Not reached" not in page.text("main")

        refusing.password = "a third"
        page.click("Edit")
        page.click("Try")
        page.click('Show "Login body"')
        assert "--" not in page.text("dialog .outcome"), page.text("dialog .outcome")
        page.click("Cancel")
        for place in "checks/refused", "checks":
            page.go(place)
            page.sees("refused", "main")
            assert "--" not in page.run("return document.querySelector('main').textContent")
        assert not page.exceptions, page.exceptions


if __name__ == "__main__":
    harness.main(globals())
