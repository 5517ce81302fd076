#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A busy outage among old trifles, in the browser and the terminal. The daemon's clock skips the minutes between them.

With SCREENSHOTS=FOLDER, each screen is saved for a desktop and a phone, light and dark."""

import json
import os
import struct
import subprocess
import time

from service import TOP, Service, ServicePage

import harness
from harness import Cluster, wait_for
from tmux import Terminal

MIXED = "1 check is down, 1 server has a problem"
TRIFLE, DATABASE = "logrotate.service: exit status 1", "postgresql.service: killed by signal 9"
DISK, MARKUP = "/media/My Disk is over 90 % full", "<b>x</b> is broken"
PHONE, DESKTOP = (360, 640), (1280, 800)


class Night:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.node = cluster, cluster.nodes[0]
        self.clock, self.seconds_ahead = cluster.base / "clock", 0
        self.clock.write_bytes(bytes(4096))
        self.node.more_env = {"LD_PRELOAD": str(harness.BUILD / "tests/chaos/chaos-shim.so"),
                              "CHAOS_SHIM": str(self.clock), "CHAOS_DISK": str(cluster.base)}
        cluster.up()
        hook = harness.Webhook().start()
        for name, delay in ("ops", "0s"), ("the-managers-on-call", "2h"):
            self.node.quctl("alert", "add", "webhook", name, "--url", hook.url, "--default", "--after", delay)

    def skip(self, minutes: int) -> None:
        self.seconds_ahead += 60 * minutes
        with open(self.clock, "r+b") as file:
            file.write(struct.pack("=q", self.seconds_ahead * 10**9))

    def report(self, name: str, *findings: str) -> None:
        subprocess.run(["busctl", f"--address=unix:path={self.node.socket}", "call", "org.quptime1", "/org/quptime1",
                        *f"org.quptime1.Manager Beat sa{{sv}} {name} 3 fail b true findings b true message s".split(),
                        "; ".join(findings)], check=True, capture_output=True)
        self.cluster.all_see(name, "down")

    def add_server(self, name: str, *findings: str) -> None:
        self.node.quctl("check", "add", "beat", name, "--every", "1d")
        self.report(name, *findings)

    def break_the_shop(self) -> None:
        shop = harness.HttpTarget().start()
        shop.status = 503
        self.node.quctl("check", "add", "http", "shop", shop.url)
        self.cluster.all_see("shop", "down")

    def open_page(self) -> ServicePage:
        service = self.cluster.cleanup.enter_context(Service(self.node))
        page: ServicePage = self.cluster.cleanup.enter_context(ServicePage(service.url, service.password))
        page.log_in(size=PHONE)
        return page


def look(page: ServicePage, name: str) -> None:
    for size in DESKTOP, PHONE:
        page.resize(*size)
        page.until("""return [document.documentElement, scope, ...scope.querySelectorAll(".state p")]
            .every(each => each.scrollWidth <= each.clientWidth)""")
        for theme in ("dark", "light") if "SCREENSHOTS" in os.environ else ():
            page.set_theme(theme)
            page.until("return document.documentElement.matches('.dark') == (theme == 'dark')", theme=theme)
            page.screenshot(f"{os.environ['SCREENSHOTS']}/{name}-{size[0]}-{theme}.png")


def first_screen_has(page: ServicePage, title: str, n_lines: int) -> None:
    page.until("""
        window.scrollTo(0, 0);
        const [first, ...others] = document.querySelectorAll(".incident");
        return first.ariaLabel == title &&
            first.querySelector(".primary").getBoundingClientRect().bottom < innerHeight &&
            others.filter(card => card.offsetHeight < 45).length == n_lines;""", title=title, n_lines=n_lines)


def acknowledge_the_database(night: Night, page: ServicePage) -> None:
    night.report("db1", DATABASE, DISK, MARKUP, TRIFLE)
    first_screen_has(page, MIXED, 2)
    page.sees(f"{DATABASE} not acknowledged", ".checks")
    look(page, "worse")
    page.activate("Acknowledge")
    for text in f"db1: {DATABASE} not acknowledged", f"db1: {TRIFLE} acknowledged", MARKUP:
        page.sees(text, "dialog")
    look(page, "dialog")
    night.node.quctl("unack", "web2")
    page.press("Enter")
    page.sees("web2 is not acknowledged", "#messages")
    first_screen_has(page, "web2 has a problem", 2)  # although its card is older
    page.activate("Dismiss")
    page.activate(MIXED)
    page.sees("Unacknowledge", f"[aria-label='{MIXED}']")
    assert page.run("return document.activeElement.ariaExpanded") == "true"
    look(page, "opened")


def test_a_new_outage_among_three_acknowledged_trifles() -> None:
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        night = Night(cluster)
        for name in "db1", "web2", "a-server-with-a-long-name.example.com":
            night.add_server(name, TRIFLE)
            night.node.quctl("ack", name)
            night.skip(5)
        page = night.open_page()
        page.sees("3 servers have problems", "h1")
        night.break_the_shop()
        first_screen_has(page, "shop is down", 3)
        page.sees("status 503", ".incident")
        page.sees("1 check is down, 3 servers have problems", "h1")
        look(page, "trifles")
        acknowledge_the_database(night, page)

        page.go("checks/db1")
        page.activate("How to ignore it")
        page.sees("every failure of this unit", ".report")
        lines = page.run("return [...document.querySelectorAll('.report pre')].map(line => line.textContent)")
        assert lines == ["postgresql.service", "/media/My Disk", "logrotate.service"], lines
        look(page, "findings")
        page.go("history")
        page.sees(TRIFLE, "main")
        assert "the server reports" not in page.text("main")
        look(page, "history")
        assert page.exceptions == []


def test_terminals_show_what_they_acknowledge() -> None:
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        night = Night(cluster)
        for name in "web1", "db1":
            night.add_server(name, TRIFLE)
        night.skip(5)
        night.report("db1", DATABASE, TRIFLE)
        with Terminal(night.node, 100, 60, [harness.QUCTL, "--no-pager", "why", "web1"]) as terminal:
            terminal.wait(f"db1: {DATABASE}", "ack --incident web1", "), not acknowledged")
        with Terminal(night.node, 80) as terminal:
            terminal.wait("2 servers have problems")
            terminal.keys("/").type("web1").keys("Enter", "Enter").wait("failed with")
            terminal.keys("Escape").gone("failed with")
            terminal.keys("A").wait("[x] db1", f"db1: {DATABASE}")
        assert "2 of 2 checks are down" in night.node.quctl("status", "--summary", check=False).stdout

        night.skip(5)
        wait_for("each finding once", lambda: [TRIFLE, DATABASE] in [
            row["causes"] for row in json.loads(night.node.quctl("--json=short", "history", "db1").stdout)], 90)
        night.break_the_shop()
        done = night.node.quctl("ack", "--incident", "web1")
        assert f"db1: {DATABASE}" in done.stderr and "shop failed too" in done.stderr, done
        assert len(done.stdout.splitlines()) == 1, done


def test_only_screens_get_short_durations() -> None:
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        night = Night(cluster)
        night.node.quctl("check", "add", "beat", "job", "--every", "1d")
        subprocess.run(["busctl", f"--address=unix:path={night.node.socket}", "call", "org.quptime1", "/org/quptime1",
                        *"org.quptime1.Manager Beat sa{sv} job 2 duration s 5m at s".split(),
                        time.strftime("%FT%TZ", time.gmtime())], check=True)
        cluster.all_see("job", "up")
        for words in "status", "status --summary", "why job", "check show job":
            assert "took 5m0s" in night.node.quctl(*words.split()).stdout, words
        row, = json.loads(night.node.quctl("--json=short", "status", "--summary").stdout)["checks"]
        assert row["reason"].endswith("took 5m0s") and row["screen_reason"].endswith("took 5m"), row


def test_the_script_takes_the_lines_as_they_are_shown() -> None:
    subjects = ["logrotate.service", "/media/My Disk", "/", "mnt-a\\x2db.mount", "container shop"]
    others = ["postgresql.service", "/media", "/media/My", "container shop2"]
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        night = Night(cluster)
        night.add_server("db1", TRIFLE, DISK, "/ is full", "mnt-a\\x2db.mount: failed", "container shop is unhealthy")
        wait_for("the advice for a pipe", lambda: "To stop watching" in night.node.quctl("why", "db1").stdout)
        with Terminal(night.node, 100, 70, [harness.QUCTL, "--no-pager", "why", "db1"]) as terminal:
            lines = [line for line in terminal.wait("ended with 0").splitlines() if "# hides" in line]
        (cluster.base / "ignore").write_text("\n".join(lines))
        script = """. "$0"; ignored=$(read_ignore_file)
            for name; do ! is_ignored "$name" || printf "%s\\n" "$name"; done"""
        env = os.environ | {"beat_ignore_file": str(cluster.base / "ignore"), "beat_newline": "\n"}
        ignored = subprocess.check_output(["sh", "-c", script, TOP / "src/beat/findings.sh", *subjects, *others],
                                          env=env, text=True)
        assert ignored.splitlines() == subjects, (lines, ignored)


if __name__ == "__main__":
    harness.main(globals(), skip=harness.lacking("chromium-headless-shell", "cockpit-bridge", "tmux", "busctl"))
