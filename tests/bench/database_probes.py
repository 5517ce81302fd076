# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a probe of a real database or broker costs: CPU time in the daemon and in quptime-probe, and that one's memory.

Each type has a daemon of its own, and uses verified TLS. A check of the type tls shows what the handshake alone costs.
"""

import argparse
import contextlib
import os
import pathlib
import statistics
import subprocess
import time

import bench
import figures
from bench import harness
from broker_servers import Mongo, Mosquitto, Redis
from databases import PASSWORD
from sql_servers import MariaDb, Postgres

INTERVAL = 5  # seconds; it is also the timeout, and the length of a round
CLIENT_RUNS = 5  # in a round
SLOTS = 50  # more than the daemon's programs can take
LOGIN = ("--user", "monitor", "--password", PASSWORD)


def cpu_seconds_of_children(pid):
    """Of those that have ended."""
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    user, system = fields[13:15]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def one_round(node):
    """The milliseconds of the daemon and of its programs for one probe."""
    def reading():
        pid = node.process.pid
        return bench.counters(node)["probes_ok"], bench.cpu_seconds(pid), cpu_seconds_of_children(pid)

    before = reading()
    time.sleep(INTERVAL)
    n_probes, daemon, programs = (now - then for now, then in zip(reading(), before))
    return 1000 * daemon / n_probes, 1000 * programs / n_probes


def client_msec(command):
    """The database's own client, which makes the same login and query."""
    def run():
        return bench.wait_for_cpu_seconds(subprocess.Popen(command, stdout=subprocess.DEVNULL))
    return 1000 * statistics.mean(run() for _ in range(CLIENT_RUNS))


def mib_of_waiting_program(node, server, count):
    """After its login. This is its proportional share, so a library counts once for all programs."""
    def shares():
        children = pathlib.Path(f"/proc/{node.process.pid}/task/{node.process.pid}/children").read_text().split()
        found = [bench.memory_mib(pid, "Pss", "smaps_rollup") for pid in children]
        return len(found) >= count and all(found) and found

    server.delay_logins(2)
    return statistics.median(harness.wait_for(f"{count} programs wait", shares, 60, every=0.2))


class Run:
    def __init__(self, options):
        self.options = options
        self.n_failed = 0

    @contextlib.contextmanager
    def probing(self, kind, target, *words):
        with harness.Cluster(1) as cluster:
            node = cluster.up().nodes[0]
            for number in range(self.options.checks):
                node.quctl("check", "add", kind, f"c{number}", target, *words, "--interval", f"{INTERVAL}s",
                           "--timeout", f"{INTERVAL}s")
            bench.wait_until_all("up", [node], self.options.checks)
            yield node

    def count_failures(self, node):
        counters = bench.counters(node)
        self.n_failed += counters["probes_failed"] + counters["probes_abstained"]

    def in_the_daemon(self, kind, target, *words):
        with self.probing(kind, target, *words) as node:
            rounds = [one_round(node)[0] for _ in range(self.options.rounds)]
            self.count_failures(node)
        figures.amount(f"`{kind}` in the daemon", statistics.median(rounds), "ms")

    def with_the_program(self, kind, server, client):
        with self.probing(kind, server.target, *LOGIN, "--database", "shop", "--ca", server.ca) as node:
            rounds = [(*one_round(node), client_msec(client)) for _ in range(self.options.rounds)]
            self.count_failures(node)
            memory = mib_of_waiting_program(node, server, self.options.checks // 5)
        daemon, program, theirs = zip(*rounds)
        figures.amount(f"`{kind}` in the daemon", statistics.median(daemon), "ms")
        figures.ratio(f"`{kind}` in the program against `{os.path.basename(client[0])}`", "ms", program, theirs)
        figures.amount(f"memory of a program for `{kind}`", memory, "MiB")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=40)
    parser.add_argument("--rounds", type=int, default=5)
    run = Run(parser.parse_args())

    with Postgres(slots=SLOTS) as server:
        run.with_the_program("postgres", server, [
            f"{server.programs}/psql", "-X", "-c", "SELECT 1",
            f"postgres://monitor:{PASSWORD}@{server.target}/shop?sslmode=verify-full&sslrootcert={server.ca}"])
    with MariaDb(slots=SLOTS) as server:
        run.with_the_program("mysql", server, [
            "mariadb", "--no-defaults", "--host=localhost", "--protocol=tcp", f"--port={server.port}", "--user=monitor",
            f"--password={PASSWORD}", f"--ssl-ca={server.ca}", "--ssl-verify-server-cert", "-e", "SELECT 1", "shop"])
    with Redis(PASSWORD) as server:
        run.in_the_daemon("tls", server.tls_target, "--ca", server.ca)
        run.in_the_daemon("redis", server.tls_target, *LOGIN, "--tls", "--ca", server.ca)
    with Mosquitto() as server:
        run.in_the_daemon("mqtt", server.tls_target, "--tls", "--ca", server.ca)
    if Mongo.MISSING:
        print(f"mongodb {Mongo.MISSING}", flush=True)
    else:
        with Mongo(tls=True) as server:
            run.in_the_daemon("mongodb", server.target, "--tls", "--ca", server.ca)
    figures.amount("failed probes", run.n_failed)


if __name__ == "__main__":
    main()
