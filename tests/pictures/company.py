# SPDX-License-Identifier: LGPL-2.1-or-later
"""The shop example.com on a bad day: three booted nodes probe real servers, and import a made-up history."""

import contextlib
import ssl
import time

import bed
import harness
from cockpit import start_cockpit
from made_up_past import import_history
from tls_servers import Certificate

NODES = ("alpha", "bravo", "charlie")
# The response time of each web server, in seconds.
SITES = {"www": 0.04, "shop": 0.2, "search": 0.09, "api": 0.06, "webmail": 0.12}
ADDRESSES = {host: f"192.0.2.{100 + i}" for i, host in enumerate((*SITES, "mail", "db", "gw", "vpn"))}
COMMANDS = """
    web() { quctl check add http "$@" --ca /root/web.pem --interval 5s --timeout 5s; }
    web website https://www.example.com/ --tags shop
    web checkout https://shop.example.com/cart --tags shop
    web search https://search.example.com/ --tags shop
    web api https://api.example.com/health --tags shop
    web webmail https://webmail.example.com/ --tags mail
    quctl check add tls imap mail.example.com:993 --ca /root/imap.pem --tags mail
    quctl check add tcp smtp mail.example.com:25 --tags mail
    quctl check add tcp database db.example.com:5432 --tags shop
    quctl check add icmp gateway gw.example.com --tags network
    quctl check add icmp vpn vpn.example.com --tags network
    quctl check add beat backup --every 1d --tags jobs
    quctl check add beat invoices --every 1h --tags jobs
    quctl beat backup
    quctl beat invoices
    mail() { quctl alert add smtp "$@" --default --host mail.example.com --port 25 --starttls=false \
        --from quptime@example.com --to "$1@example.com"; }
    mail ops
    mail managers --after 30m
"""
# (check, hours ago, minutes, cause)
OUTAGES = [("api", 9, 12, "status 502"), ("vpn", 17, 70, "no reply"), ("smtp", 100, 25, "connection refused"),
           ("checkout", 19 * 24, 94, "status 503"), ("website", 42 * 24, 6, "status 502")]
OUTAGE_SECONDS = 180  # until the pictures are taken


def certificate(world, name, days_left):
    """A server's context, with a certificate for 90 days. The first node gets its CA as /root/NAME.pem."""
    ca = Certificate("Example CA", is_ca=True, begin=-999, end=999)
    own = Certificate("*.example.com", ca, begin=days_left - 90, end=days_left)
    world.nodes[0].sh(f"cat >/root/{name}.pem", input=ca.pem)
    path = world.base / f"{name}.pem"
    path.write_text(own.pem + own.key)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(path)
    return context


def start_servers(world):
    """The web servers by their host name."""
    for address in ADDRESSES.values():
        world.testbed("world", "ip", "address", "add", f"{address}/32", "dev", "lo")
    harness.SmtpReceiver(ADDRESSES["mail"], 25, world.world).start()
    harness.HttpTarget(ADDRESSES["mail"], 993, world.world, certificate(world, "imap", days_left=5.5)).start()
    harness.TcpTarget(ADDRESSES["db"], 5432, world.world).start()
    context = certificate(world, "web", days_left=61.5)
    sites = {host: harness.HttpTarget(ADDRESSES[host], 443, world.world, context).start() for host in SITES}
    for host, site in sites.items():
        site.delay = SITES[host]
    return sites


def form_cluster(world):
    hosts = "".join(f"{address} {host}.example.com\n" for host, address in ADDRESSES.items())
    for node, name in zip(world.nodes, NODES):
        node.sh(f"echo {name} >/etc/hostname; hostname {name}; cat >>/etc/hosts", input=hosts)
        node.systemctl("start", "quptime")
        node.init()
    for node in world.nodes[1:]:
        world.nodes[0].quctl("node", "add", f"{node.address}:9901", "--yes", timeout=120)
    world.settled()


@contextlib.contextmanager
def bad_day():
    """Yields alpha, which has Cockpit. Checkout is down, search is unstable, and the certificate of imap expires."""
    with bed.Bed(len(NODES)) as world:
        alpha = world.nodes[0]
        sites = start_servers(world)
        form_cluster(world)
        alpha.run("sh", "-ec", COMMANDS)
        harness.wait_until("all are up", lambda: {check["state"] for check in alpha.status()["checks"]} == {"up"}, 1)
        import_history(alpha, OUTAGES)
        alpha.quctl("maintenance", "start", "webmail", "--for", "1h", "--reason", "new version")
        sites["search"].is_flaky = True
        sites["shop"].status = 503
        world.all_see("checkout", "down")
        down_at = time.monotonic()
        start_cockpit(alpha)
        harness.wait_until("search is unstable", lambda: alpha.check_state("search")["unstable_detail"], 1)
        time.sleep(max(0, down_at + OUTAGE_SECONDS - time.monotonic()))
        yield alpha
