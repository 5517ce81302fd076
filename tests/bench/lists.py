# SPDX-License-Identifier: LGPL-2.1-or-later
"""The CPU time of quctl and the daemon for a list of many checks, the time to its first byte, and quctl's memory."""

import argparse
import time

import bench
import figures
from bench import harness
from fleet import Fleet

LISTS = {  # the arguments, and whether the output is a terminal
    "`check list`": (["check", "list"], False),
    "`check list --json`": (["--json=short", "check", "list"], False),
    "`status`": (["status"], False),
    "`status` on a terminal": (["status"], True),
}
FIRST_BYTE_ROUNDS = 21


def first_byte_msec(node: harness.Node, words: list[str]) -> float:
    began = time.monotonic()
    with bench.start_quctl(node, words) as process:
        assert process.stdout.read(1), words
        took = time.monotonic() - began
        process.kill()
    bench.counters(node)  # lets the daemon notice that the client has gone
    return 1000 * took


def peak_mib(node: harness.Node, words: list[str]) -> float:
    """Read while quctl prints. The kernel's figure for an ended child includes this process, from before the exec."""
    peak = 0.0
    with bench.start_quctl(node, words) as process:
        while process.stdout.read1():
            peak = max(peak, bench.memory_mib(process.pid))
    return peak


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=10000)
    parser.add_argument("--rounds", type=int, default=15)
    options = parser.parse_args()

    with Fleet(["tcp"]) as fleet, bench.clusters(lambda: fleet.cluster(1)) as clusters:
        nodes = [cluster.up().nodes[0] for cluster in clusters]
        bench.at_once(lambda node: fleet.add_daily_checks(node, options.checks), nodes)
        ours = nodes[0]
        for words in (["check", "list"], ["status"]):
            assert ours.quctl(*words).stdout.count("fleet-") >= options.checks, words

        for name, command in LISTS.items():
            figures.ratio(name, "ms", *bench.together(lambda node: bench.command_msec(node, *command), nodes,
                                                      options.rounds))
        figures.ratio("peak memory of the daemon", "MiB", *([bench.memory_mib(node.process.pid)] for node in nodes))
        # "fingerprint" connects, makes one call and prints one line.
        firsts = {" ".join(words): list(zip(*((first_byte_msec(ours, words), first_byte_msec(ours, ["fingerprint"]))
                                              for _ in range(FIRST_BYTE_ROUNDS))))
                  for words in (["status"], ["--json=short", "status"])}
        figures.worst_ratio("first byte of `status` against `fingerprint`", "ms", firsts)
        figures.amount("peak memory of quctl", max(peak_mib(ours, [*json, *words]) for json in ([], ["--json=short"])
                                                   for words in (["status"], ["check", "list"])), "MiB")


if __name__ == "__main__":
    main()
