# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of real gRPC servers: those of grpcio, with and without TLS, and behind nginx."""

import concurrent.futures
import contextlib
import json
import select
import socket
import ssl
import threading

import harness
from databases import Monitor
from harness import Cluster, HttpTarget, wait_for
from tls_servers import Servers

import grpc

SERVING, NOT_SERVING = b"\x08\x01", b"\x08\x02"
TOKEN = "q7Zr0kB3uVd4nH6y"
LONG_NAME = "a" * 200  # its length takes two bytes


class Health:
    """The health service. It reads and writes the bytes of its messages, so it needs no generated code."""

    def __init__(self, stack):
        self.stack, self.state, self.has_ended = stack, SERVING, threading.Event()
        self.states = {"good": SERVING, LONG_NAME: SERVING, "bad": NOT_SERVING, "unset": b""}
        self.logins = []

    def check(self, request, context):
        service = request[3 if len(request) > 129 else 2:].decode()
        login = dict(context.invocation_metadata()).get("authorization")
        self.logins.append(login)
        if service == "locked" and login != f"Bearer {TOKEN}":
            context.abort(grpc.StatusCode.UNAUTHENTICATED, f"wrong login: {login}")
        if service == "broken":
            context.abort(grpc.StatusCode.INTERNAL, "disk is 100% full")
        if service == "mute":
            self.has_ended.wait(10)
        if service in ("", "locked", "mute"):
            return self.state
        if service not in self.states:
            context.abort(grpc.StatusCode.NOT_FOUND, "")
        return self.states[service]

    def serve(self, credentials=None, name="grpc.health.v1.Health"):
        """Returns the target of a new server."""
        handler = grpc.method_handlers_generic_handler(name, {"Check": grpc.unary_unary_rpc_method_handler(self.check)})
        server = grpc.server(concurrent.futures.ThreadPoolExecutor(4), [handler])
        address = "127.0.0.1:0"
        port = server.add_secure_port(address, credentials) if credentials else server.add_insecure_port(address)
        server.start()
        self.stack.callback(lambda: server.stop(0).wait())
        self.stack.callback(self.has_ended.set)
        return f"localhost:{port}"


def web_server(stack, context=None):
    web = HttpTarget(context=context).start()
    stack.callback(web.stop)
    return f"localhost:{web.port}"


def front(stack, talk):
    """Passes each connection to talk(), one after another, and returns the port."""
    listener = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
    stack.callback(listener.shutdown, socket.SHUT_RDWR)

    def accept():
        while True:
            try:
                client, _ = listener.accept()
            except OSError:
                return
            with client, contextlib.suppress(OSError):
                talk(client)
    threading.Thread(target=accept, daemon=True).start()
    return listener.getsockname()[1]


def relay(client, target):
    with socket.create_connection(("127.0.0.1", int(target.split(":")[1]))) as server:
        other = {client: server, server: client}
        while data := (side := select.select(list(other), [], [])[0][0]).recv(65536):
            other[side].sendall(data)


def test_votes():
    with Servers() as servers, Cluster(1, timing="confirm-delay=100ms") as cluster, contextlib.ExitStack() as stack:
        node = cluster.up().nodes[0]
        servers.issue("good")
        certificate, key = servers.dir / "good.crt", servers.dir / "good.key"
        pairs = [(key.read_bytes(), certificate.read_bytes())]
        proxy_port = servers.port("proxy")
        servers.run("proxy", "microsocks", "-i", "127.0.0.1", "-p", proxy_port)
        health = Health(stack)
        plain, secure = health.serve(), health.serve(grpc.ssl_server_credentials(pairs))
        mutual = health.serve(grpc.ssl_server_credentials(pairs, servers.ca.read_bytes(), require_client_auth=True))
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, key)
        ca = ["--ca", servers.ca]

        def expect(words, *arguments):
            """words: of a failure, or None if the probe must pass"""
            done = node.quctl("check", "add", "grpc", "api", *arguments, "--ip=4", "--dry-run", check=False)
            said = done.stdout + done.stderr
            assert (done.returncode == 0) == (words is None) and (words or "") in said, (arguments, said)
            assert "abstain" not in said and TOKEN[:8] not in said, (arguments, said)

        for target in [plain], [secure, *ca]:
            expect(None, *target)
            expect(None, *target, "--service", "good", "--all-addresses")
            expect(None, *target, "--service", LONG_NAME)
            expect(None, *target, "--service", "locked", "--bearer", TOKEN)
            expect("the server reports NOT_SERVING", *target, "--service", "bad")
            expect("the server reports UNKNOWN", *target, "--service", "unset")
            expect("status 5 NOT_FOUND: the server does not know the service", *target, "--service", "other")
            expect("status 13 INTERNAL: disk is 100% full", *target, "--service", "broken")
            expect("the login is missing or wrong", *target, "--service", "locked", "--bearer", TOKEN + "x")
            expect("timeout after 500ms", *target, "--service", "mute", "--timeout", "500ms")
            node.quctl("check", "add", "grpc", "api", target[0].replace("localhost", "127.0.0.1"), *target[1:],
                       "--server-name=localhost", f"--proxy=socks5://127.0.0.1:{proxy_port}", "--dry-run")
        expect("status 12 UNIMPLEMENTED: the server has no health service", health.serve(name="shop.Orders"))
        expect("issuer is not trusted", secure, "--tls")
        expect(None, secure, "--tls", "--insecure")
        expect("other.test", secure, *ca, "--server-name", "other.test")
        expect(None, mutual, *ca, "--client-cert", certificate, "--client-key", key)
        expect("the port may need TLS", secure)
        expect("the port may have no TLS", plain, "--tls")
        expect("does not answer with HTTP/2", web_server(stack))
        expect("answers with HTTP/1, but gRPC needs HTTP/2", web_server(stack, context), *ca)
        expect("connection refused", f"localhost:{harness.free_port()}")
        expect("needs TLS", plain, "--client-cert", certificate, "--client-key", key)

        node.quctl("check", "add", "grpc", "api", secure, *ca, "--bearer", TOKEN, "--interval", "1s")
        cluster.all_see("api", "up")
        health.state = NOT_SERVING
        cluster.all_see("api", "down")
        wait_for("the reason", lambda: "NOT_SERVING" in node.quctl("why", "api", check=False).stdout)
        health.state = SERVING
        cluster.all_see("api", "up")
        for edit in ["--target", plain], ["--server-name", "other.test"], ["--ca", ""]:
            assert "enter the secret again" in node.quctl("check", "edit", "api", *edit, check=False).stderr


def test_behind_nginx():
    with Servers() as servers, Monitor() as monitor, contextlib.ExitStack() as stack:
        servers.issue("good")
        health = Health(stack)
        backend = f"location / {{ grpc_pass 127.0.0.1:{health.serve().split(':')[1]}; }}"
        sites = {"retires": f"keepalive_timeout 0; {backend}", "once": f"keepalive_requests 1; {backend}",
                 "dead": f"location / {{ grpc_pass 127.0.0.1:{harness.free_port()}; }}", "locked": "return 401;"}
        servers.nginx_http2("good", sites)

        def expect(site, vote):
            for name, options in (site, ()), (f"{site}-tls", ("--ca", servers.ca)):
                for _ in range(3):  # the timing of the frames varies
                    assert monitor.trial("grpc", f"localhost:{servers.port(name)}", *options) == vote, name

        expect("retires", "ok: ")
        expect("once", "ok: ")
        expect("dead", "failed: the answer is not gRPC: status 502")
        expect("locked", "failed: the answer is not gRPC: status 401")
        health.state = NOT_SERVING
        expect("retires", "failed: the server reports NOT_SERVING")


def test_ended_connections():
    with Monitor() as monitor, contextlib.ExitStack() as stack:
        server, n_refusals = Health(stack).serve(), 1

        def retire(client):
            """SETTINGS, and a GOAWAY that excludes every stream."""
            nonlocal n_refusals
            if n_refusals == 0:
                return relay(client, server)
            n_refusals -= 1
            client.sendall(bytes.fromhex("000000 04 00 00000000  000008 07 00 00000000 00000000 00000000"))
            while client.recv(4096):
                pass

        retiring = f"127.0.0.1:{front(stack, retire)}"
        assert monitor.trial("grpc", retiring) == "ok: "
        n_refusals = 2
        assert monitor.trial("grpc", retiring) == "failed: the server refused the request without processing it"

        monitor.node.quctl("check", "add", "grpc", "closes", f"127.0.0.1:{front(stack, lambda client: None)}")
        down = wait_for("DOWN", lambda: monitor.mails("DOWN", "closes"))[0]
        assert "connection closed without a response" in down.text and "TLS" not in down.text, down.text


def test_secret_without_tls():
    """The proxy takes every name to the server, so the name decides whether the secret may cross the internet."""
    with Monitor() as monitor, contextlib.ExitStack() as stack:
        health = Health(stack)
        server = health.serve()

        def tunnel(client):
            client.recv(4096)
            client.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            relay(client, server)

        proxy = f"--proxy=http://127.0.0.1:{front(stack, tunnel)}"

        def trial(host, *options):
            return monitor.trial("grpc", f"{host}:50051", proxy, *options)

        for secret in ("--bearer", TOKEN), ("--secret-header", f"Authorization: Bearer {TOKEN}"):
            health.logins.clear()
            vote = trial("example.com", *secret, "--service", "locked")
            assert vote.startswith("abstained: ") and "the secret was not sent" in vote, vote
            assert trial("example.com", *secret).startswith("ok: ")
            assert trial("example.com", *secret, "--service", "bad") == "failed: the server reports NOT_SERVING"
            assert health.logins == [None] * 3
            assert trial("example.com", *secret, "--service", "locked", "--insecure") == "ok: "
            assert trial("orders.internal", *secret, "--service", "locked") == "ok: "


def test_url():
    with Cluster(1) as cluster, contextlib.ExitStack() as stack:
        node, server = cluster.up().nodes[0], Health(stack).serve()
        node.quctl("check", "add", "--service", "good", f"grpc://{server}")
        node.quctl("check", "add", "grpc", "secure", "grpcs://localhost")
        node.quctl("check", "add", "grpc", "edited", server)
        node.quctl("check", "edit", "edited", "--target", "grpcs://localhost:1")
        rows = json.loads(node.quctl("--json=short", "check", "list").stdout)
        assert {row["name"]: (row["target"], row["tls"], row["grpc_service"]) for row in rows
                if row["type"] == "grpc"} == {server: (server, False, "good"), "secure": ("localhost:443", True, ""),
                                              "edited": ("localhost:1", True, "")}, rows


if __name__ == "__main__":
    harness.main(globals())
