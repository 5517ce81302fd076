# SPDX-License-Identifier: LGPL-2.1-or-later
"""What three calm nodes cost: CPU time, memory, writes, and the traffic between them.

A quarter each of the checks are http, https, tcp and icmp, with an interval of 60 s. Three are jobs that beat once a
minute. The times are those of a new cluster. Each node writes to an ext4 of its own, whose block device is counted.
The peak memory includes adding all checks in one change, some edits, and `quctl status` on each node.
"""

import argparse
import pathlib
import re
import statistics
import time

import bench
import figures
import netns
from bench import harness
from fleet import Fleet, apply_checks

DAY = 86400
JOBS = ("job0", "job1", "job2")
PAGE_REFRESHES = DAY // (15 * 60)
UNITS = {  # and the factor from a rate per second
    "CPU": ("% of a core", 100),
    "disk": ("MB/day", DAY / 1e6),
    "traffic": ("GB/month", 30 * DAY / 1e9),
    "fsyncs": ("a day", DAY),
    "wake-ups": ("a second", 1),
}


class Disk:
    def __init__(self, cluster: harness.Cluster, path: pathlib.Path) -> None:
        self.path, image = path, f"{path}.img"
        path.mkdir(exist_ok=True)
        netns.run("mkfs.ext4", "-qF", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "1G")
        netns.run("mount", "-o", "loop,noatime", image, str(path))
        cluster.cleanup.callback(netns.run, "umount", str(path))
        path.chmod(0o700)
        self.device = pathlib.Path(netns.run("findmnt", "-no", "SOURCE", str(path)).strip()).name

    def sync(self) -> None:
        netns.run("sync", "-f", str(self.path))

    def written(self) -> int:
        return int(pathlib.Path(f"/sys/block/{self.device}/stat").read_text().split()[6]) * 512


def wake_ups(node: harness.Node) -> int:
    texts = (path.read_text() for path in pathlib.Path(f"/proc/{node.process.pid}/task").glob("*/status"))
    return sum(int(re.search(r"\nvoluntary_ctxt_switches:\s*(\d+)", text)[1]) for text in texts)


class Side:
    """The cluster of one build, with its counters."""

    def __init__(self, cluster: harness.Cluster) -> None:
        self.cluster = cluster
        self.disks = [Disk(cluster, node.dir) for node in cluster.nodes]
        for node in cluster.nodes:
            node.log = node.dir.with_suffix(".log")
            node.more_env = {"LD_PRELOAD": str(bench.HELPERS / "integration" / "libdisk-shim.so"),
                             "DISK_SHIM_SYNCS": str(node.dir.with_suffix(".syncs"))}
        self.table, ports = f"port{cluster.nodes[0].port}", ", ".join(str(node.port) for node in cluster.nodes)
        netns.run("nft", "-f", "-", input=f"""
            table ip {self.table} {{
                chain output {{
                    type filter hook output priority 0;
                    ip daddr 127.0.0.1 tcp dport {{ {ports} }} counter
                    ip saddr 127.0.0.1 tcp sport {{ {ports} }} counter
                }}
            }}""")
        self.follower = cluster.with_real_elections().up().nodes[1]
        self.first_term = bench.term_of(cluster)

    def fill(self, fleet: Fleet, options: argparse.Namespace) -> None:
        count, nodes = options.checks - len(JOBS), self.cluster.nodes
        apply_checks(nodes[0], [f"{entry}    tags: [shop]\n" for entry in fleet.entries(count)])
        if options.details:
            nodes[0].quctl("page", "add", "public", "--tags", "shop")
        # With these, the log of the database reaches its lasting size. Replaced records must not stay in memory.
        for i in range(options.edits):
            nodes[i % len(nodes)].quctl("check", "edit", f"fleet-{i % count}", "--tags", f"shop,edit-{i}")
            time.sleep(0.4)
        for job in JOBS:
            nodes[0].quctl("check", "add", "beat", job, "--every", "1m")
            nodes[0].quctl("beat", job)

    def is_up(self, count: int) -> bool:
        return all(bench.count_in("up", node) == count for node in self.cluster.nodes)

    def counters(self) -> dict[str, list[float]]:
        """One for each node, or one for the whole cluster."""
        nodes, rules = self.cluster.nodes, netns.run("nft", "list", "table", "ip", self.table)
        return {"time": [time.monotonic()],
                "CPU": [bench.cpu_seconds(node.process.pid) for node in nodes],
                "disk": [disk.written() for disk in self.disks],
                "traffic": [sum(map(int, re.findall(r"bytes (\d+)", rules)))],
                "fsyncs": [node.dir.with_suffix(".syncs").stat().st_size for node in nodes],
                "wake-ups": [sum(map(wake_ups, nodes))]}

    def peak_mib(self) -> float:
        return max(bench.memory_mib(node.process.pid) for node in self.cluster.nodes)


def rest(sides: list[Side], seconds: float) -> None:
    """Each job beats once."""
    began = time.monotonic()
    for i, job in enumerate(JOBS, 1):
        for side in sides:
            side.follower.quctl("beat", job)
        time.sleep(max(0, began + seconds * i / len(JOBS) - time.monotonic()))


def node_rates(samples: list[dict[str, list[float]]], name: str) -> list[list[float]]:
    """For each node, its rate in each period."""
    periods = list(zip(samples, samples[1:]))
    return [[UNITS[name][1] * (after[name][node] - before[name][node]) / (after["time"][0] - before["time"][0])
             for before, after in periods] for node in range(len(samples[0][name]))]


def rates(samples: list[dict[str, list[float]]], name: str) -> list[float]:
    """For ratios: the rate of the busiest node in each period. All nodes write the same, but the journal of one
    disk can add a tenth to a minute. So the writes are their mean."""
    combine = statistics.mean if name == "disk" else max
    return [combine(period) for period in zip(*node_rates(samples, name))]


def highest_median(samples: list[dict[str, list[float]]], name: str) -> float:
    """For fixed bounds. Each node has its checkpoint in another period, so together they could raise most periods.
    A single node has at most two large ones: that of its checkpoint, and the one in which an hour ends."""
    return max(map(statistics.median, node_rates(samples, name)))


class StaticPage:
    """Written once a minute. Every 15 minutes, the writer also replaces the files that have not changed."""

    def __init__(self, side: Side) -> None:
        self.node, self.disk = side.follower, Disk(side.cluster, side.cluster.base / "page")
        self.write()

    def write(self, *options: str) -> int:
        before = self.disk.written()
        self.node.quctl("page", "write", "public", self.disk.path, *options)
        self.disk.sync()
        return self.disk.written() - before


def measure(sides: list[Side], options: argparse.Namespace) -> None:
    page = StaticPage(sides[0]) if options.details else None
    rest(sides, options.period + 1)
    page_update = page.write() if page else 0
    harness.wait_for("all are up", lambda: all(side.is_up(options.checks) for side in sides)
                     or rest(sides, options.period / 4), 600)
    for side in sides:
        for disk in side.disks:
            disk.sync()
    samples = [[side.counters()] for side in sides]
    for _ in range(options.periods):
        rest(sides, options.period)
        for side, found in zip(sides, samples):
            found.append(side.counters())
    assert all(side.is_up(options.checks) for side in sides), "a cluster was not calm"

    names = UNITS if options.details else ("CPU", "disk", "traffic")
    if options.amounts:
        figures.amount("peak memory", sides[0].peak_mib(), "MiB")
        for name in names:
            for rounds in node_rates(samples[0], name):
                print(f"{name} in each round, {UNITS[name][0]}:", *map(round, rounds))
            figures.amount(name, highest_median(samples[0], name), UNITS[name][0])
    else:
        figures.ratio("peak memory", "MiB", *([side.peak_mib()] for side in sides))
        for name in names:
            figures.ratio(name, UNITS[name][0], *(rates(found, name) for found in samples))
    figures.amount("new terms", bench.term_of(sides[0].cluster) - sides[0].first_term)
    if page:
        for name in ("disk", "traffic"):  # performance.md has these bounds
            figures.amount(f"promised {name}", highest_median(samples[0], name), UNITS[name][0])
        a_day = page_update * (DAY // 60 - PAGE_REFRESHES) + page.write("--refresh", "0") * PAGE_REFRESHES
        figures.amount("disk of the static page", a_day / 1e6, "MB/day")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, required=True)
    parser.add_argument("--edits", type=int, default=50)
    parser.add_argument("--period", type=float, default=60, help="in seconds")
    parser.add_argument("--periods", type=int, default=5)
    parser.add_argument("--details", action="store_true", help="also syncs, wake-ups and a static page")
    parser.add_argument("--amounts", action="store_true", help="no ratios: two large clusters overload two cores")
    options = parser.parse_args()

    builds = bench.BUILDS[:1] if options.amounts else bench.BUILDS
    with Fleet() as fleet, bench.clusters(lambda: fleet.cluster(3), builds) as clusters:
        sides = [Side(cluster) for cluster in clusters]
        bench.at_once(lambda side: side.fill(fleet, options), sides)
        measure(sides, options)


if __name__ == "__main__":
    main()
