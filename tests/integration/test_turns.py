# SPDX-License-Identifier: LGPL-2.1-or-later
"""Alerts that take turns, with a real daemon."""

import json
import re
import time
from datetime import datetime, timedelta, timezone

from harness import Cluster, Webhook, main, wait_for

import yaml

WEEK = timedelta(days=7)
# The present period began three days ago, so no handover falls into a test.
BEGAN = (datetime.now(timezone.utc) - timedelta(days=3)).replace(hour=8, minute=0, second=0, microsecond=0)
HOURS = f"{BEGAN:%a} 08:00 UTC"
IS_FIRST_TURN = (BEGAN - datetime(2024, 1, 1, tzinfo=timezone.utc)) // WEEK % 2 == 0
THIS_TURN, NEXT_TURN = ("1/2", "2/2") if IS_FIRST_TURN else ("2/2", "1/2")
PERIOD = r"\w{3} \d{4}-\d\d-\d\d \d\d:\d\d \S+ to \w{3} \d{4}-\d\d-\d\d \d\d:\d\d \S+"
URL = "http://127.0.0.1:1/"
WEB = {"name": "web", "type": "tcp", "target": "127.0.0.1:1"}


def add_alert(node, name, turn, url=URL, check=True):
    return node.quctl("alert", "add", "webhook", name, "--url", url, "--default", "--hours", HOURS, "--hours-for", "7d",
                      "--turn", turn, check=check)


def shown(node, name):
    return json.loads(node.quctl("--json=short", "alert", "show", name).stdout)


def periods(node, name):
    return [(datetime.fromisoformat(period["from"]), datetime.fromisoformat(period["until"]), period["active"])
            for period in shown(node, name)["periods"]]


def assert_ann_is_first(node):
    assert periods(node, "ann") == [(BEGAN + n * WEEK, BEGAN + (n + 1) * WEEK, n == 0) for n in (0, 2, 4)]
    assert periods(node, "ben") == [(BEGAN + n * WEEK, BEGAN + (n + 1) * WEEK, False) for n in (1, 3, 5)]


def weekly_alert(name, hours, **more):
    return {"name": name, "type": "webhook", "url": URL, "default": True, "hours": hours, "hours_for": "7d", **more}


def apply(cluster, *alerts):
    path = cluster.base / "main.yaml"
    path.write_text(yaml.safe_dump({"checks": [WEB], "alerts": list(alerts)}))
    return cluster.nodes[0].quctl("config", "apply", "--replace", path, check=False)


def test_only_the_alert_of_this_week_gets_down():
    with Cluster(1) as cluster:
        node, ann, ben = cluster.up().nodes[0], Webhook().start(), Webhook().start()
        added = add_alert(node, "ben", NEXT_TURN, ben.url).stdout
        assert len(re.findall(PERIOD, added)) == 3 and "(now)" not in added, added
        added = add_alert(node, "ann", THIS_TURN, ann.url).stdout
        assert re.search(rf"periods +{PERIOD} \(now\)\n +{PERIOD}\n +{PERIOD}\n", added), added
        assert_ann_is_first(node)

        node.quctl("check", "add", "beat", "job", "--every=1d")
        node.quctl("beat", "job", "--fail")
        wait_for("DOWN for ann", lambda: any("DOWN" in json.dumps(request[2]) for request in ann.requests))
        why = node.on_terminal("why job")
        assert re.search(rf"ben at once, .* in turn {NEXT_TURN}: DOWN due at \d{{4}}-", why), why
        assert not ben.requests

        listed = node.on_terminal("alert list")
        assert re.search(rf"(?s)TURNS\s+ann +{PERIOD} \(now\).*\nben +{PERIOD}", listed), listed
        assert len(re.findall(PERIOD, node.on_terminal("alert show ben"))) == 3
        assert f"turn {NEXT_TURN}" in node.quctl("alert", "list").stdout

        assert "(now)" in node.quctl("alert", "edit", "ben", "--turn", THIS_TURN, "--name", "bob").stdout
        wait_for("DOWN after the swap", lambda: ben.requests)


def test_mistakes_are_refused():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        for turn, words in (("even", "--turn: not a turn"), ("3/2", "--turn: out of range")):
            done = add_alert(node, "ann", turn, check=False)
            assert done.returncode != 0 and words in done.stderr, done
        done = node.quctl("alert", "add", "webhook", "ann", "--url", URL, "--turn", "1/2", check=False)
        assert done.returncode != 0 and "--hours: missing; a turn needs" in done.stderr, done
        done = apply(cluster, weekly_alert("ann", HOURS, turn="0/2"))
        assert done.returncode == 1 and re.search(r"main.yaml:\d+:\d+: .*turn: out of range", done.stderr), done


def test_clearing_the_hours_clears_the_turn():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        add_alert(node, "ann", "1/2")
        node.quctl("alert", "edit", "ann", "--hours", "")
        assert (shown(node, "ann")["turn"], periods(node, "ann")) == ("", [])


def test_turns_come_through_a_file_and_a_backup():
    alerts = weekly_alert("ann", HOURS, turn=THIS_TURN), weekly_alert("ben", HOURS, turn=NEXT_TURN)
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        done = apply(cluster, *alerts)
        assert done.returncode == 5 and "hours" not in done.stderr, done
        assert_ann_is_first(node)
        assert apply(cluster, *alerts).returncode == 0
        backup = node.quctl("backup", "-").stdout
        assert "at other times no outage is reported" in apply(cluster, alerts[0]).stderr
    time.sleep(1)  # a history counts seconds, and must begin before that of the new cluster
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("restore", "--yes", "-", input=backup)
        assert_ann_is_first(node)


def test_hours_that_end_within_weeks_get_a_warning():
    """The date 2027-01-04/14 reads as each second week, but means only 4 and 18 January."""
    year = BEGAN.year + 2
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        done = apply(cluster, weekly_alert("even", f"{year}-01-04/14 08:00 UTC"),
                     weekly_alert("odd", f"{year}-01-11/14 08:00 UTC"))
        assert done.returncode == 5 and "use --turn" in done.stderr, done
        for text in done.stderr, " ".join(node.quctl("doctor", check=False).stdout.split()):
            assert re.search(rf"alert even never start again after \w+ {year}-01-25 08:00", text), text
            assert re.search(rf"alert odd never start again after \w+ {year}-02-01 08:00", text), text


def test_lists_name_the_alert_of_a_customer():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "webhook", "acme", "--url", URL, "--customer", "--tags", "acme")
        assert "checks tagged acme, for a customer" in node.on_terminal("alert list")
        assert "tags acme; customer" in node.quctl("alert", "list").stdout


if __name__ == "__main__":
    main(globals())
