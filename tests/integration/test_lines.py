# SPDX-License-Identifier: LGPL-2.1-or-later
"""Real TCP on poor lines, with the election timeout of a new cluster."""

import contextlib
import os
import pty
import re
import signal
import subprocess
import time

import harness
import netns


@contextlib.contextmanager
def hosts(n, timing=None):
    with netns.Network(n) as net:
        with harness.Cluster(n, addresses=net.addresses, namespaces=net.names, timing=timing) as cluster:
            yield net, cluster.with_real_elections()


def apply_checks(node, n):
    """Each takes about a kilobyte."""
    rows = (f"- {{name: c{i}, type: tcp, target: '127.0.0.1:9', disabled: true, description: {'x' * 800}}}"
            for i in range(n))
    node.quctl("config", "apply", "--replace", "--yes", "-", input="\n".join(["checks:", *rows]), check=False)
    assert len(node.status()["checks"]) >= n


def test_links_survive_a_black_hole():
    with hosts(2) as (net, cluster):
        net.drop_larger(1280)
        cluster.up()
        apply_checks(cluster.nodes[1], 20)  # to the master, and back


def test_a_slow_join_waits_and_gets_one_copy():
    with hosts(2, timing="invite=8s") as (net, cluster):
        first, new = (node.start() for node in cluster.nodes)
        first.init()
        cluster.nodes = [first]
        cluster.settled()
        cluster.nodes = [first, new]
        apply_checks(first, 1000)
        net.limit_rate(new.namespace, "400kbit")
        token = first.quctl("--quiet", "node", "invite").stdout.strip()
        screen, terminal = pty.openpty()
        done = subprocess.run([harness.QUCTL, "join", token, "--name", new.name], env=new.env(), stdout=terminal,
                              stderr=terminal, timeout=120 * harness.PATIENCE)
        shown = os.read(screen, 65536).decode()
        assert done.returncode == 0, shown
        assert len(set(re.findall(r"(\d+) kB", shown))) > 1, shown
        assert net.bytes_received(new.namespace) < 2_000_000, net.bytes_received(new.namespace)


def test_doctor_names_the_poor_link():
    with hosts(3) as (_, cluster):
        master, asked, poor = cluster.up().nodes

        def stall_and_ask():
            poor.kill(signal.SIGSTOP)
            time.sleep(2.8)
            poor.kill(signal.SIGCONT)
            text = " ".join(asked.quctl("doctor", check=False).stdout.split())
            return "round trip of up to" in text and text

        text = harness.wait_for("a finding", stall_and_ask, 60, every=2)
        assert "link {} to {}".format(*sorted((master.name, poor.name))) in text, text
        remedy = re.search(r'"quctl (cluster edit --election-timeout (\d+)s)"', text)
        assert int(remedy[2]) > 3 and "election" in text, text
        asked.quctl(*remedy[1].split())


def test_the_timeout_is_not_lost_in_silence():
    with hosts(1) as (_, cluster):
        node = cluster.up().nodes[0]
        apply_checks(node, 1)
        text = node.quctl("config", "show").stdout
        assert "election_timeout: 3s\n" in text
        done = node.quctl("config", "apply", "-", input=text.replace("election_timeout: 3s\n", ""))
        assert "election_timeout falls back to 1s" in done.stderr, done


if __name__ == "__main__":
    harness.main(globals(), netns.available())
