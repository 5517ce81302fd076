# SPDX-License-Identifier: LGPL-2.1-or-later
"""GetSummary(), `quctl status`, the dashboard, the private view, the metrics and STATUS= agree on each situation.
The situations follow each other in one cluster, and are watched on a node that is not the master at first."""

import collections
import contextlib
import html
import json
import re
import shlex
import signal
import socket
import ssl
import subprocess
import threading

from tmux import Terminal
import harness
from harness import Cluster, HttpTarget, SmtpReceiver, wait_for
from test_http import HTTP, get, served
from test_unstable import FlakyTarget
from tls_servers import Servers

TIMING = "confirm-delay=100ms,round-slack=200ms,stale-min=1s,grace=0,heartbeat=200ms,dead-after=1s,node-silent=2s"
FAST = "--interval=1s", "--timeout=1s"
IN_ROWS = "check-down", "check-stale", "check-unstable", "node-offline"
LOOKS = {"critical": ["down"], "warning": ["slow", "blind"], "info": ["up", "work", "blind"], "ok": ["up", "blind"]}


def plain(value):
    """The JSON of busctl without its types."""
    if isinstance(value, dict):
        return plain(value["data"]) if set(value) == {"type", "data"} else {k: plain(v) for k, v in value.items()}
    return [plain(v) for v in value] if isinstance(value, list) else value


def summary_of(node):
    done = subprocess.run(
        ["busctl", f"--address=unix:path={node.socket}", "--json=short", "call", "org.quptime1", "/org/quptime1",
         "org.quptime1.Manager", "GetSummary"], capture_output=True, text=True, check=True)
    return plain(json.loads(done.stdout))[0]


def brief(problems):
    return [" ".join(filter(None, (p["severity"], p["kind"], p["subject"], p["due"] and "due"))) for p in problems]


def beside_rows(summary):
    return [p["fact"] for p in summary["problems"] if p["kind"] not in IN_ROWS]


def words(text):
    """Without the counts of probes, which change between two readings."""
    return re.sub(r"\d+ of the last \d+", "N", " ".join(text.split()))


def require(view, text, *parts):
    for part in parts:
        if words(part) not in words(text):
            raise harness.Failure(f"{view} lacks {part!r}:\n{text}")
    return True


class Watcher:
    """All that shows the problems of one node."""

    def __init__(self, cluster, node):
        self.node, self.unit_status, self.n_situations = node, "", 0
        listener = cluster.cleanup.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        listener.bind(str(cluster.base / "notify"))
        threading.Thread(target=self.listen, args=(listener,), daemon=True).start()
        node.more_env["NOTIFY_SOCKET"] = str(cluster.base / "notify")
        node.stop()
        node.start()
        cluster.settled()
        self.dashboard = cluster.cleanup.enter_context(Terminal(node, width=240, height=40))

    def listen(self, listener):
        with contextlib.suppress(OSError):
            while message := listener.recv(4096).decode():
                if message.startswith("STATUS="):
                    self.unit_status = message

    def status_agrees(self, summary, exit_status):
        done = self.node.quctl("status", "--summary", check=False)
        own = json.loads(self.node.quctl("status", "--summary", "--json", check=False).stdout)
        for key in "state", "severity", "headline", "text", "attention", "problem_counts":
            require(f"the member {key}", f"<{own[key]}>", f"<{summary[key]}>")
        require("the IDs", repr([p["id"] for p in own["problems"]]), repr([p["id"] for p in summary["problems"]]))
        require("the exit status", f"<{done.returncode}>", f"<{exit_status}>")
        return require("status", done.stdout, summary["text"], summary["attention"], *beside_rows(summary))

    def web_agrees(self, summary):
        with served(self.node, private=True) as root:  # a new server has no reading to share
            page = get(root + "/")[1]
        look = re.search(r'"hero is-(\w+)', page)[1]
        require("the look", " ".join(LOOKS[summary["severity"]]), look)
        text = html.unescape(re.sub(r"<[^>]*>", " ", page.split("<main>")[1].replace("</h1>", ".")))
        assert "quctl" not in text, text
        require("the private view", text, summary["text"], summary["attention"], *beside_rows(summary))
        with served(self.node) as address:
            samples = re.findall(r'^quptime_problems{kind="(.*)",severity="(.*)"} ([1-9].*)', get(address)[1], re.M)
        counts = [(c["kind"], c["severity"], str(c["count"])) for c in summary["problem_counts"]]
        return require("the metric", repr(sorted(samples)), repr(sorted(counts)))

    def dashboard_agrees(self, summary):
        whole = words(f"{summary['text']} {summary['attention']}")
        return require("the dashboard", self.dashboard.screen(), f"─ {whole} ─", *beside_rows(summary))

    def unit_agrees(self, summary):
        """Its first sentence has the quorum and the outages. Each other kind that needs a person has one more."""
        first, *others = re.split(r"\.(?: |$)", self.unit_status.removesuffix("."))
        kinds = collections.Counter(p["kind"] for p in summary["problems"] if p["severity"] != "info")
        require("STATUS=", first, "quorum no" if kinds["no-quorum"] else "quorum yes",
                f" {summary['checks_down']} check")
        require("the sentences of STATUS=", f"<{len(others)}>", f"<{len(set(kinds) - {'no-quorum', 'check-down'})}>")
        said = f"{summary['text']} {summary['attention']}".replace("1 check is without", "lost is without")
        return require("the summary", said, *others)

    def sees(self, headline, *problems, exit_status=0):
        def expected():
            summary = summary_of(self.node)
            require("GetSummary", f"<{summary['headline']}> {brief(summary['problems'])}",
                    f"<{headline}> {list(problems)}")
            return summary

        summary = wait_for(f"{headline}: {problems}", expected, 60, every=0.1)
        self.dashboard.keys("r")
        wait_for("status", lambda: self.status_agrees(expected(), exit_status))
        wait_for("the web", lambda: self.web_agrees(expected()))
        wait_for("the dashboard", lambda: self.dashboard_agrees(expected()), every=0.1)
        wait_for("the unit", lambda: self.unit_agrees(expected()), every=0.2)
        for problem in summary["problems"]:
            assert "quctl" not in problem["fact"] and "--" not in problem["fact"], problem
        assert "planted" not in json.dumps(summary)
        self.n_situations += 1
        return summary["problems"][0] if problems else None


def target(cluster, **options):
    server = HttpTarget(**options).start()
    cluster.cleanup.callback(server.stop)
    return server


def outages(cluster, quctl, sees):
    shop, gateway = target(cluster), target(cluster)
    sees("Nothing is monitored")
    quctl("check", "add", "beat", "job", "--every=1d")
    sees("1 check is waiting for the first result")
    quctl("check", "remove", "job")
    quctl("check", "add", "http", "gateway", gateway.url, *FAST, "--unstable=off")
    quctl("check", "add", "http", "shop", shop.url, *FAST, "--unstable=off", "--after=1h", "--bearer=planted")
    sees("All 2 checks are up")
    shop.status = 503
    first = sees("shop is down", "critical check-down shop", exit_status=6)
    quctl("check", "edit", "shop", "--after=0")
    shop.status = 502
    wait_for("the new reason", lambda: "502" in summary_of(cluster.nodes[1])["problems"][0]["fact"])
    assert sees("shop is down", "critical check-down shop due", exit_status=6)["id"] == first["id"]
    quctl("ack", "shop")
    sees("shop is down", "critical check-down shop", exit_status=6)
    shop.status = 200
    sees("All 2 checks are up")
    shop.status = 503
    assert sees("shop is down", "critical check-down shop due", exit_status=6)["id"] != first["id"]
    quctl("maintenance", "start", "shop", "--name=work", "--for=1h")
    sees("shop is down", "info check-down shop", exit_status=6)
    gateway.status = 503
    sees("2 of 2 checks are down", "critical check-down gateway due", "info check-down shop", exit_status=6)
    quctl("maintenance", "remove", "work")
    quctl("check", "edit", "shop", "--depends-on=gateway")
    sees("2 of 2 checks are down", "critical check-down gateway due", "warning check-down shop", exit_status=6)
    quctl("check", "remove", "shop")
    quctl("check", "disable", "gateway")
    sees("Nothing is monitored")
    quctl("check", "remove", "gateway")


def marks(cluster, quctl, sees):
    """Ends with the check "api", which is up."""
    servers = cluster.cleanup.enter_context(Servers())
    servers.issue("soon", end=2.5)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(servers.dir / "soon.crt", servers.dir / "soon.key")
    quctl("check", "add", "tls", "mail", f"127.0.0.1:{target(cluster, context=context).port}", *FAST,
          "--server-name=localhost", "--ca", servers.ca)
    assert sees("1 check is up", "warning check-expiring mail due")["fact"].endswith("expires in 2 days")
    quctl("check", "remove", "mail")

    api, blog = FlakyTarget(cluster), FlakyTarget(cluster)
    for name, server in ("api", api), ("blog", blog):
        quctl("check", "add", "http", name, server.url, *FAST, "--bearer-credential=shop")
    api.flaky, blog.flaky = {node.name for node in cluster.nodes}, {cluster.nodes[2].name}
    sees("api is up, but unstable", "warning check-unstable api due", "warning check-disputed blog")
    api.flaky = set()
    quctl("check", "remove", "api")
    quctl("check", "add", "http", "api", api.url, *FAST, "--bearer-credential=shop")
    sees("All 2 checks are up", "warning check-disputed blog")
    quctl("check", "remove", "blog")
    quctl("check", "add", "http", "lost", api.url, *FAST, "--bearer-credential=missing")
    sees("1 check is without a current state", "warning check-stale lost")
    quctl("check", "remove", "lost")


def follow_advice(node, text, **more):
    for command in re.findall(r'"quctl (alert [^"]*)"', text):
        node.quctl(*shlex.split(command), **more)


def alerts(cluster, quctl, sees):
    master, watched, _ = cluster.nodes
    mail = SmtpReceiver(passwords={"q": "planted-right"}).start()
    cluster.cleanup.callback(mail.stop)
    quctl("alert", "add", "smtp", "ops", "--host=127.0.0.1", f"--port={mail.port}", "--starttls=false", "--user=q",
          "--password=planted-wrong", "--from=q@example.org", "--to=ops@example.org", "--after=1s")
    sees("1 check is up", "warning no-alert api due")
    quctl("alert", "default", "ops", "on")
    quctl("alert", "disable", "ops")
    sees("1 check is up", "warning no-alert due")
    follow_advice(watched, watched.quctl("status", "--summary").stdout)
    sees("1 check is up")

    failed = watched.quctl("alert", "test", "ops", check=False)
    assert "quctl alert edit ops --smtp-password-file -" in failed.stderr, failed.stderr
    assert "\\n" not in failed.stderr, failed.stderr
    assert "535" in sees("1 check is up", "warning alert-untested ops due")["fact"]
    found = [f for f in json.loads(watched.quctl("doctor", "--json", check=False).stdout) if f["name"] == "alert ops"]
    assert [f["verdict"] for f in found] == ["warn"] and found[0]["remedy"] in failed.stderr, found
    for node in cluster.nodes:
        node.stop()
    for node in cluster.nodes:
        node.start()
    sees("1 check is up", "warning alert-untested ops due")
    follow_advice(watched, failed.stderr, input="planted-right\n")
    sees("1 check is up")

    mail.mode = "refuse"
    master.quctl("alert", "test", "ops", check=False)
    quctl("alert", "edit", "ops", "--from=r@example.org")
    assert sees("1 check is up", "warning alert-untested ops due")["remedy"]["action"] == "test-alert"
    mail.mode = "busy"
    quctl("check", "add", "tcp", "db", f"127.0.0.1:{harness.free_port()}", *FAST)
    sees("db is down", "critical check-down db due", "critical alert-failing ops", exit_status=6)
    mail.mode = "accept"
    quctl("alert", "edit", "ops", "--from=q@example.org")  # retries the DOWN, whose arrival ends the failed test
    sees("db is down", "critical check-down db due", exit_status=6)
    quctl("check", "remove", "db")
    quctl("alert", "remove", "ops")


def edits(cluster, quctl, sees):
    node = cluster.nodes[1]
    path = node.dir / "cluster.yaml"
    wait_for("the file", lambda: "ops" not in path.read_text())
    path.write_text(path.read_text().replace("interval:", "intervall:"))
    node.kill(signal.SIGHUP)
    sees("1 check is up", "warning edit-rejected due")
    assert "The reload did not apply" in node.text() and "Reloaded the configuration" not in node.text()
    (node.dir / "cluster.yaml.rejected").unlink()
    node.kill(signal.SIGHUP)
    wait_for("the reload", lambda: "Reloaded the configuration" in node.text())
    quctl("page", "add", "public", "--checks=api")
    quctl("note", "add", "Payments are slow.", "api")
    sees("1 check is up", "info note-open")
    quctl("check", "remove", "api")


def nodes(cluster, quctl, sees):
    first, _, third = cluster.nodes
    third.kill()
    sees(f"Node {third.name} is offline", f"critical node-offline {third.name} due", exit_status=6)
    quctl("maintenance", "start", third.name, "--for=1h")
    sees(f"Node {third.name} is offline", f"info node-offline {third.name}", exit_status=6)
    quctl("node", "remove", third.name, "--yes")
    sees("Nothing is monitored", "info few-nodes")
    first.kill()
    sees("Status unknown: no quorum", "critical no-quorum", f"critical node-offline {first.name}", exit_status=4)


def test_all_agree():
    if not HTTP.exists():
        return "needs the package libsoup-3.0-dev"
    with Cluster(3, timing=TIMING) as cluster:
        for node in cluster.nodes:
            node.set_credentials(shop=f"token-of-{node.name}")
        cluster.up()
        watcher = Watcher(cluster, cluster.nodes[1])
        for situations in outages, marks, alerts, edits, nodes:
            situations(cluster, watcher.node.quctl, watcher.sees)
        assert watcher.n_situations >= 30
    return None


if __name__ == "__main__":
    harness.main(globals())
