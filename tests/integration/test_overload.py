# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nodes with more checks than they can probe keep their master, answer their users, and say what they leave out."""

import socket
import sys
import threading
import time

from harness import Cluster, Failure, wait_for

CHECKS = 4000
INTERVAL = 1  # second: 4,000 TLS handshakes a second and node are too many for any host
WATCHED = 8


class Rude:
    """Takes connections and closes them: the client has paid for its half of a handshake."""

    def __init__(self):
        self.listener = socket.create_server(("127.0.0.1", 0), backlog=4096)
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self._serve, daemon=True).start()

    def _serve(self):
        while True:
            self.listener.accept()[0].close()


def overload(node, port):
    node.quctl("check", "add", "tcp", "first", f"127.0.0.1:{port}", "--interval", "1h")
    path, draft = node.dir / "cluster.yaml", node.dir / "draft.yaml"
    wait_for("it is in the document", lambda: "name: first" in path.read_text())
    many = [f"  - id: many-{i}\n    name: many-{i}\n    type: http\n    target: 'https://127.0.0.1:{port}/'\n"
            f"    interval: {INTERVAL}s\n" for i in range(CHECKS)]
    draft.write_text(path.read_text().replace("checks:\n", "checks:\n" + "".join(many)))
    node.quctl("config", "apply", draft, "--yes")


def main():
    with Cluster(3) as cluster:
        cluster.up()
        leader = cluster.nodes[0]
        term, master = leader.status()["term"], leader.status()["master"]
        overload(leader, Rude().port)
        end = time.monotonic() + WATCHED
        while time.monotonic() < end:
            for node in cluster.nodes:
                status = node.status()
                if (status["term"], status["master"]) != (term, master):
                    raise Failure(f"{node.name}: the master was lost: term {term} -> {status['term']}, {status['master']!r}")
        text = leader.quctl("status", "--check=quorum").stdout
        if "cannot keep up" not in text:
            raise Failure(f"status says nothing of it:\n{text[:1000]}")
        if not any("keep up" in line for line in leader.quctl("doctor", check=False).stdout.splitlines()):
            raise Failure("doctor says nothing of it")
    print("ok 1 overload\n1..1")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        print(f"not ok 1 overload: {failure}\n1..1")
        sys.exit(1)
