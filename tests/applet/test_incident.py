# SPDX-License-Identifier: LGPL-2.1-or-later
"""Three sites fail together, and one step in quctl, the dashboard or the applet acknowledges them.
With QUPTIME_LONG=1, the times are the defaults, and the test waits until the last level would be woken."""

import concurrent.futures
import json
import os
import pathlib
import re
import sys
import time

import desktop
from desktop import Desktop, harness, wait_until

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tui"))
from test_worse import DATABASE, TRIFLE, report  # noqa: E402
from tmux import Terminal  # noqa: E402

IS_LONG = os.environ.get("QUPTIME_LONG") == "1"
SITES = {"cart", "login", "search"}
DELAYS = (60, 240, 300) if IS_LONG else (2, 1800, 3600)
TIMING = harness.REAL_DELAYS if IS_LONG else "confirm-delay=200ms,calm=10m"
TITLE = "3 checks are down"


class Shop:
    def __init__(self, cluster):
        self.node = cluster.up().nodes[0]
        self.site, self.levels = harness.HttpTarget().start(), [harness.Webhook().start() for _ in DELAYS]
        for level, delay in zip(self.levels, DELAYS):
            self.node.quctl("alert", "add", "webhook", f"after-{delay}", "--url", level.url, "--default",
                            "--after", f"{delay}s")
        for name in sorted(SITES):
            self.node.quctl("check", "add", "http", name, self.site.url + name, *[] if IS_LONG else ["--interval=1s"])
        self.become("up")

    def checks(self):
        return json.loads(self.node.quctl("--json=short", "check", "list").stdout)

    def become(self, state):
        self.site.status = 200 if state == "up" else 503
        harness.wait_for(state, lambda: {check["state"] for check in self.checks()} == {state}, 120, every=0.5)

    def fail(self):
        self.become("down")
        harness.wait_for("DOWN", lambda: all(name in str(self.levels[0].requests) for name in SITES), 180)

    def has_acknowledged(self, names):
        wait_until(f"{names} are acknowledged", lambda: names == {
            check["name"] for check in self.checks() if any(hold["kind"] == "acknowledged" for hold in check["holds"])})

    def stays_quiet(self):
        self.has_acknowledged(SITES)
        assert all(len(check["holds"]) == 1 for check in self.checks()), self.checks()
        if IS_LONG:
            time.sleep(DELAYS[-1])  # the absence of a message has no event
        assert self.levels[1].requests == self.levels[2].requests == []


def in_a_shell(shop):
    def why(*texts):
        with Terminal(shop.node, 100, 60, [harness.QUCTL, "--no-pager", "why", "cart"]) as terminal:
            return re.search(r'run "quctl ((un)?ack .*)"', terminal.wait("ended with 0", *texts))[1].split()

    shop.fail()
    assert shop.node.quctl("ack", "--incident", "--all", check=False).returncode == 2
    assert '"other"' in shop.node.quctl("ack", "--incident", "other", check=False).stderr
    assert shop.node.quctl(*why("failed with", "login", "search")).stderr == ""
    shop.stays_quiet()

    shop.node.quctl("unack", "cart", "login")
    assert "login failed at the same time" in shop.node.quctl("ack", "cart").stderr
    shop.become("up")
    shop.node.quctl(*why("acknowledged by"))
    shop.has_acknowledged({"search"})


def in_the_dashboard(shop):
    shop.fail()
    with Terminal(shop.node, 100) as terminal:
        terminal.wait(TITLE)
        terminal.keys("/").type("cart").keys("Enter", "Enter").wait("failed with")
        terminal.keys("Escape").gone("failed with")
        terminal.keys("A").wait("[x] login", "[x] search")
        terminal.keys("C-s").wait("Acknowledged 3 checks.", "(ack)")
        shop.stays_quiet()

        shop.node.quctl("unack", "cart", "login")
        terminal.gone("(ack)")
        terminal.keys("Enter").wait("To acknowledge all")
        terminal.keys("Escape").gone("failed with")
        terminal.keys("A", "Tab", "Tab", " ").wait("[ ] login")
        terminal.keys("C-s").wait("Acknowledged cart. login failed at the same time, and is not acknowledged.")
        shop.become("up")
        terminal.wait("up (ack)")
        terminal.keys("A", "y").gone("(ack)")
        shop.has_acknowledged({"search"})


def in_the_applet(shop):
    with Desktop() as d:
        d.start(f"--address={shop.node.socket}")
        wait_until("the rows", lambda: set(d.names("Up")) == SITES)
        shop.fail()
        body = wait_until("the notification", lambda: d.notifications().get(TITLE))[0]
        assert list(d.notifications()) == [TITLE] and all(word in body for word in {*SITES, "503"}), body
        assert all("failed with" in row[1] and row[3] == "Acknowledge All" for row in d.rows()), d.rows()
        d.press_button(TITLE)
        shop.stays_quiet()
        wait_until("withdrawn", lambda: not d.notifications())

        shop.node.quctl("unack", "cart", "login")
        cart = next(check["id"] for check in shop.checks() if check["name"] == "cart")
        d.call("/org/quptime/Applet1", "org.freedesktop.Application.ActivateAction", "details", f"[<'{cart}'>]", "{}")
        wait_until("the details", lambda: "Acknowledge All" in d.line("details"))
        body = wait_until("the rest", lambda: d.notifications().get("The escalation continues") or d.keys("alt+o"))[0]
        assert body == "login failed at the same time, and is not acknowledged."
        shop.become("up")
        wait_until("it lasts", lambda: re.match("cart\tUp for .*acknowledged by .*Unacknowledge", d.line("details")))
        d.keys("alt+u")
        shop.has_acknowledged({"search"})
        wait_until("nothing escalates", lambda: "The escalation continues" not in d.notifications())


def test_why_names_no_incident_after_a_recovery():
    with harness.Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        for name in "dump", "sync":
            node.quctl("check", "add", "beat", name, "--every", "1d")
            node.quctl("beat", name, "--fail")
            cluster.all_see(name, "down")
        assert "failed with sync" in node.quctl("why", "dump").stdout
        node.quctl("beat", "dump")
        cluster.all_see("dump", "up")
        assert "failed with" not in node.quctl("why", "dump").stdout


def test_a_banner_shortens_an_acknowledgement_and_says_so():
    with harness.Cluster(1, timing=TIMING) as cluster, Desktop() as d:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "beat", "web1", "--every", "1h")
        report(node, TRIFLE)
        cluster.all_see("web1", "down")
        node.quctl("ack", "web1", "--for", "30d")
        report(node, DATABASE, TRIFLE)
        d.start(f"--address={node.socket}")
        wait_until("the banner", lambda: d.notifications().get("web1 has a problem"))
        d.press_button("web1 has a problem")
        body = wait_until("the warning", lambda: d.notifications().get("Acknowledged, with a warning"))[0]
        assert body.startswith("This shortens the acknowledgement of web1"), body


def test_each_client_says_that_a_dead_nodes_server_check_escalates():
    with harness.Cluster(3, timing=f"{TIMING},node-silent=2s") as cluster, Desktop() as d:
        master, node, dead = cluster.up().nodes
        name = next(peer["name"] for peer in json.loads(node.quctl("--json=short", "node", "list").stdout)
                    if peer["node_id"] == dead.node_id)
        node.quctl("check", "add", "beat", "dump", "--every", "1d")
        node.quctl("beat", "dump", "--fail")
        dead.kill()
        for check in name, "dump":
            harness.wait_for(f"{check} is down", lambda: node.quctl(
                "ack", check, "--for", "1h", check=False).returncode == 0, 40)
        assert "server check" not in node.quctl("ack", "dump").stderr

        for asked, words in (master, [name]), (node, ["--incident", name]), (node, ["--all"]):
            assert "server check" not in asked.quctl("unack", name).stderr
            warning = asked.quctl("ack", *words).stderr
            assert f"server check of node {name}." in warning and "maintenance start CHECK" in warning, warning

        node.quctl("unack", name)
        with Terminal(node, 80) as terminal:
            terminal.wait(name)
            terminal.keys("/").type(name).keys("Enter", "A").wait(f"Acknowledge {name}")
            terminal.keys("C-s").wait("escalates", "repair")

        # The applet has one notification for all warnings.
        node.quctl("ack", name, "--for", "30d")
        d.start(f"--address={node.socket}")
        wait_until("the row", lambda: any(name in row[0] for row in d.rows()))
        d.call("/org/quptime/Applet1", "org.freedesktop.Application.ActivateAction", "acknowledge",
               f"[<['{dead.node_id}']>]", "{}")
        body = wait_until("the warning", lambda: d.notifications().get("Acknowledged, with a warning"))[0]
        assert "shortens" in body and "escalates by itself" in body and body.endswith("after the repair."), body


def test_one_step_acknowledges_an_incident():
    def play(client):
        with harness.Cluster(1, timing=TIMING) as cluster:
            client(Shop(cluster))

    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        list(pool.map(play, (in_a_shell, in_the_dashboard, in_the_applet)))


if __name__ == "__main__":
    harness.main(globals(), skip=desktop.missing() or harness.lacking("tmux"))
