#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The real quptime-http, socket-activated, against a fake daemon: metrics, a daemon that disappears, hostile clients.

usage: test-http.py QUPTIME-HTTP FAKE-DAEMON
"""

import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "..", "integration"))
from needs import skip_program_without  # noqa: E402

WAIT = 60  # seconds; a bound, never a pause
CONNECTIONS_MAX, PUBLIC_CONNECTIONS_MAX = 256, 512
TOKEN = "0123456789abcdef0123456789abcdef"
HTTP, FAKE = (os.path.abspath(path) for path in sys.argv[1:3])
with open(HTTP, "rb") as program:
    SANITIZED = b"__asan_init" in program.read()

NAME = r"[a-zA-Z_:][a-zA-Z0-9_:]*"
LABEL = r'[a-zA-Z_][a-zA-Z0-9_]*="(?:[^"\\\n]|\\["\\n])*"'
SAMPLE = re.compile(rf"({NAME})(\{{{LABEL}(?:,{LABEL})*\}})? (\d+(?:\.\d+)?)")


def parse(text):
    """The samples of Prometheus' text format 0.0.4 by name and labels; every rule that it has for this output."""
    assert text.endswith("\n"), text[-100:]
    samples, typed, helped, current = {}, set(), set(), None
    for line in text[:-1].split("\n"):
        if line.startswith("# "):
            kind, name, rest = re.fullmatch(rf"# (HELP|TYPE) ({NAME}) (.+)", line).groups()
            seen = helped if kind == "HELP" else typed
            assert name not in seen, f"{line}: a second time"
            seen.add(name)
            assert kind == "HELP" or rest == ("counter" if name.endswith("_total") else "gauge"), line
            current = name
            continue
        match = SAMPLE.fullmatch(line)
        assert match, f"no sample: {line!r}"
        assert match[1] == current and current in typed and current in helped, f"{line}: not below its head"
        assert (match[1], match[2] or "") not in samples, f"{line}: a second time"
        samples[match[1], match[2] or ""] = float(match[3])
    return samples


class Case(unittest.TestCase):
    SOCKET_NAMES = "quptime-http.socket:public"

    def setUp(self):
        self.dir = tempfile.mkdtemp(prefix="quptime-http-")
        self.addCleanup(shutil.rmtree, self.dir)
        self.socket = os.path.join(self.dir, "q.sock")
        self.env = {**os.environ, "QUPTIME_SOCKET": self.socket, "G_DEBUG": "fatal-criticals"}
        self.listener = socket.create_server(("127.0.0.1", 0), backlog=1024)
        self.addCleanup(self.listener.close)
        self.port = self.listener.getsockname()[1]
        public = socket.create_server(("127.0.0.1", 0), backlog=1024)
        self.addCleanup(public.close)
        self.public = public.getsockname()[1]
        descriptors = [self.listener.fileno(), public.fileno()]
        # what systemd does: descriptors 3 and 4, and the process's own id in its environment
        self.http = subprocess.Popen(
            ["bash", "-c", 'exec 20<&"$1" 21<&"$2" 3<&20 4<&21; LISTEN_PID=$$ exec "$0"', HTTP, *map(str, descriptors)],
            env={**self.env, "LISTEN_FDS": "2", "LISTEN_FDNAMES": self.SOCKET_NAMES}, pass_fds=descriptors)
        self.addCleanup(lambda: self.assertEqual(self.http.returncode, 0))
        self.addCleanup(self.end, self.http)

    def end(self, process):
        process.terminate()
        process.wait(WAIT)
        if process.stdout:
            process.stdout.close()

    def daemon(self, *options):
        process = subprocess.Popen([FAKE, f"--socket={self.socket}", f"--log={self.dir}/log", *options],
                                   stdout=subprocess.PIPE, env=self.env)
        self.addCleanup(self.end, process)
        self.assertEqual(process.stdout.readline(), b"ready\n")
        return process

    def curl(self, path="/metrics", *options, port=None):
        """Status, type and body."""
        done = subprocess.run(
            ["curl", "--silent", "--show-error", "--max-time", str(WAIT), "--noproxy", "*", *options,
             "--write-out", "\n%{http_code} %{content_type}", f"http://127.0.0.1:{port or self.port}{path}"],
            capture_output=True, text=True, timeout=2 * WAIT)
        self.assertEqual(done.returncode, 0, done.stderr)
        body, _, last = done.stdout.rpartition("\n")
        status, _, kind = last.partition(" ")
        return int(status), kind, body

    def metrics(self):
        status, kind, body = self.curl()
        self.assertEqual((status, kind), (200, "text/plain; version=0.0.4; charset=utf-8"), body)
        return parse(body)

    def beat(self, path, *options):
        status, _, body = self.curl("/beat/" + path, *options, port=self.public)
        return status, body

    def calls(self, method):
        with open(f"{self.dir}/log", encoding="utf-8") as log:
            return [line for line in log if method in line]

    def connect(self, port):
        connection = socket.create_connection(("127.0.0.1", port), timeout=WAIT)
        self.addCleanup(connection.close)
        return connection

    def peak(self):
        """The most memory that the process ever had, in KiB."""
        with open(f"/proc/{self.http.pid}/status", encoding="ascii") as status:
            return int(re.search(r"^VmHWM:\s+(\d+) kB$", status.read(), re.M)[1])

    def talk(self, data, port=None):
        """What comes back for these bytes, until the other side closes."""
        with socket.create_connection(("127.0.0.1", port or self.port), timeout=WAIT) as connection:
            received = b""
            try:
                connection.sendall(data)
                while chunk := connection.recv(65536):
                    received += chunk
            except ConnectionError:
                pass
            return received


class Metrics(Case):
    def test_values(self):
        self.daemon()
        seen = self.metrics()
        check = '{id="00000000-0000-4000-8000-000000000000",name="homepage",type="http"}'
        alert = '{id="bbbb",name="oncall",type="discord"}'
        for name, labels, value in (
            ("quorum", "", 1), ("quorum_live", "", 3), ("quorum_need", "", 2), ("term", "", 2), ("master", "", 1),
            ("initialized", "", 1), ("config_version", "", 4), ("checks", '{state="up"}', 1),
            ("checks", '{state="down"}', 1), ("check_up", check, 1), ("check_stale", check, 0),
            ("check_last_change_timestamp_seconds", check, 1778598092), ("alert_pending_notifications", alert, 3),
            ("alert_failing", alert, 1),
        ):
            self.assertEqual(seen["quptime_" + name, labels], value, (name, labels))
        self.assertEqual([value for (name, _), value in seen.items() if name == "quptime_peer_live"], [1, 0])

    def test_texts_of_others(self):
        self.daemon("--evil", "--stale", "--checks=3000")
        seen = self.metrics()
        names = [labels for name, labels in seen if name == "quptime_check_stale"]
        self.assertEqual(len(names), 3000)
        self.assertEqual([labels for name, labels in seen if name == "probe_success" and "home" in labels], [])  # stale
        self.assertEqual([labels for name, labels in seen if name == "quptime_check_up" and "home" in labels], [])
        self.assertIn('name="home\\npage\033[2J"', names[0])

    def test_probe_without_a_verdict(self):
        self.daemon("--stale")
        self.assertEqual(self.curl("/probe?target=homepage")[0], 503)

    def test_holds(self):
        self.daemon("--held")
        held = [labels.partition(",")[2] for name, labels in self.metrics() if name == "quptime_check_held"]
        self.assertEqual(held, [f'name="db1",type="tcp",reason="{kind}"}}' for kind in ("acknowledged", "behind")])

    def test_no_state(self):
        self.daemon("--disabled")
        seen = self.metrics()
        self.assertEqual(seen["quptime_checks", '{state="disabled"}'], 1)
        self.assertEqual(len([name for name, _ in seen if name == "quptime_check_up"]), 1)

    def test_probe(self):
        self.daemon()
        for query, success in (("target=homepage", 1), ("target=db1&module=http_2xx", 0)):
            status, _, body = self.curl("/probe?" + query)
            self.assertEqual((status, parse(body)["probe_success", ""]), (200, success))
        for query, status in (("", 400), ("target=", 400), ("target=%ff", 404), ("target=127.0.0.1:9", 404)):
            self.assertEqual(self.curl("/probe?" + query)[0], status, query)

    def test_a_daemon_before_the_last_release_is_refused(self):
        self.daemon("--version=1.8.0")
        answer = self.curl("/metrics")
        self.assertEqual(answer[0], 503)
        self.assertIn("needs 2.0.0 or later", str(answer))

    def test_not_initialized(self):
        self.daemon("--uninitialized")
        self.assertEqual(self.metrics()["quptime_initialized", ""], 0)

    def test_daemon_gone_and_back(self):
        status, kind, body = self.curl()
        self.assertEqual((status, kind), (503, "text/plain; charset=utf-8"))
        self.assertIn("Cannot connect to the daemon at", body)
        daemon = self.daemon()
        self.metrics()
        self.end(daemon)
        os.unlink(self.socket)
        self.assertEqual(self.curl()[0], 503)
        self.daemon()
        self.metrics()

    def test_silent_daemon_beside_beats(self):
        """A beat may take 7 s, and Prometheus waits for 10 s."""
        self.daemon("--stall=ListAlerts")
        status, _, body = self.curl()
        self.assertEqual(status, 503)
        self.assertIn("Timed out after 9 s", body)


class OnlyMetrics(Case):
    SOCKET_NAMES = "quptime-http.socket:quptime-http.socket"

    def test_silent_daemon(self):
        self.daemon("--stall=ListAlerts")
        begin = time.monotonic()
        status, _, body = self.curl()
        self.assertEqual(status, 503)
        self.assertIn("Timed out after 5 s", body)
        self.assertGreater(time.monotonic() - begin, 4)


class Requests(Case):
    def test_other_paths(self):
        self.daemon()
        for path in ("/", "/metrics/", "/metrics/x", "/metricsx"):
            self.assertEqual(self.curl(path)[0], 404, path)
        for path in ("/metrics%00", "/..%2f..%2fetc/passwd", "/../metrics/..", "//metrics"):
            self.assertIn(self.curl(path, "--path-as-is")[0], (400, 404), path)
        for path in ("/beat/a%2Fb/../../staff/", "/./metrics", "/x/%2e%2E/metrics", "/x%2f..%2fmetrics", "/metrics/.?a"):
            self.assertEqual(self.curl(path, "--path-as-is")[0], 400, path)
        for path in ("/...", "/a../.b", "/x?a=/../"):
            self.assertEqual(self.curl(path, "--path-as-is")[0], 404, path)
        self.assertEqual(self.curl(f"/beat/job/{TOKEN}")[0], 404)
        for path in ("/metrics", "/probe?target=homepage"):
            self.assertEqual(self.curl(path, port=self.public)[0], 404, path)
        self.assertEqual(self.curl("/metrics?name=x")[0], 200)
        self.assertEqual(self.curl("/metrics", "--head")[0], 200)
        self.assertEqual(self.curl("/metrics", "-X", "DELETE")[0], 405)

    def test_bodies(self):
        self.daemon()
        self.assertEqual(self.curl("/metrics", "--data", "x")[0], 413)
        self.assertEqual(self.curl("/metrics", "-X", "GET", "--data", "x" * 100000)[0], 413)
        endless = b"POST /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 99999999999\r\n\r\n" + b"x" * (1 << 20)
        self.assertNotIn(b" 200 ", self.talk(endless))
        self.metrics()

    def test_nonsense(self):
        self.daemon()
        for data in (b"\0" * 1000 + b"\r\n\r\n", b"GET\r\n\r\n", b"GET /metrics HTTP/9.9\r\n\r\n",
                     b"GET /metrics HTTP/1.1\r\n\r\n", b"GET " + b"/" * (1 << 20) + b" HTTP/1.1\r\n\r\n",
                     b"GET /metrics HTTP/1.1\r\nHost: x\r\n" + b"A: b\r\n" * 100000 + b"\r\n",
                     b"GET /metrics HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: strange\r\n\r\n"):
            self.assertNotIn(b" 200 ", self.talk(data), data[:60])
        self.assertIn(b" 200 ", self.talk(b"GET /metrics HTTP/1.0\r\n\r\n"))
        for line in (b"OPTIONS * HTTP/1.1", b"CONNECT x:1 HTTP/1.1", b"GET http://x HTTP/1.1", b"GET ftp://x/ HTTP/1.1",
                     b"GET x HTTP/1.1", b"GET /%zz HTTP/1.1", b"GET /?%00=%&& HTTP/1.1", b"\r\n\r\nGET / HTTP/1.1"):
            self.assertRegex(self.talk(line + b"\r\nHost: x\r\n\r\n", self.public), rb"^HTTP/1.1 40[045] ", line)
        self.metrics()

    def test_bytes_after_the_request(self):
        """The server never reads them, so it closes with a reset. The response must have left before that."""
        self.daemon()
        head, _, body = self.talk(b"GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n" + 20000 * b"x").partition(b"\r\n\r\n")
        self.assertIn(b"HTTP/1.1 200 ", head)
        self.assertIn(b"Content-Length: %d" % len(body), head.split(b"\r\n"))

    def test_limits_in_bytes(self):
        self.daemon()
        head = b"GET /metrics HTTP/1.1\r\nHost: x\r\nCookie: %s\r\n\r\n"
        self.assertIn(b" 200 ", self.talk(head % (b"x" * 32000)))
        self.assertIn(b" 431 ", self.talk(head % (b"x" * 32768)))
        self.assertIn(b" 413 ", self.talk(b"GET /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 16777217\r\n\r\n"))
        self.assertIn(b" 200 ", self.talk(b"GET /metrics HTTP/1.1\r\nHost: x\r\nRange: bytes=0-1,5-9\r\n\r\n"))

    def test_idle_clients(self):
        """They displace only each other, and the rest is closed after a while."""
        self.daemon()
        slow = self.connect(self.public)
        slow.sendall(b"POST /beat/job/" + TOKEN.encode() + b" HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n"
                     b"Expect: 100-continue\r\n\r\n")
        self.assertIn(b" 100 ", slow.recv(1000))
        idle = [self.connect(self.public) for _ in range(PUBLIC_CONNECTIONS_MAX + 10)]
        idle += [self.connect(self.port) for _ in range(CONNECTIONS_MAX + 10)]
        idle[-1].sendall(b"GET /metr")
        self.assertEqual(self.beat("job/" + TOKEN), (200, "OK"))
        self.metrics()
        slow.sendall(b"ok")
        self.assertIn(b" 200 ", slow.recv(1000))
        for connection in idle[:-1]:
            self.assertEqual(connection.recv(1), b"")
        self.assertIn(b" 408 ", idle[-1].recv(1000))

    def test_many_at_once(self):
        """Requests that arrive while the daemon is asked share its answer; clients that leave harm nobody."""
        self.daemon("--checks=5000")
        request = b"GET /metrics HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
        connections = [socket.create_connection(("127.0.0.1", self.port), timeout=WAIT) for _ in range(30)]
        for connection in connections:
            connection.sendall(request)
        for connection in connections[::3]:
            connection.close()
        for i, connection in enumerate(connections):
            if i % 3 == 0:
                continue
            received = b""
            while chunk := connection.recv(1 << 20):
                received += chunk
            connection.close()
            self.assertIn(b" 200 ", received[:20])
            self.assertGreater(len(parse(received.partition(b"\r\n\r\n")[2].decode())), 10000)
        self.metrics()

    def test_slow_readers(self):
        """Many who ask for much and read nothing cost little memory."""
        self.daemon("--checks=5000")
        self.metrics()
        before, readers = self.peak(), []
        for _ in range(60):
            connection = socket.create_connection(("127.0.0.1", self.port), timeout=WAIT)
            self.addCleanup(connection.close)
            connection.sendall(b"GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n")
            readers.append(connection)
        for connection in readers:
            self.assertEqual(connection.recv(5), b"HTTP/")
        if not SANITIZED:  # sanitizers keep what was freed
            self.assertLess(self.peak() - before, 20 << 10)  # KiB; a page of their own for each would be 80 MiB


class Beats(Case):
    def test_bodies(self):
        self.daemon()
        head = b"POST /beat/job/" + TOKEN.encode() + b" HTTP/1.1\r\nHost: x\r\n"
        chunked = head + b"Transfer-Encoding: chunked\r\n\r\n"
        piece = b"100000\r\n" + b"x" * (1 << 20) + b"\r\n"
        self.assertIn(b" 200 ", self.talk(chunked + piece * 15 + b"0\r\n\r\n", self.public))
        self.assertNotIn(b" 200 ", self.talk(chunked + piece * 16 + b"0\r\n\r\n", self.public))
        for truncated in (head, head + b"Content-Length: 5\r\n\r\nfour"):
            connection = self.connect(self.public)
            connection.sendall(truncated)
            connection.shutdown(socket.SHUT_WR)
            self.assertEqual(connection.recv(1000), b"")
        self.assertEqual(len(self.calls("BeatWithToken")), 1)

    def test_query_and_log(self):
        self.daemon()
        log = "first " + "x" * 5000 + " last"
        for suffix, body, wanted in (("?status=down&msg=disk%20full", "", ('"fail":{"b":true}', '"disk full"')),
                                     ("?status=up&msg=OK&ping=", "", ('"fail":{"b":false}', '"OK"')),
                                     ("?msg=95%+of%20%a&status=down", "", ('"fail":{"b":true}', '"95% of %a"')),
                                     ("?success=false&error=full", "", ('"fail":{"b":true}', '"full"')),
                                     ("?success=0", "", ('"fail":{"b":true}',)),
                                     ("?success=partly", "", ('"fail":{"b":true}',)),
                                     ("/-1", "", ('"fail":{"b":true}', '"exit status -1"')),
                                     ("/3221225477", "", ('"fail":{"b":true}', '"exit status 3221225477"')),
                                     ("?success=true", "", ('"fail":{"b":false}',)),
                                     ("?state=fail&message=full", "", ('"fail":{"b":true}', '"full"')),
                                     ("?status_code=124&message=uploading", "", (':124}', '"uploading"')),
                                     ("/3?status_code=124", "", ('"exit status 3"',)),
                                     ("?state=run", "", ('"start":{"b":true}', '"fail":{"b":false}')),
                                     ("?state=complete", "", ('"start":{"b":false}', '"fail":{"b":false}')),
                                     ("/start?rid=a-1", "", ('"start":{"b":true}', '"run":{"s":"a-1"}')),
                                     ("/fail?findings=1", "new; " + "old; " * 99,
                                      ('"findings":{"b":true}', '"new; old')),
                                     ("/0?findings=1", "", ('"findings":{"b":true}', '"fail":{"b":false}')),
                                     ("", "", ('"http":{"b":true}',)),
                                     ("/0", log, ('"first xx',)), ("/1", log, ('xx last"',))):
            self.assertEqual(self.beat(f"job/{TOKEN}{suffix}", "--data", body)[0], 200)
            for text in wanted:
                self.assertIn(text, self.calls("BeatWithToken")[-1])

    def test_known_nodes(self):
        self.daemon()
        for suffix, header, number in (("", "", "1"), ("/0?rid=a", "", "1"), ("", "x", "1"), ("/0", "3", "3"),
                                       ("/0?findings=1", "1", "1"), ("/0?findings=1", "", None)):
            self.assertEqual(self.beat(f"job/{TOKEN}{suffix}", "--header", f"Known-Nodes:{header}")[0], 200)
            sent = re.search(r'"known_nodes":\{"\w":(\d+)', self.calls("BeatWithToken")[-1])
            self.assertEqual(sent and sent[1], number, (suffix, header))

    def test_says_that_it_takes_beats(self):
        self.daemon()
        for _ in range(2):
            self.assertEqual(self.beat(f"job/{TOKEN}")[0], 200)
        self.assertEqual(len(self.calls("ServeBeats")), 1)

    def test_reports_of_failure(self):
        self.daemon()
        failures = [(query, "--data", "") for query in ("?status=down&status=up", "?msg=x&amp;status=down",
                                                        "?state=failed", "?state=complete&status_code=1")]
        failures += [("", "--data", "msg=disk full&status=down\n"), ("", "--data", "status=down&msg=a\nb"),
                     ("", "--form", "status=down"), ("", "--data", '{"success": false}'),
                     ("", "--data", '{"msg": "' + "x" * 5000 + '", "status": "DOWN"}')]
        successes = [("?state=ok&status_code=0&status=", "--data", ""), ("/0", "--data", "status=down"),
                     ("?status=up", "--data", "status=down"), ("/start", "--data", "status=down")]
        successes += [("", "--data", log) for log in (
            "status=down\nrestarted\nstatus=up", "GET /?a=1&status=down", "status=done",
            '{"status": "ok", "old": {"status": "down"}}', '{"status": "error"}\n{"status": "ok"}')]
        for case in failures + successes:
            self.assertEqual(self.beat(f"job/{TOKEN}{case[0]}", *case[1:])[0], 200)
            self.assertEqual('"fail":{"b":true}' in self.calls("BeatWithToken")[-1], case in failures, case)

    def test_bad_requests(self):
        self.daemon()
        for path in ("", "job", f"job/{TOKEN}/4294967296", f"job/{TOKEN}/stop"):
            self.assertEqual(self.beat(path)[0], 400, path)
        self.assertEqual(self.beat(f"job%ff/{TOKEN}")[0], 404)
        self.assertEqual(self.beat(f"job/{TOKEN}", "-X", "DELETE")[0], 405)
        self.assertEqual(self.calls("BeatWithToken"), [])
        self.assertEqual(self.beat(f"job/{TOKEN}", "-X", "PUT")[0], 200)

    def test_not_saved(self):
        """The response does not repeat the daemon's text."""
        self.assertEqual(self.beat(f"job/{TOKEN}")[0], 503)
        self.daemon("--fail=BeatWithToken=org.quptime1.Error.UnknownOutcome=private")
        status, body = self.beat(f"job/{TOKEN}")
        self.assertEqual((status, "private" in body, len(self.calls("BeatWithToken"))), (503, False, 1))

    def test_stop_while_waiting(self):
        self.daemon("--stall=BeatWithToken")
        connection = self.connect(self.public)
        connection.sendall(f"GET /beat/job/{TOKEN} HTTP/1.0\r\n\r\n".encode())
        self.metrics()
        self.end(self.http)
        self.assertIn(b" 503 ", connection.recv(1000))


class Alone(unittest.TestCase):
    def test_without_a_socket(self):
        done = subprocess.run([HTTP], capture_output=True, text=True, timeout=WAIT)
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("quptime-http.socket", done.stderr)


if __name__ == "__main__":
    skip_program_without("curl")
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
