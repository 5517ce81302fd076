# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of type beat on real daemons. Clocks and rates are in unit/core/test-beats.c."""

import datetime
import json
import os

import harness
from harness import Cluster, wait_for
from test_http import HTTP, assert_metric, get, served

TOKEN = "6f1d0c52a7e94b38a0c4d2e9"


def shown(node):
    return json.loads(node.quctl("--json=short", "check", "list", "backup").stdout)[0]


def expect(node, **fields):
    wait_for(f"{fields} on {node.name}", lambda: fields.items() <= shown(node).items(), 40, every=0.3)


def refused(node, text, *words, **more):
    done = node.quctl(*words, check=False, **more)
    assert done.returncode != 0 and text in done.stderr, done


def test_a_beat_counts_for_all():
    with Cluster(3, timing="confirm-delay=200ms") as cluster:
        first, second, third = cluster.up().nodes
        added = third.quctl("check", "add", "beat", "backup", "--every", "1d", "--grace", "1h", "--interval", "24h")
        assert "has no effect" in added.stderr and "--every" in added.stderr, added.stderr
        version = third.status()["version"]
        third.quctl("beat", "backup", "--start")
        assert shown(third)["running_since"] and shown(third)["state"] == "unknown"
        assert third.quctl("beat", "backup", "--message", "12 GB").stdout == ""
        expect(second, state="up", ok=3, beat_message="12 GB", running_since=None)
        for verb in "status", "why":
            assert " ago, took " in second.quctl(verb, "backup").stdout
        assert_metric(second, "quptime_check_last_beat_timestamp_seconds", "backup",
                      int(datetime.datetime.fromisoformat(shown(second)["last_beat"]).timestamp()))

        first.kill()
        second.quctl("beat", "backup", "--fail", "--message", "disk full", check=False)  # during the election
        expect(third, state="down", detail="the job failed: disk full")

        second.kill()
        refused(third, "keeps retrying", "beat", "backup", "--message", "alone")
        first.start()
        expect(first, state="up", beat_message="alone")

        first.quctl("check", "edit", "backup", "--interval", "1s")
        before = shown(first)
        first.kill()
        third.kill()
        first.start()
        second.start()
        expect(second, state="up", ok=2, last_beat=before["last_beat"], since=before["since"])
        assert second.status()["version"] == version + 1

        second.quctl("check", "edit", "backup", "--every", "1s", "--grace", "1s")
        expect(first, state="down", detail=f"no beat within 2s; node {third.name} took the last beat, and is away")


def test_tokens_and_mistakes():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        add = ("check", "add", "beat", "backup")
        refused(node, "--every: missing", *add)
        refused(node, "cannot be combined", *add, "--every", "1d", "--schedule", "daily")
        refused(node, "--schedule: The hour", *add, "--schedule", "0 24 * * *")
        refused(node, "at least 20", *add, "--every", "1d", "--token", "short")
        refused(node, '--schedule: the time zone is missing; use "Mon..Fri 02:00 UTC"', *add,
                "--schedule", "Mon..Fri 02:00")
        node.quctl(*add, "--schedule", "Mon..Fri 02:00 UTC")
        due = datetime.datetime.fromisoformat(json.loads(node.quctl("why", "backup", "--json").stdout)["next_beat"])
        assert f"{due:%T %Z}" == "02:00:00 UTC", due
        assert f"{due.astimezone():%F %T %Z} (Mon..Fri 02:00 UTC, grace 2h0m0s)" in node.quctl("why", "backup").stdout
        node.quctl("check", "add", "tcp", "port", "127.0.0.1:1")
        refused(node, "takes no beats", "beat", "port")
        refused(node, 'no check "bakup"', "beat", "bakup")
        refused(node, "not the token", "beat", "backup", "--token=")

        node.quctl("check", "edit", "backup", "--token-file", "-", input=TOKEN + "\n")
        node.quctl("check", "edit", "backup", "--schedule", "", "--every", "1h")
        refused(node, "not the token", "beat", "backup", "--token", TOKEN[:-1])
        assert shown(node)["last_beat"] is None
        node.quctl("beat", "backup", "--token-file", "-", "--message", "ä\n" * 999, input=TOKEN)
        assert shown(node)["beat_message"].startswith("ä")
        assert TOKEN[:-1] not in node.text() + str(shown(node)) + node.quctl("config", "show").stdout


def test_an_omitted_token_stays():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]

        def apply(fields, *options):
            text = "checks:\n  - {name: backup, type: beat, every: 1d%s}\n" % fields
            return node.quctl("config", "apply", *options, "-", input=text, check=False).stderr

        def works():
            return node.quctl("beat", "backup", "--token", TOKEN, check=False).returncode == 0

        assert "token" not in apply("", "--replace")
        for way in "--replace", "--adopt":
            node.quctl("check", "edit", "backup", "--token", TOKEN)
            for said in apply("", way, "--dry-run"), apply("", way), apply(", grace: 1h", way):
                assert "check backup: the omitted token stays valid" in said and "--token ''" in said, said
                assert works()
            apply(', token: ""', way)
            assert not works()

        node.quctl("check", "edit", "backup", "--token", TOKEN)
        assert "token" not in apply(", token: {kept: true}", "--replace") and works()
        text = "".join(line for line in node.quctl("config", "show").stdout.splitlines(True) if "token:" not in line)
        assert "stays valid" in node.quctl("config", "apply", "-", input=text).stderr and works()
        node.quctl("check", "edit", "backup", "--token", "")
        assert not works()


def test_a_brief_failure_keeps_its_reason():
    with Cluster(1) as cluster:
        node, receiver = cluster.up().nodes[0], harness.Webhook().start()
        cluster.cleanup.callback(receiver.stop)
        node.quctl("alert", "add", "webhook", "ops", "--default", "--url", receiver.url)
        node.quctl("check", "add", "beat", "backup", "--every", "1d")
        node.quctl("beat", "backup", "--fail", "--message", "disk full")
        node.quctl("beat", "backup")
        down = wait_for("the DOWN", lambda: receiver.requests)[0][2]
        assert (down["event"], down.get("detail")) == ("down", "the job failed: disk full"), down


def test_recovered_names_a_failure_that_down_could_not():
    with Cluster(1) as cluster:
        node, receiver = cluster.up().nodes[0], harness.Webhook().start()
        cluster.cleanup.callback(receiver.stop)
        node.quctl("alert", "add", "webhook", "ops", "--default", "--url", receiver.url)
        node.quctl("check", "add", "beat", "backup", "--every", "1d", "--max-runtime", "1s")
        node.quctl("beat", "backup", "--start")
        wait_for("the DOWN", lambda: receiver.requests)
        node.quctl("beat", "backup", "--fail", "--message", "disk full")
        node.quctl("beat", "backup")
        wait_for("the RECOVERED", lambda: len(receiver.requests) > 1)
        assert receiver.requests[1][2]["note"] == "a run failed in between: disk full", receiver.requests[1][2]


def test_the_delay_of_a_timer_is_kept():
    """Also by a restore, whether the job's last beat is restored or too old."""
    def delays(node):
        return {row["name"]: row["start_delay"] for row in json.loads(node.quctl("--json=short", "check", "list").stdout)
                if row["type"] == "beat"}

    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, Cluster(1) as other, served(node := cluster.up().nodes[0], public=True) as root:
        for name, every in ("backup", "1d"), ("often", "1s"):
            node.quctl("check", "add", "beat", name, "--every", every, "--token-file", "-", input=TOKEN)
            for value in "43260", "soon":
                assert get(f"{root}/beat/{name}/{TOKEN}/0", headers={"Start-Delay": value})[0] == 200
        node.quctl("beat", "backup")
        assert delays(node) == {"backup": "12h1m0s", "often": "12h1m0s"}
        assert "grace 14h" in node.quctl("why", "backup", check=False).stdout

        node.quctl("backup", cluster.base / "backup")
        assert get(f"{root}/beat/backup/{TOKEN}/0", headers={"Start-Delay": "0"})[0] == 200
        assert delays(node)["backup"] == "0s"
        node.kill()
        restored = other.up().nodes[0].quctl("restore", "--yes", cluster.base / "backup")
        assert "waits for its next beat" in restored.stderr and shown(other.nodes[0])["last_beat"]
        assert delays(other.nodes[0]) == {"backup": "12h1m0s", "often": "12h1m0s"}
    return None


if __name__ == "__main__":
    harness.main(globals())
