# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reports that an alert sends, with real daemons whose wall clock is set forward."""

import datetime
import json
import re
import struct
import time

import harness
from harness import Cluster, SmtpReceiver, TcpTarget, Webhook, wait_for

TIMING = "confirm-delay=200ms,gather=0,calm=0,reports=500ms"
SHIM = harness.BUILD / "tests" / "chaos" / "chaos-shim.so"
DAY = 86400


class Clock:
    """The wall clock of all nodes. It counts from a Monday that lies ahead, so today's weekday does not matter."""

    def __init__(self, cluster):
        today = datetime.datetime.now(datetime.timezone.utc).replace(hour=0, minute=0, second=0, microsecond=0)
        self.monday = today + datetime.timedelta(days=7 - today.weekday())
        self.file = cluster.base / "clock"
        self.file.write_bytes(bytes(4096))
        for node in cluster.nodes:
            node.more_env = {"LD_PRELOAD": str(SHIM), "CHAOS_SHIM": str(self.file), "CHAOS_DISK": str(cluster.base)}

    def set(self, day, hour):
        with open(self.file, "r+b") as file:
            file.write(struct.pack("=q", int((self.monday.timestamp() + day * DAY + hour * 3600 - time.time()) * 1e9)))

    def date(self, day):
        return (self.monday + datetime.timedelta(days=day)).strftime("%F")


def reports(smtp):
    return [mail for mail in smtp.mails if mail.subject.startswith("REPORT")]


def alerts(node):
    return json.loads(node.quctl("alert", "list", "--json").stdout)


def add_mail(node, smtp, *options):
    return node.quctl("alert", "add", "smtp", "ops", "--host", "127.0.0.1", "--port", smtp.port, "--starttls=false",
                      "--from", "quptime@example.com", "--to", "ops@example.com", "--default", *options)


def have_an_outage(cluster, target):
    cluster.all_see("web", "up")
    target.stop()
    cluster.all_see("web", "down")
    time.sleep(1)  # the history counts whole seconds
    target.start()
    cluster.all_see("web", "up")
    for node in cluster.nodes:  # until then, a report lists the check among those that need attention
        wait_for(f"all votes on {node.name}", lambda: node.check_state("web")["ok"] == len(cluster.nodes))


def restart_at(cluster, clock, nodes, day, hour):
    for node in cluster.running():
        node.stop()
    clock.set(day, hour)
    for node in nodes:
        node.start()
    return cluster.settled()


def test_three_nodes_send_one_report_for_each_week():
    target, smtp = TcpTarget().start(), SmtpReceiver().start()
    with Cluster(3, timing=TIMING) as cluster:
        clock = Clock(cluster)
        clock.set(day=2, hour=12)
        first, second, _ = cluster.up().nodes
        add_mail(first, smtp, "--report", "weekly")
        first.quctl("check", "add", "tcp", "web", f"127.0.0.1:{target.port}", "--interval=1s")
        have_an_outage(cluster, target)
        assert not reports(smtp)

        restart_at(cluster, clock, [first, second], day=8, hour=9)  # all were off on Monday, and one stays off
        (mail,) = wait_for("the report", lambda: reports(smtp))
        span = ("--since", f"{clock.date(0)} UTC", "--until", f"{clock.date(7)} UTC")
        (row,) = json.loads(first.quctl("report", "web", "--json", *span).stdout)
        assert f" to {clock.date(6)}: 1 incident, {row['availability']}% available" in mail.subject, mail.subject
        assert (f"1 check had 1 incident and an availability of {row['availability']}%, "
                f"with {row['coverage']}% of the time observed.") in mail.text, (row, mail.text)
        # With these short times, the report can precede the first votes. Then the check also needs attention.
        assert re.search(rf"• web( .*\n +in the period)?: down {row['down']} s", mail.text), mail.text
        assert "refused" in mail.text, mail.text

        cluster.nodes[2].start()
        wait_for("the end of the delivery", lambda: not alerts(first)[0]["pending"])
        cluster.settled().stop()
        cluster.settled()
        smtp.mode = "refuse"
        master = restart_at(cluster, clock, cluster.nodes, day=14, hour=8)
        wait_for("the failure in the status", lambda: "Alert ops is failing" in master.quctl(
            "status", "--summary", check=False).stdout, every=0.5)
        assert len(reports(smtp)) == 1


def test_a_report_on_request_has_only_the_checks_of_its_alert():
    target, smtp, hook = TcpTarget().start(), SmtpReceiver().start(), Webhook().start()
    with Cluster(2, timing=TIMING) as cluster:
        master = cluster.up().settled()
        (other,) = [node for node in cluster.nodes if node is not master]
        other.quctl("alert", "add", "webhook", "shop", "--url", hook.url, "--tags", "shop", "--senders", other.name)
        other.quctl("alert", "add", "pagerduty", "pager", "--key", "0" * 32, "--server", hook.url, "--tags", "none")
        other.quctl("check", "add", "tcp", "inner", "127.0.0.1:1", "--interval=1s")
        cluster.all_see("inner", "down")
        for words, *command in (("would be empty", "report", "--send", "shop"),
                                ("would raise an alarm", "report", "--send", "pager"),
                                ("would raise an alarm", "alert", "edit", "pager", "--report", "monthly")):
            assert words in other.quctl(*command, check=False).stderr, command

        other.quctl("check", "add", "tcp", "web", f"127.0.0.1:{target.port}", "--interval=1s", "--tags=shop")
        have_an_outage(cluster, target)
        other.quctl("report", "--send", "shop")
        (sent,) = [body for _, _, body, _ in hook.requests if body["event"] == "report"]
        assert sent["verb"] == "REPORT" and "• web: down" in sent["text"] and "inner" not in sent["text"], sent

        other.quctl("check", "add", "tcp", "cart", f"127.0.0.1:{target.port}", "--interval=1s", "--tags=shop")
        cluster.all_see("cart", "up")
        other.quctl("check", "remove", "web")
        other.quctl("alert", "edit", "shop", "--time-zone", "Asia/Tokyo", "--name", "team")
        other.quctl("report", "--send", "team")
        _, later = [body for _, _, body, _ in hook.requests if body["event"] == "report"]
        assert "(JST), 2 checks had 1 incident" in later["text"] and "• web (removed): down" in later["text"], later
        assert later["incident"] != sent["incident"], "a chat would put both into one thread"

        add_mail(other, smtp)
        other.quctl("report", "--send", "ops")
        assert "Needs attention now:\n• inner is down" in reports(smtp)[0].text.replace("\r", ""), reports(smtp)[0].text
        smtp.mode = "refuse"
        assert "550" in other.quctl("report", "--send", "ops", check=False).stderr
        assert [row for row in alerts(other) if row["failed_test"]]


if __name__ == "__main__":
    harness.main(globals())
