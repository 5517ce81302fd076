# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the tests of a single host and of its backups share."""
import json
import re
import subprocess
from typing import Any

import harness
from harness import wait_until

TIMING = "confirm-delay=100ms"


def rows(node: Any, *command: str) -> Any:
    return json.loads(node.quctl("--json=short", *command).stdout)


def outages(node: Any) -> list[tuple[str, str, int]]:
    return sorted((row["check"], row["start"], row["down"]) for row in rows(node, "history")
                  if row["kind"] == "outage")


def figures(node: Any, check: str, until: str) -> list[int]:
    row = rows(node, "report", check, "--since=-1h", "--until", until)[0]
    return [row[key] for key in ("up", "down", "blind", "withdrawn", "incidents")]


def becomes(node: Any, check: str, state: str) -> None:
    wait_until(f"{check} is {state}", lambda: node.check_state(check)["state"] == state, every=0.3)


def watch(node: Any, target: harness.HttpTarget, name: str = "web") -> None:
    node.quctl("check", "add", "http", name, target.url, "--interval", "1s")
    becomes(node, name, "up")


def outage(node: Any, target: harness.HttpTarget, name: str = "web") -> None:
    target.status = 500
    becomes(node, name, "down")
    target.status = 200
    becomes(node, name, "up")


def commands(text: str) -> list[str]:
    return re.findall(r'"((?:quptimed|quctl|systemctl|chown) [^"]*)"', text)


def shell(node: harness.Node, command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["/bin/sh", "-c", command], env={**node.env(), "PATH": str(harness.QUCTL.parent)}, input="",
                          capture_output=True, text=True, timeout=harness.HANG_SECONDS)


def findings(node: Any, name: str) -> list[dict[str, str]]:
    found = json.loads(node.quctl("--json=short", "doctor", check=False).stdout)
    return [row for row in found if row["name"] == name and row["verdict"] != "ok"]
