# SPDX-License-Identifier: LGPL-2.1-or-later
"""Uses the commands of the releases on one node. It collects their text, their JSON, and the replies on D-Bus.

offers.py does that for the names that the oldest release has."""

import contextlib
import json
import shlex
import shutil
import signal
import sqlite3
import string
import tempfile
import time

from harness import Cluster, SmtpReceiver, TcpTarget, wait_for
from offers import MANAGER, busctl, keys, members

# The stored files and the messages have these objects too. The outages begin in turn, which fixes their order.
FEATURES = (
    "cluster edit --private-url https://example.org/private/ --beat-url https://example.org/beat/",
    "alert add discord office --webhook http://127.0.0.1:1/office --tags office --after 5m "
    "--hours 'Mon..Fri 08:00 UTC' --hours-for 10h",
    "check add http shop http://127.0.0.1:1/ --interval 1s --tags prod --after 1s --description Runbook --quote-body",
    "check add beat job --every 1d --grace 1h --new-token",
    "beat job --message done",
    "page add store --title Store --checks shop,job --label shop=Shop --after 1s --description Ours "
    "--link Help=https://example.org/help",
    "ack shop --reason known",
    "note add Slow shop --title Delays --impact minor",
    "check add tcp typo 127.0.0.1:1 --interval 1s",
    "ack typo --reason looking",
    "check disable typo",
    "history withdraw typo --outage $OUTAGE --reason mistyped",
    "maintenance add patches typo --schedule '0 4 29 2 * UTC' --for 1m --reason kernel --announce Patches",
)
# These commands first wait for an outage of a check.
WAITS_FOR_OUTAGE = {"ack shop --reason known": "shop", "ack typo --reason looking": "typo", "node invite": "db"}

SETUP = (
    "init --name alpha --advertise 127.0.0.1:$PORT --bind 127.0.0.1 --port $PORT",
    "alert add smtp mail --host 127.0.0.1 --port $SMTP --starttls=false --from q@example.org --to ops@example.org",
    "check add tcp cache 127.0.0.1:$TARGET --interval 1s",
    *FEATURES,
    "check add tcp db 127.0.0.1:1 --interval 1s --alerts mail",
    "node invite",
    "maintenance start job --for 1h --name move --announce Moving",
)
READING = (
    "status", "status --full", "status --check quorum", "check list", "check list --full", "check list --all",
    "check show shop", "check show job", "alert list", "alert list --full", "alert types", "node list",
    "node list --full", "node invitations", "trust list", "fingerprint", "maintenance list", "maintenance list --full",
    "page list", "page show store", "note list", "note list --full", "why db", "why db --full", "why cache", "why shop",
    "why job", "history", "history --full", "history db", "report", "report --full", "report --csv", "report db",
    "doctor", "config show", "alert render mail",
)
CHANGING = (
    "alert test mail", "check test db", "backup saved", "check edit cache --timeout 500ms", "restore --dry-run saved",
    "restore --yes saved", "history export exported", "history import exported",
    "history reinstate typo --outage $OUTAGE", "unack shop",
    "check enable typo", "alert disable office", "alert enable office", "alert edit office --after 6m",
    "alert remove office", "maintenance extend move --for 1h", "maintenance end move",
    "maintenance edit patches --for 2m", "maintenance remove patches", "page edit store --title Shop",
    "page write store site", "page remove store", "check remove cache", "node edit alpha --name beta",
)
FAILING = (
    "check show nothing", "page show nothing", "history nothing", "report nothing", "ack nothing", "beat nothing",
    "maintenance end nothing", "note withdraw nothing", "node uninvite nothing", "restore nothing", "join nothing",
    "history rewind", "backup",
)
# Since 1.3.0. They come last, so that the other commands show what the earlier recordings have.
READING_BEATS = (
    "why server", "why dump", "check show server", "check list --tags hosts", "history server", "report server",
)
# Since 1.4.0.
CHANGING_BEATS = ("ack server", "cluster rotate-beat-key")
# Since 1.5.0.
CHANGING_INCIDENTS = ("ack --incident dump",)
# Since 1.6.0.
READING_SUMMARIES = ("status --summary --search hosts --sort tag", "why server --summary")
# Since 1.7.0. The stored files have these checks too.
DATABASES = (
    "check add postgres orders 127.0.0.1:1 --user monitor --password of-postgres --database shop --insecure "
    "--tags data",
    "check add mysql wiki 127.0.0.1:1 --user monitor --password-credential wiki --tags data",
    "check add redis queue 127.0.0.1:1 --tls --password of-redis --tags data",
    "check add mqtt broker 127.0.0.1:1 --tags data",
    "check add mongodb events 127.0.0.1:1 --tags data",
    *(f"check disable {name}" for name in ("orders", "wiki", "queue", "broker", "events")),
)
READING_DATABASES = (
    "check show orders", "check show queue", "check list --tags data", "restore --dry-run --summary saved",
)
# Since 2.0.0. The stored files and the messages have these objects too.
PIPELINES = (
    "check add grpc rpc 127.0.0.1:1 --service shop.Cart --tags shop,prod --owner ci --no-default-alerts",
    "check add http portal http://127.0.0.1:1/ --login-url http://127.0.0.1:1/login --login-data password=of-portal "
    "--login-token token",
    "check disable rpc portal",
    "alert add pagerduty pager --key 0123456789abcdef0123456789abcdef --server http://127.0.0.1:1 --separate "
    "--tags shop+prod",
    "page add hidden --tags shop+prod --noindex",
    "token add ci --allow configure,on-call --tags shop --targets *.example.test --default-alerts off",
)
READING_PIPELINES = (
    "check show rpc", "check show portal", "alert show pager", "page show hidden", "token list", "token certificates",
    "check private", "check wait db --timeout 2s", "check probe db",
)
CHANGING_PIPELINES = ("token remove ci", "check remove --tags data")
# 1.8.0 stores and sends these values under other names. The stored files and the messages have them.
FORMER_VALUES = (
    "check add http star http://127.0.0.1:1/ --json 'a[*].b >= 1' --interval 1h",
    "check add dns records *.example.test --record HTTPS --resolver localhost --interval 1h",
    "check add dns answers example.test --record CNAME --answer bücher.test --resolver 127.0.0.1:1 --interval 1h",
    "check add tcp books bücher.test:443 --interval 1h",
    *(f"check disable {name}" for name in ("star", "records", "answers", "books")),
    "check add beat monthly --schedule '0 3 1 * 1 UTC'",
    "maintenance add rotation monthly --schedule '0 4 1 * 1 UTC' --for 1m",
    "alert add ntfy phone --server http://127.0.0.1:$PHONE --topic outages --after 1s --time-zone Europe/Berlin",
)
CALLS = (
    "ListPeers", "ListChecks tt 0 0", "FindChecks s shop", "ListProbes tt 0 0", "GetCounters", "ListAlerts",
    "ListAlertTypes", "ExplainCheck s shop", "ExplainCheck s job", "ListWindows", "ListPages", "GetPage s store",
    "ListNotes", "ListInvitations", "GetReport a{sv}st 2 days b true structured b true '' 0",
    "ListIncidents a{sv}st 0 '' 0", "GetResponseTimes sa{sv} cache 0", "ExportHistory s ''", "TestAlert s mail",
    "ListIncidentCards a{sv} 0", "ListPublicChecks", "ListLastWarnings",
    "SplitConnectionString s postgres://monitor@db/shop", "ListPrivateChecks",
)
FINDINGS = "logrotate.service: exit status 2; /var is over 90 % full"


def output(node, *command):
    return json.loads(node.quctl("--json=short", *command).stdout)


def stored_record(node, kind, name=""):
    """For what no command shows. A running daemon locks its database, so this reads a copy. {}: there is none."""
    with tempfile.TemporaryDirectory() as place:
        node.kill(signal.SIGSTOP)
        for path in (node.dir / "state").glob("register.db*"):
            shutil.copy(path, place)
        node.kill(signal.SIGCONT)
        with contextlib.closing(sqlite3.connect(f"{place}/register.db")) as db:
            row = db.execute("SELECT body FROM accepted WHERE kind = ? AND id = ?", (kind, name)).fetchone()
    return json.loads(row[0]) if row else {}


def stored_level(node):
    return int(stored_record(node, "level").get("level", 11))


def await_outage(node, name):
    wait_for(f"the outage of {name}", lambda: node.check_state(name)["state"] == "down")
    time.sleep(2)  # the history counts whole seconds


def run(node, command, *options, check=True, **values):
    if command in WAITS_FOR_OUTAGE:
        await_outage(node, WAITS_FOR_OUTAGE[command])
    if "$OUTAGE" in command:
        values["OUTAGE"] = wait_for("the outage's end", lambda: [
            row["start"] for row in output(node, "history", "typo") if row["check"] and row["end"]])[0]
    return node.quctl(*options, *shlex.split(string.Template(command).substitute(values)), check=check)


def report_failure(node, name, fact, message):
    """As quptime-http does for quptime-beat."""
    busctl(node, "call", *MANAGER, "Beat", "sa{sv}", name, 4, *f"fail b true http b true {fact}".split(),
           "message", "s", message)


def add_failed_server_and_job(node):
    for name, options, fact, message in (("server", "--for-server", "findings b true", FINDINGS),
                                         ("dump", "--every 1d --new-token", "exit_status t 3", "No space left")):
        run(node, f"check add beat {name} {options} --tags hosts")
        report_failure(node, name, fact, message)
        await_outage(node, name)


def settle(node):
    wait_for("the mail", lambda: [d["result"] for d in output(node, "why", "db")["deliveries"]] == ["delivered"])
    wait_for("the states", lambda: all(node.check_state(name)["state"] == "up" for name in ("cache", "job")))
    wait_for("the history", lambda: output(node, "report", "db")[0]["down"])


def tour(programs, *options):
    """Returns the finished process of each command, and the keys of the replies on D-Bus."""
    def play(commands, check):
        for command in commands:
            done = results[command] = run(node, command, *options, check=check, **ports)
            done.stdout = done.stdout.replace(str(node.dir), "/DIR")

    results, replies = {}, set()
    with Cluster(1, timing="confirm-delay=200ms") as cluster, contextlib.chdir(cluster.base):
        node = cluster.nodes[0]
        node.programs = programs
        ports = {"PORT": node.port, "SMTP": SmtpReceiver().start().port, "TARGET": TcpTarget().start().port}
        node.start()
        play(SETUP, check=True)
        settle(node)
        play(READING, check=False)
        for call in map(shlex.split, CALLS):
            reply = json.loads(busctl(node, "call", *MANAGER, *call).stdout)["data"]
            replies.update(keys(f"dbus-key {call[0]}", reply))
        play(CHANGING + FAILING, check=False)
        add_failed_server_and_job(node)
        wait_for("the history", lambda: output(node, "report", "server")[0]["down"])
        play(READING_BEATS + CHANGING_BEATS + CHANGING_INCIDENTS, check=True)
        play(READING_SUMMARIES, check=False)
        play(DATABASES, check=True)
        play(READING_DATABASES, check=False)
        play(PIPELINES, check=True)
        play(READING_PIPELINES, check=False)
        play(CHANGING_PIPELINES, check=True)
    return results, replies


def younger_offers(programs):
    """More lines for offers.txt."""
    results, offered = tour(programs, "--json=short")
    for command, done in results.items():
        if command != "doctor":  # which judges the host
            offered.add(f"exit {command}: {done.returncode}")
        if done.stdout.startswith(("{", "[")) and "--full" not in command:
            for line in done.stdout.splitlines():  # one for each change
                offered.update(members(f"json {command}: ", json.loads(line)))
    return {line.strip() for line in offered}
