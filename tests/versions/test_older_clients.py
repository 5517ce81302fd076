# SPDX-License-Identifier: LGPL-2.1-or-later
"""The clients of earlier releases against this daemon. A healthy cluster has empty lists, which any client can read.
So this cluster has outages, problems, notes, a server, a job and pending messages."""

import contextlib
import copy
import functools
import json
import shlex
import subprocess

import released
import harness
from desktop import Desktop
from harness import Cluster, TcpTarget, wait_for
from sql_servers import Postgres
from test_http import get, served
from tmux import Terminal

TOKEN = "t" * 24
SETUP = (
    "alert add webhook away --url http://127.0.0.1:1/ --default",
    "alert add webhook later --url http://127.0.0.1:1/later --default --after 1h",
    "check add tcp db 127.0.0.1:1 --interval 1s",
    "check add http shop http://127.0.0.1:1/ --interval 1s --depends-on db",
    "check add tcp moved 127.0.0.1:1 --interval 1s",
    "check add postgres orders 127.0.0.1:1 --user monitor --password planted --database shop --interval 1s",
    f"check add beat dump --every 1d --token {TOKEN}",
    "check add beat server --for-server --every 1d",  # it must not get late while the releases are built
    "page add store --checks shop,cache,server",
    "maintenance start moved --for 1h --name move",
    "note add Slow shop --title Delays --impact minor",
    "beat dump --fail --message 'No space left'",
)
FINDING = "worker-0.service"
# Each command, and a text that its output has.
READING = {
    "status": "refused", "check list": "shop", "check show server": "server", "alert list": "away",
    "alert types": "webhook", "node list": "127.0.0.1", "maintenance list": "move", "page show store": "shop",
    "note list": "Slow", "why db": "away", "why server": FINDING, "why dump": "No space left", "history": FINDING,
    "report": "shop", "doctor": "away", "config show": "shop",
    "check show orders": "postgres", "why sessions": "the password was not sent",
}
CHANGING = ("ack db", "unack db", "check edit shop --description Runbook", "check probe cache", "node invite")
CLEANUP = contextlib.ExitStack()


def problems_of(node):
    return json.loads(node.quctl("--json=short", "status", "--summary", check=False).stdout)["problems"]


def problem_kinds(node):
    return {problem["kind"] for problem in problems_of(node)}


@functools.cache
def troubled_node():
    """The master of two nodes. All cases share it."""
    cluster = CLEANUP.enter_context(Cluster(2)).up()
    node = cluster.nodes[0]
    node.quctl("check", "add", "tcp", "cache", f"127.0.0.1:{TcpTarget().start().port}", "--interval", "1s")
    postgres = CLEANUP.enter_context(Postgres(tls=False))
    node.quctl("check", "add", "postgres", "sessions", f"postgres://monitor:planted@{postgres.target}",
               "--interval", "1s")
    for command in SETUP:
        node.quctl(*shlex.split(command))
    released.report_findings(node, "server", 10)
    for check in ("db", "shop", "moved", "orders", "dump", "server"):
        cluster.all_see(check, "down")
    wait_for("a pending message", lambda: any(
        alert["pending"] for alert in json.loads(node.quctl("--json=short", "alert", "list").stdout)))
    wait_for("the history", lambda: FINDING in node.quctl("history").stdout)
    wait_for("a new kind of reason", lambda: "password-withheld" in node.quctl("--json=short", "check", "list").stdout)
    wait_for("a local problem", lambda: "few-nodes" in problem_kinds(node))
    return node


def with_quctl_of(version, node):
    older = copy.copy(node)
    older.programs = released.programs(version)
    return older


def check_quctl(version):
    node = troubled_node()
    older = with_quctl_of(version, node)
    for command, text in READING.items():
        for options in ((), ("--json=short",)):
            words = *options, *command.split()
            done = older.quctl(*words, check=False)
            assert text in done.stdout and done.returncode == node.quctl(*words, check=False).returncode, done
    for command in CHANGING:
        older.quctl(*command.split())
    older.quctl("backup", node.dir / version)
    older.quctl("restore", "--dry-run", node.dir / version)


def check_dashboard(version):
    with Terminal(troubled_node(), 160, 40, [released.programs(version) / "quctl", "tui"]) as terminal:
        for key, text in (("2", FINDING), ("2", "orders"), ("1", "127.0.0.1:"), ("3", "webhook")):
            wait_for(f"{text} on the screen", lambda: text in terminal.keys(key).screen())
        terminal.quit()


def check_applet(version):
    node = troubled_node()
    with Desktop() as desktop:
        desktop.start(f"--address={node.socket}", program=released.programs(version) / "applet/quptime-applet")
        wait_for("the outages", lambda: {"db", "orders", "dump", "server"} <= set(desktop.names()))
        node.quctl("beat", "dump", "--fail", "--message", f"Seen by {version}")
        wait_for("the new reason", lambda: f"Seen by {version}" in desktop.shown())
        node.quctl("beat", "dump", "--fail", "--message", "No space left")


def assert_serves(address, text, data=None):
    status, body = get(address, data)
    assert status == 200 and text in body, (address, status, body)


def check_http(version):
    node, program = troubled_node(), released.programs(version) / "http/quptime-http"
    with served(node, program=program) as address:
        assert_serves(address, 'name="server"')
        assert_serves(address, 'name="orders"')
    with served(node, public=True, program=program) as root:
        assert_serves(f"{root}/store/", "Delays")
        assert_serves(f"{root}/beat/dump/{TOKEN}/3", "OK", b"No space left")
    with served(node, private=True, program=program) as root:
        assert_serves(f"{root}/", FINDING)


def test_a_kind_of_problem_that_1_2_0_lacks():
    with Cluster(3) as cluster:
        lone = cluster.up().nodes[2]
        lone.stop()
        subprocess.run([harness.QUPTIMED, "--recover", "--force"], env=lone.env(), input=f"yes\n{lone.name}\n",
                       text=True, capture_output=True, check=True)
        lone.start()
        wait_for("the second cluster", lambda: "second-cluster" in problem_kinds(lone))
        for version in released.COMMITS:
            problems = problems_of(with_quctl_of(version, lone))
            assert "second-cluster" in [problem["id"] for problem in problems], problems


if __name__ == "__main__":
    tests = {f"test_{check.__name__.removeprefix('check_')}_of_{version}": functools.partial(check, version)
             for version in released.COMMITS for check in (check_quctl, check_dashboard, check_applet, check_http)}
    try:
        harness.main(tests | globals())
    finally:
        CLEANUP.close()
