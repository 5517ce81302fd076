# SPDX-License-Identifier: LGPL-2.1-or-later
"""This version in a cluster with the "next version" of next.sed, and against the formats of the releases."""

import contextlib
import json
import pathlib
import re
import sqlite3
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "integration"))
from harness import BUILD, Cluster, HttpTarget, SmtpReceiver, TcpTarget, Webhook, main, wait_for

NEXT = BUILD / "tests" / "versions"


def records(node, *kinds):
    """Of a stopped node."""
    with contextlib.closing(sqlite3.connect(next(node.dir.rglob("register.db")))) as db:
        rows = db.execute("SELECT kind, id, body, digest FROM accepted ORDER BY kind, id")
        return [row for row in rows if row[0] in kinds]


def apply(node, old, new, check=True):
    text = node.quctl("config", "show").stdout
    assert old in text, text
    return node.quctl("config", "apply", "-", input=text.replace(old, new, 1), check=check)


def shows(node, text, *command):
    def condition():
        output = node.quctl(*command, check=False).stdout
        if text not in output:
            raise ValueError(output)
        return True
    wait_for(f"{node.name} shows {text}", condition)


@contextlib.contextmanager
def mixed(old_index):
    """Two nodes are upgraded before they join. Node 0 is the master."""
    with Cluster(3) as cluster:
        for node in cluster.nodes:
            node.start().init(cluster.secret)
        cluster.nodes.sort(key=lambda node: node.node_id)
        old = cluster.nodes[old_index]
        upgraded = [node for node in cluster.nodes if node is not old]
        for node in upgraded:
            node.stop()
            node.programs = NEXT
            node.start()
        wait_for("a master", lambda: cluster.nodes[0].status()["quorum"])
        for node in cluster.nodes[1:]:
            cluster.nodes[0].quctl("node", "add", node.advertise, "--yes")
        assert cluster.settled() is cluster.nodes[0]
        yield cluster, old, upgraded[0]


def use_everything(cluster, old, new):
    web, port, smtp, hook = HttpTarget().start(), TcpTarget().start(), SmtpReceiver().start(), Webhook().start()
    apply(new, "peers:", "next_election_timeout: 2s\npeers:")
    new.quctl("alert", "add", "next-smtp", "mail", "--host", "127.0.0.1", "--port", smtp.port, "--starttls=false",
              "--from", "q@example.org", "--to", "ops@example.org", "--default")
    new.quctl("alert", "add", "discord", "chat", "--url", hook.url, "--next-remind", "7h", "--default")
    new.quctl("check", "add", "next-tcp", "db", f"127.0.0.1:{port.port}", "--interval", "1s")
    new.quctl("check", "add", "tls", "sql", "127.0.0.1:1", "--starttls", "next-postgres", "--interval", "1s",
              "--nodes", old.name)
    new.quctl("check", "add", "http", "web", web.url, "--interval", "1s")
    new.quctl("check", "edit", "web", "--next-slower-than", "950ms")

    for check, part in ("db", 'type "next-tcp"'), ("sql", 'starttls "next-postgres"'), \
                       ("web", 'field "next_slower_than"'):
        shows(old, f"does not know the {part}", "why", check)
    assert old.check_state("db")["type"] == "next-tcp"
    shows(old, "newer version", "status")
    shows(old, "and abstains (and 2 more)", "doctor")
    shows(old, "leaves sending to other nodes (and 1 more)", "doctor")
    assert "newer version" not in new.quctl("status", check=False).stdout

    cluster.all_see("db", "up")
    port.stop()
    wait_for("DOWN", lambda: smtp.subjects(" DOWN db") and hook.delivered("DOWN"))
    assert old.quctl("alert", "test", "mail").returncode == 0
    port.start()
    wait_for("RECOVERED", lambda: smtp.subjects(" RECOVERED db") and hook.delivered("RECOVERED"))
    assert len(smtp.subjects(" DOWN db")) == 1

    # every way to edit on the older node
    for check in "db", "sql", "web":
        old.quctl("check", "edit", check, "--tags", "one")
    old.quctl("alert", "disable", "mail")
    old.quctl("alert", "disable", "chat")
    apply(old, "- one", "- two")
    path = old.dir / "cluster.yaml"
    wait_for("the file", lambda: "- two" in path.read_text())
    path.write_text(path.read_text().replace("- two", "- three"))
    shows(new, "- three", "config", "show")
    for line in ("next_election_timeout: 2s", "type: next-smtp", "next_remind:", "- 7h", "type: next-tcp",
                 "starttls: next-postgres", "next_slower_than: 950ms"):
        assert line in new.quctl("config", "show").stdout and line in path.read_text(), line

    for right, wrong, error in (("next-tcp", "next-tpc", "is not one of"),
                                ("next-postgres", "postgre", "is not one of"),
                                ("next-smtp", "next-stmp", "alerts[0]"),
                                ("next_slower_than", "next_slower_then", "no such field"),
                                ("next_remind", "next_remnid", "no such field"),
                                ("than: {kept: true}", "than: soon", "upgraded node"),
                                (web.url, "http://127.0.0.2/", "upgraded node")):
        done = apply(old, right, wrong, check=False)
        assert done.returncode == 1 and error in done.stderr, done
    new.quctl("check", "edit", "web", "--next-slower-than", "0")
    wait_for("the older node votes again", lambda: old.check_state("web")["ok"] == 3)


def test_an_older_master():
    with mixed(0) as (cluster, old, new):
        use_everything(cluster, old, new)
        assert cluster.settled() is old


def test_an_older_follower():
    with mixed(1) as (cluster, old, new):
        use_everything(cluster, old, new)
        hook = Webhook().start()
        new.quctl("alert", "add", "discord", "plain", "--url", hook.url, "--senders", old.name)
        new.quctl("check", "add", "http", "gone", "http://127.0.0.1:1/", "--interval", "1s", "--alerts", "plain")
        wait_for("DOWN from the older node", lambda: hook.delivered("DOWN"))
        new.quctl("ack", "gone")
        shows(new, 'does not know the event "next-ACKNOWLEDGED"', "why", "gone")
        assert len(hook.requests) == 1
        new.quctl("alert", "edit", "plain", "--senders", "")
        wait_for("the event from a newer node", lambda: "ACKNOWLEDGED" in str(hook.requests[-1]))

        new.quctl("maintenance", "start", "web", "--for", "1h")
        shows(old, "maintenance:", "config", "show")
        old.stop()
        old.start()
        shows(old, 'kind of record "next-period"', "doctor")
        new.stop()
        cluster.settled()
        old.quctl("check", "remove", "sql")
        old.stop()
        assert records(old, "next-period") == records(new, "next-period") != []
        assert records(old, "alert") == records(new, "alert")


def test_the_formats_keep_their_promises():
    now = subprocess.run([NEXT / "formats"], check=True, capture_output=True, text=True).stdout.splitlines()
    promised = (HERE / "formats.txt").read_text().splitlines()
    assert promised
    broken = [line for line in promised if line not in now]
    assert not broken, f"see docs/development/compatibility.md: {broken}"
    missing = [line for line in now if line not in promised]
    assert not missing, f"run {NEXT / 'formats'} >{HERE / 'formats.txt'} to add {missing}"


def test_the_formats_have_every_message():
    def find(pattern, files):
        return {name for path in HERE.parents[1].glob(files) for name in re.findall(pattern, path.read_text())}

    methods = find(r'#define ((?:CONSENSUS_)?METHOD_\w+) +"', "src/**/*.[ch]")
    types = find(r"const ObjectType (\w+) =", "src/*/*/messages.c") - find(r"\.object = &(\w+)", "src/*/*/messages.c")
    assert methods and types
    missing = (methods | types) - find(r"\w+", "tests/message-types*.h")
    assert not missing, f"add {missing} to tests/message-types.h"


def test_a_database_of_format_1():
    def canonical(bodies):
        return sorted(json.dumps(json.loads(body), sort_keys=True) for body in bodies)

    with tempfile.TemporaryDirectory() as directory:
        path = f"{directory}/old.db"
        with contextlib.closing(sqlite3.connect(path)) as db:
            db.executescript((HERE / "all-records.sql").read_text())
            stored = [body for body, in db.execute("SELECT body FROM accepted")]
        loaded = subprocess.run([NEXT / "formats", path], check=True, stdout=subprocess.PIPE).stdout.splitlines()
    assert canonical(loaded) == canonical(stored) != []


if __name__ == "__main__":
    main(globals())
