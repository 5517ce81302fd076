# SPDX-License-Identifier: LGPL-2.1-or-later
"""Encrypted beats: the cluster's key, TLS on the public socket, and quptime-beat before real nodes."""

import contextlib
import json
import os
import pathlib
import pty
import re
import socket
import ssl
import subprocess

import harness
from harness import Cluster, wait_for
from test_http import HTTP, get

ROOT = pathlib.Path(__file__).resolve().parents[2]
SCRIPT = harness.beat_script()
RELEASED_SCRIPT = ROOT / "tests" / "versions" / "format6" / "quptime-beat"
SECONDS = 20 * harness.PATIENCE


@contextlib.contextmanager
def serving(node, host, port):
    server = subprocess.Popen([HTTP, "--public", f"{host}:{port}"], env={**node.env(), "G_DEBUG": "fatal-criticals"},
                              preexec_fn=harness.die_with_parent)
    try:
        wait_for("the web server", lambda: get(f"http://{host}:{port}/")[0] == 404)
        yield server
    finally:
        server.terminate()
    assert server.wait(SECONDS) == 0


def add_job(node, name="job"):
    return json.loads(node.quctl("--json=short", "check", "add", "beat", name, "--every", "1d", "--new-token").stdout)


def pin_of(node):
    return json.loads(node.quctl("--json=short", "check", "urls", "job").stdout)["pin"]


def last_message(node):
    return json.loads(node.quctl("--json=short", "check", "list", "job").stdout)[0]["beat_message"]


def client_context():
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    return context


def client_hello():
    sent = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        client_context().wrap_bio(ssl.MemoryBIO(), sent).do_handshake()
    return sent.read()


def read_to_end(client):
    received = b""
    with contextlib.suppress(ConnectionResetError):
        while chunk := client.recv(65536):
            received += chunk
    return received


def test_an_outbound_only_node_that_is_left_alone() -> None:
    """No node has an address then."""
    port = harness.free_port()
    with Cluster(2) as cluster, serving(cluster.up().nodes[0], "127.0.0.1", port):
        home, rented = cluster.nodes
        home.quctl("node", "edit", home.name, "--advertise", "")
        home.quctl("node", "remove", rented.name)
        job = add_job(home)
        assert job["pin"] and "beat_url" not in home.quctl("check", "urls", "job").stderr
        url = job["url"].replace(":9902", f":{port}").replace("http:", "https:")
        assert subprocess.check_output(["curl", "-q", "-sS", "--noproxy", "*", "--insecure", "--pinnedpubkey",
                                        job["pin"], url], timeout=SECONDS) == b"OK"


def test_no_line_is_printed_without_a_pin() -> None:
    """--quiet needs no pin, so the cluster has no key when it loses its quorum."""
    with Cluster(2) as cluster:
        node, other = cluster.up().nodes
        node.quctl("--quiet", "check", "add", "beat", "job", "--every", "1d", "--new-token")
        other.kill()
        wait_for("no quorum", lambda: node.quctl("status", check=False).returncode == 4)
        refused = node.quctl("check", "urls", "job", check=False)
        assert (refused.returncode, refused.stdout) == (4, "") and "Cannot get the key" in refused.stderr, refused
        other.start()
        cluster.settled()
        assert pin_of(node)


def test_the_port():
    port, hello = harness.free_port(), client_hello()
    with Cluster(1) as cluster, serving(cluster.up().nodes[0], "127.0.0.1", port):
        node = cluster.nodes[0]

        def connect(first=b""):
            client = cluster.cleanup.enter_context(socket.create_connection(("127.0.0.1", port), SECONDS))
            client.sendall(first)
            return client

        def curl(pin, *options, suffix="", body=""):
            return subprocess.run(["curl", "-q", "-sS", "--include", "--noproxy", "*", "--insecure", "--pinnedpubkey",
                                   pin, "--data-binary", "@-", *options, f"https://127.0.0.1:{port}{path}{suffix}"],
                                  input=body, capture_output=True, text=True, timeout=SECONDS)

        assert read_to_end(connect(hello)) == b"", "there is no key yet"
        job = add_job(node)
        pin, path = job["pin"], job["url"].partition(":9902")[2]

        # They stay open until the server has stopped.
        for number in range(100):
            connect(hello if number % 2 else hello[:1 + number])
        assert f"\nBeat-Nodes: 127.0.0.1:{port}\n" in curl(pin).stdout
        assert curl(pin, "--tls-max", "1.2", suffix="/1", body="x" * 1000000 + " end").stdout.endswith("\nOK")
        assert last_message(node).endswith("x end")
        for group in "X25519", "P-256":  # what clients offer first by default
            assert curl(pin, "-v", "--curves", f"{group}:P-384").stderr.count("Client hello") == 1
        refused = curl(pin, suffix="x").stdout
        assert refused.startswith("HTTP/1.1 404 ") and "Beat-Nodes" not in refused
        assert curl(pin, "--path-as-is", suffix="/../x").stdout.startswith("HTTP/1.1 400 ")
        assert get(f"http://127.0.0.1:{port}{path}", b"plain") == (200, "OK")

        too_long = b"\x16\x03\x01\x40\x00" + b"\x01\x00\xff\xff" + bytes(0x4000 - 4)
        for garbage in b"\x16" * 6000, hello[:9] + bytes(len(hello)), hello + b"\xff" * 100, too_long:
            assert b"HTTP" not in read_to_end(connect(garbage))
        for size in 1, 5, len(hello) - 1, len(hello):
            client = connect(hello[:size])
            client.shutdown(socket.SHUT_WR)
            assert b"HTTP" not in read_to_end(client)
        with client_context().wrap_socket(connect()) as client:
            client.sendall(f"POST {path} HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\ncut".encode())
            os.write(client.fileno(), b"\x17\x03\x03\x00\x20half a record")
            client.shutdown(socket.SHUT_WR)
            assert b"HTTP" not in read_to_end(client) and last_message(node) == "plain"
        with client_context().wrap_socket(connect()) as client:
            for byte in f"GET {path} HTTP/1.1\r\nHost: a:8443\r\n\r\n".encode():
                client.sendall(bytes([byte]))
            assert b"Beat-Nodes: 127.0.0.1:8443\r\n" in read_to_end(client), "the port that a container publishes"

        assert re.search(r"(?s)curl line .*quctl check urls job\n", node.quctl("cluster", "rotate-beat-key").stdout)
        new_pin = pin_of(node)
        assert curl(pin).returncode == 90 and curl(new_pin).stdout.endswith("\nOK")

        advice = node.quctl("check", "urls", "job").stderr
        assert "--advertise" in advice and "--beat-url" not in advice and "TLS" not in advice, advice
        node.quctl("cluster", "edit", "--beat-url", "http://alpha.example.org:9902/")
        assert "not encrypted" in node.quctl("check", "urls", "job").stderr
        node.quctl("cluster", "edit", "--beat-url", "https://status.example.org/")
        assert node.quctl("check", "urls", "job").stdout == f"https://status.example.org{path}\n"
        accepted = curl(new_pin).stdout
        assert accepted.endswith("\nOK") and "Beat-Nodes" not in accepted
        node.stop()
        assert curl(new_pin).stdout.startswith("HTTP/1.1 503 ")


def test_a_script_on_a_terminal_replaces_the_key():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        add_job(node)
        pin, (ours, theirs) = pin_of(node), pty.openpty()
        subprocess.run([harness.QUCTL, "cluster", "rotate-beat-key"], env=node.env(),
                       stdin=theirs, stdout=theirs, stderr=theirs, timeout=SECONDS, check=True)
        os.close(ours)
        os.close(theirs)
        assert pin_of(node) != pin


def test_the_key_lasts_and_stays_secret():
    with Cluster(1) as cluster, Cluster(1) as rebuilt:
        node, successor = cluster.up().nodes[0], rebuilt.up().nodes[0]
        job = add_job(node)
        assert node.quctl("check", "urls", "job").stdout == job["url_file"] == f"# pin {job['pin']}\n{job['url']}\n"
        assert node.quctl("check", "urls", "job", "--for-server").stdout == job["server_commands"]
        key = re.search(r"(?m)^beat_key: ['\"]?([\w+/]+)", (node.dir / "cluster.yaml").read_text())[1]
        shown, portable = node.quctl("config", "show").stdout, node.quctl("config", "show", "--portable").stdout
        line = "beat_key: {kept: true}\n"
        assert line in shown and "beat_key" not in portable
        node.quctl("config", "check", "-", input=shown)

        damaged = node.quctl("config", "apply", "-", input=shown.replace(line, f"beat_key: {key[::-1]}\n"), check=False)
        assert "the key is damaged" in damaged.stderr and key[::-1] not in damaged.stderr
        applied = node.quctl("config", "apply", "-", input=shown.replace(line, "probes: 1\n"))
        assert "beat_key" not in applied.stdout
        node.quctl("config", "apply", "--replace", "-", input=portable)
        node.quctl("cluster", "rotate-secret")
        backup = node.quctl("backup", "-").stdout
        node.stop()
        (node.dir / "state" / "register.db").write_text("damaged")
        subprocess.run([harness.QUPTIMED, "--recover"], env=node.env(), input="yes\n", text=True, check=True,
                       stdout=subprocess.DEVNULL)
        node.start()
        cluster.settled()
        assert pin_of(node) == job["pin"]

        add_job(successor, "early")
        restored = successor.quctl("restore", "--yes", "-", input=backup)
        assert pin_of(successor) == job["pin"] and "previous pin stops working for early" in restored.stderr

        backup = successor.quctl("backup", "-").stdout
        successor.quctl("cluster", "rotate-beat-key")
        successor.quctl("restore", "--yes", "-", input=backup)
        assert pin_of(successor) != job["pin"], "a replaced key must not return"
        assert key not in restored.stdout + restored.stderr + node.text() + successor.text()


def test_a_job_follows_the_cluster():
    port = harness.free_port()
    with Cluster(2, addresses=["127.0.0.1", "127.0.0.2"]) as cluster:
        first, second = cluster.nodes
        for node in cluster.nodes:
            node.start().init(cluster.secret)
        wait_for("a master", lambda: first.status()["master"])
        urls = cluster.base / "urls"
        urls.write_text(add_job(first)["url_file"].replace(":9902/", f":{port}/"))

        def report(message, script=SCRIPT):
            subprocess.run(["sh", script, "run", "--url-file", urls, "--", "sh", "-c", f"echo {message} >&2; false"],
                           env={"PATH": os.environ["PATH"], "XDG_STATE_HOME": cluster.base})
            wait_for(message, lambda: last_message(second) == message)

        first.quctl("node", "add", second.advertise, "--yes")
        cluster.settled()
        with serving(first, first.address, port):
            report("released", RELEASED_SCRIPT)
            report("learned")
        said = second.quctl("node", "remove", first.name).stderr
        assert "another node: job;" in said and "quctl check urls NAME" in said, said
        wait_for("the new master", lambda: second.status()["master"] == second.node_id)
        with serving(second, second.address, port):
            report("followed")


if __name__ == "__main__":
    harness.main(globals(), skip=None if HTTP.exists() else "needs the package libsoup-3.0-dev")
