# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-runner in its sandbox, with Debian's monitoring plug-ins."""

import contextlib
import json
import os
import re
import socket
import threading
import time

import bed
from bed import WORLD, harness, wait_for

PLUGINS = "/usr/lib/nagios/plugins"


def allow(node, instance, directories, more=""):
    node.drop_in(f"quptime-runner@{instance}.service", f"[Service]\nEnvironment=QUPTIME_PROGRAMS={directories}\n{more}")
    node.systemctl("restart", f"quptime-runner@{instance}")


def program(node, path, text):
    node.sh(f"install -D /dev/stdin {path}", input=text)


def serve(port, greeting, arrivals=None):
    with harness.in_namespace(bed.shared().bed.world):
        listener = socket.create_server((WORLD, port))

    def run():
        while True:
            with listener.accept()[0] as connection, contextlib.suppress(OSError):
                if arrivals is not None:
                    arrivals.append(time.clock_gettime(time.CLOCK_BOOTTIME))
                connection.sendall(greeting)
                connection.recv(100)
    threading.Thread(target=run, daemon=True).start()


def test_nothing_runs_until_root_allows_it():
    node = bed.shared().cluster()
    with node.own_checks("exec", {"dummy": "check_dummy 0"}):
        node.expect("dummy", "unknown", "set QUPTIME_PROGRAMS")
    program(node, "/opt/checks/foreign", "#!/bin/sh\n")
    node.run("chown", "_quptime", "/opt/checks/foreign")
    allow(node, "checks", "/opt/checks")
    with node.own_checks("exec", {"foreign": "foreign"}):
        node.expect("foreign", "unknown", "must be owned by root")


def test_plugins_of_debian():
    node = bed.shared().cluster()
    for port, greeting in {21: b"220 x\r\n", 22: b"SSH-2.0-x\r\n", 110: b"+OK x\r\n", 119: b"200 x\r\n",
                           143: b"* OK x\r\n", 37: (int(time.time() + 2208988800) % 2**32).to_bytes(4, "big")}.items():
        serve(port, greeting)
    commands = {line.split()[0]: line for line in (
        *(f"check_{name} -H {WORLD}" for name in ("ftp", "ssh", "pop", "nntp", "imap", "time", "smtp")),
        *(f"check_{name} -H {WORLD} -p 8080" for name in ("tcp", "http", "curl")),
        f"check_ping -H {WORLD} -p 1 -w 4000,99% -c 5000,100%", "check_dummy 0", "check_cluster -s -d 0,0 -c 1",
        "check_disk -w 1 -c 1 -p /", "check_load -w 900 -c 999", "check_procs -c 1:1 -C quptimed",
        "check_users -w 90 -c 99", "check_swap -n ok -w 1 -c 1",
        "check_file_age -w 9999999999 -c 9999999999 /etc/passwd", "check_log -F /etc/passwd -O /tmp/old -q xyzzy",
        f"negate {PLUGINS}/check_dummy 2", f"urlize http://example.com {PLUGINS}/check_dummy 0")}
    allow(node, "checks", PLUGINS)
    with node.own_checks("exec", {**commands, "closed": f"check_pgsql -H {WORLD}"}):
        node.expect("closed", "down", "CRITICAL")
        node.expect_all({name: ("up", "") for name in commands})
        listed = json.loads(node.quctl("--json=short", "check", "list", "check_procs").stdout)
        assert listed[0]["performance"] == ["procs=1 "]


def test_what_the_manual_grants():
    node = bed.shared().cluster()
    node.sh("install -D -m 600 /dev/stdin /etc/credstore/plugins.ini", input="[check_tcp]\nport=8080\n")
    allow(node, "checks", PLUGINS,
          "AmbientCapabilities=CAP_NET_RAW\nLoadCredential=plugins.ini:/etc/credstore/plugins.ini\n")
    with node.own_checks("exec", {
            "raw": f"check_icmp -H {WORLD} -n 1 -w 4000,99% -c 5000,100%",
            "ini": f"check_tcp -H {WORLD} --extra-opts=@/run/credentials/quptime-runner@checks.service/plugins.ini"}):
        node.expect_all({"raw": ("up", ""), "ini": ("up", "")})


def test_a_hostile_plugin():
    node = bed.shared().cluster()
    allow(node, "alerts", "/opt/alerts", "SetCredential=token:secret\n")
    allow(node, "checks", "/opt/checks")
    other = node.show("MainPID", "quptime-runner@alerts")
    node.run("test", "-s", "/run/credentials/quptime-runner@alerts.service/token")
    program(node, "/opt/checks/hostile", f"""#!/bin/sh
        for try in 'touch /tmp/x' 'ls /etc/quptime' 'ls /var/lib/quptime' 'touch /opt/checks/x' 'kill -0 {other}' \\
                'kill -0 {node.pid()}' 'cat /proc/{other}/environ' "ls /proc/$PPID/fd" 'quctl check remove homepage' \\
                'test -w /run/quptime-runner/alerts' 'test -w /run/quptime-runner/checks' 'unshare -U true' \\
                'cat /run/credentials/quptime-runner@alerts.service/token' 'grep ^CapPrm.*[1-9] /proc/self/status'; do
            $try >/dev/null 2>&1 && worked="$worked<$try>"
        done
        echo "$(id -un) can $worked."; exit 2""")
    with node.own_checks("exec", {"hostile": "hostile"}):
        node.expect("hostile", "down", "quptime-checks can <touch /tmp/x>.")


def test_apprise_as_the_page_says():
    """Only one node has the program, and it is not the master."""
    shared = bed.shared()
    master = shared.cluster()
    node = next(node for node in shared.nodes if node is not master)
    hook = harness.Webhook(WORLD, 8081, shared.bed.world).start()
    hook.script = [(500, {}), (200, {})]
    node.sh("install -D -m 600 /dev/stdin /etc/credstore/apprise.conf; mkdir -p /opt/alerts;"
            "cp $(dirname $(command -v quctl))/../share/doc/quptime/examples/apprise-alert /opt/alerts",
            input=f"json://{WORLD}:8081/token\n")
    node.drop_in("quptime-runner@alerts.service", re.search(
        "## Run a program.*?```ini(.*?)```", (bed.ROOT / "docs" / "channels.md").read_text(), re.S)[1])
    master.quctl("alert", "add", "command", "apprise", "--command", "apprise-alert")
    assert master.quctl("alert", "test", "apprise", check=False).returncode == 1
    assert "error=500" in node.log(20, "-u", "quptime-runner@alerts")
    with master.own_checks("tcp", {"db": f"{WORLD}:9"}, "--alerts", "apprise"):
        wait_for("the notification", lambda: len(hook.requests) == 2, 40)
        assert hook.requests[1][2]["title"] == "DOWN db" and "refused" in hook.requests[1][2]["message"], hook.requests
        master.quctl("alert", "remove", "apprise")


def load():
    """600 plug-ins a minute, a tenth of them silent. Probes are due on ticks of 100 ms."""
    node, arrivals = bed.shared().cluster(), []
    serve(7000, b"", arrivals)
    program(node, "/opt/checks/counted", f"#!/bin/sh\necho >>/dev/shm/runs; exec {PLUGINS}/check_http \"$@\"\n")
    program(node, "/opt/checks/silent", "#!/bin/sh\necho >>/dev/shm/runs; exec sleep 99\n")
    allow(node, "checks", "/opt/checks")

    def minute(what):
        arrivals.clear()
        wait_for("a minute of probes", lambda: len(arrivals) > 60, 90, every=0.5)
        gap = max(b - a for a, b in zip(arrivals, arrivals[1:]))
        late = sorted(at % 0.1 * 1000 for at in arrivals)
        print(f"# {what}: {late[30]:.1f} ms after the tick (median), at most {late[-1]:.1f} ms; longest gap {gap:.2f} s")
        assert gap < 1.35, "a probe was dropped, or later than a quarter of its interval"

    commands = {f"p{i}": f"counted -H {WORLD} -p 8080" if i % 10 else "silent" for i in range(100)}
    with node.own_checks("tcp", {"clock": f"{WORLD}:7000"}, *bed.FAST):
        node.expect("clock", "up")
        minute("without plug-ins")
        with node.own_checks("exec", commands, "--interval", "10s"):
            node.expect_all({name: ("down" if command == "silent" else "up", "") for name, command in commands.items()})
            before = int(node.sh("wc -l </dev/shm/runs"))
            minute("with plug-ins")
            runs = int(node.sh("wc -l </dev/shm/runs")) - before
            print(f"# {runs} plug-ins ran")
            assert runs >= 590


if os.environ.get("QUPTIME_LONG"):
    test_600_plugins_a_minute = load

if __name__ == "__main__":
    bed.main_of(globals())
