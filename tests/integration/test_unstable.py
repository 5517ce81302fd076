#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A target that fails some of its requests gets the mark "unstable", and every live output shows it."""

import collections
import contextlib
import http.server
import json
import re
import subprocess
import threading

import harness
from harness import Cluster, wait_for
from test_http import HTTP, get, served


class FlakyTarget(http.server.ThreadingHTTPServer):
    """Answers every third request of a node with 502, if its name is in .flaky. It knows a node by its token."""

    daemon_threads = True

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            node = self.headers["Authorization"].split()[-1].removeprefix("token-of-")
            self.server.requests[node] += 1
            fails = node in self.server.flaky and self.server.requests[node] % 3 == 0
            self.send_response(502 if fails else 200)
            self.end_headers()

        def log_message(self, *_):
            pass

    def __init__(self, cluster):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.flaky, self.requests = set(), collections.Counter()
        self.url = f"http://127.0.0.1:{self.server_address[1]}/"
        threading.Thread(target=self.serve_forever, daemon=True).start()
        cluster.cleanup.callback(self.shutdown)


@contextlib.contextmanager
def watched_shop(calm="0"):
    """Three nodes, and the target of their check "shop", which is up."""
    with Cluster(3, timing=f"confirm-delay=200ms,calm={calm}") as cluster:
        for node in cluster.nodes:
            node.set_credentials(shop=f"token-of-{node.name}")
        cluster.up()
        target = FlakyTarget(cluster)
        cluster.nodes[0].quctl("check", "add", "http", "shop", target.url, "--interval", "1s",
                               "--bearer-credential", "shop")
        cluster.all_see("shop", "up")
        yield cluster, target


def wait_for_member(cluster, member, pattern):
    for node in cluster.running():
        wait_for(f"{member} of shop matches {pattern} on {node.name}",
                 lambda node=node: re.fullmatch(pattern, node.check_state("shop")[member]), 60)


def drawn_probes(node):
    """The marks of each node in "quctl why"."""
    text = node.quctl("why", "shop").stdout.partition("RECENT PROBES")[2].partition("RULE")[0]
    return dict(re.findall(r"^(node\d) +\S+ +\S+ *([.x?]*)$", text, re.MULTILINE))


@contextlib.contextmanager
def monitored(node):
    """A function that returns the events of "quctl monitor" about stability."""
    path = node.log.with_suffix(".monitor")
    with path.open("w") as file, subprocess.Popen(
            [harness.QUCTL, "--json=short", "monitor"], env=node.env(), stdout=file) as process:
        try:
            wait_for("the monitor is connected", path.read_text)
            yield lambda: [json.loads(line) for line in path.read_text().splitlines() if '"stability"' in line]
        finally:
            process.terminate()


def assert_lists_show_the_mark(node):
    reason = r"\d+ of the last \d+ probes failed: .*502"
    summary = node.quctl("status", "--summary").stdout
    assert summary.startswith("shop is up, but unstable."), summary
    assert re.search(rf"^shop +up, unstable +\w+ +{reason}", summary, re.MULTILINE), summary
    # In a pipe, the state and the exit status are those of a check that is up.
    for verb in (["status"], ["check", "list"]):
        text = node.quctl(*verb).stdout
        assert re.search(rf" shop +up +\d/3 +- +unstable: {reason}", text), text
    why = node.quctl("why", "shop").stdout
    assert re.search(rf"^unstable +for \w+: {reason}", why, re.MULTILINE), why
    assert "quctl check edit shop --unstable off" in why, why


def assert_web_shows_the_mark(node):
    with served(node) as metrics, served(node, private=True) as private:
        text = get(metrics)[1]
        assert re.search(r'^quptime_check_unstable\{.*name="shop".*\} 1$', text, re.MULTILINE), text
        ratio = re.search(r'^quptime_check_failed_probes_ratio\{.*name="shop".*\} (.*)$', text, re.MULTILINE)
        assert 0.1 < float(ratio[1]) < 0.4, text
        page = get(private + "/")[1]
        assert "up, unstable for" in page and "probes failed" in page, page


def test_every_output_shows_the_mark():
    with watched_shop() as (cluster, target), monitored(cluster.nodes[1]) as events:
        master, follower = cluster.nodes[:2]
        target.flaky = {node.name for node in cluster.nodes}
        wait_for_member(cluster, "instability", "failing")
        wait_for_member(cluster, "unstable_detail", ".*502.*")

        for node in (master, follower):
            assert_lists_show_the_mark(node)
            probes = drawn_probes(node)
            assert len(probes) == 3 and all("..x..x" in marks for marks in probes.values()), probes
        if HTTP.exists():
            assert_web_shows_the_mark(follower)

        follower.quctl("check", "edit", "shop", "--unstable", "off")
        wait_for_member(cluster, "instability", "none")
        wait_for("the monitor has the end", lambda: len(events()) == 2)
        assert [(event["check"], event["from"], event["to"]) for event in events()] == [
            ("shop", "none", "failing"), ("shop", "failing", "none")], events()
        for node in cluster.nodes:
            wait_for(f"{node.name} has logged the end", lambda node=node: "no longer unstable" in node.text())
            assert re.findall(r"Check shop is (.*?unstable)", node.text()) == ["unstable", "no longer unstable"]
            assert re.search(r"Check shop is unstable: \d+ of the last .*502", node.text())


def test_the_period_ends_with_the_failures():
    with watched_shop(calm="80s") as (cluster, target):
        follower = cluster.nodes[1]
        target.flaky = {node.name for node in cluster.nodes}
        wait_for_member(cluster, "instability", "failing")
        target.flaky = set()
        wait_for_member(cluster, "instability", "settling")  # for the second half of the calm time

        for verb in (["status"], ["status", "--summary"], ["why", "shop"]):
            text = follower.quctl(*verb).stdout
            assert re.search(r"no brief failure since \d\d:\d\d; waiting", text), text

        def ended_periods():
            rows = json.loads(follower.quctl("--json=short", "history", "shop", "--unstable").stdout)
            return [row for row in rows if row["kind"] == "unstable" and row["end"]]

        (period,) = wait_for("the period has its end", ended_periods)
        (check,) = json.loads(follower.quctl("--json=short", "check", "list", "shop").stdout)
        for name, member in (("start", "unstable_since"), ("end", "unstable_until")):
            assert period[name][:19] == check[member][:19], (period, check)
        assert "502" in period["cause"], period
        assert re.search("[▒~] unstable", follower.quctl("check", "show", "shop").stdout)


def test_one_node_that_fails_is_named():
    with watched_shop() as (cluster, target):
        master, follower, loner = cluster.nodes
        target.flaky = {loner.name}
        wait_for_member(cluster, "dissent", rf"{loner.name}: \d+ of the last \d+ probes failed: .*502.*")
        assert follower.check_state("shop")["instability"] == "none"
        summary = follower.quctl("status", "--summary").stdout
        assert re.search(rf"^shop +up +\w+ +{loner.name}: ", summary, re.MULTILINE), summary
        assert {name for name, marks in drawn_probes(follower).items() if "x" in marks} == {loner.name}

        # The probes come from each node, not from the master.
        master.kill()
        probes = drawn_probes(follower)
        assert not probes[master.name] and "x" in probes[loner.name] and probes[follower.name], probes


if __name__ == "__main__":
    harness.main(globals())
