#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The offer for checks that only the node at home reaches, in Chromium."""

from test_nodes import page_of
import harness
import netns
from harness import wait_for
from private_targets import OFFER, PRIVATE, Home
from upkeep import add, finish, send


def test_the_offer_after_a_join_and_in_the_form() -> None:
    with Home() as home, page_of(home.up().alpha) as page:
        home.stop_target("printer")
        page.go("nodes")
        page.activate("Add a node")
        send(page, "Add", token=home.token_of(home.bravo), advertise=home.bravo.address, name="bravo")
        page.sees(OFFER, "dialog")
        said = page.text("dialog")
        assert "nas from alpha" in said and "not monitored while alpha is away" in said and "shop" not in said, said
        assert "could not be measured: printer." in said and "printer from" not in said, said
        finish(page, "Not now")
        assert home.limited() == {}

        page.activate("Add a node")
        page.sees(f"{OFFER}: camera, nas, router.", "dialog")
        page.activate("Review")
        finish(page, "Probe them only from alpha")
        assert home.limited() == {name: ["alpha"] for name in PRIVATE if name != "printer"}
        page.until("return !document.querySelector('[data-key=Nodes]').innerText.includes(offer)", offer=OFFER)

        page.go("checks")
        page.activate("Add check")
        page.choose_kind("tcp")
        page.fill(target=home.serve_at_home("tv", 60), name="tv", timeout="1s")
        page.activate("Try")
        page.sees("It works only from alpha, at a private address.", ".outcome")
        page.activate("Probe only from alpha")
        page.sees("The probe succeeded", ".outcome")
        page.activate("Add")
        wait_for("the check", lambda: home.limited().get("tv") == ["alpha"])


def test_growth_after_an_import() -> None:
    with Home() as home, page_of(home.up().alpha) as page:
        home.become_as_imported()
        page.go("nodes")
        page.activate("Add a node")
        send(page, "Add", token=home.token_of(home.bravo), advertise=home.bravo.address, name="bravo")
        wait_for("the offer", lambda: OFFER in page.text("dialog"), 120, every=1)
        finish(page, "Probe them only from alpha")
        assert home.limited() == {name: ["alpha"] for name in [*PRIVATE, "media"]}

        add(page, home.token_of(home.charlie), home.charlie.address, "charlie")
        finish(page, "Done")

        home.alpha.quctl("check", "add", "beat", "backup", "--every", "1d", "--new-token")
        page.go("checks/backup")
        page.click("Show URLs")
        page.sees(f"write {home.bravo.address}:9902 in place of 127.0.0.1:9902", "dialog")


if __name__ == "__main__":
    harness.main(globals(), skip=netns.available())
