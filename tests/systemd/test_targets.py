# SPDX-License-Identifier: LGPL-2.1-or-later
"""The systemd targets, with the failover unit of docs/targets.md. The long form waits the real 30 seconds."""

import functools
import os
import re
import time

import bed
from bed import wait_for

LONG = bool(os.environ.get("QUPTIME_LONG"))
DELAY = 30 if LONG else 4
UNIT = re.search(r"```ini\n(.*?)```", (bed.ROOT / "docs" / "targets.md").read_text(), re.S)[1]
MASTER, UP, DOWN = "quptime-master.target", "quptime-up@homepage.target", "quptime-down@homepage.target"


def active(node):
    return {MASTER, UP, DOWN} & set(node.systemctl("list-units", "--state=active", "quptime-*.target").stdout.split())


def has_address(node):
    return "192.0.2.100" in node.sh("ip address")


def holder(nodes):
    found = wait_for("the address", lambda: [node for node in nodes if has_address(node)], DELAY + 30, every=1)
    assert len(found) == 1, [node.name for node in found]
    return found[0]


@functools.cache
def enabled():
    shared = bed.shared()
    assert not active(shared.cluster()), "targets are off by default"
    for node in shared.nodes:
        if not LONG:
            node.drop_in("quptime.service", f"[Service]\nEnvironment=QUPTIME_TIMING=master-target={DELAY}s\n")
        node.sh("cat >/etc/systemd/system/failover.service; echo 'targets: true' >>/etc/quptime/node.yaml;"
                "systemctl enable failover; systemctl restart quptime", input=UNIT.replace("@web.", "@homepage."))
    return shared


def test_only_the_daemon_starts_targets_and_nothing_else():
    shared = enabled()
    master = shared.bed.settled()
    for node in shared.nodes:
        wait_for("the targets", lambda: active(node) == ({UP, MASTER} if node is master else {UP}), DELAY + 20, every=1)
        assert not has_address(node)
    for user, *command in (("_quptime", "start", "failover"), ("_quptime", "restart", UP), ("nobody", "stop", UP)):
        done = master.run("runuser", "-u", user, "--", "systemctl", "--no-ask-password", *command, check=False)
        assert re.search("authentication required|denied", done.stderr), done
    assert master.systemctl("start", DOWN, check=False).returncode != 0 and not has_address(master)
    master.systemctl("stop", UP)
    wait_for("it is started again", lambda: UP in active(master), every=1)


def test_failover_while_the_master_is_killed():
    shared = enabled()
    master = shared.bed.settled()
    others = [node for node in shared.nodes if node is not master]
    begin = time.monotonic()
    shared.http.status = 500
    master.power_off()
    node = holder(others)
    print(f"# the address was up after {time.monotonic() - begin:.1f} s")
    assert time.monotonic() - begin >= DELAY and active(node) == {MASTER, DOWN}

    for command in ("restart", "kill -s KILL"):
        begin = time.monotonic()
        node.sh(f"systemctl {command} quptime")
        wait_for("the unit stops", lambda: not has_address(node), every=0.2)
        node = holder(others)
        assert time.monotonic() - begin >= DELAY, f"{command} skipped the delay"

    shared.bed.testbed("partition", *(other.name for other in others))
    wait_for("no master without a quorum", lambda: active(node) == {DOWN} and not has_address(node), every=0.5)
    shared.bed.testbed("heal")
    node = holder(others)
    shared.http.status = 200
    wait_for("the recovery", lambda: active(node) == {MASTER, UP} and not has_address(node), every=1)

    if LONG:
        node.systemctl("mask", "--runtime", "--now", "polkit")
        shared.bed.testbed("partition", *(other.name for other in others))
        wait_for("the daemon exits if it cannot stop the target", lambda: MASTER not in active(node), every=1)
        assert "Exiting, so that systemd stops it" in node.log(50, "-u", "quptime")
    node.systemctl("stop", "quptime")
    assert not active(node) and not node.is_active()


if __name__ == "__main__":
    bed.main_of(globals())
