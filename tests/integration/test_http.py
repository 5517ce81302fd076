# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-http before a real daemon: its metrics are those of `quctl status`, also after the daemon was gone."""

import contextlib
import os
import socket
import subprocess
import urllib.error
import urllib.request

import harness
from harness import Cluster, wait_for

HTTP = harness.BUILD / "src" / "http" / "quptime-http"


@contextlib.contextmanager
def served(node):
    """Its address, on a socket that is handed over as systemd does it."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        fd = listener.fileno()
        process = subprocess.Popen(
            ["sh", "-c", f'exec 3<&{fd}; LISTEN_PID=$$ LISTEN_FDS=1 exec "$0"', str(HTTP)],
            env=node.env(), pass_fds=[fd], preexec_fn=harness.die_with_parent)
        try:
            yield f"http://127.0.0.1:{listener.getsockname()[1]}/metrics"
        finally:
            process.terminate()
            assert process.wait(20 * harness.PATIENCE) == 0


def get(address):
    """Status and body."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(address, timeout=20 * harness.PATIENCE) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()


def assert_metric(node, name, check, value):
    """For the tests of the kinds of checks. value: how the sample begins."""
    if os.path.exists(HTTP):
        with served(node) as address:
            lines = get(address)[1].splitlines()
        assert any(line.startswith(name) and f'name="{check}"' in line and f"}} {value}" in line for line in lines), lines


def test_metrics():
    if not os.path.exists(HTTP):
        return "quptime-http is not built: there is no libsoup"
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "tcp", "db", "127.0.0.1:9", "--interval", "1s", "--timeout", "1s")
        cluster.all_see("db", "down")
        with served(node) as address:
            status, text = get(address)
            assert status == 200, text
            check = node.check_state("db")
            assert f'quptime_check_up{{id="{check["id"]}",name="db",type="tcp"}} 0\n' in text, text
            assert "\nquptime_quorum 1\n" in text and 'quptime_checks{state="down"} 1\n' in text, text
            node.stop()
            status, text = get(address)
            assert status == 503 and "Cannot connect to the daemon" in text, (status, text)
            node.start()
            wait_for("the metrics are back", lambda: get(address)[0] == 200)
    return None


if __name__ == "__main__":
    harness.main(globals())
