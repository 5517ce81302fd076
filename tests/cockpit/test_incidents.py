#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Notes and false alarms in two browsers, while checks fail and recover under the forms. A plain daemon."""

import contextlib
import json
import os
import re
import time
from collections.abc import Iterator
from typing import Any

from service import LOAD, Service, ServicePage

import harness
from harness import Cluster, TcpTarget, wait_for
from test_status_page import written

SERVICES = ("shop", "search", "mail")
ALL_WORK = "All services are operational"
HELD = "The note is not published yet."


def look(page: ServicePage, name: str) -> None:
    if folder := os.environ.get("SCREENSHOTS"):
        page.screenshot(f"{folder}/{name}.png")


def next_second() -> None:
    """The history counts whole seconds."""
    noted = int(time.time())
    wait_for("a later second", lambda: int(time.time()) > noted)


class Shop:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.node = cluster, cluster.up().nodes[0]
        self.targets = {name: TcpTarget(port=harness.free_port()).start() for name in SERVICES}
        self.down: set[str] = set()
        for name, target in self.targets.items():
            self.node.quctl("check", "add", "tcp", name, f"127.0.0.1:{target.port}", "--interval=1s",
                            "--unstable=false")
        self.node.quctl("page", "add", "public", "--checks", ",".join(SERVICES))
        for name in SERVICES:
            cluster.all_see(name, "up")

    def become(self, state: str, *names: str) -> None:
        next_second()
        for name in names:
            (self.targets[name].start if state == "up" else self.targets[name].stop)()
        for name in names:
            self.cluster.all_see(name, state)
        self.down = self.down - set(names) if state == "up" else self.down | set(names)
        next_second()

    def rows(self, *words: str) -> Any:
        return json.loads(self.node.quctl("--json=short", *words).stdout)

    def public(self, name: str = "api/v2/summary.json") -> Any:
        return json.loads(written(self.node, self.cluster.base / "www")[name])

    def expect(self, statuses: list[str], disrupted: tuple[str, ...] = ()) -> str:
        """The rows follow the probes, unless an author has chosen otherwise. Returns the headline."""
        summary = self.public()
        wanted = {name: "major_outage" if name in self.down else "partial_outage" if name in disrupted
                  else "operational" for name in SERVICES}
        assert {row["name"]: row["status"] for row in summary["components"]} == wanted, summary
        assert (summary["status"]["indicator"] == "none") == (not self.down and not disrupted), summary
        assert [incident["status"] for incident in summary["incidents"]] == statuses, summary
        return str(summary["status"]["description"])

    def publish(self, page: ServicePage, headline: str, statuses: list[str], disrupted: tuple[str, ...] = ()) -> None:
        """Visitors get the headline that the form has promised."""
        text = page.value("text")
        page.sees(f"will read: {headline}", ".headlines")
        page.submit("Publish")
        wait_for("the note", lambda: self.rows("note", "list")[-1]["text"] == text)
        assert self.expect(statuses, disrupted) == headline

    def is_held(self, page: ServicePage, *news: str) -> None:
        text = page.value("text")
        page.click("Publish")
        for sentence in HELD, *news:
            page.sees(sentence, "dialog")
        assert page.value("text") == text and text not in [note["text"] for note in self.rows("note", "list")]


@contextlib.contextmanager
def shop(n_users: int, calm: str = "10m") -> Iterator[tuple[Shop, list[ServicePage]]]:
    with contextlib.ExitStack() as stack:
        made = Shop(stack.enter_context(Cluster(1, timing=f"confirm-delay=200ms,calm={calm}")))
        service = stack.enter_context(Service(made.node))
        pages = [stack.enter_context(ServicePage(service.url, service.password)) for _ in range(n_users)]
        for page in pages:
            page.log_in()
        yield made, pages
        assert not any(page.exceptions for page in pages), [page.exceptions for page in pages]


def write(page: ServicePage, place: str, label: str, text: str, **values: str) -> None:
    page.go(place)
    page.click(label)
    page.until("return scope.open")
    page.fill(text=text, **values)


def recover_under_a_first_note(s: Shop, ann: ServicePage) -> None:
    s.become("down", "shop")
    write(ann, "checks", "Tell customers", "We are on it.")
    ann.sees("will read: shop is down", ".headlines")
    s.become("up", "shop")
    s.is_held(ann, "shop is no longer down.")
    s.publish(ann, ALL_WORK, ["monitoring"])
    assert s.public()["incidents"][0]["incident_updates"][0]["status"] == "monitoring"


def resolve_under_an_update(s: Shop, ann: ServicePage, bob: ServicePage) -> None:
    write(ann, "pages", "Add an update", "A disk was full.")
    write(bob, "pages", "Resolve", "It is over.")
    s.publish(bob, ALL_WORK, [])
    s.is_held(ann, "Another user has resolved it: It is over.")
    ann.sees(ALL_WORK, ".headlines")
    look(ann, "held")
    s.publish(ann, ALL_WORK, [])


def give_good_news_about_more_services(s: Shop, ann: ServicePage, bob: ServicePage) -> None:
    s.become("down", "search")
    write(ann, "checks/search", "Write a note", "The search fails.", impact="major")
    s.publish(ann, "search is down", ["investigating"])
    s.become("down", "mail")
    s.become("up", "search", "mail")
    write(bob, "checks/search", "Write a note", "All works again.")
    assert bob.differences({"checks": "mail,search"}) == []
    s.publish(bob, ALL_WORK, ["monitoring"])
    write(ann, "pages", "Add an update", "It was a bad index.", status="identified")
    s.publish(ann, ALL_WORK, ["monitoring"])


def resolve_during_a_relapse(s: Shop, ann: ServicePage, bob: ServicePage) -> None:
    write(ann, "pages", "Resolve", "It is repaired.")
    write(bob, "checks/search", "Write a note", "We keep watching.")
    s.become("down", "mail")
    s.is_held(ann, "mail is down now.", "mail is still down.")
    ann.sees("will read: mail is down", ".headlines")
    ann.resize(360, 640)
    look(ann, "resolve")
    s.publish(ann, "mail is down", ["investigating"])
    assert s.public()["incidents"][0]["incident_updates"][0]["status"] == "investigating"
    s.is_held(bob, "Another user has resolved it: It is repaired.", "mail is down now.")
    s.publish(bob, "mail is down", ["investigating"])

    s.node.quctl("maintenance", "start", "mail", "--for=1h")
    assert s.expect(["investigating"]) == "mail is down"
    s.node.quctl("maintenance", "end", "mail")
    write(ann, "checks/mail", "Write a note", "Not quite.")
    s.publish(ann, "mail is down", ["investigating"])
    s.become("up", "mail")
    assert s.expect(["monitoring"]) == ALL_WORK


def choose_an_impact(s: Shop, ann: ServicePage, bob: ServicePage) -> None:
    write(ann, "checks/mail", "Write a note", "Almost done.")
    write(bob, "pages", "Add an update", "Messages get lost.", impact="major")
    s.publish(bob, "Problems with mail and search", ["investigating"], ("search", "mail"))
    s.is_held(ann, "Another user has added a note: Messages get lost.")
    s.publish(ann, "Problems with mail and search", ["investigating"], ("search", "mail"))
    write(ann, "pages", "Resolve", "All is delivered.")
    s.publish(ann, ALL_WORK, [])


def withdraw_under_an_update(s: Shop, ann: ServicePage) -> None:
    s.node.quctl("note", "add", "We are closed.", "shop", "--impact=none", "--new")
    ann.sees("We are closed.", "main")
    write(ann, "pages", "Add an update", "Only until noon.")
    s.node.quctl("note", "withdraw", s.rows("note", "list")[-1]["id"])
    ann.click("Publish")
    ann.sees("Another user has withdrawn the note.", "dialog")
    assert ann.value("text") == "Only until noon." and s.expect([]) == ALL_WORK


def test_two_users_handle_one_incident() -> None:
    with shop(2) as (s, (ann, bob)):
        recover_under_a_first_note(s, ann)
        resolve_under_an_update(s, ann, bob)
        s.node.quctl("page", "edit", "public", "--checks", "mail,search,shop")
        give_good_news_about_more_services(s, ann, bob)
        resolve_during_a_relapse(s, ann, bob)
        choose_an_impact(s, ann, bob)
        withdraw_under_an_update(s, ann)


def test_an_update_keeps_the_readers_of_its_thread() -> None:
    def readers_of(text: str) -> list[str]:
        wait_for("the note", lambda: s.rows("note", "list")[-1]["text"] == text)
        return [name for name in ("acme", "zeta") if text in s.node.quctl("page", "show", name).stdout]

    with shop(1) as (s, (page,)):
        s.node.quctl("page", "add", "acme", "--checks", "shop,search")
        s.node.quctl("page", "add", "zeta", "--checks", "mail")
        s.become("down", *SERVICES)
        s.node.quctl("note", "add", "We are on it.", "shop")
        page.sees_card("3 checks")

        write(page, "checks", "Tell customers", "A disk was full.")
        page.sees("A page that shows mail does not have this thread.", "dialog")
        wait_for("the ticks", lambda: page.differences({"checks": "search,shop"}) == [])
        look(page, "readers")
        page.submit("Publish")
        assert readers_of("A disk was full.") == ["acme"]

        write(page, "checks/search", "Write a note", "It is emptier.")
        page.submit("Publish")
        assert readers_of("It is emptier.") == ["acme"]

        write(page, "checks/mail", "Write a note", "Mail has the same cause.")
        page.submit("Publish")
        assert readers_of("Mail has the same cause.") == ["acme", "zeta"]


def test_an_explanation_keeps_the_readers_of_the_outage() -> None:
    with shop(1) as (s, (page,)):
        s.node.quctl("page", "add", "acme", "--checks", "shop,search")
        s.node.quctl("page", "add", "zeta", "--checks", "mail")
        s.become("down", *SERVICES)
        s.node.quctl("note", "add", "We are on it.", "shop")
        s.become("up", *SERVICES)
        s.node.quctl("note", "add", "It works.", "shop", "--status=resolved")
        wait_for("the history", lambda: sum(bool(row["end"]) for row in s.rows("history")) == len(SERVICES))

        write(page, "checks/shop", "Write a note", "This loads the forms of notes.")
        page.run(LOAD + """
            scope.close();
            const [outages] = await (await load("host.js")).call("ListIncidents", {}, "", 0);
            await (await load("forms/note.js")).explainOutages(outages);""")
        page.until("return scope.open")
        wait_for("the ticks", lambda: page.differences({"checks": "search,shop"}) == [])
        page.fill(text="A disk was full.")
        page.submit("Publish")
        wait_for("the note", lambda: "A disk was full." in s.node.quctl("page", "show", "acme").stdout)
        assert "A disk was full." not in s.node.quctl("page", "show", "zeta").stdout


def test_investigating_reports_trouble_with_a_service_that_works() -> None:
    with shop(1) as (s, (page,)):
        write(page, "checks/shop", "Write a note", "Payments fail.", status="investigating")
        page.sees("will read: Problems with shop", ".headlines")
        page.submit("Publish")
        wait_for("the note", lambda: s.rows("note", "list"))
        summary = s.public()
        assert summary["status"] == {"indicator": "minor", "description": "Problems with shop"}, summary
        assert [incident["status"] for incident in summary["incidents"]] == ["investigating"], summary


def test_a_false_alarm_counts_no_note_of_a_later_incident() -> None:
    with shop(1, calm="1s") as (s, (page,)):
        s.become("down", "shop")
        s.become("up", "shop")
        next_second()
        s.become("down", "shop")
        assert len({row["id"] for row in s.rows("history", "shop") if row["kind"] == "outage"}) == 2
        s.node.quctl("note", "add", "This one is real.", "shop")
        page.go("history")
        page.click("False alarm")
        page.sees("Nothing about it stays on the status pages.", "dialog")


def test_a_note_goes_to_the_outages_of_its_card() -> None:
    with shop(1, calm="1s") as (s, (page,)):
        s.become("down", "shop", "search")
        s.become("up", "search")
        next_second()
        s.become("down", "search")
        s.become("up", "shop", "search")
        rows = sorted((row for row in s.rows("history") if row["kind"] == "outage"), key=lambda row: row["start"])
        latest = {row["check"]: row["id"] for row in rows}
        assert len(rows) == 3, rows

        page.go("checks?incident=shop")
        page.click("Tell customers")
        page.sees("Status pages show this note with the outage", "dialog")
        page.submit("Publish", text="A disk was full.")
        [note] = wait_for("the note", lambda: s.rows("note", "list"))
        assert sorted(each["id"] for each in note["incidents"]) == sorted(latest.values()), (note, rows)

        s.node.quctl("check", "remove", "search")
        page.go("history?check=search")
        page.sees("False alarm")
        assert "Write a note" not in page.buttons()


def test_a_relapse_keeps_the_published_steps() -> None:
    def steps() -> list[tuple[str, ...]]:
        [incident] = s.public("api/v2/incidents.json")["incidents"]
        return [(step["id"], step["created_at"], step["status"], step["body"]) for step in incident["incident_updates"]]

    with shop(0) as (s, _):
        s.become("down", "shop")
        s.node.quctl("note", "add", "We are on it.", "shop")
        for state in "up", "down", "up":
            published = steps()
            s.become(state, "shop")
            assert steps()[1:] == published
        assert [step[2:] for step in steps()][:2] == [("monitoring", "shop is no longer down."),
                                                      ("investigating", "shop is down again.")]


def outages(s: Shop) -> list[tuple[int, bool]]:
    """For each row of shop, the number of its outages, and whether they count."""
    return [(row["outages"], not row.get("withdrawn_by")) for row in s.rows("history", "shop")
            if row["kind"] == "outage"]


def test_an_outage_is_withdrawn_alone() -> None:
    with shop(1) as (s, (page,)):
        for _ in range(2):
            s.become("down", "shop")
            s.become("up", "shop")
        s.node.quctl("note", "add", "We are sorry.", "shop", "--status=resolved")
        real, mistyped = s.rows("history", "shop", "--separate")
        assert outages(s) == [(2, True)]

        page.go("history")
        page.click("False alarm")
        page.fill(reason="mistyped")
        page.click("Withdraw")
        page.sees("Choose the outage", "dialog")
        page.fill(outage=mistyped["start"])
        for text in "This stays on the status pages", "We are sorry.", f"down for {real['down']}s":
            page.sees(text, "dialog [role=status].stack")
        look(page, "withdraw")
        page.submit("Withdraw")
        page.sees(f"false alarm of {mistyped['down']}s", "main")
        page.sees(f"down for {real['down']}s", "main")
        assert outages(s) == [(1, True), (1, False)]
        report, = s.rows("report", "shop")
        assert (report["down"], report["withdrawn"]) == (real["down"], mistyped["down"]), report

        s.become("down", "shop", "search")
        first, withdrawn, later = s.rows("history", "shop")
        assert later["id"] != withdrawn["id"] and later["start"] > withdrawn["end"], later
        assert outages(s) == [(1, True), (1, False), (1, True)]
        page.go("checks")
        page.sees_card("2 checks")
        incident, past = s.public("api/v2/incidents.json")["incidents"]
        assert (past["started_at"], past["status"]) == (first["start"], "resolved"), past
        assert incident["started_at"] > withdrawn["end"] and "sorry" not in json.dumps(incident), incident
        page.go("history?check=shop")
        page.sees("ongoing", "main")
        look(page, "history")
        page.click("It was real")
        page.sees("Went down 2 times", "main")

        said = s.node.quctl("history", "withdraw", "shop", "--outage", real["start"], "--reason=test").stderr
        assert "1 other outage of this incident still counts" in said and "note withdraw" in said, said
        assert outages(s) == [(1, False), (1, True), (1, True)]
        s.node.quctl("history", "reinstate", "shop", "--outage", real["start"])
        said = s.node.quctl("history", "withdraw", "shop", "--outage", real["start"], "--reason=test", "--whole-row")
        assert re.match("withdrew 2 outages of shop", said.stdout) and outages(s) == [(2, False), (1, True)], said
        page.go("checks/shop")
        page.click("It was real")
        page.submit("Count it", outage=real["start"])
        assert outages(s) == [(1, True), (1, False), (1, True)]


if __name__ == "__main__":
    harness.main(globals())
