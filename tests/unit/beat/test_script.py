# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-beat before fake nodes. Each case runs with dash, with bash, and with nothing but BusyBox and curl."""

import contextlib
import functools
import hashlib
import http.server
import os
import pathlib
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests" / "integration"))
import harness  # noqa: E402
from harness import wait_for  # noqa: E402
from needs import need  # noqa: E402

SCRIPT = harness.beat_script()
TOKEN = os.urandom(16).hex()
PATH = f"/beat/check/{TOKEN}"
TIMEOUT = 60 * harness.PATIENCE
ENDLESS_OUTPUT = "while echo y; do :; done; exit 1"  # at a closed pipe, not every yes(1) fails
SYSTEMCTL = """#!/bin/sh
case $1 in
list-units) cat "$HOME/units" ;;
show) printf 'Result=exit-code\\nExecMainStatus=2\\n'; cat "$HOME/$4" 2>/dev/null || true ;;
is-system-running) cat "$HOME/system" ;;
esac
"""


class Node(http.server.ThreadingHTTPServer):
    """beats: (suffix, body) of each answered request. A request waits until `answers` is set."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.server.n_asked += 1
            self.server.answers.wait()
            status = self.server.status_for_text if body and self.server.status_for_text else self.server.status
            self.server.start_delay = self.headers["Start-Delay"]
            self.server.beats.append((self.path.removeprefix(PATH + "/"), body))
            self.send_response(status)
            self.end_headers()

        do_POST = do_GET

        def log_message(self, *_):
            pass

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.beats, self.n_asked, self.status, self.answers = [], 0, 200, threading.Event()
        self.status_for_text = self.start_delay = None
        self.answers.set()
        self.url = f"http://127.0.0.1:{self.server_port}{PATH}"
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()

    def suffixes(self):
        return [suffix.partition("?")[0] for suffix, _ in self.beats]


class Server(contextlib.ExitStack):
    """The host of the script. Its URL file has a dead node, and then self.node."""

    def __init__(self, shell):
        super().__init__()
        need(shell, "curl")
        self.dir = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(prefix="quptime-")))
        self.bin, self.urls, self.node = self.dir / "bin", self.dir / "urls", self.enter_context(Node())
        self.callback(self.node.shutdown)
        self.callback(self.node.answers.set)
        closed = self.enter_context(socket.socket())
        closed.bind(("127.0.0.1", 0))
        self.dead_url = f"http://127.0.0.1:{closed.getsockname()[1]}{PATH}"
        self.urls.write_text(f"{self.dead_url}\n{self.node.url}\n")
        self.bin.mkdir()
        (self.dir / "tmp").mkdir()
        self.env = {"PATH": str(self.bin), "HOME": str(self.dir), "TMPDIR": str(self.dir / "tmp")}
        if shell == "busybox":
            for applet in subprocess.check_output(["busybox", "--list"], text=True).split():
                (self.bin / applet).symlink_to(shutil.which("busybox"))
        else:
            (self.bin / "sh").symlink_to(shutil.which(shell))
            self.env["PATH"] += ":/usr/bin:/bin"
        (self.bin / "curl").symlink_to(shutil.which("curl"))
        self.replace("journalctl", '#!/bin/sh\ncase $* in *MESSAGE_ID*) cat "$HOME/journal" || true ;; esac\n')
        self.replace("systemd-run", "#!/bin/sh\nexit 1\n")
        self.replace("systemctl", "#!/bin/sh\necho KillMode=process\n")  # the tests may run in a service
        self.script = [self.bin / "sh", SCRIPT]
        self.callback(self.end_retries)

    def processes(self):
        """Those that this case has started, also in other sessions."""
        found = []
        for path in pathlib.Path("/proc").glob("[0-9]*/environ"):
            with contextlib.suppress(OSError):
                if f"HOME={self.dir}".encode() in path.read_bytes().split(b"\0"):
                    found.append(int(path.parent.name))
        return found

    def signal_all(self, number):
        for pid in self.processes():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    def waiting(self, pattern="{}-*"):
        """The files of the results that no node has taken."""
        queue = hashlib.md5(f"{self.urls} {PATH[1:]}".encode()).hexdigest()[:16]
        folders = [f"{top}/quptime-beat/results" for top in ("/var/lib", "/run")]
        folders += [f"{top}/quptime-beat-{os.getuid()}" for top in ("/var/tmp", "/tmp", "/dev/shm")]
        return sorted(file for folder in folders if os.access(folder, os.W_OK)
                      for file in pathlib.Path(folder).glob(pattern.format(queue)))

    def end_retries(self):
        # A process may fork between the list and the signal.
        wait_for("all processes have ended", lambda: self.signal_all(signal.SIGKILL) or not self.processes())
        for file in self.waiting("*{}*"):
            file.unlink(missing_ok=True)

    def replace(self, program, text):
        (self.bin / program).unlink(missing_ok=True)
        (self.bin / program).write_text(text)
        (self.bin / program).chmod(0o755)

    def start(self, job, *options, **streams):
        """Whatever stays behind ends with the case."""
        streams = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **streams}
        process = subprocess.Popen([*self.script, "run", "--url-file", self.urls, *options, "--", "sh", "-c", job],
                                   env=self.env, cwd=self.dir, start_new_session=True, **streams)
        self.callback(end_group, process)
        return process

    def run(self, job, *options, given=b"", **streams):
        process = self.start(job, *options, **streams)
        out, err = process.communicate(given, TIMEOUT)
        assert TOKEN.encode() not in (out or b"") + (err or b"")
        return process.returncode, out, err

    def fail_units(self, *failed, activating=()):
        self.replace("systemctl", SYSTEMCTL)
        (self.dir / "units").write_text("".join([f"{unit} loaded failed failed A job\n" for unit in failed] +
                                                [f"{unit} loaded activating start A job\n" for unit in activating]))

    def look(self, *options, mounts=None, status=0, cwd=None):
        """Returns the bodies that the node gets. mounts: commands that make the only mounts that count."""
        ignored = "/*" if mounts is None else "/\n/[!m]*\n/m[!n]*\n/mnt/ignored/"
        (self.dir / "ignore").write_text(f"# a comment\r\n  old-*.service \r\nnoisy\n{ignored}")
        command = [*self.script, "host", "--url-file", self.urls, f"--state-dir={self.dir}/state",
                   "--ignore-file", self.dir / "ignore", *options]
        if mounts is not None:
            command = [shutil.which("unshare"), "-rm", "/bin/sh", "-ec",
                       f'(PATH=/usr/bin:/bin; mount -t tmpfs none /mnt; cd /mnt; {mounts}); exec "$@"', "sh", *command]
        self.node.beats.clear()
        done = subprocess.run(command, env=self.env, cwd=cwd, capture_output=True, text=True, timeout=TIMEOUT)
        self.said = done.stdout + done.stderr
        assert done.returncode == status and TOKEN not in self.said, done
        assert all(suffix == ("fail" if body else "0") + "?findings=1" for suffix, body in self.node.beats)
        return [body.decode() for _, body in self.node.beats]


def end_group(process):
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def shows_token():
    for path in (path for name in ("cmdline", "environ") for path in pathlib.Path("/proc").glob(f"[0-9]*/{name}")):
        with contextlib.suppress(OSError):
            if TOKEN.encode() in path.read_bytes():
                return True
    return False


# ---- run ----

def a_job_is_reported(server):
    assert server.run("cat; echo trouble >&2; exit 3", given=b"input\n") == (3, b"input\n", b"trouble\n")
    (end, body), = (beat for beat in server.node.beats if not beat[0].startswith("start?"))
    assert end.startswith("3?rid=") and body == b"trouble\n", server.node.beats
    for status, options, sent in (0, [], b""), (0, ["--always-output"], b"secret\n"), (1, ["--no-output"], b""):
        job = f"echo secret; echo secret >&2; exit {status}"
        assert server.run(job, *options) == (status, b"secret\n", b"secret\n")
        assert server.node.suffixes()[-1] == str(status) and server.node.beats[-1][1] == sent
    assert server.run("kill -s KILL $$") == (137, b"", b"") and server.node.suffixes()[-1] == "137"
    assert not list((server.dir / "tmp").iterdir())


def a_job_keeps_its_environment(server):
    server.env |= {name: "mine" for name in ("url", "status", "answers", "timer", "run_id")}
    job = "env | grep -v ^SHLVL= | sort; umask; grep SigIgn /proc/self/status"
    assert server.run(job)[1] == subprocess.check_output(["sh", "-c", job], env=server.env, cwd=server.dir)


def a_job_finds_only_itself(server):
    need("pgrep")
    name = "dump-" + server.dir.name
    server.replace(name, f"#!/bin/sh\necho $$\n{shutil.which('pgrep')} -f {name} >found\ncat found\n")
    urls = server.urls.rename(server.dir / f"{name}.url")
    lines = name, f"cd . && {name}", f"{name} | cat", f"{name} && true", f"cd . && {name} 2>&1"
    for job in (["--", name], *(["--shell", line] for line in lines)):
        done = subprocess.run([*server.script, "run", "--url-file", urls, *job], env=server.env, cwd=server.dir,
                              capture_output=True, timeout=TIMEOUT, check=True)
        own, *found = done.stdout.split()
        assert found == [own] and server.node.suffixes()[-1] == "0", (job, done)


def a_job_keeps_its_arguments(server):
    words = [b"", b"a  b", b"'\"\\$(exit)*", b"\n", bytes(range(1, 256)), b"x" * 100000, b"y" * 100000, b"--shell"]
    done = subprocess.run([*server.script, "run", "--url-file", server.urls, "/usr/bin/printf", "%s\\0", *words],
                          env=server.env, capture_output=True, timeout=TIMEOUT, check=True)
    assert done.stdout.split(b"\0")[:-1] == words
    done = subprocess.run([*server.script, "run", "--url-file", server.urls, "--shell", "env | cat"],
                          env=server.env, capture_output=True, timeout=TIMEOUT, check=True)
    assert b"beat_" not in done.stdout


def a_job_does_not_wait_for_a_silent_node(server):
    server.node.answers.clear()
    process = server.start("echo started; read -r line; exit 4")
    assert process.stdout.readline() == b"started\n"
    wait_for("the start is on its way", lambda: server.node.n_asked == 1)
    assert not shows_token()
    process.stdin.close()
    wait_for("the job has ended", lambda: not list(server.dir.glob("tmp/*/pid")))
    assert server.node.n_asked == 1
    server.node.answers.set()
    assert process.wait(TIMEOUT) == 4 and server.node.suffixes() == ["start", "4"]
    assert len({suffix.partition("?rid=")[2] for suffix, _ in server.node.beats}) == 1


def hold_retries(server):
    """The nodes refuse, and the script's pause lasts until the returned function is called."""
    server.replace("sleep", """#!/bin/sh
        [ $1 = 8 ] || exec /bin/sleep $1
        until [ -e "$HOME/retry" ]; do /bin/sleep 0.05; done""")
    server.node.status = 503

    def release():
        server.node.status = 200
        (server.dir / "retry").touch()
    return release


def the_result_is_repeated_in_the_background(server):
    release = hold_retries(server)
    status, out, err = server.run("echo data; echo done >&2; exit 5")
    assert (status, out) == (5, b"data\n") and b"HTTP status 503" in err and b"curl: (7)" in err, err
    release()
    wait_for("a node has taken it", lambda: not server.waiting())
    assert server.node.suffixes()[-2:] == ["5", "5"] and server.node.beats[-1][1] == b"done\n"


def signals_reach_the_job_while_all_nodes_are_dead(server):
    server.urls.write_text(server.dead_url)
    processes = {number: server.start(f"trap 'echo caught; exit 7' {number:d}; echo ready; sleep 99 >&- 2>&- & wait")
                 for number in (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM, signal.SIGUSR1)}
    for number, process in processes.items():
        assert process.stdout.readline() == b"ready\n"
        process.send_signal(number)
    for number, process in processes.items():
        assert process.communicate(timeout=TIMEOUT)[0] == b"caught\n" and process.returncode == 7, number


def a_signal_to_the_group_is_reported(server):
    for number in signal.SIGINT, signal.SIGTERM:
        process = server.start("echo ready; read -r line; echo $line; exec sleep 99", stderr=subprocess.STDOUT)
        process.stdin.write(b"again\n")
        process.stdin.flush()
        assert process.stdout.read(12) == b"ready\nagain\n"
        wait_for("the start", lambda: server.node.suffixes()[-1:] == ["start"])
        os.killpg(process.pid, number)
        assert process.communicate(timeout=TIMEOUT) == (b"", None)
        assert process.returncode == -number, (number, process.returncode)
        assert server.node.suffixes()[-1] == str(128 + number) and server.node.beats[-1][1] == b"ready\nagain\n"


def a_shell_may_forget_the_status_of_a_child(server):
    """As bash does if a signal arrives just as the child ends."""
    server.replace("beat", 'wait() { command wait "$@"; return 255; }\n' + SCRIPT.read_text())
    server.script[1] = server.bin / "beat"
    for status in 0, 3:
        assert server.run(f"exit {status}")[0] == status and server.node.suffixes()[-1] == str(status)


def output_may_be_huge_and_binary(server):
    data = random.Random(1).randbytes(1 << 20) * 8
    assert server.run("cat >&2; exit 1", given=data) == (1, b"", data) and server.node.beats[-1][1] == data[-400:]


def output_keeps_its_order_and_its_errors(server):
    job = "for i in $(seq 200); do echo out $i; echo err $i >&2; done"
    in_order = "".join(f"out {i}\nerr {i}\n" for i in range(1, 201))
    assert server.run(job, stderr=subprocess.STDOUT)[1] == in_order.encode()
    with open("/dev/full", "wb") as full:
        assert server.run("echo dump | cat", stdout=full)[0] == 1 and b"No space" in server.node.beats[-1][1]
    process = server.start(ENDLESS_OUTPUT)
    process.stdout.close()
    assert process.wait(TIMEOUT) == 128 + signal.SIGPIPE


def data_goes_to_the_job_untouched(server):
    ours, theirs = socket.socketpair()
    with ours, theirs, open(server.dir / "dump", "wb") as file, open(os.devnull, "wb") as null:
        for output in theirs, file, null:
            said = server.run("echo rows; exec 3>&1; stat -Lc %i /proc/self/fd/3 >&2; exit 1", stdout=output)[2]
            assert said == server.node.beats[-1][1] == b"%d\n" % os.fstat(output.fileno()).st_ino


def a_failed_write_is_no_success(server):
    with open("/dev/full", "wb") as full:
        assert server.run("seq 50000 && touch finished", stdout=full, stderr=full)[0] == 1
        assert server.node.suffixes()[-1] == "1" and b"could not be written" in server.node.beats[-1][1]
        assert (server.dir / "finished").exists()
        assert server.run("echo locked; exit 3", stdout=full, stderr=full)[0] == 3
        assert server.node.beats[-1][1] == b"locked\n"
    for job in ENDLESS_OUTPUT, "echo short":
        # Python ignores SIGPIPE, as systemd does.
        process = server.start("read -r line; " + job, stderr=subprocess.STDOUT, restore_signals=False)
        process.stdout.close()
        process.stdin.close()
        assert process.wait(TIMEOUT) == 1 and server.node.suffixes()[-1] == "1", job


def a_slow_reader_is_awaited(server):
    """The job's output fits into the pipes. Its reader leaves after the time that children of a job would get."""
    server.replace("sleep", '#!/bin/sh\ntouch "$HOME/slept"\n')
    process = server.start("head -c 20000 /dev/zero", stderr=subprocess.STDOUT, pipesize=4096)
    wait_for("the time is over", (server.dir / "slept").exists)
    assert server.run("true", "--no-output")[0] == 0 and process.poll() is None
    process.stdout.close()
    assert process.wait(TIMEOUT) == 1 and server.node.suffixes()[-1] == "1"


def a_whole_line(server):
    def run(*arguments, **more):
        return subprocess.run([*server.script, "run", "--url-file", server.urls, *arguments], env=server.env,
                              capture_output=True, timeout=TIMEOUT, **more)

    line = "cd / && (echo http://host$PWD; exit 3) | cat"
    for done in run("--shell", line), run(f"--shell={line}", preexec_fn=lambda: os.close(2)):
        assert (done.returncode, done.stdout, done.stderr) == (3, b"http://host/\n", b""), done
    assert run("--shell", "echo", "unquoted").returncode == run("--shell", "--no-output").returncode == 2

    for shell in "bash", "ash", "ksh", "mksh":
        server.replace(shell, "#!/bin/sh\nexit 127\n")
    server.replace("sh", '#!/bin/sh\n[ "$1" != -o ] && exec /bin/sh "$@"\n')
    done = run("--always-output", "--shell", line)
    assert (done.returncode, done.stdout) == (0, b"http://host/\n"), done
    assert b"pipefail" in done.stderr and server.node.beats[-1][1] == done.stderr


def children_of_the_job_live_on(server):
    process = server.start("exec 3<&0; (read -r line <&3; seq 50000) & echo parent; exit 6", stderr=subprocess.STDOUT)
    assert process.wait(TIMEOUT) == 6 and server.node.beats[-1][1] == b"parent\n"
    assert process.communicate(timeout=TIMEOUT)[0].endswith(b"\n49999\n50000\n")


def a_job_runs_without_a_url_or_tmpdir(server):
    assert server.run("rm -r tmp; exit 4") == (4, b"", b"") and server.node.suffixes()[-1] == "4"
    assert server.run("echo ran; exit 3") == (3, b"ran\n", b"") and server.node.suffixes()[-1] == "3"
    server.urls.write_text(TOKEN)
    status, out, err = server.run("echo ran; exit 3")
    assert (status, out) == (3, b"ran\n") and b"has no URL" in err
    server.urls.unlink()
    assert server.run("echo ran")[:2] == (0, b"ran\n")
    assert server.run("echo ran", "--url-file", server.node.url)[:2] == (2, b"")


# ---- host ----

def url_files_as_people_save_them(server):
    server.fail_units()
    url = server.node.url
    for text, encoding in ((f"# {url}/old\r\n\r\n  {url}/ \r\n", "utf-8-sig"), (f"{url}\r\n", "utf-16"),
                           (f'URL="{url}"', "ascii"), (f"curl -fsS -o /dev/null {url}/$?\n", "ascii"),
                           (f"{url}?status=up&msg=OK\n", "ascii")):
        server.urls.write_text(text, encoding)
        assert server.look("--test") == [""], text
    server.urls.write_text(url.replace("127.", "12ü7."), "utf-8")  # without that letter, it is another host
    assert server.look(status=1) == [] and "has no URL" in server.said


def only_changes_are_sent_and_the_newest_come_first(server):
    server.fail_units("old-one.service", "quptime-beat.service", activating=["new.service"])
    assert server.look() == [""] and server.look() == [] and server.said == ""
    server.fail_units("b.service")
    assert server.look() == ["b.service: exit status 2"]
    server.fail_units(activating=["b.service"])
    assert server.look() == []
    server.fail_units("b.service", r"c\x2d.mount")
    assert server.look() == [r"c\x2d.mount: exit status 2; b.service: exit status 2"] and server.look() == []

    many = [f"job-{n:02}.service" for n in range(32)]
    server.fail_units(*many)
    server.look()
    server.fail_units(*many, "z.service")
    body, = server.look()
    assert body.split("; ") == [f"{unit}: exit status 2" for unit in ["z.service", *many[:30]]]

    state, = (path for path in (server.dir / "state").iterdir() if not path.suffix)
    sent_at, rest = state.read_text().split("\n", 1)
    state.write_text(f"{max(int(sent_at) - 600, 0) or 'never'}\n{rest}")
    assert server.look() == [body]


def a_service_that_keeps_crashing(server):
    def crash(*seconds, unit="app.service", state="activating", restarts=9):
        entries = (f"__MONOTONIC_TIMESTAMP={second}000000\nUNIT={unit}\n\n" for second in seconds)
        (server.dir / "journal").write_text("".join(entries))
        (server.dir / unit).write_text(f"ActiveState={state}\nNRestarts={restarts}\n")
        return server.look()

    server.fail_units()
    assert crash(50, 55, 60, 65, 70) == [""]
    assert crash(50, 110, 170, unit="noisy.service") == crash(50, 110, 170, restarts=0) == []
    assert crash(50, 110, 170) == ["app.service keeps failing and restarting"]
    assert crash(170, state="active") == []
    assert crash(50, 110, 170, state="inactive") == [""]


def a_slow_restart_does_not_recover_between_its_tries(server):
    def look(state, sub_state):
        listed = f"app.service loaded {state} {sub_state} An application\n"
        (server.dir / "units").write_text(listed if state == "activating" else "")
        (server.dir / "app.service").write_text(f"ActiveState={state}\nSubState={sub_state}\nNRestarts=1\n")
        return server.look()

    server.fail_units()
    waiting, running = ("activating", "auto-restart"), ("active", "running")
    assert look(*waiting) == [""] and look(*running) == look(*waiting) == look(*waiting) == []
    assert look(*waiting) == ["app.service has failed and is being restarted"]
    assert look(*running) == []
    notes, = server.dir.glob("state/*.restarts")
    notes.write_text("app.service 0 0\n")  # the 10 minutes are over
    assert look("activating", "start") == [] and look(*running) == [""]


def no_answer_is_no_recovery(server):
    server.fail_units("b.service")
    server.look()
    server.replace("systemctl", SYSTEMCTL.replace("show)", "never)"))
    assert server.look() == ["systemd does not answer; b.service: exit status 2"]
    server.fail_units()
    server.replace("awk", "#!/bin/sh\nexit 127\n")
    assert server.look() == ["file systems cannot be checked"]


def ignore_files_as_people_save_them(server):
    server.fail_units("a.service", r"b\x2dc.service")
    server.urls.write_text(server.node.url)
    file = server.dir / "mine"
    for text, encoding in (("a  # is old\r'b\\x2dc'\r/*\rtypo", "utf-8-sig"), ("a\r\nb*\r\n/*\r\ntypo\r\n", "utf-16"),
                           ("\u201ca.service \u201d\t#old\n\n # a comment\nb*\u00a0\n/*\ntypo # new\n", "utf-8")):
        file.write_text(text, encoding)
        assert server.look("--test", "--ignore-file", file) == [""], text
        assert server.said.count("ignores nothing") == 1 and '"typo" ignores nothing' in server.said, server.said
    file.unlink()
    server.look("--test", "--ignore-file", file)
    assert f"Cannot read {file}" in server.said


def a_failed_report_is_repeated(server):
    server.fail_units()
    server.look()
    server.fail_units("b.service")
    server.node.status = 302
    server.look(status=1)
    server.node.status = 200
    assert server.look() == ["b.service: exit status 2"]
    assert server.look("--test", status=1) and "curl: (7)" in server.said and ": OK\n" in server.said
    server.fail_units("b.service", "stopped.service")
    (server.dir / "system").write_text("stopping")
    assert server.look() == []


def can_mount():
    return subprocess.run("unshare -rm mount -t tmpfs none /mnt".split(), capture_output=True).returncode == 0


def full_file_systems(server):
    if not can_mount():
        return "needs a mount namespace"
    disk = 'disk() { mkdir "$1"; mount -t tmpfs -o size=400k,nr_inodes=20 x "$1"; head -c "$2" /dev/zero >"$1/f"; }; '
    server.fail_units()
    assert server.look(mounts=disk + """
        disk 'my 1;disk' 384k; mkdir bound; mount --bind 'my 1;disk' bound
        disk ignored 400k; disk fine 360k; disk hidden 400k; mount -t tmpfs none hidden
        disk cdrom 400k; mount -o remount,bind,ro cdrom
        disk mail 0; cd mail; touch $(seq 18)""") == [
        "/mnt/mail has run out of inodes; /mnt/mail has used over 90 % of its inodes; /mnt/my 1,disk is over 90 % full"]
    server.replace("systemctl", "#!/bin/sh\nexit 0\n")
    full = ["/mnt/var is over 90 % full"]
    for percent, sent in (96, full), (97, []), (89, []), (88, [""]), (89, []):
        assert server.look(mounts=f"{disk} disk var {4 * percent}k") == sent, percent
    assert server.look("--limit", "80", mounts=disk + "disk var 340k") == ["/mnt/var is over 80 % full"]
    server.urls.write_text(server.node.url)
    server.look("--limit", "80", mounts=disk + "disk var 340k")
    assert server.look("--test", "--limit", "95", mounts=disk + "disk var 340k") == [""]
    assert server.look("--test", mounts=disk + "disk var 340k") == ["/mnt/var is over 80 % full"]
    assert server.look(mounts=disk + "disk var 340k") == server.look("--test", mounts=disk + "disk var 340k") == [""]
    return None


def file_systems_that_cannot_be_measured(server):
    if not can_mount():
        return "needs a mount namespace"
    server.fail_units()
    server.replace("stat", '#!/bin/sh\necho "stat: $4: $ERROR" >&2; exit 1\n')
    for error, sent in (("Input/output error", "/mnt gives errors"), ("Permission denied", ""),
                        ("Transport endpoint is not connected", "/mnt cannot be measured"),
                        ("No such file or directory", "")):
        server.env["ERROR"] = error
        assert server.look(mounts="true") == [sent], error
    return None


def a_hanging_file_system(server):
    """The time limit is short here, and nothing kills stat, as in the kernel's uninterruptible sleep."""
    if not can_mount():
        return "needs a mount namespace"
    server.fail_units()
    os.mkfifo(server.dir / "stuck")
    server.replace("timeout", """#!/bin/sh
        case $* in
        *KILL*/mnt) exec cat "$HOME/stuck" ;;
        '10 cat') exec /usr/bin/timeout 1 cat ;;
        esac
        exec /usr/bin/timeout "$@" """)
    try:
        assert server.look(mounts="true") == ["/mnt does not answer"]
    finally:
        os.close(os.open(server.dir / "stuck", os.O_RDWR))
    return None


def test_a_full_tmp_with_an_old_bash():
    """That writes each here-document to a file."""
    if not can_mount():
        return "needs a mount namespace"
    with Server("bash") as server:
        server.fail_units("old-one.service")
        server.env |= {"BASH_COMPAT": "50", "TMPDIR": "/mnt"}
        fill = "mount -t tmpfs -o size=4k none /mnt; cd /mnt; head -c 4k /dev/zero >f"
        assert server.look(mounts=fill) == ["/mnt is full; /mnt is over 90 % full"]
    return None


def with_server(case, shell):
    with Server(shell) as server:
        return case(server)


CASES = (a_job_is_reported, a_job_keeps_its_environment, a_job_does_not_wait_for_a_silent_node,
         a_job_finds_only_itself, a_job_keeps_its_arguments,
         the_result_is_repeated_in_the_background, signals_reach_the_job_while_all_nodes_are_dead,
         a_signal_to_the_group_is_reported, output_may_be_huge_and_binary, output_keeps_its_order_and_its_errors,
         data_goes_to_the_job_untouched, a_failed_write_is_no_success,
         a_slow_reader_is_awaited, a_whole_line, a_shell_may_forget_the_status_of_a_child,
         children_of_the_job_live_on, a_job_runs_without_a_url_or_tmpdir, url_files_as_people_save_them,
         only_changes_are_sent_and_the_newest_come_first, a_service_that_keeps_crashing, a_failed_report_is_repeated,
         a_slow_restart_does_not_recover_between_its_tries, no_answer_is_no_recovery, ignore_files_as_people_save_them,
         file_systems_that_cannot_be_measured, full_file_systems, a_hanging_file_system)

if __name__ == "__main__":
    for ignored_in_the_background in signal.SIGHUP, signal.SIGINT, signal.SIGQUIT:
        signal.signal(ignored_in_the_background, signal.SIG_DFL)
    harness.main(globals() | {f"test_{case.__name__}_{shell}": functools.partial(with_server, case, shell)
                              for case in CASES for shell in ("dash", "bash", "busybox")})
