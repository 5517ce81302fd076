# SPDX-License-Identifier: LGPL-2.1-or-later
"""The advice for a failing alert follows from the cause, also if another node has sent the message."""

import json
import re

import harness
from harness import Cluster, wait_for

OPTION = re.compile(r"(?<![\w-])--[a-z]")


def add_alert(node, mail, *options):
    node.quctl("alert", "add", "smtp", "ops", "--default", "--host", "127.0.0.1", "--port", mail.port,
               "--from", "q@example.com", "--to", "o@example.com", *options)


def as_json(node, *arguments):
    return json.loads(node.quctl("--json=short", *arguments, check=False).stdout)


def problem(node, kind):
    return next((row for row in as_json(node, "status", "--summary")["problems"] if row["kind"] == kind), {})


def finding(node):
    return next(row for row in as_json(node, "doctor") if row["name"] == "alert ops" and row["verdict"] != "ok")


def test_server_that_is_away_is_retried():
    mail = harness.SmtpReceiver().start()
    mail.mode = "busy"
    with Cluster(2) as cluster:
        node = cluster.up().settled()
        sender = next(other for other in cluster.nodes if other is not node)
        add_alert(node, mail, "--starttls=false", "--senders", sender.name)
        node.quctl("check", "add", "tcp", "db", f"127.0.0.1:{harness.free_port()}", "--interval", "1s",
                   "--timeout", "500ms")

        wait_for("a retry is planned", lambda: problem(node, "alert-failing").get("retry_at"), 60, every=0.5)
        failing = problem(node, "alert-failing")
        assert failing["fact"] == "Alert ops is failing: 451 4.7.1 try again later", failing
        assert failing["remedy"]["action"] == "test-alert", failing
        reason = as_json(node, "alert", "list")[0]["reason"]
        assert (reason["kind"], reason["fault"], reason["status"]) == ("mail-status", "service", 451), reason
        text = node.quctl("status", "--summary", check=False).stdout
        assert re.search(r'-> retrying at \d\d:\d\d; to try now, run "quctl alert test ops"', text), text
        assert finding(node)["remedy"].startswith("retrying at "), finding(node)

        mail.mode = "refuse"
        refused = sender.quctl("alert", "test", "ops", check=False).stderr
        assert 'To correct the alert, run "quctl alert edit ops --smtp-to ADDRESS"' in refused, refused
    mail.stop()


def test_only_a_shell_gets_options():
    mail = harness.SmtpReceiver().start()
    with Cluster(1) as cluster:
        cluster.up()
        node = cluster.nodes[0]
        add_alert(node, mail)

        in_shell = node.quctl("alert", "test", "ops", check=False).stderr
        assert "does not offer STARTTLS; check --smtp-port, or send unencrypted" in in_shell, in_shell
        untested = problem(node, "alert-untested")
        assert untested["fact"].endswith("failed its last test: TLS: the mail server does not offer STARTTLS"), untested
        assert untested["remedy"]["field"] == "smtp_port", untested
        assert not OPTION.search(finding(node)["detail"]) and finding(node)["action"]["field"] == "smtp_port"
        assert finding(node)["remedy"].endswith('run "quctl alert edit ops --smtp-starttls=false"'), finding(node)
    mail.stop()


def test_server_without_tls_is_not_taken_for_one_that_is_away():
    mail = harness.SmtpReceiver().start()
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        add_alert(node, mail, "--smtp-implicit-tls")
        node.quctl("alert", "add", "webhook", "hook", "--url", f"https://127.0.0.1:{mail.port}/")

        for name, option in ("ops", "--smtp-port PORT"), ("hook", "--url-file -"):
            refused = node.quctl("alert", "test", name, check=False).stderr
            assert "the reply is not TLS" in refused, refused
            assert f'To correct the alert, run "quctl alert edit {name} {option}"' in refused, refused
    mail.stop()


def test_preset_keeps_a_field_named_reason():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        (node.dir / "channels").mkdir(exist_ok=True)
        (node.dir / "channels" / "own.yaml").write_text(
            "title: Own\ndocs: https://example.org/\nfields:\n  reason: {help: Why}\n"
            f"url: http://127.0.0.1:{harness.free_port()}/\njson: {{why: '{{{{.reason}}}}'}}\n")
        node.quctl("alert", "add", "own", "ops", "--default", "--reason", "outage")
        node.quctl("check", "add", "tcp", "db", f"127.0.0.1:{harness.free_port()}", "--interval", "1s",
                   "--timeout", "500ms")

        wait_for("the alert fails", lambda: problem(node, "alert-failing"), 60, every=0.5)
        assert as_json(node, "alert", "list")[0]["reason"] == "outage"
        assert problem(node, "alert-failing")["remedy"]["action"] == "test-alert"


if __name__ == "__main__":
    harness.main(globals())
