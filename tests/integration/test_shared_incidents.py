#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The checks of one fault share an incident of an on-call service. tests/unit/alerts/test-shared.c has the cases
that wait. With QUPTIME_LONG, three nodes also play a fault of 74 checks with the default times."""

import abc
import contextlib
import json
import os
import re
import shlex
import ssl
import subprocess
import time
from dataclasses import dataclass
from typing import Any

import harness
from harness import REAL_DELAYS, Cluster, HttpTarget, Node, Webhook, main, wait_for
from tls_servers import Certificate

TIMING = "confirm-delay=200ms,gather=1s,calm=6s,grace=0"


@dataclass
class Incident:
    """As its first trigger has described it."""

    at: float
    key: str
    title: str
    text: str
    body: dict[str, Any]
    is_open: bool = True

    def names(self, check: str, only_in_title: bool = False) -> bool:
        return bool(re.search(rf"\b{check}\b", self.title if only_in_title else f"{self.title} {self.text}"))


class Service(abc.ABC):
    """An imitated on-call service. It ignores a trigger for an incident that is open."""

    type: str

    def __init__(self, cluster: Cluster) -> None:
        self.hook = Webhook().start()
        cluster.cleanup.callback(self.hook.stop)

    @abc.abstractmethod
    def triggered(self, at: float, body: dict[str, Any]) -> Incident | None:
        """The incident that the request would open."""

    @abc.abstractmethod
    def resolved(self, path: str, body: dict[str, Any]) -> str | None:
        """The key that the request resolves."""

    def add_to(self, node: Node, name: str, *options: str) -> None:
        node.quctl("alert", "add", self.type, name, "--default", "--key", "k" * 32, "--server", self.hook.url,
                   *options)

    def incidents(self) -> list[Incident]:
        found: list[Incident] = []
        for at, path, body, _ in list(self.hook.requests):
            by_key = {incident.key: incident for incident in found if incident.is_open}
            new, resolved = self.triggered(at, body), self.resolved(path, body)
            if resolved in by_key:
                by_key[resolved].is_open = False
            elif new and new.key not in by_key:
                found.append(new)
        return found

    def open(self) -> list[Incident]:
        return [incident for incident in self.incidents() if incident.is_open]

    def names_all(self, checks: list[str]) -> bool:
        incidents = self.open()
        return all(any(incident.names(check) for incident in incidents) for check in checks)


class Opsgenie(Service):
    type = "opsgenie"

    def triggered(self, at: float, body: dict[str, Any]) -> Incident | None:
        return Incident(at, body["alias"], body["message"], body["description"], body) if "alias" in body else None

    def resolved(self, path: str, body: dict[str, Any]) -> str | None:
        closed = re.search(r"/alerts/([^/]+)/close", path)
        return closed[1] if closed else None


class PagerDuty(Service):
    type = "pagerduty"

    def triggered(self, at: float, body: dict[str, Any]) -> Incident | None:
        if body["event_action"] != "trigger":
            return None
        payload = body["payload"]
        return Incident(at, body["dedup_key"], payload["summary"], payload["custom_details"]["text"], body)

    def resolved(self, path: str, body: dict[str, Any]) -> str | None:
        return body["dedup_key"] if body["event_action"] == "resolve" else None


def states(node: Node) -> dict[str, str]:
    checks = json.loads(node.quctl("--json=short", "check", "list").stdout)
    return {check["name"]: check["state"] for check in checks}


def add_sites(cluster: Cluster, n: int, more: str) -> dict[str, HttpTarget]:
    sites = {f"site{i:02}": HttpTarget().start() for i in range(n)}
    for site in sites.values():
        cluster.cleanup.callback(site.stop)
    lines = [f"  - {{name: {name}, type: http, target: '{site.url}', tags: [web, prod], {more}}}\n"
             for name, site in sites.items()]
    cluster.nodes[0].quctl("config", "apply", "--add", "--yes", "-", input="checks:\n" + "".join(lines))
    wait_for("all checks are up", lambda: set(states(cluster.nodes[0]).values()) == {"up"}, 60, every=0.5)
    return sites


def answer(sites: dict[str, HttpTarget], status: int) -> None:
    for site in sites.values():
        site.status = status


def test_a_fault_and_a_check_that_stays_down() -> None:
    with Cluster(1, timing=TIMING) as cluster:
        node, pager, separate, hook = cluster.up().nodes[0], Opsgenie(cluster), Opsgenie(cluster), Webhook().start()
        cluster.cleanup.callback(hook.stop)
        pager.add_to(node, "pager")
        separate.add_to(node, "teams", "--separate")
        node.quctl("alert", "add", "webhook", "hook", "--default", "--url", hook.url)
        sites = add_sites(cluster, 30, "interval: 1s")

        answer(sites, 503)
        wait_for("each check is named", lambda: pager.names_all(list(sites)) and len(separate.open()) == len(sites))
        assert len(pager.incidents()) <= 5, pager.incidents()
        shared = max(pager.open(), key=lambda incident: len(incident.text))
        members = [name for name in sites if shared.names(name)]
        assert f"these {len(members)} checks: status 503" in shared.text, shared
        assert (shared.body["tags"], shared.body["details"]) == (["web", "prod"], {"all_tags": "web,prod"}), shared
        last = members[-1]
        line = f"pager has it in the incident {shared.key}, with {len(members) - 1} more checks"
        assert line in node.quctl("why", last, check=False).stdout

        answer({name: site for name, site in sites.items() if name != last}, 200)
        wait_for("its own incident", lambda: [one.names(last, only_in_title=True) for one in pager.open()] == [True])
        assert not any(f"RECOVERED {last}" in body.get("note", "") for _, _, body, _ in pager.hook.requests)
        answer(sites, 200)
        wait_for("all incidents are closed", lambda: not pager.open() and not separate.open())
        downs = {body["incident"]: body["check"] for _, _, body, _ in hook.requests if body["event"] == "down"}
        assert [check["tags"] for check in downs.values()] == [["web", "prod"]] * len(sites)


def test_the_checks_of_one_certificate_share_a_warning() -> None:
    with Cluster(1, timing=TIMING) as cluster:
        node, pager = cluster.up().nodes[0], PagerDuty(cluster)
        root, context = Certificate("root", is_ca=True, end=900), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)

        def install(days_left: float) -> None:
            certificate, path = Certificate("localhost", root, end=days_left), cluster.base / "server.pem"
            path.write_text(certificate.pem + certificate.key)
            context.load_cert_chain(path)

        install(days_left=5.5)
        target, names = HttpTarget(context=context).start(), [f"site{i}" for i in range(10)]
        cluster.cleanup.callback(target.stop)
        pager.add_to(node, "pager")
        checks = [{"name": name, "type": "http", "target": f"https://localhost:{target.port}/{name}", "ca": root.pem,
                   "interval": "2s"} for name in names]
        node.quctl("config", "apply", "--add", "--yes", "-", input=json.dumps({"checks": checks}))
        wait_for("each check is named", lambda: pager.names_all(names), 60)
        incidents = pager.incidents()
        assert len(incidents) <= 5, incidents
        assert all(one.title.startswith("EXPIRING") and one.body["payload"]["severity"] == "warning"
                   for one in incidents), incidents

        install(days_left=90)
        wait_for("all incidents are closed", lambda: not pager.open(), 60)


def test_a_restore_leaves_no_incident_open() -> None:
    with Cluster(1, timing=TIMING) as old, Cluster(1, timing=TIMING) as new:
        node, pager = old.up().nodes[0], Opsgenie(old)
        pager.add_to(node, "pager")
        sites = add_sites(old, 10, "interval: 1s")
        answer(sites, 503)
        wait_for("each check is named", lambda: pager.names_all(list(sites)))
        assert any(incident.key.startswith("shared-") for incident in pager.open())

        backup = node.quctl("backup", "-").stdout
        node.stop()
        answer(sites, 200)
        time.sleep(1)  # the history counts whole seconds
        new.up().nodes[0].quctl("restore", "--yes", "-", input=backup)
        wait_for("all incidents are closed", lambda: not pager.open())


def test_a_change_of_the_alert_names_the_open_incidents_first() -> None:
    with Cluster(1, timing=TIMING) as cluster:
        node, pager = cluster.up().nodes[0], PagerDuty(cluster)
        pager.add_to(node, "pager")
        sites = add_sites(cluster, 2, "interval: 1s")
        assert "can no longer" not in node.quctl("alert", "remove", "pager", "--dry-run").stderr
        answer(sites, 503)
        wait_for("each check is named", lambda: pager.names_all(list(sites)))
        loss = "alert pager can no longer end the open incidents of site00, site01"
        wait_for("both count as open", lambda: loss in node.quctl("alert", "remove", "pager", "--dry-run").stderr)

        assert loss in node.quctl("alert", "edit", "pager", "--key", "n" * 32, "--dry-run").stderr
        assert loss not in node.quctl("alert", "edit", "pager", "--severity", "error", "--dry-run").stderr
        line = f"echo {'n' * 32} | {shlex.quote(str(harness.QUCTL))} alert edit pager --key-file -"
        asked = subprocess.run(["script", "-qec", line, "/dev/null"], input="n\n", env=node.env(), capture_output=True,
                               text=True, timeout=60)
        assert asked.returncode == 1 and "Change the alert anyway?" in asked.stdout, asked
        shown = node.quctl("config", "show").stdout
        for text, strands in ((shown.replace("type: pagerduty", "type: pagerduty\n    remind: [1h]"), False),
                              (re.sub(r"(?m)^( +key:).*", rf"\1 {'n' * 32}", shown), True)):
            assert text != shown
            done = node.quctl("config", "apply", "--dry-run", "-", input=text, check=False)
            assert (loss in done.stderr) == strands, done

        for words in ("remove pager", f"edit pager --key {'n' * 32}"):
            with contextlib.suppress(subprocess.CalledProcessError):
                node.on_terminal(f"alert {words}")  # the question gets no answer
        assert node.quctl("config", "show").stdout == shown
        assert loss in node.on_terminal("alert remove pager --yes")


def test_74_checks_with_the_default_times() -> None:
    with Cluster(3, timing=REAL_DELAYS) as cluster:
        node, pager = cluster.with_real_elections().up().nodes[0], PagerDuty(cluster)
        pager.add_to(node, "pager")
        sites = add_sites(cluster, 74, f"nodes: [{', '.join(each.name for each in cluster.nodes)}]")
        up_at = dict.fromkeys(sites, time.monotonic())

        def has_named_all() -> bool:
            asked = time.monotonic()
            up_at.update({name: asked for name, state in states(node).items() if state == "up"})
            return pager.names_all(list(sites))

        answer(sites, 503)
        wait_for("each check is named", has_named_all, 120, every=0.5)
        incidents = pager.incidents()
        longest = max(min(one.at for one in incidents if one.names(name)) - up_at[name] for name in sites)
        sizes = [sum(map(one.names, sites)) for one in incidents]
        print(f"# incidents of {sizes} checks; each was named at most {longest:.1f} s after its verdict")
        assert len(incidents) <= 5 and longest <= 40
        answer(sites, 200)
        wait_for("all incidents are closed", lambda: not pager.open(), 120, every=0.5)
        assert len(pager.incidents()) == len(incidents)


if __name__ == "__main__":
    if not os.environ.get("QUPTIME_LONG"):
        del test_74_checks_with_the_default_times
    main(globals())
