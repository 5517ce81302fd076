# SPDX-License-Identifier: LGPL-2.1-or-later
"""A single host loses its uplink, while its dnsmasq has the names of the targets in its cache."""

import contextlib
import fnmatch
import json
import subprocess

import harness
import netns
from harness import Cluster, wait_until
from test_http import get, served

DEAD = "abstained: this node cannot reach the internet: *"
PUBLIC = {
    "http": "http http://web.example.org/",
    "tcp": "tcp web.example.org:80",
    "icmp": "icmp web.example.org",
    "dns": "dns web.example.org --resolver web.example.org",
}
CLOSED_PORTS = {"tls": "tls web.example.org:443", "udp": "udp web.example.org:9 --send x"}
LINE = {
    "address": "tcp 192.0.2.100:80",
    "private": "tcp nas.example.org:80",
    "server": "dns web.example.org --resolver 192.0.2.100",
    "no-internet": "tcp web.example.org:80 --resolver 127.0.0.2",
}


class Bed(contextlib.ExitStack):
    def up(self):
        self.network = network = self.enter_context(netns.Network(1))
        host, world = network.names[0], network.world_address
        network.put_behind_nat(host)
        self.router = network.routers[host]
        netns.run("ip", "-n", network.world, "addr", "add", "10.0.0.1/32", "dev", "eth0")
        netns.run("ip", "-n", self.router, "route", "add", "default", "via", world)
        self.callback(harness.HttpTarget("0.0.0.0", 80, network.world).start().stop)
        # The host has no route for IPv6, as is common.
        records = [f"--host-record=web.example.org,{world},2001:db8::1,3600",
                   "--host-record=nas.example.org,10.0.0.1,fd00::1,3600"]
        self.dnsmasq(network.world, world, "--local=/#/", f"--host-record=a.root-servers.net,{world},3600", *records)
        self.forwarder = self.dnsmasq(host, "127.0.0.1", f"--server={world}")
        self.dnsmasq(host, "127.0.0.2", *records)
        self.node = self.enter_context(Cluster(1, namespaces=[host])).up().nodes[0]
        self.node.quctl("cluster", "edit", "--resolver", "127.0.0.1")
        return self

    def dnsmasq(self, namespace, address, *options):
        process = self.enter_context(subprocess.Popen(
            ["ip", "netns", "exec", namespace, "dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv",
             "--no-hosts", "--bind-interfaces", f"--listen-address={address}", *options],
            stderr=subprocess.PIPE, text=True, preexec_fn=harness.die_with_parent))
        self.callback(process.kill)
        assert "started" in process.stderr.readline()
        return process

    def filter(self, rule):
        netns.run("ip", "netns", "exec", self.router, "nft", "-f", "-", input=f"""
            add table ip uplink
            flush table ip uplink
            table ip uplink {{
                chain forward {{
                    type filter hook forward priority 0
                    {rule}
                }}
            }}""")

    def expect(self, names, pattern, state):
        def holds(name):
            why = json.loads(self.node.quctl("--json=short", "why", name).stdout)
            votes = [f"{vote.get('result')}: {vote.get('detail', '')}" for vote in why["votes"]]
            if not fnmatch.filter(votes, pattern) or why["state"] != state:
                raise harness.Failure(f"{why['state']}, {votes}")
            return True
        for name in names:
            wait_until(f"{name} is {state} with {pattern}", lambda: holds(name), every=0.3)


def test_cached_name():
    with Bed() as bed:
        bed.up()
        for name, line in {**PUBLIC, **CLOSED_PORTS, **LINE}.items():
            kind, *rest = line.split()
            bed.node.quctl("check", "add", kind, name, *rest, "--interval", "3s", "--timeout", "2s")

        for rule in ("drop", "reject with icmp type net-unreachable"):
            bed.filter("")
            bed.expect([*PUBLIC, *LINE], "ok*", "up")
            bed.expect(CLOSED_PORTS, "failed*", "down")
            bed.filter(rule)
            bed.expect(LINE, "failed*", "down")
            bed.expect(PUBLIC, DEAD, "up")
            bed.expect(CLOSED_PORTS, DEAD, "down")

        # A target that refuses was reached, although the resolver fails.
        bed.filter("udp dport 53 drop")
        bed.expect(CLOSED_PORTS, "failed*", "down")

        # The uplink works, and the target is silent.
        bed.filter("meta l4proto != udp drop")
        bed.expect(["http", "tcp", "icmp"], "failed*", "down")


def test_restart():
    """The daemon starts without an uplink. Later the host is in a network whose resolver has no internet."""
    with Bed() as bed:
        bed.up()
        memory = bed.node.dir / "state" / "resolvers.json"
        bed.node.quctl("check", "add", "tcp", "tcp", "web.example.org:80", "--interval", "3s", "--timeout", "2s")
        bed.expect(["tcp"], "ok*", "up")
        wait_until("the resolver is stored", lambda: memory.exists() and "127.0.0.1" in memory.read_text())

        # From now on, the resolver has only the name of the target.
        bed.forwarder.kill()
        bed.forwarder.wait()
        bed.dnsmasq(bed.network.names[0], "127.0.0.1", "--host-record=web.example.org,192.0.2.100,3600")
        bed.filter("drop")
        bed.node.stop()
        bed.node.start()
        bed.expect(["tcp"], DEAD, "up")

        bed.filter("")
        bed.expect(["tcp"], "ok*", "up")
        wait_until("the resolver is forgotten", lambda: "127.0.0.1" not in memory.read_text())
        bed.filter("drop")
        bed.expect(["tcp"], "failed*", "down")


def test_only_a_job():
    """No probe can show that the uplink is dead."""
    with Bed() as bed, served(bed.up().node, public=True) as root:
        added = bed.node.quctl("--json=short", "check", "add", "beat", "job", "--every=6s", "--grace=4s", "--new-token")
        assert get(f"{root}/beat/job/{json.loads(added.stdout)['token']}")[0] == 200
        memory = bed.node.dir / "state" / "resolvers.json"
        wait_until("the resolver is stored", lambda: memory.exists() and "127.0.0.1" in memory.read_text())
        bed.filter("drop")
        bed.expect(["job"], "abstained: this node cannot reach the internet, so the job may be unable to report", "up")


if __name__ == "__main__":
    harness.main(globals(), skip=netns.available() or harness.lacking("dnsmasq"))
