# SPDX-License-Identifier: LGPL-2.1-or-later
"""How long quctl status takes with 10,000 checks, and how much memory.

Promised are the first byte within 200 ms and less than 64 MiB. The first is held as a ratio, since a busy machine is
slow in all: a first byte takes at most FLOORS times as long as quctl fingerprint, which connects, asks once and prints
one line.
"""

import argparse
import os
import pathlib
import re
import subprocess
import sys
import time

import bench
from bench import harness
from calls import with_checks

FLOORS, MEMORY_MIB = 4, 64
LISTS = [["status"], ["--json=short", "status"], ["check", "list"], ["--json=short", "check", "list"]]


def run(node, *words):
    """Seconds to the first byte, to the end; bytes; peak memory in MiB."""
    begin = time.monotonic()
    process = subprocess.Popen([str(harness.QUCTL), *words], env=node.env(), stdin=subprocess.DEVNULL,
                               stdout=subprocess.PIPE)
    first, size, peak = None, 0, 0
    status = pathlib.Path(f"/proc/{process.pid}/status")
    while chunk := os.read(process.stdout.fileno(), 1 << 16):
        first = first or time.monotonic() - begin
        size += len(chunk)
        # the kernel's own figure for an ended child counts what it was before exec
        high = re.search(r"VmHWM:\s+(\d+)", status.read_text())
        peak = max(peak, int(high[1]) if high else 0)
    process.stdout.close()
    if process.wait() not in (0, 6):  # 6: a check is down
        raise harness.Failure(f"quctl {' '.join(words)}: {process.returncode}")
    return first, time.monotonic() - begin, size, peak / 1024


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--rounds", type=int, default=11)
    parser.add_argument("--bounds", action="store_true", help="only the ratio and the memory, no seconds")
    arguments = parser.parse_args()
    rows, late = [], []
    with harness.Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        with_checks(node, arguments.checks, harness.TcpTarget().start())
        # in turns, so that a load that comes and goes meets all
        all_runs = {tuple(words): [] for words in [["fingerprint"], *LISTS]}
        for _ in range(arguments.rounds):
            for words, runs in all_runs.items():
                runs.append(run(node, *words))
        floor = bench.quantile([first for first, *_ in all_runs[("fingerprint",)]], 50)
        for words, runs in all_runs.items():
            firsts, ends, sizes, peaks = zip(*runs)
            first, peak = bench.quantile(firsts, 50), max(peaks)
            name = "quctl " + " ".join(words)
            rows.append([name, 1000 * first, 1000 * max(firsts), first / floor, 1000 * bench.quantile(ends, 50),
                         sizes[0] / 1e6, peak])
            if words[-1] == "status" and first > FLOORS * floor:
                late.append(f"{name}: first byte after {first / floor:.1f} floors")
            if words[-1] == "status" and not arguments.bounds and first > 0.2 * harness.PATIENCE:
                late.append(f"{name}: first byte after {1000 * first:.0f} ms")
            if peak > MEMORY_MIB * harness.PATIENCE:
                late.append(f"{name}: {peak:.0f} MiB")
    bench.table(f"{arguments.checks} checks, {arguments.rounds} rounds, milliseconds ({bench.machine()})",
                ["command", "first byte", "worst", "floors", "all of it", "MB", "peak, MiB"], rows)
    if late:
        print("FAILED: " + ", ".join(late))
    return 1 if late else 0


if __name__ == "__main__":
    sys.exit(main())
