# SPDX-License-Identifier: LGPL-2.1-or-later
"""Offices behind NAT, around booted hosts. Each has the network 192.168.1.0/24:

    the nodes' network ── router (.1) ──┬── the booted host (.2)
                                        ├── printer (.20)
                                        └── nas (.50)
"""

import contextlib
import subprocess
from collections.abc import Iterator

from hosts import bed, harness

ROUTER = """table ip router {
    chain forward { type filter hook forward priority filter; iifname wan ct state new drop; }
    chain postrouting { type nat hook postrouting priority srcnat; oifname wan masquerade; }
}"""
CUT = "table inet cut { chain prerouting { type filter hook prerouting priority raw; policy drop; }; }"


def run_in(namespace: str, *command: str, input: str | None = None, check: bool = True) -> int:
    with harness.in_namespace(namespace):
        return subprocess.run(command, input=input, text=True, check=check, stdout=subprocess.DEVNULL).returncode


def ip(namespace: str, *commands: str) -> None:
    run_in(namespace, "ip", "-batch", "-", input="\n".join(commands) + "\n")


@contextlib.contextmanager
def new_network() -> Iterator[str]:
    with subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE) as holder:
        assert holder.stdout and holder.stdout.readline()
        yield f"/proc/{holder.pid}/ns/net"


@contextlib.contextmanager
def machine(gateway: str, port: str, address: str) -> Iterator[str]:
    """Yields the network namespace of a machine at the gateway's new interface `port`."""
    with new_network() as namespace:
        ip(gateway, f"link add {port} type veth peer name eth0 netns {namespace}", f"link set {port} up")
        ip(namespace, f"address add {address}/24 dev eth0", "link set eth0 up")
        yield namespace


class Office(contextlib.ExitStack):
    def __init__(self, name: str, host: bed.Node):
        super().__init__()
        self.name, self.host = name, host
        number = int(host.name[1:])
        self.public_addresses = (f"192.0.2.{number * 20 + i}" for i in range(20))
        self.router = self.enter_context(machine(host.bed.world, f"wan{number}", next(self.public_addresses)))
        ip(host.bed.world, f"link set wan{number} master br0", f"link set v{number} netns {self.router}")
        ip(self.router, "link set eth0 down", "link set eth0 name wan up", "link add lan type bridge",
           "address add 192.168.1.1/24 dev lan", "link set lan up", f"link set v{number} master lan up")
        run_in(self.router, "sysctl", "-w", "net.ipv4.ip_forward=1")
        run_in(self.router, "nft", "-f", "-", input=ROUTER)
        ip(host.network, "address flush dev eth0", "address add 192.168.1.2/24 dev eth0",
           "route replace default via 192.168.1.1")
        self.printer = harness.TcpTarget("192.168.1.20", 9100, self.device("printer", "192.168.1.20")).start()
        self.nas = harness.HttpTarget("192.168.1.50", 80, self.device("nas", "192.168.1.50")).start()

    def device(self, name: str, address: str) -> str:
        namespace = self.enter_context(machine(self.router, name, address))
        self.plug(name)
        return namespace

    def plug(self, device: str) -> None:
        ip(self.router, f"link set {device} master lan")

    def unplug(self, device: str) -> None:
        ip(self.router, f"link set {device} nomaster")

    def cut_line(self) -> None:
        """No packet passes, and no error comes back."""
        run_in(self.router, "nft", CUT)

    def restore_line(self) -> None:
        """With another address, as after most reconnects. So the nodes never see the old connections end."""
        ip(self.router, "address flush dev wan", f"address add {next(self.public_addresses)}/24 dev wan")
        run_in(self.router, "nft", "delete table inet cut")
