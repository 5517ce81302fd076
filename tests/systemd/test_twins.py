# SPDX-License-Identifier: LGPL-2.1-or-later
"""A job leaves the same files, bytes, locks, mounts and result with and without quptime-beat, and so does its next run.

twins.py, gaps.py and timers.py play the cases on a booted host. QUPTIME_BEAT names another script, and TESTBED_BASE
another system."""

import itertools
import pathlib

import bed
from test_cron_lines import SCRIPT

TEMPLATE = bed.ROOT / "units" / "quptime-beat-result@.service.in"
STARTS = "shell", "cron", "ExecStart", "ExecStartPre"
ENDS = "success", "failure", "timeout", "stop", "Ctrl-C"
NODES = "work", "refuse", "hang", "reject"


def play(*cases, player="twins.py"):
    bed.harness.need("cron")
    with bed.Bed(1, TESTBED_LAYER="") as booted:
        host, = booted.nodes
        host.sh("mkdir -p /srv/twins; cat >/srv/twins/wrapper", input=SCRIPT.read_text())
        for name in {"twins.py", player}:
            host.sh(f"cat >/srv/twins/{name}", input=pathlib.Path(__file__).with_name(name).read_text())
        for result in "success", "failure":
            host.sh(f"sed 's,@bindir@/quptime-beat,/srv/twins/wrapper,; s,@result@,{result},' "
                    f">/etc/systemd/system/quptime-beat-{result}@.service", input=TEMPLATE.read_text())
        faults = host.run("/usr/bin/python3", f"/srv/twins/{player}", bed.PATIENCE, *cases, timeout=1500).stdout
    assert not faults, "\n" + faults


def test_a_sample():
    play("shell,Ctrl-C,refuse", "cron,timeout,work", "ExecStart,stop,reject", "ExecStartPre,success,refuse",
         "a_sandbox_with_a_credential", "the_main_process_of_a_user_waits", "another_process_of_a_user_gives_up",
         "the_stopped_session_of_a_user", "the_cron_job_of_a_user", "a_service_of_a_users_manager",
         "a_sandbox_without_shared_memory", "a_sandbox_without_the_bus")


def test_all_twins():
    play(*map(",".join, itertools.product(STARTS, ENDS, NODES)))


def test_gaps():
    bed.harness.need("sudo", "catatonit")
    play(player="gaps.py")


def test_timers():
    play(player="timers.py")


if __name__ == "__main__":
    bed.harness.main(globals(), skip=bed.available())
