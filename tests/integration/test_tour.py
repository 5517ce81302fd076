# SPDX-License-Identifier: LGPL-2.1-or-later
"""The main job from end to end, and the demo. tools/test runs them for everyone: they need no server and no root."""

import json
import pathlib
import subprocess
import sys

import harness
from harness import Cluster, HttpTarget, SmtpReceiver, wait_for

TOP = pathlib.Path(__file__).resolve().parents[2]
DEMO_LINES_MAX = 85  # of 120; tools/setup needs the others for its question


def state_on_the_bus(node):
    answer = subprocess.check_output(
        ["busctl", f"--address=unix:path={node.socket}", "--json=short", "call", "org.quptime1", "/org/quptime1",
         "org.freedesktop.DBus.ObjectManager", "GetManagedObjects"], timeout=harness.HANG_SECONDS)
    checks = [interfaces.get("org.quptime1.Check") for interfaces in json.loads(answer)["data"][0].values()]
    return {check["Name"]["data"]: check["State"]["data"] for check in checks if check}.get("shop")


def page_of(node):
    node.quctl("page", "write", "public", node.dir / "www")
    return (node.dir / "www" / "index.html").read_text()


def all_show(cluster, state, sentence):
    for node in cluster.running():
        wait_for(f"{state} on the bus of {node.name}", lambda: state_on_the_bus(node) == state, 60)
        wait_for(f"{sentence} on the page of {node.name}", lambda: sentence in page_of(node), 60, every=0.3)


def test_an_outage_across_a_failover_is_in_mail_bus_and_page():
    shop, smtp = HttpTarget(port=harness.free_port()).start(), SmtpReceiver().start()
    with Cluster(3) as cluster:
        node = cluster.up().nodes[-1]
        node.quctl("alert", "add", "smtp", "ops", "--default", "--host", "127.0.0.1", "--port", smtp.port,
                   "--starttls=false", "--from", "quptime@example.com", "--to", "ops@example.com")
        node.quctl("check", "add", "http", "shop", shop.url, "--interval", "3s", "--timeout", "3s")
        node.quctl("page", "add", "public", "--checks", "shop")
        all_show(cluster, "up", "shop is operational")

        shop.status = 503
        all_show(cluster, "down", "shop is down")
        wait_for("DOWN", lambda: any("DOWN shop" in mail.subject and "503" in mail.text for mail in smtp.mails))

        cluster.settled().kill()
        shop.status = 200
        all_show(cluster, "up", "shop is operational")
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED shop"), 60)
        # The master may have died before it committed the delivery. The repeat then has the same ID.
        subjects = {mail.message_id: mail.subject for mail in smtp.mails if "shop" in mail.subject}
        assert [one for one in subjects.values() if one != "UP shop"] == ["DOWN shop", "RECOVERED shop"], subjects


def test_the_demo_tells_its_story_briefly():
    if not (harness.BUILD / "src/http/quptime-http").exists():
        return "needs the package libsoup-3.0-dev"
    SmtpReceiver().start().stop()  # skips without its library
    done = subprocess.run([sys.executable, "-B", TOP / "tools/lib/quickstart.py", "--once"],
                          capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    story = ("three nodes", "Subject: DOWN homepage", "connection refused\n", "is the new master", "are made up",
             "is marked unstable", "/demo/ shows", "shows why web1 and backup are down")
    rest = done.stdout
    for words in story:
        assert words in rest, done.stdout
        rest = rest.partition(words)[2]
    assert (done.stdout + done.stderr).count("\n") <= DEMO_LINES_MAX, done.stdout
    return None


if __name__ == "__main__":
    harness.main(globals())
