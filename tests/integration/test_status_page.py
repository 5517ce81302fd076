# SPDX-License-Identifier: LGPL-2.1-or-later
"""Status pages and notes with real daemons. tests/unit/page/ has the details."""

import json
import os
import pathlib
import re
import subprocess
import tempfile
import time

import harness
from harness import Cluster, TcpTarget, wait_for


def written(node, directory):
    """The text of all files of the page, by path."""
    node.quctl("page", "write", "public", directory)
    return {str(path.relative_to(directory)): path.read_text()
            for path in pathlib.Path(directory).rglob("*") if path.is_file()}


def shows(node, directory, text):
    def files_with_text():
        files = written(node, directory)
        return text in files["index.html"] and files
    return wait_for(f"{text!r} on the page", files_with_text, 40, every=0.5)


def test_an_outage_with_notes_is_on_every_node_and_nothing_private_is():
    target = TcpTarget(port=harness.free_port()).start()
    with Cluster(3, timing="confirm-delay=200ms") as cluster, tempfile.TemporaryDirectory() as www:
        first, second, third = cluster.up().nodes
        for name, tag in ("private-pay", "shop"), ("private-db", "internal"):
            second.quctl("check", "add", "tcp", name, f"127.0.0.1:{target.port}", "--interval=1s", f"--tags={tag}")
        added = second.quctl("page", "add", "public", "--title=A & B", "--tags=shop", "--label=private-pay=Checkout")
        assert "it shows: Checkout\n" in added.stdout, added.stdout
        second.quctl("maintenance", "start", "--all", "--at=2099-01-01T01:00+01:00", "--reason=private reason",
                     "--announce=New <database>")
        shows(second, www, "Checkout is operational")
        shows(second, www, "<b>Response time</b>")
        cluster.all_reach("private-pay")

        target.stop()
        shows(third, www, "Confirmed by 3 of 3 locations")
        second.quctl("note", "add", "A private note", "private-db")
        second.quctl("note", "add", "We are <b>on it", "private-pay", "--title=Payments fail")
        wrong = second.quctl("note", "add", "A mistake", "private-pay", "--status=identified", "--json")
        files = shows(third, www, "A mistake")
        assert sorted(files) == [
            ".page.json", "api/v2/components.json", "api/v2/incidents.json", "api/v2/incidents/unresolved.json",
            "api/v2/status.json", "api/v2/summary.json", "badge.svg", "badge/checkout.availability.svg",
            "badge/checkout.svg", "feed.atom", "index.html", "still.html"]
        assert "We are &lt;b&gt;on it" in files["index.html"] and "New &lt;database&gt;" in files["index.html"]
        assert not re.search(rf"private|127\.0\.0\.1|refused|{first.node_id}", "".join(files.values()))
        incident, = json.loads(files["api/v2/summary.json"])["incidents"]
        assert (incident["name"], incident["status"]) == ("Payments fail", "identified"), incident

        first.quctl("note", "withdraw", json.loads(wrong.stdout)["id"][:8])
        first.quctl("page", "edit", "public", "--label=private-pay=Pay")
        pathlib.Path(www, "badge/own.svg").write_text("<svg/>")
        files = written(first, www)
        assert "A mistake" not in files["index.html"] and "on it" in files["index.html"]
        assert sorted(os.listdir(www + "/badge")) == [
            "checkout.availability.svg", "checkout.svg", "own.svg", "pay.availability.svg", "pay.svg"]

        renamed = "checks: [{name: new, type: tcp, target: 'x:1', tags: [shop]}]"
        preview = first.quctl("config", "diff", "--replace", "-", input=renamed, check=False).stderr
        assert "notes of new\n" in preview and 'loses the label "Pay" of private-pay' in preview, preview
        assert "no longer shows private-pay" in first.quctl("check", "edit", "private-pay", "--tags=x").stderr
        assert 'private-pay as "Pay"' in first.quctl("check", "edit", "private-pay", "--tags=shop").stderr

        wait_for("the open note", lambda: "still open" in first.quctl("status", check=False).stdout)
        assert all("to resolve" not in first.quctl(verb, check=False).stdout for verb in ("status", "doctor"))
        first.quctl("check", "edit", "private-pay", "--invert")
        hint = wait_for("the open note", lambda: re.search(r'"Payments fail" is still open.*run: quctl (.*)',
                                                           first.quctl("status", check=False).stdout))
        assert first.quctl("doctor", check=False).stdout.count(hint[1]) == 1 and "private" not in hint[0]
        first.quctl(*hint[1].split())
        wait_for("no open note", lambda: "still open" not in third.quctl("status", check=False).stdout)

        first.stop()
        second.stop()
        files = shows(third, www, "Status unknown since")
        assert json.loads(files["api/v2/summary.json"])["components"] == []
        third.stop()


def check_notices(node, www):
    """The page shows the check web, which is up."""
    def note(text, *words):
        node.quctl("note", "add", text, *words)
        return json.loads(shows(node, www, text)["api/v2/summary.json"])

    def impacts(summary):
        return summary["status"]["indicator"], sorted(incident["impact"] for incident in summary["incidents"])

    node.quctl("page", "edit", "public", "--description=About us", "--link=Help=https://example.org/?a=b", "--after=2m",
               "--url=https://status.example.org")
    assert 'href="https://example.org/?a=b">Help<' in shows(node, www, "About us")["still.html"]
    assert impacts(note("Closed on Monday.", "web", "--impact=none")) == ("none", ["none"])
    assert impacts(note("Tuesday too.")) == ("none", ["none"])
    wait_for("doctor", lambda: re.search(r'ok +notice +the note "Tuesday', node.quctl("doctor", check=False).stdout))
    assert impacts(note("It is slow.", "web", "--impact=minor")) == ("minor", ["minor", "none"])
    assert impacts(note("Still slow.", "web")) == ("minor", ["minor", "none"])
    notes = json.loads(node.quctl("note", "list", "--json").stdout)
    assert [bool(each.get("keeps_state")) for each in notes[-2:]] == [False, True], notes
    shown = node.quctl("page", "show", "public").stdout
    for text in ("web: Degraded", "https://status.example.org/badge/web.svg", "Tuesday too.", "shorter than 2 min"):
        assert text in shown, shown
    assert impacts(note("Fast again.", "web", "--status=resolved")) == ("none", ["none"])
    said = node.quctl("note", "add", "It works again.", "web", "--status=resolved")
    assert 'resolves the note "Tuesday too."' in said.stderr, said
    shows(node, www, "It works again.")
    node.quctl("note", "withdraw", said.stdout.split()[2])
    wait_for("the withdrawal", lambda: "It works again." not in written(node, www)["index.html"], 40, every=0.5)
    assert impacts(note("Wednesday too.")) == ("none", ["none"])
    assert impacts(note("Open again.", "web", "--status=resolved")) == ("none", [])


def preview(node, method, *arguments):
    done = subprocess.run(["busctl", "--json=short", f"--address=unix:path={node.socket}", "call", "org.quptime1",
                           "/org/quptime1", "org.quptime1.Manager", method, *map(str, arguments)],
                          capture_output=True, text=True, check=False)
    return done.stderr or {key: value["data"] for key, value in json.loads(done.stdout)["data"][0].items()}


def check_previews(node):
    """The page shows the check web, which is up, and has no open note."""
    def stored():
        return [node.quctl(noun, "list", "--json").stdout for noun in ("page", "note")]

    def of_note(*fields):
        return preview(node, "PreviewNote", "sa{sv}", "", len(fields) // 3, *fields)

    before = stored()
    shown = of_note("text", "s", "It is <slow>.", "checks", "as", 1, "web", "impact", "s", "minor")
    assert shown["state"] == "degraded" and "It is &lt;slow&gt;." in shown["html"], shown
    assert f'<section class="card open degraded" id="{shown["anchor"]}">' in shown["html"]
    assert 'no check "nope"' in of_note("text", "s", "Slow.", "checks", "as", 1, "nope")
    shown = preview(node, "PreviewPage", "sa{sv}", "", 3, "name", "s", "neu",
                    "checks", "as", 1, "web", "language", "s", "de")
    assert shown["state"] == "up" and f"<h1>{shown['headline']}</h1>" in shown["html"] and 'lang="de"' in shown["html"]
    assert "time_zone" in preview(node, "PreviewPage", "sa{sv}", "public", 1, "time_zone", "s", "Nowhere")
    shown = preview(node, "GetPageHeadline", "s", "public")
    assert (shown["headline"], shown["at_root"], shown["html"]) == ("web is operational", True, ""), shown
    assert stored() == before

    said = node.quctl("note", "add", "Support is closed.", "--all")
    assert said.stdout.count("\n") == 1 and 'headline of page public is now "Service disruption"' in said.stderr, said
    node.quctl(*re.search(r'run "quctl (.*)"', said.stderr)[1].split())
    assert preview(node, "GetPageHeadline", "s", "public")["state"] == "up"
    assert node.quctl("note", "add", "It is open.", "--all", "--status=resolved", "--impact=none").stderr == ""


def test_one_outage_stays_one_incident():
    def coming(method, *change):
        done = subprocess.run(["busctl", "--json=short", f"--address=unix:path={node.socket}", "call", "org.quptime1",
                               "/org/quptime1", "org.quptime1.Manager", "PreviewChange", "sa{sv}", method, "1",
                               *map(str, change)], capture_output=True, text=True, check=False)
        return done.stderr or [row["headline"]["data"] for row in json.loads(done.stdout)["data"][0]]

    with Cluster(1, timing="confirm-delay=200ms") as cluster, tempfile.TemporaryDirectory() as www:
        node, = cluster.up().nodes
        for name in "cart", "login", "hidden":
            node.quctl("check", "add", "tcp", name, "127.0.0.1:1", "--interval=1s")
        node.quctl("page", "add", "public", "--checks=cart,login")
        wait_for("all", lambda: "3 of 3 checks are down" in node.quctl("status", "--summary", check=False).stdout)
        said = node.quctl("ack", "cart", "hidden")
        assert said.stdout.count("\n") == 1 and "login failed at the same time, and is not acknowledged" in said.stderr
        assert node.quctl("ack", "login").stderr == ""

        too_early = "Done.", "cart", "--status=resolved"
        for words in ("On it.", "cart"), ("Found it.", "login"), too_early, ("Not yet.", "login"):
            node.quctl("note", "add", *words)
            files = shows(node, www, words[0])
            assert len(json.loads(files["api/v2/incidents.json"])["incidents"]) == 1, words
        node.quctl("note", "add", "Over.", "login", "--status=resolved")

        assert coming("DisableCheck", "targets", "as", 1, "hidden") == []
        assert coming("DisableCheck", "targets", "as", 1, "cart") == ["login is down"]
        assert coming("RemoveCheck", "targets", "as", 2, "cart", "login") == ["No services are listed"]
        assert 'no check "nope"' in coming("RemoveCheck", "targets", "as", 2, "cart", "nope")
        assert "has no preview" in coming("RemoveNode", "targets", "as", 1, "cart")
        said = node.on_terminal("check disable cart")
        assert 'The headline of page public is now "login is down".' in said and "quctl ack" in said, said
        assert "headline" not in node.on_terminal("check remove hidden")
        assert 'is now "All services are paused"' in node.on_terminal("check disable login")

        node.quctl("check", "edit", "cart", "--invert")
        node.quctl("check", "enable", "cart")
        shows(node, www, "All monitored services are operational")
        assert coming("AddWindow", "fields", "a{sv}", 1, "all", "b", "true") == ["cart is in maintenance"]
        assert 'will say "cart is in maintenance"' in node.on_terminal("maintenance start cart --at +2h")
        assert 'is now "cart is in maintenance"' in node.on_terminal("maintenance start --all")
        assert "0 of 2" not in shows(node, www, "cart is in maintenance")["index.html"]


def test_a_thread_on_two_pages():
    with Cluster(1, timing="confirm-delay=200ms") as cluster, tempfile.TemporaryDirectory() as www:
        node, = cluster.up().nodes
        for page, name, options in ("other", "cart", ["--invert"]), ("public", "api", []):
            node.quctl("check", "add", "tcp", name, "127.0.0.1:1", "--interval=1s", *options)
            node.quctl("page", "add", page, "--checks", name)
        shows(node, www, "api is down")
        node.quctl("note", "add", "Both fail.", "api", "cart")
        shows(node, www, "Both fail.")
        node.quctl("check", "edit", "api", "--invert")
        shows(node, www, "api is operational")
        noted = int(time.time())
        wait_for("a later second than the recovery", lambda: int(time.time()) > noted)
        said = node.on_terminal("note add Why. api --status=identified")
        assert 'page public is now "api is operational"' in said and "page other" not in said, said
        said = node.on_terminal("note add Over. api --status=resolved")
        assert said.count("headline of page public") == said.count("headline of page other") == 1, said


def test_a_window_on_everything_holds_the_nodes_without_counting_them():
    with Cluster(3) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "tcp", "cart", "127.0.0.1:1", "--interval=1s", "--invert")
        node.quctl("maintenance", "start", "--all")

        def rows():
            listed = json.loads(node.quctl("--json=short", "check", "list").stdout)
            return [(row["state"], [hold["kind"] for hold in row["holds"]]) for row in listed]

        wait_for("four checks in maintenance", lambda: rows() == [("up", ["maintenance"])] * 4)
        said = node.on_terminal("status")
        assert "1 check is up" in said, said


def check_failed_write(node, www):
    """One file that cannot be written leaves no other one out of date."""
    index, badge = pathlib.Path(www, "index.html"), pathlib.Path(www, "badge/web.svg")
    index.unlink()
    index.mkdir()
    badge.write_text("outdated")
    assert node.quctl("page", "write", "public", www, check=False).returncode == 1
    assert "<title>web: " in badge.read_text()
    index.rmdir()


def test_static_files_do_not_stay_green_without_the_daemon():
    target = TcpTarget(port=harness.free_port()).start()
    with Cluster(1, timing="confirm-delay=200ms") as cluster, tempfile.TemporaryDirectory() as www:
        node, = cluster.up().nodes
        node.quctl("check", "add", "tcp", "web", f"127.0.0.1:{target.port}")
        node.quctl("page", "add", "public", "--checks=web")
        shows(node, www, "web is operational")
        check_failed_write(node, www)
        check_notices(node, www)
        check_previews(node)
        assert node.quctl("page", "write", "typo", www, check=False).returncode == 1
        assert "web is operational" in pathlib.Path(www, "index.html").read_text()

        node.stop()
        assert node.quctl("page", "write", "public", www, check=False).returncode == 3
        assert "<h1>Status unknown since" in pathlib.Path(www, "index.html").read_text()
        assert "Not observed" in pathlib.Path(www, "badge/web.svg").read_text()

        node.start()
        cluster.settled()
        page_id = json.loads(node.quctl("page", "list", "--json").stdout)[0]["id"]
        node.quctl("page", "write", page_id, node.dir / "by-id")
        node.quctl("page", "remove", "public")
        for page, folder in (("public", pathlib.Path(www)), (page_id, node.dir / "by-id")):
            assert node.quctl("page", "write", page, folder, check=False).returncode == 1
            assert not [path for path in folder.rglob("*") if path.is_file()]


def test_services_that_fail_within_a_second_have_one_id():
    target, names, ids = TcpTarget(port=harness.free_port()).start(), [f"c{i}" for i in range(12)], set()

    def all_are_published():
        incidents = json.loads(written(node, cluster.base / "www")["api/v2/incidents.json"])["incidents"]
        ids.update(incident["id"] for incident in incidents)
        return sum(len(incident["components"]) for incident in incidents) == len(names)

    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        node = cluster.up().nodes[0]
        for name in names:
            node.quctl("check", "add", "tcp", name, f"127.0.0.1:{target.port}", "--interval=1s", "--tags=shop")
        node.quctl("page", "add", "public", "--tags=shop")
        for name in names:
            cluster.all_see(name, "up")
        time.sleep(2 - time.time() % 1)  # the probes are spread by now, and their verdicts fall into one second
        target.stop()
        wait_for("the outages", all_are_published, every=0.02)
        time.sleep(2)  # from now on, the history has them too
        assert all_are_published() and len(ids) == 1, ids


if __name__ == "__main__":
    harness.main(globals())
