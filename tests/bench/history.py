# SPDX-License-Identifier: LGPL-2.1-or-later
"""Size and speed of a long history, the stalls that it causes, and the writes of an idle node.

The history is that of report.py. Its response times are synthetic too, and are written straight into history.db.
"""

import argparse
import contextlib
import pathlib
import sqlite3
import statistics
import struct
import time

import bench
import figures
import report
from bench import harness
from fleet import Fleet
from report import DAY, HOUR

HOURS_KEPT, DAYS_KEPT, BLOCK_SUBJECTS = 336, 730, 32
IDLE_SECONDS = 190
CLOCK_SHIM = bench.HELPERS / "chaos" / "chaos-shim.so"

Stalls = list[list[figures.Rounds]]  # for each cause and each build, the milliseconds


# ---- a long past ----

def leb128(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number % 128 + 128]) + leb128(number // 128)


def database(node: harness.Node) -> pathlib.Path:
    return next(node.dir.rglob("history.db"))


def add_response_times(node: harness.Node, months: int) -> None:
    """As if each check were probed every 30 s, and took 100 ms. src/daemon/archive/response-block.h has the format."""
    node.stop()
    n_days = DAYS_KEPT * months // 24
    with contextlib.closing(sqlite3.connect(database(node))) as db, db:
        blocks = range(db.execute("SELECT max(id) FROM subject").fetchone()[0] // BLOCK_SUBJECTS + 1)
        for length, count in ((DAY, n_days), (HOUR, HOURS_KEPT)):
            times = b"".join(map(leb128, (length // 30, length // 30 * 100000, 60000, 900000))) * BLOCK_SUBJECTS
            for age in reversed(range(count)):
                period = db.execute("INSERT INTO period (length, start) VALUES (?, ?)",
                                    (length * 10**6, (report.END // length - age) * length * 10**6)).lastrowid
                db.executemany("INSERT INTO response VALUES (?, ?, ?)", ((period, block, times) for block in blocks))
    node.start()
    harness.wait_for("the file is verified", lambda: node.quctl("report", "check-1", *report.LAST_MONTH), 600)
    days = bench.busctl(node, "call", *bench.MANAGER, "GetResponseTimes", "sa{sv}", "check-1", "1", "days", "b", "true")
    assert len(days[0]) == n_days


def stall_of(node: harness.Node, action) -> float:
    with contextlib.closing(bench.Stalls(node)) as stalls:
        action(node)
        return stalls.read()


def measure_past(options: argparse.Namespace) -> Stalls:
    def import_all(node):
        report.import_history(node, options.checks, options.months)

    def report_all(node):
        report.assert_report(node, options.checks)
        node.quctl("report", "--json", *report.LAST_MONTH)

    with bench.clusters(lambda: harness.Cluster(1)) as clusters, harness.Cluster(1) as other:
        nodes, young = [cluster.up().nodes[0] for cluster in clusters], other.up().nodes[0]
        importing = bench.at_once(lambda node: [stall_of(node, import_all)], nodes)
        for node in nodes:
            add_response_times(node, options.months)
        report.import_history(young, options.checks, months=2)
        add_response_times(young, months=2)

        figures.amount("megabytes of `history.db`", database(nodes[0]).stat().st_size / 1e6)
        figures.ratio("report against two months", "ms", *report.costs([nodes[0], young], "--csv", options.rounds))
        figures.ratio("report of one check", "ms", *report.costs(nodes, "check-1", 5 * options.rounds))
        return [importing, bench.together(lambda node: stall_of(node, report_all), nodes, options.rounds)]


# ---- the monthly snapshot ----

def stall_of_snapshot(cluster: harness.Cluster) -> float:
    """Sets all clocks a month ahead. Returns the longest stall of any node."""
    def count_snapshots():
        return cluster.nodes[0].quctl("history", "export").stdout.count('"monthly":true')

    before = count_snapshots()
    with contextlib.ExitStack() as stack, open(cluster.base / "clock", "r+b", buffering=0) as clock:
        stalls = [stack.enter_context(contextlib.closing(bench.Stalls(node))) for node in cluster.nodes]
        ahead, = struct.unpack("=q", clock.read(8))
        clock.seek(0)
        clock.write(struct.pack("=q", ahead + 32 * DAY * 10**9))
        time.sleep(10)  # a query would add its own stall
        longest = max(each.read() for each in stalls)
    assert count_snapshots() == before + 1
    return longest


def measure_snapshots(options: argparse.Namespace) -> Stalls:
    with Fleet(["tcp"]) as fleet, bench.clusters(lambda: harness.Cluster(3)) as clusters:
        for cluster in clusters:
            clock = cluster.base / "clock"
            clock.write_bytes(bytes(4096))
            for node in cluster.nodes:
                node.more_env = {"LD_PRELOAD": str(CLOCK_SHIM), "CHAOS_SHIM": str(clock),
                                 "CHAOS_DISK": str(cluster.base)}
            cluster.up()
        bench.at_once(lambda cluster: fleet.add_daily_checks(cluster.nodes[0], options.checks), clusters)
        return [list(zip(*(bench.at_once(stall_of_snapshot, clusters) for _ in range(options.rounds))))]


# ---- an idle node ----

def writes_a_minute() -> float:
    """Of a node that probes one healthy check each second, by the shortest pause between changes of its files."""
    def dates():
        return [path.stat().st_mtime_ns for path in sorted(node.dir.rglob("*")) if path.is_file() and path != node.log]

    with harness.Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "tcp", "idle", f"127.0.0.1:{harness.TcpTarget().start().port}", "--interval=1s")
        cluster.all_see("idle", "up")
        time.sleep(5)
        writes, known, end = [], dates(), time.monotonic() + IDLE_SECONDS
        while time.monotonic() < end:
            time.sleep(0.2)
            before, known = known, dates()
            # A commit writes several files within two seconds. That is one write.
            if known != before and (not writes or time.monotonic() > writes[-1] + 2):
                writes.append(time.monotonic())
    return round(60 / min(later - earlier for earlier, later in zip(writes, writes[1:])), 1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--months", type=int, default=24)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    stalls = measure_past(options) + measure_snapshots(options)
    figures.ratio("longest stall", "ms", *([max(map(statistics.median, causes))] for causes in zip(*stalls)))
    figures.amount("writes a minute when idle", writes_a_minute())


if __name__ == "__main__":
    main()
