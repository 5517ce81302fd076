# SPDX-License-Identifier: LGPL-2.1-or-later
"""Lists what a version offers to scripts and programs, one line for each name and its type.

Every release must be able to play the scenario, so it uses only what the oldest release has."""

import json
import re
import subprocess
import xml.etree.ElementTree as ElementTree

from harness import wait_for

MANAGER = "org.quptime1", "/org/quptime1", "org.quptime1.Manager"
KINDS = {dict: "object", list: "list", str: "string", bool: "boolean", int: "number", float: "number"}

# What to find in which files of the source tree.
NAMES = {
    "journal-field": ("src/**/base/names.h", r'#define JOURNAL_\w+ "(QUPTIME_\w+)"'),
    "message-id": ("src/**/loop/journal.c", r'"([0-9a-f]{32})"'),
    "environment": ("src/**/base/names.h", r'#define ENV_\w+ "(\w+[^_])"'),
    "dbus-error": ("src/**/base/names.h", r'#define BUS_ERROR_\w+ .*"([\w.]+)"'),
    "polkit-action": ("polkit/*.policy", r'<action id="(.*?)"'),
    "metric": ("src/**/http/*.c", r'"(quptime_\w+)"'),
    "route": ("src/**/http/*.c", r'"(/[a-z]+/?)"'),
    "template-name": ("src/**/template/*.c", r'"([A-Z][a-zA-Z]+)"'),
}


def busctl(node, *args, check=True):
    return subprocess.run(["busctl", f"--address=unix:path={node.socket}", "--json=short", *map(str, args)],
                          capture_output=True, text=True, check=check, timeout=60)


def from_source(source):
    for kind, (pattern, expression) in NAMES.items():
        for path in source.glob(pattern):
            yield from (f"{kind} {name}" for name in re.findall(expression, path.read_text()))
    for path in (source / "units").rglob("quptime*.*"):
        if path.suffix != ".catalog":
            yield f"unit {str(path.relative_to(source / 'units')).removesuffix('.in')}"


def options(text):
    return re.findall(r"^ +(?:(-\w), )?(--[\w-]+)", text, re.M)


def from_help(node, programs):
    texts = {"quptimed": subprocess.run([programs / "quptimed", "--help"], capture_output=True, text=True).stdout,
             "quctl": node.quctl("--help").stdout}
    for verb in re.findall(r"^  ([a-z][a-z-]*(?: [a-z][a-z-]*)*) ", texts["quctl"], re.M) + ["alert add discord"]:
        texts[f"quctl {verb}"] = node.quctl(*verb.split(), "--help").stdout
    for command, text in texts.items():
        yield f"command {command}"
        yield from (f"option {command} {name}" for names in options(text) for name in names if name)


def members(path, value):
    """Null is any type. An empty list has no members to show."""
    if value is None:
        yield path
        return
    yield path
    yield f"{path} {KINDS[type(value)]}"
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from members(f"{path}.{name}", inner)
    elif isinstance(value, list):
        for inner in value:
            yield from members(f"{path}[]", inner)


def keys(path, value):
    """Of a value as busctl prints it."""
    if isinstance(value, list):
        for inner in value:
            yield from keys(path, inner)
    elif isinstance(value, dict):
        for name, variant in value.items():
            yield f"{path}.{name}"
            yield f"{path}.{name} {variant['type']}"
            yield from keys(f"{path}.{name}", variant["data"])


def from_introspection(node):
    objects = json.loads(busctl(node, "call", *MANAGER[:2], "org.freedesktop.DBus.ObjectManager",
                                "GetManagedObjects").stdout)["data"][0]
    for path in {path.rsplit("/", 1)[0]: path for path in [MANAGER[1], *objects]}.values():
        xml = json.loads(busctl(node, "call", MANAGER[0], path, "org.freedesktop.DBus.Introspectable",
                                "Introspect").stdout)["data"][0]
        for interface in ElementTree.fromstring(xml).findall("interface"):
            for member in interface if interface.get("name").startswith("org.quptime") else ():
                name = f"dbus-{member.tag} {interface.get('name')}.{member.get('name')}"
                yield name
                if member.tag == "property":
                    yield f"{name} {member.get('type')}"
                for direction in {"method": ("in", "out"), "signal": (None,)}.get(member.tag, ()):
                    types = "".join(a.get("type") for a in member.findall("arg") if a.get("direction") == direction)
                    yield f"{name} {direction or 'with'} ({types})"


def from_calls(node, offered):
    pages = "uu" if "dbus-method org.quptime1.Manager.ListChecks in (uu)" in offered else "tt"
    changed = node.quctl("config", "show").stdout.replace("name: web", "name: site")
    for call in (("ListPeers",), ("ListChecks", pages, 0, 0), ("ListAlerts",), ("Diagnose",),
                 ("ExplainCheck", "s", "db"), ("CheckDocument", "sa{sv}", changed, 0)):
        yield from keys(f"dbus-key {call[0]}", json.loads(busctl(node, "call", *MANAGER, *call).stdout)["data"])


def from_commands(node):
    changed = node.dir / "changed.yaml"
    changed.write_text(node.quctl("config", "show").stdout.replace("name: web", "name: site"))
    for command in ("status", "node list", "check list", "alert list", "trust list", "why db", "fingerprint", "doctor",
                    "config show", "config diff FILE", "config check FILE", "alert render mail", "alert render chat",
                    "why nothing", "check remove nothing", "check add tcp db 127.0.0.1:1", "check add", "nothing"):
        done = node.quctl("--json=short", *command.replace("FILE", str(changed)).split(), check=False)
        if command != "doctor":  # which judges the host
            yield f"exit {command}: {done.returncode}"
        if done.stdout.startswith(("{", "[")):
            yield from members(f"json {command}: ", json.loads(done.stdout))
    changed.unlink()


def from_monitor(node, programs, cause):
    output = node.dir / "monitor.json"
    with output.open("w") as file:
        monitor = subprocess.Popen([programs / "quctl", "--json=short", "monitor"], env=node.env(), stdout=file)
    try:
        wait_for("the monitor's first line", output.read_text)
        cause()
        wait_for("a delivery", lambda: '"delivery"' in output.read_text() and output.read_text().endswith("\n"))
    finally:
        monitor.terminate()
        monitor.wait()
    for event in map(json.loads, output.read_text().splitlines()):
        yield from members(f"json monitor {event['event']}: ", event)
    output.unlink()


def offers(node, programs, source, mail_port):
    """The node is initialized and empty. A mail server accepts mail on the port."""
    def add_failing_check():
        node.quctl("check", "add", "tcp", "db", "127.0.0.1:1", "--interval", "1s", "--alerts", "mail,lost")

    mail = "--host", "127.0.0.1", "--starttls=false", "--from", "q@example.org", "--to", "ops@example.org"
    node.quctl("alert", "add", "smtp", "mail", *mail, "--port", mail_port, "--subject", "{{.Verb}}", "--body", "b")
    node.quctl("alert", "add", "smtp", "lost", *mail, "--port", 1, "--user", "u", "--password", "hunter2")
    node.quctl("alert", "add", "discord", "chat", "--webhook", "http://127.0.0.1:1/api/webhooks/1/token")
    node.quctl("check", "add", "http", "web", "http://127.0.0.1:1/", "--expect", "201", "--body-match", "ok")

    offered = {*from_source(source), *from_help(node, programs), *from_monitor(node, programs, add_failing_check)}
    wait_for("both checks", lambda: node.check_state("web")["state"] == "down")
    wait_for("both attempts", lambda: [bool(d["attempts"]) for d in json.loads(
        node.quctl("--json=short", "why", "db").stdout)["deliveries"]] == [True, True])
    offered.update(from_introspection(node))
    offered.update(from_calls(node, offered), from_commands(node))
    return {line.strip() for line in offered}
