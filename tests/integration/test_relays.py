# SPDX-License-Identifier: LGPL-2.1-or-later
"""Relays that refuse, stay silent, or ask for patience."""

import json
import os
import signal
import time

import harness
import netns
import postfix
from harness import Cluster, HttpTarget, SmtpReceiver, Webhook, wait_for

FAST = ("--interval", "1s", "--timeout", "1s")
# how long the relay refuses; 60 s by hand (QUPTIME_LONG=1), less in the normal run
REFUSING = 60 if os.environ.get("QUPTIME_LONG") else 15


def findings(node):
    return {row["name"]: row for row in json.loads(node.quctl("--json=short", "doctor", check=False).stdout)}


def owed(node):
    return sum(alert["pending"] for alert in json.loads(node.quctl("--json=short", "alert", "list").stdout))


def add_smtp(node, smtp, name="ops", *more):
    node.quctl("alert", "add", "smtp", name, "--host", "127.0.0.1", "--port", smtp.port, "--from",
               "quptime@example.com", "--to", "ops@example.com", "--starttls=false", "--default", *more)


def test_a_master_whose_port_is_blocked_has_others_send():
    why = netns.available()
    if why:
        return why
    with netns.Network(3) as network:
        http = HttpTarget(network.world_address, 80, network.world).start()
        smtp = SmtpReceiver(network.world_address, 587, network.world).start()
        with Cluster(3, addresses=network.addresses, namespaces=network.names).with_real_elections() as cluster:
            cluster.up()
            master = cluster.settled()
            network.block(master.namespace, 587)
            master.quctl("check", "add", "http", "homepage", http.url, *FAST)
            cluster.all_see("homepage", "up")
            master.quctl("alert", "add", "smtp", "ops", "--host", network.world_address, "--from",
                         "quptime@example.com", "--to", "ops@example.com", "--starttls=false", "--default")
            http.status = 500
            begin = time.monotonic()
            wait_for("the mail is there", lambda: smtp.subjects("DOWN"), 30)
            print(f"# it is there after {time.monotonic() - begin:.1f} s")
            assert cluster.settled() is master
            assert smtp.mails[0].peer != master.address
            found = findings(cluster.nodes[1])["alert ops"]
            assert found["verdict"] == "warn" and f"node {master.name}: " in found["detail"], found
            assert not any(n.name in found["detail"] for n in cluster.nodes if n is not master), found
            tested = master.quctl("alert", "test", "ops")
            assert f"not reached from node {master.name}" in tested.stdout, tested
            wait_for("nothing is owed", lambda: not owed(master))
            assert smtp.subjects() == ["DOWN homepage", "TEST quptime alert ops"], smtp.subjects()
            named = next(n for n in cluster.nodes if f"sent by {n.name}" in smtp.mails[1].text)
            assert named.address == smtp.mails[1].peer, smtp.mails[1].text
            # only one node may send: what the others reach does not matter
            sender = next(n for n in cluster.nodes if n is not master)
            master.quctl("alert", "edit", "ops", "--senders", sender.node_id)
            wait_for("doctor asks it alone",
                     lambda: "server reachable from 1 node" in findings(master)["alert ops"]["detail"])
            sender.stop()
            wait_for("doctor says that nobody can send", lambda: "none of the nodes that may send" in findings(master)[
                "alert ops"]["detail"])
        smtp.stop()
        http.stop()


def test_a_wrong_password_loses_nothing():
    http, smtp = HttpTarget().start(), SmtpReceiver(passwords={"mailbot": "right-password"}).start()
    with Cluster(3) as cluster:
        node = cluster.up().nodes[1]
        node.quctl("check", "add", "http", "homepage", http.url, *FAST)
        cluster.all_see("homepage", "up")
        add_smtp(node, smtp, "ops", "--user", "mailbot", "--password", "expired-password")
        flip(cluster, http, 1)
        wait_for("all nodes were refused", lambda: len(smtp.logins) >= 3)
        wait_for("it is said", lambda: "because of the alert's settings" in node.text())
        tried = len(smtp.logins)
        for other in cluster.nodes:
            assert "ops has been failing since 2" in (text := other.quctl("status", "--check=quorum").stdout) and ": authentication failed: 535" in text
            assert "ops has been failing since 2" in other.quctl("alert", "list").stdout
            row = other.status()["alerts"][0]
            assert row["failing_since"] and "535" in row["answer"], row
            assert "535" in findings(other)["alert ops"]["detail"]
        node.quctl("alert", "edit", "ops", "--password", "right-password")
        wait_for("both arrive, at once", lambda: len(smtp.mails) >= 2, 10)
        wait_for("nothing is owed", lambda: not owed(node))
        assert tried == 3, smtp.logins
        assert "failing" not in node.quctl("status", "--check=quorum").stdout and not node.status()["alerts"][0]["failing_since"]
        wait_for("doctor has nothing against it", lambda: findings(node)["alert ops"]["verdict"] == "ok")
        assert [word for s in smtp.subjects() for word in ("DOWN", "RECOVERED") if word in s] == [
            "DOWN", "RECOVERED"], smtp.subjects()
    smtp.stop()
    http.stop()


def test_another_node_sends_with_the_new_password():
    """It is asked the moment that the others have agreed on the edit, and may not know it yet."""
    http, smtp = HttpTarget().start(), SmtpReceiver(passwords={"mailbot": "right-password"}).start()
    with Cluster(3) as cluster:
        master = cluster.up().settled()
        sender = next(n for n in cluster.nodes if n is not master)
        master.quctl("check", "add", "http", "homepage", http.url, *FAST)
        cluster.all_see("homepage", "up")
        add_smtp(master, smtp, "ops", "--user", "mailbot", "--password", "expired-password", "--senders", sender.node_id)
        http.status = 500
        wait_for("it was refused", lambda: smtp.logins)
        wait_for("it is said", lambda: "because of the alert's settings" in master.text())
        sender.kill(signal.SIGSTOP)
        master.quctl("alert", "edit", "ops", "--password", "right-password")
        sender.kill(signal.SIGCONT)
        wait_for("it arrives, at once", lambda: smtp.mails, 10)
        assert [good for _, _, good in smtp.logins] == [False, True], smtp.logins
    smtp.stop()
    http.stop()


def flip(cluster, http, times):
    for _ in range(times):
        http.status = 500
        cluster.all_see("homepage", "down")
        http.status = 200
        cluster.all_see("homepage", "up")


def test_a_relay_that_refuses_for_a_while_gets_every_message_in_order():
    http, smtp = HttpTarget().start(), SmtpReceiver().start()
    with Cluster(3) as cluster:
        cluster.up()
        node = cluster.nodes[1]
        node.quctl("check", "add", "http", "homepage", http.url, *FAST)
        cluster.all_see("homepage", "up")
        smtp.mode = "busy"
        add_smtp(node, smtp)
        begin = time.monotonic()
        flip(cluster, http, 2)
        wait_for("it was tried meanwhile", lambda: smtp.attempts >= 2)
        wait_for("the time has passed", lambda: time.monotonic() - begin > REFUSING, REFUSING + 5)
        assert not smtp.mails
        smtp.mode = "accept"
        wait_for("all four", lambda: len(smtp.mails) >= 4, 150)
        verbs = [next(v for v in ("DOWN", "RECOVERED") if v in s) for s in smtp.subjects()]
        assert verbs == ["DOWN", "RECOVERED", "DOWN", "RECOVERED"], verbs
        assert len({m.message_id for m in smtp.mails}) == 4
    smtp.stop()
    http.stop()


def test_a_silent_relay_delays_no_probe():
    http, other, smtp = HttpTarget().start(), HttpTarget().start(), SmtpReceiver().start()
    smtp.mode = "silent"
    with Cluster(3) as cluster:
        cluster.up()
        node = cluster.nodes[0]
        add_smtp(node, smtp)
        node.quctl("check", "add", "http", "homepage", http.url, *FAST)
        node.quctl("check", "add", "http", "other", other.url, *FAST)
        cluster.all_see("homepage", "up")
        cluster.all_see("other", "up")
        http.status = 500
        cluster.all_see("homepage", "down")
        wait_for("the relay is being talked to", lambda: smtp.connections >= 1)
        # three nodes probe once a second: over ten seconds no probe of the other target is missed
        before, begin = other.requests, time.monotonic()
        wait_for("ten seconds of probes", lambda: time.monotonic() - begin >= 10, 15)
        seen, expected = other.requests - before, 3 * (time.monotonic() - begin)
        assert seen >= expected * 0.8, (seen, expected)
        http.status = 200
        cluster.all_see("homepage", "up")
        smtp.mode = "accept"
        wait_for("all of it arrives in the end", lambda: smtp.subjects("RECOVERED"), 150)
    for server in (http, other, smtp):
        server.stop()


def test_a_webhook_that_answers_429_is_obeyed():
    http, hook = HttpTarget().start(), Webhook().start()
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "homepage", http.url, *FAST)
        cluster.all_see("homepage", "up")
        node.quctl("alert", "add", "discord", "oncall", "--webhook", hook.url, "--default")
        hook.script = [(429, {"Retry-After": "8"})]
        http.status = 500
        cluster.all_see("homepage", "down")
        wait_for("the second try", lambda: len(hook.requests) >= 2, 40)
        first, second = hook.requests[:2]
        assert second[0] - first[0] >= 7.9, f"after {second[0] - first[0]:.1f} s"
        assert first[2] == second[2], "a repeat has the same content and notice id"
        # refused for good: said, not tried again
        hook.script = [(400, {})]
        http.status = 200
        cluster.all_see("homepage", "up")
        wait_for("it is said", lambda: "failed permanently" in node.text())
        assert len(hook.requests) == 3
    hook.stop()
    http.stop()


class NamedNode(harness.Node):
    """A node on a host with this name, which trusts this CA."""

    def __init__(self, base, host_name, ca):
        super().__init__(base, host_name.split(".")[0])
        self.host_name, self.ca = host_name, ca

    def _inside(self, command):
        script = 'hostname "$1"; mount --bind "$2" /etc/ssl/certs/ca-certificates.crt; shift 2; exec "$@"'
        return ["unshare", "--mount", "--uts", "sh", "-ec", script, "sh", self.host_name, self.ca, *command]


def test_postfix():
    if why := postfix.unavailable():
        return why
    recipients = ",".join(f"ops{i}@example.test" for i in range(10))
    for host_name, helo in ("mon1.example.org", "mon1.example.org"), ("mon2", "[127.0.0.1]"):
        with postfix.Postfix() as server, Cluster(1) as cluster:
            node = cluster.nodes[0] = NamedNode(cluster.nodes[0].dir.parent, host_name, server.ca)
            cluster.up()
            node.quctl("alert", "add", "smtp", "ops", "--host", "localhost", "--port", server.port,
                       "--from", "quptime@example.test", "--to", recipients,
                       "--user", postfix.USER, "--password", postfix.PASSWORD)
            assert node.quctl("alert", "test", "ops").stdout.count("250 2.0.0 Ok: queued") == 10
            wait_for("the log has all mails", lambda: len(server.lines(f"helo=<{helo}>")) == 10)
            assert len([line for line in server.lines("sasl_method=PLAIN") if "client=" in line]) == 10, server.lines("")

            # the certificate is not valid for the address
            node.quctl("alert", "edit", "ops", "--host", "127.0.0.1", "--starttls=false", "--to", "ops@example.test",
                       "--password", postfix.PASSWORD)
            node.quctl("alert", "test", "ops")
            wait_for("all sessions had TLS", lambda: len(server.lines("starttls=1 auth=1")) == 11)

            node.quctl("alert", "edit", "ops", "--password", "wrong horse")
            done = node.quctl("alert", "test", "ops", check=False)
            for part in "authentication failed: 535", "(mechanism: PLAIN; offered: ", "DIGEST-MD5":
                assert part in done.stdout + done.stderr, done
    return None


if __name__ == "__main__":
    harness.main(globals())
