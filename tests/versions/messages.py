# SPDX-License-Identifier: LGPL-2.1-or-later
"""Records what the daemons of a release send to each other, as lines of "METHOD MESSAGE"."""

import collections
import json
import time

from harness import BUILD, Cluster, SmtpReceiver, Webhook, wait_for
from offers import members
from tour import FEATURES, FORMER_VALUES, PIPELINES, add_failed_server_and_job, run

TAP = BUILD / "tests" / "versions" / "tap.so"


def frames(path):
    streams = collections.defaultdict(bytearray)
    for session, direction, data in map(str.split, path.read_text().splitlines()):
        stream = streams[session, direction]
        stream += bytes.fromhex(data)
        while len(stream) >= (end := 4 + int.from_bytes(stream[:4], "big")):
            yield session, direction, stream[4:end].decode()
            del stream[:end]


def sent(path):
    """An answer gets the method of its call."""
    calls = {}
    for session, direction, text in frames(path):
        message = json.loads(text)
        if direction == "sent":
            yield message.get("method") or calls[session, message["id"]], text
        elif "method" in message:
            calls[session, message.get("id")] = message["method"]


def records_in(message):
    """The kind and the JSON text of each record that a message carries."""
    params = message.get("params", {})
    records = params.get("records", []) + params.get("change", {}).get("ops", [])
    return [(record["kind"], record["body"]) for record in records if record.get("body")]


def document_in(message):
    """The JSON text of the whole configuration that a follower sends to the master, or None."""
    change = message.get("params", {}).get("change", {})
    return change["body"] if change.get("kind") == "document" else None


def distinct(messages):
    """Leaves out each message that has no new member, and no new kind of change."""
    seen = set()
    for method, text in messages:
        message = json.loads(text)
        names = set(members(method + message.get("params", {}).get("change", {}).get("kind", ""), message))
        for kind, body in records_in(message):
            names.update(members(kind, json.loads(body)))
        if document := document_in(message):
            names.update(members("document", json.loads(document)))
        if not names <= seen:
            yield f"{method} {text}\n"
        seen |= names


def start(node):
    return node.start(LD_PRELOAD=str(TAP), TAP=str(node.dir / "tap"))


def form(cluster):
    master, follower, invited = cluster.nodes
    for node in master, follower:
        start(node).init(cluster.secret)
    master.quctl("node", "add", follower.advertise, "--yes")
    start(invited).quctl("join", "-", "--name", invited.name, "--advertise", invited.advertise, "--bind",
                         invited.address, "--port", invited.port, input=follower.quctl("-q", "node", "invite").stdout)
    invited.node_id = invited.status()["node_id"]
    assert cluster.settled() is master


def play(cluster):
    master, follower, invited = cluster.nodes
    smtp, hook = SmtpReceiver().start(), Webhook().start()
    follower.set_credentials(hook=hook.url)  # so the master asks this node to send
    form(cluster)
    for command in (
            f"alert add smtp mail --host 127.0.0.1 --port {smtp.port} --starttls=false --from q@example.org "
            "--to ops@example.org --default", "alert add discord chat --webhook-credential hook --default",
            "cluster edit --heartbeat-url http://127.0.0.1:1/", *FEATURES, "why shop", "alert test chat",
            "check test shop", "check edit shop --probes 1", "check remove typo"):
        run(invited, command)
    for command in FORMER_VALUES + PIPELINES:
        run(invited, command, PHONE=hook.port)
    invited.quctl("alert", "add", "alertmanager", "manager", "--url", hook.url, "--default")
    invited.quctl("config", "apply", "-", input=invited.quctl("config", "show").stdout.replace("Runbook", "Manual"))
    add_failed_server_and_job(invited)
    invited.quctl("doctor", check=False)

    invited.stop()
    (invited.dir / "state" / "history.db").unlink()  # so it copies the history
    follower.stop()
    wait_for("NO QUORUM", lambda: smtp.subjects("NO QUORUM"), 60)
    master.stop()
    for node in cluster.nodes:
        node.timing += ",settle=3s"
    start(follower)
    start(invited)
    cluster.settled()
    start(master)
    wait_for("QUORUM", lambda: smtp.subjects("QUORUM") != smtp.subjects("NO QUORUM"), 60)
    wait_for("the history", lambda: "Slow" in invited.quctl("note", "list").stdout, 60)

    preferred, removed, _ = sorted(cluster.nodes, key=lambda node: node.node_id)
    preferred.stop()
    wait_for("another master", lambda: cluster.settled() is not preferred)
    start(preferred)
    wait_for("the handover", lambda: cluster.settled() is preferred, 60)
    preferred.quctl("node", "remove", removed.name, "--yes")
    time.sleep(3)  # the others refuse it


def messages(programs):
    assert TAP.exists(), f"build {TAP} first"
    with Cluster(3, timing="no-quorum=2s,heartbeat-url=2s") as cluster:
        for node in cluster.nodes:
            node.programs = programs
        play(cluster)
        for node in cluster.running():
            node.stop()
        return "".join(sorted(distinct(message for node in cluster.nodes for message in sent(node.dir / "tap"))))
