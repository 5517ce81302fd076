# SPDX-License-Identifier: LGPL-2.1-or-later
"""The programs that "quptime-beat host" runs, and the finder for containers before a fake engine."""

import functools
import hashlib
import http.server
import json
import os
import re
import socketserver
import subprocess
import threading

from test_script import ROOT, TIMEOUT, harness, with_server

CONTAINERS = ROOT / "src" / "beat" / "finders" / "containers"


# ---- any program ----

def look_with(server, **finders):
    server.fail_units()
    (server.dir / "finders").mkdir(exist_ok=True)
    for name, text in finders.items():
        (server.dir / "finders" / name).write_text(f"#!/bin/sh\n{text}\n")
        (server.dir / "finders" / name).chmod(0o644 if name == "plain" else 0o755)
    return set(filter(None, server.look("--finder-dir", server.dir / "finders")[0].strip().split("; ")))


def each_line_is_a_finding(server):
    lines = r"printf '@home is gone\r\n\n  a;\tb \nnoisy: ignored\nand more\nlast'"
    assert look_with(server, mine=lines, **{"mine~": "echo backup"}) == {"@home is gone", "a, b", "last"}
    assert look_with(server, mine="echo new; exit 3") == {
        "@home is gone", "a, b", "last", "new", "finder mine has failed with exit status 3"}
    assert look_with(server, mine="true") == set()


def a_bad_finder_hides_no_other(server):
    """The limit of the stuck one is short here."""
    server.replace("timeout", """#!/bin/sh
        case $* in *KILL*/stuck) set -- -s KILL 0.1 "$4" ;; esac
        exec /usr/bin/timeout "$@" """)
    found = look_with(server, flood="yes", many="seq 10 50", plain="true", stuck="exec sleep 60", works="echo found")
    assert found == {"finder flood prints too much", "y", "finder many has more than 10 findings",
                     *map(str, range(10, 20)), "finder plain cannot be run, or lacks a command",
                     "finder stuck does not finish", "found"}, found


def old_lines_hide_no_new_one(server):
    old = look_with(server, many="seq 10 20")
    assert "shop is dead" in look_with(server, many="seq 10 20; echo shop is dead")
    assert {"shop is dead", "web is dead"} < look_with(server, many="seq 10 20; echo shop is dead; echo web is dead")
    assert {"shop is dead", "web is dead"} < look_with(server, many="false")
    assert look_with(server, many="seq 10 20") == old


def colours_and_a_byte_order_mark(server):
    assert look_with(server, red=r"printf '\033[1;31mmd0\033(B\033[m is gone\n\033[0m'") == {"md0 is gone"}
    (server.dir / "finders" / "red").write_text('#!/bin/bash\nnames=(md1); echo "$names is gone"\n', "utf-8-sig")
    assert look_with(server) == {"md1 is gone"}


def the_advice_skips_each_finding(server):
    def test(*ignored):
        (server.dir / "mine").write_text("\n".join(["/*", *ignored]))
        return server.look("--test", "--finder-dir", server.dir / "finders", "--ignore-file", server.dir / "mine")

    server.urls.write_text(server.node.url)
    look_with(server, containers="echo container shop is unhealthy; echo md0: gone", bad="echo no luck >&2; exit 3")
    server.fail_units("a.service")
    assert test("shop", "container shop is unhealthy", "finder")[0].count(";") == 3
    assert server.said.count("ignores nothing") == 3 and "bad\n  no luck\n" in server.said, server.said
    assert "Swarm" in server.said and f"remove that finder from {server.dir}/finders" in server.said
    lines = re.findall(r"add this line to \S+ (.*)", server.said)
    assert lines == ["a.service", "container shop", "md0"]
    assert test(*lines) == ["finder bad has failed with exit status 3"]


def the_raid_finder_of_the_manual(server):
    example = re.search(r"#!/bin/sh\n(.*?)\.EE", (ROOT / "man" / "quptime-beat.1").read_text(), re.S)[1]
    for name, n_missing in ("md0", 0), ("md1", 1):
        (server.dir / name / "md").mkdir(parents=True)
        (server.dir / name / "md" / "degraded").write_text(f"{n_missing}\n")
    script = example.replace("\\-", "-").replace("/sys/block", str(server.dir))
    assert look_with(server, raid=script) == {"md1 is degraded"}


# ---- containers ----

class Engine(socketserver.UnixStreamServer):
    """Answers with the members that the reference of Docker's Engine API gives."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            by_path = {f"/containers/{each['Id']}/json": each for each in self.server.containers.values()}
            by_path["/containers/json?all=1"] = [{"Id": "dead"}, *({"Id": each["Id"]} for each in by_path.values())]
            self.send_response(self.server.status if self.path in by_path else 404)
            self.end_headers()
            self.wfile.write(json.dumps(by_path.get(self.path, {"message": "No such container"})).encode() + b"\n")

        def log_message(self, *_):
            pass

    def __init__(self, host):
        super().__init__(str(host.dir / "engine"), self.Handler)
        self.host, self.containers, self.status = host, {}, 200
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()
        host.callback(self.shutdown)

    def put(self, name, status="running", *, health=None, error="", restarts=0, policy="always", tries=0, version=0,
            remove=False, labels=None, started=0, passed=0, code=137, finished="2026-01-01T01:00:00Z"):
        log = [{"Start": f"2026-01-01T00:{passed:02}:01Z", "ExitCode": 0, "Output": "{\n"},
               {"Start": f"2026-01-01T00:{started:02}:02Z", "ExitCode": 1, "Output": ""}]
        self.containers[name] = {
            "Id": hashlib.sha256(f"{name}{version}".encode()).hexdigest(),
            "Args": ['"},"State":{"Status":"created"', "C:\\", "", '\\"', ":"],
            "State": {"Status": status, "ExitCode": code, "Error": error,
                      "StartedAt": f"2026-01-01T00:{started:02}:00Z", "FinishedAt": finished,
                      **({"Health": {"Status": health, "Log": log}} if health else {})},
            "Name": f"/{name}", "RestartCount": restarts, "Mounts": [{"Name": "data"}], "Config": {"Labels": labels},
            "HostConfig": {"RestartPolicy": {"Name": policy, "MaximumRetryCount": tries}, "AutoRemove": remove}}

    def look(self):
        env = {"DOCKER_HOST": f"unix://{self.server_address}", "QUPTIME_NOTES": str(self.host.dir / "notes")}
        text = subprocess.check_output([self.host.bin / "sh", CONTAINERS, self.host.dir / "required"],
                                       env=self.host.env | env, text=True, timeout=TIMEOUT)
        return sorted(line.removeprefix("container ") for line in text.splitlines())


def troubles_of_containers(server):
    engine = Engine(server)
    engine.put("sick", health="unhealthy")
    engine.put("quadlet", health="unhealthy", policy="", remove=True, labels={"PODMAN_SYSTEMD_UNIT": "a.service"})
    engine.put("port", "exited", error='port "80" is already allocated')
    engine.put("tired", "exited", policy="on-failure", tries=3, restarts=3)
    engine.put("db", "exited")
    engine.put("stopped", "exited", health="unhealthy", restarts=9)
    engine.put("stopped-twice", "exited", error="container is stopped")
    engine.put("once", "created", policy="no", error="no such file")
    engine.put("shell", health="unhealthy", policy="no", remove=True)
    engine.put("migration", health="unhealthy", policy="", labels={"com.docker.compose.oneoff": "True"})
    engine.put("fine", health="healthy", restarts=500)
    (server.dir / "required").write_text(f'\ufeff"db" # not stopped\r\n /gone, {engine.containers["fine"]["Id"][:12]}',
                                         encoding="utf-8")
    wanted = ["db is not running", "gone is not running", "loop keeps restarting", "port did not start",
              "quadlet is unhealthy", "sick is unhealthy", "tired is not running"]
    for restarts, expected in (4, []), (8, []), (9, wanted):
        engine.put("loop", "restarting", restarts=restarts)
        assert engine.look() == expected

    engine.put("sick", health="starting", version=1)
    assert engine.look() == wanted
    engine.status = 500
    assert engine.look() == engine.look() == wanted
    assert engine.look() == [f"containers cannot be listed through {engine.server_address}", *wanted]

    engine.status, engine.containers = 200, {}
    os.unlink(server.dir / "required")
    engine.put("sick", health="healthy", version=1)
    engine.put("loop", restarts=9)
    assert [engine.look() for _ in range(9)] == [["loop keeps restarting"]] * 8 + [[]]


def containers_that_a_reboot_has_left_off(server):
    """Podman 5.4 shows them as "Exited (0)", with the end of their previous run, if they had one."""
    engine = Engine(server)
    never, earlier = "0001-01-01T00:00:00Z", "2025-12-31T23:59:59.99Z"
    engine.put("first-run", "exited", code=0, finished=never)
    engine.put("second-run", "exited", code=0, finished=earlier, policy="unless-stopped")
    engine.put("stopped", "exited", code=0)
    engine.put("paused", "paused", code=0, finished=never)
    engine.put("no-policy", "exited", code=0, finished=never, policy="no")
    engine.put("quick-job", "exited", code=0, finished=earlier, policy="on-failure")
    engine.put("stopped-crash-loop", "exited", code=1, finished=earlier)
    assert [engine.look() for _ in range(3)] == [[], [], ["first-run did not start", "second-run did not start"]]


def restarts_by_another_program(server):
    """No look sees any of them healthy or unhealthy."""
    engine = Engine(server)
    fast, slow = (f"{name} is restarted and never gets healthy" for name in ("fast", "slow"))
    for minute, expected in enumerate([[]] * 3 + [[fast]] * 6 + [[fast, slow]]):
        engine.put("fast", "stopping" if minute == 5 else "running", health="starting", started=minute)
        engine.put("slow", health="starting", started=minute // 4)
        engine.put("passes-between-looks", health="starting", started=minute, passed=minute)
        engine.put("restarted-once", health="starting", started=min(minute, 1))
        engine.put("deployed", health="starting", started=minute, version=minute)
        engine.put("unchecked", started=minute)
        assert engine.look() == expected, minute
    engine.put("fast", "exited", health="unhealthy", started=9)
    engine.put("slow", health="healthy", started=2)
    assert engine.look() == [fast] and engine.look() == []


def a_reboot_is_no_recovery(server):
    engine = Engine(server)
    engine.put("sick", health="starting")
    engine.put("cured", health="healthy")
    look_with(server, containers="printf 'container %s is unhealthy\\n' sick cured")  # leaves no notes
    finder = f"DOCKER_HOST=unix://{engine.server_address} sh {CONTAINERS} /dev/null"
    assert look_with(server, containers=finder) == {"container sick is unhealthy"}


def the_advice_replaces_a_broken_link(server):
    """The path in the manual is that of the package, and the archive has another."""
    link = server.dir / "admin's $own finders" / "containers"
    link.parent.mkdir()
    link.symlink_to(server.dir / "missing")
    (server.bin / "dockerd").touch(0o755)
    server.fail_units()
    server.look("--test", "--finder-dir", link.parent, status=1)  # one of its nodes is dead
    subprocess.run(re.search(r"mkdir -p .*", server.said)[0], shell=True, check=True)
    assert os.readlink(link).endswith("/share/quptime-beat/finders/containers")


def a_test_in_another_directory(server):
    server.urls.write_text(server.node.url)
    look_with(server, mine="echo found")
    server.look("--finder-dir", "finders", cwd=server.dir)
    assert server.look("--test", cwd="/") == ["found"]


def deployments_cause_nothing(server):
    engine = Engine(server)
    (server.dir / "required").write_text("shop\n")
    for version in range(4):
        engine.put("shop", "created", version=version)
        engine.put("app", health="unhealthy", restarts=2, version=version)
        assert engine.look() == []


CASES = (each_line_is_a_finding, a_bad_finder_hides_no_other, the_raid_finder_of_the_manual, troubles_of_containers,
         a_reboot_is_no_recovery, the_advice_replaces_a_broken_link, deployments_cause_nothing,
         colours_and_a_byte_order_mark, the_advice_skips_each_finding, restarts_by_another_program,
         old_lines_hide_no_new_one, containers_that_a_reboot_has_left_off, a_test_in_another_directory)

if __name__ == "__main__":
    harness.main({f"test_{case.__name__}_{shell}": functools.partial(with_server, case, shell)
                  for case in CASES for shell in ("dash", "bash", "busybox")})
