# SPDX-License-Identifier: LGPL-2.1-or-later
"""The signals of a job, and the results that no node takes at once. tests/systemd/test_twins.py adds systemd."""

import fcntl
import functools
import os
import re
import shutil
import signal
import subprocess

from test_script import PATH, ROOT, TIMEOUT, Server, harness, hold_retries, need, shows_token, wait_for, with_server

# Prints each signal, and ends after SIGUSR2.
COUNTER = """trap 'echo INT' INT; trap 'echo TERM' TERM; trap exit USR2
mkfifo never$$; exec 3<>never$$; echo $$; while :; do read -r line <&3; done"""


def results(server):
    return [suffix for suffix in server.node.suffixes() if suffix != "start"]


def each_signal_arrives_once(server):
    def to_unit(_, number):
        server.signal_all(number)

    (server.dir / "counter").write_text(COUNTER)
    for prefix, kill, number in (("", os.killpg, signal.SIGINT), ("setsid", os.killpg, signal.SIGTERM),
                                 ("setsid", to_unit, signal.SIGTERM)):
        server.node.beats.clear()
        process = server.start(f"exec {prefix} /bin/sh counter")
        process.stdout.readline()
        wait_for("the start is sent", lambda: server.node.beats)
        kill(process.pid, number)
        assert process.stdout.readline().decode() == number.name[3:] + "\n"
        process.send_signal(signal.SIGUSR2)  # forwarded after any second copy of the first signal
        assert process.stdout.read() == b"", (prefix, kill)
        process.wait(TIMEOUT)


def results_keep_their_order(server):
    release = hold_retries(server)
    for status in 0, 3:
        assert server.run(f"echo run {status} >&2; exit {status}")[0] == status
    assert not shows_token()
    server.node.beats.clear()
    server.node.status = 200
    assert server.run("true") == (0, b"", b"")
    release()
    wait_for("the retries have ended", lambda: not server.processes())
    assert results(server) == ["0", "3", "0"] and server.node.beats[-2][1] == b"run 3\n"


LATE = b"[this run ended at 2023-11-14 22:13 UTC"


def run_unheard(server, *jobs):
    """Afterwards, the results are old, their retries have ended, and the node is back."""
    hold_retries(server)
    for job in jobs:
        server.run(job)
    wait_for("the retries have ended", lambda: server.signal_all(signal.SIGKILL) or not server.processes())
    for file in server.waiting():
        os.utime(file, (0, 1700000000))
    server.node.beats.clear()
    server.node.status = 200


def bodies(server):
    return [(suffix.partition("?")[0], body) for suffix, body in server.node.beats if not suffix.startswith("start")]


def an_old_failure_is_sent_with_its_time(server):
    run_unheard(server, "true", "echo broken >&2; exit 3", "true")
    assert server.run("true") == (0, b"", b"") and not server.waiting("*{}*")
    assert bodies(server) == [("3", b"broken\n" + LATE + b"]"), ("0", b"")]
    assert server.node.beats[-1][0] == "0?rid=", "it also ends the run whose result was dropped"
    server.run("true")
    assert server.node.beats[-1][0].removeprefix("0?rid=").isalnum()


def old_failures_are_one_outage(server):
    run_unheard(server, "exit 1", "true", "exit 2", "true", "exit 3")
    server.run("echo new >&2; exit 4")
    assert bodies(server) == [("3", LATE + b"; 3 runs failed]"), ("4", b"new\n")] and not server.waiting("*{}*")


def test_a_refused_note_loses_no_failure():
    with Server("dash") as server:
        run_unheard(server, "echo broken >&2; exit 3")
        server.node.status_for_text = 403
        server.run("true")
        assert bodies(server) == [("3", b"broken\n" + LATE + b"]"), ("3", LATE + b"]"), ("3", b""), ("0", b"")]


def test_the_newest_result_is_kept_however_old():
    for statuses, sent in ((0, 3), ("3?rid=", LATE + b"]")), ((0, 0), ("0?rid=", b"")):
        with Server("dash") as server:
            release = hold_retries(server)
            for status in statuses:
                server.run(f"exit {status}")
                os.utime(server.waiting()[-1], (0, 1700000000))
            server.node.beats.clear()
            release()
            wait_for("the retries have ended", lambda: not server.processes())
            assert server.node.beats == [sent]


def a_refused_output_loses_no_status(server):
    hold_retries(server)
    server.node.status = 200
    for refusal, is_repeated in (403, True), (413, True), (404, False), (429, False), (502, False):
        server.node.status_for_text = refusal
        server.run("echo text >&2; exit 3")
        assert server.node.suffixes()[-1] == "3" and bool(server.waiting()) != is_repeated, refusal
        assert server.node.beats[-1][1] == (b"" if is_repeated else b"text\n"), refusal
    server.node.status_for_text = 403
    server.fail_units("a.service")
    assert server.look(status=1) == ["a.service: exit status 2"]


def retries_hold_no_lock_or_directory(server):
    hold_retries(server)
    with open(server.dir / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        high = fcntl.fcntl(lock, fcntl.F_DUPFD, 200)
        assert b"Retrying" in server.run("true", pass_fds=[lock.fileno(), high])[2]
        os.close(high)
    with open(server.dir / "lock") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    places = subprocess.run(["readlink", *(f"/proc/{pid}/cwd" for pid in server.processes())], capture_output=True)
    assert set(places.stdout.split()) == {b"/"}


def test_a_descriptor_that_dash_cannot_close():
    with Server("dash") as server, open(os.devnull) as null:
        hold_retries(server)
        (server.bin / "bash").symlink_to("sh")
        high = fcntl.fcntl(null, fcntl.F_DUPFD, 200)
        assert b"Cannot retry" in server.run("false", pass_fds=[high])[2]
        wait_for("nothing retries", lambda: not server.processes())
        os.close(high)
        assert b"Retrying" in server.run("false")[2]


def test_a_node_that_rejects_is_not_asked_again():
    with Server("dash") as server, Server("dash") as other:
        release = hold_retries(server)
        other.node.status = 404
        server.urls.write_text(other.node.url)
        assert b"quctl check urls" in server.run("exit 1")[2] and not server.waiting()
        wait_for("nothing retries", lambda: not server.processes())
        server.urls.write_text(f"{other.node.url}\n{server.node.url}")
        server.run("exit 2")
        release()
        wait_for("the retries have ended", lambda: not server.processes())
        assert results(other) == ["1", "2"] and results(server) == ["2", "2"]


def test_a_full_queue_keeps_its_failure():
    with Server("dash") as server:
        hold_retries(server)
        server.run("exit 3")
        failure, = server.waiting()
        queue, number, *_ = failure.name.split("-")
        for later in range(1, 30):
            failure.with_name(f"{queue}-{int(number) + later}-0-run{later}").touch()
        server.run("exit 4")
        assert [file.name.split("-")[2] for file in server.waiting()] == ["3", *["0"] * 28, "4"]


def test_a_killed_sender_loses_no_result():
    with Server("dash") as server:
        server.replace("curl", '#!/bin/sh\ncase $* in *--data-binary*) kill -s KILL 0 ;; esac; exit 7\n')
        assert server.run("echo broken >&2; exit 3")[0] == -signal.SIGKILL
        (server.bin / "curl").unlink()
        assert server.run("true") == (0, b"", b"") and results(server) == ["3", "0"]


def stop_the_clock(server):
    """The script reads its seconds from the file "clock"."""
    server.replace("beat", server.script[1].read_text().replace("/proc/uptime", f"{server.dir}/clock"))
    server.script[1] = server.bin / "beat"
    (server.dir / "clock").write_text("0\n")


def test_systemd_gets_the_time_that_the_nodes_leave():
    with Server("dash") as server:
        hold_retries(server)
        stop_the_clock(server)
        server.replace("sed", "#!/bin/sh\necho /system.slice/job.service\n")  # the answer about its cgroup
        server.replace("timeout", '#!/bin/sh\n[ "$2" = systemctl ] || exec /usr/bin/timeout "$@"\necho $1 >limit\n')
        server.run("true")
        assert (server.dir / "limit").read_text() == "10\n"


def a_stay_fits_its_caller(server):
    """The script runs in an imitated service, whose main process is the one started here. Its pauses take no time."""
    def stay(*properties, launcher=()):
        (server.dir / "properties").write_text("\n".join(properties))
        server.script[:-2] = ["/bin/sh", "-c", 'echo MainPID=$$ >main; exec "$@"', "sh", *launcher]
        status, _, said = server.run("exit 3")
        assert status == 3 and (b"Waiting" not in said or b"Retrying" not in said), said
        return re.search(r"Waiting up to \d+|It is lost|Cannot retry|Retrying", said.decode())[0]

    hold_retries(server)
    stop_the_clock(server)
    server.replace("beat", server.script[1].read_text().replace("/proc/self/cgroup", "cgroup")
                   .replace("/etc/systemd/system", str(server.dir)))
    unit = server.dir.name + ".service"
    server.callback(lambda: [mark.unlink() for mark in server.waiting("stayed-" + unit)])
    (server.dir / "cgroup").write_text(f"0::/system.slice/{unit}\n")
    (server.dir / unit).write_text("ExecStart=job\n")
    server.replace("systemctl", "#!/bin/sh\ncat ~/main ~/properties\n")
    server.replace("sleep", """#!/bin/sh
        case $1 in
        1) echo $(($(cat clock) + 200)) >later; mv later clock ;;
        8) exec /bin/sleep 999 ;;
        *) exec /bin/sleep $1 ;;
        esac""")
    script, flock = ("sh", "-c", '"$@"; exit', "sh"), (shutil.which("flock"), "-s", "lock")
    assert stay(launcher=script) == "Waiting up to 27" and stay(launcher=script) == "It is lost"
    assert stay() == stay(launcher=flock * 2) == "Waiting up to 310"
    os.utime(*server.waiting("stayed-" + unit), (0, 1700000000))
    (server.dir / unit).write_text("ExecStart=job\nExecStartPost=more\n")
    assert stay(launcher=flock) == "Waiting up to 27" and stay("KillMode=process", launcher=script) == "Retrying"
    assert stay("ActiveState=deactivating") == stay("ActiveState=activating", "Type=forking") == "Cannot retry"


def the_end_of_a_service(server):
    """timers.py of tests/systemd shows that systemd sets these variables."""
    def report(verb, values, *options):
        names = "MONITOR_SERVICE_RESULT", "MONITOR_EXIT_CODE", "MONITOR_EXIT_STATUS"
        known = {"MONITOR_UNIT": "a.service", "MONITOR_INVOCATION_ID": "1", **dict(zip(names, values.split()))}
        server.node.beats.clear()
        done = subprocess.run([*server.script, verb, "--url-file", server.urls, *options], capture_output=True,
                              env=server.env | (known if values else {}), timeout=TIMEOUT)
        assert (b"quptime-beat run" in done.stderr) == (not values), done
        return [f"{suffix.partition('?')[0]} {body.decode()}".strip() for suffix, body in server.node.beats]

    server.replace("journalctl", "#!/bin/sh\ncase $* in *cat*=a.service) echo log ;; esac\n")
    assert report("on-success", "success exited 24") == ["0"]
    assert report("on-success", "success exited 0", "--always-output") == ["0 log"]
    assert report("on-success", "exec-condition") == report("on-success", "") == []
    assert report("on-success", "success killed TERM") == ["fail log\na.service was killed by signal TERM"]
    assert report("on-failure", "exit-code exited 3", "--no-output") == ["3"]
    assert report("on-failure", "exit-code exited 0") == ["fail log\na.service has failed (exit-code)"]
    assert report("on-failure", "success exited 0") == ["fail a.service has failed"]
    assert report("on-failure", "") == ["fail The service has failed"]


def a_result_says_how_late_the_timer_may_be(server):
    """The answers have the form of systemctl, and the files are those of Debian."""
    def delay(unit, *verb):
        (server.dir / "cgroup").write_text(f"0::/system.slice/{unit}\n")
        subprocess.run([*server.script, *(verb or ["run"]), "--url-file", server.urls, *([] if verb else ["true"])],
                       env=server.env | {"MONITOR_UNIT": "man-db.service"}, cwd=server.dir, timeout=TIMEOUT, check=True,
                       capture_output=True)
        return server.node.start_delay

    need("systemd-analyze")
    server.replace("systemd-analyze", f'#!/bin/sh\nexec {shutil.which("systemd-analyze")} "$@"\n')
    server.replace("beat", server.script[1].read_text().replace("/proc/self/cgroup", "cgroup")
                   .replace("/etc/systemd/system", str(server.dir)))
    server.script[1] = server.bin / "beat"
    server.replace("systemctl", r"""#!/bin/sh
        case $* in
        *TriggeredBy*man-db.service) echo TriggeredBy=man-db.timer ;;
        *TriggeredBy*two.service) printf '%s\n' 'TriggeredBy=two.socket "fs\\x2dtrim.timer" soon.timer' ;;
        *TriggeredBy*cron.service) echo TriggeredBy= ;;
        *' man-db.timer') printf 'AccuracyUSec=1min\nRandomizedDelayUSec=12h\n' ;;
        *' fs\x2dtrim.timer') printf 'AccuracyUSec=1h\nRandomizedDelayUSec=1h 40min\nRandomizedOffsetUSec=0\n' ;;
        *' soon.timer') printf 'AccuracyUSec=1us\nRandomizedDelayUSec=0\n' ;;
        *) exit 1 ;;
        esac""")
    (server.dir / "dump@.timer").write_text("[Timer]\nOnCalendar=weekly\nRandomizedDelaySec=1h\n")
    assert delay("man-db.service") == delay("quptime-beat-failure@db.service", "on-failure") == "43260"
    assert delay("two.service") == "9600" and delay("cron.service") == "0"
    assert delay("dump@main.service") == "3660", "systemd does not answer in its sandbox"
    assert delay("session-1.scope") is None and delay("unknown.service") is None

    release = hold_retries(server)
    server.replace("systemctl", (server.bin / "systemctl").read_text().replace("exit 1", "echo KillMode=process"))
    delay("man-db.service")
    server.node.start_delay = None
    release()
    wait_for("the retries have ended", lambda: not server.waiting())
    assert server.node.start_delay == "43260"


def test_hanging_nodes_share_the_time():
    """Each call of curl uses up its time on a simulated clock."""
    for n_nodes in 1, 3, 9:
        with Server("dash") as server:
            hold_retries(server)
            stop_the_clock(server)
            server.urls.write_text("".join(f"http://127.0.0.{n + 1}:1{PATH}\n" for n in range(n_nodes)))
            server.replace("curl", '#!/bin/sh\ngrep -v /start >>asked || exit\necho $(($(cat clock) + $4)) >clock\n')
            assert b"Retrying" in server.run("true")[2]
            assert len(set((server.dir / "asked").read_text().splitlines())) == n_nodes
            assert int((server.dir / "clock").read_text()) == min(10 * n_nodes, 20)


def test_the_copied_script_knows_its_version():
    with Server("dash") as server:
        version = subprocess.check_output([*server.script, "--version"], text=True).split()[1]
    assert f"version: '{version}'" in (ROOT / "meson.build").read_text()


CASES = (each_signal_arrives_once, results_keep_their_order, an_old_failure_is_sent_with_its_time,
         old_failures_are_one_outage, a_result_says_how_late_the_timer_may_be,
         retries_hold_no_lock_or_directory, a_refused_output_loses_no_status, a_stay_fits_its_caller,
         the_end_of_a_service)

if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    harness.main(globals() | {f"test_{case.__name__}_{shell}": functools.partial(with_server, case, shell)
                              for case in CASES for shell in ("dash", "bash", "busybox")})
