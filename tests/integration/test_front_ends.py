# SPDX-License-Identifier: LGPL-2.1-or-later
"""The facts that a front end gets as data, so that it repeats no rule and searches no sentence."""

import json
import subprocess

from harness import Cluster, Webhook, main, wait_for

DEAD = "http://127.0.0.1:1/"


def printed(node, *arguments, **options):
    return json.loads(node.quctl("--json=short", *arguments, **options).stdout)


def call(node, *arguments):
    return json.loads(subprocess.check_output(
        ["busctl", "--json=short", f"--address=unix:path={node.socket}", "call", "org.quptime1", "/org/quptime1",
         "org.quptime1.Manager", *map(str, arguments)]))["data"]


def explain_change(node, method, version):
    warnings, edited = call(node, "ExplainChange", "st", method, version)
    return [row["fact"]["data"] for row in warnings], [row["field"]["data"] for row in edited]


def test_an_outage_and_the_changes_around_it():
    with Cluster(1) as cluster:
        web = Webhook().start()
        cluster.cleanup.callback(web.stop)
        node = cluster.up().nodes[0]
        for name, url in ("ops", web.url), ("dead", DEAD):
            node.quctl("alert", "add", "webhook", name, "--url", url, "--default")
        job = printed(node, "check", "add", "beat", "job", "--schedule", "02:30 UTC", "--new-token")["job"]
        assert (job["path"], job["cron_times"], job["cron_zone"]) == ("/etc/job.url", "30 2 * * *", "UTC"), job
        assert printed(node, "check", "urls", "job")["job"] == job
        assert printed(node, "why", "job")["notified"] == []

        def is_sent():
            why = printed(node, "why", "job")
            failed = [row["alert"] for row in why["undelivered"] if row["answer"]]
            return (why["notified"], failed) == (["ops"], ["dead"])

        node.quctl("beat", "job", "--fail")
        wait_for("one DOWN has arrived, and one has not", is_sent)
        node.quctl("alert", "disable", "dead")  # drops its DOWN
        assert printed(node, "why", "job")["notified"] == ["ops"]
        [card] = call(node, "ListIncidentCards", "a{sv}", 0)[0]
        assert card["notified"]["data"] == ["ops"], card

        for duration in "30d", "1h":
            node.quctl("ack", "job", "--for", duration)
        [warning], edited = explain_change(node, "Acknowledge", 0)
        assert "shortens" in warning and not edited, warning
        assert explain_change(node, "ProbeCheck", 0) == ([], [])

        version = printed(node, "check", "edit", "job", "--name", "nightly")["version"]
        [warning], edited = explain_change(node, "EditCheck", version)
        assert "stops working" in warning and edited == ["name"], warning
        assert explain_change(node, "DisableCheck", version) == ([warning], [])

        [fields] = call(node, "ListFields", "ss", "check", "beat")
        defaults = {row["name"]["data"]: row["server_default"]["data"] for row in fields}
        assert {name: value for name, value in defaults.items() if value} == {"every": "10m", "grace": "10m"}


def test_the_summary_of_a_restore():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "web", DEAD)
        node.quctl("maintenance", "start", "web", "--for", "1h")
        backup = node.quctl("backup", "-").stdout
        node.quctl("check", "remove", "web")

        def restore(text, *options):
            done = node.quctl("--json=short", "restore", "--summary", *options, "-", input=text, check=False)
            summary = json.loads(done.stdout)
            assert all(message in done.stderr for message in summary["warnings"] + summary["errors"]), done
            return done.returncode, summary

        status, cut = restore(backup.partition("\n")[0] + "\n")
        assert status == 1 and cut["failed"] and "cut short" in cut["errors"][0], cut

        status, plan = restore(backup, "--dry-run")
        assert status == 5 and not plan["failed"] and not plan["errors"], plan
        assert plan["created"][:19] == json.loads(backup.partition("\n")[0])["created"][:19]
        assert plan["differences"] == printed(node, "restore", "--dry-run", "-", input=backup, check=False)
        assert any("becomes active" in warning for warning in plan["warnings"]), plan

        status, done = restore(backup)
        assert status == 0 and not done["failed"] and done["differences"] == plan["differences"], done
        assert node.check_state("web")


if __name__ == "__main__":
    main(globals())
