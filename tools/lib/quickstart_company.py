# SPDX-License-Identifier: LGPL-2.1-or-later
"""The parts of the small company that tools/quickstart leaves running."""

import contextlib
import http.server
import itertools
import random
import threading
import urllib.request

PAGE_DESCRIPTION = "A demo of quptime. The states are live, but the history before the demo is made up."
# (check, hours ago, minutes, cause)
PAST_OUTAGES = [("search", 4 * 24, 12, "made up: status 502"), ("db", 19 * 24, 94, "made up: connection refused"),
                ("homepage", 42 * 24, 6, "made up: status 503"), ("web1", 11 * 24, 45, "made up: a full disk")]
FINDINGS = "/var is over 90 % full; logrotate.service: exit status 1"
JOB_OUTPUT = "pg_dump: error: could not write to output file: No space left on device"
REPORT_SECONDS = 60


def request(url: str, body: bytes | None = None) -> str:
    """Ignores the user's proxy, because all addresses are local."""
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, body, timeout=20) as response:
        return str(response.read().decode())


def start_flaky_site() -> str:
    """Returns its URL. Every third or fourth request fails. A fixed rhythm could always hit the same node."""
    runs = random.Random(0).choices([(200, 200, 502), (200, 200, 200, 502)], k=100)
    statuses = itertools.cycle([status for run in runs for status in run])

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response_only(next(statuses))
            self.end_headers()

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}/"


class Server:
    """Sends made-up findings, as "quptime-beat host" sends real ones. Like a target, it is broken until start()."""

    def __init__(self, url: str) -> None:
        self.url = url
        self.findings = FINDINGS
        self.changed = threading.Event()
        threading.Thread(target=self.keep_reporting, daemon=True).start()

    def start(self) -> None:
        self.findings = ""
        self.changed.set()

    def stop(self) -> None:
        self.findings = FINDINGS
        self.changed.set()

    def keep_reporting(self) -> None:
        while True:
            self.changed.clear()
            findings, pause = self.findings, 1
            with contextlib.suppress(OSError):
                request(f"{self.url}/{'fail' if findings else '0'}?findings=1", findings.encode())
                pause = REPORT_SECONDS
            self.changed.wait(pause)
