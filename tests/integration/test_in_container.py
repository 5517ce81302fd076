# SPDX-License-Identifier: LGPL-2.1-or-later
"""A node as compose.yaml runs it, and that file. These cases need no container engine."""

import contextlib
import json
import os
import pathlib
import re
import signal
import socket
import subprocess
import time

import yaml

import harness
from harness import Cluster, Node, wait_for
from test_http import HTTP

FOLDER = pathlib.Path(__file__).resolve().parents[2] / "packaging/container"
DAEMONS_USER, OTHER_USER = 9901, 9902


class ContainedNode(Node):
    def env(self) -> dict[str, str]:
        return super().env() | {"QUPTIME_CONTAINER": "1"}


def test_no_command_gives_advice_for_a_host() -> None:
    with Cluster(0) as cluster:
        old, new = cluster.nodes = [ContainedNode(cluster.base, name) for name in ("old", "new")]
        results = [old.quctl("status", check=False),  # without a daemon
                   old.quctl("serve"),
                   subprocess.run([HTTP, "--help"], env=old.env(), capture_output=True, text=True, check=True)]
        for node in old, new:
            node.start().init()
        results += [old.quctl("check", "add", "beat", "job", "--every", "1h", "--new-token"),
                    old.quctl("page", "add", "status", "--checks", "job"),
                    old.quctl("why", "job", check=False),
                    old.quctl("backup", cluster.base / "backup"),
                    new.quctl("restore", "--yes", cluster.base / "backup")]
        for done in results:
            assert not re.search("systemctl|journalctl|package quptime-http", done.stdout + done.stderr), done

        findings = {row["name"]: row for row in json.loads(new.quctl("--json=short", "doctor", check=False).stdout)}
        assert findings["journal"]["verdict"] == "ok", findings
        assert findings["beats"]["remedy"] == "start the container quptime-web", findings


def test_a_daemon_ends_if_it_hangs_but_not_after_a_pause() -> None:
    """The engine no longer reads the log, so the loop hangs in its next write."""
    step = 0.5 * harness.PATIENCE
    with Cluster(0) as cluster:
        node, = cluster.nodes = [ContainedNode(cluster.base, "alpha", timing=f"hang-step={step * 1000:.0f}ms")]
        log, node.log = node.log, cluster.base / "pipe"
        os.mkfifo(node.log)
        pipe = os.open(node.log, os.O_RDWR | os.O_NONBLOCK)
        cluster.cleanup.callback(os.close, pipe)
        try:
            node.start()
        finally:
            node.log = log
            log.touch()
        node.init()
        findings = {row["name"]: row for row in json.loads(node.quctl("--json=short", "doctor", check=False).stdout)}
        assert findings["watchdog"]["detail"] == "the daemon ends if it hangs", findings["watchdog"]

        node.process.send_signal(signal.SIGSTOP)
        time.sleep(8 * step)
        node.process.send_signal(signal.SIGCONT)
        node.quctl("check", "add", "beat", "job", "--every", "1h")
        with contextlib.suppress(BlockingIOError):
            while True:
                os.write(pipe, b"\n")
        node.quctl("check", "remove", "job", check=False)
        assert node.process.wait(harness.HANG_SECONDS) == 1
        node.start()


def is_admitted(path: pathlib.Path, uid: int, login: str) -> bool:
    with socket.socket(socket.AF_UNIX) as client:
        client.settimeout(harness.HANG_SECONDS)
        os.seteuid(uid)
        try:
            client.connect(str(path))
        finally:
            os.seteuid(0)
        try:
            client.sendall(f"\0AUTH {login}\r\n".encode())
            return client.recv(64).startswith(b"OK")
        except (BrokenPipeError, ConnectionResetError):
            return False


def test_the_private_socket_checks_a_peer_without_a_pid() -> str | None:
    if os.geteuid() != 0:
        return "needs root"
    with Cluster(1) as cluster, open(harness.QUPTIMED, "rb") as program:  # its path may be closed to that user
        node = cluster.nodes[0]
        cluster.base.chmod(0o755)
        os.chown(node.dir, DAEMONS_USER, DAEMONS_USER)
        node.process = subprocess.Popen(
            ["unshare", "--pid", "--kill-child", "--mount-proc", "setpriv", f"--reuid={DAEMONS_USER}",
             f"--regid={DAEMONS_USER}", "--clear-groups", "--pdeathsig=KILL", f"/proc/self/fd/{program.fileno()}",
             "--private-only"], env=node.env(), pass_fds=[program.fileno()], preexec_fn=harness.die_with_parent)
        wait_for("the daemon", lambda: node.quctl("status", check=False).returncode != 3)
        node.init()

        node.dir.chmod(0o755)  # the modes alone would keep the other user out
        node.socket.chmod(0o666)
        logins = {uid: f"EXTERNAL {str(uid).encode().hex()}" for uid in (0, DAEMONS_USER, OTHER_USER)}
        for uid in 0, DAEMONS_USER:
            assert is_admitted(node.socket, uid, logins[uid]), uid
        for login in *logins.values(), "ANONYMOUS 00":
            assert not is_admitted(node.socket, OTHER_USER, login), login
    return None


def test_the_compose_files_leave_an_installation_as_it_is() -> None:
    real, trial = (yaml.safe_load((FOLDER / name).read_text()) for name in ("compose.yaml", "three-nodes.yaml"))
    assert "name" not in real and trial["name"] != FOLDER.name
    assert real["volumes"]["data"] is None and not any(real["networks"].values())
    cockpit = real["services"].pop("cockpit")
    assert cockpit["deploy"]["replicas"].endswith(":-0}") and cockpit["ports"] == ["127.0.0.1:9904:9904"]
    for other in real["services"].values():
        assert not set(other.get("networks", ["default"])) & set(cockpit["networks"])


def test_the_api_is_off_and_apart_from_the_public_server() -> None:
    services = yaml.safe_load((FOLDER / "compose.yaml").read_text())["services"]
    api = services["http-api"]
    assert api["deploy"]["replicas"] == "${QUPTIME_API:-0}" and api["volumes"] == ["socket:/run/quptime-web:ro"]
    assert "--api" in api["command"] and "--api" not in services["web"]["command"]


def test_the_server_knows_where_its_private_ports_are_published() -> None:
    web = yaml.safe_load((FOLDER / "compose.yaml").read_text())["services"]["web"]
    for variable, port in ("QUPTIME_PRIVATE_PUBLISHED_ON", 9903), ("QUPTIME_METRICS_PUBLISHED_ON", 9900):
        address = web["environment"][variable]
        assert address in ("127.0.0.1", "${QUPTIME_METRICS_ADDRESS:-127.0.0.1}")
        assert f"{address}:{port}:{port}" in web["ports"]


def test_an_override_needs_only_a_port_to_open_the_login() -> None:
    """With a sysctl that limits the TTL, the login would not answer a phone."""
    for name in "compose.yaml", "podman-compose.yaml":
        assert "sysctls" not in yaml.safe_load((FOLDER / name).read_text())["services"].get("cockpit", {}), name
    guide = (FOLDER.parents[1] / "docs/containers.md").read_text()
    assert "```yaml\nservices:\n  cockpit:\n    ports: ['10.98.0.1:9904:9904']\n```" in guide


def test_an_override_can_bring_any_health_check() -> None:
    """podman-compose merges no list with a string, and joins two lists into one command."""
    for name in "compose.yaml", "podman-compose.yaml":
        services = yaml.safe_load((FOLDER / name).read_text())["services"]
        assert not any("healthcheck" in service for service in services.values()), name


if __name__ == "__main__":
    harness.main(globals())
