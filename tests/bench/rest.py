# SPDX-License-Identifier: LGPL-2.1-or-later
"""What three calm nodes with 50 checks cost: traffic between them, writes, syncs and wake-ups. Takes seven minutes.

The checks are 25 http, 15 tcp, 7 icmp, and 3 jobs that beat once a minute. The times are the defaults. Each figure is
the median of three minutes. Each node writes to an ext4 of its own, and so does the static page.
"""

import argparse
import pathlib
import re
import statistics
import sys
import time

import bench
from bench import harness
import netns

DAY = 86400
MINUTES = 3
PAGE_REFRESHES = DAY // (15 * 60)
BOUNDS = {
    "traffic between the nodes, GB a month": 15,
    "disk of a node, MB a day": 130,
    "fsyncs of a node, a day": 9000,
    "wake-ups of all three, a second": 35,
    "disk of the static page, MB a day": 130,
}


class Disk:
    def __init__(self, cluster, path):
        self.path, image = path, f"{path}.img"
        path.mkdir(exist_ok=True)
        netns.run("mkfs.ext4", "-qF", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "1G")
        netns.run("mount", "-o", "loop,noatime", image, str(path))
        cluster.cleanup.callback(netns.run, "umount", str(path))
        path.chmod(0o700)
        self.device = pathlib.Path(netns.run("findmnt", "-no", "SOURCE", str(path)).strip()).name

    def written(self):
        return int(pathlib.Path(f"/sys/block/{self.device}/stat").read_text().split()[6]) * 512


def sync_log(node):
    return node.dir.with_suffix(".syncs")


def wake_ups(node):
    texts = (path.read_text() for path in pathlib.Path(f"/proc/{node.process.pid}/task").glob("*/status"))
    return sum(int(re.search(r"\nvoluntary_ctxt_switches:\s*(\d+)", text)[1]) for text in texts)


def sample(net, disks):
    rules = netns.run("ip", "netns", "exec", net.switch, "nft", "list", "ruleset")
    counts = {"time": time.monotonic(), "traffic": sum(map(int, re.findall(r"bytes (\d+)", rules)))}
    for node, disk in disks.items():
        counts[node, "disk"] = disk.written()
        counts[node, "syncs"] = sync_log(node).stat().st_size
        counts[node, "wake-ups"] = wake_ups(node)
    return counts


def add_checks(node, web):
    """One by one, so that the log of the database reaches its lasting size."""
    for kind, target, n in (("http", web.url, 25), ("tcp", f"{web.address}:{web.port}", 15), ("icmp", web.address, 7)):
        for i in range(n):
            node.quctl("check", "add", kind, f"{kind}{i}", target, "--tags", "shop")
            time.sleep(0.4)
    for i in range(3):
        node.quctl("check", "add", "beat", f"job{i}", "--every", "1m")
        node.quctl("beat", f"job{i}")
    node.quctl("page", "add", "public", "--tags", "shop")


def watch(net, disks, node):
    """Returns the rate of each counter. The first minute does not count."""
    samples = []
    for _ in range(MINUTES + 1):
        for i in range(3):
            node.quctl("beat", f"job{i}")
            time.sleep(20)
        samples.append(sample(net, disks))
    spans = list(zip(samples, samples[1:]))
    return {key: statistics.median((b[key] - a[key]) / (b["time"] - a["time"]) for a, b in spans) for key in samples[0]}


def page_bytes_a_day(node, disk):
    def write(*options):
        before = disk.written()
        time.sleep(61)
        node.quctl("page", "write", "public", disk.path, *options)
        netns.run("sync", "-f", str(disk.path))
        return disk.written() - before

    node.quctl("page", "write", "public", disk.path)
    netns.run("sync", "-f", str(disk.path))
    return write() * (DAY // 60 - PAGE_REFRESHES) + write("--refresh", "0") * PAGE_REFRESHES


def measure(net, cluster):
    disks = {node: Disk(cluster, node.dir) for node in cluster.nodes}
    for node in cluster.nodes:
        node.log = node.dir.with_suffix(".log")
        node.more_env = {"LD_PRELOAD": str(harness.BUILD / "tests/integration/libdisk-shim.so"),
                         "DISK_SHIM_SYNCS": str(sync_log(node))}
    for end in ("sport", "dport"):
        netns.run("ip", "netns", "exec", net.switch, "nft", f"add rule bridge faults forward tcp {end} 9901 counter")
    node = cluster.with_real_elections().up().nodes[1]
    add_checks(node, harness.HttpTarget(net.world_address, namespace=net.world).start())
    rates = watch(net, disks, node)
    if any(check["state"] != "up" for check in node.status()["checks"]):
        raise harness.Failure("the cluster was not calm")
    return [rates["traffic"] * 30 * DAY / 1e9,
            max(rates[one, "disk"] for one in disks) * DAY / 1e6,
            max(rates[one, "syncs"] for one in disks) * DAY,
            sum(rates[one, "wake-ups"] for one in disks),
            page_bytes_a_day(node, Disk(cluster, cluster.base / "page")) / 1e6]


def main():
    argparse.ArgumentParser(description=__doc__).parse_args()
    with netns.Network(3) as net, harness.Cluster(3, addresses=net.addresses, namespaces=net.names) as cluster:
        rows = list(zip(BOUNDS, measure(net, cluster), BOUNDS.values()))
    bench.table(f"At rest ({bench.machine()})", ["", "measured", "bound"], rows)
    for what, measured, bound in rows:
        bench.aim(what, f"{measured:.0f}", f"at most {bound}")
    return any(measured > bound for _, measured, bound in rows)


if __name__ == "__main__":
    sys.exit(main())
