# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime monitors itself: three booted nodes, logind and a mail server. QUPTIME_LONG=1 uses the real durations."""

import os
import time

import bed
from bed import WORLD, harness, wait_for

LONG = bool(os.environ.get("QUPTIME_LONG"))
# QUORUM waits for an election and a third of no-quorum. node-silent is well above that, as it is by default.
TIMING = "node-silent=15s,no-quorum=15s,grace=20s,gather=1s,confirm-delay=300ms,heartbeat-url=2s"


def expect(smtp, *subjects, seconds=100):
    """These mails, and no others since the last call."""
    begin = time.monotonic()
    wait_for(str(subjects), lambda: len(smtp.mails) >= len(subjects), seconds, every=0.5)
    assert smtp.subjects() == list(subjects), smtp.subjects()
    print(f"# {subjects} after {time.monotonic() - begin:.0f} s", flush=True)
    return [smtp.mails.pop(0).text for _ in subjects]


def reboot(b):
    master = b.settled()
    other = next(node for node in b.nodes if node is not master)
    wait_for("an inhibitor", lambda: "quptime" in master.sh("systemd-inhibit --list"), every=0.5)
    other.sh("runuser -u nobody -- busctl emit --destination org.quptime1 /org/freedesktop/login1 "
             "org.freedesktop.login1.Manager PrepareForShutdown b true")

    # The node stays away until its check is down. A faster reboot would prove nothing.
    master.systemctl("disable", "quptime")
    master.reboot()
    wait_for("down", lambda: other.check_state(master.name)["state"] == "down", 100, every=2)
    windows = other.quctl("maintenance", "list").stdout
    assert f"reboot-{master.name}" in windows and f"reboot-{other.name}" not in windows, windows
    log = master.log(200, "-u", "quptime")
    assert log.rindex("no longer master") < log.rindex("The host is shutting down.") < log.rindex("Stopped."), log

    master.systemctl("enable", "--now", "quptime")
    wait_for("up and hidden", lambda: other.status()["checks"] == [], 60, every=2)
    return other


def test_reboot_power_failure_and_lost_quorum():
    if bed.available():
        return bed.available()
    with bed.Bed(3) as b:
        for node in [] if LONG else b.nodes:
            node.drop_in("quptime.service", f"[Service]\nEnvironment=QUPTIME_TIMING={TIMING}\n")
        smtp = harness.SmtpReceiver(WORLD, 25, b.world).start()
        heartbeat = harness.HttpTarget(WORLD, 8080, b.world).start()
        first = b.form_cluster()
        assert sorted(peer["name"] for peer in first.status()["peers"]) == ["n1", "n2", "n3"]
        first.quctl("alert", "add", "smtp", "ops", "--host", WORLD, "--port", 25, "--from", "quptime@example.com",
                    "--to", "ops@example.com", "--starttls=false", "--default")
        first.quctl("cluster", "edit", "--heartbeat-url", heartbeat.url)

        victim = reboot(b)

        victim.power_off()
        expect(smtp, f"DOWN {victim.name}")
        victim.boot()
        expect(smtp, f"RECOVERED {victim.name}")

        lone, *others = b.nodes
        for node in others:
            node.power_off()
        wait_for("no quorum", lambda: not lone.status()["quorum"], every=1)
        calls = heartbeat.requests
        (text,) = expect(smtp, f"NO QUORUM {lone.name}", seconds=350)
        assert f"cannot reach {others[0].name} and {others[1].name}" in text, text
        assert heartbeat.requests == calls > 0

        wait_for("its journal", lambda: f"NO QUORUM of {lone.name} to ops@example.com was delivered" in lone.log(), every=1)
        lone.systemctl("restart", "quptime")
        others[0].boot()
        expect(smtp, f"QUORUM {lone.name}", f"DOWN {others[1].name}", seconds=150)
        assert heartbeat.requests > calls
    return None


if __name__ == "__main__":
    harness.main(globals())
