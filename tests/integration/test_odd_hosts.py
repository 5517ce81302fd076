# SPDX-License-Identifier: LGPL-2.1-or-later
"""Hosts that differ from ours, in their kernel, their file system or their clock."""

import ctypes
import errno
import os
import re
import shlex
import ssl
import struct
import subprocess
import time

import harness
from harness import Cluster, Node, wait_for
from sql_mocks import MySqlMock, PostgresMock, make_certificate
from test_login import Prober
from tls_servers import Certificate

# ---- random bytes ----

SCMP_ACT_ALLOW, SCMP_ACT_ERRNO = 0x7fff0000, 0x50000


def hide_getrandom() -> None:
    """As Linux before 3.17 does. Runs in the child, before exec."""
    library = ctypes.CDLL("libseccomp.so.2")
    library.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(library.seccomp_init(SCMP_ACT_ALLOW))
    call = library.seccomp_syscall_resolve_name(b"getrandom")
    assert library.seccomp_rule_add_array(rules, SCMP_ACT_ERRNO | errno.ENOSYS, call, 0, None) == 0
    assert library.seccomp_load(rules) == 0


class NodeWithoutGetrandom(Node):
    def _before_exec(self) -> None:
        harness.die_with_parent()
        hide_getrandom()


def test_a_kernel_without_getrandom() -> None:
    with Cluster(0) as cluster:
        node = NodeWithoutGetrandom(cluster.base, "alpha")
        cluster.nodes = [node]
        cluster.up()
        tokens = set()
        for name in "first", "second":
            said = subprocess.check_output(
                [harness.QUCTL, "check", "add", "beat", name, "--every", "1h", "--new-token"], env=node.env(),
                text=True, stderr=subprocess.STDOUT, preexec_fn=node._before_exec)
            tokens |= set(re.findall(r"\b[0-9a-f]{32,}\b", said))
        assert len(tokens) == 2, tokens
        node.stop()


def test_a_login_without_getrandom() -> None:
    """Whether OpenSSL accepts /dev/urandom depends on the kernel's version. The server is never to blame."""
    with Prober() as cluster:
        cluster.node.stop()
        cluster.node = NodeWithoutGetrandom(cluster.base, cluster.node.name, port=cluster.node.port)
        cluster.nodes = [cluster.node.start()]
        context, ca = make_certificate(cluster.base, "localhost")
        for kind, mock_class in ("postgres", PostgresMock), ("mysql", MySqlMock):
            with mock_class(mock_class.collect_password, context) as mock:
                vote = cluster.vote(kind, mock, "--ca", ca)
            assert vote["result"] != "failed", vote


# ---- owners and modes ----

IMAGE_USER, OTHER_USER = 9901, 54321


def refusal(node: Node, user: int, option: str = "--private-only", /, **more_env: str) -> str:
    with open(harness.QUPTIMED, "rb") as program:  # its path may be closed to that user
        done = subprocess.run([f"/proc/self/fd/{program.fileno()}", option], env=node.env() | more_env,
                              pass_fds=[program.fileno()], user=user, group=user, extra_groups=[],
                              capture_output=True, text=True, timeout=harness.HANG_SECONDS)
    assert done.returncode == 78, done
    return done.stderr


def test_a_wrong_owner() -> str | None:
    if os.geteuid() != 0:
        return "needs root"
    with Cluster(1) as cluster:
        node, shared = cluster.nodes[0], str(cluster.base / "socket")
        cluster.base.chmod(0o755)
        for mode in 0o700, 0o755:  # the first fails at the lock, the second at the socket
            node.dir.chmod(mode)
            said = refusal(node, OTHER_USER)
            assert f"{node.dir} belongs to root, but the daemon runs as user {OTHER_USER}" in said, said
            assert f"Run \"chown -R {OTHER_USER}:{OTHER_USER} '{node.dir}'\"" in said, said
            for option in "--private-only", "--reset":
                said = refusal(node, IMAGE_USER, option, QUPTIME_CONTAINER="1")
                assert "--volumes-from quptime " in said and f" chown -R 9901:9901 '{node.dir}'" in said, said

        os.chown(node.dir, IMAGE_USER, IMAGE_USER)
        said = refusal(node, OTHER_USER, QUPTIME_CONTAINER="1")
        assert 'Remove "user:"' in said and "chown" not in said, said
        assert "Start the daemon as the owner" in refusal(node, OTHER_USER)

        os.chown(node.dir, OTHER_USER, OTHER_USER)
        assert 'Remove "user:"' in refusal(node, OTHER_USER, QUPTIME_UNPRIVILEGED_SOCKET=shared)
        said = refusal(node, OTHER_USER, QUPTIME_SOCKET=shared)
        assert "Set QUPTIME_SOCKET" in said and "chown" not in said, said
    return None


def set_fixed_mode(node: Node, mode: str) -> None:
    control = node.dir.with_name("disk")
    control.write_text(f"mode {mode}")
    node.more_env = {"LD_PRELOAD": str(harness.BUILD / "tests/integration/libdisk-shim.so"),
                     "DISK_SHIM_CONTROL": str(control), "DISK_SHIM_BELOW": str(node.dir)}


def test_a_file_system_that_ignores_chmod() -> None:
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        cause = f"The file system of {node.dir} ignores chmod. Move"
        set_fixed_mode(node, "777")
        node.start()
        before = set(node.dir.rglob("*"))
        done = node.quctl("init", "--advertise", node.advertise, check=False)
        assert done.returncode != 0 and cause in done.stderr, done
        assert set(node.dir.rglob("*")) == before

        set_fixed_mode(node, "700")  # as the advice says
        node.init()
        node.stop()
        node.start()
        cluster.settled()

        set_fixed_mode(node, "777")  # a running node still saves
        node.quctl("node", "rotate-key")
        node.stop()
        assert node.start(wait=False).process.wait(harness.HANG_SECONDS) == 78
        assert f"The file system of {node.dir}/keys ignores chmod" in node.text()


# ---- the clock ----

YEAR = 365 * 86400


def set_clock(node: Node, offset: float) -> None:
    page = node.dir.with_name("clock")
    page.touch()
    with page.open("r+b") as file:  # never truncated, because a running daemon maps it
        file.write(struct.pack("=q", int(offset * 1e9)).ljust(4096, b"\0"))
    node.more_env = {"LD_PRELOAD": str(harness.BUILD / "tests/chaos/chaos-shim.so"), "CHAOS_SHIM": str(page),
                     "CHAOS_DISK": str(node.dir)}


def serve(cluster: Cluster, certificate: Certificate) -> tuple[str, list[str]]:
    """Returns the address, and the options that trust the certificate."""
    ca, both = cluster.base / "ca.pem", cluster.base / "server.pem"
    ca.write_text(certificate.pem)
    both.write_text(certificate.pem + certificate.key)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(both)
    target = harness.HttpTarget(context=context).start()
    cluster.cleanup.callback(target.stop)
    return f"localhost:{target.port}", ["--ca", str(ca), "--ip", "4"]


def abstention(node: Node, check: str) -> str:
    def look() -> str | None:
        said = " ".join(node.quctl("why", check, check=False).stdout.split())
        return said if re.search("abstained.*this node's clock", said) else None
    return str(wait_for(f"the abstention from {check}", look))


def test_a_boot_in_1970() -> None:
    with Prober() as cluster:
        node = cluster.node
        address, options = serve(cluster, Certificate("localhost"))
        node.stop()
        set_clock(node, 1000 - time.time())
        node.start()
        cluster.settled()
        checks = {"http": ["http", f"https://{address}/"], "tls": ["tls", address], "redis": ["redis", address],
                  "each": ["tls", address, "--all-addresses"]}
        for name, (kind, *more) in checks.items():
            node.quctl("check", "add", kind, name, *more, *options)
        node.quctl("check", "add", "tls", "impostor", address, "--server-name", "bank.test", *options)
        for name in checks:
            said = abstention(node, name)
            assert re.search(r"clock shows 1970-01-01T00:\S+ but its own certificate begins at 2\d{3}-", said), said
            assert node.check_state(name)["state"] != "down"
        cluster.all_see("impostor", "down")  # no clock explains that

        context, ca = make_certificate(cluster.base, "localhost")
        for kind, mock in ("postgres", PostgresMock), ("mysql", MySqlMock):
            cluster.expect("abstained: this node's clock shows 1970", kind, mock(mock.collect_password, context),
                           "--ca", ca)


def test_a_clock_that_is_set_needs_no_whole_interval() -> None:
    with Prober() as cluster:
        node = cluster.node
        address, options = serve(cluster, Certificate("localhost"))
        node.stop()
        set_clock(node, 1000 - time.time())
        node.start()
        cluster.settled()
        checks = {"one": [], "each": ["--all-addresses"]}
        for name, more in checks.items():
            node.quctl("check", "add", "tls", name, address, "--interval", "1d", *more, *options)
            abstention(node, name)
        set_clock(node, 0)
        for name in checks:
            cluster.all_see(name, "up", 90)


def test_a_certificate_that_was_made_under_a_wrong_clock() -> None:
    with Cluster(1, timing="confirm-delay=100ms") as cluster:
        node = cluster.nodes[0]
        set_clock(node, YEAR)
        cluster.up()
        node.stop()
        set_clock(node, 0)
        node.start()
        cluster.settled()
        address, options = serve(cluster, Certificate("localhost", begin=1))
        node.quctl("check", "add", "tls", "early", address, "--interval", "2s", *options)
        way_out, = set(re.findall(r'if the clock is right, run "quctl ([^"]+)"', abstention(node, "early")))
        node.quctl(*shlex.split(way_out))
        cluster.all_see("early", "down")
        assert "not valid yet" in node.check_state("early")["detail"]


if __name__ == "__main__":
    harness.main(globals())
