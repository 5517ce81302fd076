# SPDX-License-Identifier: LGPL-2.1-or-later
"""Strangers at the peer port cost little and change nothing."""

import contextlib
import json
import pathlib
import re
import socket
import ssl
import subprocess
import tempfile
import time

import harness
from harness import Cluster, HttpTarget, rss_kib, wait_for

FAST = ("--interval", "1s", "--timeout", "1s")
SANITIZED = harness.is_sanitized()


def certificate(directory, name, extra_bytes=0):
    """A self-signed one; with a comment that makes it big."""
    key, cert, config = (pathlib.Path(directory) / f"{name}.{s}" for s in ("key", "pem", "cnf"))
    config.write_text("[req]\ndistinguished_name=dn\nx509_extensions=ext\nprompt=no\n[dn]\nCN=stranger\n[ext]\n"
                      + (f"nsComment=\"{'x' * extra_bytes}\"\n" if extra_bytes else "basicConstraints=CA:FALSE\n"))
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                    "-keyout", key, "-out", cert, "-days", "2", "-config", config], check=True, capture_output=True)
    return str(cert), str(key)


def context(pair):
    c = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    c.check_hostname = False
    c.verify_mode = ssl.CERT_NONE
    c.load_cert_chain(*pair)
    return c


def stranger_of_huge_frames(port, pair):
    s = context(pair).wrap_socket(socket.create_connection(("127.0.0.1", port), 5))
    s.sendall((16 * 1024 * 1024).to_bytes(4, "big") + b"{" * 1000)
    return s


def stranger_with_a_huge_certificate(port, pair):
    raw = socket.create_connection(("127.0.0.1", port), 5)
    with contextlib.suppress(OSError):
        return context(pair).wrap_socket(raw)
    return raw


def stranger_that_stalls(port, _pair):
    s = socket.create_connection(("127.0.0.1", port), 5)
    s.sendall(b"\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03")  # the beginning of a ClientHello
    return s


def test_twelve_strangers():
    target = HttpTarget().start()
    with Cluster(3) as cluster, tempfile.TemporaryDirectory() as directory:
        cluster.up()
        node = cluster.nodes[0]
        node.quctl("check", "add", "http", "homepage", target.url, *FAST)
        cluster.all_see("homepage", "up")
        wait_for("all three vote", lambda: node.check_state("homepage")["ok"] == 3)
        pairs = [certificate(directory, "small"), certificate(directory, "large", 100_000), None]
        kinds = [stranger_of_huge_frames, stranger_with_a_huge_certificate, stranger_that_stalls]
        # what the first handshakes of a process cost once is no stranger's doing
        for kind, pair in zip(kinds, pairs):
            with contextlib.suppress(OSError):
                kind(node.port, pair).close()
        term = node.status()["term"]
        before = rss_kib(node.process.pid)
        peak, strangers = 0, []
        for i in range(12):
            with contextlib.suppress(OSError):
                strangers.append(kinds[i % 3](node.port, pairs[i % 3]))
            peak = max(peak, rss_kib(node.process.pid))
        begin = time.monotonic()
        while time.monotonic() - begin < 3:
            peak = max(peak, rss_kib(node.process.pid))
            time.sleep(0.05)
        print(f"# resident before {before} KiB, at most {peak} KiB with 12 strangers: +{peak - before} KiB")
        if not SANITIZED:
            assert peak - before < 1024, f"{peak - before} KiB"
        # trusted peers notice nothing
        status = node.status()
        assert status["term"] == term and all(p["live"] for p in status["peers"]), status
        assert status["checks"][0]["ok"] == 3
        for s in strangers:
            s.close()

        # a flood does not keep a peer out: the last one is restarted in the middle of it
        last = cluster.nodes[-1]
        last.stop()
        flood = []
        for _ in range(100):
            with contextlib.suppress(OSError):
                flood.append(stranger_that_stalls(node.port, None))
        last.start()
        wait_for("it is back", lambda: all(p["live"] for p in node.status()["peers"]))
        for s in flood:
            s.close()
    target.stop()


def frame(message):
    body = json.dumps(message).encode()
    return len(body).to_bytes(4, "big") + body


def test_questions_without_reading_the_answers():
    hello = frame({"method": "hello", "params": {"protocol": 1, "node_id": "s"}})
    probes = frame({"id": 1, "method": "join.probe"}) * 400
    with Cluster(1) as cluster, tempfile.TemporaryDirectory() as directory:
        cluster.up()
        node = cluster.nodes[0]
        client = context(certificate(directory, "small"))
        client.wrap_socket(socket.create_connection(("127.0.0.1", node.port), 5)).close()
        before = rss_kib(node.process.pid)
        for _ in range(4):
            with client.wrap_socket(socket.create_connection(("127.0.0.1", node.port), 5)) as s:
                s.sendall(hello)
                begin = time.monotonic()
                with contextlib.suppress(OSError):  # the node ends the connection
                    while time.monotonic() - begin < 2:
                        s.sendall(probes)
        grown = rss_kib(node.process.pid) - before
        print(f"# resident before {before} KiB: +{grown} KiB")
        assert grown < (1024 if not SANITIZED else 16 * 1024), f"{grown} KiB"


def test_a_stranger_that_names_the_cluster():
    """Its claim may explain a lost quorum, but is no problem of its own."""
    with Cluster(2, timing="heartbeat=250ms,dead-after=2s") as cluster, tempfile.TemporaryDirectory() as directory:
        node, other = cluster.up().nodes
        client = context(certificate(directory, "small"))
        cluster_id = re.search(r"Joining cluster (\S+)", other.text())[1]
        hello = frame({"method": "hello", "params": {"protocol": 1, "node_id": other.node_id, "cluster_id": cluster_id}})

        def look():
            done = node.quctl("status", "--check=quorum,nodes", check=False)
            return done.returncode, " ".join(re.findall(r"(?m)^hint +(.*)", done.stdout))

        def knock_and_look():
            with client.wrap_socket(socket.create_connection(("127.0.0.1", node.port), 5)) as s:
                s.sendall(hello)
                assert s.recv(1)
            return look()

        healthy = (0, "two nodes tolerate no failure; add a third")
        wait_for("both nodes", lambda: look() == healthy)
        end = time.monotonic() + 3
        while time.monotonic() < end:
            assert knock_and_look() == healthy
            time.sleep(0.4)
        other.kill()
        wait_for("the claim was heard", lambda: "rejects an unknown node" in knock_and_look()[1], every=0.4)


if __name__ == "__main__":
    harness.main(globals())
