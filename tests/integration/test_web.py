# SPDX-License-Identifier: LGPL-2.1-or-later
"""Compression, digest logins, server names and proxies, against nginx, Apache, Squid, Tinyproxy, MicroSocks and ssh."""

import gzip
import hashlib
import http.client
import os
import re
import signal
import socket
import socketserver
import ssl
import subprocess
import threading
import uuid

import harness
import header_sites
from harness import HttpTarget, SmtpReceiver
from test_endpoints import SECRET, TOO_SLOW, UP, World
from tls_servers import AS_USER, USER

PROXY_SECRET = "pro@xy/hidden4711"


def nginx(world):
    world.issue("site", "site.test")
    world.issue("default", "default.test")
    world.issue("local")
    (world.dir / "bomb.gz").write_bytes(gzip.compress(bytes(2**26), 1))
    (world.dir / "latin").write_bytes("Grüße".encode("latin-1") * 100)
    paths = "".join(f"{kind}_temp_path {world.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    places = """location /host { return 200 "<$host|$http_authorization|$http_proxy_authorization>"; }
        location /302 { return 302 $args; }
        location /latin { gzip on; gzip_types text/plain; charset iso-8859-1;
                          add_header X-Asked $http_accept_encoding; }
        location /bomb { gzip_static always; }"""

    def server(listen, name):
        return f"""server {{ listen {listen}; server_name {name}.test; {places}
            ssl_certificate {name}.crt; ssl_certificate_key {name}.key; }}"""
    world.run("web", "/usr/sbin/nginx", "-e", "stderr", "-c", world.write("nginx.conf", f"""
        daemon off; master_process off; pid {world.dir}/nginx.pid; events {{}}
        http {{ access_log off; {paths} root {world.dir}; {server(world["web"], "default")}
            {server(world["local"] + " ssl", "local")}
            {server(world["tls"] + " ssl http2", "default")} {server(world["tls"] + " ssl", "site")} }}"""))


def tinyproxy(world):
    world.run("proxy", "/usr/bin/tinyproxy", "-d", "-c", world.write(
        "tinyproxy.conf", f"Listen 127.0.0.1\nPort {world.port('proxy')}\nBasicAuth joe {SECRET}\n"
        f"Upstream http {world['web']} \"far.test\"\n"))
    return f"http://joe:{SECRET}@{world['proxy']}"


def test_nginx():
    with World() as world:
        nginx(world)
        named = "--ca {dir}/ca.crt --server-name site.test --body-match <site.test|"
        world.expect({
            "http http://{web}/latin --body-match Grüße --condition 'header.Content-Encoding == gzip'": UP,
            "http http://{web}/bomb": UP,
            "http http://{web}/bomb --body-regex x": "abstained: * in its first 1 MiB*",
            "http https://{tls}/host --ca {dir}/ca.crt": "failed: TLS: certificate is not valid for 127.0.0.1; *",
            "http https://{tls}/host " + named: UP,
            f"http https://{{tls}}/302?https://site.test:{world.port('tls')}/host " + named: UP,
            "http http://{web}/302?https://{tls}/host " + named: UP,
            "http https://{web}/": "failed: TLS: the reply is not TLS; the URL may need http://",
            "http http://{web}/302?https://{local}/none --insecure":
                f"failed: status 404 Not Found (after a redirect to https://{world['local']})",
        })

        name = world.add(f"http https://{{tls}}/host {named} --bearer {SECRET}")
        assert "enter the secret again" in world.quctl(f"check edit {name} --server-name a.test", check=False).stderr
        document = world.quctl("config show").stdout
        assert "http_server_name: site.test" in document
        world.quctl("config apply -", input=document.replace("http_server_name", "server_name"))
        world.quctl(f"check edit {name} --server-name '' --bearer ''")
        assert "server_name" not in world.quctl("config show").stdout

        world.decay(["http https://{tls}/host " + named, "http http://{web}/latin --body-match Grüße"],
                    "failed: timeout after 2s*", "failed: connection refused")


def test_digest():
    with World() as world:
        world.write("page", "welcome")
        world.write("users", "joe:device:" + hashlib.md5(f"joe:device:{SECRET}".encode()).hexdigest() + "\n")
        modules = "".join(f"LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n" for name in (
            "mpm_event", "authz_core", "authz_user", "authn_core", "authn_file", "auth_digest", "alias"))
        world.run("web", "/usr/sbin/apache2", "-X", "-d", world.dir, "-f", world.write("apache.conf", f"""{modules}
            ServerName localhost
            PidFile apache.pid
            DefaultRuntimeDir .
            ErrorLog apache.log
            Listen {world["web"]}
            Redirect /moved /page
            AliasMatch . {world.dir}/page
            <Location />
            AuthType Digest
            AuthName device
            AuthUserFile {world.dir}/users
            Require valid-user
            </Location>"""))
        login = f"--user joe --password {SECRET} --body-match welcome"
        world.expect({
            "http http://{web}/ä?a=1 " + login: UP,
            "http http://{web}/moved " + login: UP,
            f"http http://joe:{SECRET}@{{web}}/ --data a=1": UP,
            "http http://{web}/ --user joe --password wrong": "failed: status 401 Unauthorized",
            "http http://{web}/": "failed: status 401 Unauthorized",
        })
        world.decay(["http http://{web}/ " + login], "failed: timeout after 2s", "failed: connection refused")


def test_proxy_of_checks():
    with World() as world, socket.create_server(("127.0.0.1", 0)) as silent:
        nginx(world)
        proxy = tinyproxy(world)
        world.ports["silent"] = silent.getsockname()[1]
        secure = f"https://localhost:{world.port('local')}/host --ca {world.ca}"
        rows = {
            "http://{web}/host --body-match '<127.0.0.1||>'": UP,
            secure + " --body-match '<localhost||>'": UP,
            "http://{web}/host --server-name site.test --body-match '<site.test|'": UP,
            "http://{web}/host --header Host:site.test --body-match '<site.test|'": UP,
            "http://{dead}/": "failed: proxy 127.0.0.1:*: status 50? *",
            "https://{dead}/": "failed: proxy 127.0.0.1:*: status 50? *",
            "http://{silent}/": "failed: timeout after 2s",
        }
        world.expect({f"http {line} --proxy {proxy}": vote for line, vote in rows.items()} | {
            "http http://{web}/host --proxy {proxy}": "abstained: proxy *: status 407 *",
            "http http://{web}/host --proxy joe:wrong@{proxy}": "abstained: proxy *: status 40? *",
            f"http {secure} --proxy joe:wrong@{{proxy}}": "abstained: proxy *: status 40? *",
            "http http://{web}/host --proxy {dead}": "abstained: proxy *: connection refused",
        })

        world.quctl(f"cluster edit --proxy {proxy}")
        far = world.add("http http://far.test/host")
        local = [world.add(f"http {line}") for line in ("http://{web}/host", secure)]
        world.votes(far, UP)
        os.killpg(world.processes[-1].pid, signal.SIGSTOP)
        world.votes(far, "abstained: proxy *: no answer")
        for name in local:
            world.votes(name, UP)


def test_proxies_decay():
    with World() as world:
        nginx(world)
        proxies = tinyproxy(world), f"socks5://joe:{SECRET}@{world['socks']}"
        world.run("socks", "/usr/bin/microsocks", "-i", "127.0.0.1", "-p", world.port("socks"),
                  "-u", "joe", "-P", SECRET)
        web, *both = world.processes
        world.expect({"http http://{web}/host --proxy socks5://joe:wrong@{socks}": "abstained: proxy *password*",
                      f"http http://{{dead}}/ --proxy {proxies[1]}": "failed: proxy *refused the connection"})
        names = [world.add(f"http {url} --proxy {proxy} --slower-than 250ms") for proxy in proxies
                 for url in ("http://{web}/host", "https://{local}/host --insecure")]

        def all_vote(pattern):
            for name in names:
                world.votes(name, pattern)
        all_vote(UP)
        with world.stuttering(both):
            all_vote(TOO_SLOW)
        world.signal(signal.SIGSTOP, [web])
        all_vote("failed: timeout after 2s*")
        world.signal(signal.SIGSTOP, both)
        all_vote("abstained: proxy *: no answer")
        world.signal(signal.SIGKILL, both)
        all_vote("abstained: proxy *: connection refused")


def test_squid():
    with World() as world:
        nginx(world)
        os.utime(world.dir / "latin", (1e9, 1e9))  # Squid keeps an old file for days
        world.run("squid", "/usr/sbin/squid", "-N", "-n", uuid.uuid4().hex[:16], "-f", world.write("squid.conf", f"""
            http_port {world["squid"]}
            acl filtered urlpath_regex ^/filtered
            deny_info 302:http://{world["web"]}/host filtered
            http_access deny filtered
            http_access allow all
            refresh_pattern . 0 20% 4320
            visible_hostname squid.test
            dns_nameservers 127.0.0.1
            pid_filename none
            cache_log {world.dir}/cache.log
            access_log none
            pinger_enable off
            shutdown_lifetime 0 seconds
            """))
        world.expect({"http http://{web}/filtered --proxy {squid}": "abstained: proxy *: status 302 *"})
        names = [world.add(f"http {line} --proxy {{squid}}") for line in (
            "http://{web}/latin", "http://{web}/latin --header Cache-Control:max-age=999",
            "http://{web}/latin --expect 200-599", "https://{local}/host --insecure")]

        def status_for_a_browser():
            connection = http.client.HTTPConnection(world["squid"], timeout=20 * harness.PATIENCE)
            connection.request("GET", f"http://{world['web']}/latin?browser")
            with connection.getresponse() as response:
                return response.read() and response.status
        for name in names:
            world.votes(name, UP)
        assert status_for_a_browser() == 200
        world.signal(signal.SIGKILL, world.processes[:1])
        for name in names:
            world.votes(name, "failed: proxy *: status 503 *")
        assert status_for_a_browser() == 200, "the cache is off"


def test_socks_of_ssh():
    with World() as world:
        nginx(world)
        key = world.dir / "key"
        harness.need("sshd")
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True, **AS_USER)
        unlocked = "env", "SYSTEMD_NSS_BYPASS_SYNTHETIC=1"  # or nss-systemd says that the account nobody is locked
        world.run("sshd", *unlocked, "/usr/sbin/sshd", "-De", "-h", key, "-f", world.write("sshd.conf", f"""
            ListenAddress {world["sshd"]}
            AuthorizedKeysFile {key}.pub
            StrictModes no
            PidFile none
            """))
        world.run("socks", "ssh", "-F", "none", "-N", "-D", world["socks"], "-i", key, "-p", world.port("sshd"),
                  "-oBatchMode=yes", "-oIdentityAgent=none", "-oStrictHostKeyChecking=no",
                  "-oUserKnownHostsFile=/dev/null", f"{USER.pw_name}@127.0.0.1")
        web, _, ssh = world.processes
        names = [world.add(f"http {line} --proxy socks5://{{socks}}")
                 for line in ("http://{web}/host", "https://{local}/host --insecure")]
        for name in names:
            world.votes(name, UP)
        for process, vote in (web, "failed: proxy *: cannot reach the server*"), (ssh, "abstained: proxy *refused"):
            world.signal(signal.SIGKILL, [process])
            for name in names:
                world.votes(name, vote)


def frame(kind, flags, stream, payload=b""):
    """RFC 9113 section 4.1"""
    return len(payload).to_bytes(3, "big") + bytes((kind, flags)) + stream.to_bytes(4, "big") + payload


def await_http2_request(tls, reader):
    reader.read(24)
    tls.sendall(frame(4, 0, 0))
    kind = None
    while kind != 1 and (head := reader.read(9)):  # up to the HEADERS of the request
        kind = head[3]
        reader.read(int.from_bytes(head[:3], "big"))


class Http2(socketserver.BaseRequestHandler):
    """Sends the status 200, a few bytes without a length and the server's `ending`. Omits the goodbye of TLS."""

    def handle(self):
        with self.server.context.wrap_socket(self.request, server_side=True) as tls, tls.makefile("rb") as reader:
            await_http2_request(tls, reader)
            tls.sendall(frame(4, 1, 0) + frame(1, 4, 1, b"\x88") + frame(0, 0, 1, b"hello") + self.server.ending)
            tls.shutdown(socket.SHUT_WR)
            while tls.recv(4096):  # unread bytes would cause a reset
                pass


def test_http2_body_that_is_cut_off():
    with World() as world:
        world.issue("server")
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(world.dir / "server.crt", world.dir / "server.key")
        context.set_alpn_protocols(["h2"])
        rows = {}
        for ending, vote in ((frame(0, 1, 1), UP), (b"", "failed: incomplete response: *"),
                             (frame(3, 0, 1, b"\0\0\0\2"), "failed: *HTTP/2*")):
            server = world.enter_context(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Http2))
            server.context, server.ending, server.daemon_threads = context, ending, True
            threading.Thread(target=server.serve_forever, daemon=True).start()
            world.callback(server.shutdown)
            rows[f"http https://127.0.0.1:{server.server_address[1]}/ --insecure"] = vote
        world.expect(rows)


def test_headers_that_browsers_refuse():
    refused = "failed: browsers refuse the response over HTTP/2: "
    folded = header_sites.path_of(next(iter(header_sites.REFUSED)))
    with World() as world:
        header_sites.serve(world)
        votes = {header: f"{refused}the header {cause}" for header, cause in header_sites.REFUSED.items()}
        world.expect({f"http https://{{h2}}{header_sites.path_of(header)} --insecure": votes.get(header, UP)
                      for header in header_sites.HEADERS})
        world.expect({
            f"http https://{{h1}}{folded} --insecure": UP,
            f"http https://{{h2}}/to?https://{{h1}}{folded} --insecure": "ok: *",
            f"http https://{{h2}}/to?{folded} --insecure": refused + "*",
            f"http https://{{h2}}{folded} --insecure --bearer {SECRET}": refused + "a header has a line break",
        })


class Http1Required(socketserver.BaseRequestHandler):
    """Answers HTTP/2 with the server's `refusal`, and HTTP/1.1 with a folded header."""

    def handle(self):
        with self.server.context.wrap_socket(self.request, server_side=True) as tls, tls.makefile("rb") as reader:
            if tls.selected_alpn_protocol() == "h2":
                await_http2_request(tls, reader)
                tls.sendall(frame(4, 1, 0) + self.server.refusal)
            else:
                reader.readline()
                tls.sendall(b"HTTP/1.1 200 OK\r\nX-Policy: a;\r\n b\r\nContent-Length: 0\r\n\r\n")
            while tls.recv(4096):
                pass


def test_browsers_fall_back_if_the_server_requires_http1():
    code = b"\0\0\0\x0d"
    with World() as world:
        world.issue("server")
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(world.dir / "server.crt", world.dir / "server.key")
        context.set_alpn_protocols(["h2", "http/1.1"])
        for refusal in frame(3, 0, 1, code), frame(7, 0, 0, bytes(4) + code):
            server = world.enter_context(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Http1Required))
            server.context, server.refusal, server.daemon_threads = context, refusal, True
            threading.Thread(target=server.serve_forever, daemon=True).start()
            world.callback(server.shutdown)
            world.expect({f"http https://127.0.0.1:{server.server_address[1]}/ --insecure": UP})


def test_proxy_guards_redirects():
    """The test's own server plays the proxy, and the site behind it."""
    with World() as world:
        world.dnsmasq("ns", "--local=/test/", "--host-record=inner.test,127.0.0.1", "--address=/blocked.test/0.0.0.0")
        proxy = HttpTarget("127.0.0.1", world.port("proxy")).start()
        world.callback(proxy.stop)
        proxy.status = 302
        for host in "127.0.0.1", "inner.test", "blocked.test", "a.localhost":
            proxy.location = f"http://{host}:{world.port('dead')}/"
            world.expect({"http http://site.test/ --proxy {proxy} --resolver {ns}":
                          "failed: redirect to local address * refused"})


def test_proxy_of_alerts():
    with World() as world:
        proxy = tinyproxy(world)
        nginx(world)
        smtp = SmtpReceiver().start()
        world.callback(smtp.stop)
        lines = {"mail": f"smtp mail --host {smtp.address} --port {smtp.port} --starttls=false "
                         "--from a@example.com --to b@example.com",
                 "hook": "webhook hook --url http://{web}/host"}
        for name, line in lines.items():
            world.quctl(f"alert add {line} --proxy {proxy}")
            # The proxy answers late. It is stopped beforehand, since a signal makes it drop its connections.
            world.signal(signal.SIGSTOP)
            resume = threading.Timer(0.75, world.signal, [signal.SIGCONT])
            resume.start()
            world.quctl(f"alert test {name}")
            resume.join()
        assert len(smtp.mails) == 1

        assert "enter this secret again" in world.quctl("alert edit hook --proxy {dead}", check=False).stderr
        world.quctl("alert edit hook --proxy {proxy}")
        world.quctl("alert edit mail --proxy {dead}")
        for name, reason in ("hook", "status 407"), ("mail", "connection refused"):
            done = world.quctl(f"alert test {name}", check=False)
            assert re.search(rf"proxy [\d.:]+: {reason}", done.stdout + done.stderr), done


def test_proxy_and_secrets():
    with World() as world:
        proxy = f"http://joe:{PROXY_SECRET}@{{dead}}"

        def refusal(line):
            return world.quctl(line, check=False).stderr
        world.quctl(f"cluster edit --proxy {proxy}")
        world.quctl(f"alert add webhook hook --url http://{{dead}}/ --proxy {proxy}")
        name = world.add(f"http http://{{dead}}/ --bearer {SECRET} --proxy {proxy}")
        world.quctl(f"check edit {name} --interval 3s")
        for edit in "--proxy {other}", "--proxy none", "--proxy ''":
            assert "enter the secret again" in refusal(f"check edit {name} {edit}"), edit
        assert "for this proxy" in refusal("cluster edit --proxy http://***@{other}")
        assert "use http://" in refusal("cluster edit --proxy https://{other}")
        assert "or none" in refusal("check add http x http://{dead}/ --proxy off")

        document = world.quctl("config show").stdout
        assert document.count(f"http://***@{world['dead']}") == 3
        world.quctl("config check -", input=document)
        world.quctl("config apply -", input=document.replace("interval: 3s", "interval: 4s"))
        difference = world.quctl("config diff -", input=document.replace("***@", f"ann:{PROXY_SECRET}@"), check=False)
        shown = [world.quctl(f"--json=short {verb}").stdout for verb in ("check list", "alert list", "status")]
        for text in document, difference.stdout, world.node.text(), *shown:
            assert "hidden4711" not in text
        file = world.node.dir / "cluster.yaml"
        harness.wait_for("the logins are kept", lambda: "interval: 4s" in file.read_text() and
                         file.read_text().count(PROXY_SECRET) == 3)


if __name__ == "__main__":
    harness.main(globals())
