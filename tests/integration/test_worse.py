# SPDX-License-Identifier: LGPL-2.1-or-later
"""A server gets worse: the journal, "quctl monitor" and the status."""

import json
import subprocess

import harness
from harness import Cluster, main, wait_for

TRIFLE, DATABASE = "logrotate.service: exit status 1", "postgresql.service: signal 9"


def report(node, *findings):
    subprocess.run(["busctl", f"--address=unix:path={node.socket}", "call", "org.quptime1", "/org/quptime1",
                    "org.quptime1.Manager", "Beat", "sa{sv}", "web1", "3", "fail", "b", "true", "findings", "b", "true",
                    "message", "s", "; ".join(findings)], check=True, capture_output=True)


def shown(node):
    return json.loads(node.quctl("--json=short", "check", "list", "web1").stdout)[0]


def is_acknowledged(node):
    return any(hold["kind"] == "acknowledged" for hold in shown(node)["holds"])


def test_a_finding_and_a_silence():
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        node = cluster.up().nodes[0]
        path = node.log.with_suffix(".monitor")
        monitor = cluster.cleanup.enter_context(subprocess.Popen(
            [harness.QUCTL, "--json=short", "monitor"], env=node.env(),
            stdout=cluster.cleanup.enter_context(path.open("w"))))
        cluster.cleanup.callback(monitor.terminate)
        wait_for("the monitor is connected", path.read_text)

        def events():
            return [json.loads(line) for line in path.read_text().splitlines() if '"worse"' in line]

        node.quctl("check", "add", "beat", "web1", "--every", "1h")
        report(node, TRIFLE)
        began = wait_for("the outage", lambda: shown(node)["worse_at"])
        node.quctl("ack", "web1")
        for _ in range(3):
            report(node, DATABASE, TRIFLE)
            wait_for("it can be acknowledged again", lambda: not is_acknowledged(node))
            report(node, TRIFLE)
            wait_for("the acknowledgement applies again", lambda: is_acknowledged(node))

        node.quctl("check", "edit", "web1", "--every", "1s", "--grace", "1s")
        wait_for("the silence", lambda: events()[1:] and "got worse: the server has stopped reporting" in node.text())
        assert [event["cause"] for event in events()] == ["finding", "silence"]
        assert events()[0]["detail"] == DATABASE and node.text().count(f"web1 got worse: {DATABASE}") == 1
        assert shown(node)["worse_at"] != began


def test_a_notified_outage_is_not_behind_a_later_one():
    """With that hold, the example rules for Prometheus would resolve their alert."""
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        node, hook = cluster.up().nodes[0], harness.Webhook().start()
        node.quctl("alert", "add", "webhook", "ops", "--default", "--url", hook.url)
        node.quctl("check", "add", "beat", "web1", "--every", "1h")
        report(node, TRIFLE)
        wait_for("DOWN", lambda: hook.requests)
        node.quctl("check", "add", "tcp", "gateway", "127.0.0.1:1", "--interval", "1s")
        node.quctl("check", "edit", "web1", "--depends-on", "gateway")
        cluster.all_see("gateway", "down")
        report(node, DATABASE, TRIFLE)
        wait_for("the forecast", lambda: "STILL DOWN is held back (behind)" in node.quctl("why", "web1").stdout)
        assert not shown(node)["holds"]


if __name__ == "__main__":
    main(globals())
