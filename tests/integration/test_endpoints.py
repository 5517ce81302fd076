# SPDX-License-Identifier: LGPL-2.1-or-later
"""http, tcp and dns checks against nginx, OpenSSH, Dovecot and dnsmasq: up, down, silent, lying and slow."""

import contextlib
import fnmatch
import json
import shlex
import signal
import socket
import subprocess
import threading

import harness
from harness import Cluster, wait_for
from tls_servers import AS_USER, Servers

UP = "ok: "
INVERTED = "failed: *, but the check expects a failure"
TOO_SLOW = "failed: too slow: took *s, the limit is 250ms"
SECRET = "hush-4711"


class World(Servers):
    """One node and its targets. In commands, {NAME} is the address of the port NAME."""

    def __init__(self, **credentials):
        super().__init__()
        self.cluster = self.enter_context(Cluster(1))
        self.node = self.cluster.nodes[0]
        self.node.set_credentials(**credentials)
        self.cluster.up()
        self.callback(self.node.stop)  # a killed daemon reports no leaks
        self.n = 0

    def __getitem__(self, name):
        return self.dir if name == "dir" else f"127.0.0.1:{self.port(name)}"

    def quctl(self, line, **more):
        return self.node.quctl(*shlex.split(line.format_map(self)), **more)

    def add(self, line):
        self.n += 1
        kind, rest = line.split(" ", 1)
        self.quctl(f"check add {kind} c{self.n} --interval 2s {rest}")
        return f"c{self.n}"

    def votes(self, name, pattern):
        def matches():
            vote = json.loads(self.quctl(f"--json=short why {name}").stdout)["votes"][0]
            said = f"{vote['result']}: {vote['detail']}"
            if not fnmatch.fnmatchcase(said, pattern):
                raise harness.Failure(said)
            return True
        wait_for(f"{name} says {pattern}", matches, every=0.3)

    def expect(self, rows):
        for name, pattern in [(self.add(line), pattern) for line, pattern in rows.items()]:
            self.votes(name, pattern)
            self.quctl(f"check remove {name}")

    @contextlib.contextmanager
    def stuttering(self, processes=None):
        """The servers, or only these, run only for a moment in every 0.9 s."""
        done = threading.Event()

        def stutter():
            while not done.wait(0.15):
                self.signal(signal.SIGSTOP, processes)
                done.wait(0.75)
                self.signal(signal.SIGCONT, processes)
        thread = threading.Thread(target=stutter)
        thread.start()
        try:
            yield
        finally:
            done.set()
            thread.join()

    def decay(self, lines, silent, down, inverted=None):
        """Each check is up. Then its server is slow, silent and gone. `inverted` is a line for the opposite."""
        names = [self.add(f"{line} --slower-than 250ms") for line in lines]
        opposite = inverted and self.add(f"{inverted} --invert")

        def all_vote(pattern):
            for name in names:
                self.votes(name, pattern)
            if opposite:
                self.votes(opposite, INVERTED if pattern in (UP, TOO_SLOW) else UP)
        all_vote(UP)
        with self.stuttering():
            all_vote(TOO_SLOW)
        self.signal(signal.SIGSTOP)
        all_vote(silent)
        self.stop()
        all_vote(down)
        self.cluster.all_see(names[0], "down")

    def site(self):
        """/echo describes the request. The file "requests" has a line for each request to the port "other"."""
        self.issue("server")
        self.issue("client", "client")
        self.write("users", f"joe:{{PLAIN}}{SECRET}\n")
        self.write("health", '{"status": "degraded", "db": [{"up": true, "hosts": "a,b"}]}')
        self.write("letters", "a" * 500_000 + "!")
        self.write("huge", json.dumps({"status": "ok", "rest": "x" * 2**20}))
        paths = "".join(f"{kind}_temp_path {self.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        said = "$request_method|$http_authorization|$http_x_key|$http_x_more|$content_type|$content_length|$ssl_client_s_dn"
        places = f"""location /echo {{ return 200 "{said}"; }}
            location /empty {{ return 204; }}
            location /302 {{ return 302 $args; }}
            location /307 {{ return 307 $args; }}
            location /login {{ auth_basic x; auth_basic_user_file users; try_files /health =404; }}
            location /drip {{ limit_rate 1k; try_files /letters =404; }}"""
        self.run("web", "/usr/sbin/nginx", "-e", "stderr", "-c", self.write("nginx.conf", f"""
            daemon off; master_process off; pid {self.dir}/nginx.pid; events {{}}
            http {{ access_log off; {paths} root {self.dir}; log_format all "{said}";
                ssl_certificate server.crt; ssl_certificate_key server.key;
                ssl_client_certificate ca.crt; ssl_verify_depth 2;
                server {{ listen {self["web"]}; {places} }}
                server {{ listen {self["mutual"]} ssl http2; ssl_verify_client on; {places} }}
                server {{ listen {self["other"]} ssl; ssl_verify_client optional; {places}
                          access_log {self.dir}/requests all; }} }}"""))

    def dnsmasq(self, name, *records):
        self.run(name, "/usr/sbin/dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts",
                 "--bind-interfaces", "--listen-address=127.0.0.1", f"--port={self.port(name)}", *records)


CLIENT = "--insecure --client-cert {dir}/client.crt --client-key {dir}/client.key"


def test_http():
    with World(token=SECRET, headers="X-Key: 1\nX-More: 2") as world:
        world.site()
        world.dnsmasq("ns", "--local=/test/", "--host-record=a.test,127.0.0.1")
        (world.node.credentials_dir / "key").write_text((world.dir / "client.key").read_text())
        echo, health = "http http://{web}/echo", "http http://{web}/health"
        mutual = f"http https://localhost:{world.port('mutual')}/echo --ca {world.ca}"
        world.expect({
            "http http://{web}/empty": UP,
            "http http://{web}/empty --expect 200": "failed: status 204 No Content",
            "http http://{web}/empty --body-match ok": "failed: body does not contain the expected text",
            "http http://{web}/empty --json a=1": "failed: body is not valid JSON*",
            "http http://{web}/empty --invert": "failed: *but the check expects a failure",
            "http http://{web}/empty --invert --expect 200": UP,
            "http http://{web}/empty --expect 200,203-205": UP,
            "http http://{web}/empty --expect 200,300-399": "failed: status 204 No Content",
            "http http://{web}/302?/echo --follow off": "failed: status 302 *",
            f"{health} --method HEAD --ip 4": UP,
            "http http://a.test/ --ip 6 --resolver {ns}": "failed: resolve: no IPv6 address",
            f"{echo} --method PUT --header 'X-More: a, b' --header Content-Type:x/y --body-match 'PUT|||a, b|x/y|0|'": UP,
            "http http://{web}/307?/echo --data [1] --body-match POST||||application/json|3|": UP,
            "http http://{web}/302?/echo --data a=1 --header Content-Type:x/y --body-match GET||||||": UP,
            f"http http://{{web}}/302?/login --user joe --password {SECRET}": UP,
            "http http://{web}/login --user joe --password wrong": "failed: status 401 Unauthorized",
            f"{echo} --bearer-credential token --secret-header-credential headers --body-match 'Bearer {SECRET}|1|2'": UP,
            f"{echo} --secret-header X-Key:1 --secret-header X-More:2 --secret-data abcd --body-regex '^POST..1.2.*4.$'": UP,
            f"{echo} --bearer-credential none": 'abstained: the credential "none" is missing on this node',
            f"{echo} --bearer-credential headers": 'abstained: the credential "headers" is not a single line*',
            f"{echo} --secret-header-credential token": 'abstained: the credential "token": not a header*',
            f"{health} --json db[0].up=true --json db.0.hosts=a,b": UP,
            f"{health} --json status=ok": 'failed: JSON status is "degraded", expected ok',
            f"{health} --json status=ok --bearer-credential token": "failed: JSON status is not ok",
            f"{health} --body-regex 'status.: .ok'": "failed: body does not match the regular expression",
            f"{echo} --json status=ok": "failed: body is not valid JSON: *",
            "http http://{web}/huge --json status=ok": "abstained: JSON body is larger than 1 MiB*",
            "http http://{web}/letters --body-regex '(a+)+$'": "abstained: regular expression needs too much *",
            "http http://{web}/drip --body-regex !": "failed: timeout after 2s: the body has not ended*",
            mutual: "failed: status 400 *",
            mutual + " --client-cert {dir}/client.crt --client-key-credential key --body-match CN=client": UP,
            mutual + " --client-cert {dir}/client.crt --client-key {dir}/server.key":
                "abstained: cannot use the client certificate: *",
        })
        for i, output in enumerate(("--json", "--json=short", "--json pretty")):
            assert json.loads(world.quctl(f"check add http j{i} http://{{web}}/ --json a=b {output}").stdout)["id"]
            assert json.loads(world.quctl(f"check list j{i} --json").stdout)[0]["json"] == ["a=b"]
        world.decay([health], "failed: timeout after 2s", "failed: connection refused")


def test_secrets_stay_with_their_server():
    with World() as world:
        world.site()
        secrets = f"{CLIENT} --bearer {SECRET} --secret-header X-Key:{SECRET}"
        world.expect({
            "http https://{mutual}/307?/echo --body-regex 'hush.*hush.*CN=client' " + secrets: UP,
            "http https://{mutual}/307?https://{other}/echo " + secrets: "ok: *secrets do not follow a redirect *",
            "http http://{web}/302?https://{other}/302?http://{web}/login --insecure --user joe --password " + SECRET:
                "abstained: status 401 *",
            "http http://{web}/307?https://{other}/echo --insecure --secret-data " + SECRET:
                "abstained: *secrets do not follow a redirect *; enter the final URL *",
        })
        assert set((world.dir / "requests").read_text().split()) == {"GET|-|-|-|-|-|-"}

        name = world.add("http https://{mutual}/echo " + secrets.replace("--insecure", ""))
        for edit in ("--target https://{other}/echo", "--insecure", "--ca {dir}/ca.crt", "--resolver 127.0.0.1",
                     "--header host:evil.test"):
            assert "enter the secret again" in world.quctl(f"check edit {name} {edit}", check=False).stderr, edit
        world.quctl(f"check edit {name} {secrets}")
        world.quctl(f"check edit {name} --target https://{{mutual}}/echo2 --body-regex hush.*hush.*CN=client")
        document = world.quctl("config show").stdout
        world.quctl("config check -", input=document)
        world.quctl("config apply -", input=document.replace("echo2", "echo3"))
        world.votes(name, UP)
        shown = [world.quctl(f"--json=short {verb}").stdout for verb in ("check list", "status", f"why {name}")]
        for text in document, world.node.text(), *shown:
            assert SECRET not in text and "PRIVATE KEY" not in text

        # an edit of the version from before the secret
        name = world.add("http http://{web}/echo")
        document = world.quctl("config show").stdout.replace(world["web"], world["other"])
        world.quctl(f"check edit {name} --bearer {SECRET}")
        assert "enter the secret again" in world.quctl("config apply -", input=document, check=False).stderr


def test_tcp():
    with World() as world:
        world.site()
        world.dovecot("server")
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", world.dir / "host"], check=True, **AS_USER)
        penalties = subprocess.run(["/usr/sbin/sshd", "-G", "-f", "/dev/null"], capture_output=True, text=True).stdout
        world.run("ssh", "/usr/sbin/sshd", "-De", "-h", world.dir / "host", "-f", world.write(
            "sshd.conf", f"ListenAddress {world['ssh']}\nPidFile none\n"
            + "PerSourcePenalties no\n" * ("persourcepenalties" in penalties)))
        wrong = "failed: reply does not contain the expected text: "
        world.expect({
            r"tcp {imap} --send 'a NOOP\r\n' --match '\x0aa OK'": UP,
            r"tcp {smtp} --send 'QUIT\r\n'": UP,
            "tcp {ssh} --match '220 '": wrong + '"SSH-2.0-OpenSSH*"',
            r"tcp {smtp} --send 'QUIT\r\n' --match SSH-": wrong + '"220 *"',
            r"tcp {web} --send 'GET /letters\r\n' --match !": wrong + '"' + "a" * 80 + '"',
        })
        world.decay(["tcp {ssh} --match SSH-2.0-", "tcp {smtp} --match '220 '"],
                    "failed: connected, but no reply", "failed: connection refused")


def test_dns():
    with World() as world:
        world.dnsmasq(
            "ns", "--local=/test/", "--host-record=a.test,192.0.2.10,2001:db8::1", "--host-record=a.test,192.0.2.11",
            "--cname=www.test,a.test", "--mx-host=a.test,mail.test,10", "--txt-record=a.test,v=spf1 m,x -all",
            "--srv-host=_ldap._tcp.test,a.test,389,1,2", "--caa-record=a.test,0,issue,ca.test",
            "--dns-rr=a.test,52,030101abcd", "--dns-rr=a.test,6,016e00016800" + "00000007" * 5,
            "--dns-rr=short.test,15,00", "--host-record=xn--bcher-kva.test,192.0.2.12",
            "--mx-host=idn.test,xn--bcher-kva.test,5", f"--txt-record=s._domainkey.test,p={'Ab1+' * 184}",
            "--dns-rr=a.test,65,000100" "00010006026833026832" "0003000201bb" "00040008c0000201c0000202",
            "--naptr-record=a.test,10,0,s,SIP+D2U,,_sip._udp.test", "--dns-rr=a.test,48,0101030d414243",
            "--dns-rr=a.test,29,001216138b3cf0187ef34320009895b8", "--dns-rr=a.test,51,0100000000",
            "--dns-rr=a.test,47,016200" "000140" "010140", "--dns-rr=a.test,64,000100" "000700022f71",
            "--dns-rr=a.test,46,00010d020000003c713fb3006b49d2000007016200414243",
            *(f"--host-record=many.test,198.18.{i // 256}.{i % 256}" for i in range(257)),
            "--txt-record=*.test,any", "--txt-record=my printer.test,here",
            *(f"--txt-record=large.test,{i}{'x' * 200}" for i in range(10)))
        world.expect({f"dns {line} --resolver {{ns}}": vote for line, vote in {
            "www.test --answer 192.0.2.11 --answer 192.0.2.10 --exact": UP,
            "bücher.test": UP,
            "a.test --answer 192.0.2.1": 'failed: no A record "192.0.2.1"; found "192.0.2.10", "192.0.2.11"',
            "a.test --answer 192.0.2.10 --exact": 'failed: unexpected A record "192.0.2.11"',
            "a.test. --record aaaa --answer 2001:DB8:0::1": UP,
            "www.test --record CNAME --answer A.test.": UP,
            "a.test --record MX --answer '10 mail.test'": UP,
            "a.test --record TXT --answer 'v=spf1*mx*-all'": UP,
            "a.test --record CAA --answer '0 issue \"ca.test\"'": UP,
            "a.test --record TLSA --answer '3 1 1 ABCD'": UP,
            "a.test --record SOA --answer 'n. h. 7 7 7 7 7'": UP,
            "_ldap._tcp.test --record SRV --answer '1 2 389 a.test'": UP,
            "192.0.2.10 --record PTR --answer a.test": UP,
            "2001:db8::1 --record PTR --answer a.test": UP,
            "large.test --record TXT --answer 0x* --answer 9x*": UP,  # needs TCP
            "idn.test --record MX --answer '5 bücher.test.'": UP,
            f"s._domainkey.test --record TXT --answer '\"p={'Ab1+' * 63}A\" \"b1+{'Ab1+' * 120}\"'": UP,
            "a.test --record HTTPS --answer '1 . alpn=\"h3,h2\" port=443 ipv4hint=192.0.2.1,192.0.2.2'": UP,
            "a.test --record NAPTR --answer '10 0 \"s\" \"SIP+D2U\" \"\" _sip._udp.test.'": UP,
            "a.test --record DNSKEY --answer '257 3 13 QUJD'": UP,
            "a.test --record LOC --answer '52 22 23.000 N 4 53 32.000 W -2.00m 1m 10000m 10m'": UP,
            "a.test --record NSEC --answer 'b. A CAA'": UP,
            "a.test --record NSEC3PARAM --answer '1 0 0 -'": UP,
            "a.test --record RRSIG --answer 'A 13 2 60 20300317174640 20270115080000 7 b. QUJD'": UP,
            "a.test --record SVCB --answer '1 . key7=\"/q\"'": UP,
            "'*.test' --record TXT --answer any": UP,
            r"'my\032printer.test.' --record TXT --answer here": UP,
            ". --record NS": "failed: rcode REFUSED",
            "a.test --record NS": "failed: no NS record",
            "short.test --record MX": "failed: *",
            "many.test": "abstained: reply has more than 256 records*",
            "none.test": "failed: rcode NXDOMAIN",
            "none.test --rcode nxdomain": UP,
            "a.test --rcode NXDOMAIN": "failed: rcode NOERROR, expected NXDOMAIN",
            "example.com": "failed: rcode REFUSED",
            "example.com --rcode REFUSED": UP,
        }.items()})
        named = f"dns a.test --resolver localhost:{world.port('ns')}"
        world.expect({named: UP})
        world.decay(["dns a.test --resolver {ns}", named], *["failed: no answer from any resolver"] * 2)


def test_resolvers():
    with World() as world, socket.socket(type=socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", world.port("silent")))
        world.site()
        world.dnsmasq("refusing")
        world.dnsmasq("ns", "--local=/test/", "--host-record=a.test,127.0.0.1")
        world.dnsmasq("empty", "--local=/#/")
        web = f"a.test:{world.port('web')}"
        lines = "dns a.test", f"http http://{web}/302?http://{web}/echo", f"tcp {web}"
        world.expect({line + " --resolver {dead},{silent},{refusing},{ns}": UP for line in lines})

        world.quctl("config apply -", input="resolvers: ['{dead}', '{ns}']\n".format_map(world) + world.quctl("config show").stdout)
        names = [world.add(line) for line in lines]
        world.expect({f"tcp {web} --resolver {{empty}}": "abstained: this node's resolver denies names that exist"})
        for name in names:
            world.votes(name, UP)

        file = world.node.dir / "cluster.yaml"
        wait_for("the file is written", lambda: f"version: {world.node.status()['version']}\n" in file.read_text())
        file.write_text(file.read_text().replace(world["ns"], world["silent"]))
        for name in names:
            world.votes(name, "abstained: no answer from any resolver")
        assert world["dead"] in world.quctl("config show").stdout


def test_resolver_decays():
    """A name server, here given by name, is not the target of an http check."""
    with World() as world:
        world.site()
        world.dnsmasq("ns", "--local=/test/", "--host-record=a.test,127.0.0.1")
        server = world.processes[-1]
        name = world.add(f"http http://a.test:{world.port('web')}/echo --slower-than 250ms "
                         f"--resolver localhost:{world.port('ns')}")
        world.votes(name, UP)
        with world.stuttering([server]):
            world.votes(name, "abstained: this node's resolver is slow: too slow*")
        world.signal(signal.SIGSTOP, [server])
        world.votes(name, "abstained: no answer from any resolver")
        world.signal(signal.SIGCONT)
        world.votes(name, UP)
        server.kill()
        world.votes(name, "abstained: no answer from any resolver")


def test_forwarder():
    """A forwarder loses its upstream, and keeps its cache and its own zone."""
    with World() as world, socket.socket(type=socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", world.port("silent")))
        world.dnsmasq("upstream", "--local=/#/", "--host-record=a.root-servers.net,127.0.0.1,3600",
                      "--host-record=web.example.org,127.0.0.1")
        upstream = world.processes[-1]
        lame = f"--server=/lame.test/127.0.0.1#{world.port('silent')}"
        world.dnsmasq("forwarder", f"--server=127.0.0.1#{world.port('upstream')}", "--local=/test/", lame)
        world.dnsmasq("internal", "--local=/test/", lame)
        world.quctl("cluster edit --resolver {forwarder}")
        port = world.port("forwarder")
        names = [world.add(line) for line in (f"tcp web.example.org:{port}", "dns web.example.org")]
        for name in names:
            world.votes(name, UP)
        world.expect({
            "tcp none.example.org:1": "failed: resolve: no such host",
            "dns none.example.org": "failed: rcode NXDOMAIN",
            "tcp www.lame.test:1": "failed: no answer from any resolver",
            "dns www.lame.test": "failed: no answer from any resolver",
            "tcp none.test:1 --resolver {internal}": "failed: resolve: no such host",
            "tcp www.lame.test:1 --resolver {internal}": "failed: no answer from any resolver",
        })
        upstream.kill()
        for name in names:
            world.votes(name, "abstained: *resolver*")
            assert json.loads(world.quctl(f"--json=short why {name}").stdout)["state"] != "down"


if __name__ == "__main__":
    harness.main(globals())
