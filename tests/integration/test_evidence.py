# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a failed probe leaves behind, and what DOWN calls changed. tests/unit/verdict/test-evidence.c has the rules."""

import http.server
import json
import threading

import harness
from harness import Cluster, HttpTarget, Webhook, wait_for

SECRET = "plum4417"
USUAL_PROBES = 60


class Site(http.server.ThreadingHTTPServer):
    """While .is_broken, it answers 502 with numbered request IDs, secrets and markup."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            site = self.server
            site.failures += site.is_broken
            self.send_response(502 if site.is_broken else 200)
            self.send_header("X-Request-Id", f"request-{site.failures}")
            self.send_header("Via", "<b>\x1b[31mproxy</b>" + "x" * 500)
            self.send_header("X-Served-By", self.headers.get("Authorization", "web-2"))
            self.send_header("Set-Cookie", f"session={SECRET}")
            self.send_header("X-Debug", SECRET)
            self.send_header("Content-Length", str(len(SECRET)))
            self.end_headers()
            self.wfile.write(SECRET.encode())

        def log_message(self, *_):
            pass

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.is_broken, self.failures = False, 0
        self.url = f"http://127.0.0.1:{self.server_address[1]}/"
        threading.Thread(target=self.serve_forever, daemon=True).start()


def test_the_failed_probe_outlasts_the_recovery():
    plain, private = Site(), Site()
    with Cluster(2, timing="confirm-delay=100ms") as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "plain", plain.url, "--interval=1s")
        node.quctl("check", "add", "http", "private", private.url, "--interval=1s", "--bearer", SECRET)
        for state in "up", "down", "up":
            plain.is_broken = private.is_broken = state == "down"
            cluster.all_see("plain", state)
            cluster.all_see("private", state)

        def failures(name):
            return [vote["failure"] for vote in json.loads(node.quctl("why", name, "--json").stdout)["votes"]]

        wait_for("a failed probe of each node", lambda: all(failures("plain") + failures("private")), every=0.5)
        for failure in failures("plain"):
            headers = {header["name"]: header["value"] for header in failure["headers"]}
            assert (failure["status"], failure["address"], headers["x-served-by"]) == (502, "127.0.0.1", "web-2")
            assert headers["via"].startswith("<b>") and len(headers["via"].encode()) <= 100, headers
        assert not any(failure["headers"] for failure in failures("private"))

        why = node.quctl("why", "plain").stdout + node.quctl("why", "private").stdout
        journals = "".join(each.text() for each in cluster.nodes)
        assert "header    x-request-id: request-" in why and "journalctl MESSAGE_ID=" in why, why
        assert journals.count("Check plain: a probe has failed") == 2 and "x-request-id: request-1;" in journals
        assert SECRET not in why + journals and "\x1b" not in why + journals


def test_down_names_a_new_redirect():
    site, parked, hook = HttpTarget().start(), HttpTarget().start(), Webhook().start()
    parked.status = 403
    origins = {"from": f"http://127.0.0.1:{site.port}", "to": f"http://127.0.0.1:{parked.port}"}
    with Cluster(1, timing="confirm-delay=100ms,gather=0") as cluster:
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "webhook", "ops", "--url", hook.url, "--default")
        node.quctl("check", "add", "http", "web", site.url, "--interval=1s")
        node.quctl("page", "add", "public", "--checks=web")
        wait_for("enough good probes", lambda: site.requests > USUAL_PROBES + 3, 120, every=0.5)
        site.location, site.status = f"{parked.url}?session={SECRET}", 302

        (down,) = wait_for("DOWN", lambda: [body for _, _, body, _ in hook.requests if body["verb"] == "DOWN"])
        line = f"changed: where it leads, from {origins['from']} to {origins['to']}"
        assert down["changed"] == {"redirect": origins} and line in down["text"], down
        wait_for("the history", lambda: line in node.quctl("history", "web").stdout, every=0.5)
        node.quctl("page", "write", "public", node.dir / "www")
        assert not any("where it leads" in path.read_text() for path in (node.dir / "www").rglob("*.*"))
        assert SECRET not in json.dumps(down) + node.text() + node.quctl("why", "web").stdout


if __name__ == "__main__":
    harness.main(globals())
