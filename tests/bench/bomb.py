# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a compression bomb costs the daemon: CPU time for a probe, and peak memory.

Each body is compared with a plain page of 2 MiB, of which a probe reads as much as it ever does. The bounds are ratios.
"""

import argparse
import gzip
import json
import socketserver
import sys
import threading
import zlib

import bench
from bench import harness

TIME_BOUND = 50
MEMORY_BOUND = 1.5
MIB = 2 ** 20


def zeros(mib):
    """After a full flush, the blocks of equal data are equal. The checksum is missing, but is never reached."""
    packer = zlib.compressobj(9, wbits=31)
    first, further = (packer.compress(bytes(MIB)) + packer.flush(zlib.Z_FULL_FLUSH) for _ in range(2))
    return first + further * (mib - 1)


def bodies():
    """name -> Content-Encoding, the bytes, and a part of the expected reason"""
    return {
        "plain, 2 MiB": ("identity", bytes(2 * MIB), "first 1 MiB"),
        "gzip, 10 GiB of zeros": ("gzip", zeros(10240), "first 1 MiB"),
        "the same, compressed twice": ("gzip, gzip", gzip.compress(zeros(10240)), "more than once"),
        "gzip, 20 MiB of empty blocks": ("gzip", zeros(1)[:10] + b"\0\0\0\xff\xff" * 4 * MIB, "larger than 4 MiB"),
    }


class Server(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, encoding, body):
        super().__init__(("127.0.0.1", 0), None)
        self.response = f"HTTP/1.1 200 OK\r\nContent-Encoding: {encoding}\r\n\r\n".encode() + body
        self.n_requests = 0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, client_address):
        request.recv(4096)
        self.n_requests += 1
        request.sendall(self.response)

    def handle_error(self, request, client_address):
        """The probe hangs up."""


def measure(encoding, body, reason, n_probes):
    """Returns the milliseconds of CPU for a probe, and the peak MiB of a new daemon."""
    with harness.Cluster(1) as cluster, Server(encoding, body) as server:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "bomb", f"http://127.0.0.1:{server.server_address[1]}/", "--interval", "1s",
                   "--body-regex", "absent")

        def cpu_at(n_requests):
            harness.wait_for("the probes", lambda: server.n_requests >= n_requests, 20 + 2 * n_probes)
            return bench.cpu_seconds(node.process.pid)
        began = cpu_at(2)
        seconds = cpu_at(2 + n_probes) - began
        vote = json.loads(node.quctl("--json=short", "why", "bomb").stdout)["votes"][0]
        assert vote["result"] == "abstained" and reason in vote["detail"], vote
        server.shutdown()
        return 1000 * seconds / n_probes, bench.memory_mib(node.process.pid)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--probes", type=int, default=10, help="for each body")
    n_probes = parser.parse_args().probes
    rows = [(name, *measure(*body, n_probes)) for name, body in bodies().items()]
    bench.table(f"Compression bombs ({bench.machine()})", ["body", "CPU for a probe, ms", "peak memory, MiB"], rows)
    time, memory = (max(row[column] for row in rows[1:]) / rows[0][column] for column in (1, 2))
    bench.aim("compression bomb against a plain page: CPU time, peak memory", f"{time:.1f} times, {memory:.2f} times",
              f"at most {TIME_BOUND} and {MEMORY_BOUND} times")
    return time > TIME_BOUND or memory > MEMORY_BOUND


if __name__ == "__main__":
    sys.exit(main())
