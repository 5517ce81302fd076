# SPDX-License-Identifier: LGPL-2.1-or-later
"""docs/containers.md with Podman. The base image is made here, so that no registry is needed."""

import ctypes
import json
import os
import subprocess

from packages import MAIL, ROOT, WORK, WORLD, harness, output, run, wait_for
from page import Page

NAMES = ("alpha", "bravo", "charlie")
COMPOSE = ("podman-compose", "-f", ROOT / "packaging/container/compose.yaml")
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


def test_three_containers_alert():
    isolate_podman()
    build_image()
    isolate_network()
    smtp, web = harness.SmtpReceiver(WORLD, 25).start(), harness.HttpTarget(WORLD, 8080).start()
    try:
        with Page("docs/containers.md", "package test") as page:
            for block in page.take("Try three nodes"):
                run("sh", "-ec", block.text, cwd=ROOT, timeout=300 * harness.PATIENCE)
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
