#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Three nodes probe a real MySQL whose connection control delays refused logins. They neither fill it nor report it.

With QUPTIME_LONG=1, each test has the default times, and the logins are refused for 30 minutes."""

import contextlib
import os
import pathlib
import socket
import sys
import time

import harness
from databases import CONDA, PASSWORD, PACE, connections_at
from harness import REAL_DELAYS, Cluster, Node, SmtpReceiver, wait_for
from sql_servers import MySql

IS_LONG = bool(os.environ.get("QUPTIME_LONG"))
SETTLING_SECONDS, REFUSED_SECONDS = (300, 1800) if IS_LONG else (30, 60)
LONG_DELAY_SECONDS = 600 if IS_LONG else 20
CONNECTIONS_MAX = 2  # of one node for one check
# Each check has an address of its own, by which the test counts its connections.
ADDRESSES = {"stranger": "127.0.0.1", "edited": "127.0.0.2", "restored": "127.0.0.3"}


def add_checks(cluster: Cluster, server: MySql) -> None:
    for name, address in ADDRESSES.items():
        login = [] if name == "stranger" else ["--user", name, "--password-file", "-", "--insecure"]
        cluster.nodes[0].quctl("check", "add", "mysql", name, f"{address}:{server.port}", *login,
                               *(() if IS_LONG else PACE), input="outdated")


def expect_few_connections(cluster: Cluster, server: MySql) -> None:
    begin = time.monotonic()
    most = dict.fromkeys(ADDRESSES, 0)
    while (passed := time.monotonic() - begin) < REFUSED_SECONDS:
        for name, address in ADDRESSES.items():
            if passed > SETTLING_SECONDS and (count := connections_at(server.port, address)) > most[name]:
                most[name] = count
                print(f"# after {passed:.0f} s, {name} holds {count} connections", flush=True)
        time.sleep(0.5)
    delays = server.sql("SELECT * FROM performance_schema.connection_control_failed_login_attempts;").split()
    print(f"# the most connections: {most}; refused logins: {delays}", flush=True)
    assert all(0 < count <= CONNECTIONS_MAX * len(cluster.nodes) for count in most.values()), most


def expect_recovery(cluster: Cluster, server: MySql) -> None:
    """One password is corrected in the check, and one on the server. Each may take two delays."""
    begin = time.monotonic()
    cluster.nodes[0].quctl("check", "edit", "edited", "--password-file", "-", input=PASSWORD)
    server.sql("ALTER USER restored IDENTIFIED BY 'outdated';")
    for name in "edited", "restored":
        cluster.all_see(name, "up", seconds=600 if IS_LONG else 90)
        print(f"# {name} is up within {time.monotonic() - begin:.0f} s", flush=True)


def expect_outage(cluster: Cluster, server: MySql, smtp: SmtpReceiver) -> None:
    begin = time.monotonic()
    server.kill()  # an orderly stop takes over a minute if the delays are long
    for name in ADDRESSES:
        cluster.all_see(name, "down", seconds=90)
    wait_for("DOWN", lambda: smtp.subjects(" DOWN"), 90)
    print(f"# DOWN within {time.monotonic() - begin:.0f} s; mails: {smtp.subjects()}", flush=True)


def start_with_alert(cluster: Cluster, server: MySql) -> SmtpReceiver:
    server.sql(f"""INSTALL COMPONENT 'file://component_connection_control';
                   CREATE USER edited IDENTIFIED BY '{PASSWORD}', restored IDENTIFIED BY '{PASSWORD}';""")
    smtp = SmtpReceiver().start()
    cluster.cleanup.callback(smtp.stop)
    cluster.up().nodes[0].quctl("alert", "add", "smtp", "ops", "--default", "--host", smtp.address,
                                "--port", smtp.port, "--starttls=false",
                                "--from", "q@example.com", "--to", "ops@example.com")
    return smtp


def three_nodes() -> Cluster:
    return Cluster(3, timing=REAL_DELAYS).with_real_elections() if IS_LONG else Cluster(3)


def test_refused_logins_do_not_fill_mysql() -> None:
    with three_nodes() as cluster, MySql(address=",".join(ADDRESSES.values()), slots=151) as server:
        smtp = start_with_alert(cluster, server)
        add_checks(cluster, server)
        expect_few_connections(cluster, server)
        expect_recovery(cluster, server)
        assert not smtp.subjects(" DOWN") + smtp.subjects("UNSTABLE"), smtp.subjects()
        expect_outage(cluster, server, smtp)


def connections_of(node: Node, address: str, port: int) -> int:
    """How many connections to this address the daemon holds."""
    remote = f"{int.from_bytes(socket.inet_aton(address), sys.byteorder):08X}:{port:04X}"
    rows = [line.split() for line in pathlib.Path("/proc/net/tcp").read_text().splitlines()[1:]]
    descriptors = set()
    for path in pathlib.Path(f"/proc/{node.process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            descriptors.add(os.readlink(path))
    return len(descriptors & {f"socket:[{row[9]}]" for row in rows if row[2] == remote})


def expect_bound(cluster: Cluster, server: MySql, delays: float, starts: int) -> None:
    """Watches for so many delays. The server holds the connections of so many starts of each node."""
    end = time.monotonic() + delays * LONG_DELAY_SECONDS
    of_node = of_server = 0
    while time.monotonic() < end:
        for address in ADDRESSES.values():
            of_node = max(of_node, *(connections_of(node, address, server.port) for node in cluster.nodes))
            of_server = max(of_server, connections_at(server.port, address))
        time.sleep(0.5)
    print(f"# for one check, a node held up to {of_node} connections, and the server {of_server}", flush=True)
    assert of_node == CONNECTIONS_MAX
    assert of_server <= CONNECTIONS_MAX * len(cluster.nodes) * starts


def test_a_restart_during_long_delays() -> None:
    """After a restart, the nodes know nothing of the delay, and the server still holds their old connections."""
    with three_nodes() as cluster, MySql(address=",".join([*ADDRESSES.values(), "127.0.0.4"]), slots=151) as server:
        smtp = start_with_alert(cluster, server)
        server.sql(f"SET GLOBAL component_connection_control.min_connection_delay = {LONG_DELAY_SECONDS * 1000};")
        add_checks(cluster, server)
        cluster.nodes[0].quctl("check", "add", "mysql", "healthy", f"127.0.0.4:{server.port}", "--user", "monitor",
                               "--password-file", "-", "--insecure", input=PASSWORD)
        expect_bound(cluster, server, delays=1.25, starts=1)

        for node in cluster.nodes:
            node.stop()
        for node in cluster.nodes:
            node.start()
        expect_bound(cluster, server, delays=1.25, starts=2)
        expect_bound(cluster, server, delays=0.5, starts=1)

        print(f"# mails: {smtp.subjects()}", flush=True)
        assert not smtp.subjects(" DOWN") + smtp.subjects("UNSTABLE"), smtp.subjects()
        cluster.all_see("healthy", "up")
        expect_outage(cluster, server, smtp)


if __name__ == "__main__":
    harness.main(globals(), skip=None if (CONDA / "mysqld").exists() else "needs MySQL: tools/install-databases")
