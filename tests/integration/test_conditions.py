# SPDX-License-Identifier: LGPL-2.1-or-later
"""Conditions, inverted checks, udp and domain checks against nginx and dnsmasq: up, down, silent and slow."""

import datetime
import json
import signal

import harness
from harness import wait_for
from test_endpoints import INVERTED, UP, World


def test_http():
    with World() as world:
        world.site()
        health = "http http://{web}/health"
        secure = f"http https://localhost:{world.port('other')}/health --ca {world.ca}"
        world.expect({
            f"{health} --condition 'body contains db' --condition 'body contains ok'":
                'failed: body does not contain "ok"',
            f"{health} --condition 'body !contains degraded'": 'failed: body contains "degraded"',
            "http http://{web}/huge --condition 'body !contains error'": "abstained: body is larger than 1 MiB*",
            "http http://{web}/drip --condition 'body !contains error'": "failed: timeout after 2s*",
            "http http://{web}/drip --condition 'body !contains aa'": 'failed: body contains "aa"',
            "http http://{web}/302?/health --condition 'header.Location !exists'": UP,
            f"{health} --method HEAD --condition 'header.Server == Apache'":
                'failed: header.Server is "nginx/*", expected == Apache',
            f"{health} --json 'len(db) > 1'": "failed: JSON len(db) is 1, expected > 1",
            f"{secure} --condition 'expiry > 90d'": UP,
            f"{secure} --condition 'expiry > 91d'": "failed: expiry is in 90d11h, expected > 91d",
            f"{health} --condition 'expiry > 1d'": "failed: expiry is unknown*",
            "http http://{web}/login --invert": UP,
            "http http://{web}/huge --condition 'body !contains error' --invert": "abstained: *",
            "tcp {web} --invert": INVERTED,
            "tcp {closed} --invert": UP,
        })
        world.decay([f"{health} --condition 'body !contains error' --condition 'header.Server contains nginx' "
                     "--json 'status != down' --json db[0].up=true"],
                    "failed: timeout after 2s", "failed: connection refused", inverted=health)


def test_comparisons_are_stored_apart():
    with World() as world:
        def shown():
            check = json.loads(world.quctl("check list web --json").stdout)[0]
            return check["json"], check["json_comparisons"]

        text = "checks: [{name: web, type: http, target: 'http://%s/', json: [a=1, 'b<=2']}]\n" % world["closed"]
        assert world.quctl("config apply --replace -", input=text, check=False).returncode == 5  # changed
        assert shown() == (["a=1", "b<=2"], ["b<=2"])
        world.quctl("config apply --replace -", input=text)  # unchanged

        world.quctl("check edit web --interval 1m")
        assert shown() == (["a=1", "b<=2"], ["b<=2"])
        world.quctl("check edit web --json 'b > 3'")
        assert shown() == (["b > 3"], ["b > 3"])
        assert "has no body" in world.quctl("check edit web --expect 204", check=False).stderr
        world.quctl("check edit web --json=")
        assert shown() == ([], [])

        never = text.replace("a=1", "'b > 2'")
        for verb in "check", "apply --replace":
            assert "never both true" in world.quctl(f"config {verb} -", input=never, check=False).stderr

        # A backup is stored data, so its invalid entry stays. Its valid comparison is moved.
        world.quctl("config apply --adopt -", input=text.replace("a=1", "'a<=x'"))
        world.quctl("config apply -", input=world.quctl("config show").stdout.replace("http://", "https://"))
        world.quctl("check edit web --json 'a<=x' --json 'b<=2' --json 'c<=3'")
        assert shown() == (["a<=x", "b<=2", "c<=3"], ["b<=2", "c<=3"])


def test_udp():
    with World() as world:
        world.dnsmasq("ns", "--local=/test/", "--txt-record=a.test,hello")
        query = r"udp {ns} --send 'id\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00\x01a\x04test\x00\x00\x10\x00\x01'"
        world.expect({
            query: UP,
            f"{query} --match goodbye": 'failed: reply does not contain the expected text: "id*hello"',
            f"{query} --invert": INVERTED,
        })
        world.decay([f"{query} --match hello"], "failed: no reply", "failed: port is closed")


class Registry(World):
    """nginx serves records from files. The file "requests" has a line for each request."""

    def __init__(self):
        super().__init__()
        self.issue("server")
        self.url = f"https://localhost:{self.port('rdap')}"
        self.write("dns.json", json.dumps({"services": [[["test"], [f"{self.url}/v1/"]]]}))
        paths = "".join(f"{kind}_temp_path {self.dir};"
                        for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        self.run("rdap", "/usr/sbin/nginx", "-e", "stderr", "-c", self.write("nginx.conf", f"""
            daemon off; master_process off; pid {self.dir}/nginx.pid; events {{}}
            http {{ {paths} root {self.dir}; log_format uri $request_uri; access_log {self.dir}/requests uri;
                server {{ listen {self["rdap"]} ssl; ssl_certificate server.crt; ssl_certificate_key server.key;
                    location /v1/domain/ {{ alias {self.dir}/; }}
                    location /v1/domain/moved.test {{ return 301 /v1/domain/good.test?moved; }}
                    location /v1/domain/free.test {{
                        types {{}} default_type application/rdap+json; return 404 '{{}}'; }}
                    location /limited/ {{ return 429; }}
                    location /registrar/domain/ {{ alias {self.dir}/registrar-; }}
                    location /slow/domain/ {{ alias {self.dir}/; limit_rate 10; }}
                    location /busy/ {{ add_header Retry-After 3600 always; return 429; }} }} }}"""))

    def record(self, name, days=None, **more):
        end = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=days or 0)
        events = [{"eventAction": "expiration", "eventDate": end.isoformat()}] if days else []
        self.write(name, json.dumps({"objectClassName": "domain", "ldhName": name, "events": events, **more}))

    def domain(self, name, path="/dns.json"):
        return f"domain {name} --ca {self.ca} --rdap-server {self.url}{path}"

    def requests(self):
        return (self.dir / "requests").read_text().split()


def test_domain():
    with Registry() as world:
        world.record("good.test", 100.5)
        world.record("xn--bcher-kva.test", 100)
        world.record("late.test", -1)
        world.record("ending.test", 300, status=["redemption period"])
        world.record("undated.test")
        world.record("huge.test", 100, remarks="x" * 2**19)
        world.write("page.test", "<html>")
        world.record("held.test", 300, status=["client hold"])
        link = {"rel": "related", "href": f"{world.url}/registrar/domain/x"}
        for name in "paid.test", "unpaid.test", "doubtful.test":
            world.record(name, 360, status=["auto renew period"], links=[link])
        world.record("registrar-paid.test", 360)
        world.record("registrar-unpaid.test", -5)
        world.expect({
            world.domain("good.test"): UP,
            world.domain("Good.Test. --condition 'expiry > 200d'"): "failed: expiry is in 100d11h, expected > 200d",
            world.domain("bücher.test", "/v1"): UP,
            world.domain("moved.test"): UP,
            world.domain("late.test"): "failed: registration expired at *",
            world.domain("ending.test"): "failed: the registry is about to delete the domain",
            world.domain("free.test"): "failed: the registry has no such domain*",
            world.domain("lost.test"): "abstained: RDAP server *: status 404, but the reply is not RDAP",
            world.domain("held.test", "/v1/./"): "failed: the domain is suspended *client hold",
            world.domain("paid.test", "/v1/././"): UP,
            world.domain("unpaid.test", "/v1/././"): "failed: registration expired at *",
            world.domain("doubtful.test", "/v1/././"): "abstained: the registry may have added a year *404*",
            "domain a.example --expires 2199-01-01": UP,
            "domain a.example --expires 2020-01-01": "failed: registration expired at 2020-01-01*",
            world.domain("good.test", "/limited/"): "abstained: RDAP server *: status 429 *",
            world.domain("undated.test"): "abstained: the registry gives no expiry date*",
            world.domain("page.test"): "abstained: RDAP server *: the reply is not an RDAP record of a domain",
            world.domain("huge.test"): "abstained: RDAP server *: the reply is larger than 512 KiB",
            world.domain("a.example"): "abstained: no RDAP server is listed for .example*",
            world.domain("good.test", "/slow/"): "abstained: RDAP server *: timeout after 2s*",
            world.domain("good.test", "/busy/"): "abstained: RDAP server *: status 429 *",
            f"domain good.test --rdap-server {world.url}/v1/": "abstained: RDAP server *: TLS: *",
        })
        world.expect({world.domain("other.test", path): "abstained: RDAP server *Retry-After*"
                      for path in ("/busy/", "/limited/")})
        requests = world.requests()
        assert max(map(requests.count, requests)) <= 3 and requests.count("/v1/domain/undated.test") == 1, requests
        assert not any("other.test" in path for path in requests), requests

        world.signal(signal.SIGSTOP)
        world.expect({world.domain("silent.test"): "abstained: RDAP server *: timeout after 2s*"})
        world.stop()
        world.expect({world.domain("gone.test"): "abstained: RDAP server *: connection refused"})


def test_renewal():
    with Registry() as world:
        smtp = harness.SmtpReceiver().start()
        world.callback(smtp.stop)

        def sent(word):
            wait_for(word, lambda: smtp.subjects(word), 90)
            return smtp.subjects(word)[0] + smtp.mails[-1].text

        world.record("a.test", 5)
        world.quctl(f"alert add smtp ops --host {smtp.address} --port {smtp.port} --starttls=false "
                    "--from quptime@example.com --to ops@example.com")
        name = world.add(world.domain("a.test --alerts ops --interval 1s", "/v1/"))
        assert "registration of a.test ends in " in sent("EXPIRING")
        assert "registration: " in world.quctl("status").stdout

        world.record("a.test", 370)
        world.quctl(f"check probe {name}")  # or the node asks in 12 hours
        assert "registration renewed until " in sent("RENEWED")
        assert len(world.requests()) == 2, world.requests()


if __name__ == "__main__":
    harness.main(globals())
