# SPDX-License-Identifier: LGPL-2.1-or-later
"""A pipeline that adds and removes checks over the HTTP API, and tries the nodes in turn as the manual advises."""

import concurrent.futures
import contextlib
import http.client
import json
import ssl
import threading

from packages import harness, wait_for

TAG = "preview"
PAUSE_SECONDS = 3  # within a token's rate, and for ten minutes within its owner's quota


class Pipeline:
    def __init__(self, nodes):
        self.nodes = nodes
        self.kept = set()  # the checks that the confirmed calls leave
        self.n_calls = self.n_requests = 0
        for node in nodes:
            node.systemctl("enable", "--now", "quptime-http-api.socket")
        added = nodes[0].quctl("token", "add", "ci", "--allow", "configure", "--tags", TAG, "--targets", "any",
                               "--default-alerts", "off")
        self.token = added.stdout.strip()
        self.tls = ssl.create_default_context(cadata=nodes[0].quctl("token", "certificates").stdout)

    def request(self, node, method, path, body):
        """Returns the status, or None if the node has not answered."""
        self.n_requests += 1
        connection = http.client.HTTPSConnection(node.address, 9905, timeout=30, context=self.tls)
        with harness.in_namespace(node.bed.world), contextlib.closing(connection):
            try:
                connection.request(method, f"/api/v1/{path}", body and json.dumps(body),
                                   {"Authorization": f"Bearer {self.token}"})
                reply = connection.getresponse()
            except OSError:
                return None
            assert reply.status in (200, 201, 204, 503), (node.name, method, path, reply.status, reply.read())
            return reply.status

    def call(self, method, path, body=None):
        """Each call begins at another node, so old and new nodes take calls for an old and a new master."""
        self.n_calls += 1
        first = self.n_calls % len(self.nodes)
        nodes = self.nodes[first:] + self.nodes[:first]
        wait_for(f"{method} {path}", lambda: any(self.request(node, method, path, body) not in (None, 503)
                                                 for node in nodes), 60, every=1)

    def step(self, number):
        """Every other check is removed again, so a change that is repeated late would bring it back."""
        name = f"{TAG}-{number}"
        self.call("PUT", f"checks/{name}", {"type": "tcp", "target": "192.0.2.99:1", "tags": [TAG], "disabled": True})
        if number % 2:
            self.call("DELETE", f"checks/{name}")
        else:
            self.kept.add(name)

    @contextlib.contextmanager
    def running(self):
        stop = threading.Event()

        def work():
            number = 0
            while not stop.wait(PAUSE_SECONDS):
                self.step(number)
                number += 1

        with concurrent.futures.ThreadPoolExecutor() as pool:
            done = pool.submit(work)
            try:
                yield
            finally:
                stop.set()
                done.result()

    def assert_that_all_nodes_have_its_checks(self):
        def names(node):
            listed = node.quctl("--json=short", "check", "list", "--tags", TAG)
            return {row["name"] for row in json.loads(listed.stdout)}

        print(f"# {self.n_calls} calls of the API needed {self.n_requests} requests, and left {len(self.kept)} checks")
        assert self.kept
        for node in self.nodes:
            wait_for(f"the pipeline's checks on {node.name}", lambda: names(node) == self.kept, 30)
