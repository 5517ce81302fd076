#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The preset alertmanager-api against Debian's Alertmanager, whose times are shortened."""

import contextlib
import datetime
import json
import pathlib
import re
import shutil
import subprocess
import time
import urllib.parse
import urllib.request

import yaml

from harness import Cluster, HttpTarget, Webhook, die_with_parent, free_port, main, wait_for
from test_http import get, served

PROGRAM = shutil.which("prometheus-alertmanager")
CASES = pathlib.Path(__file__).resolve().parents[1] / "data/channels/by_hand.jsonl"
MANUAL = pathlib.Path(__file__).resolve().parents[2] / "docs/presets.md"


class Alertmanager:
    """Each alert is a group of its own, and goes to a receiver that records it. Those of `routes` record nothing."""

    def __init__(self, cluster, routes=()):
        self.receiver = Webhook().start()
        cluster.cleanup.callback(self.receiver.stop)
        address, config = f"127.0.0.1:{free_port()}", cluster.base / "alertmanager.yml"
        self.url = f"http://{address}"
        config.write_text(json.dumps({
            "global": {"resolve_timeout": "2s"},
            "route": {"receiver": "hook", "group_by": ["..."], "group_wait": "1s", "group_interval": "1s",
                      "routes": routes},
            "receivers": [{"name": "hook", "webhook_configs": [{"url": self.receiver.url}]},
                          *({"name": route["receiver"]} for route in routes)]}))
        self.command = [PROGRAM, f"--config.file={config}", f"--storage.path={cluster.base / 'alertmanager'}",
                        "--log.level=warn", f"--web.listen-address={address}", "--cluster.listen-address="]
        cluster.cleanup.callback(self.stop)
        self.start()

    def start(self):
        self.process = subprocess.Popen(self.command, preexec_fn=die_with_parent)
        wait_for("Alertmanager answers", self.is_ready)

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def is_ready(self):
        with contextlib.suppress(OSError):
            return self.alerts() is not None
        return False

    def alerts(self, posted=None, matching=None):
        """Posts alerts, or returns the ones that fire."""
        query = f"?filter={urllib.parse.quote(matching)}" if matching else ""
        request = urllib.request.Request(f"{self.url}/api/v2/alerts{query}", posted and json.dumps(posted).encode(),
                                         {"Content-Type": "application/json"})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=10) as answer:
            return json.loads(answer.read() or "null")

    def notified(self, status, summary):
        return [alert for _, _, body, _ in list(self.receiver.requests) for alert in body["alerts"]
                if alert["status"] == status and alert["annotations"].get("summary", "").startswith(summary)]


def test_an_outage_fires_until_it_ends():
    if not PROGRAM:
        return "needs prometheus-alertmanager"
    with Cluster(1, timing="confirm-delay=200ms,grace=0") as cluster:
        manager, target, node = Alertmanager(cluster), HttpTarget().start(), cluster.up().nodes[0]
        cluster.cleanup.callback(target.stop)
        target.status = 503
        node.quctl("alert", "add", "alertmanager-api", "am", "--server", manager.url, "--default")
        node.quctl("check", "add", "http", "shop", target.url, "--interval", "1s")
        fired = wait_for("DOWN fires", lambda: manager.notified("firing", "DOWN shop"))[0]

        node.quctl("ack", "shop")
        node.quctl("alert", "test", "am")
        node.quctl("check", "test", "shop")
        wait_for("both tests outlast group_wait", lambda: len(manager.notified("firing", "TEST")) == 2)
        assert not manager.notified("firing", "TEST RECOVERED")
        for test in manager.alerts():
            if test["labels"] != fired["labels"]:
                start, end = (datetime.datetime.fromisoformat(test[key]) for key in ("startsAt", "endsAt"))
                assert end - start == datetime.timedelta(minutes=1), test
                assert "RECOVERED" not in test["annotations"]["summary"], test

        manager.alerts([{"labels": {"alertname": "clock"}, "annotations": {"summary": "without an end"}}])
        wait_for("resolve_timeout has passed", lambda: manager.notified("resolved", "without an end"))
        assert fired["labels"] in [alert["labels"] for alert in manager.alerts()]
        assert len(manager.notified("resolved", "")) == 1

        node.quctl("check", "edit", "shop", "--name", "store")
        node.quctl("alert", "edit", "am", "--severity", "page")
        target.status = 200
        resolved = wait_for("RECOVERED resolves", lambda: manager.notified("resolved", "RECOVERED store"))[0]
        assert resolved["labels"] == fired["labels"] and resolved["endsAt"] > resolved["startsAt"], resolved
    return None


def begin_tagged_outage(cluster, manager):
    """Returns the target and the labels."""
    target, node = HttpTarget().start(), cluster.up().nodes[0]
    cluster.cleanup.callback(target.stop)
    target.status = 503
    node.quctl("alert", "add", "alertmanager-api", "am", "--server", manager.url, "--default")
    node.quctl("check", "add", "http", "shop", target.url, "--interval", "1s", "--tags", "shop,prod")
    return target, wait_for("DOWN fires", manager.alerts)[0]["labels"]


def test_no_alert_is_left_after_a_tag_is_edited():
    if not PROGRAM:
        return "needs prometheus-alertmanager"
    with Cluster(1, timing="confirm-delay=200ms,grace=0") as cluster:
        manager = Alertmanager(cluster)
        target, labels = begin_tagged_outage(cluster, manager)
        assert labels["tags"] == ",prod,shop,", labels
        assert manager.alerts(matching='tags=~".*,shop,.*"') and not manager.alerts(matching='tags=~".*,sho,.*"')

        cluster.nodes[0].quctl("check", "edit", "shop", "--tags", "staging")
        target.status = 200
        wait_for("no alert is left", lambda: manager.alerts() == [])
        target.status = 503
        assert wait_for("the next DOWN fires", manager.alerts)[0]["labels"]["tags"] == ",staging,"
    return None


def test_a_further_failure_notifies_again():
    if not PROGRAM:
        return "needs prometheus-alertmanager"
    with Cluster(1, timing="confirm-delay=200ms,grace=0") as cluster, \
            served(node := cluster.up().nodes[0], public=True) as base:
        manager = Alertmanager(cluster)
        node.quctl("alert", "add", "alertmanager-api", "am", "--server", manager.url, "--default")
        added = node.quctl("--json=short", "check", "add", "beat", "host", "--every", "1h", "--tags", "db",
                           "--new-token")
        url = base + urllib.parse.urlsplit(json.loads(added.stdout)["url"]).path
        get(url + "/fail?findings=1", b"/var is full")
        first = wait_for("DOWN fires", lambda: manager.notified("firing", "DOWN host"))[0]
        get(url + "/fail?findings=1", b"db.service: timeout; /var is full")
        wait_for("the further failure fires", lambda: len(manager.notified("firing", "DOWN host")) == 2)
        wait_for("the first incident ends",
                 lambda: [alert["labels"] == first["labels"] for alert in manager.alerts()] == [False])
        get(url + "?findings=1")
        wait_for("no alert is left", lambda: manager.alerts() == [])
    return None


def test_an_outage_fires_again_after_a_restart():
    if not PROGRAM:
        return "needs prometheus-alertmanager"
    with Cluster(1, timing="confirm-delay=200ms,grace=0,calm=4s") as cluster:
        manager = Alertmanager(cluster)
        target, labels = begin_tagged_outage(cluster, manager)
        cluster.nodes[0].quctl("ack", "shop")
        wait_for("it is refreshed", lambda: "STILL DOWN" in manager.alerts()[0]["annotations"]["summary"])
        assert not manager.notified("firing", "STILL DOWN") or not manager.notified("firing", "DOWN"), "told twice"

        manager.stop()
        manager.start()
        assert wait_for("it fires again", manager.alerts)[0]["labels"] == labels
        target.status = 200
        wait_for("no alert is left", lambda: manager.alerts() == [])
    return None


def test_the_route_of_the_manual():
    if not PROGRAM:
        return "needs prometheus-alertmanager"
    example = re.search(r"```yaml\n(route:.*?)```", MANUAL.read_text(), re.DOTALL)[1]
    expected = {"shop,eu,prod": "shop-team", "shop": "hook", "workshop,prod": "hook", "": "hook"}
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        manager, node = Alertmanager(cluster, yaml.safe_load(example)["route"]["routes"]), cluster.up().nodes[0]
        node.quctl("alert", "add", "alertmanager-api", "am", "--server", manager.url, "--default")
        for number, tags in enumerate(expected):
            node.quctl("check", "add", "tcp", f"c{number}", f"127.0.0.1:{free_port()}", "--tags", tags)
        wait_for("each DOWN fires", lambda: len(manager.alerts()) == len(expected))
        alerts = sorted(manager.alerts(), key=lambda alert: alert["labels"]["alertname"])
        assert [alert["receivers"][0]["name"] for alert in alerts] == list(expected.values()), alerts
    return None


def test_no_alert_is_left_after_a_restore():
    if not PROGRAM:
        return "needs prometheus-alertmanager"
    with Cluster(1, timing="confirm-delay=200ms") as old, Cluster(1, timing="confirm-delay=200ms") as new:
        manager = Alertmanager(old)
        target, labels = begin_tagged_outage(old, manager)
        assert labels["tags"] == ",prod,shop,", labels
        old.nodes[0].quctl("check", "edit", "shop", "--tags", "staging")
        backup = old.nodes[0].quctl("backup", "-").stdout
        old.nodes[0].stop()
        target.status = 200
        time.sleep(1)  # the history counts whole seconds
        new.up().nodes[0].quctl("restore", "--yes", "-", input=backup)
        wait_for("no alert is left", lambda: manager.alerts() == [])
    return None


def test_a_clock_that_is_ahead_leaves_no_distant_end():
    if not PROGRAM:
        return "needs prometheus-alertmanager"
    cases = {case["id"]: case["expect"] for case in map(json.loads, CASES.read_bytes().splitlines())}
    recovered = cases["alertmanager-api/hand-recovered"]["json"]
    end = (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=5)).replace(microsecond=0)
    recovered[-1]["endsAt"] = end.isoformat()
    with Cluster(0) as cluster:
        manager = Alertmanager(cluster)
        manager.alerts([{**recovered[-1], "endsAt": "2200-01-01T00:00:00Z"}])
        manager.alerts(recovered[-1:])
        assert manager.alerts()[0]["endsAt"].startswith("2200"), "the true end alone does not help"
        manager.alerts(recovered)
        assert [datetime.datetime.fromisoformat(alert["endsAt"]) for alert in manager.alerts()] == [end]
    return None


if __name__ == "__main__":
    main(globals())
