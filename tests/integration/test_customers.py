# SPDX-License-Identifier: LGPL-2.1-or-later
"""A provider and its customers, with real daemons: what each one receives, and what the provider is shown."""

import json
import time

import harness
from harness import Cluster, HttpTarget, Node, Webhook, wait_for

TIMING = "gather=0,calm=0,confirm-delay=200ms,alert-failing=2s"
FAST = ("--interval=1s", "--timeout=1s")
INTERNAL = ("runbook", "our own", "admin.example.com", "premium", "quctl", "duty", "node1", "node2", "node3")


def titles(hook: Webhook) -> list[str]:
    return [request[2]["title"] for request in list(hook.requests)]


def receives(hook: Webhook, title: str, seconds: float = 20) -> None:
    wait_for(title, lambda: title in titles(hook), seconds)


def assert_is_discreet(hook: Webhook, *more: str) -> None:
    everything = json.dumps([request[2] for request in hook.requests])
    assert not [text for text in (*INTERNAL, *more) if text in everything], everything


def add_alert(node: Node, name: str, *options: str, kind: str = "webhook") -> Webhook:
    hook = Webhook().start()
    node.quctl("alert", "add", kind, name, "--url", hook.url, *options)
    return hook


def watch(node: Node, name: str, *options: str) -> HttpTarget:
    target = HttpTarget().start()
    node.quctl("check", "add", "http", name, target.url, *FAST, *options)
    wait_for(f"{name} is up", lambda: node.check_state(name)["state"] == "up")
    return target


def test_an_outage_reaches_only_its_customer_and_without_internal_texts() -> None:
    with Cluster(3, timing=TIMING) as cluster:
        node = cluster.up().nodes[1]
        node.quctl("cluster", "edit", "--cockpit-url", "https://admin.example.com:9090")
        duty = add_alert(node, "duty", "--default")
        acme = add_alert(node, "acme", "--customer", "--tags=acme", "--after=5s")
        pager = add_alert(node, "acme-pager", "--customer", "--tags=acme", kind="splunk")
        baker = add_alert(node, "baker", "--customer", "--tags=baker")
        watch(node, "bread", "--tags=baker")
        shop = watch(node, "shop", "--tags=acme,premium", "--description=internal runbook", "--alerts=duty")

        node.quctl("check", "test", "shop")
        shop.status = 500
        receives(duty, "DOWN shop")
        node.quctl("ack", "shop", "--reason", "our own mistake")
        receives(acme, "DOWN shop")
        shop.status = 200
        receives(acme, "RECOVERED shop")
        wait_for("the end of the incident", lambda: len(pager.requests) == 2)

        assert titles(acme) == ["DOWN shop", "RECOVERED shop"] and not baker.requests
        assert "status 500" in acme.requests[0][2]["detail"]
        assert all(text in json.dumps(duty.requests) for text in INTERNAL[:4]), duty.requests
        node.quctl("alert", "test", "acme")
        assert titles(acme)[2] == "TEST sample-check"
        for hook in acme, pager:
            assert_is_discreet(hook, "bread", "baker")

        node.quctl("report", "--send", "acme", "--days", "1")
        report = acme.requests[-1][2]
        assert report["event"] == "report" and "admin.example.com" not in json.dumps(report), report


def test_a_failing_alert_is_the_business_of_the_provider() -> None:
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        away = f"http://127.0.0.1:{harness.free_port()}/"
        node.quctl("alert", "add", "webhook", "duty", "--default", "--url", away)
        node.quctl("alert", "add", "webhook", "acme", "--customer", "--tags=acme", "--url", away)
        baker = add_alert(node, "baker", "--customer", "--tags=baker")
        team = add_alert(node, "team", "--tags=team")
        watch(node, "acme-www", "--tags=acme").status = 500

        receives(team, "ALERT FAILING duty")
        receives(team, "ALERT FAILING another alert")
        time.sleep(1)
        assert "acme" not in json.dumps(team.requests) and not baker.requests, (team.requests, baker.requests)


def test_a_file_and_a_backup_keep_the_customer() -> None:
    with Cluster(2, timing=TIMING) as cluster:
        old, new = (node.start() for node in cluster.nodes)
        duty, acme, site = Webhook().start(), Webhook().start(), HttpTarget().start()
        folder = cluster.base / "git"
        folder.mkdir()
        (folder / "acme.yaml").write_text(
            f"checks: [{{name: shop, type: http, target: '{site.url}', interval: 1s, tags: [acme],\n"
            "          description: runbook}]\n"
            f"alerts: [{{name: acme, type: webhook, url: '{acme.url}', tags: [acme], customer: true}}]\n")
        old.init()
        applied = old.quctl("config", "apply", "--replace", folder, check=False)
        assert "no alert applies to 1 check: shop" in applied.stderr, applied
        assert "a customer's alert does not count" in old.quctl("status", "--summary", check=False).stdout
        refusal = old.quctl("alert", "edit", "acme", "--default", check=False)
        assert refusal.returncode != 0 and "must not apply to all checks" in refusal.stderr, refusal

        (folder / "provider.yaml").write_text(
            f"alerts: [{{name: duty, type: webhook, url: '{duty.url}', default: true}}]\n")
        applied = old.quctl("config", "apply", "--replace", folder, check=False)
        assert "duty" in applied.stdout and not applied.stderr, applied
        backup = old.quctl("backup", "-").stdout
        old.stop()
        time.sleep(1)  # a history counts seconds, and must begin before that of the new cluster
        new.init()
        new.quctl("restore", "-", input=backup)

        assert "tags acme; customer" in new.quctl("alert", "list").stdout
        for words in "alert list", "alert show acme":
            assert "checks tagged acme, for a customer" in new.on_terminal(words)
        site.status = 500
        for hook in duty, acme:
            receives(hook, "DOWN shop")
        assert "runbook" in json.dumps(duty.requests)
        assert_is_discreet(acme)


if __name__ == "__main__":
    harness.main(globals())
