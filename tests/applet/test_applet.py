# SPDX-License-Identifier: LGPL-2.1-or-later
"""The real applet, in a window under Xvfb, against real daemons."""

import os
import subprocess

import desktop
from desktop import Desktop, harness, wait_until
from harness import Cluster, HttpTarget, free_port

FAST = ("--interval", "1s", "--timeout", "500ms")
TIMING = "confirm-delay=200ms,round-slack=200ms"
GONE = "The daemon is not reachable."


def on_a_desktop(test):
    """What cannot run here says so."""
    def run():
        reason = desktop.missing()
        if reason:
            return reason
        with Desktop() as d:
            test(d)
        return None
    run.__name__ = test.__name__
    return run


@on_a_desktop
def test_shows_checks_notifies_and_finds_the_daemon_again(d):
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        web = HttpTarget().start()
        node.quctl("check", "add", "http", "<b>web</b> & co", web.url, "--interval", "2s")
        node.quctl("check", "add", "tcp", "absent", f"127.0.0.1:{free_port()}", *FAST)
        cluster.all_see("<b>web</b> & co", "up")
        cluster.all_see("absent", "down")

        d.start(f"--address={node.socket}")
        wait_until("both rows, down first", lambda: d.names() == ["absent", "<b>web</b> & co"])
        wait_until("no problem", lambda: d.line("problem") == "")
        wait_until("live values", lambda: [row[5] for row in d.rows()] == ["0/1", "1/1"])
        wait_until("the summary", lambda: f"2 checks, 1 down, 0 unknown · master {node.name}" in d.line("summary"))
        assert "quorum yes (1 of 1 live, need 1)" in d.line("summary"), d.shown()
        assert "refused" in d.rows()[0][6], d.rows()
        wait_until("it is drawn", lambda: len(set(d.screen()[2])) > 50)
        assert d.told() == [], "what was so before is no news"

        # a flip, there and back
        web.status = 500
        wait_until("web is shown down", lambda: d.names("down") == ["<b>web</b> & co", "absent"])
        down = wait_until("a notification", d.told)[0]
        assert down[0] == "‹b›web‹/b› ＆ co is DOWN" and "500" in down[1] and down[2] == 2, down
        web.status = 200
        wait_until("web is shown up", lambda: d.names("up") == ["<b>web</b> & co"])
        up = wait_until("another", lambda: d.told()[1:])[0]
        assert up[0].endswith("is up again") and up[2] == 1, up

        # what appears and goes is followed
        node.quctl("check", "add", "tcp", "one more", f"127.0.0.1:{free_port()}", *FAST)
        wait_until("it appears", lambda: "one more" in d.names())
        node.quctl("check", "remove", "one more")
        wait_until("it goes", lambda: "one more" not in d.names())

        # without the daemon, and what flips meanwhile
        before = len(d.told())
        node.stop()
        wait_until("it says so", lambda: d.line("problem") == GONE)
        assert len(d.names()) == 2, "what was known stays"
        web.status = 500
        node.start()
        wait_until("it is back", lambda: d.line("problem") == "")
        wait_until("web is down", lambda: len(d.names("down")) == 2)
        assert wait_until("notified once", lambda: d.told()[before:])[0][0].endswith("is DOWN")
        web.stop()


@on_a_desktop
def test_on_the_system_bus(d):
    d.system.start()
    d.start()
    wait_until("no daemon", lambda: d.line("problem") == GONE)
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.nodes[0]
        command = [str(harness.QUPTIMED)]

        def start():
            with open(node.log, "ab") as log:
                node.process = subprocess.Popen(
                    command, env={**node.env(), "DBUS_SYSTEM_BUS_ADDRESS": d.system.address}, stdin=subprocess.DEVNULL,
                    stdout=log, stderr=log, preexec_fn=harness.die_with_parent)

        start()
        wait_until("it waits for init", lambda: "quctl init" in d.line("summary"))
        wait_until("the banner has the command", lambda: "quctl init" in d.line("problem"))
        node.init(cluster.secret)
        wait_until("no problem", lambda: d.line("problem") == "")
        node.quctl("check", "add", "tcp", "absent", f"127.0.0.1:{free_port()}", *FAST)
        wait_until("down", lambda: d.names("down") == ["absent"])
        node.stop()
        wait_until("no daemon", lambda: d.line("problem") == GONE)
        start()
        wait_until("again", lambda: d.line("problem") == "")
        d.system.stop()
        wait_until("no bus", lambda: d.line("problem") == GONE)
        d.system.start()
        wait_until("both again", lambda: d.line("problem") == "" and d.names() == ["absent"])


@on_a_desktop
def test_keys_alone_are_enough(d):
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        for name in ("alpha", "beta", "gamma"):
            node.quctl("check", "add", "tcp", name, f"127.0.0.1:{free_port()}", *FAST)
        d.start(f"--address={node.socket}")
        wait_until("three rows", lambda: d.names("down") == ["alpha", "beta", "gamma"])
        wait_until("arrows choose at once", lambda: d.keys("Down") or d.line("detail"))
        d.keys("End")
        wait_until("the last", lambda: d.line("detail").startswith("gamma · tcp "))
        wait_until("its votes", lambda: "0 of 1 nodes report up" in d.line("detail"))
        d.keys("ctrl+f")
        d.keys("b", "e", "t")
        wait_until("those that were searched for", lambda: d.names() == ["beta"])
        d.keys("Escape")
        wait_until("all again", lambda: len(d.names()) == 3)
        wait_until("arrows work again", lambda: d.keys("Home") or d.line("detail").startswith("alpha"))
        d.keys("F5")
        d.keys("ctrl+q")
        d.applet.wait(timeout=harness.HANG_SECONDS)
        assert d.applet.returncode == 0, (d.applet.returncode, d.said())


@on_a_desktop
def test_arrows_work_in_a_table_that_was_empty(d):
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        d.start(f"--address={node.socket}")
        wait_until("an empty table", lambda: "0 checks" in d.line("summary") and d.line("problem") == "")
        node.quctl("check", "add", "tcp", "alpha", f"127.0.0.1:{free_port()}", *FAST)
        wait_until("a row", lambda: d.names() == ["alpha"])
        wait_until("arrows choose at once", lambda: d.keys("Down") or d.line("detail").startswith("alpha"))


@on_a_desktop
def test_options_and_one_instance(d):
    version = d.run("--version")
    assert version.returncode == 0 and version.stdout.startswith("quptime-applet "), version
    text = d.run("--help")
    assert text.returncode == 0 and "--address=ADDRESS" in text.stdout and "--dump" not in text.stdout, text
    assert d.run("--session", "--address=/nowhere").returncode == 2
    assert d.run("--nonsense").returncode == 1
    assert d.run("--quit").returncode == 0, "nothing to end"

    d.start("--background", "--address=/nowhere/at/all", wait=False)
    d.wait_for_name()
    refused = d.run("--session")
    assert refused.returncode == 1 and "already running" in refused.stderr, refused
    assert d.window() is None
    assert d.run().returncode == 0
    wait_until("the first one shows its window", d.window)
    wait_until("it says so", lambda: "/nowhere/at/all" in d.line("problem"))
    d.keys("ctrl+w")
    wait_until("it hides", lambda: d.window() is None)
    d.alive()
    assert d.run("--quit").returncode == 0
    d.applet.wait(timeout=harness.HANG_SECONDS)
    assert d.applet.returncode == 0, d.said()


@on_a_desktop
def test_is_dark_where_the_desktop_prefers_it(d):
    portal = d.spawn([os.environ.get("QUPTIME_FAKE_PORTAL", str(harness.BUILD / "tests/applet/applet-fake-portal"))],
                     env=d.env, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    assert portal.stdout.readline()
    d.start("--address=/nowhere")
    wait_until("a dark window", lambda: d.brightness() < 90)
    portal.stdin.write(b"light\n")
    portal.stdin.close()
    wait_until("a light window", lambda: d.brightness() > 150)
    portal.stdout.close()


@on_a_desktop
def test_the_session_bus_starts_it(d):
    (d.base / "services" / f"{desktop.ID}.service").write_text(
        f"[D-BUS Service]\nName={desktop.ID}\nExec={desktop.APPLET} --gapplication-service\n")
    subprocess.run(["gdbus", "call", "--session", "--dest", desktop.ID, "--object-path", "/org/quptime/Applet1",
                    "--method", "org.freedesktop.Application.Activate", "{}"], env=d.env, check=True, stdout=subprocess.DEVNULL,
                   timeout=harness.HANG_SECONDS)
    wait_until("a window", lambda: d.window(alive=False))
    assert d.run("--quit").returncode == 0
    wait_until("no window", lambda: not d.window(alive=False))


@on_a_desktop
def test_thousands_of_rows(d):
    fake = os.environ.get("QUPTIME_FAKE_DAEMON", str(harness.BUILD / "tests/unit/ctl/ctl-fake-daemon"))
    d.system.start()
    daemon = d.spawn([fake, f"--bus={d.system.address}", f"--log={d.base}/calls", "--checks=5000", "--evil"],
                     stdout=subprocess.PIPE)
    assert daemon.stdout.readline()
    d.start()
    wait_until("all of them", lambda: d.line("rows") == "5000")
    wait_until("their summary", lambda: "4999 down" in d.line("summary"))
    wait_until("the failing alert", lambda: d.line("alerts").startswith("Alert oncall is failing"))
    assert not {c for c in d.shown() if ord(c) in (0x1b, 0x9b, 0x202e)}, "harmful characters"
    # widgets are made for what is in sight alone: there are fewer cells than rows
    wait_until("a row is chosen", lambda: d.keys("Down") or d.line("detail"))
    assert 100 < int(d.line("cells")) < 5000, d.line("cells")
    daemon.stdout.close()


if __name__ == "__main__":
    harness.main(globals())
