# SPDX-License-Identifier: LGPL-2.1-or-later
"""For the booted host of test_twins.py: a job succeeds while the nodes are away for 20 or for 100 seconds.

No caller may fail, and each result outlasts the short gap. The times are real, because systemd enforces the limits."""

import functools
import subprocess
import threading
import time

from twins import PATIENCE, Site, play, sh, wait_for

SHORT, LONG = 20 / PATIENCE, 100
STARTING = threading.Lock()  # a crowd of starts would use up the time of the retries
USER, DYNAMIC, LIMIT = "User=nobody", "DynamicUser=yes", "TimeoutStartSec=60"
MAIN, FLOCK, SCRIPT = "ExecStart={job}", "ExecStart=flock -n {dir}/lock {job}", "ExecStart=sh -c '{job}; exit'"
CONTAINER = "ExecStart=unshare --pid --fork --mount-proc --cgroup env -i PATH=/usr/bin setsid sh {dir}/container "

OUTLAST_BOTH = {
    "root with a limit": (LIMIT, MAIN),
    "the main process": (USER, MAIN),
    "a dynamic user": (DYNAMIC, MAIN),
    "a limit of hours": (USER, "TimeoutStartSec=2h", MAIN),
    "a limit that is not in force": (USER, "Type=simple", LIMIT, MAIN),
    "flock": (USER, FLOCK),
    "runuser": ("ExecStart=runuser -u nobody -- {job}",),
    "sudo": ("ExecStart=sudo -u nobody {job}",),
    "the first process of a container": (CONTAINER + "{job}",),
    "the init of a container": (CONTAINER + "catatonit -- {job}",),
    "exec in an entry script": (CONTAINER + "sh -c 'cd /; exec {job}'",),
    "before a daemon": (USER, "Type=simple", "ExecStartPre={job}", "ExecStart=sleep 120"),
}
OUTLAST_THE_SHORT = {
    "a limit": (USER, LIMIT, MAIN),
    "a limit of the runtime": (USER, "Type=simple", "RuntimeMaxSec=1min 10s", MAIN),
    "a limit without the bus": (DYNAMIC, "RestrictAddressFamilies=AF_INET", LIMIT, MAIN),
    "flock with a limit": (USER, LIMIT, FLOCK),
    "a script": (USER, SCRIPT),
    "a script that SIGINT stops": (USER, "KillSignal=SIGINT", SCRIPT),
    "two commands without the bus": (DYNAMIC, "RestrictAddressFamilies=AF_INET", "ExecStartPre=true", MAIN),
    "an entry script": (CONTAINER + "sh -c '{job}; exit'",),
    "sudo in a script": ("ExecStart=sh -c 'sudo -u nobody {job}; exit'",),
}


def start(lines):
    """Returns the site, and a process that ends as the unit does."""
    site = Site("refuse")
    site.write("container", 'mount -t tmpfs none /run; exec "$@"')
    site.write_unit("[Service]", "Type=oneshot", f"StandardError=append:{site.dir}/log",
                    *(line.format(job=site.wrapper + "true", dir=site.dir) for line in lines))
    with STARTING:
        unit = subprocess.Popen(["systemctl", "start", "--wait", site.unit])
        wait_for("it writes", lambda: site.read("log"))
    return site, unit


def expect_success(site, unit):
    assert unit.wait() == 0, sh(f"journalctl -u {site.unit}") + site.read("log")


def arrives(lines, gap):
    site, unit = start(lines)
    time.sleep(gap)
    site.expect_results(0)
    expect_success(site, unit)


def gives_up(lines):
    site, unit = start(lines)
    expect_success(site, unit)
    log = site.read("log")
    assert log.count("Waiting") == 1 and "is lost" in log and "Retrying" not in log and "to 310" not in log, log


def a_cron_line(gap):
    site = Site("refuse")
    site.start_by_cron(f"sh -c '{site.wrapper} true 2>{site.dir}/log; echo $? >{site.dir}/status'", "nobody")
    assert site.await_end() == "0" and "Retrying" in site.read("log"), site.read("log")
    time.sleep(gap)
    site.expect_results(0)


def a_stop_ends_the_stay():
    site, unit = start((USER, MAIN))
    sh(f"systemctl stop {site.unit}")
    unit.wait()
    assert sh(f"systemctl show -P Result {site.unit}") == "success" and "is lost" in site.read("log"), site.read("log")


def a_rejection_ends_the_stay():
    site, unit = start((USER, MAIN))
    for node in site.nodes:
        node.become("reject")
    expect_success(site, unit)
    assert "is lost" not in site.read("log"), site.read("log")


def a_forking_daemon_keeps_its_main_process():
    site, _ = start((USER, "Type=forking", "ExecStart=sh -c '{job}; sleep 999 &'"))
    wait_for("its main process", lambda: sh(f"systemctl show -P MainPID {site.unit}") != "0")
    sh(f"systemctl stop {site.unit}")
    assert "Cannot retry" in site.read("log"), site.read("log")


def list_cases():
    for gap, callers in (LONG, OUTLAST_BOTH), (SHORT, OUTLAST_BOTH | OUTLAST_THE_SHORT):
        yield f"cron, {gap} s", functools.partial(a_cron_line, gap)
        for name, lines in callers.items():
            yield f"{name}, {gap} s", functools.partial(arrives, lines, gap)
    for name, lines in (OUTLAST_THE_SHORT | {
        "five jobs": (USER, "TimeoutStartSec=90", "ExecStart=sh -c 'for n in 1 2 3 4 5; do {job}; done'"),
        "the last step of a script": (USER, LIMIT, "ExecStart=sh -c 'echo begun >&2; sleep 36; {job}; exit'"),
    }).items():
        yield f"{name}, dead nodes", functools.partial(gives_up, lines)
    for case in a_stop_ends_the_stay, a_rejection_ends_the_stay, a_forking_daemon_keeps_its_main_process:
        yield case.__name__, case


if __name__ == "__main__":
    play(dict(list_cases()), n_at_once=20)
