# SPDX-License-Identifier: LGPL-2.1-or-later
"""Three nodes log in to real applications behind nginx: a form, a JWT, and a login that checks its origin."""

import base64
import hashlib
import http.cookiejar
import json
import signal
import subprocess
import urllib.parse
import urllib.request

import harness
from harness import wait_for
from test_login_first import PASSWORD, SCOPES, Monitor
from test_oauth import Glewlwyd
from tls_servers import AS_USER, Servers

NEW_PASSWORD = "Kq7wB3xT5nR8zL1c"


class Application:
    """nginx answers every URL with an outage page while the file .outage exists."""

    port_name = "application"

    def __init__(self, servers):
        self.servers, self.outage = servers, servers.dir / "outage"
        self.url = f"http://127.0.0.1:{servers.port('front')}"
        paths = "".join(f"{kind}_temp_path {servers.dir};"
                        for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        servers.run("front", "/usr/sbin/nginx", "-e", "stderr", "-c", servers.write("nginx.conf", f"""
            daemon off; master_process off; pid {servers.dir}/nginx.pid; events {{}}
            http {{ access_log off; {paths} server {{ listen 127.0.0.1:{servers.port('front')}; location / {{
                if (-f {self.outage}) {{ return 200 '<h1>We will be back soon</h1>'; }}
                proxy_set_header X-Forwarded-Host $http_host;
                proxy_pass http://127.0.0.1:{servers.port(self.port_name)}; }} }} }}"""))
        self.install()
        self.process = servers.processes[-1]

    def stop(self):
        self.servers.signal(signal.SIGKILL, [self.process])
        self.process.wait()

    def start(self):
        self.servers.run(self.port_name, *self.process.args)
        self.process = self.servers.processes[-1]


class Fossil(Application):
    def fossil(self, *arguments):
        subprocess.run([*self.command, *arguments], cwd=self.servers.dir, check=True, capture_output=True, **AS_USER)

    def install(self):
        harness.need("fossil")
        self.command = ["env", f"HOME={self.servers.dir}", "USER=monitor", "fossil"]
        self.fossil("init", "--admin-user", "monitor", "site.fossil")
        for stranger in "nobody", "anonymous":
            self.fossil("user", "capabilities", stranger, "", "-R", "site.fossil")
        self.set_password(PASSWORD)
        self.servers.run(self.port_name, *self.command, "server", "site.fossil", "--localhost", "--baseurl", self.url,
                         "--port", self.servers.port(self.port_name))

    def set_password(self, password):
        self.fossil("user", "password", "monitor", password, "-R", "site.fossil")

    def settings(self):
        return [f"{self.url}/timeline", "--login-url", f"{self.url}/login", "--body-match", "initial empty check-in"]

    def data(self, password):
        return f"u=monitor&p={password}&in=Login"


class GlewlwydJwt(Application):
    port_name = "glewlwyd"

    def install(self):
        self.glewlwyd = Glewlwyd(self.servers)
        self.glewlwyd.call("POST", "user/", {"username": "monitor", "password": PASSWORD, "scope": SCOPES})
        self.glewlwyd.call("POST", "mod/plugin/", {"module": "oidc", "name": "id", "display_name": "id", "parameters": {
            "iss": "https://localhost", "jwt-type": "sha", "jwt-key-size": "256", "key": "k" * 32,
            "code-duration": 600, "refresh-token-duration": 600, "access-token-duration": 600,
            "allow-non-oidc": True, "auth-type-password-enabled": True, "auth-type-code-enabled": True}})

    def set_password(self, password):
        self.glewlwyd.call("PUT", "user/monitor", {"username": "monitor", "password": password, "scope": SCOPES})

    def settings(self):
        return [f"{self.url}/api/id/userinfo", "--login-url", f"{self.url}/api/id/token", "--login-token",
                "access_token", "--json", "sub != nobody"]

    def data(self, password):
        return urllib.parse.urlencode(
            {"grant_type": "password", "scope": " ".join(SCOPES), "username": "monitor", "password": password})


class Qbittorrent(Application):
    """It bans an address after five wrong passwords, and all three nodes have the address of nginx."""

    def install(self):
        harness.need("qbittorrent-nox")
        salt = b"quptime's salt.."
        parts = salt, hashlib.pbkdf2_hmac("sha512", PASSWORD.encode(), salt, 100_000)
        stored = ":".join(base64.b64encode(part).decode() for part in parts)
        subprocess.run(["mkdir", "-p", "qBittorrent/config"], cwd=self.servers.dir, check=True, **AS_USER)
        self.servers.write("qBittorrent/config/qBittorrent.conf", "\n".join([
            "[LegalNotice]", "Accepted=true", "[Network]", "PortForwardingEnabled=false",
            "[BitTorrent]", *(rf"Session\{name}Enabled=false" for name in ("DHT", "LSD", "PeX")),
            r"Session\InterfaceAddress=127.0.0.1",
            "[Preferences]", r"Connection\ResolvePeerCountries=false", r"WebUI\UseUPnP=false",
            r"WebUI\Address=127.0.0.1", rf"WebUI\Port={self.servers.port(self.port_name)}", r"WebUI\Username=monitor",
            rf'WebUI\Password_PBKDF2="@ByteArray({stored})"', ""]))
        self.servers.run(self.port_name, "qbittorrent-nox", f"--profile={self.servers.dir}")

    def set_password(self, password):
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))
        change = urllib.parse.urlencode({"json": json.dumps({"web_ui_password": password})})
        for path, body in ("auth/login", self.data(PASSWORD)), ("app/setPreferences", change):
            opener.open(f"{self.url}/api/v2/{path}", body.encode(), timeout=60).close()

    def settings(self):
        return [f"{self.url}/api/v2/transfer/info", "--login-url", f"{self.url}/api/v2/auth/login",
                "--body-match", "connection_status"]

    def data(self, password):
        return f"username=monitor&password={password}"


def live_through_faults(monitor, app):
    def votes():
        return [vote["result"] for vote in json.loads(
            monitor.quctl("--json=short", "why", "app", succeeds=None))["votes"]]

    def all_vote(result):
        wait_for(f"all nodes vote {result}", lambda: votes() == [result] * 3, 60, every=0.5)

    def is_told(n_outages):
        wait_for("RECOVERED", lambda: len(monitor.mail.subjects("RECOVERED")) == n_outages, 40)
        assert len(monitor.mail.subjects("DOWN")) == n_outages and not monitor.mail.subjects("CANNOT PROBE")

    monitor.quctl("check", "add", "http", "app", *app.settings(), "--login-data", app.data(PASSWORD),
                  "--interval", "4s", "--nodes", ",".join(n.name for n in monitor.cluster.nodes))
    all_vote("ok")

    app.stop()
    monitor.cluster.all_see("app", "down")
    wait_for("DOWN", lambda: monitor.mail.subjects("DOWN"), 40)
    app.start()
    all_vote("ok")
    is_told(1)

    app.outage.touch()
    all_vote("failed")
    wait_for("DOWN", lambda: len(monitor.mail.subjects("DOWN")) == 2, 40)
    app.stop()  # the work behind the outage page
    app.start()
    app.outage.unlink()
    all_vote("ok")
    is_told(2)

    app.set_password(NEW_PASSWORD)
    monitor.quctl("check", "probe", "app", succeeds=False)  # the sessions would last ten minutes
    all_vote("abstained")
    wait_for("CANNOT PROBE", lambda: monitor.mail.subjects("CANNOT PROBE"), 40)
    monitor.says("app", "--login-data")

    monitor.quctl("check", "edit", "app", "--login-data", app.data(NEW_PASSWORD))
    all_vote("ok")
    assert len(monitor.mail.subjects("DOWN")) == 2
    monitor.assert_discreet("app", PASSWORD, NEW_PASSWORD)


def test_the_form_of_fossil():
    with Servers() as servers, Monitor(3) as monitor:
        live_through_faults(monitor, Fossil(servers))


def test_the_jwt_of_glewlwyd():
    with Servers() as servers, Monitor(3) as monitor:
        live_through_faults(monitor, GlewlwydJwt(servers))


def test_the_origin_check_of_qbittorrent():
    with Servers() as servers, Monitor(3) as monitor:
        app = Qbittorrent(servers)
        assert "the login was refused" in monitor.quctl(
            "check", "add", "http", "app", *app.settings(), "--login-data", app.data(PASSWORD), "--dry-run",
            "--header", "Origin: https://example.org", succeeds=False)
        live_through_faults(monitor, app)


if __name__ == "__main__":
    harness.main(globals())
