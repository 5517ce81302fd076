# SPDX-License-Identifier: LGPL-2.1-or-later
"""A single host loses its uplink, while its dnsmasq has the names of the targets in its cache."""

import concurrent.futures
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


def test_gateway_without_route():
    """As for a container on a host with only one IP version."""
    families = [("192.0.2.100", "203.0.113.7", "203.0.113.8"), ("2001:db8::100", "2001:db8:1::7", "2001:db8:1::8")]
    with netns.Network(1) as network, Cluster(1, namespaces=network.names) as cluster:
        host, world = network.names[0], network.world
        for namespace, address in (host, "2001:db8::1/64"), (world, "2001:db8::100/64"):
            netns.run("ip", "-n", namespace, "addr", "add", address, "dev", "eth0", "nodad")
        netns.run("ip", "netns", "exec", world, "sysctl", "-qw", "net.ipv4.ip_forward=1",
                  "net.ipv6.conf.all.forwarding=1", "net.ipv4.icmp_ratelimit=0", "net.ipv6.icmp.ratelimit=0")
        for gateway, _, alive in families:
            netns.run("ip", "-n", host, "route", "add", "default", "via", gateway)
            netns.run("ip", "-n", world, "addr", "add", alive, "dev", "lo")
        node = cluster.up().nodes[0]

        def vote(line):
            kind, *rest = line.split()
            done = node.quctl("--json=short", "check", "add", kind, "trial", *rest, "--timeout=1500ms", "--dry-run",
                              check=False)
            first = json.loads(done.stdout)["votes"][0]
            return f"{first['result']}: {first['detail']}"

        def probes(address):
            place = f"[{address}]" if ":" in address else address
            return [f"udp {place}:9 --send x", f"dns example.org --resolver {address}", f"icmp {address}",
                    f"tcp {place}:80", f"http http://{place}/", f"grpc {place}:80", f"redis {place}:80"]

        def expect(lines, beginning):
            with concurrent.futures.ThreadPoolExecutor(4) as pool:
                votes = dict(zip(lines, pool.map(vote, lines)))
            assert all(each.startswith(beginning) for each in votes.values()), votes

        memory = node.dir / "state" / "resolvers.json"

        def restart(state, forgets=False):
            wait_until(f"both versions are {state}", lambda: memory.read_text().count(f'"{state}"') == 2)
            node.stop()
            if forgets:
                memory.unlink()
            node.start()
            cluster.settled()

        no_route = "abstained: no route from this node"
        for kind in range(4):  # UDP, DNS, ICMP and TCP each learn it on a socket of their own
            expect([probes(dead)[kind] for _, dead, _ in families], no_route)
            restart("unreachable", forgets=kind < 3)

        # A gateway that limits the rate of its errors is mostly silent.
        for _, dead, _ in families:
            netns.run("ip", "-n", world, "route", "add", "blackhole", dead)
        all_probes = [line for _, dead, _ in families for line in probes(dead)]
        expect(all_probes, no_route)
        for _, dead, _ in families:
            netns.run("ip", "-n", world, "route", "del", "blackhole", dead)

        # Once an IP version has worked, the same error is an outage.
        (_, _, alive4), (_, dead6, alive6) = families
        expect([f"icmp {alive4}"], "ok")
        expect([f"tcp [{dead6}]:80"], no_route)
        expect([f"tcp [{alive6}]:80"], "failed: connection refused")
        restart("works")
        expect(all_probes, "failed")


if __name__ == "__main__":
    harness.main(globals(), skip=netns.available() or harness.lacking("dnsmasq"))
