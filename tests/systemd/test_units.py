# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of the kind "unit"."""

import os

import bed


def write(node, units):
    node.sh("".join(f"printf '{text}\n' >/run/systemd/system/{name}\n" for name, text in units.items()) +
            "systemctl daemon-reload")


def test_mistakes():
    node = bed.shared().cluster()
    for arguments, reason in ((("app.service",), "--nodes: name the one node"),
                              (("app", "--nodes", node.node_id), "full name of a unit")):
        assert reason in node.quctl("check", "add", "unit", "app", *arguments, check=False).stderr


def test_a_service():
    """The interval is a day, so a change can only come from a signal."""
    node = bed.shared().cluster()
    node.sh("ln -s app.service /run/systemd/system/alias.service")
    write(node, {"app.service": "[Service]\nExecStart=sleep infinity",
                 "slow.service": "[Service]\nType=notify\nExecStart=sleep infinity"})
    with node.own_checks("unit", {name: f"{name}.service" for name in ("app", "alias", "slow", "later")},
                         "--interval", "24h", "--timeout", "2s"):
        node.expect_all({"app": ("down", "inactive (dead)"), "later": ("down", "no such unit")})
        node.sh("systemctl start --no-block app slow; systemd-run -u later sleep infinity")
        node.expect_all({"app": ("up", ""), "alias": ("up", ""), "later": ("up", ""),
                         "slow": ("down", "activating (start)")})
        assert "The probe succeeded." in node.quctl("check", "edit", "app", "--dry-run").stdout
        assert "failed: activating (start)" in node.quctl("check", "edit", "slow", "--dry-run", check=False).stdout

        node.systemctl("daemon-reexec")
        node.systemctl("stop", "slow")
        node.expect("slow", "down", "inactive")
        node.sh("""for name in $(busctl list --unique | awk '$3 == "quptimed" { print $1 }'); do
            runuser -u nobody -- busctl emit --destination=$name /org/freedesktop/systemd1/unit/later_2eservice \\
                org.freedesktop.DBus.Properties PropertiesChanged 'sa{sv}as' org.freedesktop.systemd1.Unit \\
                2 ActiveState s failed SubState s failed 0 || exit; done; test -n "$name" """)
        node.systemctl("kill", "-s", "KILL", "app")
        node.expect_all({"app": ("down", "failed (signal): killed by SIGKILL"),
                         "alias": ("down", "failed (signal)")})
        assert node.check_state("later")["ok"] == 1, "a forged signal was believed"


def test_a_crash_names_its_status():
    node = bed.shared().cluster()
    write(node, {"crash.service": '[Service]\nExecStart=sh -c "exit 7"\nRestart=on-failure\nRestartSec=1h'})
    with node.own_checks("unit", {"crash": "crash.service"}, *bed.FAST):
        node.systemctl("start", "crash")
        node.expect("crash", "down", "crashed with status 7, and restarts")
        node.systemctl("stop", "crash")


def test_timers():
    node = bed.shared().cluster()
    job, once = "[Service]\nType=oneshot\nExecStart=", "OnActiveSec=10ms\nOnCalendar=2099-01-01"
    cases = {
        "good": (once, job + "true", "up", ""),
        "fails": (once, job + "test -e /run/mended", "down", "fails.service failed (exit-code): exit status 1"),
        "hangs": ("OnCalendar=*:*:*", job + "sleep infinity", "down", "hangs.service is still running"),
        "drags": ("OnActiveSec=10ms\nOnUnitActiveSec=1", job + "sleep infinity", "down", "is still running"),
        "works": (once, job + "sleep infinity", "up", ""),
        "blocked": (once, job + "true\n[Unit]\nRequires=fails.service\nAfter=fails.service", "down", "did not start"),
        "over": ("OnUnitActiveSec=1h", job + "true", "down", "no next time"),
    }
    write(node, {**{f"{name}.timer": f"[Timer]\nAccuracySec=1ms\n{case[0]}" for name, case in cases.items()},
                 **{f"{name}.service": case[1] for name, case in cases.items()}})
    timers = {name: f"{name}.timer" for name in cases}
    with node.own_checks("unit", timers, *bed.FAST):  # no signal says that time has passed
        node.systemctl("start", *timers.values())
        node.expect_all({name: case[2:] for name, case in cases.items()})
        node.sh("touch /run/mended; systemctl start blocked; systemctl stop good.timer")
        node.expect_all({"fails": ("up", ""), "blocked": ("up", ""), "good": ("down", "inactive")})


def test_a_reboot_is_no_outage():
    """The daemon runs before and after these units. With QUPTIME_LONG=1, the boot never ends."""
    node = bed.shared().cluster()
    units = {"gate": "After=quptime.service dbus.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nTimeoutStopSec=90\n"
                     "ExecStop=sh -c 'while test -e /run/open; do sleep 0.5; done'\n"
                     "ExecStart=sh -c 'until test -e /run/open; do sleep 0.5; done'",
             "late": "After=gate.service\n[Service]\nExecStart=sleep infinity",
             "rude": "After=gate.service\n[Service]\nExecStart=sleep infinity\nKillSignal=KILL",
             "broken": "[Service]\nExecStartPre=test -e /run/open\nExecStart=sleep infinity",
             "forgotten": "[Service]\nExecStart=sleep infinity"}
    for name, text in units.items():
        node.sh(f"cat >/etc/systemd/system/{name}.service", input=f"[Unit]\n{text}\n")
    node.sh("touch /run/open; systemctl add-wants multi-user.target gate late rude broken; systemctl start " + " ".join(units))
    other = next(one for one in bed.shared().nodes if one is not node)
    with node.own_checks("unit", {name: f"{name}.service" for name in units}, "--interval", "24h", "--timeout", "1s"):
        other.expect_all({name: ("up", "") for name in units})
        node.systemctl("reboot", check=False)
        other.expect_all({name: ("up", "the host is shutting down") for name in ("late", "rude")})
        node.sh("rm /run/open", check=False)
        other.expect_all({name: ("up", "the host is booting") for name in units} | {"broken": ("down", "failed")})
        if os.environ.get("QUPTIME_LONG"):
            bed.wait_for("the limit", lambda: other.check_state("late")["state"] == "down", 320, every=10)
        node.sh("touch /run/open")
        other.expect_all({"late": ("up", ""), "forgotten": ("down", "inactive")})
    node.sh("rm /run/open; systemctl disable --now gate late rude broken; systemctl reset-failed")


def test_a_silent_bus_is_no_outage():
    node = bed.shared().cluster()
    bus = node.show("MainPID", "dbus")
    node.run("kill", "-STOP", bus)
    try:
        with node.own_checks("unit", {"journal": "systemd-journald.service"}, *bed.FAST):
            node.expect("journal", "unknown", "cannot ask systemd")
            node.run("kill", "-KILL", bus)
            node.expect("journal", "up")
    finally:
        node.run("kill", "-CONT", bus, check=False)
    bed.wait_for("the daemon is back on the bus", node.status)


if __name__ == "__main__":
    bed.main_of(globals())
