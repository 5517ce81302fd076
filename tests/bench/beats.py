# SPDX-License-Identifier: LGPL-2.1-or-later
"""The processor time that a beat costs quptime-http, with and without TLS.

The cost of the handshake is the difference. nginx answers the same requests with a fixed text, also with a key on
P-256, TLS 1.3 and no resumption. Each beat has a check of its own, because a check saves only one beat a second.
"""

import argparse
import contextlib
import socket
import subprocess
import time

import bench
import figures
import tls_servers
from bench import harness
from test_beat_tls import add_job, client_context, client_hello, read_to_end, serving

HOST = "127.0.0.1"
STALLED = 100


def send(port: int, path: str, with_tls: bool) -> None:
    plain = socket.create_connection((HOST, port), timeout=20)
    plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)  # as curl does
    with client_context().wrap_socket(plain) if with_tls else plain as client:
        client.sendall(f"GET {path} HTTP/1.1\r\nHost: {HOST}:{port}\r\nConnection: close\r\n\r\n".encode())
        assert read_to_end(client).startswith(b"HTTP/1.1 200 ")


def milliseconds_each(pid: int, port: int, paths: list[str], with_tls: bool) -> float:
    before = bench.cpu_seconds(pid)
    for path in paths:
        send(port, path, with_tls)
    return 1000 * (bench.cpu_seconds(pid) - before) / len(paths)


def start_nginx(servers: tls_servers.Servers) -> int:
    """Returns its process ID."""
    subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=beats "
                   "-out beats.crt -keyout beats.key".split(), cwd=servers.dir, check=True, capture_output=True)
    (servers.dir / "beats.key").chmod(0o644)  # nginx runs as another user
    paths = "".join(f"{kind}_temp_path {servers.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    servers.run("tls", "/usr/sbin/nginx", "-e", "stderr", "-c", servers.write("nginx.conf", f"""
        daemon off; master_process off; pid {servers.dir}/nginx.pid; error_log stderr; events {{}}
        http {{ access_log off; {paths} server {{
            listen {HOST}:{servers.port("plain")}; listen {HOST}:{servers.port("tls")} ssl; return 200 OK;
            ssl_certificate beats.crt; ssl_certificate_key beats.key; ssl_protocols TLSv1.3; ssl_session_tickets off;
            ssl_ecdh_curve X25519; ssl_conf_command NumTickets 0;
        }} }}"""))
    send(servers.port("tls"), "/", with_tls=True)
    return int((servers.dir / "nginx.pid").read_text())


def measure_beside_stalled(pid: int, port: int, path: str) -> None:
    hello = client_hello()
    with contextlib.ExitStack() as stack:
        for _ in range(STALLED):
            stack.enter_context(socket.create_connection((HOST, port))).sendall(hello)
        began = time.monotonic()
        send(port, path, with_tls=True)
        figures.amount("beat beside stalled handshakes", time.monotonic() - began, "s")
        figures.amount("peak memory", bench.memory_mib(pid), "MiB")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--beats", type=int, default=50, help="in each round")
    parser.add_argument("--rounds", type=int, default=9)
    options = parser.parse_args()

    port = harness.free_port()
    with (harness.Cluster(1) as cluster, tls_servers.Servers() as servers,
          serving(cluster.up().nodes[0], HOST, port) as server):
        spare, *paths = (add_job(cluster.nodes[0], f"job-{number}")["url"].partition(":9902")[2]
                         for number in range(options.beats + 1))
        nginx = start_nginx(servers)
        milliseconds_each(server.pid, port, paths, with_tls=True)  # the first beats also change states

        plain, encrypted, of_nginx = [], [], []
        for _ in range(options.rounds):
            plain.append(milliseconds_each(server.pid, port, paths, with_tls=False))
            encrypted.append(milliseconds_each(server.pid, port, paths, with_tls=True))
            of_nginx.append(milliseconds_each(nginx, servers.port("tls"), paths, with_tls=True) -
                            milliseconds_each(nginx, servers.port("plain"), paths, with_tls=False))
        figures.ratio("beat with TLS against without", "ms", encrypted, plain)
        figures.ratio("handshake against nginx", "ms", [a - b for a, b in zip(encrypted, plain)], of_nginx)
        measure_beside_stalled(server.pid, port, spare)


if __name__ == "__main__":
    main()
