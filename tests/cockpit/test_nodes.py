#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""First steps, nodes and backups in Chromium, with plain daemons."""

import contextlib
import json

from service import Service, ServicePage, harness
import netns
import upkeep
from harness import Cluster, wait_for
from upkeep import TWO_ARE_WEAKER, finish, send

MARKUP = "<img src=x><u>&amp;"


@contextlib.contextmanager
def page_of(node):
    with Service(node) as service, ServicePage(service.url, service.password) as page:
        page.log_in()
        yield page
        assert page.exceptions == []
        wait_for("no file is left", lambda: not list(service.spool.glob("quptime-upload-*")))


def rows(node, *command):
    return json.loads(node.quctl("--json=short", *command).stdout)


def start_alone(*nodes):
    for node in nodes:
        node.start()
        node.init()


def test_a_node_joins_and_is_removed_and_reset():
    with Cluster(2) as cluster:
        first, second = cluster.nodes
        start_alone(first, second)
        with page_of(first) as page, page_of(second) as other:
            other.sees("First steps")
            assert other.buttons() == ["Add a check", "Import", "Restore a backup", "Join a cluster", "Make a token"]

            page.go("nodes")
            page.activate("Invite a node")
            send(page, "Save and invite")
            page.sees("Fill in", "#field-advertise-problem")
            assert rows(first, "node", "invitations") == []
            withdrawn, said = upkeep.invite(page, first.address)
            assert TWO_ARE_WEAKER in said and "Other hosts cannot reach" in said and first.advertise in said
            page.activate("Withdraw")
            wait_for("the withdrawal", lambda: not rows(first, "node", "invitations"))

            other.activate("Join a cluster")
            for token, cause in (withdrawn[:-5], "incomplete or mistyped"), (withdrawn, "was withdrawn"):
                send(other, "Join", token=token, name="bravo")
                other.sees(cause, "#field-token-problem")
                assert "quctl" not in other.text("dialog") and "continues" not in other.text("dialog")
            finish(other, "Cancel")
            token, _ = upkeep.invite(page, first.advertise)
            upkeep.join(other, f"  sudo quctl join {token[:40]}\n{token[40:]}\n", "bravo",
                        advertise=f" {second.advertise} ")
            page.sees(TWO_ARE_WEAKER, "[data-key=Nodes]")
            other.go("checks")
            other.sees("First steps")
            assert "Join a cluster" not in other.buttons() and "Restore a backup" in other.buttons()

            page.activate("Edit", "bravo")
            finish(page, "Save", name="home", outbound_only=True)
            assert [(peer["name"], peer.get("advertise") or "") for peer in rows(first, "node", "list")] == [
                (first.name, first.advertise), ("home", "")]

            with_old_secret = (first.dir / "node.yaml").read_text()
            assert "home is live" in upkeep.remove(page, "home")
            wait_for("a new secret", lambda: (first.dir / "node.yaml").read_text() != with_old_secret)
            assert "Reset this node" not in page.buttons()
            other.go("nodes")
            other.sees("this node was removed", "h1")
            assert "offline" not in other.text(), other.text()
            other.activate("Reset this node")
            finish(other, "Reset")
            other.sees("Welcome to quptime")
            other.sees("This node was reset", "#messages")
            assert "quctl" not in other.text(), other.text()

            # A node without an identity explains its errors too.
            token, _ = upkeep.invite(page, first.advertise)
            other.activate("Join a cluster")
            send(other, "Join", token=token, name=first.name.upper(), advertise=second.advertise)
            other.sees(f"There is already a node named {first.name}.", "#field-name-problem")
            assert "quctl" not in other.text("dialog"), other.text("dialog")
            finish(other, "Cancel")
            assert other.buttons() == ["Set up this host", "Join a cluster", "Make a token"]


def test_a_node_is_added_by_its_token():
    with Cluster(2) as cluster:
        first, second = cluster.nodes
        start_alone(first, second)
        with page_of(first) as page, page_of(second) as other:
            other.activate("Make a token")
            other.sees("quptime_node_", "dialog pre")
            token = other.text("dialog pre")

            page.go("nodes")
            page.activate("Add a node")
            page.sees("gets all your passwords", "dialog")
            for field, wrong, cause in (("token", token[:-5], "incomplete or mistyped"),
                                        ("name", "a b", "Invalid name"),
                                        ("advertise", "127.0.0.1:1", "invite it instead"),
                                        ("advertise", token, "This is a token")):
                send(page, "Add", **{"token": token, "advertise": second.advertise, "name": "bravo", field: wrong})
                page.sees(cause, f"#field-{field}-problem")
                assert "quctl" not in page.text(f"#field-{field}-problem")
            finish(page, "Cancel")
            pasted = f"$ quctl -q node token\n{token[:40]}\n{token[40:]}\n"
            said = upkeep.add(page, pasted, f" {second.advertise} ", "bravo")
            assert TWO_ARE_WEAKER in said and "outbound-only" not in said, said
            finish(page, "Done")
            other.sees("has joined the cluster", "dialog")
            assert token not in other.text("dialog")
            finish(other, "Done")
            other.go("nodes")
            other.sees(first.name, "[data-key=Nodes]")


def test_a_node_that_returns_is_not_removed_as_offline():
    with Cluster(3) as cluster:
        first, _, last = cluster.up().nodes
        last.stop()
        with page_of(first) as page:
            page.go("nodes")
            page.sees("offline", "[data-key=Nodes]")
            page.click("Remove", last.name)
            page.sees(f"{last.name} is offline.", "dialog")
            last.start()
            page.sees(f"{last.name} is live.", "dialog")
            page.click("Remove")
            page.sees("has returned, and is not removed yet", "dialog")
            assert len(rows(first, "node", "list")) == 3
            page.submit("Remove")
            assert len(rows(first, "node", "list")) == 2


def test_without_a_quorum_the_page_refuses_by_itself():
    with Cluster(2) as cluster:
        first, second = cluster.up().nodes
        refusal = first.quctl("node", "edit", second.name, f"--name={first.name.upper()}", check=False)
        assert refusal.returncode != 0 and "differs only in its case" in refusal.stderr, refusal.stderr
        with page_of(first) as page:
            page.go("settings")
            page.click("Set the address")
            page.fill(cockpit_url="https://uptime.example.com")
            second.kill()
            page.sees("no quorum", "h1")
            page.click("Save")
            page.sees("No quorum", "dialog")
            assert "EditCluster" not in first.text()


def test_the_doctor_follows_the_heartbeat():
    good, bad = harness.HttpTarget().start(), harness.HttpTarget().start()
    bad.status = 404
    with Cluster(1) as cluster, page_of(node := cluster.up().nodes[0]) as page:
        node.quctl("cluster", "edit", f"--heartbeat-url={bad.url}")
        page.go("settings")
        page.sees("No node can call the heartbeat URL: status 404", "[data-key='If all nodes fail']")
        page.click("Set the URL")
        page.until("return scope.open")
        page.run("""
            const source = field("heartbeat_url").querySelector("select");
            source.value = "secret";
            source.dispatchEvent(new Event("change"));""")
        page.submit("Save", heartbeat_url=good.url)
        page.until("""
            const said = document.querySelector("main").innerText;
            return said.includes("Run again") && !said.includes("status 404");""")


def test_a_join_names_the_checks_of_the_own_host():
    if why := netns.available():
        return why
    with netns.Network(2) as network, Cluster(2, addresses=network.addresses, namespaces=network.names) as cluster:
        first, second = cluster.nodes
        start_alone(first, second)
        first.quctl("check", "add", "exec", "local", "check_backups", "--interval=1h")
        with page_of(first) as page:
            upkeep.add(page, second.quctl("-q", "node", "token").stdout, second.advertise, "bravo")
            page.sees("Each node probes its own host for check local", "dialog")
            page.activate("Edit the check")
            page.sees("Edit local", "dialog[open]")


def test_a_backup_moves_to_an_empty_node():
    with Cluster(2) as cluster:
        old, new = cluster.nodes
        start_alone(old, new)
        web = harness.HttpTarget().start()
        cluster.cleanup.callback(web.stop)
        heartbeat = f"{web.url}?token=hush-hush"
        old.quctl("check", "add", "http", "café", web.url, "--description", MARKUP, "--nodes", old.name)
        old.quctl("cluster", "edit", "--cockpit-url", "https://old.example.com")
        with page_of(old) as page:
            page.sees("café")
            assert not {"Restore a backup", "Join a cluster", "Make a token"} & set(page.buttons())
            page.go("settings")
            page.activate("Set the URL")
            send(page, "Save", heartbeat_url="ftp://localhost/")
            page.sees("URL", "#field-heartbeat_url-problem")
            finish(page, "Save", heartbeat_url=f"{heartbeat} ")
            page.sees("Set. That service")
            page.activate("Set the URL")
            finish(page, "Save")  # keeps it
            assert "hush-hush" not in "".join(page.received)
            backup = upkeep.back_up(page, cluster.base)
        old.stop()

        with page_of(new) as page:
            page.activate("Restore a backup")
            whole = backup.read_bytes()
            for name, data, cause in (("cut", whole[:whole.index(b"\n") + 1], "cut short"),
                                      ("empty", b"", "is not a backup"),
                                      ("edited", whole.replace(b"hush", b"rush"), "configuration in the file is")):
                (cluster.base / name).write_bytes(data)
                upkeep.preview(page, backup, "1 check, 0 alerts, 0 pages")
                upkeep.preview(page, cluster.base / name, cause)
            from_windows = cluster.base / "copy (1).txt"
            from_windows.write_bytes(b"\xef\xbb\xbf" + whole.replace(b"\n", b"\r\n"))
            upkeep.preview(page, from_windows, "Backup of")
            assert rows(new, "check", "list") == []

            new.quctl("check", "add", "http", "meanwhile", web.url)
            page.activate("Restore")
            page.sees("no longer empty", ".outcome")
            new.quctl("check", "remove", "meanwhile")
            page.activate("Restore")
            page.sees("The backup is restored", "dialog")
            page.sees("café is not probed", "dialog")
            assert "quctl" not in page.text("dialog")
            page.sees("Messages still link to https://old.example.com", "dialog")
            page.activate("Change the address")
            finish(page, "Save")
            assert f"cockpit_url: {page.run('return location.origin')}" in new.quctl("config", "show").stdout
            assert [(row["name"], row["description"]) for row in rows(new, "check", "list")] == [("café", MARKUP)]
            assert heartbeat in (new.dir / "cluster.yaml").read_text()

            page.go("settings")
            page.activate("Set the URL")
            page.tab_to("scope.querySelector('.secret select')")
            page.press("ArrowDown")
            finish(page, "Save")
            page.sees("Not set.")


def test_a_failed_backup_is_not_saved_as_a_good_one():
    with Cluster(2) as cluster:
        survivor, lost = cluster.up().nodes
        lost.kill()
        with page_of(survivor) as page:
            page.go("nodes")
            page.sees("Without a quorum, you cannot change the nodes")
            assert not {"Add a node", "Invite a node", "Remove", "Edit"} & set(page.buttons())
            folder = upkeep.start_backup(page, cluster.base)
            page.sees("The backup failed. This node has no quorum", ".outcome")
            page.activate("Save as incomplete")
            saved = wait_for("the file", lambda: list(folder.glob("*.backup.incomplete")))

            survivor.stop()
            page.activate("Download")
            page.sees("The backup failed", ".outcome")
            assert "Save as incomplete" not in page.text(".outcome")
            assert list(folder.iterdir()) == saved


if __name__ == "__main__":
    harness.main(globals())
