# SPDX-License-Identifier: LGPL-2.1-or-later
"""What a login sends, and what a node does with its session. unit/verdict/test-logins.c plays the pauses."""

import base64
import http.server
import json
import re
import secrets
import ssl
import threading
import time

import harness
from harness import wait_for
from test_login_first import PASSWORD, Monitor
from tls_servers import Servers

FORM = "<form><input type=password></form>"
DATA = ["--login-data", f"user=monitor&password={PASSWORD}"]
SIGN_OUT = ["--body-match", "Sign out"]
TOKEN = ["--login-token", "token"]


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        self.cookie = self.headers.get("Cookie", "").removeprefix("sid=")
        self.token = self.headers.get("Authorization", "").removeprefix("Bearer ")
        (self.server.logins if self.command == "POST" else self.server.visits).append(self)
        status, body, *headers = (self.server.log_in if self.command == "POST" else self.server.show)(self)
        self.send_response(status)
        for header in headers:
            self.send_header(*header.split(": ", 1))
        self.end_headers()
        self.wfile.write(body.encode())

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Site(http.server.ThreadingHTTPServer):
    """A form with cookies, or with `gives_token` an API. A test replaces .log_in or .show.

    Both take the request, and return the status, the body and further headers."""

    def __init__(self, stack, gives_token=False, tls=None):
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            self.socket = harness.with_tls(tls, self.socket)
        self.url, self.gives_token = f"http://127.0.0.1:{self.server_port}", gives_token
        self.sessions, self.logins, self.visits, self.password = [], [], [], PASSWORD
        self.options = [f"{self.url}/home", "--login-url", f"{self.url}/login", *DATA, *SIGN_OUT]
        self.options += TOKEN if gives_token else []
        threading.Thread(target=self.serve_forever, daemon=True).start()
        stack.callback(self.server_close)
        stack.callback(self.shutdown)

    def new_session(self):
        self.sessions.append("s3ss" + secrets.token_hex(8))
        return self.sessions[-1]

    def new_cookie(self):
        return f"Set-Cookie: sid={self.new_session()}; Path=/"

    def log_in(self, request):
        if self.password not in request.body:
            return 401, FORM
        if self.gives_token:
            return 200, json.dumps({"token": self.new_session()})
        return 303, "", "Location: /home", self.new_cookie()

    def show(self, request):
        if (request.token or request.cookie) in self.sessions:
            return 200, "Sign out"
        return (401, "") if self.gives_token else (200, FORM)

    def break_everywhere(self, *answer):
        self.log_in = self.show = lambda _: answer

    def repair(self):
        """By a restart, which forgets all sessions."""
        self.sessions.clear()
        del self.log_in, self.show

    def await_visits(self, n):
        wanted = len(self.visits) + n
        wait_for("further requests", lambda: len(self.visits) >= wanted, 40)


def watch(monitor, name, settings):
    monitor.add(name, settings)
    monitor.cluster.all_see(name, "up")


def test_an_outage_page_at_every_url_is_down():
    with Monitor() as monitor:
        html, text = "<style>input[type=password] {}</style>Back soon", '{"status": "maintenance"}'
        pages = {"shop1": (200, html), "shop2": (404, html), "shop3": (402, html), "api1": (404, html),
                 "api2": (200, text), "api3": (404, text)}
        sites = {name: Site(monitor, gives_token=name.startswith("api")) for name in pages}
        for name, site in sites.items():
            watch(monitor, name, site.options)
            site.break_everywhere(*pages[name])
        for name in sites:
            monitor.cluster.all_see(name, "down")

        monitor.node.stop()
        monitor.node.start()
        monitor.await_probes(4)
        for name in sites:
            assert monitor.node.check_state(name)["state"] == "down", monitor.quctl("why", name, succeeds=None)
        assert not monitor.mail.subjects("CANNOT PROBE")

        for site in sites.values():
            site.repair()
        for name in sites:
            monitor.cluster.all_see(name, "up")


def test_a_wait_outlasts_an_outage_page():
    with Monitor() as monitor:
        site = Site(monitor)
        watch(monitor, "shop", site.options)
        site.break_everywhere(200, "Back soon")
        monitor.cluster.all_see("shop", "down")
        monitor.quctl("check", "wait", "shop", "--timeout", "1s", succeeds=False)
        assert len(site.logins) == 3, "the wait has used the spare login"
        site.repair()
        monitor.quctl("check", "wait", "shop", "--timeout", "60s")


def test_a_restart_of_the_application_costs_one_login():
    with Monitor() as monitor:
        site = Site(monitor)
        watch(monitor, "shop", site.options)
        monitor.quctl("check", "probe", "shop")  # a second login, as after ten minutes
        site.sessions.clear()
        site.await_visits(6)
        assert len(site.logins) == 3 and not monitor.mail.subjects("DOWN")
        assert monitor.node.check_state("shop")["state"] == "up"


def test_a_wrong_password_that_looks_like_a_broken_page_names_both():
    with Monitor() as monitor:
        bare, strict = Site(monitor), Site(monitor)
        for name, site in ("bare", bare), ("strict", strict):
            watch(monitor, name, site.options)
        bare.show = lambda _: (200, "Hello")
        strict.show = lambda request: (200, "Hello") if request.cookie else (401, "")
        for name in "bare", "strict":
            monitor.cluster.all_see(name, "down")
        monitor.says("bare", "the page is broken, or the password is wrong")
        assert "password" not in monitor.quctl("why", "strict", succeeds=None), "it tells a session from none"
        mails = wait_for("DOWN", lambda: [m for m in monitor.mail.mails if "DOWN" in m.subject and "bare" in m.text])
        assert "the password is wrong" in " ".join(mails[0].text.split()), mails[0].text


def test_why_names_the_step_and_the_next_login():
    with Monitor() as monitor:
        refusing, broken = Site(monitor, gives_token=True), Site(monitor, gives_token=True)
        refusing.password = "another"
        monitor.add("refused", refusing.options)
        watch(monitor, "broken", broken.options)
        broken.show = lambda _: (503, "")
        monitor.cluster.all_see("broken", "down")
        monitor.says("refused", "the login was refused")
        for name, step, minutes in ("refused", "login", (13, 15)), ("broken", "request", (8, 10)):
            (vote,) = json.loads(monitor.quctl("--json=short", "why", name, succeeds=None))["votes"]
            assert vote["failed_step"] == step, vote
            text = monitor.quctl("why", name, succeeds=None)
            found = re.search(rf"the {step} .*failed.* in (\d+)", text)
            assert found and minutes[0] <= int(found[1]) <= minutes[1], text


def test_a_refused_login_has_reached_a_private_target():
    with Monitor() as monitor:
        site = Site(monitor, gives_token=True)
        site.password = "another"
        monitor.add("api", site.options)
        monitor.says("api", "the login was refused")
        wait_for("CANNOT PROBE", lambda: monitor.mail.subjects("CANNOT PROBE"), 40)
        for text in monitor.quctl("why", "api", succeeds=None), monitor.mail.mails[-1].text:
            assert "reached" not in text, text


def test_waits_do_not_lock_the_account():
    with Monitor() as monitor:
        site = Site(monitor, gives_token=True)
        watch(monitor, "api", site.options)
        site.password = "changed"
        site.logins.clear()
        for _ in range(6):
            monitor.quctl("check", "wait", "api", "--timeout", "1s", succeeds=False)
        assert len(site.logins) == 2


def test_a_wait_asks_for_a_new_oauth_token():
    with Monitor() as monitor:
        site = Site(monitor)
        site.show = lambda _: (200, "")
        site.log_in = lambda _: (200, '{"access_token": "abcdefgh", "token_type": "bearer", "expires_in": 3600}')
        monitor.add("api", [site.options[0], "--oauth-url", site.url, "--oauth-client", "app",
                            "--oauth-secret", PASSWORD])
        monitor.quctl("check", "wait", "api")
        site.log_in = lambda _: (500, "")
        monitor.quctl("check", "wait", "api", "--timeout", "7s", succeeds=False)


def test_a_probe_by_hand_respects_a_rate_limit():
    with Monitor() as monitor:
        site = Site(monitor, gives_token=True)
        site.log_in = lambda _: (429, "", "Retry-After: 600")
        monitor.add("api", site.options)
        monitor.says("api", "status 429")
        for _ in range(3):
            monitor.quctl("check", "probe", "api", succeeds=False)
        assert len(site.logins) == 1


def test_a_wait_counts_no_login_that_began_before_it():
    with Monitor() as monitor:
        site, has_begun, may_end = Site(monitor, gives_token=True), threading.Event(), threading.Event()
        monitor.quctl("check", "add", "http", "api", *site.options, "--interval", "1h", "--timeout", "30s")
        monitor.cluster.all_see("api", "up")

        def log_in(request):
            if has_begun.is_set():
                return 500, ""
            has_begun.set()
            may_end.wait(60)
            return Site.log_in(site, request)

        site.log_in = log_in
        probe = threading.Thread(target=monitor.quctl, args=("check", "probe", "api"), kwargs={"succeeds": None})
        probe.start()
        wait_for("a login runs", has_begun.is_set)
        threading.Timer(1.5 * harness.PATIENCE, may_end.set).start()
        monitor.quctl("check", "wait", "api", "--timeout", f"{int(4 * harness.PATIENCE)}s", succeeds=False)
        probe.join()


def test_a_refused_request_fails_although_its_repeat_passes():
    with Monitor() as monitor:
        site = Site(monitor, gives_token=True)
        watch(monitor, "api", site.options)
        turns = iter(range(10_000))
        site.show = lambda request: Site.show(site, request) if next(turns) % 2 else (401, "")
        monitor.cluster.all_see("api", "down")
        assert len(site.logins) == 1


def test_nodes_that_end_each_others_sessions_give_no_down():
    with Monitor(3) as monitor:
        sites = {"api": Site(monitor, gives_token=True), "shop": Site(monitor)}
        for name, site in sites.items():
            site.show = lambda request, site=site: (
                (200, "Sign out") if (request.token or request.cookie) in site.sessions[-1:] else (401, FORM))
            monitor.add(name, site.options)
        for name, site in sites.items():
            wait_for("further logins", lambda site=site: len(site.logins) >= 9, 60)
            why = monitor.quctl("why", name, succeeds=None)
            assert all("--nodes" in line for line in why.splitlines() if "--login-data" in line), why
        assert not monitor.mail.subjects("DOWN")


def test_renewed_cookies_serve_two_checks():
    with Monitor() as monitor:
        site, lock = Site(monitor), threading.Lock()

        def show(request):
            with lock:
                if request.cookie not in site.sessions:
                    return 200, FORM
                site.sessions.remove(request.cookie)
                return 200, "Sign out", site.new_cookie()

        site.show = show
        for name in "home", "orders":
            watch(monitor, name, [f"{site.url}/{name}", *site.options[1:]])
        site.await_visits(8)
        assert len(site.logins) == 1 and not monitor.mail.subjects("DOWN")


def test_the_cookie_of_a_portal_reaches_the_target():
    with Servers() as servers, Monitor() as monitor:
        servers.issue("portal", "auth.example.localhost")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(servers.dir / "portal.crt", servers.dir / "portal.key")
        portal, site = Site(monitor, tls=tls), Site(monitor)
        login = f"https://auth.example.localhost:{portal.server_port}/login"
        portal.log_in = lambda _: (200, "{}", site.new_cookie() + "; Domain=example.localhost",
                                   "Set-Cookie: own=secret; Path=/")
        portal.show = lambda _: (200, "Sign in")
        site.show = lambda request: (
            (200, "Sign out") if request.cookie in site.sessions else (302, "", f"Location: {login}"))
        watch(monitor, "photos", [f"http://photos.example.localhost:{site.server_port}/", "--login-url", login,
                                  "--ca", servers.ca, *DATA, *SIGN_OUT])
        site.sessions.clear()
        site.await_visits(5)
        assert len(portal.logins) == 2 and not monitor.mail.subjects("DOWN")
        assert not [request for request in site.visits if "own=" in request.cookie]


def test_a_cookie_may_come_after_the_redirect_of_the_login():
    with Monitor() as monitor:
        site = Site(monitor)
        site.log_in = lambda _: (302, "", "Location: /welcome?ticket=7")
        site.show = lambda request: (
            (200, "", site.new_cookie()) if request.path == "/welcome?ticket=7" else Site.show(site, request))
        watch(monitor, "shop", site.options)


def test_a_form_after_the_redirect_is_a_refusal():
    with Monitor() as monitor:
        site = Site(monitor)
        watch(monitor, "shop", site.options)
        site.log_in = lambda _: (302, "", "Location: /signin?error")
        site.show = lambda request: (200, FORM if request.path == "/signin?error" else "<a>Sign in</a>")
        monitor.says("shop", "the login was refused")
        monitor.await_probes(3)
        assert not monitor.mail.subjects("DOWN")


def test_one_path_serves_the_login_and_the_page():
    with Monitor() as monitor:
        site, page = Site(monitor), ["Sign out"]
        site.show = lambda request: (
            (302, "", "Location: /index.php?page=home") if request.path == "/" else (200, page[0]))
        watch(monitor, "shop", [f"{site.url}/", "--login-url", f"{site.url}/index.php?action=login", *DATA, *SIGN_OUT])
        page[0] = "Fatal error"
        monitor.cluster.all_see("shop", "down")


def test_a_jwt_lasts_from_iat_to_exp():
    """The server's clock is a day behind, and it reports an ended token with the status 200."""
    with Monitor() as monitor:
        site, ends = Site(monitor, gives_token=True), {}

        def log_in(_):
            issued = int(time.time()) - 86400
            claims = json.dumps({"iat": issued, "exp": issued + 4, "jti": len(ends)}).encode()
            token = f"e30.{base64.urlsafe_b64encode(claims).decode().rstrip('=')}.c2ln"
            ends[token] = time.monotonic() + 4
            return 200, json.dumps({"token": token})

        site.log_in = log_in
        site.show = lambda request: (200, "Sign out" if time.monotonic() < ends[request.token] else "Expired")
        watch(monitor, "api", site.options)
        wait_for("two tokens have ended", lambda: len(site.logins) >= 3, 40)
        assert len(site.visits) > len(site.logins), "a token serves several probes"
        assert not monitor.mail.subjects("DOWN")


def test_the_headers_of_a_login():
    headers = ["--header", "User-Agent: Mozilla/5.0", "--header", "Host: shop.example.org", "--header", "X-Plain: 1",
               "--secret-header", "X-Gate: g4te"]
    with Monitor() as monitor:
        site, other = Site(monitor), Site(monitor, gives_token=True)
        other.sessions = site.sessions

        def sent(server, *settings):
            monitor.quctl("check", "add", "http", "shop", *settings, "--dry-run")
            request = server.logins.pop()
            return [request.headers[name] for name in ("Origin", "Host", "User-Agent", "X-Gate", "X-Plain")]

        origin, host, agent, *_ = sent(site, *site.options)
        assert (origin, host, agent) == (site.url, site.url[7:], site.visits[-1].headers["User-Agent"])
        assert sent(site, *site.options, *headers) == [
            "http://shop.example.org", "shop.example.org", "Mozilla/5.0", "g4te", None]
        assert sent(other, site.options[0], *other.options[1:], *headers) == [
            other.url, other.url[7:], "Mozilla/5.0", None, None]

        behind_cdn = [site.url, "--server-name", "localhost", "--login-url", f"http://localhost:{site.server_port}/in"]
        assert sent(site, *behind_cdn, *DATA, *SIGN_OUT, *headers[-2:])[3] is None, "the name may be another server"

        other.log_in = lambda _: (200, json.dumps({"access_token": other.new_session()}))
        origin, _, agent, gate, _ = sent(other, site.options[0], "--oauth-url", other.url, "--oauth-client", "app",
                                         "--oauth-secret", PASSWORD, *headers)
        assert (origin, gate) == (None, None) and agent != "Mozilla/5.0"


def test_a_token_goes_into_the_named_header():
    with Monitor() as monitor:
        site = Site(monitor, gives_token=True)
        for option, name, prefix in ("X-Sid", "X-Sid", ""), ("Authorization: Token", "Authorization", "Token "):
            site.show = lambda request, name=name, prefix=prefix: (
                (200, "Sign out") if request.headers[name] == prefix + site.sessions[-1] else (401, ""))
            monitor.quctl("check", "add", "http", "api", *site.options, "--token-header", option, "--dry-run")
        assert "Authorization" not in site.visits[0].headers

        elsewhere = Site(monitor)
        site.show = lambda _: (302, "", f"Location: {elsewhere.url}/")
        monitor.quctl("check", "add", "http", "api", *site.options, "--token-header", "X-Sid", "--dry-run",
                      succeeds=False)
        assert elsewhere.visits and not [request for request in elsewhere.visits if "X-Sid" in request.headers]
        for wrong in "X Sid", "Host", "X-Sid: a b\r\nX: y":
            assert "--token-header" in monitor.add("bad", [*site.options, "--token-header", wrong], succeeds=False)


def test_the_session_of_a_removed_check_is_freed():
    with Monitor() as monitor:
        site = Site(monitor)
        for name in "home", "orders":
            watch(monitor, name, site.options)
        monitor.quctl("check", "remove", "home")
        site.await_visits(2)
        assert len(site.logins) == 1, "the other check keeps it"
        monitor.quctl("check", "remove", "orders")
        monitor.await_probes(1)
        watch(monitor, "home", site.options)
        assert len(site.logins) == 2


if __name__ == "__main__":
    harness.main(globals())
