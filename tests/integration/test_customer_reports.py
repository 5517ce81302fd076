# SPDX-License-Identifier: LGPL-2.1-or-later
"""The report of a customer's alert, and the mean response times of all reports."""

import csv
import json
import re
import signal
import time

import harness
import past_times
from harness import Cluster, HttpTarget, Node, TcpTarget, Webhook, wait_for
from past_times import DAY, HOUR


def row_of(node: Node, check: str, *options: str) -> dict:
    return json.loads(node.quctl("report", check, "--json", *options).stdout)[0]


def send_report(node: Node, hook: Webhook) -> dict:
    node.quctl("report", "--send", "acme", "--days", "2")
    return [body for _, _, body, _ in hook.requests if body["event"] == "report"][-1]


def test_a_customer_reads_each_of_its_checks_and_nothing_else() -> None:
    site, port, hook = HttpTarget().start(), TcpTarget().start(), Webhook().start()
    site.delay = 0.2
    with Cluster(1, timing="confirm-delay=200ms,gather=0,calm=0") as cluster:
        node, address = cluster.up().nodes[0], f"127.0.0.1:{port.port}"
        node.quctl("alert", "add", "webhook", "acme", "--customer", "--tags", "acme", "--url", hook.url)
        node.quctl("check", "add", "http", "shop", site.url, "--interval=3s", "--tags=acme")
        node.quctl("check", "add", "tcp", "baker-db", address, "--interval=1s", "--tags=baker")
        node.quctl("check", "add", "tcp", "erp", address, "--interval=1s", "--tags=acme", "--depends-on=baker-db",
                   "--description=our runbook")
        for name in "hidden", "hidden-and-gone":
            node.quctl("check", "add", "tcp", name, address, "--interval=1s", "--tags=acme", "--suppress-alerts=acme")
        node.quctl("check", "add", "beat", "job", "--every=1d", "--tags=acme")
        cluster.all_see("erp", "up")
        port.stop()
        for name in "erp", "baker-db", "hidden-and-gone":
            wait_for(f"a second down of {name}", lambda name=name: row_of(node, name)["down"] > 0, 40)
        node.quctl("check", "remove", "hidden-and-gone")
        wait_for("a response time", lambda: row_of(node, "shop")["response_ms"])

        sent = send_report(node, hook)
        lines = dict(re.findall(r"• (\S+): (.*)", sent["text"]))
        assert lines.keys() == {"erp", "job", "shop"} and next(iter(lines)) == "erp", sent
        assert re.match(r"\d+\.\d{3}% available, 1 incident, down ", lines["erp"]), sent
        mean = re.fullmatch(r"100.000% available, no incident.*, (\d+) ms on average", lines["shop"])
        assert mean and 200 <= int(mean[1]) < 3000, sent
        assert "average" not in lines["job"], sent
        assert re.search(r"• a removed check: [\d.]+% available, 1 incident", sent["text"]), sent
        for word in "baker", "hidden", "runbook", "quctl", "refused", "attention", "DOWN was sent":
            assert word not in json.dumps(sent), (word, sent)


def give_times(node: Node, check_id: str, hours: dict[int, tuple[int, int, int, int]]) -> None:
    node.stop()
    past_times.replace(node, check_id, hours)
    node.start()


def test_the_mean_is_that_of_all_nodes() -> None:
    target, hook = TcpTarget().start(), Webhook().start()
    with Cluster(3) as cluster:
        first, second, third = cluster.up().nodes
        first.quctl("alert", "add", "webhook", "acme", "--customer", "--tags", "acme", "--url", hook.url,
                    "--senders", first.name)
        first.quctl("check", "add", "tcp", "web", f"127.0.0.1:{target.port}", "--interval=1s", "--tags=acme",
                    "--nodes", f"{second.name},{third.name}")
        wait_for("a mean on the node that does not probe",
                 lambda: (row := row_of(first, "web"))["response_ms"] and row["up"] > 0)

        check_id, start = first.check_state("web")["id"], int(time.time()) // DAY * DAY - 5 * DAY
        give_times(second, check_id, {start: (3, 300000, 100000, 100000), start + DAY: (1, 10**7, 10**7, 10**7)})
        give_times(third, check_id, {start + HOUR: (1, 500004, 500004, 500004)})
        cluster.settled()
        span = ("--since", f"@{start}", "--until", f"@{start + DAY}")
        for node in cluster.nodes:
            wait_for(f"the mean on {node.name}", lambda node=node: row_of(node, "web", *span)["response_ms"] == 200.001)
        header, cells = csv.reader(first.quctl("report", "web", "--csv", *span).stdout.splitlines())
        assert (header[-2:], cells[-1]) == (["removed", "response_ms"], "200.001"), (header, cells)
        header, line, *_ = first.quctl("report", "web", *span).stdout.splitlines()
        assert (header.split()[-1], line.split()[-1]) == ("RESPONSE", "200ms"), (header, line)
        assert row_of(first, "web", "--since", f"@{start - DAY}", "--until", f"@{start}")["response_ms"] is None

        third.kill(signal.SIGSTOP)
        assert row_of(first, "web", *span)["response_ms"] == 100
        third.kill()
        cluster.settled()
        assert re.search(r"• web: 100.000% available.* ms on average", send_report(first, hook)["text"])


if __name__ == "__main__":
    harness.main(globals())
