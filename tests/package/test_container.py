# SPDX-License-Identifier: LGPL-2.1-or-later
"""docs/containers.md and tools/package --container, with the engine of engines.py."""

import contextlib
import functools
import json
import os
import pathlib
import re
import socket
import sqlite3
import subprocess

from engines import ENGINE, for_this_engine, remove_containers, running, uplink
from packages import MAIL, ROOT, WORK, WORLD, apt, booted, checkout, harness, output, run, wait_for
from page import Page
from test_http import get

NAMES = ("alpha", "bravo", "charlie")
SECTIONS = ("Run a node", "Add a check, an alert and a page", "Watch a job", "Import from Uptime Kuma",
            "Apply a mounted file", "Back up", "Upgrade", "Try three nodes")
HAS_CHANGES = 5


def quctl(name, *arguments):
    return output(ENGINE, "exec", name, "quctl", *arguments)


def checks():
    return {check["name"] for check in json.loads(quctl("quptime", "--json=short", "check", "list"))}


def shell(script, status=0):
    done = subprocess.run(["sh", "-ec", for_this_engine(script)], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          text=True, timeout=1800 * harness.PATIENCE)
    assert done.returncode == status, done
    return done.stdout


def commands(section):
    with Page("docs/containers.md", "package test") as page:
        return {name: page.take(name, 1)[0].text for name in SECTIONS}[section]


@functools.cache
def build_image():
    with uplink():
        shell(commands("Run a node"))
    remove_containers()


@contextlib.contextmanager
def started(section):
    try:
        build_image()
        shell(commands(section).replace(" --build", ""))
        yield
    finally:
        remove_containers()


def replace_containers(file):
    shell(f"cd packaging/container; docker compose -f {file} down; docker compose -f {file} up -d")


def in_web(*command, user="9902"):
    return subprocess.run([ENGINE, "exec", "--user", user, "quptime-web", *command], capture_output=True, text=True)


def test_a_node_with_its_web_server():
    with started("Run a node"):
        said = shell(commands("Watch a job")) + quctl("quptime", "page", "add", "status", "--checks", "backup")
        assert "systemctl" not in said, said
        beat = re.search(r"http://127.0.0.1:9902/beat/[\w/-]+", said)[0]
        wait_for("the page", lambda: "backup" in get(f"http://{WORLD}:9902/status/")[1], 60)
        assert (get(beat)[0], get(beat + "0")[0]) == (200, 404)
        lines = quctl("quptime", "check", "urls", "backup")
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

        run(ENGINE, "restart", "quptime")
        wait_for("a beat after the restart", lambda: get(beat)[0] == 200, 60)
        with uplink():
            shell(commands("Upgrade"))
        wait_for("a beat in new containers", lambda: get(beat)[0] == 200, 60)
        shell(commands("Back up").replace("~", str(WORK)))

    with started("Run a node"):
        shell(f"docker exec -i quptime quctl restore --yes - <{WORK}/quptime.backup")
        wait_for("a beat after the restore", lambda: get(beat)[0] == 200, 60)


def test_an_outage_outlasts_the_containers():
    smtp, web = harness.SmtpReceiver(WORLD, 587).start(), harness.HttpTarget(WORLD, 8081).start()
    script = commands("Add a check, an alert and a page")
    for example, ours in (("https://example.com", f"{web.url} --interval 3s"), ("smtp.example.com", WORLD),
                          ("--smtp-user monitor --smtp-password-file -", "--starttls=false"), (" -it", "")):
        script = script.replace(example, ours)
    with started("Run a node"):
        shell(script)
        assert len(smtp.subjects("TEST")) == 1, smtp.subjects()
        wait_for("the page", lambda: "is operational" in get(f"http://{WORLD}:9902/status/")[1], 90)
        web.status = 500
        wait_for("DOWN", lambda: smtp.subjects("DOWN website"), 60)
        before = quctl("quptime", "fingerprint"), quctl("quptime", "config", "show")

        replace_containers("compose.yaml")
        web.status = 200
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED website"), 120)
        assert len(smtp.subjects("DOWN")) == len(smtp.subjects("RECOVERED")) == 1, smtp.subjects()
        assert (quctl("quptime", "fingerprint"), quctl("quptime", "config", "show")) == before
        assert "status 500" in quctl("quptime", "history", "website")


def test_an_import_and_a_mounted_file():
    for folder in "app/data", "monitoring":
        os.makedirs(folder)
    with started("Run a node"), contextlib.closing(sqlite3.connect("app/data/kuma.db")) as database:
        os.chmod("app/data/kuma.db", 0o600)
        database.executescript("PRAGMA journal_mode=WAL;" + (ROOT / "tests/data/import/kuma.sql").read_text())
        shell("docker create --name uptime-kuma localhost/quptime; docker cp app uptime-kuma:/")
        script = commands("Import from Uptime Kuma")
        shell(script, HAS_CHANGES)
        shell(script.splitlines()[-1].replace("--dry-run", "--yes"), HAS_CHANGES)
        assert checks() >= {"web", "api", "db", "backup"}

        pathlib.Path("monitoring/main.yaml").write_text(
            "checks: [{name: ssh, type: tcp, target: '127.0.0.1:22'}]\n"
            "alerts: [{name: ops, type: smtp, smtp_host: 127.0.0.1, smtp_from: a@example.org, smtp_to: [b@example.org]}]\n")
        shell(commands("Apply a mounted file").replace("--dry-run", "--yes"), HAS_CHANGES)
        assert checks() == {"ssh"}
        outside = commands("Apply a mounted file").replace("--pid container:quptime", "")
        assert "run quctl in that container" in shell("exec 2>&1\n" + outside, 1)


def test_a_released_image_is_never_replaced_by_a_build():
    build_image()
    image = "localhost/released:1.2.3"
    shell(f"""mkdir released; packaging/container/released-compose {image} >released/compose.yaml
        printf 'FROM localhost/quptime\\nENV ORIGIN=release\\n' >released/Dockerfile; docker build -t {image} released""")
    for script in ("cd released; docker compose -f compose.yaml up -d",
                   f"export QUPTIME_IMAGE={image}\n" + commands("Run a node")):
        try:
            shell(script)
            for name in "quptime", "quptime-web":
                assert output(ENGINE, "exec", name, "printenv", "ORIGIN") == "release"
        finally:
            remove_containers()


def test_the_archive_from_a_container_runs_on_a_host():
    folder = WORK / f"from-{ENGINE}"
    with contextlib.ExitStack() as stack:
        with uplink():
            if not (folder / "install").exists():
                shell("git archive --prefix='build-download/a copy/' HEAD | tar -x")  # as downloaded, without .git
                run("build-download/a copy/tools/package", "--container", "--no-applet", "--output", folder)
            node = stack.enter_context(booted("trixie", 1, folder)).nodes[0]
        assert not output(ENGINE, "ps", "--all", "--quiet")
        apt(node, "install ca-certificates tzdata")
        node.sh(f"/srv/{folder.name}/install /srv/{folder.name} --archive --unsigned", timeout=600)
        node.init()
        node.quctl("check", "add", "icmp", "itself", node.address, "--interval", "1s")
        wait_for("a probe", lambda: node.check_state("itself")["state"] == "up", 60)


def test_three_containers_alert():
    smtp, web = harness.SmtpReceiver(WORLD, 25).start(), harness.HttpTarget(WORLD, 8080).start()
    with started("Try three nodes"):
        for name in NAMES:
            process = output(ENGINE, "exec", name, "cat", "/proc/1/status")
            assert "Uid:\t9901\t" in process and "CapBnd:\t0000000000000000" in process, process
        quctl("bravo", "alert", "add", "smtp", "ops", "--default", *MAIL)
        quctl("bravo", "check", "add", "http", "homepage", web.url, "--interval", "3s")
        quctl("bravo", "check", "add", "icmp", "ping", WORLD, "--interval", "3s")
        wait_for("three votes for both checks", lambda: [(check["state"], check["ok"]) for check in json.loads(
            quctl("charlie", "--json=short", "status"))["checks"]] == [("up", 3)] * 2, 60, every=1)
        web.status = 500
        wait_for("DOWN", lambda: smtp.subjects("DOWN homepage"), 60)

        replace_containers("three-nodes.yaml")
        web.status = 200
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED homepage"), 120)
        print(f"# {smtp.subjects()}")
        assert len(smtp.subjects("DOWN")) == len(smtp.subjects("RECOVERED")) == 1


if __name__ == "__main__":
    with running(), checkout() as source:
        os.chdir(source)
        harness.main(globals())
