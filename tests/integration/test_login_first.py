# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks that log in first: at a real Glewlwyd, and at an application whose faults the test chooses."""

import contextlib
import http.server
import json
import secrets
import signal
import threading
import urllib.parse

import harness
from harness import Cluster, SmtpReceiver, wait_for
from test_oauth import CLIENT, Glewlwyd
from tls_servers import Servers

PASSWORD = "Vd4nH6yJ1mC9sE2p"
SCOPES = ["g_profile", "openid"]
TIMING = "confirm-delay=200ms,cannot-probe=2s"


class Handler(http.server.BaseHTTPRequestHandler):
    """/api/ takes JSON and gives a token. The other paths take a form, and give a cookie for any password.

    Like a careless server, it repeats what it has got."""

    def answer(self, status, body, **headers):
        self.send_response(status, body[:60])
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_POST(self):
        app, is_api = self.server, self.path.startswith("/api/")
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        is_json = self.headers["Content-Type"] == "application/json"
        given = json.loads(body) if is_json else dict(urllib.parse.parse_qsl(body))
        session = "s3ss" + secrets.token_hex(8)
        app.n_logins += 1
        if app.is_missing:
            self.answer(404, "404 page not found")
        elif app.n_failures > 0:
            app.n_failures -= 1
            self.answer(500, body)
        elif given["password"] != app.password or is_json != is_api:
            self.answer(401 if is_api else 200, body, Set_Cookie=f"sid={session}")
        else:
            app.sessions.add(session)
            if is_api:
                self.answer(200, json.dumps({"data": {"token": session}}))
            else:
                self.answer(302, "", Location="/account", Set_Cookie=f"sid={session}; HttpOnly")

    def do_GET(self):
        app, is_api = self.server, self.path.startswith("/api/")
        token, cookie = self.headers.get("Authorization", ""), self.headers.get("Cookie", "")
        session = token.removeprefix("Bearer ") if is_api else cookie.removeprefix("sid=")
        if session in app.sessions and not (token and cookie):
            self.answer(app.status, f"{session} {app.page}")
        elif app.redirects and self.path != "/login":
            self.answer(302, "", Location="/login")
        else:
            self.answer(401 if is_api else 200, f"{session} Please sign in: <input type=password>")

    def log_message(self, *_):
        pass


class App(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.password, self.sessions, self.status, self.page = PASSWORD, set(), 200, "Sign out"
        self.n_logins = self.n_failures = 0
        self.is_missing = False  # as behind a proxy that has lost its route to the login
        self.redirects = False  # a visitor without a session goes to /login
        self.token = [f"{self.url}/api/orders", "--login-url", f"{self.url}/api/login", "--login-token", "data.token",
                      "--login-data", json.dumps({"password": PASSWORD})]
        self.cookie = [f"{self.url}/account", "--login-url", f"{self.url}/login", "--body-match", "Sign out",
                       "--login-data", f"user=monitor&password={PASSWORD}"]


class Monitor(contextlib.ExitStack):
    """A cluster with a mail alert, and the application. It keeps all that quctl prints."""

    def __init__(self, n_nodes=1):
        super().__init__()
        self.app, self.mail, self.shown = self.enter_context(App()), SmtpReceiver().start(), []
        threading.Thread(target=self.app.serve_forever, daemon=True).start()
        self.callback(self.app.shutdown)
        self.callback(self.mail.stop)
        self.cluster = self.enter_context(Cluster(n_nodes, timing=TIMING)).up()
        self.node = self.cluster.nodes[0]
        self.quctl("alert", "add", "smtp", "ops", "--smtp-host", "127.0.0.1", "--smtp-port", self.mail.port,
                   "--default", "--smtp-starttls=false", "--smtp-from", CLIENT, "--smtp-to", "ops@example.org")
        self.clock = harness.HttpTarget().start()
        self.callback(self.clock.stop)
        self.add("clock", [self.clock.url])

    def quctl(self, *arguments, succeeds=True, **options):
        done = self.node.quctl(*arguments, check=False, **options)
        self.shown.append(done.stdout + done.stderr)
        assert succeeds is None or (done.returncode == 0) == succeeds, self.shown[-1]
        return self.shown[-1]

    def add(self, name, settings, **options):
        return self.quctl("check", "add", "http", name, *settings, "--interval", "1s", **options)

    def says(self, name, words):
        wait_for(f"why {name} says {words}", lambda: words in self.quctl("why", name, succeeds=None), 40, every=0.3)

    def await_probes(self, n):
        """Until each node has probed each check that often. A plain check counts, because a paused one is silent."""
        wanted = self.clock.requests + n * len(self.cluster.nodes)
        wait_for("further probes", lambda: self.clock.requests >= wanted, 40)

    def assert_discreet(self, name, *hidden):
        for command in ("check", "show", name), ("check", "list"), ("why", name), ("history", name), ("status",):
            for form in (), ("--json=short",):
                self.quctl(*form, *command, succeeds=None)
        self.quctl("config", "show")
        self.quctl("history", "export")
        everything = "".join(self.shown) + str([mail.raw for mail in self.mail.mails])
        everything += "".join(node.text() for node in self.cluster.nodes)
        for secret in hidden:
            assert secret not in everything, secret


def test_glewlwyd():
    with Servers() as servers, Monitor() as monitor:
        glewlwyd = Glewlwyd(servers)
        api = f"{glewlwyd.url}/api"
        glewlwyd.call("POST", "user/", {"username": "monitor", "password": PASSWORD, "scope": SCOPES})
        glewlwyd.call("POST", "mod/plugin/", {"module": "oidc", "name": "id", "display_name": "id", "parameters": {
            "iss": "https://localhost", "jwt-type": "sha", "jwt-key-size": "256", "key": "k" * 32,
            "code-duration": 600, "refresh-token-duration": 600, "access-token-duration": 600,
            "allow-non-oidc": True, "auth-type-password-enabled": True, "auth-type-code-enabled": True}})
        cookie = [f"{api}/profile_list/", "--login-url", f"{api}/auth/", "--json", "[0].username=monitor",
                  "--login-data-file", "-"]
        token = [f"{api}/id/userinfo", "--login-url", f"{api}/id/token", "--login-token", "access_token",
                 "--login-data-file", "-"]
        form = {"grant_type": "password", "scope": " ".join(SCOPES), "username": "monitor", "password": PASSWORD}
        logins = {"cookie": (cookie, json.dumps({"username": "monitor", "password": PASSWORD})),
                  "token": (token, urllib.parse.urlencode(form))}
        for name, (settings, body) in logins.items():
            wrong = monitor.quctl("check", "add", "http", name, *settings, "--dry-run",  # with the default timeout
                                  input=body.replace(PASSWORD, "x"), succeeds=False)
            assert "the login was refused" in wrong, wrong
            monitor.add(name, settings, input=body + "\n")
            monitor.cluster.all_see(name, "up")

        n_sessions = glewlwyd.sql("SELECT count(*) FROM g_user_session")
        glewlwyd.sql("UPDATE g_user_session SET gus_enabled = 0")
        wait_for("a new session", lambda: glewlwyd.sql("SELECT count(*) FROM g_user_session") > n_sessions)
        monitor.await_probes(2)
        assert not monitor.mail.subjects("DOWN") and not monitor.mail.subjects("CANNOT PROBE")

        servers.signal(signal.SIGKILL, [glewlwyd.process])
        for name in logins:
            monitor.cluster.all_see(name, "down")
            monitor.assert_discreet(name, PASSWORD, "eyJ0eXAi", "eyJhbGci", "GLEWLWYD2_SESSION_ID")


def test_a_broken_login_is_down():
    names = [f"api{i}" for i in range(20)]
    with Monitor(3) as monitor:
        app = monitor.app
        for name in names:
            monitor.add(name, app.token)
        monitor.add("shop", app.cookie)
        for name in *names, "shop":
            monitor.cluster.all_see(name, "up")
        assert app.n_logins == 2 * 3, "each node has one session for each login"

        app.n_failures = 1
        app.sessions.clear()
        wait_for("all nodes have logged in again", lambda: len(app.sessions) >= 2 * 3)
        monitor.await_probes(3)
        assert not monitor.mail.subjects("DOWN"), "one status 500 gives nothing"

        app.n_failures, app.n_logins = 10_000, 0
        app.sessions.clear()
        for name in *names, "shop":
            monitor.cluster.all_see(name, "down")
        monitor.says("api0", "cannot log in: status 500 from 127.0.0.1")
        n_logins = app.n_logins
        print(f"# {n_logins} logins until 21 checks on 3 nodes were down")
        assert n_logins < 21 * 3, "the checks share their requests"
        monitor.await_probes(4)
        assert app.n_logins - n_logins <= 2 * 3, "the login has its pause"

        app.n_failures = 0
        for name in "api0", "shop":
            monitor.quctl("check", "probe", name, succeeds=None)
        for name in *names, "shop":
            monitor.cluster.all_see(name, "up")
        monitor.assert_discreet("api0", PASSWORD, "s3ss")


def test_one_failure_on_a_single_node():
    with Monitor() as monitor:
        monitor.add("api", monitor.app.token)
        monitor.cluster.all_see("api", "up")
        monitor.app.n_failures = 1
        monitor.app.sessions.clear()
        wait_for("a new session", lambda: monitor.app.sessions)
        monitor.await_probes(2)
        assert not monitor.mail.subjects("DOWN") and monitor.app.n_logins == 3


def test_a_refused_password_abstains_and_is_not_repeated():
    with Monitor() as monitor:
        app = monitor.app
        logins = {"api": app.token, "shop": app.cookie, "shop2": app.cookie}

        def expect_refusal():
            for name in logins:
                monitor.says(name, "the login was refused")
            monitor.await_probes(4)
            assert app.n_logins == 2 and not monitor.mail.subjects("DOWN")

        app.password = "another"
        for name, settings in logins.items():
            monitor.add(name, settings)
        expect_refusal()
        wait_for("CANNOT PROBE", lambda: monitor.mail.subjects("CANNOT PROBE"), 40)

        app.password = PASSWORD
        for name in logins:
            monitor.quctl("check", "probe", name, succeeds=None)
            monitor.cluster.all_see(name, "up")

        app.password, app.n_logins = "changed", 0
        app.sessions.clear()
        wait_for("both logins are tried", lambda: app.n_logins >= 2)
        expect_refusal()
        monitor.assert_discreet("shop", PASSWORD, "s3ss")


def test_a_login_that_was_missing_is_soon_tried_again():
    with Monitor() as monitor:
        monitor.app.is_missing = True
        monitor.add("api", monitor.app.token)
        monitor.says("api", "the URL takes no login")
        monitor.app.is_missing = False
        wait_for("a session", lambda: monitor.app.sessions, 25)
        monitor.cluster.all_see("api", "up")


def test_a_restart_ends_the_session_of_an_outage():
    with Monitor() as monitor:
        app = monitor.app
        monitor.add("shop", app.cookie)
        monitor.cluster.all_see("shop", "up")
        for fault in {"status": 503}, {"status": 404}, {"page": "Out of order", "redirects": True}:
            vars(app).update(fault, n_logins=0)
            app.sessions.clear()
            monitor.cluster.all_see("shop", "down")
            monitor.await_probes(3)
            assert app.n_logins == 1, (fault, app.n_logins)

            app.sessions.clear()
            app.status, app.page = 200, "Sign out"
            wait_for("a new session", lambda: app.sessions, 10)
            monitor.cluster.all_see("shop", "up")

        app.status = 503
        app.sessions.clear()
        monitor.cluster.all_see("shop", "down")
        app.password, app.n_logins = "changed", 0
        app.sessions.clear()
        monitor.says("shop", "the login was refused")
        monitor.await_probes(3)
        assert app.n_logins == 1, app.n_logins


def test_a_wait_logs_in_anew():
    with Monitor() as monitor:
        app = monitor.app
        for name, settings in ("api", app.token), ("shop", app.cookie):
            monitor.add(name, settings)
            monitor.cluster.all_see(name, "up")

        app.n_failures = 10_000  # the sessions stay valid
        for name in "api", "shop":
            monitor.quctl("check", "wait", name, "--timeout", "3s", succeeds=False)
            monitor.cluster.all_see(name, "down")
            monitor.says(name, "cannot log in: status 500")

        app.n_failures = app.n_logins = 0
        monitor.quctl("check", "wait", "api", "shop")
        monitor.await_probes(3)
        assert app.n_logins <= 2 * 2, "the wait, and at most the end of a pause before it"


def test_a_wrong_page_behind_a_good_login_is_down():
    with Monitor() as monitor:
        app = monitor.app
        monitor.add("shop", app.cookie)
        monitor.cluster.all_see("shop", "up")
        for fault, repair in ({"page": "Out of order"}, {"page": "Sign out"}), ({"status": 503}, {"status": 200}):
            vars(app).update(fault)
            monitor.cluster.all_see("shop", "down")
            vars(app).update(repair)
            monitor.cluster.all_see("shop", "up")
        assert app.n_logins == 2
        monitor.assert_discreet("shop", PASSWORD, "s3ss")

        for edit in ["--login-url", f"{app.url}/other"], ["--target", "http://127.0.0.1:1/"], ["--insecure"]:
            assert "enter the secret again" in monitor.quctl("check", "edit", "shop", *edit, succeeds=False)
        monitor.quctl("check", "edit", "shop", "--login-url", "")
        for words, settings in {
                "only a user who is logged in": [*app.cookie[:3], *app.cookie[5:]],
                "use the host of the target": ["http://localhost:1/", *app.cookie[1:]],
                "would be sent unencrypted": [app.url, "--login-url", "http://a.test/", *app.token[3:]],
                "not the path of one JSON value": [*app.cookie, "--login-token", "a[*]"],
                "use only one of": [*app.token, "--bearer", "a"],
                "needs a body": app.token[:5],
                "enter the URL of the login": [app.url, *app.token[3:]]}.items():
            assert words in monitor.add("bad", settings, succeeds=False), monitor.shown[-1]


if __name__ == "__main__":
    harness.main(globals())
