# SPDX-License-Identifier: LGPL-2.1-or-later
"""The daemon's half of the HTTP API: "quctl token", and CallWithToken() on real nodes.

tests/unit/cluster/test-tokens.c has the rules of the scope."""

import concurrent.futures
import hashlib
import json
import pathlib
import re
import signal
import time

from gi.repository import Gio, GLib

import harness
from harness import Cluster, HttpTarget, Webhook, wait_for

ALL_RIGHTS = "--allow=on-call,test,configure"
ROOT = pathlib.Path(__file__).resolve().parents[2]


class Caller:
    """One connection to a node, as the web server has it."""

    def __init__(self, node, token):
        self.token = token
        self.bus = Gio.DBusConnection.new_for_address_sync(
            f"unix:path={Gio.dbus_address_escape_value(str(node.socket))}",
            Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION)

    def method(self, name, signature, *arguments):
        return self.bus.call_sync("org.quptime1", "/org/quptime1", "org.quptime1.Manager", name,
                                  GLib.Variant(f"({signature})", arguments), None, Gio.DBusCallFlags.NONE,
                                  harness.HANG_SECONDS * 1000).unpack()

    def __call__(self, method, name="", body=None, within=10, number=0):
        text = body if isinstance(body, str) else "" if body is None else json.dumps(body, indent=1)
        deadline = int((time.clock_gettime(time.CLOCK_BOOTTIME) + within) * 1e6)
        reply = self.method("CallWithToken", "sssstt", self.token, method, name, text, deadline, number)[0]
        assert "quctl" not in reply["detail"], reply
        return {**reply, "body": json.loads(reply["body"] or "null")}

    def expect(self, outcome, *arguments, field=None, **options):
        reply = self(*arguments, **options)
        assert reply["outcome"] == outcome and field in (None, reply["field"]), (arguments, reply)
        return reply["body"]


def add_token(node, name, *options):
    secret = node.quctl("token", "add", name, *options).stdout.strip()
    assert re.fullmatch("quptime_api_[0-9a-f]{64}", secret), secret
    return secret


def beat(*tags, **more):
    return {"type": "beat", "every": "1h", "tags": list(tags), **more}


def version(node):
    return node.status()["version"]


def start(cluster, server):
    cluster.cleanup.callback(server.start().stop)
    return server


def checks_are_put_and_read(node, call):
    sent = {"type": "http", "target": "http://127.0.0.1:1/?token=own-key-0123456789abcdef", "interval": "1m",
            "tags": ["preview"], "json": ["a=b", "load <= 5"], "disabled": True}
    assert call.expect("created", "PutCheck", "pr-1", {**sent, "bearer": "own"}) == {"name": "pr-1", **sent}
    before = version(node)
    for _ in range(2):
        assert call.expect("done", "PutCheck", "pr-1", {**sent, "bearer": "own"}) == {"name": "pr-1", **sent}
    assert version(node) == before
    assert call.expect("done", "ReadChecks", "pr-1") == {"name": "pr-1", **sent}

    call.expect("done", "ReadStatus", "shared")
    for method, name in ("ReadChecks", "shared"), ("ReadStatus", "prod"), ("ReadStatus", "absent"):
        assert call(method, name)["detail"] == "There is no such check."
        call.expect("not-found", method, name)
    assert [row["name"] for row in call.expect("done", "ReadChecks")["checks"]] == ["pr-1"]
    page = call.expect("done", "ReadStatus")
    assert sorted(row["name"] for row in page["checks"]) == ["pr-1", "shared"] and page["next"] == "", page
    assert list(page["checks"][0]) == ["name", "tags", "state", "since", "stale_since", "detail"]

    call.expect("conflict", "RemoveCheck", "shared")
    for _ in range(2):
        call.expect("removed", "RemoveCheck", "pr-1")


def windows_and_acknowledgements_repeat(node, call):
    first = call.expect("created", "PutWindow", "job-1", {"tags": ["preview"], "duration": "24h"})
    assert first["active"] and first["duration"] == "24h", first
    wait_for("a later end", lambda: call.expect("done", "PutWindow", "job-1", {
        "tags": ["preview"], "duration": "24h"})["until"] != first["until"], every=0.5)
    assert call.expect("done", "ReadWindows", "job-1")["from"] == first["from"]
    call.expect("forbidden", "PutWindow", "job-1", {"tags": ["preview"], "announce": "Soon."})

    node.quctl("maintenance", "start", "--tags=preview", "--name=dba")
    assert [row["name"] for row in call.expect("done", "ReadWindows")["windows"]] == ["job-1"]
    for name in "job-1", "job-1", "preview":
        call.expect("removed", "RemoveWindow", name)
    node.quctl("maintenance", "end", "dba")

    node.quctl("beat", "shared", "--fail")
    wait_for("DOWN", lambda: call.expect("done", "ReadStatus", "shared")["state"] == "down", every=0.2)
    assert call.expect("done", "Acknowledge", "", {"checks": ["shared"]}) == {"checks": ["shared"]}
    wait_for("the entry", lambda: "acknowledged by token ci" in node.text())
    for names in ["shared"], []:
        assert call.expect("done", "Unacknowledge", "", {"checks": ["shared"]}) == {"checks": names}


def bad_input_names_its_field(node, call):
    before = version(node)
    for outcome, field, *arguments in (
            ("invalid", "", "PutCheck", "x", "{"), ("invalid", "", "PutCheck", "x", "[]"),
            ("invalid", "type", "PutCheck", "x", {}), ("invalid", "name", "PutCheck", "x" * 129, beat("preview")),
            ("invalid", "name", "PutCheck", "x", beat("preview", name="y")),
            ("invalid", "every", "PutCheck", "x", beat("preview", every="often")),
            ("invalid", "depends_on", "PutCheck", "x", beat("preview", depends_on=["prod"])),
            ("invalid", "", "PutCheck", call.token, beat("preview")),
            ("invalid", "", "PutCheck", "x", beat("preview", description=f"by {call.token}")),
            ("forbidden", "tags", "PutCheck", "x", beat("preview", "prod")),
            ("too-large", "", "PutCheck", "x", " " * 65537), ("invalid", "limit", "ReadStatus", "", {"limit": 101}),
            ("invalid", "limit", "ReadStatus", "", {"limit": "many"}), ("invalid", "checks", "Acknowledge"),
            ("invalid", "checks", "Acknowledge", "", {"checks": ["prod"]}),
            ("forbidden", "user", "Acknowledge", "", {"tags": ["preview"], "user": "ann"}),
            ("invalid", "checks", "WaitForChecks", "", {"checks": ["prod"]}),
            ("invalid", "tags", "WaitForChecks", "", {"tags": ["prod"]}),
            ("invalid", "timeout", "WaitForChecks", "", {"tags": ["preview"], "timeout": "11m"})):
        call.expect(outcome, *arguments, field=field)
    call.expect("invalid", "PutCheck", "x", beat("preview", colour="red"), field="colour")
    call.expect("no-quorum", "PutCheck", "late", beat("preview"), within=-1)
    assert version(node) == before


def only_some_methods_take_a_token(node, call):
    table = (ROOT / "src/api/methods.c").read_text().partition("Signal signals")[0]
    rows = re.findall(r'(?ms)^ +\{ "(\w+)",(.*?) \},$', table)
    reader = Caller(node, add_token(node, "reader", "--all"))
    for name, row in rows:
        if "METHOD_TOKEN" not in row:
            assert call(name)["detail"] == "A token cannot call this method.", name
        elif "BUS_ACTION" in row:
            reply = reader(name, "x", beat("preview"))
            assert reply["outcome"] == "forbidden" and "lacks the right" in reply["detail"], (name, reply)
    assert len(rows) > 80
    assert "prod" in [row["name"] for row in reader.expect("done", "ReadStatus")["checks"]]


def test_a_pipeline_calls_a_follower():
    with Cluster(3).with_real_elections() as cluster:
        nodes = cluster.up().nodes
        master = cluster.settled()
        node, other = (each for each in nodes if each is not master)
        node.quctl("check", "add", "beat", "shared", "--every=1h", "--tags=preview")
        node.quctl("check", "add", "tcp", "prod", "127.0.0.1:1", "--tags=prod")
        secret = add_token(node, "ci", ALL_RIGHTS, "--tags=preview", "--targets=127.0.0.1", "--default-alerts=off")
        call = Caller(node, secret)

        checks_are_put_and_read(node, call)
        windows_and_acknowledgements_repeat(node, call)
        bad_input_names_its_field(node, call)
        only_some_methods_take_a_token(node, call)

        assert "Token ci called PutCheck on pr-1: done, version" in node.text()
        for each in nodes:
            wait_for("the entries", lambda each=each: "Token ci was added" in each.text() and len(re.findall(
                r"Check pr-1 was (?:added|removed) \(.*, by token ci on node \S+\)", each.text())) == 2)
            for wrong in "", secret[:-1], hashlib.sha256(secret.encode()).hexdigest():
                Caller(each, wrong).expect("bad-token", "ReadStatus")
            stored = [path.read_bytes() for path in each.dir.rglob("*") if path.is_file()]
            assert not any(secret[-64:].encode() in content for content in stored)

        # A node that is cut off cannot learn of a removal.
        for each in master, other:
            each.kill(signal.SIGSTOP)
        wait_for("no quorum", lambda: call("ReadStatus")["outcome"] == "no-quorum", every=0.2)
        assert call("ReadStatus")["retry_after"] == 1
        for each in master, other:
            each.kill(signal.SIGCONT)
        cluster.settled()
        other.quctl("token", "remove", "ci")
        for each in nodes:
            wait_for("the refusal", lambda each=each: Caller(each, secret)("ReadStatus")["outcome"] == "bad-token")


def test_previews_notify_only_their_alert_and_stay_at_their_host():
    with Cluster(1, timing="confirm-delay=1s") as cluster:
        node = cluster.up().nodes[0]
        web, inner, pager, chat = (start(cluster, each) for each in (HttpTarget(), HttpTarget(), Webhook(), Webhook()))
        node.quctl("alert", "add", "discord", "pager", "--url", pager.url, "--default")
        options = ALL_RIGHTS, "--tags=preview", "--targets=127.0.0.1"
        refused = node.quctl("token", "add", "ci", *options, check=False)
        assert refused.returncode != 0 and "--default-alerts off" in refused.stderr and not refused.stdout, refused

        node.quctl("alert", "add", "discord", "chat", "--url", chat.url, "--tags=preview")
        node.quctl("page", "add", "public", "--tags=preview")
        added = node.quctl("token", "add", "ci", *options)
        assert "can notify: chat.\n" in added.stderr and "reach: public.\n" in added.stderr, added
        node.quctl("page", "remove", "public")
        call = Caller(node, added.stdout.strip())
        call.expect("created", "PutCheck", "pr-1", {"type": "http", "target": web.url, "tags": ["preview"]})
        assert call.expect("done", "WaitForChecks", "", {"tags": ["preview"]}) == {"total": 1}

        web.status, web.location = 302, inner.url
        timeout = f"{3 * harness.PATIENCE:.0f}s"
        failing = call.expect("not-up", "WaitForChecks", "", {"checks": ["pr-1"], "timeout": timeout})["checks"]
        assert [row["name"] for row in failing] == ["pr-1"] and "302" in failing[0]["detail"], failing
        wait_for("DOWN", lambda: chat.delivered("DOWN"))
        assert not pager.requests and inner.requests == 0

        def wait(number):
            return call("WaitForChecks", "", {"checks": ["pr-1"], "timeout": "10m"}, number=number)["outcome"]

        with concurrent.futures.ThreadPoolExecutor(5) as pool:
            waits = [pool.submit(wait, number) for number in range(1, 6)]
            first = next(concurrent.futures.as_completed(waits)).result()
            for number in range(1, 7):
                call.method("CancelCall", "t", number)
            assert first == "too-many" and [each.result() for each in waits].count("unknown-outcome") == 4

        # The history remembers that the preview took no default alert.
        call.expect("removed", "RemoveCheck", "pr-1")
        node.quctl("report", "--send", "chat")
        assert "pr-1" in chat.requests[-1][2]["content"], chat.requests
        assert "would be empty" in node.quctl("report", "--send", "pager", check=False).stderr, pager.requests


def test_many_changes_disturb_no_one():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "beat", "job", "--every=1h")
        options = "--allow=configure", "--tags=a,b", "--targets=any", "--default-alerts=on", "--owner=ci"
        calls = [Caller(node, add_token(node, f"ci-{i}", *options)) for i in range(3)]
        calls[0].expect("created", "PutCheck", "pr-0", beat("a"))
        shown = node.quctl("config", "show").stdout

        for i in range(210):
            tags = ("a", "b", "a b")[i % 3].split()
            assert calls[i % 3]("PutCheck", f"pr-{i % 70}", beat(*tags, description=str(i)))["body"]
        node.quctl("config", "apply", "-", input=shown.replace("every: 1h", "every: 2h", 1))
        assert node.quctl("config", "show").stdout.count("owner: ci") == 70
        assert "every: 2h" in node.quctl("config", "show").stdout

        # A page begins after an ID, even if that check has gone.
        names, after = [], ""
        while True:
            page = calls[0].expect("done", "ReadStatus", "", {"limit": 30, "after": after})
            names += [row["name"] for row in page["checks"]]
            calls[1].expect("removed", "RemoveCheck", names[-1])
            if not (after := page["next"]):
                break
        assert sorted(names) == sorted(f"pr-{i}" for i in range(70))
        only_b = calls[0].expect("done", "ReadChecks", "", {"tags": ["b"]})["checks"]
        assert 40 < len(only_b) < 50 and all("b" in row["tags"] for row in only_b)

        for method, name in ("RemoveCheck", "absent"), ("ReadStatus", "pr-1"):
            assert any(calls[0](method, name)["outcome"] == "too-many" for _ in range(2000)), method
            assert calls[2](method, name)["outcome"] != "too-many"


def test_the_life_of_a_token():
    with Cluster(2) as cluster:
        node, spare = cluster.nodes
        for each in node, spare:
            each.start().init()
        options = "--allow=configure", "--all", "--targets=any"
        call = Caller(node, add_token(node, "ci", *options, "--for=13d"))
        add_token(node, "lasting", "--tags=a", "--for=15d")
        brief = Caller(node, add_token(node, "brief", "--all", "--for=1s"))
        assert "beat_key" in node.quctl("config", "show").stdout
        call.expect("created", "PutCheck", "pr-1", beat())
        wait_for("its end", lambda: brief("ReadStatus")["detail"] == "The token has ended.", every=0.2)

        listed = node.quctl("token", "list").stdout
        assert re.search(r"brief +brief +read +\(all\) +- +0 +ended", listed), listed
        assert re.search(r"ci +ci +configure +\(all\) +any +1 +\d", listed), listed
        rows = json.loads(node.quctl("--json=short", "token", "list").stdout)
        assert {row["name"]: row["default_alerts"] for row in rows} == {"brief": "on", "ci": "on", "lasting": ""}
        assert "id" not in rows[0]
        findings = node.quctl("doctor", check=False).stdout
        assert re.search("token ci.*ends in 1[23] days", findings), findings
        assert re.search("token brief.*ended", findings), findings
        assert "lasting" not in findings

        backup = node.dir.with_name("backup")
        node.quctl("backup", backup)
        assert call.token[-64:] not in backup.read_text(errors="replace")
        assert "no tokens" not in node.quctl("restore", "--yes", backup).stderr
        assert "not restored: ci, lasting." in spare.quctl("restore", "--yes", backup).stderr
        Caller(spare, call.token).expect("bad-token", "ReadStatus")

        assert "stays. Checks: 1, windows: 0." in node.quctl("token", "remove", "ci").stdout
        assert node.quctl("token", "remove", "ci", check=False).returncode == 1
        Caller(node, add_token(node, "ci-2", *options, "--owner=ci")).expect("done", "ReadChecks", "pr-1")


if __name__ == "__main__":
    harness.main(globals())
