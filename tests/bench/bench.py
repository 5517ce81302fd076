# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the parts share: builds side by side, their costs, lasting clients, and targets that can be taken away."""

import concurrent.futures
import contextlib
import ctypes
import json
import os
import pathlib
import re
import selectors
import signal
import socket
import subprocess
import sys
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "integration"))

import harness  # noqa: E402  pylint: disable=wrong-import-position

# run.py sets these. The build under test comes first, in every list that has an entry for each build.
BUILDS = [harness.BUILD, *map(pathlib.Path, filter(None, [os.environ.get("QUPTIME_RELEASE_BUILD")]))]
HELPERS = pathlib.Path(os.environ.get("QUPTIME_BENCH_HELPERS", harness.BUILD)) / "tests"
CLIENT = HELPERS / "bench" / "bus-client"
# a loopback /16 of this process: a port of ours that refuses is then nobody else's that answers
HOME = f"127.{64 + os.getpid() // 250 % 128}.{os.getpid() % 250}"
PATIENT_ELECTION = "election=10s"
MANAGER = ("/org/quptime1", "org.quptime1.Manager")


# ---- side by side ----

@contextlib.contextmanager
def clusters(make, builds=BUILDS):
    """A result of make() for each build, not yet started. Two clusters can overload the machine, which must not
    cause elections. With --alone, the election timeout stays at the harness's 1 s."""
    with contextlib.ExitStack() as stack:
        made = [stack.enter_context(make()) for _ in builds]
        for cluster, build in zip(made, builds):
            for node in cluster.nodes:
                node.programs = build / "src"
                if len(builds) > 1 and len(cluster.nodes) > 1:
                    node.election = PATIENT_ELECTION
        yield made


def at_once(function, sides):
    """Its result for each side. The function must start no daemon, which would end with its thread."""
    with concurrent.futures.ThreadPoolExecutor(len(sides)) as pool:
        return list(pool.map(function, sides))


def together(measure, sides, rounds):
    """For each side, the mean of measure(side) in each round. In a round, the faster side repeats its work until the
    slower one is done. So both are measured during the same seconds, however the machine's speed varies."""
    def one_round():
        results = [[] for _ in sides]

        def repeat(i):
            try:
                while not all(results):
                    results[i].append(measure(sides[i]))
            except BaseException:
                results[i].append(None)  # ends the other side
                raise
            return sum(results[i]) / len(results[i])
        return at_once(repeat, range(len(sides)))
    return list(zip(*(one_round() for _ in range(rounds))))


# ---- costs ----

def cpu_seconds(pid):
    """Of all threads, also those that have ended. The clock ticks in /proc/PID/stat are too coarse."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) != 0:
        raise harness.Failure(f"no process {pid}")
    return time.clock_gettime(clock.value)


def memory_mib(pid, field="VmHWM", file="status"):
    """A field of a file in /proc/PID. The default is the peak of the resident memory. 0: the process is ending."""
    found = re.search(rf"{field}:\s+(\d+)", pathlib.Path(f"/proc/{pid}/{file}").read_text())
    return int(found[1]) / 1024 if found else 0


def wait_for_cpu_seconds(process):
    """Of a child that must succeed, with those of its own children."""
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        raise harness.Failure(f"{process.args} -> {process.returncode}")
    return usage.ru_utime + usage.ru_stime


def start_quctl(node, words, stdout=subprocess.PIPE):
    program = node.programs / "quctl" if node.programs else harness.QUCTL
    return subprocess.Popen([program, *words], env=node.env(), stdin=subprocess.DEVNULL, stdout=stdout)


def command_msec(node, words, on_terminal=False):
    """The CPU time of quctl and of the daemon."""
    before = cpu_seconds(node.process.pid)
    reader, writer = os.openpty() if on_terminal else os.pipe()
    process = start_quctl(node, ["--no-pager", *words], writer)
    os.close(writer)
    with contextlib.suppress(OSError):  # a terminal ends with EIO
        while os.read(reader, 1 << 20):
            pass
    os.close(reader)
    return 1000 * (wait_for_cpu_seconds(process) + cpu_seconds(node.process.pid) - before)


class Stalls:
    """How long the loop of a daemon serves no other client: its CPU time during the most expensive ping."""

    def __init__(self, node):
        self.process = subprocess.Popen([HELPERS / "bench" / "bus-stall", node.socket, str(node.process.pid)],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
        self.read()

    def read(self):
        """Milliseconds of the longest stall since the last reading."""
        self.process.stdin.write("\n")
        return int(self.process.stdout.readline()) / 1000

    def close(self):
        self.process.stdin.close()
        self.process.wait()


# ---- clients ----

def busctl(node, verb, *words, quiet=False):
    """The "data" of the answer."""
    output = subprocess.check_output(["busctl", f"--address=unix:path={node.socket}", "--timeout=180",
                                      "--quiet" if quiet else "--json=short", verb, "org.quptime1", *words])
    return None if quiet else json.loads(output)["data"]


def counters(node):
    return {name: value["data"] for name, value in busctl(node, "call", *MANAGER, "GetCounters")[0].items()}


def term_of(cluster):
    return max(busctl(node, "get-property", *MANAGER, "Term") for node in cluster.nodes)


def count_in(state, node):
    return sum(check["state"] == state and check["type"] != "node" for check in node.status()["checks"])


def wait_until_all(state, nodes, count):
    """A status of many checks is expensive, so it is read less often."""
    for node in nodes:
        harness.wait_for(f"{count} checks are {state} on {node.name}", lambda: count_in(state, node) == count, 600,
                         every=max(0.5, count / 2000))


def add_checks(node, first, count, kind, target, interval, timeout):
    """Adds checks bench-FIRST and on over one connection, up to 16 calls at once."""
    words = ["add", str(first), str(count), kind, target, interval, timeout]
    done = subprocess.run([str(CLIENT), str(node.socket), *words], capture_output=True, text=True,
                          timeout=600 * harness.PATIENCE)
    if done.returncode != 0:
        raise harness.Failure(f"{node.name}: add: {done.stderr}")


def rename(node, check, count=1):
    """Changes one field of a check, count times; (begin, end) of each call in seconds of time.monotonic()."""
    done = subprocess.run([str(CLIENT), str(node.socket), "rename", check, str(count)],
                          capture_output=True, text=True, timeout=600 * harness.PATIENCE)
    if done.returncode != 0:
        raise harness.Failure(f"{node.name}: rename: {done.stderr}")
    return [tuple(int(word) / 1e6 for word in line.split()) for line in done.stdout.splitlines()]


class Watch:
    """Every CheckStateChanged of one node, and when a client had it: (at, name, from, to)."""

    def __init__(self, node):
        self.events = []
        self.process = subprocess.Popen([str(CLIENT), str(node.socket), "watch"],
                                        stdout=subprocess.PIPE, text=True)
        if self.process.stdout.readline().strip() != "ready":
            raise harness.Failure(f"{node.name}: cannot be watched")
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            at, name, old, new = line.split()
            self.events.append((int(at) / 1e6, name, old, new))

    def first(self, name, state, after):
        """When it first came into that state after that instant, or None."""
        return next((e[0] for e in list(self.events) if e[1] == name and e[3] == state and e[0] > after), None)

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        self.process.wait()


# ---- targets ----

class Targets:
    """Any number of targets on one thread. Each answers a connection that asks something by HTTP's 200."""

    def __init__(self):
        self.selector = selectors.DefaultSelector()
        self.running = True
        self.thread = threading.Thread(target=self._serve, daemon=True)
        self.thread.start()

    def stop(self):
        self.running = False
        self.thread.join()

    def _serve(self):
        while self.running:
            for key, _ in self.selector.select(0.05):
                try:
                    key.data(key.fileobj)
                except OSError:
                    self.drop(key.fileobj)

    def accept(self, listener):
        connection, _ = listener.accept()
        connection.setblocking(False)
        self.selector.register(connection, selectors.EVENT_READ, self._answer)

    def _answer(self, connection):
        if connection.recv(65536):  # a GET of a probe comes in one piece
            connection.send(b"HTTP/1.1 200 OK\r\nContent-Length: 3\r\nConnection: close\r\n\r\nok\n")
        self.drop(connection)

    def drop(self, thing):
        try:
            self.selector.unregister(thing)
        except (KeyError, ValueError):
            pass
        thing.close()


class Target:
    """One address that answers, refuses, or is a black hole: a listener with a full backlog drops each SYN."""

    def __init__(self, targets, number):
        self.targets = targets
        self.address, self.port = f"{HOME}.{number % 250 + 1}", 8000 + number // 250
        self.listener, self.held = None, []

    def answer(self):
        for s in self.held:
            s.close()
        self.held = []
        if self.listener is None:
            self.listener = socket.socket()
            self.listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            self.listener.setblocking(False)
            self.listener.bind((self.address, self.port))
        self.listener.listen(64)
        self.targets.selector.register(self.listener, selectors.EVENT_READ, self.targets.accept)

    def refuse(self):
        """Returns the instant from which it refused."""
        self.targets.selector.unregister(self.listener)
        self.listener.close()
        self.listener = None
        return time.monotonic()

    def swallow(self):
        """Returns the instant from which it was a black hole."""
        self.targets.selector.unregister(self.listener)
        self.listener.listen(0)
        for _ in range(200):
            s = socket.socket()
            s.setblocking(False)
            s.connect_ex((self.address, self.port))
            with selectors.DefaultSelector() as connecting:
                connecting.register(s, selectors.EVENT_WRITE)
                if not connecting.select(0.05):
                    s.close()
                    return time.monotonic()
            self.held.append(s)
        raise harness.Failure("the backlog cannot be filled")
