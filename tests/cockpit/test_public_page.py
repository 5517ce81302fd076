#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The public status page in Chromium, from quptime-http and as static files. It needs no Cockpit.

The page reloads after a minute, which the test cuts short. With QUPTIME_WHOLE_MINUTES=1, it waits."""

import contextlib
import functools
import http.server
import os
import pathlib
import sys
import tempfile
import threading

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "integration"))

import harness  # noqa: E402
from browser import Browser  # noqa: E402
from harness import Cluster, TcpTarget, wait_for  # noqa: E402
from test_http import HTTP, get, served  # noqa: E402

WHOLE_MINUTES = bool(os.environ.get("QUPTIME_WHOLE_MINUTES"))
RELOAD_NOW = """{
    const meta = document.querySelector("meta[http-equiv=refresh]").cloneNode();
    meta.content = meta.content.replace("60;", "0;");
    document.head.append(meta);
}"""
OLD_POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:"


class Visitor(contextlib.AbstractContextManager):
    def __init__(self):
        self.browser = Browser(namespace=None)

    def __exit__(self, *error):
        self.browser.close()

    def open(self, url, with_scripts=True):
        self.browser.open("about:blank")
        self.browser.send("Network.setCacheDisabled", cacheDisabled=not WHOLE_MINUTES)
        self.browser.send("Emulation.setScriptExecutionDisabled", value=not with_scripts)
        self.browser.send("Page.navigate", url=url)
        self.wait_for_page()

    def wait_for_page(self):
        wait_for("the next page", lambda: self.browser.evaluate(
            "document.readyState === 'complete' && !!document.querySelector('h1') && !document.body.dataset.seen"),
            90, every=1 if WHOLE_MINUTES else 0.05)
        self.browser.evaluate("document.body.dataset.seen = 'yes'")

    def reload(self):
        if not WHOLE_MINUTES:
            self.browser.evaluate(RELOAD_NOW)
        self.wait_for_page()

    def row(self, name, expression):
        return self.browser.evaluate(f"""(row => {expression})([...document.querySelectorAll(".group .name")]
            .find(each => each.textContent === "{name}").closest("details"))""")

    def click(self, name):
        self.row(name, "row.firstElementChild.scrollIntoView({block: 'center'})")
        self.browser.press_mouse(300, self.top(name) + 20)

    def top(self, name):
        return self.row(name, "row.getBoundingClientRect().top")

    def opened(self):
        return [name for name in ("Shop", "job-12", "Office") if self.row(name, "row.open")]

    def headline(self):
        return self.browser.evaluate("document.querySelector('h1').textContent")


@contextlib.contextmanager
def static_server(directory, policy=None):
    class Handler(http.server.SimpleHTTPRequestHandler):
        def end_headers(self):
            if policy:
                self.send_header("Content-Security-Policy", policy)
            super().end_headers()

        def log_message(self, *arguments):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Handler, directory=directory)) as server:
        threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def add_page(node, target):
    """The group Shop has twenty jobs, and Office has the target."""
    jobs = [f"{{name: job-{i:02}, type: beat, every: 24h, tags: [shop]}}" for i in range(20)]
    node.quctl("config", "apply", "--adopt", "-", input=f"checks: [{', '.join(jobs)}]")
    node.quctl("check", "add", "tcp", "mail", f"127.0.0.1:{target.port}", *([] if WHOLE_MINUTES else ["--interval=1s"]))
    node.quctl("page", "add", "public", "--group=Shop=tag:shop", "--group=Office=mail", "--folded=Shop,Office")


def check_place_survives(visitor, url, target, publish):
    """publish(text) waits until the page has that headline."""
    publish("mail is operational")
    visitor.open(url)
    assert visitor.opened() == []
    visitor.click("Shop")
    visitor.click("job-12")
    top = visitor.top("job-12")

    def reload_and_expect(opened):
        visitor.reload()
        assert visitor.opened() == opened, visitor.opened()
        assert abs(visitor.top("job-12") - top) <= 1, (visitor.top("job-12"), top)
        return visitor.browser.evaluate("scrollY")

    scrolled = reload_and_expect(["Shop", "job-12"])
    assert scrolled > 500, scrolled
    target.stop()
    publish("mail is down")
    assert reload_and_expect(["Shop", "job-12", "Office"]) > scrolled + 100  # below the new incident
    reload_and_expect(["Shop", "job-12", "Office"])
    assert visitor.headline() == "mail is down"

    # A visitor can close a group with trouble, and keeps the focus of the keyboard.
    visitor.row("Office", "row.firstElementChild.focus()")
    visitor.browser.press("Enter")
    visitor.browser.evaluate("scrollTo(0, 0)")
    visitor.reload()
    assert visitor.opened() == ["Shop", "job-12"] and visitor.browser.evaluate("scrollY") == 0
    assert visitor.row("Office", "row.contains(document.activeElement)")
    assert visitor.browser.exceptions == []


def test_place_survives_reloads():
    harness.need("chromium-headless-shell")
    if not HTTP.exists():
        return "needs the package libsoup-3.0-dev"
    target = TcpTarget(port=harness.free_port()).start()
    with Cluster(1, timing="" if WHOLE_MINUTES else "confirm-delay=200ms") as cluster, Visitor() as visitor, \
            tempfile.TemporaryDirectory() as www, served(cluster.up().nodes[0], public=True) as root:
        node = cluster.nodes[0]
        add_page(node, target)

        def serve(text):
            wait_for(text, lambda: f"<h1>{text}" in get(root + "/public/")[1], 90, every=0.3)

        def write(text):
            wait_for(text, lambda: node.quctl("page", "write", "public", www, check=False)
                     and f"<h1>{text}" in pathlib.Path(www, "index.html").read_text(), 90, every=0.3)

        check_place_survives(visitor, root + "/public/", target, serve)
        target.start()
        with static_server(www) as plain, static_server(www, OLD_POLICY) as strict:
            check_place_survives(visitor, plain, target, write)

            # The page also reloads if the browser or the server's own policy keeps the script from running.
            for url, with_scripts in (plain, False), (strict, True):
                write("mail is down")
                visitor.open(url, with_scripts)
                assert visitor.opened() == ["Office"]
                assert visitor.browser.evaluate("history.scrollRestoration") == "auto"  # the script has not run
                node.stop()
                write("Status unknown since")
                visitor.reload()
                assert visitor.headline().startswith("Status unknown since")
                node.start()
    return None


if __name__ == "__main__":
    harness.main(globals())
