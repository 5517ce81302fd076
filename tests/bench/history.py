# SPDX-License-Identifier: LGPL-2.1-or-later
"""Size and speed of a long history, the cost of its monthly snapshot, and the writes of an idle node.

One node imports a synthetic export, in which each check has one outage a month. Its response times are synthetic too,
and are written straight into history.db. A second node gets a tenth of the months.
"""

import argparse
import contextlib
import csv
import json
import sqlite3
import struct
import subprocess
import sys
import threading
import time
import uuid

import bench
import fleet
from apply import Stalls
from bench import harness

HOUR, DAY = 3600, 86400
MONTH = 30 * DAY
CHECKS_PER_ENTRY = 2000
HOURS_KEPT, DAYS_KEPT, BLOCK_SUBJECTS = 336, 730, 32
IDLE_SECONDS = 190
SNAPSHOTS = 4  # The best counts, also among the followers: other work on the machine only adds CPU time.
CLOCK_SHIM = harness.BUILD / "tests" / "chaos" / "chaos-shim.so"


# ---- a long past ----

def check_id(number):
    return str(uuid.uuid5(uuid.NAMESPACE_OID, str(number)))


def entries(ids, start, months):
    """Yields (at, events as JSON), oldest first."""
    for at in range(start, start + months * MONTH, MONTH):
        listed = [f'{{"kind":"check","check":"{i}","name":"check-{n}","tags":["prod"],"state":"up"}}'
                  for n, i in enumerate(ids)]
        parts = [",".join(listed[n:n + CHECKS_PER_ENTRY]) for n in range(0, len(ids), CHECKS_PER_ENTRY)]
        yield at, f'{{"kind":"snapshot","entries":{len(parts)},"monthly":true}},{parts[0]}'
        yield from ((at, part) for part in parts[1:])
        for n, i in enumerate(ids):
            down = at + 100 + n * (MONTH - 200) // len(ids)
            of = f'"check":"{i}","incident":{{"id":"{i}-{at}","since":{down * 10**6}}}'
            yield down, f'{{"kind":"state",{of},"state":"down","detail":"connection refused"}}'
            yield down + 10, f'{{"kind":"notified",{of},"name":"oncall"}}'
            yield down + 60, f'{{"kind":"state","check":"{i}","state":"up"}}'


def write_export(path, count, end, months):
    ids = [check_id(n) for n in range(count)]
    lines = [f'{{"number":{n},"at":{at},"events":[{events}]}}\n'
             for n, (at, events) in enumerate(entries(ids, end - months * MONTH, months), 1)]
    with open(path, "w", encoding="utf-8") as file:
        file.write(json.dumps({"quptime_history": 1, "next": len(lines) + 1, "until": end}) + "\n")
        file.writelines(reversed(lines))
        file.write('{"end":true}\n')


def leb128(number):
    return bytes([number]) if number < 128 else bytes([number % 128 + 128]) + leb128(number // 128)


def write_response_times(path, end, months):
    """As if each check were probed every 30 s, and took 100 ms. src/archive/response-block.h has the format."""
    with contextlib.closing(sqlite3.connect(path)) as db, db:
        blocks = range(db.execute("SELECT max(id) FROM subject").fetchone()[0] // BLOCK_SUBJECTS + 1)
        for length, count in ((DAY, DAYS_KEPT * months // 24), (HOUR, HOURS_KEPT)):
            times = b"".join(map(leb128, (length // 30, length // 30 * 100000, 60000, 900000))) * BLOCK_SUBJECTS
            for age in reversed(range(count)):
                period = db.execute("INSERT INTO period (length, start) VALUES (?, ?)",
                                    (length * 10**6, (end // length - age) * length * 10**6)).lastrowid
                db.executemany("INSERT INTO response VALUES (?, ?, ?)", ((period, block, times) for block in blocks))


def best(node, *args):
    """Milliseconds of the fastest of five runs, and the output."""
    times = []
    for _ in range(5):
        began = time.monotonic()
        done = node.quctl(*args)
        times.append((time.monotonic() - began) * 1000)
    return min(times), done.stdout


def count_response_days(node, check):
    done = subprocess.run(["busctl", f"--address=unix:path={node.socket}", "--json=short", "call", "org.quptime1",
                           "/org/quptime1", "org.quptime1.Manager", "GetResponseTimes", "sa{sv}", check,
                           "1", "days", "b", "true"], capture_output=True, text=True, check=True)
    return len(json.loads(done.stdout)["data"][0])


def fill(node, export, count, end, months):
    write_export(export, count, end, months)
    harness.wait_for("the history begins", lambda: not node.quctl("history").stderr)
    node.quctl("history", "import", str(export), timeout=600)
    harness.wait_for("the import is stored", lambda: not node.quctl(
        "report", "check-0", "--since", f"@{end - months * MONTH}", check=False).stderr, 600, every=1)


def measure_past(count, months):
    end = int(time.time()) - HOUR
    month = ("--since", f"@{end - MONTH - 1}", "--until", f"@{end - 1}")
    with harness.Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        stalls = Stalls(node)
        fill(node, cluster.base / "export.jsonl", count, end, months)
        held = stalls.read()[0]
        stalls.stop()
        node.stop()
        path = next(node.dir.rglob("history.db"))
        write_response_times(path, end, months)

        began = time.monotonic()
        node.start()
        harness.wait_for("the file is verified", lambda: node.quctl("report", "check-1", *month), 600)
        opened = (time.monotonic() - began) * 1000
        stalls = Stalls(node)
        every, text = best(node, "report", "--csv", *month)
        figures = [(row["availability"], row["coverage"], row["incidents"], row["longest"])
                   for row in csv.DictReader(text.splitlines())]
        assert figures.count(("99.997", "100.000", "1", "60")) == count, text[:500]
        one, _ = best(node, "report", "check-1", *month)
        assert count_response_days(node, "check-1") == DAYS_KEPT * months // 24
        with_days, _ = best(node, "report", "--json", *month)
        held = max(held, stalls.read()[0])
        stalls.stop()
        node.stop()
        return {"months": months, "MB": path.stat().st_size / 1e6, "all, CSV": every, "all, JSON": with_days,
                "one check": one, "loop held": held, "first answer after a start": opened}


# ---- checks that are probed ----

def add_checks(node, targets, numbers):
    fleet.apply_checks(node, [fleet.check_entry(check_id(n), "tcp", targets.target("tcp", n), DAY) for n in numbers])
    harness.wait_for("all are up", lambda: json.loads(node.quctl(
        "--json", "check", "list", "--state=unknown,down").stdout) == [], 300, every=3)


def count_snapshots(node):
    return node.quctl("history", "export").stdout.count('"monthly":true')


def hold_of_snapshot(cluster, master, clock, ahead):
    """Sets all clocks so many seconds ahead. Returns the milliseconds for each node."""
    before = count_snapshots(master)
    stalls = [Stalls(node) for node in cluster.nodes]
    with open(clock, "r+b") as page:
        page.write(struct.pack("=q", ahead * 10**9))
    time.sleep(10)  # no query may add its own cost
    held = {node: each.read()[0] for node, each in zip(cluster.nodes, stalls)}
    for each in stalls:
        each.stop()
    assert count_snapshots(master) == before + 1
    return held


def measure_present(count):
    """Returns for how long a monthly snapshot holds each loop."""
    with fleet.Fleet(["tcp"]) as targets, harness.Cluster(3) as cluster:
        clock = cluster.base / "clock"
        clock.write_bytes(bytes(4096))
        for node in cluster.nodes:
            node.start(LD_PRELOAD=str(CLOCK_SHIM), CHAOS_SHIM=str(clock), CHAOS_DISK=str(cluster.base))
            node.init(cluster.secret)
        cluster.nodes.sort(key=lambda node: node.node_id)
        for node in cluster.nodes[1:]:
            cluster.nodes[0].quctl("node", "add", node.advertise, "--yes")
        master = cluster.settled()

        add_checks(master, targets, range(count))

        rounds = [hold_of_snapshot(cluster, master, clock, 32 * DAY * n) for n in range(1, SNAPSHOTS + 1)]
        return {"snapshot, master": min(held.pop(master) for held in rounds),
                "snapshot, follower": min(min(held.values()) for held in rounds)}


# ---- an idle node ----

class IdleNode:
    """Probes one healthy check each second, and notes when any of its files changes."""

    def __init__(self, cluster):
        self.node, self.writes, self.ends = cluster.up().nodes[0], [], threading.Event()
        self.node.quctl("check", "add", "tcp", "idle", f"127.0.0.1:{harness.TcpTarget().start().port}", "--interval=1s")
        cluster.all_see("idle", "up")
        time.sleep(5)
        self.began = time.monotonic()
        self.thread = threading.Thread(target=self.watch, daemon=True)
        self.thread.start()

    def dates(self):
        return [path.stat().st_mtime_ns for path in sorted(self.node.dir.rglob("*"))
                if path.is_file() and path != self.node.log]

    def watch(self):
        """A commit writes several files within two seconds. That is one write."""
        dates = self.dates()
        while not self.ends.wait(0.2):
            before, dates = dates, self.dates()
            if dates != before and (not self.writes or time.monotonic() > self.writes[-1] + 2):
                self.writes.append(time.monotonic())

    def shortest_pause(self):
        """Seconds between two writes."""
        time.sleep(max(0, self.began + IDLE_SECONDS - time.monotonic()))
        self.ends.set()
        self.thread.join()
        return min(later - earlier for earlier, later in zip(self.writes, self.writes[1:]))


def report(count, short, long, present, pause):
    """Returns the promises that were not kept."""
    bench.table(f"{count} checks, a month's report in milliseconds ({bench.machine()})", list(long),
                [short.values(), long.values()])
    bench.table(f"{count} checks on three nodes, in milliseconds", list(present), [present.values()])
    bounds = [
        (f"history.db with {long['months']} months, MB", long["MB"], 600),
        ("a month's report for all checks, ms", max(long["all, CSV"], long["all, JSON"]), 3000),
        ("a month's report for one check, ms", long["one check"], 50),
        ("the history holds the loop, ms",
         max(long["loop held"], present["snapshot, master"], present["snapshot, follower"]), 50),
        (f"a month's report with {long['months']} months against {short['months']}",
         long["all, CSV"] / short["all, CSV"], 2),
        ("writes a minute of an idle node", round(60 / pause, 1), 1),
    ]
    bench.table("The promises", ["", "measured", "at most"], bounds)
    for what, measured, limit in bounds:
        bench.aim(what, f"{measured:.1f}", f"at most {limit}")
    return [what for what, measured, limit in bounds if measured > limit]


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--months", type=int, default=24)
    arguments = parser.parse_args()
    with harness.Cluster(1) as cluster:
        idle = IdleNode(cluster)
        short, long = (measure_past(arguments.checks, n) for n in (max(arguments.months // 10, 2), arguments.months))
        present = measure_present(arguments.checks)
        failed = report(arguments.checks, short, long, present, idle.shortest_pause())
    if failed:
        print("FAILED: " + "; ".join(failed))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
