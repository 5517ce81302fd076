# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks behind a line (--via), on real daemons. The line and its devices are ports that the test closes."""

import contextlib
import csv
import io
import json
import time

import harness
from harness import Cluster, SmtpReceiver, TcpTarget, wait_for

FAST = ("--interval=1s", "--timeout=1s")
TIMING = "confirm-delay=200ms,gather=0,calm=0,grace=1s,behind=3s,cannot-probe=2s,stale-min=3s"


@contextlib.contextmanager
def office(n_nodes):
    """Yields the first node, the mail server, the line and the device."""
    with Cluster(n_nodes, timing=TIMING) as cluster:
        node, mail = cluster.up().nodes[0], SmtpReceiver().start()
        line, nas = TcpTarget().start(), TcpTarget().start()
        node.quctl("alert", "add", "smtp", "ops", "--default", "--smtp-host=127.0.0.1", f"--smtp-port={mail.port}",
                   "--smtp-starttls=false", "--smtp-from=a@example.com", "--smtp-to=b@example.com")
        node.quctl("check", "add", "tcp", "line", f"127.0.0.1:{line.port}", *FAST)
        node.quctl("check", "add", "tcp", "nas", f"127.0.0.1:{nas.port}", "--via=line", *FAST)
        cluster.all_see("nas", "up")
        try:
            yield node, mail, line, nas
        finally:
            for server in (mail, line, nas):
                server.stop()


def show(node, name):
    return json.loads(node.quctl("--json", "check", "show", name).stdout)


def alarms(mail):
    return [subject for subject in mail.subjects() if "UP" not in subject]


def test_a_dead_line_is_one_outage():
    with office(3) as (node, mail, line, nas):
        line.stop()
        nas.stop()
        wait_for("DOWN for the line", lambda: mail.subjects("DOWN"))
        wait_for("no verdict", lambda: "line does not answer" in node.quctl("why", "nas").stdout)
        time.sleep(8)  # past the hold of a dependency, and past CANNOT PROBE
        assert len(alarms(mail)) == 1 and "line" in alarms(mail)[0], mail.subjects()
        assert "line does not answer" in node.quctl("doctor", check=False).stdout
        row = next(csv.DictReader(io.StringIO(node.quctl("report", "nas", "--csv").stdout)))
        assert row["down"] == "0" and int(row["blind"]) > 0, row

        trial = node.quctl("check", "add", "tcp", "new", f"127.0.0.1:{nas.port}", "--via=line", "--dry-run",
                           check=False)
        assert trial.stdout.count("line does not answer") >= 3, trial

        line.start()
        wait_for("DOWN for the device", lambda: any("nas" in subject for subject in mail.subjects("DOWN")), 40)


def test_the_path_outlives_a_backup_and_a_removal():
    with office(1) as (node, _, _, _):
        backup = str(node.dir / "backup.json")
        node.quctl("check", "edit", "nas", "--via", show(node, "line")["id"])
        assert "via: line\n" in node.quctl("config", "show", "--portable").stdout
        node.quctl("backup", backup)

        removal = node.quctl("check", "remove", "line", "--yes")
        assert "nas" in removal.stdout + removal.stderr, removal
        assert show(node, "nas")["via"] == ""
        node.quctl("restore", "--missing", "--yes", backup)
        assert show(node, "nas")["via"] == "line"


if __name__ == "__main__":
    harness.main(globals())
