# SPDX-License-Identifier: LGPL-2.1-or-later
"""Three booted nodes and a server with the packages of the last release are upgraded in turn, while they are in use."""

import base64
import concurrent.futures
import contextlib
import datetime
import json
import re
import sqlite3
import subprocess
import tempfile
import threading
import time
import urllib.request

from packages import (LAST_RELEASE, MAIL, NEW, RELEASE_BEFORE_LAST, WORLD, booted, build, form_cluster, harness,
                      install, wait_for)
from page import Page
from pipeline import Pipeline

PACKAGES = ("quptime", "quptime-http")
NOTE = "We are working on it."
FINDING = "/mnt is over 90 % full"
CHIEF_DELAY = 30
ENCRYPTED = "Beats are encrypted."
ABOUT_OLDER_NODES = "will then not work with nodes before 2.0.0"
UPGRADE = Page("docs/operations.md", "package test").take("Upgrade")[0].text
BROWSER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def get(node, path):
    with harness.in_namespace(node.bed.world), BROWSER.open(f"http://{node.address}:9902/{path}", timeout=30) as reply:
        return reply.read().decode()


def send_beat(nodes, path):
    """Tries one node after the other, as the manual advises. Returns the number of requests."""
    for n_requests, node in enumerate(nodes, 1):
        with contextlib.suppress(OSError):
            assert get(node, path) == "OK"
            return n_requests
    raise harness.Failure("no node has taken the beat")


@contextlib.contextmanager
def job(nodes, path):
    """Sends a beat every second. Yields a list that gets the number of requests for each beat."""
    stop = threading.Event()
    requests = []

    def work():
        while not stop.wait(1):
            requests.append(send_beat(nodes, path))

    with concurrent.futures.ThreadPoolExecutor() as pool:
        done = pool.submit(work)
        try:
            yield requests
        finally:
            stop.set()
            done.result()


def stop_and_count_beats(node, name):
    """No command shows this number, and a running daemon locks its database."""
    check_id = node.check_state(name)["id"]
    node.systemctl("stop", "quptime*")
    files = base64.b64decode(node.sh("cd /var/lib/quptime; tar -c register.db* | base64"))
    with tempfile.TemporaryDirectory() as place:
        subprocess.run(["tar", "-xC", place], input=files, check=True)
        with contextlib.closing(sqlite3.connect(f"{place}/register.db")) as db:
            body, = db.execute("SELECT body FROM accepted WHERE kind = 'beat' AND id = ?", [check_id]).fetchone()
    return int(json.loads(body)["number"])


def feed_ids(node):
    return set(re.findall(r"<id>(.*?)</id>", get(node, "public/feed.atom")))


def report(node, since, until):
    """The rows by name, once the history of the node covers that time."""
    def text(instant):
        return datetime.datetime.fromtimestamp(instant, datetime.timezone.utc).strftime("%Y-%m-%d %H:%M:%S UTC")

    def ask():
        done = node.quctl("report", "--json", "--tags", "shop", "--since", text(since), "--until", text(until))
        # The mean response time changes until the hour ends.
        rows = {row["name"]: row | {"response_ms": None} for row in json.loads(done.stdout)}
        if done.stderr or any(row["up"] + row["down"] + row["blind"] != until - since for row in rows.values()):
            raise harness.Failure(f"{done.stderr} {rows}")
        return rows

    return wait_for(f"a whole report on {node.name}", ask, 150, every=1)


def events(smtp):
    """The start of each subject. A relay that is busy for minutes also causes messages about its alert."""
    return [re.match(r"[A-Z ]+ \w+", subject)[0] for subject in smtp.subjects()
            if not subject.startswith(("ALERT ", "REPORT "))]


def mail_to_port(port):
    return [port if word == "25" else word for word in MAIL]


def is_marked(check):
    return check["instability"] == "failing" and "502" in check["unstable_detail"]


def upgrade_by_the_manual(host, commands=UPGRADE):
    """Returns the output."""
    said = host.sh(f"set -e; exec 2>&1; cd /root; ln -s /srv/{NEW} build-packages\n{commands}", input="y\n",
                   timeout=600)
    assert not re.search(r"(?i)could not|failed|error|warning", said), said
    return said


def awaited_nodes(node):
    """The names of the nodes that hold the cluster's level back."""
    return set(re.findall(r"new features wait for ([\w-]+)", node.quctl("doctor", check=False).stdout))


class Server:
    """A host with the script and the timer of the last release."""

    def __init__(self, name, host, node, percent):
        self.name, self.host, self.node, self.percent = name, host, node, percent
        install(host, LAST_RELEASE, ["quptime-beat"])
        host.run("sh", "-s", input=node.quctl("check", "add", "beat", name, "--for-server", "--tags", "shop").stdout)

    def turn(self, word):
        fill = f"mount -t tmpfs -o size=400k none /mnt; head -c {4 * self.percent}k /dev/zero >/mnt/file"
        self.host.sh(fill if word == "DOWN" else "umount /mnt")

    def report_to_each_node(self):
        said = self.host.sh("quptime-beat host --test")
        assert said.count(": OK") == 3 and FINDING in said, said
        assert FINDING in self.node.check_state(self.name)["detail"]
        return said

    def upgrade(self):
        upgrade_by_the_manual(self.host, UPGRADE.splitlines()[0])
        assert NEW in self.host.sh("quptime-beat --version")
        assert ENCRYPTED in self.report_to_each_node()


class Shop:
    """A cluster of the last release with five websites, a flaky one, two servers, two jobs and a page.

    The alert ops is the first level. The alert chief is the second level of the servers."""

    def __init__(self, bed):
        self.bed = bed
        self.smtp = harness.SmtpReceiver(WORLD, 25, bed.world).start()
        self.busy_smtp = harness.SmtpReceiver(WORLD, 26, bed.world).start()
        self.busy_smtp.mode = "busy"
        self.chief_smtp = harness.SmtpReceiver(WORLD, 27, bed.world).start()
        self.targets = {f"web{i}": harness.HttpTarget(WORLD, 8080 + i, bed.world).start() for i in range(5)}
        self.flaky = harness.HttpTarget(WORLD, 8090, bed.world).start()
        self.beats = {}
        self.expected = []
        server_host = bed.nodes.pop()
        for node in bed.nodes:
            # Otherwise STABLE takes 10 minutes.
            node.drop_in("quptime.service", "[Service]\nEnvironment=QUPTIME_TIMING=calm=2min\n")
            install(node, LAST_RELEASE, PACKAGES)
            node.systemctl("enable", "--now", "quptime-http-public.socket")
        form_cluster(bed)
        self.master = bed.settled()
        for name, target in self.targets.items():
            self.master.quctl("check", "add", "http", name, target.url, "--interval", "3s", "--tags", "shop")
        self.master.quctl("check", "add", "http", "flaky", self.flaky.url, "--interval", "1s", "--tags", "shop")
        self.first, self.last = (node for node in bed.nodes if node is not self.master)
        self.servers = {"app": Server("app", server_host, self.master, percent=94),
                        "full": Server("full", self.last, self.master, percent=100)}
        # After the installations, because sync is down unless its first beat follows soon.
        for name, every in (("sync", "20s"), ("backup", "1d")):
            added = self.master.quctl("--quiet", "check", "add", "beat", name, "--every", every, "--grace", "10s",
                                      "--tags", "shop", "--new-token")
            self.beats[name] = f"beat/{name}/{added.stdout.strip()}"
        self.master.quctl("page", "add", "public", "--tags", "shop")

    def add_alerts(self):
        """After the first results, which would cause UP."""
        send_beat(self.bed.nodes, self.beats["backup"])
        for name in (*self.targets, "flaky", *self.servers, *self.beats):
            self.bed.all_see(name, "up")
        self.master.quctl("alert", "add", "smtp", "ops", *MAIL, "--default")
        self.master.quctl("alert", "add", "smtp", "busy", *mail_to_port("26"))
        self.master.quctl("alert", "add", "smtp", "chief", *mail_to_port("27"), "--after", f"{CHIEF_DELAY}s")
        for name in self.servers:
            self.master.quctl("check", "edit", name, "--alerts", "chief")
        self.master.quctl("check", "edit", "web0", "--alerts", "busy")

    def turn(self, name, word):
        if name in self.beats:
            send_beat(self.bed.nodes, self.beats[name] + ("/fail" if word == "DOWN" else ""))
        elif name in self.servers:
            self.servers[name].turn(word)
        else:
            self.targets[name].status = 500 if word == "DOWN" else 200
        self.expect(f"{word} {name}")

    def expect(self, event):
        self.expected.append(event)
        self.wait_for_mail(event)

    def assert_acknowledged(self):
        for node in self.bed.nodes:
            for name in self.servers:
                holds = node.check_state(name)["holds"]
                assert "acknowledged" in [hold["kind"] for hold in holds], holds
        assert not self.chief_smtp.mails, self.chief_smtp.subjects()

    def wait_for_mail(self, event, seconds=180):
        def has_arrived():
            if event not in events(self.smtp):
                raise harness.Failure(self.smtp.subjects())
            return True

        wait_for(event, has_arrived, seconds)

    def all_have_the_mark(self):
        for node in self.bed.nodes:
            wait_for(f"the mark on {node.name}", lambda: is_marked(node.check_state("flaky")), 60)

    def upgrade(self, node, failing):
        """The target fails at the moment at which the daemon restarts."""
        before = node.pid()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            done = pool.submit(upgrade_by_the_manual, node)
            wait_for("the restart", lambda: done.done() or node.pid() != before, 300, every=0.2)
            self.turn(failing, "DOWN")
            assert ABOUT_OLDER_NODES not in done.result()
        for service in ("quptime.service", "quptime-http-public.service"):
            get(node, "public/")
            assert NEW in node.sh(f"/proc/{node.show('MainPID', service)}/exe --version"), service

    def all_pages_have(self, ids):
        for node in self.bed.nodes:
            wait_for(f"the page on {node.name}", lambda: NOTE in get(node, "public/") and ids <= feed_ids(node), 60)


def test_upgrade_during_an_outage():
    with booted("bookworm", 4, build("bookworm", LAST_RELEASE), build("bookworm", NEW)) as bed:
        shop = Shop(bed)
        master, first, last = shop.master, shop.first, shop.last
        with job([master, first, last], shop.beats["sync"]) as requests:
            shop.add_alerts()
            begin = int(time.time()) + 1
            shop.turn("web0", "DOWN")
            shop.turn("backup", "DOWN")
            for name in shop.servers:
                shop.turn(name, "DOWN")
                master.quctl("ack", name)
                shop.expect(f"ACKNOWLEDGED {name}")
            shop.flaky.is_flaky = True
            wait_for("the pending DOWN", lambda: shop.busy_smtp.attempts, 60)
            shop.wait_for_mail("UNSTABLE flaky")
            shop.all_have_the_mark()
            middle = int(time.time())
            master.quctl("note", "add", NOTE, "web0", "--title", "The shop fails")
            # An open unstable period counts only until its last committed failure.
            wait_for("a later failure", lambda: report(master, middle, middle + 1)["flaky"]["unstable"], 180, every=5)
            old_report = report(master, begin, middle)
            shop.all_pages_have(set())
            old_ids = feed_ids(master)
            assert len(old_ids) > 1, old_ids

            master.quctl("backup", "/root/quptime.backup")
            waiting = {peer["node_id"]: peer["name"] for peer in master.status()["peers"]}
            pipeline = Pipeline([master, first, last])
            with pipeline.running():
                for node, failing in ((first, "web1"), (master, "web2"), (last, "web3")):
                    shop.upgrade(node, failing)
                    del waiting[node.node_id]
                    wait_for(f"doctor names {waiting}", lambda: awaited_nodes(first) == {*waiting.values()}, 60,
                             every=1)
                    shop.all_pages_have(old_ids)
                    shop.all_have_the_mark()
                    shop.servers["app"].report_to_each_node()
                    shop.assert_acknowledged()
            pipeline.assert_that_all_nodes_have_its_checks()
            shop.servers["app"].upgrade()
            assert any("/mnt is full" in mail.text for mail in shop.smtp.mails)
            time.sleep(CHIEF_DELAY + 45)  # an escalation would arrive 30 s after the delay
            shop.assert_acknowledged()
            master.quctl("unack", "app")
            shop.expect("STILL DOWN app")
            wait_for("the escalation", lambda: shop.chief_smtp.mails, 180)

            assert "STABLE flaky" not in events(shop.smtp)
            shop.flaky.is_flaky = False
            shop.busy_smtp.mode = "accept"
            wait_for("the DOWN from before the upgrade", lambda: shop.busy_smtp.mails, 300)
            failed = ("web0", "web1", "web2", "web3", "backup", *shop.servers)
            for name in failed:
                shop.turn(name, "RECOVERED")
            shop.wait_for_mail("STABLE flaky", 300)
            end = int(time.time())
            rows = report(master, begin, end)
            for node in bed.nodes:
                assert report(node, begin, end) == rows
                for name, row in report(node, begin, middle).items():
                    assert row | old_report[name] == row, (row, old_report[name])
            shop.all_pages_have(old_ids)
            wait_for("nothing is pending", lambda: not any(alert["pending"] for alert in master.status()["alerts"]), 60)
            first.quctl("report", "--send", "ops", "--days", "1")

        print(f"# {shop.smtp.subjects()}\n# {shop.busy_smtp.subjects()}\n# {master.quctl('history').stdout!r}")
        print("#", {name: (row["up"], row["down"], row["blind"], row["unstable"]) for name, row in rows.items()})
        # The last release sent UNSTABLE, and this one its end. They have no fixed place among the other messages.
        assert [event for event in events(shop.smtp) if "flaky" not in event] == shop.expected
        assert [event for event in events(shop.smtp) if "flaky" in event] == ["UNSTABLE flaky", "STABLE flaky"]
        assert events(shop.busy_smtp) == ["DOWN web0", "RECOVERED web0"]
        assert events(shop.chief_smtp) == ["DOWN app", "RECOVERED app"]
        assert rows.keys() == {*shop.targets, "flaky", *shop.servers, *shop.beats}
        for name, row in rows.items():
            assert (row["incidents"], row["down"] > 0, row["blind"]) == (name in failed, name in failed, 0), row
            assert (row["unstable"] > 0) == (name == "flaky"), row
        mailed, = (mail.text for mail in shop.smtp.mails if mail.subject.startswith("REPORT "))
        print(f"# {mailed!r}")
        # Checks that failed together share an entry.
        entries = re.findall(r"• ([\w, -]+)(?:\s+the worst)?: down \d", mailed)
        named = [name for entry in entries for name in entry.split(", ") if name in rows]
        assert sorted(named) == sorted(failed), mailed
        assert re.search(r"• flaky: not seen down, unstable \d", mailed), mailed

        # A node that stops may have committed a beat without answering, and then the next node takes it too.
        stored = stop_and_count_beats(bed.settled(), "sync")
        print(f"# {len(requests)} beats needed {sum(requests)} requests, and {stored} are stored")
        assert len(requests) <= stored <= sum(requests)


def test_upgrade_of_nodes_that_are_too_old():
    """The user reads the package's message on the first node, and follows it."""
    install_packages = UPGRADE.splitlines()[0]
    with booted("bookworm", 3, build("bookworm", RELEASE_BEFORE_LAST), build("bookworm", NEW)) as bed:
        for node in bed.nodes:
            install(node, RELEASE_BEFORE_LAST)
        form_cluster(bed)
        first, *others = bed.nodes
        smtp, target = harness.SmtpReceiver(WORLD, 25, bed.world).start(), harness.HttpTarget(WORLD, 8080, bed.world)
        master = bed.settled()
        master.quctl("alert", "add", "smtp", "ops", *MAIL)
        master.quctl("check", "add", "http", "web", target.url, "--interval", "3s", "--alerts", "ops")
        wait_for("DOWN", lambda: smtp.subjects("DOWN web"), 180)
        wait_for("its delivery", lambda: not any(alert["pending"] for alert in master.status()["alerts"]), 60)

        said = upgrade_by_the_manual(first, install_packages)
        assert said.index(ABOUT_OLDER_NODES) < said.index("Setting up quptime "), said
        assert "NO QUORUM message is expected" in said and "Stop all nodes" in said, said
        news = first.sh(f"dpkg-deb --fsys-tarfile /srv/{NEW}/quptime_*.deb | "
                        "tar -xO ./usr/share/doc/quptime/NEWS.Debian.gz | zcat")
        assert "older than 2.0.0" in news, news
        wait_for("the refusal", lambda: "too old" in first.quctl("status", check=False).stdout, 60)

        for node in others:
            node.systemctl("stop", "quptime")
        for node in others:
            upgrade_by_the_manual(node, install_packages)
        for node in bed.nodes:
            wait_for("all nodes", lambda: node.quctl("status", "--check=quorum,nodes"), 120)
        target.start()
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED web"), 180)
        assert [subject.split()[0] for subject in smtp.subjects(" web")] == ["DOWN", "RECOVERED"], smtp.subjects()


if __name__ == "__main__":
    harness.main(globals())
