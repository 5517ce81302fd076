# SPDX-License-Identifier: LGPL-2.1-or-later
"""Only some of three real nodes reach a private target. tests/unit/core/test-private-targets.c has more cases."""

import json

import harness
import netns
from harness import wait_for
from private_targets import PRIVATE, QUICK, Home, Lan, voters

NOTE = "The target is private, so only alpha votes. bravo and charlie have not reached it."
UNREACHED = "No node has reached the target yet, so DOWN needs a failure on every node."


def flat(text: str) -> str:
    return " ".join(text.split())


def test_a_node_at_home_grows_without_a_question() -> None:
    with Home() as home:
        alpha, bravo = home.up().alpha, home.bravo
        portable = alpha.quctl("config", "show", "--portable").stdout
        said = home.grow()
        assert "private" not in said and "[y/N]" not in said, said

        # A rented host tries a new check, and adds it.
        wait_for("bravo knows all voters", lambda: bravo.status()["version"] == alpha.status()["version"])
        target = home.serve_at_home("tv", 60)
        tried = bravo.quctl("check", "add", "tcp", "tv", target, *QUICK, "--dry-run").stdout
        assert "The probe succeeded." in tried and NOTE in flat(tried), tried
        version = alpha.status()["version"]
        alpha.quctl("config", "apply", "--replace", "--yes", "-", input=portable)
        assert alpha.status()["version"] == version and home.limited() == {}
        bravo.quctl("check", "add", "tcp", "tv", target, *QUICK)
        wait_for("tv is up", lambda: home.states()["tv"] == "up")

        assert NOTE in flat(bravo.quctl("why", "tv").stdout)
        bravo.quctl("check", "wait", "tv", "--timeout=30s")
        assert "offline" not in bravo.quctl("check", "probe", "tv").stdout
        assert voters(bravo, "nas") == ["alpha"] and voters(bravo, "shop") == ["alpha", "bravo", "charlie"]
        assert bravo.quctl("check", "private").stdout.splitlines() == [
            f"{name} (from alpha)" for name in [*PRIVATE, "tv"]]
        assert "Check tv has a private target. These nodes have reached it, and now vote: alpha" in bravo.text()

        home.targets["nas"].stop()
        wait_for("DOWN", lambda: home.told("DOWN"))
        assert home.told("DOWN") == ["nas"]

        listed = json.loads(bravo.quctl("--json=short", "check", "private", "--yes").stdout)
        assert listed["pending"] == 0 and len(listed["private_checks"]) == 5, listed
        wait_for("the edits", lambda: home.limited() == {name: ["alpha"] for name in [*PRIVATE, "tv"]})


def test_the_live_one_of_two_voters_decides() -> None:
    with Lan().up_with(2) as lan:
        wait_for("two voters", lambda: voters(lan.charlie, "wiki") == ["alpha", "bravo"])
        lan.alpha.kill()
        lan.targets["wiki"].stop()
        wait_for("DOWN", lambda: "wiki" in lan.told("DOWN"), 40)
        why = flat(lan.charlie.quctl("why", "wiki", check=False).stdout)
        assert "so only bravo votes. alpha is away. charlie has not reached it." in why, why

        # The dead node might reach a new target.
        lan.bravo.quctl("check", "remove", "wiki")
        netns.run("ip", "-n", lan.charlie.namespace, "route", "add", "default", "via", lan.network.world_address)
        add = "check", "add", "tcp", "new", "192.168.1.50:80", *QUICK
        said = lan.charlie.quctl(*add, "--dry-run", check=False).stdout
        assert "There is no verdict" in said and UNREACHED in flat(said), said
        lan.charlie.quctl(*add)
        wait_for("the reason", lambda: UNREACHED in flat(lan.charlie.quctl("why", "new", check=False).stdout))
        assert lan.charlie.check_state("new")["state"] == "unknown"


def test_a_public_site_that_blocks_two_nodes_is_down() -> None:
    with Lan().up_with(3) as lan:
        for node in lan.bravo, lan.charlie:
            lan.network.block(node.namespace, 81)
        lan.watch("shop", lan.serve("shop", lan.network.world_address, 81, lan.network.world))
        wait_for("the verdicts", lambda: lan.states() == {"wiki": "up", "shop": "down"})
        assert voters(lan.alpha, "wiki") == ["alpha", "bravo", "charlie"]
        assert "No check works only" in lan.alpha.quctl("check", "private").stdout


def test_only_the_own_network_gets_the_password() -> None:
    """alpha and bravo share a LAN with the target. charlie has another machine at its address."""
    with Home() as home:
        network, (alpha, bravo, charlie) = home.network, home.cluster.nodes
        for number, node in enumerate((alpha, bravo), 1):
            netns.run("ip", "-n", node.namespace, "addr", "add", f"192.168.1.{number}/24", "dev", "eth0")
        netns.run("ip", "-n", network.world, "addr", "add", "192.168.1.50/24", "dev", "eth0")
        netns.run("ip", "-n", charlie.namespace, "addr", "add", "192.168.1.50", "dev", "lo")
        netns.run("ip", "-n", charlie.namespace, "route", "add", "192.168.1.0/24", "dev", "eth0")
        nas, stranger = (harness.HttpTarget("192.168.1.50", 80, where).start()
                         for where in (network.world, charlie.namespace))
        home.callback(nas.stop)
        home.callback(stranger.stop)
        home.start("192.168.1.1:9901")
        alpha.quctl("node", "add", "192.168.1.2:9901", "--name", "bravo", "--token", home.token_of(bravo))
        alpha.quctl(*home.add_words(charlie, "charlie"))

        check = "check", "add", "http", "nas", nas.url, "--user", "admin", "--password", "tulip", *QUICK
        tried = flat(alpha.quctl(*check, "--dry-run").stdout)
        assert "only alpha and bravo vote" in tried and "not tried" in tried, tried
        alpha.quctl(*check)
        wait_for("the LAN votes", lambda: voters(charlie, "nas") == ["alpha", "bravo"])
        charlie.quctl("check", "wait", "nas", "--timeout=30s")
        why = flat(charlie.quctl("why", "nas").stdout)
        assert "charlie has not reached it" in why and "--nodes" in why, why
        assert stranger.requests == 0

        alpha.quctl("check", "edit", "nas", "--nodes", "alpha,bravo,charlie")
        wait_for("charlie probes", lambda: stranger.requests > 0)


def test_one_host_of_three_fails() -> None:
    with Home() as home:
        alpha = home.alpha
        home.start(f"{alpha.address}:9901")
        for name, node in zip(("alpha", "bravo", "charlie"), home.cluster.nodes):
            home.serve(name, "127.0.0.1", 8080, node.namespace)
        home.watch("app", "localhost:8080")
        assert "own host" not in home.grow()
        wait_for("all hosts vote", lambda: home.states()["app"] == "up" and len(voters(alpha, "app")) == 3)

        home.targets["bravo"].stop()
        wait_for("DOWN", lambda: home.told("DOWN"))
        assert "connection refused (on bravo)" in home.smtp.mails[-1].text, home.smtp.mails[-1].text
        for words in ("check", "probe", "app"), ("check", "edit", "app", "--timeout=2s", "--dry-run"):
            done = home.charlie.quctl(*words, check=False)
            assert done.returncode != 0 and "The probe failed on 1 of 3 nodes" in flat(done.stdout), done
        assert home.charlie.quctl("check", "wait", "app", "--timeout=2s", check=False).returncode != 0
        assert "one host that fails is an outage" in flat(home.charlie.quctl("why", "app", check=False).stdout)


if __name__ == "__main__":
    harness.main(globals(), skip=netns.available())
