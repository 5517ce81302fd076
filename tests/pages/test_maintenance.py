# SPDX-License-Identifier: LGPL-2.1-or-later
"""The commands of the pages on maintenance, outages, history, reports and status pages. They need no booted host."""

import json
import shlex

from hosts import harness
from page import ROOT, Page


def test_maintenance():
    with harness.Cluster(1, timing="confirm-delay=100ms") as cluster, Page("docs/outages.md") as outages:
        def run(page, section):
            return "".join(node.quctl(*shlex.split(line)[1:]).stdout
                           for block in page.take(section)
                           for line in block.text.replace("2026-11-17 14:09", start).splitlines())

        def outage_rows():
            rows = json.loads(node.quctl("history", "website", "--json").stdout)
            return [row for row in rows if row["kind"] == "outage"]

        def ended_outage():
            return next((row["start"] for row in outage_rows() if row["end"]), None)

        node, start = cluster.up().nodes[0], ""
        smtp = harness.SmtpReceiver().start()
        node.quctl("alert", "add", "smtp", "ops", "--host=127.0.0.1", f"--port={smtp.port}", "--starttls=false",
                   "--from=q@example.com", "--to=o@example.com", "--default")
        for name in ("website", "db", "gateway"):
            node.quctl("check", "add", "tcp", name, f"127.0.0.1:{harness.free_port()}", "--interval=1s")
        node.quctl(*shlex.split(Page("README.md").take("Publish a status page")[0].text.splitlines()[-1])[1:])
        cluster.all_see("website", "down")
        # An outage whose whole seconds all lie in a window is planned, and cannot be withdrawn.
        harness.wait_for("a second that counts", lambda: any(row["down"] > 0 for row in outage_rows()))

        with Page("docs/maintenance.md") as page:
            planned = run(page, "Planned work")
            assert "planned maintenance move from " in planned and "updated maintenance move from " in planned
            assert run(page, "Recurring windows").count(" 04:00:00 CE") == 3
            page.take("In a shell script")  # test_job_window.py runs it

        notifications = Page("docs/notifications.md")  # test_setup.py runs all of it
        assert "updated alert ops" in run(notifications, "Reminders")
        assert "acknowledged website" in run(outages, "Acknowledge an outage")
        assert "updated check website" in run(notifications, "Dependencies")

        with Page("docs/history.md") as page:
            assert "connection refused" in run(page, "What happened")
            assert "connection refused" in run(page, "When was a check unstable?")
            assert "website" in run(page, "Response times")
            assert "DOWN queued for" in run(page, "Who was notified, and who acknowledged?")
            for title in "Who changed this check?", "Which server answered, and with what?":
                (query,) = page.take(title)  # systemd/test_journal.py runs these
                assert query.text.replace("website", "homepage") in (ROOT / "man/quptime-journal.7").read_text()

            node.quctl("check", "disable", "website")
            start = harness.wait_for("the end of the outage", ended_outage)
            assert "reinstated the outage of website" in run(outages, "Withdraw a false alarm")
            assert "TOTAL" in run(page, "Report the availability")
            run(page, "Send a report each week or month")
            assert smtp.subjects("REPORT")

        with Page("docs/status-page.md") as page:
            assert "/customers/feed.atom" in run(page, "Add a page")
            run(outages, "Explain an outage with a note")
            run(outages, "Write other notes")
            run(page, "Change the page")
            for text in ("Shop: ", "mailto:help@example.org", "The shop is slow.", "Support is closed"):
                harness.wait_for(f'"{text}" on the page',
                                 lambda: text in node.quctl("page", "show", "customers").stdout)


if __name__ == "__main__":
    harness.main(globals())
