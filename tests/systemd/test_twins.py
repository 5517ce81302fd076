# SPDX-License-Identifier: LGPL-2.1-or-later
"""A job leaves the same files, bytes, locks, mounts and result with and without quptime-beat, and so does its next run.

twins.py plays the cases on a booted host. QUPTIME_BEAT names another script."""

import itertools
import pathlib

import bed
from test_cron_lines import SCRIPT

STARTS = "shell", "cron", "ExecStart", "ExecStartPre"
ENDS = "success", "failure", "timeout", "stop", "Ctrl-C"
NODES = "work", "refuse", "hang", "reject"


def play(*cases):
    bed.harness.need("cron")
    with bed.Bed(1, TESTBED_LAYER="") as booted:
        host, = booted.nodes
        host.sh("mkdir -p /srv/twins; cat >/srv/twins/wrapper", input=SCRIPT.read_text())
        faults = host.run("/usr/bin/python3", "-", bed.PATIENCE, *cases, timeout=1500,
                          input=pathlib.Path(__file__).with_name("twins.py").read_text()).stdout
    assert not faults, "\n" + faults


def test_a_sample():
    play("shell,Ctrl-C,refuse", "cron,timeout,work", "ExecStart,stop,reject", "ExecStartPre,success,refuse",
         "a_sandbox_with_a_credential", "the_main_process_of_a_user_waits", "another_process_of_a_user_gives_up",
         "the_stopped_session_of_a_user", "the_cron_job_of_a_user", "a_service_of_a_users_manager",
         "a_sandbox_without_shared_memory", "a_sandbox_without_the_bus")


def test_all_twins():
    play(*map(",".join, itertools.product(STARTS, ENDS, NODES)))


if __name__ == "__main__":
    bed.harness.main(globals(), skip=bed.available())
