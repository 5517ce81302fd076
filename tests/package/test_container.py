# SPDX-License-Identifier: LGPL-2.1-or-later
"""docs/containers.md with Podman. The base image is made here, so that no registry is needed."""

import ctypes
import functools
import json
import os
import re
import socket
import subprocess

from packages import MAIL, ROOT, WORK, WORLD, harness, output, run, wait_for
from page import Page
from test_http import get

NAMES = ("alpha", "bravo", "charlie")
COMPOSE = ("podman-compose", "-f", ROOT / "packaging/container/three-nodes.yaml")
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000


def isolate_podman():
    assert ctypes.CDLL(None).unshare(CLONE_NEWNS) == 0
    run("mount", "--make-rprivate", "/")
    for variable, text in {
            "CONTAINERS_STORAGE_CONF": f'[storage]\ndriver="overlay"\ngraphroot="{WORK}/images"\nrunroot="{WORK}/run"\n',
            "CONTAINERS_CONF": f'[containers]\ndefault_ulimits=["nofile=4096:4096","nproc=4096:4096"]\n'
                               f'log_driver="k8s-file"\n'
                               f'[engine]\ncgroup_manager="cgroupfs"\nevents_logger="none"\ntmp_dir="{WORK}/libpod"\n'
                               f'runtime="runc"\n'
                               f'[network]\nnetwork_backend="netavark"\nnetwork_config_dir="{WORK}/networks"\n'}.items():
        (WORK / variable).write_text(text)
        os.environ[variable] = str(WORK / variable)


def isolate_network():
    assert ctypes.CDLL(None).unshare(CLONE_NEWNET) == 0
    run("sh", "-ec", f"mount -t tmpfs tmpfs /run; ip link set lo up; ip addr add {WORLD} dev lo")


def build_image():
    if subprocess.run(["podman", "image", "exists", "localhost/debian"]).returncode != 0:
        run("bash", "-o", "pipefail", "-c", "mmdebstrap --variant=minbase --dpkgopt=force-unsafe-io trixie - "
            "$QUPTIME_MIRROR | podman import - localhost/debian")
    if subprocess.run(["podman", "image", "exists", "localhost/quptime"]).returncode != 0:
        run("podman", "build", "--network=host", "--build-arg=BASE=localhost/debian", "--build-arg=DEB_BUILD_OPTIONS",
            "-f", "packaging/container/Containerfile", "-t", "quptime", ".", cwd=ROOT)


def quctl(name, *arguments):
    return output("podman", "exec", name, "quctl", *arguments)


@functools.cache
def prepare():
    isolate_podman()
    build_image()
    isolate_network()


def follow(section):
    """Runs the commands of a section, and returns their output."""
    with Page("docs/containers.md", "package test") as page:
        sections = {name: page.take(name) for name in ("Run a node", "Try three nodes")}
    return "".join(output("sh", "-ec", block.text, cwd=ROOT, timeout=300 * harness.PATIENCE)
                   for block in sections[section])


def in_web(*command, user="9902"):
    return subprocess.run(["podman", "exec", "--user", user, "quptime-web", *command], capture_output=True, text=True)


def test_a_node_with_its_web_server():
    prepare()
    try:
        said = follow("Run a node")
        assert "systemctl" not in said, said
        beat = re.search(r"http://127.0.0.1:9902/beat/[\w/-]+", said)[0]
        wait_for("the page", lambda: "backup" in get(f"http://{WORLD}:9902/status/")[1], 60)
        assert (get(beat)[0], get(beat + "0")[0]) == (200, 404)
        lines = subprocess.check_output("podman exec quptime quctl check urls backup".split(), text=True)
        run("curl", "-fsS", "--noproxy", "*", "--insecure", "--pinnedpubkey", lines.split()[2],
            beat.replace("http:", "https:"))
        wait_for("the beat in the metrics", lambda: re.search(
            r'quptime_check_up{.*name="backup".*} 1', get("http://127.0.0.1:9900/metrics")[1]))
        assert get("http://localhost:9903/check/backup")[0] == 200
        for port in (9900, 9903):
            with socket.socket() as client:
                assert client.connect_ex((WORLD, port)) != 0, port

        process = in_web("cat", "/proc/1/status").stdout
        assert "Uid:\t9902\t" in process and "CapBnd:\t0000000000000000" in process, process
        for user in ("9902", "9901", "0"):
            done = in_web("quctl", "check", "add", "tcp", "db", "127.0.0.1:9", user=user)
            assert done.returncode != 0 and "This socket is unprivileged" in done.stderr, done
        assert in_web("find", "/data", "/run/quptime-web", "-mindepth", "1", user="9901").stdout == \
            "/run/quptime-web/socket\n"

        run("podman", "restart", "quptime")
        wait_for("a beat after the restart", lambda: get(beat)[0] == 200, 60)
        for verb in (["down"], ["up", "-d"]):
            run("podman-compose", "-f", ROOT / "packaging/container/compose.yaml", *verb)
        wait_for("a beat in new containers", lambda: get(beat)[0] == 200, 60)
    finally:
        subprocess.run("podman logs -n --tail=20 quptime quptime-web >&2", shell=True)
        run("sh", "-c", "podman rm --all --force; podman volume rm --all")


def test_three_containers_alert():
    prepare()
    smtp, web = harness.SmtpReceiver(WORLD, 25).start(), harness.HttpTarget(WORLD, 8080).start()
    try:
        follow("Try three nodes")
        for name in NAMES:
            process = output("podman", "exec", name, "cat", "/proc/1/status")
            assert "Uid:\t9901\t" in process and "CapBnd:\t0000000000000000" in process, process
        quctl("bravo", "alert", "add", "smtp", "ops", "--default", *MAIL)
        quctl("bravo", "check", "add", "http", "homepage", web.url, "--interval", "3s")
        quctl("bravo", "check", "add", "icmp", "ping", WORLD, "--interval", "3s")
        wait_for("three votes for both checks", lambda: [(check["state"], check["ok"]) for check in json.loads(
            quctl("charlie", "--json=short", "status"))["checks"]] == [("up", 3)] * 2, 60, every=1)
        web.status = 500
        wait_for("DOWN", lambda: smtp.subjects("DOWN homepage"), 60)

        run(*COMPOSE, "down")  # new containers on the same volumes
        run(*COMPOSE, "up", "-d")
        web.status = 200
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED homepage"), 120)
        print(f"# {smtp.subjects()}")
        assert len(smtp.subjects("DOWN")) == len(smtp.subjects("RECOVERED")) == 1
    finally:
        subprocess.run("podman logs -n --tail=20 alpha bravo charlie >&2", shell=True)
        run("sh", "-c", "podman rm --all --force; podman volume rm --all")


if __name__ == "__main__":
    harness.main(globals())
