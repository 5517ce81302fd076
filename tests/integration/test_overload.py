# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nodes with more checks than they can probe keep their master, answer their users, and say what they leave out."""

import socket
import threading
import time

import harness
from harness import Cluster, wait_for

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


def test_overloaded_nodes_keep_their_master():
    def keeps_the_master():
        for node in cluster.nodes:
            status = node.status()
            assert (status["term"], status["master"]) == (term, master), f"{node.name} has lost the master"
        return True

    def says_so(*command):
        return keeps_the_master() and "cannot keep up" in leader.quctl(*command, check=False).stdout

    with Cluster(3) as cluster:
        harness.measure_undisturbed(cluster.nodes)  # the checks must be the only load
        cluster.up()
        leader = cluster.nodes[0]
        term, master = leader.status()["term"], leader.status()["master"]
        overload(leader, Rude().port)
        wait_for("status names the overload", lambda: says_so("status"))
        end = time.monotonic() + WATCHED
        while time.monotonic() < end:
            keeps_the_master()
        assert "cannot keep up" in leader.quctl("status", "--check=quorum").stdout
        assert says_so("doctor")


if __name__ == "__main__":
    harness.main(globals())
