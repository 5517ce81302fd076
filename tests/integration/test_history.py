# SPDX-License-Identifier: LGPL-2.1-or-later
"""quctl history and quctl report with real daemons: every node has the same past, and a backup carries it."""

import csv
import datetime
import io
import json
import os
import re
import time

import harness
from harness import Cluster, TcpTarget, Webhook, wait_for

TIMING = "confirm-delay=200ms,gather=0,calm=0"
PAUSE = 60 if os.environ.get("QUPTIME_LONG") else 7  # shorter gaps than 5 s are not recorded
FORMULA = "=SUM(1,2)"


def instant(text):
    return datetime.datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def without_mean(row):
    return {key: value for key, value in row.items() if key != "response_ms"}


def ask(node, *args):
    """The JSON of a command, or None while the node lacks entries. A report loses its response times, which are no
    entries: no export has them, and the running hour counts as a whole. test_customer_reports.py has them."""
    done = node.quctl(*args, "--json", check=False)
    return json.loads(done.stdout, object_hook=without_mean) if done.returncode == 0 and not done.stderr else None


def rows(node, kind):
    return [row for row in ask(node, "history", "web") or [] if row["kind"] == kind]


def refused(node, status, words, *args, **more):
    done = node.quctl(*args, check=False, **more)
    assert done.returncode == status and words in done.stderr, done


def have_an_outage(cluster, target):
    first, _, last = cluster.nodes
    last.stop()
    cluster.settled()
    target.stop()
    wait_for("the DOWN in the history", lambda: any(row["notified"] for row in rows(first, "outage")), every=0.5)
    first.quctl("ack", "web", "--reason", "cable")
    time.sleep(1)  # the history counts whole seconds
    target.start()
    wait_for("the end of the outage", lambda: rows(first, "outage")[0]["end"], every=0.5)


def stop_all(cluster):
    """Returns instants between which no node ran."""
    for node in cluster.running():
        node.stop()
    since = time.time()
    time.sleep(PAUSE)
    until = time.time()
    for node in cluster.nodes:
        node.start()
    cluster.settled()
    return since, until


def damage(node):
    node.stop()
    path = next(node.dir.rglob("history.db"))
    path.write_bytes(path.read_bytes().replace(b"cable", b"table"))
    node.start()
    wait_for("the warning", lambda: "history.db was damaged" in node.text())
    assert path.with_name("history.db.old").exists()


def check_formats(node, report):
    table = node.quctl("report").stdout.splitlines()
    assert table[0].split()[:2] == ["CHECK", "AVAILABILITY"] and table[-2].startswith("TOTAL"), table
    cells = list(csv.DictReader(io.StringIO(node.quctl("report", "--csv", "--tag", "shop").stdout)))
    assert [row["name"] for row in cells] == ["'" + FORMULA, "web"], cells
    assert int(cells[1]["down"]) == report["down"]
    assert "(acknowledged: cable)" in node.quctl("history", "--since", "-1h").stdout
    assert "when the history begins" in node.quctl("history", "--days", "3", "--time-zone", "Asia/Tokyo").stdout

    refused(node, 0, "The history begins at", "history", "--month", "2020-01")
    refused(node, 0, "lies in the future", "report", "-S", "tomorrow")
    refused(node, 0, 'the tag "shpo"', "report", "--tags", "shop,shpo")
    refused(node, 1, 'no check "wbe"', "history", "wbe")
    refused(node, 2, "--since needs a time", "history", "--since", "last night")
    refused(node, 2, "Use only one of", "report", "--month", "2026-11", "--days", "3")
    refused(node, 1, "needs no rewind", "history", "rewind")


def is_public(node):
    node.quctl("page", "write", "public", node.dir / "www")
    return "web was down" in (node.dir / "www" / "feed.atom").read_text()


def check_withdrawal(cluster, span, outage, report):
    """Leaves the outage withdrawn."""
    first, second, last = cluster.nodes
    which = ("web", "--outage", outage["start"])
    withdrawn = outage | {"down": 0, "withdrawn": outage["down"], "withdrawn_reason": "<typo>"}

    def shows(node, row):
        return [each | {"withdrawn_by": ""} for each in rows(node, "outage")][:1] == [row]

    def change(node, row, *args):
        """Each node shows it at once, or the command has named that node."""
        done = node.quctl("history", *args)
        for each in cluster.nodes:
            is_marked = "<typo>" in each.quctl("history", "web").stdout
            assert is_marked == (row != outage) or f"Node {each.name} " in done.stderr, done
            wait_for(f"the change on {each.name}", lambda: shows(each, row), every=0.5)

    first.quctl("page", "add", "public", "--checks=web")
    assert is_public(first)
    refused(first, 1, "had no outage at 2", "history", "withdraw", "web", "--outage=-1d", "--reason=typo")
    refused(first, 1, "reason: missing", "history", "withdraw", *which, "--reason= ")
    change(last, withdrawn, "withdraw", *which, "--reason=<typo>")
    assert not is_public(first) and rows(first, "outage")[0]["withdrawn_by"]
    (now,) = ask(second, "report", "web", *span)
    assert (now["up"], now["down"], now["incidents"], now["withdrawn"]) == (report["up"], 0, 0, report["down"]), now
    assert now["blind"] == report["blind"] + report["down"], now
    assert second.quctl("report").stdout.splitlines()[0].split()[-2:] == ["WITHDRAWN", "RESPONSE"]
    change(first, outage, "reinstate", *which)
    assert is_public(first) and ask(first, "report", "web", *span) == [report]
    change(second, withdrawn, "withdraw", *which, "--reason=<typo>")


def response_times(node, name):
    shown = json.loads(node.quctl("check", "show", name, "--json").stdout)
    counts = [sum(row["count"] for row in shown[key]) for key in ("response_hours", "response_days")]
    assert counts[0] <= counts[1] and all(0 < row["minimum"] <= row["maximum"] for row in shown["response_days"]), shown
    return shown["id"], counts[0]


def check_response_times(cluster, node, target):
    """They survive a restart and a rename. A failed probe adds none."""
    wait_for("a successful probe", lambda: response_times(node, "web")[1] > 0, every=0.5)
    target.stop()
    cluster.all_see("web", "down")
    check_id, count = response_times(node, "web")
    node.stop()
    node.start()
    cluster.settled()
    node.quctl("check", "edit", "web", "--name=www")
    assert wait_for("the new name", lambda: response_times(node, "www")) == (check_id, count)
    assert response_times(node, check_id[:8]) == (check_id, count)
    refused(node, 1, 'No check named "web"', "check", "show", "web")


def restore(backup, config, span, history, report):
    lost_at = time.time()
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("config", "apply", "--adopt", "--yes", "-", input=config)
        refused(node, 1, "cut short", "history", "import", "-", input=backup.rpartition('{"end"')[0])
        refused(node, 1, "not the output of", "history", "import", "-", input=config)
        node.quctl("history", "import", "-", input=backup)
        assert rows(node, "outage") == [row for row in history if row["kind"] == "outage"]
        assert ask(node, "report", "web", *span) == [report]
        assert instant(rows(node, "gap")[-1]["end"]) >= int(lost_at), "the time between the clusters is blind"
        assert not node.quctl("history", "import", "-", input="\ufeff" + backup).stderr
        assert ask(node, "report", "web", *span) == [report]

        node.quctl("check", "remove", "web")
        node.quctl("check", "add", "tcp", "web", "127.0.0.1:1")
        assert f"web ({report['id']})" in node.quctl("report").stdout
        assert ask(node, "report", report["id"], *span) == [report | {"removed": True}]


def test_all_nodes_have_the_same_past():
    target, hook = TcpTarget(port=harness.free_port()).start(), Webhook().start()
    with Cluster(3, timing=TIMING) as cluster:
        first, _, last = cluster.up().nodes
        first.quctl("alert", "add", "discord", "ops", "--url", hook.url, "--default")
        for name in ("web", FORMULA):
            first.quctl("check", "add", "tcp", name, f"127.0.0.1:{target.port}", "--interval=1s", "--tags=shop")
        cluster.all_see("web", "up")
        have_an_outage(cluster, target)
        since, until = stop_all(cluster)

        gap = wait_for("the gap", lambda: [g for g in rows(first, "gap") if instant(g["end"]) >= int(until)],
                       every=0.5)[0]
        assert since - 5 * harness.PATIENCE <= instant(gap["start"]) <= since, (gap, since)
        span = ("--since", "2020-01-01 UTC", "--until", gap["end"])
        history, (report,) = ask(first, "history", "web", *span), ask(first, "report", "web", *span)
        (outage,) = [row for row in history if row["kind"] == "outage"]
        assert outage["notified"] == ["ops"] and outage["acknowledged_by"] and "refused" in outage["cause"], outage
        assert report["incidents"] == 1 and report["down"] == outage["down"] > 0 and report["blind"] >= PAUSE, report

        def agrees(node):
            wait_for(f"the history on {node.name}", lambda: ask(node, "history", "web", *span) == history, every=0.5)
            assert ask(node, "report", "web", *span) == [report]

        for node in cluster.nodes[1:]:
            agrees(node)
        check_formats(last, report)
        check_withdrawal(cluster, span, outage, report)
        history, (report,) = ask(first, "history", "web", *span), ask(first, "report", "web", *span)
        damage(last)
        agrees(last)
        backup, config = last.quctl("history", "export").stdout, (first.dir / "cluster.yaml").read_text()
        check_response_times(cluster, last, target)
    target.start()  # or the new cluster would have an outage of its own
    restore(backup, config, span, history, report)


def export_with_marks(start):
    """A period that STABLE ends, one of a node's own connection, and one that lasts until the export."""
    web = {"kind": "check", "check": "c", "name": "web"}
    entries = [(0, [{"kind": "snapshot", "entries": 1, "monthly": True}, web | {"state": "up"}]),
               (600, [web | {"unstable_since": (start + 600) * 10**6}]), (4200, [web]),
               (4500, [web | {"unstable_since": (start + 4500) * 10**6, "uplink": True}]), (4800, [web]),
               (6000, [web | {"unstable_since": (start + 6000) * 10**6}])]
    lines = [{"number": i + 1, "at": start + at, "events": events} for i, (at, events) in enumerate(entries)]
    header = {"quptime_history": 1, "next": len(entries) + 1, "until": start + 6300}
    return "".join(json.dumps(line, separators=(",", ":")) + "\n" for line in [header, *reversed(lines), {"end": True}])


def test_unstable_periods_move_with_the_history():
    start = int(time.time()) - 86400
    export = export_with_marks(start)
    for _ in range(2):
        with Cluster(1, timing=TIMING) as cluster:
            node = cluster.up().nodes[0]
            node.quctl("history", "import", "-", input=export)
            periods = [(instant(row["start"]) - start, instant(row["end"]) - start, row["unstable"], row["unobserved"])
                       for row in ask(node, "history", "web", "--unstable") if row["kind"] == "unstable"]
            assert periods == [(600, 4200, 3600, False), (6000, 6300, 300, True)], periods
            (report,) = ask(node, "report", "web")
            assert (report["unstable"], report["incidents"], report["availability"]) == (3900, 0, "100.000"), report
            (report,) = ask(node, "report", "web", "--bars=hours", "--days=3")
            amber = [bar["text"] for bar in report["bars"] if "a" in bar["classes"].split()]
            assert len(amber) in (2, 3) and all(text.startswith("unstable ") for text in amber), report
            assert {len(day) for day in report["days"]} <= {8}, report

            text = node.quctl("history", "web", "--unstable").stdout
            assert "unstable for 1h: " in text and "No incidents, and 2 unstable periods, from" in text, text
            assert not rows(node, "unstable") and "unstable" not in node.quctl("history", "web").stdout
            refused(node, 1, "outage", "history", "withdraw", "web", f"--outage=@{start + 600}", "--reason=no")
            export = node.quctl("history", "export").stdout


def public_view(node, span):
    node.quctl("page", "write", "public", node.dir / "www")
    feed_ids = re.findall(r"<id>(.*?)</id>", (node.dir / "www" / "feed.atom").read_text())
    checks = [(check["id"], check["name"], check["target"]) for check in ask(node, "check", "list")]
    return checks, feed_ids, ask(node, "note", "list"), ask(node, "report", "web", *span)


def lose_history(node):
    for title in ("One", "Two"):  # the cluster state keeps an entry until a later commit
        node.quctl("history")
        node.quctl("page", "edit", "public", "--title", title)
    node.stop()
    next(node.dir.rglob("history.db")).unlink()
    node.start()
    wait_for("the warning", lambda: 'To get them back, run "quctl restore"' in node.text())
    wait_for("a master", lambda: node.status()["master"])
    assert "other node" not in node.text() + node.quctl("doctor", check=False).stdout


def check_rotation(node, folder):
    """The node's history is incomplete."""
    old = [folder / f"quptime-2020010{day}T000000Z.backup{'.incomplete' * (day > 2)}" for day in range(1, 7)]
    for path in (*old, folder / "other"):
        path.touch()
    refused(node, 1, "lacks a part of the history", "backup", "--keep=3", folder)
    assert [path.exists() for path in old] == [False, True, False, False, True, True]
    assert len(list(folder.glob("quptime-*.incomplete"))) == 3 and (folder / "other").exists()


def check_accepted_loss(node, path):
    assert "quctl history accept-loss" in node.quctl("doctor", check=False).stdout
    node.quctl("history", "accept-loss")
    wait_for("a complete backup", lambda: node.quctl("backup", path, check=False).returncode == 0)
    wait_for("doctor", lambda: "except for the accepted loss of" in node.quctl("doctor", check=False).stdout, every=1)


def check_broken_backups(node, text, path):
    last = text.count("\n") - 1
    head, _, end = text.rpartition('"events"')
    for broken, words in ((text[:-20], "cut short"), (text.replace("the-secret", "thE-secret"), "is damaged"),
                          (head + "?" + end, f"Line {last} of {path} is damaged"),
                          (head + "\0" + end, f"Line {last} of {path} is damaged")):
        path.write_text(broken)
        refused(node, 1, words, "restore", path)
    path.write_text(text)
    for command in (("history", "import"), ("config", "apply", "--adopt")):
        refused(node, 1, 'Use "quctl restore"', *command, path)


def check_earlier_backup_is_kept(node, text, folder):
    """The nightly jobs of a new cluster run before the restore."""
    folder.mkdir()
    dated, named = folder / "quptime-20200101T000000Z.backup", folder / "backup"
    for path in (dated, named):
        path.write_text(text)
    wait_for("a complete history", lambda: ask(node, "history") is not None)
    node.quctl("backup", "--keep=1", folder)
    assert "It was moved to" in node.quctl("backup", named).stderr
    assert [path.read_text() for path in (dated, *folder.glob("backup.*"))] == [text, text]


def test_a_backup_restores_the_old_cluster_and_a_new_one():
    with Cluster(1, timing=TIMING) as cluster:
        node, folder = cluster.up().nodes[0], cluster.base / "backups"
        backup, link = folder / "backup", folder / "link"
        folder.mkdir()
        link.symlink_to(backup)
        node.quctl("alert", "add", "discord", "ops", "--url", "http://127.0.0.1:1/the-secret")
        node.quctl("check", "add", "tcp", "web", "127.0.0.1:1", "--interval=1s")
        node.quctl("page", "add", "public", "--checks", "web")
        node.quctl("maintenance", "start", "web", "--at=2099-01-01T00:00Z", "--announce=An upgrade.")
        node.quctl("maintenance", "edit", "web", "--at=2099-01-02T00:00Z")
        cluster.all_see("web", "down")
        node.quctl("note", "add", "A regretted text.", "web")
        node.quctl("note", "withdraw", ask(node, "note", "list")[0]["id"])
        time.sleep(1)  # the history counts whole seconds
        node.quctl("note", "add", "Payments fail.", "web", "--impact=minor")
        span = ("--since", f"@{int(time.time()) - 3600}", "--until", ask(node, "note", "list")[0]["at"])
        before = public_view(node, span)
        assert [note["impact"] for note in before[2]] == ["minor"]
        node.quctl("backup", backup)
        text = backup.read_text()
        assert backup.stat().st_mode & 0o777 == 0o600 and "the-secret" in text
        assert "regretted" not in text and cluster.secret not in text

        lose_history(node)
        for command in (("backup", backup), ("backup", link), ("history", "export", backup)):
            refused(node, 1, "the existing file is unchanged", *command)
        assert backup.read_text() == text and link.is_symlink()
        check_rotation(node, folder)
        check_accepted_loss(node, folder / "accepted")
        check_broken_backups(node, text, folder / "broken")
        assert not node.quctl("restore", backup).stderr
        assert public_view(node, span) == before
        node.quctl("history", "export", link)

    time.sleep(1)  # the history counts whole seconds
    with Cluster(3, timing=TIMING) as cluster:
        first, *others = cluster.up().nodes
        check_earlier_backup_is_kept(first, text, cluster.base / "backups")
        first.quctl("alert", "add", "discord", "ops", "--url", "http://127.0.0.1:1/")
        refused(first, 1, 'the name "ops" is already in use. Rename or remove', "restore", "-", input=text)
        first.quctl("alert", "edit", "ops", "--name=mine")
        assert first.quctl("restore", "--dry-run", "-", input=text, check=False).returncode == 5
        assert "real recipients at once" in first.quctl("restore", "-", input=text).stderr
        first.kill()
        assert any("Payments fail." in node.quctl("history", "export", check=False).stdout for node in others)
        cluster.settled()
        for node in others:
            wait_for("the copy", lambda: ask(node, "report", "web", *span))
            assert public_view(node, span) == before, (public_view(node, span), before)
            assert len(node.status()["peers"]) == 3
        wait_for("the secret", lambda: "the-secret" in (others[0].dir / "cluster.yaml").read_text())


def test_a_name_covers_the_check_that_was_removed():
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "tcp", "web", "127.0.0.1:9", "--interval", "1s")
        (outage,) = wait_for("the outage", lambda: rows(node, "outage"), every=0.5)
        time.sleep(2)  # the history counts whole seconds
        node.quctl("check", "remove", "web")
        node.quctl("check", "add", "tcp", "web", f"127.0.0.1:{TcpTarget().start().port}", "--interval", "1s")
        cluster.all_see("web", "up")

        wait_for("both checks in the report", lambda: len(ask(node, "report", "web") or []) == 2, every=0.5)
        assert {(row["removed"], row["incidents"]) for row in ask(node, "report", "web")} == {(True, 1), (False, 0)}
        assert [row["check_id"] for row in rows(node, "outage")] == [outage["check_id"]]
        assert len(ask(node, "report", node.check_state("web")["id"])) == 1
        node.quctl("history", "withdraw", "web", "--outage", outage["start"], "--reason", "a typo")


def test_times_of_notifications_and_acknowledgements():
    target, hook = TcpTarget(port=harness.free_port()).start(), Webhook().start()
    names = ["web", "web2", "web3", "web4", "web5"]
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "discord", "chat", "--url", hook.url, "--default")
        node.quctl("alert", "add", "discord", "boss", "--url", f"http://127.0.0.1:{harness.free_port()}/", "--default",
                   "--after=3s")
        for name in names:
            node.quctl("check", "add", "tcp", name, f"127.0.0.1:{target.port}", "--interval=1s")
            cluster.all_see(name, "up")
        target.stop()
        wait_for("both levels", lambda: [row["notified"] for row in ask(node, "history") or []
                                         if row["kind"] == "outage"] == [["chat", "boss"]] * len(names), every=0.5)
        time.sleep(1)  # the history counts whole seconds
        before = int(time.time())
        node.quctl("ack", *names, "--reason", "cable")
        after = time.time()
        node.quctl("alert", "edit", "chat", "--name", "renamed")
        node.quctl("alert", "remove", "boss")

        (outage,) = wait_for("the acknowledgement", lambda: [r for r in rows(node, "outage") if r["acknowledged_by"]])
        chat, boss, ack = outage["events"]
        assert [(e["kind"], e["name"], e["reason"]) for e in (chat, boss, ack)] == [
            ("queued", "chat", ""), ("queued", "boss", ""),
            ("acknowledged", outage["acknowledged_by"], "cable")], outage
        assert instant(outage["start"]) <= instant(chat["at"]) < instant(boss["at"]) < instant(ack["at"]), outage
        assert before - 1 <= instant(ack["at"]) <= after + 1, (outage, before, after)

        text = node.quctl("history", "--timeline", "--time-zone=UTC").stdout
        lines = [re.split(r"  +", line) for line in text.splitlines() if line.endswith("web, web2, web3 and 2 more")]
        assert [line[1] for line in lines] == [
            "DOWN queued for chat", "DOWN queued for boss", f"acknowledged by {ack['name']}: cable"], text
        assert lines[2][0] == ack["at"].replace("T", " ").removesuffix("Z"), text
        assert "queued" not in node.quctl("history").stdout  # a script may take each line for a row

        for number in range(9):
            node.quctl("ack", "web", "--reason", f"step {number}")
        (outage,) = wait_for("all of them", lambda: [r for r in rows(node, "outage") if r["events_omitted"] == 2])
        assert [event["reason"] for event in outage["events"][2:]] == ["cable"] + [f"step {n}" for n in range(7)]
        assert "(2 more events are not listed)" in node.quctl("history", "web", "--timeline").stdout


def test_each_row_of_a_relapse_has_its_own_messages():
    target, hook = TcpTarget(port=harness.free_port()).start(), Webhook().start()
    with Cluster(1, timing="confirm-delay=200ms,gather=0,calm=2m") as cluster:
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "discord", "chat", "--url", hook.url, "--default")
        node.quctl("check", "add", "tcp", "web", f"127.0.0.1:{target.port}", "--interval=1s", "--unstable=false")
        for n in 1, 2:
            cluster.all_see("web", "up")
            time.sleep(1)  # the history counts whole seconds
            target.stop()
            wait_for("the DOWN", lambda n=n: len(hook.delivered("DOWN")) == n)
            target.start()
            if n == 1:
                wait_for("RECOVERED", lambda: hook.delivered("RECOVERED"))

        def repeats(*more):
            return [[event["repeats"] for event in row["events"]] for row in ask(node, "history", "web", *more) or []
                    if row["kind"] == "outage"]

        wait_for("one row", lambda: repeats() == [[1]], every=0.5)
        assert repeats("--separate") == [[0], [0]]


def test_the_journal_has_no_secret_that_an_edit_removes():
    secret = "aB3dE9xQ7zK2mP5x"
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "web", f"http://127.0.0.1:1/?token={secret}",
                   "--header", f"X-Thing: {secret}")
        node.quctl("check", "edit", "web", "--target", "http://127.0.0.1:1/", "--header", "X-Thing: 1")
        wait_for("the entry", lambda: re.search(r"Check web was changed: target: .*, headers: ", node.text()))
        assert secret not in node.text(), node.text()


if __name__ == "__main__":
    harness.main(globals())
