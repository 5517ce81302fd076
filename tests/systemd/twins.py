# SPDX-License-Identifier: LGPL-2.1-or-later
"""The part of test_twins.py that runs on the booted host: twins.py PATIENCE CASE... prints each fault.

A case is START,END,NODES, or the name of a function below "who retries"."""

import concurrent.futures
import contextlib
import functools
import http.server
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import threading
import time

PATIENCE = float(sys.argv[1])
TOP = pathlib.Path("/srv/twins")
TOKEN = os.urandom(16).hex()
CRON = threading.Lock()
# It waits without children, which a signal to the unit would race with. Its clean-up outlasts a forwarded signal.
JOB = """#!/bin/bash
clean_up() {
        [ "$end" = success ] || [ "$end" = failure ] || read -rt 3 <>../never
        umount ../snapshot && echo cleaned | tee -a trail >&2
}
read -r end <../end
mount -t tmpfs none ../snapshot
trap clean_up EXIT
seq 20000
echo started | tee -a trail >&2
echo $$ >../ready
case $end in
success) ;;
failure) exit 3 ;;
*) read -r <>../never ;;
esac
"""
CALLER = """#!/bin/bash
trap : INT TERM
cd {dir}/disk
exec 9>../lock9 200>../lock200
flock -n 9 && flock -n 200 && (exec {command} >>../data 2>>../log)
status=$?
cd /
exec 9>&- 200>&-
echo $status >{dir}/status
"""


def sh(line):
    return subprocess.run(line, shell=True, capture_output=True, text=True, stdin=subprocess.DEVNULL).stdout.strip()


def wait_for(what, condition):
    deadline = time.monotonic() + 60 * PATIENCE
    while not (value := condition()):
        assert time.monotonic() < deadline, f"waited in vain until {what}"
        time.sleep(0.3)
    return value


class Node(http.server.ThreadingHTTPServer):
    """mode: work, refuse, hang or reject. results: the statuses that it has taken or rejected. text: of the last."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            text = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            if self.server.mode == "hang":
                self.rfile.read()
                return
            if (suffix := self.path.partition("?")[0].rpartition("/")[2]) != "start":
                self.server.text = text.decode()
                self.server.results.append(int(suffix) if suffix.isdigit() else suffix)
            self.send_response(404 if self.server.mode == "reject" else 200)
            self.end_headers()

        do_POST = do_GET

        def log_message(self, *_):
            pass

    def __init__(self, mode, results):
        super().__init__(("127.0.0.1", 0), self.Handler, bind_and_activate=False)
        self.server_bind()
        self.mode, self.results = "refuse", results
        self.become(mode)

    def become(self, mode):
        was, self.mode = self.mode, mode
        if was == "refuse" and mode != "refuse":
            self.server_activate()
            threading.Thread(target=self.serve_forever, args=[60], daemon=True).start()


class Site:
    """The files, the unit and the three nodes of one job. Without a mode, the job runs bare."""

    def __init__(self, mode=None):
        self.dir = pathlib.Path(tempfile.mkdtemp(prefix="twin-", dir=TOP))
        self.dir.chmod(0o777)
        self.unit, self.results = self.dir.name, []
        self.nodes = [Node(mode, self.results) for _ in range(3)] if mode else []
        self.wrapper = f"{TOP}/wrapper run --url-file {self.dir}/urls -- " if mode else ""
        self.write("urls", "".join(f"http://127.0.0.1:{node.server_port}/beat/job/{TOKEN}\n" for node in self.nodes))

    def write(self, name, text):
        (self.dir / name).write_text(text)

    def read(self, name):
        with contextlib.suppress(FileNotFoundError):
            return (self.dir / name).read_text()
        return ""

    def expect_results(self, *statuses):
        for node in self.nodes:
            node.become("work")
        wait_for(f"the results {statuses} arrive", lambda: len(self.results) >= len(statuses))
        assert tuple(self.results) == statuses, f"the results {statuses} arrived as {self.results}"

    def start_service(self, command, *properties, is_pre=False):
        """The file "status" gets the result of the unit."""
        self.write("status", "")
        self.write("note", f"cd /; echo $SERVICE_RESULT $EXIT_CODE $EXIT_STATUS >{self.dir}/status")
        (self.dir / "status").chmod(0o666)
        properties = ["Type=oneshot", f"StandardOutput=append:{self.dir}/data", f"StandardError=append:{self.dir}/log",
                      f"ExecStopPost=+/bin/sh {self.dir}/note", "TimeoutStopSec=90", *properties]
        if is_pre:
            properties.append(f"ExecStartPre={command}")
            command = "echo the application runs"
        subprocess.run(["systemd-run", "--quiet", "--no-block", "--collect", "--unit", self.unit,
                        *(f"--property={one}" for one in properties), *command.split()], check=True)

    def write_unit(self, *lines, suffix=".service"):
        """systemd reads the file when the unit is first used."""
        pathlib.Path("/etc/systemd/system", self.unit + suffix).write_text("\n".join(lines) + "\n")

    def start_by_cron(self, line, user="root"):
        """At its first start, cron runs the lines with @reboot. Its restart leaves the jobs alone."""
        with CRON:
            (self.dir / "called").unlink(missing_ok=True)
            pathlib.Path("/etc/crontab").write_text(f'MAILTO=""\n@reboot {user} echo >{self.dir}/called; exec {line}\n')
            sh("rm -f /run/crond.reboot; systemctl reset-failed cron; systemctl restart cron")
            wait_for("cron starts the line", lambda: self.read("called"))

    def await_end(self):
        status = wait_for("the caller is released", lambda: self.read("status"))
        wait_for("the unit is gone", lambda: not sh(f"systemctl list-units --all --no-legend '{self.unit}.*'"))
        return status.strip()


# ---- the twins ----

def await_job(site):
    wait_for("the job runs", lambda: site.read("ready") or site.read("status"))
    return int(site.read("ready") or 0)


def run_as_service(site, start, end):
    site.start_service(f"{site.wrapper}{TOP}/job", f"WorkingDirectory={site.dir}/disk",
                       f"TimeoutStartSec={(15 if end == 'timeout' else 90) * PATIENCE}", is_pre=start == "ExecStartPre")
    await_job(site)
    if end == "stop":
        sh(f"systemctl stop --no-block {site.unit}")
    elif end == "Ctrl-C":
        sh(f"systemctl kill --signal INT {site.unit}")


def run_as_line(site, start, end):
    limit = "timeout 1h " if end == "timeout" else ""
    site.write("caller", CALLER.format(dir=site.dir, command=f"{limit}{site.wrapper}{TOP}/job"))
    line = f"bash {site.dir}/caller"
    if end == "stop":
        line = f"systemd-run --quiet --scope -p TimeoutStopSec=90 --unit {site.unit} {line}"
    if start == "cron":
        site.start_by_cron(line)
    else:
        keyboard, terminal = os.openpty()
        subprocess.Popen(["setsid", "--ctty", *line.split()], stdin=terminal, stdout=terminal, stderr=terminal)
        os.close(terminal)

    job = await_job(site)
    if end == "timeout":
        os.kill(os.getpgid(job), signal.SIGALRM)  # timeout leads the group, and its hour is now over
    elif end == "stop":
        sh(f"systemctl stop --no-block {site.unit}.scope")
    elif end == "Ctrl-C" and start == "cron":
        os.killpg(os.getpgid(job), signal.SIGINT)
    elif end == "Ctrl-C":
        os.write(keyboard, b"\x03")


def run_and_inspect(site, start, end):
    for name, text in ("end", end + "\n"), ("ready", ""), ("status", ""):
        site.write(name, text)
    sh(f"cd {site.dir}; mkdir disk snapshot; mkfifo never; mount -t tmpfs none disk")
    (run_as_service if start.startswith("Exec") else run_as_line)(site, start, end)
    return {
        "result": site.await_end(),
        "locks": sh(f"cd {site.dir}; for lock in lock9 lock200; do flock -n $lock true || echo $lock; done"),
        "files": sh(f"cd {site.dir}/disk; grep -r ."),
        "mounts": sh(f"umount {site.dir}/disk; grep -oP '{site.dir}/\\K\\w+' /proc/mounts"),
        "bytes": sh(f"cksum <{site.dir}/data"),
        "messages": sh(f"grep -v '^quptime-beat: No node has taken' {site.dir}/log"),
    }


def compare(start, end, mode):
    bare, wrapped = Site(), Site(mode)
    for run, its_end in ("the run", end), ("the next run", "success"):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            expected, left = pool.map(run_and_inspect, (bare, wrapped), [start] * 2, [its_end] * 2)
        assert "cleaned" in expected["files"] and not expected["locks"] + expected["mounts"], f"bare: {expected}"
        changes = [f"{what} {expected[what]!r} became {left[what]!r}" for what in left if left[what] != expected[what]]
        assert not changes, f"after {run}, " + ", ".join(changes)

    status = {"success": 0, "failure": 3, "timeout": 143, "stop": 143, "Ctrl-C": 130}[end]
    if mode == "reject":
        assert wrapped.results == [status] * 3 + [0] * 3 and "Retrying" not in wrapped.read("log"), "it has retried"
    else:
        wrapped.expect_results(status, 0)


# ---- who retries ----

def a_sandbox_with_a_credential():
    site = Site("refuse")
    for job, result in ("false", "exit-code exited 1"), ("true", "success exited 0"):
        site.start_service(f"{TOP}/wrapper run --url-file /run/{site.unit}/urls -- {job}", "ProtectSystem=strict",
                           "PrivateTmp=yes", "PrivateDevices=yes", f"RuntimeDirectory={site.unit}",
                           f"ExecStartPre=/bin/cp {site.dir}/urls /run/{site.unit}")
        assert site.await_end() == result
    properties = sh("systemctl show 'quptime-beat-retry-*'")
    assert "ExecStart=" in properties and TOKEN not in properties
    assert not sh(f"grep -ls {TOKEN[:-1]}[{TOKEN[-1]}] /proc/[0-9]*/cmdline /proc/[0-9]*/environ")
    site.expect_results(1, 0)


def the_main_process_of_a_user_waits():
    site = Site("refuse")
    site.start_service(site.wrapper + "false", "User=nobody", "PrivateTmp=yes")
    wait_for("it says so", lambda: "Waiting up to 310" in site.read("log"))
    site.expect_results(1)
    assert site.await_end() == "exit-code exited 1"


def a_sandbox_without_shared_memory():
    site = Site("refuse")
    site.start_service(site.wrapper + "false", "ProtectSystem=strict", "PrivateTmp=yes", "InaccessiblePaths=/dev/shm")
    assert "Waiting up to 310" in wait_for("it warns", lambda: site.read("log")), site.read("log")
    site.expect_results(1)


def a_sandbox_without_the_bus():
    site = Site("refuse")
    sandbox = "DynamicUser=yes", "RestrictAddressFamilies=AF_INET"
    site.start_service(site.wrapper + "true", *sandbox, is_pre=True)
    assert site.await_end() == "success exited 0" and "It is lost" in site.read("log"), site.read("log")

    site = Site("refuse")
    sh(f"systemd-run --collect -p {' -p '.join(sandbox)} -p StandardError=append:{site.dir}/log {site.wrapper} false")
    assert "Waiting up to 310" in wait_for("it warns", lambda: site.read("log")), site.read("log")
    site.expect_results(1)


def another_process_of_a_user_gives_up():
    site = Site("refuse")
    site.start_service(site.wrapper + "true", "User=nobody", is_pre=True)
    assert site.await_end() == "success exited 0" and "It is lost" in site.read("log"), site.read("log")


def the_stopped_session_of_a_user():
    site = Site("refuse")
    process = subprocess.Popen(f"exec systemd-run --quiet --scope --uid nobody --unit {site.unit} {site.wrapper} "
                               f"sh -c 'echo $$ >{site.dir}/ready; exec sleep 999'", shell=True, stderr=subprocess.PIPE)
    await_job(site)
    sh(f"systemctl stop {site.unit}.scope")
    assert b"Cannot retry" in process.communicate()[1]


def the_cron_job_of_a_user():
    site = Site("refuse")
    site.start_by_cron(f"sh -c '{site.wrapper} false; echo $? >{site.dir}/status'", "nobody")
    assert site.await_end() == "1"
    site.expect_results(1)


def a_service_of_a_users_manager():
    site = Site("refuse")
    sh("useradd -u 4417 twin; systemctl start user@4417")
    try:
        said = sh("XDG_RUNTIME_DIR=/run/user/4417 setpriv --reuid 4417 "
                  f"systemd-run --user --quiet --pipe {site.wrapper} false 2>&1")
        assert "Retrying for 5 minutes." in said, said
        site.expect_results(1)
    finally:
        sh("systemctl stop user@4417; userdel twin")


def play(cases, n_at_once):
    """cases: name -> function"""
    def play_one(name):
        try:
            cases[name]()
        except AssertionError as error:
            print(f"{name}: {error}", flush=True)

    for ignored_in_the_background in signal.SIGHUP, signal.SIGINT, signal.SIGQUIT:
        signal.signal(ignored_in_the_background, signal.SIG_DFL)
    (TOP / "job").write_text(JOB)
    sh(f"chmod +x {TOP}/job {TOP}/wrapper; rm -f /etc/cron.d/* /var/spool/cron/crontabs/*")
    with concurrent.futures.ThreadPoolExecutor(n_at_once) as players:
        list(players.map(play_one, cases))


if __name__ == "__main__":
    play({case: functools.partial(compare, *case.split(",")) if "," in case else globals()[case]
          for case in sys.argv[2:]}, n_at_once=10)
