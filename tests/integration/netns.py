# SPDX-License-Identifier: LGPL-2.1-or-later
"""Hosts of our own: network namespaces on one bridge, and cuts between them.

Every namespace is named with this process's pid, so that suites can run side by side; they go with close().
Addresses are those of documentation (RFC 5737, RFC 3849). `world` is the namespace where targets and receivers
live; the bridge is in a namespace of its own, so the machine's own network is never touched.
"""

import json
import os
import socket
import struct
import subprocess

from harness import in_namespace, lacking


def run(*command, input=None):
    done = subprocess.run(command, capture_output=True, text=True, input=input)
    if done.returncode != 0:
        raise OSError(f"{' '.join(command)}: {done.stderr.strip()}")
    return done.stdout


def available():
    """None, or why this machine cannot make network namespaces."""
    if why := lacking("ip", "nft", "sysctl"):
        return why
    name = f"qt{os.getpid()}probe"
    try:
        run("ip", "netns", "add", name)
        run("ip", "netns", "exec", name, "nft", "list", "ruleset")
        return None
    except OSError as error:
        return str(error)
    finally:
        subprocess.run(["ip", "netns", "del", name], capture_output=True)


class Network:
    def __init__(self, n, worlds=1):
        self.prefix = f"qt{os.getpid()}"
        self.switch = f"{self.prefix}s"
        self.names = [f"{self.prefix}n{i + 1}" for i in range(n)]
        self.world = f"{self.prefix}w"
        self.addresses = [f"192.0.2.{i + 1}" for i in range(n)]
        self.world_address = "192.0.2.100"
        self.routers = {}  # of the hosts behind NAT

    def __enter__(self):
        try:
            self.make()
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(self, *_):
        self.close()

    def make(self):
        run("ip", "netns", "add", self.switch)
        run("ip", "-n", self.switch, "link", "add", "br0", "type", "bridge", "forward_delay", "0")
        run("ip", "-n", self.switch, "link", "set", "br0", "up")
        run("ip", "netns", "exec", self.switch, "nft", "-f", "-", input="""
            table bridge faults {
                set cut { type ifname . ifname; }
                chain forward {
                    type filter hook forward priority 0; policy accept;
                    iifname . oifname @cut drop
                }
            }""")
        hosts = [*zip(self.names, self.addresses, (f"v{i + 1}" for i in range(len(self.names)))),
                 (self.world, self.world_address, "vw")]
        for number, (name, address, port) in enumerate(hosts, 1):
            run("ip", "netns", "add", name)
            run("ip", "-n", self.switch, "link", "add", port, "type", "veth", "peer", "name", "eth0",
                "address", f"02:00:00:00:00:{number:02x}", "netns", name)
            run("ip", "-n", self.switch, "link", "set", port, "master", "br0", "up")
            run("ip", "-n", name, "link", "set", "lo", "up")
            run("ip", "-n", name, "addr", "add", f"{address}/24", "dev", "eth0")
            run("ip", "-n", name, "link", "set", "eth0", "up")
            run("ip", "netns", "exec", name, "sysctl", "-qw", "net.ipv4.ping_group_range=0 2147483647")

    def _port(self, who):
        if who in ("world", self.world):
            return "vw"
        return f"v{self.names.index(who) + 1}" if who in self.names else f"v{who}"

    def cut(self, a, b, one_way=False):
        """a and b: node numbers from 1, namespace names, or "world"."""
        pairs = [(a, b)] if one_way else [(a, b), (b, a)]
        for x, y in pairs:
            run("ip", "netns", "exec", self.switch, "nft", "add", "element", "bridge", "faults", "cut",
                "{", self._port(x), ".", self._port(y), "}")

    def block(self, name, port):
        """What this host sends to the port is dropped, as by a hoster that allows no mail; not rejected."""
        run("ip", "netns", "exec", name, "nft", "-f", "-", input=f"""
            table inet blocked {{
                chain output {{
                    type filter hook output priority 0; policy accept;
                    tcp dport {port} drop
                }}
            }}""")

    def limit_rate(self, name, rate):
        """Of all that this host receives, as for tc(8)."""
        run("tc", "-n", self.switch, "qdisc", "add", "dev", self._port(name), "root", "tbf", "rate", rate,
            "burst", "4k", "latency", "500ms")

    def drop_larger(self, size):
        """A path MTU black hole."""
        for name in self.names:
            run("ip", "-n", name, "link", "set", "eth0", "gso_max_segs", "1")
        run("ip", "netns", "exec", self.switch, "nft", f"add rule bridge faults forward ip length > {size} drop")

    def bytes_received(self, name):
        return json.loads(run("ip", "-n", name, "-s", "-j", "link", "show", "eth0"))[0]["stats64"]["rx"]["bytes"]

    def put_behind_nat(self, name):
        """A router takes over the host's address and its port of the bridge, and drops all connections from outside."""
        router = self.routers[name] = f"{name}r"
        run("ip", "netns", "add", router)
        run("ip", "-n", name, "link", "set", "eth0", "netns", router)
        run("ip", "-n", router, "link", "add", "lan", "type", "veth", "peer", "name", "eth0", "netns", name)
        run("ip", "netns", "exec", router, "nft", "-f", "-", input="""
            table ip router {
                chain input { type filter hook input priority 0; policy drop; }
                chain postrouting { type nat hook postrouting priority srcnat; oifname eth0 masquerade random; }
            }""")
        run("ip", "netns", "exec", router, "sysctl", "-qw", "net.ipv4.ip_forward=1")
        for where, link, address in ((router, "eth0", self.addresses[self.names.index(name)]),
                                     (router, "lan", "198.51.100.1"), (name, "eth0", "198.51.100.2")):
            run("ip", "-n", where, "addr", "add", f"{address}/24", "dev", link)
            run("ip", "-n", where, "link", "set", link, "up")
        run("ip", "-n", name, "route", "add", "default", "via", "198.51.100.1")

    def set_outer_address(self, name, address):
        run("ip", "-n", self.routers[name], "-4", "addr", "flush", "dev", "eth0")
        run("ip", "-n", self.routers[name], "addr", "add", f"{address}/24", "dev", "eth0")

    def forget_connections(self, name):
        """Empties the connection table of the host's router, like "conntrack -F"."""
        netlink_netfilter, ct_delete, request_with_ack = 12, 1 << 8 | 2, 5
        with in_namespace(self.routers[name]), socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, netlink_netfilter) as s:
            s.send(struct.pack("=IHHIIBBH", 20, ct_delete, request_with_ack, 1, 0, socket.AF_INET, 0, 0))
            error = -struct.unpack_from("=i", s.recv(4096), 16)[0]
        if error:
            raise OSError(error, "cannot flush the connection table")

    def heal(self):
        run("ip", "netns", "exec", self.switch, "nft", "flush", "set", "bridge", "faults", "cut")

    def close(self):
        for name in [*self.names, *self.routers.values(), self.world, self.switch]:
            subprocess.run(["ip", "netns", "del", name], capture_output=True)
