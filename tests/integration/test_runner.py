# SPDX-License-Identifier: LGPL-2.1-or-later
"""A real daemon and a real quptime-runner, without the sandbox: tests/systemd/test_programs.py has that."""

import contextlib
import json
import os
import pathlib
import re
import socket
import subprocess

import harness
import test_http
from harness import Cluster, wait_for

RUNNER = harness.BUILD / "src" / "runner" / "quptime-runner"


class Host:
    """One node, a directory for its programs, and the sockets of its runners."""

    def __init__(self, cluster):
        self.cluster, self.base, self.node = cluster, cluster.base, cluster.nodes[0]
        self.programs = self.base / "programs"
        self.programs.mkdir(mode=0o755)
        self.node.start(QUPTIME_RUNNERS=str(self.base)).init()
        cluster.settled()

    def listen(self, name):
        listener = self.cluster.cleanup.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET))
        listener.bind(str(self.base / name))
        listener.listen(64)
        return listener

    def start_runner(self, name, **env):
        process = subprocess.Popen(
            ["sh", "-c", 'exec 3<&0 </dev/null; LISTEN_PID=$$ LISTEN_FDS=1 exec "$0" --user', RUNNER],
            stdin=self.listen(name), preexec_fn=harness.die_with_parent,
            env={**self.node.env(), "QUPTIME_PROGRAMS": str(self.programs), "BASE": str(self.base), **env})
        self.cluster.cleanup.callback(process.wait)
        self.cluster.cleanup.callback(process.kill)

    def program(self, name, script, mode=0o755):
        (self.programs / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.programs / name).chmod(mode)

    def add(self, name, command=None, *options, timeout="4s"):
        self.node.quctl("check", "add", "exec", name, command or name, "--interval", timeout, "--timeout", timeout,
                        *options)

    def expect(self, name, state, detail=""):
        def seen():
            check = self.node.check_state(name)
            if check["state"] != state or detail not in (check["detail"] or ""):
                raise harness.Failure(f"{check['state']}: {check['detail']}")
            return check
        return wait_for(f"{name} is {state}: {detail}", seen, 30, every=0.2)

    def lines(self, name):
        return (self.base / name).read_text().splitlines()


@contextlib.contextmanager
def host(timing=""):
    with Cluster(1, timing="confirm-delay=200ms" + timing) as cluster:
        yield Host(cluster)
        cluster.nodes[0].stop()


def test_a_missing_plugin_is_reported():
    with host(",cannot-probe=1s") as h:
        mail = harness.SmtpReceiver().start()
        h.cluster.cleanup.callback(mail.stop)
        h.node.quctl("alert", "add", "smtp", "ops", "--default", "--smtp-host=127.0.0.1", f"--smtp-port={mail.port}",
                     "--starttls=false", "--smtp-from=q@example.com", "--smtp-to=ops@example.com")
        h.start_runner("checks")
        h.add("disk", timeout="1s")
        assert wait_for("a mail", mail.subjects) == ["CANNOT PROBE disk"]
        h.program("disk", "echo OK")
        wait_for("the end", lambda: mail.subjects("PROBED AGAIN disk"))


def test_results_of_plugins():
    cases = {
        "ok": ("echo \"OK|'a b'=1.5ms;2\"", "up", ""),
        "slow": ("sleep 0.5", "up", ""),
        "warning": ("echo 'WARNING: 91%|a=1'; exit 1", "down", "WARNING: 91%"),
        "says-ok": ("echo OK; exit 2", "down", "OK"),
        "mute": ("exit 2", "down", "exit status 2"),
        "binary": (r"printf 'a\033[2J\377\357\277\277z\n'; seq 20000; exit 2", "down", "a [2J\ufffd   z"),
        "unknown": ("echo usage >&2; exit 3", "unknown", "usage"),
        "broken": ("no-such-program", "unknown", "exit status 127: "),
        "crash": ("kill -SEGV $$", "unknown", "killed by SIGSEGV"),
        "flood": ("exec yes", "unknown", "more than 1 MiB"),
        "greedy": ("exec dd if=/dev/zero of=/dev/null bs=600M count=1", "down", "memory exhausted"),
        "descriptors": ("echo $(ls /proc/self/fd) \"[$(cat)]\"; exit 2", "down", "0 1 2 3 []"),
    }
    with host() as h:
        h.start_runner("checks")
        for name, (script, _, _) in cases.items():
            h.program(name, script)
            h.add(name, timeout="30s")  # at short intervals, they would starve each other on a busy machine
        h.program("echo", "printf '<%s>' \"$@\"; exit 2")
        h.add("quotes", f"{h.programs}/echo 'a b' $HOME * ; `id`", timeout="30s")
        h.program("exit", 'echo "said $1"; exit "$1"')
        listed = {0: "up", 1: "unknown", 3: "down", 5: "down", 6: "unknown"}
        for status in listed:
            h.add(f"exit-{status}", f"exit {status}", "--down-on", "3,4-5", timeout="30s")
        h.expect("quotes", "down", "<a b><$HOME><*><;><`id`>")
        for status, state in listed.items():
            h.expect(f"exit-{status}", state, f"exit status {status}: said {status}" if status else "")
        h.node.quctl("check", "edit", "exit-1", "--down-on", "")
        assert h.expect("exit-1", "down")["detail"] == "said 1"
        for name, (_, state, detail) in cases.items():
            h.expect(name, state, detail)

        with test_http.served(h.node) as address:
            assert 'name="ok",type="exec",label="a b",unit="ms"} 1.5\n' in test_http.get(address)[1]
            h.node.quctl("check", "disable", "ok")
            assert 'label="a b"' not in test_http.get(address)[1]


def test_only_protected_programs_run():
    with host() as h:
        h.start_runner("checks")
        h.program("writable", "true", 0o775)
        h.program("text", "true", 0o644)
        (h.base / "open").mkdir()
        (h.base / "open").chmod(0o777)
        (h.base / "open" / "link").symlink_to("/bin/true")
        (h.programs / "detour").symlink_to("../open/link")
        (h.programs / "link").symlink_to("/bin/true")
        for i, (command, reason) in enumerate((
                ("writable", "writable only by root"), ("detour", "open must be owned by root"),
                ("text", "can execute"), ("..", "must be a file"), ("true", "is not a program in"),
                ("/bin/true", "is not a program in"), (f"{h.programs}/../open/link", "is not a program in"))):
            h.add(f"c{i}", command)
            h.expect(f"c{i}", "unknown", reason)
        h.add("link")
        h.expect("link", "up")
        for command, reason in (("../sh", "relative path"), ("link 'a", "close all quotes")):
            assert reason in h.node.quctl("check", "add", "exec", "bad", command, check=False).stderr
        assert "in quotes" in h.node.quctl("check", "add", "exec", "bad", "link", "-w", check=False).stderr


def test_a_linked_script_knows_its_name_and_directory():
    with host() as h:
        h.start_runner("checks")
        library = h.programs / "library"
        library.mkdir(mode=0o755)
        h.program("library/check_db", 'echo "$0"; exit 2')
        (library / "check_db_locks").symlink_to("check_db")
        (h.programs / "check_db_locks").symlink_to(library / "check_db_locks")
        h.add("check_db_locks")
        h.expect("check_db_locks", "down", f"{library}/check_db_locks")


def test_no_process_is_left():
    with host() as h:
        h.start_runner("checks")
        h.program("fork", "trap '' TERM; sleep 99 & a=$!; setsid sleep 99 & echo $$ $a $! >>$BASE/$1; sleep $2")
        h.add("exits", "fork exits 0.2")
        h.add("silent", "fork silent 99", timeout="1s")
        h.add("removed", "fork removed 99", timeout="1h")
        h.expect("exits", "up")
        h.expect("silent", "down", "timed out")
        wait_for("it runs", lambda: h.lines("removed"))
        h.node.quctl("check", "remove", "removed")
        pids = [pid for name in ("exits", "silent", "removed") for pid in h.lines(name)[0].split()]
        wait_for("all have ended", lambda: not any(os.path.exists(f"/proc/{pid}") for pid in pids))


def test_a_busy_runner_is_no_outage():
    with host() as h:
        h.start_runner("checks", QUPTIME_PROGRAMS_MAX="1")
        h.program("hog", "echo >$BASE/hog; sleep 99")
        h.program("ok", "true")
        h.add("hog", timeout="1h")
        wait_for("it runs", lambda: h.lines("hog"))
        h.add("ok", timeout="1s")
        h.expect("ok", "unknown", "is busy")
        h.node.quctl("check", "remove", "hog")
        h.expect("ok", "up")


def test_a_missing_or_lying_runner_is_no_outage():
    with host() as h:
        h.add("ok", timeout="1s")
        h.expect("ok", "unknown", "cannot connect to quptime-runner@checks.socket")
        assert "man quptime-runner" in h.node.quctl("doctor", check=False).stdout
        listener = h.listen("checks")
        listener.settimeout(20 * harness.PATIENCE)
        for i, (answer, reason) in enumerate(((b"[" * 100000, "invalid answer"), (b"", "closed the connection"))):
            h.node.quctl("check", "edit", "ok", "--target", f"p{i}", "--interval", "24h", "--timeout", "1h")
            while True:
                with listener.accept()[0] as connection, contextlib.suppress(OSError, ValueError):
                    connection.send(b"quptime-runner 1")
                    if json.loads(connection.recv(4096))["command"] == f"p{i}":
                        connection.send(answer)
                        break
            h.expect("ok", "unknown", reason)


def test_only_a_shell_is_sent_to_the_manual():
    fact = "no programs are allowed on this node: set QUPTIME_PROGRAMS"
    advised = f'{fact}, see "man quptime-runner"'
    with host() as h:
        for name in "checks", "alerts":
            h.start_runner(name, QUPTIME_PROGRAMS="")
        h.add("ok")
        h.expect("ok", "unknown", advised)
        h.node.quctl("alert", "add", "command", "pager", "--command", "ok")
        assert advised in h.node.quctl("alert", "test", "pager", check=False).stderr
        summary = h.node.quctl("status", "--summary", check=False).stdout
        assert summary.count(fact) == 2 and "man quptime-runner" not in summary, summary


def test_outcomes_of_a_command_alert():
    with host() as h:
        h.program("run", 'echo hunter2; eval "$1"')
        h.node.quctl("alert", "add", "command", "pager", "--command", "run true")
        report = h.node.quctl("doctor", check=False).stdout
        assert "quptime-runner@alerts.socket" in report and "man quptime-runner" in report, report
        h.start_runner("alerts")
        h.node.quctl("alert", "test", "pager")
        h.program("forks", "(sleep 0.5; echo sent >$BASE/forked) &")
        h.node.quctl("alert", "edit", "pager", "--command", "forks")
        h.node.quctl("alert", "test", "pager")
        assert h.lines("forked") == ["sent"]
        cases = [("run 'exit 65'", "exit status 65"), ("run 'kill $$'", "SIGTERM"), ("other", "not a program")]
        if os.environ.get("QUPTIME_LONG"):
            cases.append(("run 'sleep 99'", "timed out"))
        for command, reason in cases:
            h.node.quctl("alert", "edit", "pager", "--command", command)
            done = h.node.quctl("alert", "test", "pager", check=False)
            assert done.returncode == 1 and reason in done.stderr and "hunter2" not in done.stderr + h.node.text(), done


def test_the_password_of_a_url_is_hidden():
    with host() as h:
        h.start_runner("checks")
        h.program("db", 'echo "cannot connect to $1"; exit 2')
        url = "'postgres://u:hunter2/a|b c@d@host/db'"
        h.node.quctl("check", "add", "exec", "db", f"db {url}", "--interval", "1s")
        h.expect("db", "down", "cannot connect to postgres://u:***@host/db")
        h.node.quctl("alert", "add", "command", "pager", "--command", "page")
        h.node.quctl("alert", "edit", "pager", "--command", f"page {url}")
        h.node.quctl("alert", "edit", "pager", "--remind", "1h")
        shown = h.node.quctl("config", "show").stdout
        h.node.quctl("config", "apply", "-", input=shown.replace("name: pager", "name: phone"))
        wait_for("the command is kept", lambda: re.search(r"(?s)name: phone.*hunter2", (h.node.dir / "cluster.yaml").read_text()))
        assert h.node.quctl("alert", "edit", "phone", "--command", "page x://***@other", check=False).returncode == 1
        for words in (("--json=short", "alert", "list"), ("--json=short", "check", "list"), ("why", "db")):
            shown += h.node.quctl(*words).stdout
        assert "hunter2" not in shown + h.node.text()


def test_a_command_gets_all_items_and_the_same_input_again():
    page = (pathlib.Path(__file__).resolve().parents[2] / "docs" / "presets.md").read_text()
    example = json.loads(re.search("## The input of a program.*?```json(.*?)```", page, re.S)[1])
    with host(",gather=3s") as h:
        h.start_runner("alerts")
        h.program("pager", "cat >>$BASE/input; test $(wc -l <$BASE/input) != 1")
        h.node.quctl("alert", "add", "command", "pager", "--command", "pager", "--default")
        names = ["a", "b", 'c "ä"']
        for name in names:
            h.node.quctl("check", "add", "tcp", name, "127.0.0.1:9")
        wait_for("the retry", lambda: h.lines("input").count(h.lines("input")[0]) == 2 if h.lines("input") else False)

        def items():
            return [item for line in h.lines("input")[1:] for item in json.loads(line)["items"]]
        wait_for("all checks", lambda: sorted(item["check"]["name"] for item in items()) == names)
        assert len(h.lines("input")) <= 3, "nothing was gathered"
        first = json.loads(h.lines("input")[0])
        assert first.keys() == example.keys() and first["title"].startswith("DOWN "), first
        for item in items():
            assert item.keys() == example["items"][0].keys(), item
            assert (item["event"], item["test"], item["votes"]) == ("down", False, {"ok": 0, "failing": 1}), item


if __name__ == "__main__":
    harness.main(globals())
