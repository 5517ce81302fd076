# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-http without systemd, on the daemon's unprivileged socket, as in a container."""

import contextlib
import os
import pathlib
import re
import socket
import subprocess
import sys
from collections.abc import Iterator

import harness
import netns
from harness import Cluster, Node, wait_for
from test_http import HTTP, get

SECONDS = 20 * harness.PATIENCE


@contextlib.contextmanager
def node_with_socket() -> Iterator[tuple[Node, pathlib.Path]]:
    with Cluster(1) as cluster:
        path = cluster.base / "web.sock"
        cluster.nodes[0].more_env["QUPTIME_UNPRIVILEGED_SOCKET"] = str(path)
        yield cluster.up().nodes[0], path


def run(node: Node, path: pathlib.Path, *command: object) -> subprocess.CompletedProcess[str]:
    return subprocess.run([str(word) for word in command], env={**node.env(), "QUPTIME_SOCKET": str(path)},
                          input="", capture_output=True, text=True, timeout=SECONDS)


def test_each_option_serves_its_own_routes() -> None:
    public, private, metrics, second = (f"127.0.0.1:{harness.free_port()}" for _ in range(4))
    with node_with_socket() as (node, path):
        beat = re.findall(r"/beat/[\w-]+/\w+", node.quctl("check", "add", "beat", "job", "--every", "1h",
                                                          "--new-token").stdout)[0]
        node.quctl("page", "add", "shop", "--checks", "job")
        server = subprocess.Popen(
            [HTTP, "--public", public, "--private", private, "--metrics", metrics, f"--public={second}"],
            env={**node.env(), "QUPTIME_SOCKET": str(path)}, preexec_fn=harness.die_with_parent)
        try:
            wait_for("the page", lambda: get(f"http://{second}/shop/")[0] == 200)
            assert get(f"http://{public}{beat}0")[0] == 404
            assert get(f"http://{public}{beat}")[0] == 200
            wait_for("the beat counts", lambda: 'name="job",type="beat"} 1\n' in "".join(
                re.findall(r"quptime_check_up.*\n", get(f"http://{metrics}/metrics")[1])))
            for route, owner in (("/shop/", public), ("/check/job", private), ("/metrics", metrics)):
                for address in (public, private, metrics):
                    assert get(f"http://{address}{route}")[0] == (200 if address == owner else 404), (address, route)

            node.kill()  # leaves the socket behind
            node.start()
            wait_for("a beat after the restart", lambda: get(f"http://{public}{beat}")[0] == 200)
        finally:
            server.terminate()
        assert server.wait(SECONDS) == 0


def test_the_socket_does_not_authorize_even_the_user_of_the_daemon() -> None:
    with node_with_socket() as (node, path):
        node.quctl("check", "add", "beat", "job", "--every", "1h")
        assert "job" in run(node, path, harness.QUCTL, "check", "list").stdout
        for command in ("check add tcp db 127.0.0.1:9", "check disable job", "beat job", "node invite", "backup -"):
            done = run(node, path, harness.QUCTL, *command.split())
            assert done.returncode != 0 and "This socket is unprivileged" in done.stderr, (command, done.stderr)
        assert [check["name"] for check in node.status()["checks"]] == ["job"]
        node.stop()
        assert not path.exists()


def test_its_clients_cannot_crowd_out_quctl() -> None:
    with node_with_socket() as (node, path), contextlib.ExitStack() as stack:
        for number in range(1, 65):
            client = stack.enter_context(socket.socket(socket.AF_UNIX))
            client.connect(str(path))
            client.settimeout(SECONDS)
            assert number <= 8 or client.recv(1) == b""
        node.quctl("check", "list")


def hop_limit_of_an_answer(host: str, port: int) -> int:
    """Of the server's first packet, which completes the handshake."""
    is_ipv6 = ":" in host
    family = socket.AF_INET6 if is_ipv6 else socket.AF_INET
    with socket.socket(family, socket.SOCK_RAW, socket.IPPROTO_TCP) as capture:
        capture.settimeout(SECONDS)
        if is_ipv6:
            capture.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVHOPLIMIT, 1)
        socket.create_connection((host, port), SECONDS).close()
        while True:
            packet, ancillary, _, _ = capture.recvmsg(128, 64)
            segment = packet if is_ipv6 else packet[20:]
            if int.from_bytes(segment[:2], "big") == port:
                return int.from_bytes(ancillary[0][2], sys.byteorder) if is_ipv6 else packet[8]


def limited_listeners(**variables: str) -> tuple[set[str], str]:
    """Returns the options whose answers no router forwards, and the log."""
    ports = {"public": 9902, "private": 9903, "metrics": 9900}
    command = [str(HTTP), *(f"--{name}=[::]:{port}" for name, port in ports.items())]
    with subprocess.Popen(command, env=os.environ | variables | {"QUPTIME_SOCKET": "/nonexistent"},
                          stderr=subprocess.PIPE, text=True, preexec_fn=harness.die_with_parent) as server:
        try:
            wait_for("the server", lambda: get("http://127.0.0.1:9900/")[0] == 404)
            ipv4, ipv6 = ({name for name, port in ports.items() if hop_limit_of_an_answer(host, port) == 1}
                          for host in ("127.0.0.1", "::1"))
        finally:
            server.terminate()
        assert ipv4 == ipv6
        return ipv4, server.communicate(timeout=SECONDS)[1]


def test_a_port_that_is_published_on_loopback_answers_no_other_host() -> str | None:
    if why := netns.available():
        return str(why)
    with netns.Network(1) as network, harness.in_namespace(network.names[0]):
        assert limited_listeners()[0] == set()
        for address, is_closed in (("127.0.0.1", True), ("127.0.0.2", True), ("[::1]", True), ("localhost", True),
                                   ("192.0.2.1", False), ("0.0.0.0", False), ("[2001:db8::1]", False), ("", False)):
            limited, log = limited_listeners(QUPTIME_PRIVATE_PUBLISHED_ON="127.0.0.1",
                                             QUPTIME_METRICS_PUBLISHED_ON=address)
            assert limited == ({"private", "metrics"} if is_closed else {"private"}), address
            assert ("QUPTIME_METRICS_ADDRESS=IP to .env" in log) == is_closed, (address, log)
    return None


def test_mistakes_are_named() -> None:
    with Cluster(1) as cluster, socket.create_server(("127.0.0.1", 0)) as taken:
        node = cluster.nodes[0]
        for argument, status, text in (("--public=9902", 2, "Use IP:PORT"), ("--metrics=localhost:1", 2, "Use IP:PORT"),
                                       ("--private=127.0.0.1:65536", 2, "Use IP:PORT"),
                                       ("--public=127.0.0.1:0", 2, "Use IP:PORT"), ("public", 2, "Unexpected"),
                                       ("--", 1, "no address was given"),
                                       (f"--public=127.0.0.1:{taken.getsockname()[1]}", 1, "already in use")):
            done = run(node, node.socket, HTTP, argument)
            assert done.returncode == status and text in done.stderr, (argument, done.stderr)
        for path, text in (("web.sock", "absolute"), (f"{cluster.base}/missing/web.sock", "No such file"),
                           (str(node.socket), "set QUPTIME_UNPRIVILEGED_SOCKET to another path")):
            node.start(wait=False, QUPTIME_UNPRIVILEGED_SOCKET=path)
            assert node.process.wait(SECONDS) != 0 and text in node.text(), node.text()


if __name__ == "__main__":
    harness.main(globals(), skip=None if HTTP.exists() else "needs the package libsoup-3.0-dev")
