# SPDX-License-Identifier: LGPL-2.1-or-later
"""Starts the containers by the commands of the manual. The current folder is packaging/container of a checkout."""

import contextlib
import functools
import json
import re
import subprocess
from collections.abc import Iterator

from engines import ENGINE, for_this_engine, remove_containers, succeeds, uplink
from packages import ROOT, harness, output, wait_for
from page import Page
from test_http import get

# The sections that have commands for Docker. A section with several blocks is listed once for each.
SECTIONS = {
    "containers": ("Run a node", "The login", "Change the password", "Give the node its address", "Use the shell",
                   "Close the private ports"),
    "container-reference": ("A folder in place of the volume", "Turn the login off",
                            "An address that is missing at boot", "Apply a mounted file", "Try three nodes"),
    "maintenance": ("In a script with Docker",),
    "migrating": ("Import from Uptime Kuma",),
    "operations": ("Back up with Docker", "Back up with Docker", "Rehearse a restore", "Upgrade with Docker"),
    "recovery": ("Recover from a lost majority", "Restore a backup", "Restore a backup", "Reset a damaged node"),
    "servers": ("Watch the disks and services of a server",),
    "status-page": ("Publish the page as static files",),
    "troubleshooting": ("Troubleshooting", "You cannot log in", "The service does not start"),
    "web": ("A proxy in a container", "A proxy in a container"),
}
SERVICES = ("quptime", "quptime-web", "quptime-cockpit")
LOGIN_URL = "http://localhost:9904"


def quctl(name: str, *arguments: str) -> str:
    return output(ENGINE, "exec", name, "quctl", *arguments)


def checks() -> set[str]:
    return {check["name"] for check in json.loads(quctl("quptime", "--json=short", "check", "list"))}


def shell(script: str, status: int = 0) -> str:
    done = subprocess.run(["sh", "-ec", for_this_engine(script)], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          text=True, timeout=1800 * harness.PATIENCE)
    assert done.returncode == status, done
    return done.stdout


def commands(section: str, number: int = 0) -> str:
    """The tests run in packaging/container, and their base image is in no registry."""
    name, = (name for name, sections in SECTIONS.items() if section in sections)
    blocks = [block for block in Page(f"docs/{name}.md", "package test").left if "docker" in block.text or
              name.startswith("container")]
    assert sorted(block.section for block in blocks) == sorted(SECTIONS[name]), f"no test runs a block of {name}.md"
    script = [block.text for block in blocks if block.section == section][number]
    return script.replace("cd packaging/container\n", "").replace(" --pull", "")


def example(section: str, page: str = "containers") -> str:
    """The file that a section of the page shows."""
    guide = (ROOT / f"docs/{page}.md").read_text()
    found = re.search(rf"# {section}\n.*?```(?:yaml|text)\n(.*?)```", guide, re.S)
    assert found, f'{page}.md shows no file in "{section}"'
    return found[1]


def clean_up() -> None:
    remove_containers()
    shell("rm -rf .env compose.override.yaml secrets")


@functools.cache
def build_image() -> None:
    with uplink():
        shell(commands("Run a node"))
    clean_up()


def upgrade() -> None:
    with uplink():
        shell(commands("Upgrade with Docker"))


def wait_for_quorum() -> None:
    wait_for("the node", lambda: succeeds("exec", "quptime", "quctl", "status", "--check=quorum"), 60, every=0.5)


def wait_for_login() -> None:
    wait_for("Cockpit", lambda: get(f"{LOGIN_URL}/ping")[0] == 200, 60)


def generated_password() -> str:
    wait_for_login()
    return shell(commands("The login")).strip()


@contextlib.contextmanager
def started(section: str) -> Iterator[None]:
    try:
        build_image()
        shell(commands(section).replace(" --build", ""))
        if section == "Run a node":
            wait_for_quorum()
        yield
    finally:
        clean_up()


def replace_containers(options: str = "") -> None:
    shell(f"docker compose {options} down; docker compose {options} up -d")


def running_containers() -> set[str]:
    return set(output(ENGINE, "ps", "--format", "{{.Names}}").split())


def connects(container: str, address: str, port: int) -> bool:
    script = f"import socket; socket.create_connection({(address, port)}, 3)"
    return succeeds("exec", container, "python3", "-c", script)
