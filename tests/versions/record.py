# SPDX-License-Identifier: LGPL-2.1-or-later
"""record.py SOURCE EARLIER NAME: records the release that is built in SOURCE/build, as tests/versions/NAME/.
EARLIER/build has the release before it.

Run it with tests/alone. docs/development/compatibility.md lists the files."""

import contextlib
import json
import pathlib
import re
import shutil
import sqlite3
import sys
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "integration"))
from harness import Cluster, SmtpReceiver, TcpTarget, Webhook, free_port, wait_for  # noqa: E402
from messages import messages  # noqa: E402
from offers import offers  # noqa: E402
from pipes import transcript  # noqa: E402
from tour import (DATABASES, FEATURES, FINDINGS, FORMER_VALUES, PIPELINES,  # noqa: E402
                  add_failed_server_and_job, output, report_failure, run, younger_offers)

FILES = "node.yaml", "cluster.yaml", "trust.yaml", "register.mark", "keys/private.pem", "keys/cert.pem"


@contextlib.contextmanager
def one_node(programs):
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        node.programs = programs
        node.start().init()
        wait_for("a master", lambda: node.status()["master"])
        yield node


def deliveries(node, check):
    return json.loads(node.quctl("--json=short", "why", check).stdout)["deliveries"]


def add_check(node, name, target, alerts, state):
    node.quctl("check", "add", "http" if "/" in target else "tcp", name, target, "--interval", "1s", "--alerts", alerts)
    wait_for(f"{name} is {state}", lambda: node.check_state(name)["state"] == state)


def open_incident_in_alertmanager(node, folder):
    """Its labels are those of its start, although the alert has changed since."""
    receiver = Webhook().start()
    node.quctl("alert", "add", "alertmanager", "manager", "--url", receiver.url, "--severity", "first")
    add_check(node, "paged", f"127.0.0.1:{free_port()}", "manager,phone", "down")
    wait_for("both DOWNs", lambda: {d["result"] for d in deliveries(node, "paged") if d["attempts"]} > {"delivered"})
    node.quctl("alert", "edit", "manager", "--severity", "second")
    (folder / "labels.txt").write_text(json.dumps(receiver.requests[0][2]["alerts"][0]["labels"]) + "\n")


def fill(node):
    """test_releases.py depends on what this leaves behind."""
    smtp, hook, steady = SmtpReceiver().start(), Webhook().start(), TcpTarget().start()
    flapping = TcpTarget(port=free_port())
    mail = "--host", "127.0.0.1", "--starttls=false", "--from", "q@example.org", "--to", "ops@example.org"
    node.quctl("alert", "add", "smtp", "mail", *mail, "--port", smtp.port)
    node.quctl("alert", "add", "smtp", "late", *mail, "--port", 1, "--subject", "late {{.Verb}} {{.Check.Name}}",
               "--body", "{{.Check.Target}}")
    node.quctl("alert", "add", "smtp", "login", *mail, "--port", 1, "--user", "user", "--password", "hunter2")
    node.quctl("alert", "add", "discord", "chat", "--webhook", hook.url, "--body", "chat {{.Verb}} {{.Check.Name}}")
    node.quctl("alert", "add", "discord", "vault", "--webhook-credential", "hook")

    add_check(node, "told", f"127.0.0.1:{free_port()}", "mail,chat", "down")
    add_check(node, "paused", "127.0.0.1:1", "mail", "down")
    add_check(node, "steady", f"127.0.0.1:{steady.port}", "mail", "up")
    wait_for("the deliveries", lambda: smtp.subjects("steady") and hook.requests)
    node.quctl("check", "disable", "paused")

    add_check(node, "untold", "http://user:secret@127.0.0.1:1/", "late", "down")
    node.quctl("check", "edit", "untold", "--expect", "202", "--body-match", "ok")
    add_check(node, "removed", "127.0.0.1:1", "late", "down")
    wait_for("its DOWN", lambda: deliveries(node, "removed"))
    node.quctl("check", "remove", "removed")
    add_check(node, "flapped", f"127.0.0.1:{flapping.port}", "late", "down")
    wait_for("its DOWN", lambda: deliveries(node, "flapped"))
    flapping.start()
    wait_for("its RECOVERED", lambda: len(deliveries(node, "flapped")) == 2)
    for command in FEATURES + DATABASES:
        run(node, command)
    add_failed_server_and_job(node)
    node.quctl("cluster", "rotate-beat-key")  # with --beat-url, no other command makes a key
    node.quctl("ack", "server", "--reason", "trifle")
    node.quctl("page", "edit", "store", "--degraded-by", "shop=typo")
    report_failure(node, "server", "findings b true", f"{FINDINGS}; db.service: exit status 1")
    wait_for("the further finding", lambda: "got worse: db.service" in node.text())
    report_failure(node, "server", "findings b true", FINDINGS)  # the node remembers the one that has gone


def add_pipeline(node, folder):
    """The last command prints the token."""
    printed = [run(node, command, "--quiet").stdout for command in PIPELINES]
    (folder / "token.txt").write_text(printed[-1])


def find_note(node, text):
    return wait_for("the note", lambda: [note for note in output(node, "note", "list") if note["text"] == text])[0]


def record_answers(node, folder, queries):
    answers = [[query, json.loads(node.quctl("--json=short", *query).stdout)] for query in queries]
    (folder / "answers.txt").write_text("".join(json.dumps(answer) + "\n" for answer in answers))


def record_history(node, folder):
    """An export, a backup, and what the release's own queries make of them."""
    node.quctl("page", "add", "public", "--checks", "told,flapped")
    node.quctl("note", "add", "A regretted text.", "told")
    node.quctl("note", "withdraw", find_note(node, "A regretted text.")["id"])
    time.sleep(1)  # the history counts whole seconds
    node.quctl("note", "add", "Payments fail.", "told")
    until = find_note(node, "Payments fail.")["at"]
    span = "--since", f"@{int(time.time()) - 3600}", "--until", until
    queries = (("note", "list"), ("report", "flapped", "told", "shop", "typo", "job", *span),
               ("history", "flapped", *span), ("history", "typo", *span), ("report", "server", "dump", *span))
    record_answers(node, folder, queries)
    (folder / "export.txt").write_text(node.quctl("history", "export").stdout)
    (folder / "backup.txt").unlink(missing_ok=True)
    node.quctl("backup", folder / "backup.txt")
    (folder / "backup.txt").chmod(0o644)


def readable(statement):
    """Shows the JSON of a record as text."""
    def as_text(match):
        return "CAST('" + bytes.fromhex(match[1]).decode().replace("'", "''") + "' AS BLOB)"
    return re.sub(r"X'(7B22[0-9A-F]*7D)'(?=,X')", as_text, statement)


def dump(path):
    with contextlib.closing(sqlite3.connect(path)) as db:
        if path.name == "register.db":
            db.execute("DELETE FROM documents WHERE version < (SELECT max(version) - 1 FROM documents)")
        pragmas = [f"PRAGMA {name} = {db.execute(f'PRAGMA {name}').fetchone()[0]};"
                   for name in ("application_id", "user_version")]
        return "".join(f"{readable(line)}\n" for line in [*pragmas, *db.iterdump()])


def promised_options():
    """Help leaves out the other names of an option, so each recording takes them over from the one before."""
    return {line for path in HERE.glob("*/offers.txt") for line in path.read_text().splitlines()
            if line.startswith("option quctl ")}


def with_every_preset(source):
    """A database with an alert of each built-in preset."""
    cases = "".join(path.read_text() for path in sorted(source.glob("tests/data/channels/*.jsonl"), reverse=True))
    with one_node(source / "build" / "src") as node:
        alerts = []
        for name in sorted(path.stem for path in source.glob("src/presets/*.yaml")):
            case = json.loads(re.search(rf'(?m)^.*"preset": ?"{name}".*', cases)[0])
            alerts.append({"name": name, "type": name, "disabled": True, **case["settings"]})
        node.quctl("config", "apply", "--add", "-", input=json.dumps({"alerts": alerts}))
        node.stop()
        return dump(node.dir / "state" / "register.db")


def save_node(node, folder):
    node.stop()
    for name in "keys", "state":
        (folder / name).mkdir(parents=True, exist_ok=True)
    for name in FILES:
        shutil.copyfile(node.dir / name, folder / name)
    (folder / "register.sql").write_text(dump(node.dir / "state" / "register.db"))
    (folder / "history.sql").write_text(dump(node.dir / "state" / "history.db"))
    for path in [*node.dir.glob("state/*.json"), *node.dir.glob("state/*.withdrawn")]:
        (folder / "state" / path.name).write_text(path.read_text().rstrip())  # quorum.json is padded


def record_cluster_behind(programs, earlier, folder):
    """Two nodes of the release, whose level has not risen, because the third has died with the earlier release."""
    with Cluster(3) as cluster:
        for node in cluster.nodes:
            node.programs = earlier
        *living, dead = cluster.up().nodes
        dead.kill()
        for node in living:
            node.stop()
            node.programs = programs
            node.start()
        master, smtp = cluster.settled(), SmtpReceiver().start()
        master.quctl("alert", "add", "smtp", "mail", "--host", "127.0.0.1", "--port", smtp.port, "--starttls=false",
                     "--from", "q@example.org", "--to", "ops@example.org", "--subject", "{{.Verb}} {{.Check.Name}}")
        add_check(master, "told", f"127.0.0.1:{free_port()}", "mail", "down")
        wait_for("its DOWN", lambda: [d["result"] for d in deliveries(master, "told")] == ["delivered"])
        add_failed_server_and_job(master)
        master.quctl("page", "add", "public", "--checks", "told")
        time.sleep(2)  # the history counts whole seconds
        span = "--since", f"@{int(time.time()) - 3600}", "--until", f"@{int(time.time()) - 1}"
        record_answers(master, folder, [("report", "told", "server", "dump", *span)])
        for name, node in zip(("first", "second"), living):
            save_node(node, folder / name)


def record(source, earlier, folder):
    programs = source / "build" / "src"
    (folder / "behind").mkdir(parents=True, exist_ok=True)
    record_cluster_behind(programs, earlier / "build" / "src", folder / "behind")
    with one_node(programs) as node:
        offered = offers(node, programs, source, SmtpReceiver().start().port) | younger_offers(programs)
        offered |= promised_options()
        (folder / "offers.txt").write_text("".join(f"{line}\n" for line in sorted(offered)))
    with one_node(programs) as node:
        for command in FORMER_VALUES:
            run(node, command, PHONE=free_port())
        open_incident_in_alertmanager(node, folder)
        fill(node)
        add_pipeline(node, folder)
        record_history(node, folder)
        save_node(node, folder)
    shutil.copy(programs / "beat" / "quptime-beat", folder)
    (folder / "every-preset.sql").write_text(with_every_preset(source))
    (folder / "pipes.txt").write_text(transcript(programs))
    (folder / "messages.txt").write_text(messages(programs))


if __name__ == "__main__":
    record(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve(), HERE / sys.argv[3])
