# SPDX-License-Identifier: LGPL-2.1-or-later
"""A node at home grows to three nodes. The rented hosts cannot reach its private targets."""

import contextlib
import json
import os
import subprocess

import harness
import netns
from harness import Cluster, Node, wait_for
from private_targets import OFFER, PRIVATE, QUICK, Home


def answering(node: Node, words: list[str], answer: str) -> str:
    """What a person sees who types the answer."""
    return subprocess.run(["script", "-qec", " ".join([str(harness.QUCTL), *words]), "/dev/null"], input=f"{answer}\n",
                          env=node.env() | {"NO_COLOR": "1"}, capture_output=True, text=True, check=True,
                          timeout=100 * harness.PATIENCE).stdout


def test_three_nodes_with_one_answer() -> None:
    with Home() as home:
        alpha = home.up().alpha
        said = answering(alpha, home.add_words(home.bravo, "bravo"), "y")
        assert OFFER in said and "not monitored while alpha is away" in said and "shop" not in said, said
        assert home.limited() == {name: ["alpha"] for name in PRIVATE}

        said = alpha.quctl(*home.add_words(home.charlie, "charlie")).stderr
        assert OFFER not in said and "no alert" not in said, said
        assert "No check works only" in home.charlie.quctl("check", "private").stdout
        home.targets["nas"].stop()
        wait_for("DOWN", lambda: home.smtp.subjects("DOWN"))
        assert [subject.split()[:2] for subject in home.smtp.subjects("DOWN")] == [["DOWN", "nas"]]

        # A new check is tried first.
        tried = alpha.quctl("check", "add", "tcp", "tv", home.serve_at_home("tv", 60), *QUICK, "--dry-run", check=False)
        assert "outside that network, use --nodes alpha" in tried.stderr and "would report" not in tried.stderr, tried


def test_growth_after_an_import() -> None:
    with Home() as home:
        home.up().become_as_imported()
        answering(home.alpha, home.add_words(home.bravo, "bravo"), "y")
        assert home.limited() == {name: ["alpha"] for name in [*PRIVATE, "media"]}
        home.alpha.quctl(*home.add_words(home.charlie, "charlie"))
        home.alpha.quctl("check", "edit", "media", "--alerts", "ops")
        charlie = json.loads(home.alpha.quctl("--json=short", "check", "show", "charlie").stdout)
        assert charlie["alerts"] == [{"name": "ops", "default": False}], charlie


def test_nothing_is_edited_without_an_answer() -> None:
    with Home() as home:
        alpha, bravo = home.up().alpha, home.bravo
        home.stop_target("printer")
        added = alpha.quctl(*home.add_words(bravo, "bravo"), "--yes")
        assert f"{OFFER}: camera, nas, router." in added.stderr and OFFER not in added.stdout, added
        assert "could not be measured: printer." in added.stderr, added

        invited = bravo.quctl("-q", "node", "invite")
        assert f"{OFFER}: camera, nas, router." in invited.stderr and len(invited.stdout.split()) == 1, invited
        refused = alpha.quctl(*home.add_words(home.charlie, "charlie"), check=False)
        assert refused.returncode == 1 and OFFER in refused.stderr and "--yes" in refused.stderr, refused
        assert "run: quctl check edit nas --nodes alpha" in bravo.quctl("why", "nas").stdout
        assert "3 checks work only from some nodes" in bravo.quctl("doctor", check=False).stdout
        assert "No check was changed" in answering(bravo, ["check", "private"], "n")
        assert "No check was changed" in bravo.quctl("check", "private").stdout
        assert home.limited() == {} and len(alpha.status()["peers"]) == 2

        bravo.quctl("check", "private", "--yes")
        wait_for("the edits", lambda: home.limited() == {name: ["alpha"] for name in ("camera", "nas", "router")})


def test_no_offer_in_one_network_or_for_a_public_site() -> None:
    """All nodes reach the private wiki. The public shop blocks the two new ones."""
    with Home() as home:
        network, alpha = home.network, home.alpha
        netns.run("ip", "-n", network.world, "addr", "add", "192.168.1.50", "dev", "lo")
        for node in home.cluster.nodes:
            netns.run("ip", "-n", node.namespace, "route", "add", "192.168.1.50", "via", network.world_address)
            node.start()
        alpha.quctl("init", "--name", "alpha", "--advertise", f"{alpha.address}:9901")
        home.watch("wiki", home.serve("wiki", "192.168.1.50", 80, network.world))
        home.watch("shop", home.serve("shop", network.world_address, 81, network.world))

        for node, name in (home.bravo, "bravo"), (home.charlie, "charlie"):
            network.block(node.namespace, 81)
            said = answering(alpha, home.add_words(node, name), "y")
            assert OFFER not in said and "may be a real outage: shop." in said, said
        wait_for("the verdicts", lambda: home.states() == {"wiki": "up", "shop": "down"})
        assert home.limited() == {} and "--nodes" not in alpha.quctl("why", "shop", check=False).stdout


def a_join_does_not_wait_for_thousands_of_probes() -> None:
    """Their signals come before the first answer."""
    with Cluster(2) as cluster, contextlib.ExitStack() as stack:
        target = harness.TcpTarget().start()
        stack.callback(target.stop)
        alpha, bravo = cluster.nodes
        for node in cluster.nodes:
            node.start()
        alpha.quctl("init", "--advertise", f"{alpha.address}:{alpha.port}", "--port", alpha.port)
        rows = [f"- {{name: c{i}, type: tcp, target: '127.0.0.1:{target.port}', interval: 1h}}\n"
                for i in range(10000)]
        alpha.quctl("config", "apply", "--add", "-", input="".join(["checks:\n", *rows, "...\n"]))
        token = alpha.quctl("-q", "node", "invite").stdout.strip()
        said = bravo.quctl("join", token, "--advertise", f"{bravo.address}:{bravo.port}", "--port", bravo.port).stderr
        assert "Could not measure" not in said and "have not yet probed" in said, said


if os.environ.get("QUPTIME_LONG"):
    test_thousands_of_checks = a_join_does_not_wait_for_thousands_of_probes


if __name__ == "__main__":
    harness.main(globals(), skip=netns.available())
